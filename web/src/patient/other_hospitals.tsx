// Asks whether other hospitals may be told what a sensitive record hides. The wallet decides which hospitals that concerns.
import { useState } from "preact/hooks";
import type { PatientInputs, RecordProposal } from "../api_types.ts";
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Dialog, useWork, WorkNews } from "../parts/index.ts";
import { say as sayCommon } from "../words/common.ts";
import { say, tell } from "../words/other_hospitals.ts";
import { call } from "./operations.ts";
import type { Chosen } from "./record_picker.tsx";

interface Question {
  hospitals: readonly string[];
  onAnswer: (tells: boolean) => Promise<void>;
}

// Shows both answers with the same weight. Neither is selected.
export function OtherHospitals({ hospitals, onAnswer }: Question) {
  const work = useWork();
  const answer = (tells: boolean, label: string, consequence: string) => (
    <div>
      <button type="button" class="main" aria-disabled={work.isBusy} onClick={() => work.run(() => onAnswer(tells))}>
        {work.isBusy ? sayCommon("working") : label}
      </button>
      <p class="hint">{consequence}</p>
    </div>
  );
  return (
    <>
      <p>{tell("why", { hospitals: formatList(hospitals.map((one) => hospitalName(one))) })}</p>
      <WorkNews of={work} />
      <div class="equal-answers">
        {answer(true, say("tell"), say("tell_means"))}
        {answer(false, say("pause"), say("pause_means"))}
      </div>
    </>
  );
}

// `asked` is the input of the proposal. `share` calls `onAnswer` at once if none of the followed hospitals is concerned, and otherwise
// opens `dialog`.
export function useOtherHospitals(asked: PatientInputs["proposal"] | undefined, proposal: RecordProposal | undefined, chosen: Chosen) {
  const [question, setQuestion] = useState<Question>();
  const share = async (followed: readonly string[], onAnswer: Question["onAnswer"]) => {
    const mayAsk = followed.length > 0 && proposal?.following.has_secrets;
    const judged = mayAsk ? await call("proposal", { ...asked, offline: true, records: [...chosen].join(",") || "none" }) : undefined;
    const hospitals = followed.filter((one) => judged?.report.following.concerned.includes(one));
    if (hospitals.length > 0) setQuestion({ hospitals, onAnswer });
    else await onAnswer(false);
  };
  const dialog = question && (
    <Dialog title={say("title")} onClose={() => setQuestion(undefined)}>
      <OtherHospitals {...question} />
    </Dialog>
  );
  return { share, dialog };
}
