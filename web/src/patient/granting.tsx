// Lets a doctor read records, whether he asked or not: which ones, until when, and how often.
import { useEffect, useState } from "preact/hooks";
import { upload } from "../api.ts";
import type { GivenConsent, PatientRequestRow } from "../api_types.ts";
import { formatDuration } from "../format.ts";
import { doctorName, hospitalName, loggedName } from "../names.ts";
import {
  Button,
  Choice,
  Details,
  Dialog,
  Empty,
  FileField,
  Form,
  Loading,
  Notice,
  type Option,
  Page,
  Select,
  TextField,
  Tick,
  Troubles,
} from "../parts/index.ts";
import { addressOf, go, useHistoryState } from "../route.ts";
import { say as sayConsent, tell as tellConsent } from "../words/consent.ts";
import { say, tell } from "../words/patient.ts";
import { Disclosed } from "./disclosures.tsx";
import { useFollowing } from "./following.tsx";
import { call, useReport } from "./operations.ts";
import { useProposal, useSelection } from "./selection.tsx";
import { GrantedPage } from "./sharing.tsx";
import { isApart } from "./topic_choice.tsx";

// Answers a doctor's request, by a grant or by no.
export function AnswerPage({ question }: { question: string }) {
  const { report, error } = useReport("requests", { offline: true });
  const [granted, setGranted] = useState<GivenConsent>();
  const request = report?.requests.find((one) => one.question === question);
  if (granted) return <GrantedPage consent={granted} />;
  if (request) return <Answer to={request} onGranted={setGranted} />;
  return (
    <Page title={say("sharing")} up={["sharing"]}>
      <Troubles of={{ error }} />
      {!report && !error && <Loading />}
      {report && (
        <Empty title={say("request_gone")}>
          <a href={addressOf("sharing")}>{say("to_sharing")}</a>
        </Empty>
      )}
    </Page>
  );
}

function RequestSentence({ of: request, hours, follows }: { of: PatientRequestRow; hours: number; follows: boolean }) {
  const { scope, purpose, passed_by: referrer } = request;
  const person = (doctor: string, at: string) => tellConsent("doctor_at", { doctor: loggedName(doctor), hospital: hospitalName(at) });
  const what = scope ? sayConsent("everywhere", { scope }) : sayConsent("records_at", { hospital: hospitalName(request.hospital) });
  const who = <strong>{person(request.doctor, request.works_at)}</strong>;
  return (
    <div>
      <p>{tellConsent(follows ? "request_following" : "request", { who, what, duration: formatDuration(hours) })}</p>
      <p class="hint">{tell("for_purpose", { purpose })}</p>
      {referrer && <p class="hint">{tell("request_passed_by", { doctor: person(referrer, request.passed_by_works_at ?? "") })}</p>}
    </div>
  );
}

const longestGrant = 24 * 366; // hours; a doctor may ask for more

function Answer({ to: request, onGranted }: { to: PatientRequestRow; onGranted: (granted: GivenConsent) => void }) {
  const { question, uses } = request;
  const hours = Math.min(request.hours, longestGrant);
  const doctor = doctorName(request.doctor);
  const { report, ...rest } = useProposal({ question });
  const records = report?.records ?? [];
  const { chosen, input, fields, brief } = useSelection(question, records, (one) => one.proposed);
  const [wantsChoice, setWantsChoice] = useHistoryState("choosing", false);
  const isBrief = !wantsChoice && records.some((one) => (request.scope ? one.proposed : !isApart(one)));
  const following = useFollowing({ owner: question, reader: request.doctor, isScoped: !!request.scope, proposal: report, chosen, isBrief });
  const [terms, setTerms] = useHistoryState<Terms>("terms", { hours, uses });
  const [isDenying, setDenying] = useState(false);
  const [isSure, setSure] = useState(false);
  const isDismissed = useDismissal(question);
  const message = request.words && <blockquote>{tellConsent("doctor_wrote", { words: request.words })}</blockquote>;
  // The button that had the focus is gone.
  useEffect(() => {
    if (wantsChoice) document.querySelector<HTMLElement>(".picker")?.focus({ preventScroll: true });
  }, [wantsChoice]);

  const allow = async () => {
    const choice = { ...input(following.isOn), ...following.input(terms.uses), hours: terms.hours };
    onGranted((await call("grant", { question, ...choice, yes: isSure })).report);
  };
  return (
    <Page title={say("answer_title")} up={["sharing"]}>
      <RequestSentence of={request} hours={terms.hours} follows={following.isOn} />
      {!isBrief && report && message}
      {isDismissed && (
        <Notice tone="warning">
          <p>{tell("dismissed", { doctor, hospital: hospitalName(request.works_at) })}</p>
          <Tick label={say("dismissed_yes")} isTicked={isSure} onTick={setSure} />
        </Notice>
      )}
      <Troubles of={rest} />
      {!report && !rest.error && <Loading />}
      {report && (
        <Form
          send={following.send(chosen.size > 0 ? say("allow", { n: chosen.size }) : "")}
          onSend={allow}
          beside={
            <div class="actions other-answers">
              {isBrief && <Button onPress={() => setWantsChoice(true)}>{sayConsent("choose_records")}</Button>}
              <Button onPress={() => setDenying(true)}>{say("say_no")}</Button>
            </div>
          }
        >
          {isBrief ? brief : fields}
          {following.fields}
          {!isBrief && (
            <Details summary={sayConsent("terms", { duration: formatDuration(terms.hours) })}>
              <TermsFields asked={{ hours, uses }} hasUses={!following.isOn} value={terms} onChange={setTerms} />
            </Details>
          )}
        </Form>
      )}
      {isBrief && <Disclosed of={records} chosen={chosen} />}
      <p class="hint">{say("seen_stays")}</p>
      {isBrief && message}
      {isDenying && <DenyDialog to={request} onClose={() => setDenying(false)} />}
    </Page>
  );
}

// Asks the hospitals' chain whether the doctor was dismissed: that takes a moment.
function useDismissal(question: string): boolean {
  const [isDismissed, set] = useState(false);
  useEffect(() => {
    const look = async () => {
      const { report } = await call("requests", {});
      set(report.requests.find((one) => one.question === question)?.dismissed === true);
    };
    look().catch(() => {}); // granting looks once more
  }, [question]);
  return isDismissed;
}

function DenyDialog({ to: request, onClose }: { to: PatientRequestRow; onClose: () => void }) {
  const [words, setWords] = useState("");
  const deny = async () => {
    await call("deny", { question: request.question, words });
    go("sharing");
  };
  return (
    <Dialog title={tell("deny_title", { doctor: doctorName(request.doctor) })} onClose={onClose}>
      <Form send={say("send_no")} kind="danger" onSend={deny}>
        <TextField label={say("deny_words")} value={words} onValue={setWords} rows={3} mostBytes={1024} required={false} />
      </Form>
    </Dialog>
  );
}

const another = "?"; // no doctor is called so

// Lets a doctor read records that he did not ask for.
// `first` is the record from whose page she came.
export function GivePage({ first, forDoctor }: { first?: string; forDoctor?: string }) {
  const status = useReport("status", { offline: true });
  const doctors = status.report?.doctors;
  const [doctor, setDoctor] = useState(forDoctor);
  const to = doctor ?? doctors?.[0] ?? another;
  const reader = to === another ? undefined : to;
  const { report, error } = useProposal(doctors && { all: true, reader });
  const preselected = new Set(first?.split(","));
  const [file, setFile] = useState<File>();
  const [purpose, setPurpose] = useState(say("usual_purpose"));
  const owner = status.report?.identity ?? "";
  const { chosen, input, fields } = useSelection(owner, report?.records ?? [], (one) => preselected.has(one.record));
  const following = useFollowing({ owner, reader, proposal: report, chosen });
  const [terms, setTerms] = useState<Terms>({ hours: 168, uses: 3 });
  const [granted, setGranted] = useState<GivenConsent>();

  const allow = async () => {
    const choice = { ...input(following.isOn), ...following.input(terms.uses), hours: terms.hours };
    const who = to === another ? { card: await upload(file!) } : { doctor: to };
    setGranted((await call("grant", { ...who, purpose, ...choice })).report);
  };

  if (granted) return <GrantedPage consent={granted} />;
  return (
    <Page title={say("give_title")} up={["sharing"]}>
      <Troubles of={{ error: error || status.error }} />
      {doctors ? (
        <Form send={following.send(chosen.size > 0 ? say("allow", { n: chosen.size }) : "")} onSend={allow}>
          {doctors.length === 0 && <p>{say("no_doctor_yet")}</p>}
          <Select
            label={say("which_doctor")}
            value={to}
            options={[...doctors.map((name) => ({ value: name, label: doctorName(name) })), { value: another, label: say("doctor_other") }]}
            onValue={setDoctor}
          />
          {to === another && <FileField label={say("doctor_file")} required onFiles={([chosenFile]) => setFile(chosenFile)} />}
          <TextField label={say("purpose")} value={purpose} onValue={setPurpose} mostBytes={64} required />
          {report ? fields : !error && <Loading />}
          {following.fields}
          <TermsFields hasUses={!following.isOn} value={terms} onChange={setTerms} />
          <p>{say("seen_stays")}</p>
        </Form>
      ) : (
        !status.error && <Loading />
      )}
    </Page>
  );
}

// Until when, and how often, a doctor may read.
export interface Terms {
  hours: number;
  uses: number;
}

interface TermsInput {
  asked?: Terms; // what the doctor asked for
  hasUses: boolean;
  value: Terms;
  onChange: (terms: Terms) => void;
}

// Puts what was asked first, and leaves out the same among the others.
function options(asked: Option<string> | undefined, others: Option<string>[]): Option<string>[] {
  return asked ? [asked, ...others.filter((one) => one.value !== asked.value)] : others;
}

function TermsFields({ asked, hasUses, value, onChange }: TermsInput) {
  const hours = options(
    asked && { value: String(asked.hours), label: sayConsent("as_asked", { duration: formatDuration(asked.hours) }) },
    [24, 168, 720, 8760].map((one) => ({ value: String(one), label: formatDuration(one) })),
  );
  const uses = options(asked && { value: String(asked.uses), label: say("times_asked", { n: asked.uses }) }, [
    { value: "1", label: say("once") },
    { value: "3", label: say("times", { n: 3 }) },
    { value: "10", label: say("times", { n: 10 }) },
  ]);
  return (
    <>
      <Choice
        label={say("until_when")}
        value={String(value.hours)}
        options={hours}
        onValue={(chosen) => onChange({ ...value, hours: Number(chosen) })}
      />
      {hasUses && (
        <Choice
          label={say("how_often")}
          hint={say("how_often_why")}
          value={String(value.uses)}
          options={uses}
          onValue={(chosen) => onChange({ ...value, uses: Number(chosen) })}
        />
      )}
    </>
  );
}
