// The choice of records for a reader, with its consequences.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { PatientInputs, ProposedRecord } from "../api_types.ts";
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Button, Notice, Tick } from "../parts/index.ts";
import { useHistoryState } from "../route.ts";
import { say as sayConsent, tell as tellConsent } from "../words/consent.ts";
import { say as sayFollowing } from "../words/following.ts";
import { say } from "../words/patient.ts";
import { BriefDisclosures, Disclosures } from "./disclosures.tsx";
import { useReport } from "./operations.ts";
import { type Chosen, RecordPicker, RecordWords } from "./record_picker.tsx";
import { isApart } from "./topic_choice.tsx";

// Returns the proposal at once, and again when long records have been fetched and the hospitals have named hidden ones.
export function useProposal(input: PatientInputs["proposal"] | undefined) {
  const held = useReport("proposal", input && { ...input, offline: true });
  const hasUnread = held.report?.records.some((one) => one.unread);
  const whole = useReport("proposal", hasUnread || held.report?.may_be_hidden ? input : undefined);
  if (!whole.report || !held.report) return held;
  if (hasUnread) return whole;
  // Only the marks are taken, so that the choice does not change as the patient taps Share.
  const hidden = new Map(whole.report.records.filter((one) => one.hidden).map((one) => [one.record, one]));
  return { ...held, report: { ...held.report, records: held.report.records.map((one) => hidden.get(one.record) ?? one) } };
}

// Holds the choice of records. `fields` shows it with its consequences, and `input` returns it for an operation, or throws.
// `brief` lists no records. `owner` is the request or the patient, since a family shares the browser's history.
export function useSelection(owner: string, records: ProposedRecord[], isPreselected: (record: ProposedRecord) => boolean) {
  const [ownChoice, setChosen] = useHistoryState<Chosen | undefined>(`chosen for ${owner}`, undefined);
  const [waived, setWaived] = useState<readonly string[]>([]);
  const picked = records.filter((one) => (ownChoice ? ownChoice.has(one.record) : isPreselected(one)));
  const chosen = new Set(picked.map((one) => one.record));
  const lacking = [...new Set(picked.flatMap((one) => one.updated_by))].filter((name) => !chosen.has(name));
  const isWaived = lacking.every((name) => waived.includes(name));
  const caution = records.find((one) => one.caution)?.caution;
  const [hasChecked, setChecked] = useState(false);
  const input = (mayBeEmpty: boolean) => {
    if (caution && !hasChecked) throw new Error(sayFollowing("check_first"));
    if (chosen.size === 0 && !mayBeEmpty) throw new Error(say("choose_some"));
    if (!isWaived) throw new Error(sayConsent("decide_updates"));
    const without = records.filter((one) => one.proposed && !chosen.has(one.record)).map((one) => one.record);
    return { records: [...chosen].join(",") || "none", without: without.join(","), "without-updates": lacking.length > 0 };
  };
  const hidden = picked.filter((one) => one.hidden).map((one) => one.title);
  const withWarnings = (choice: ComponentChildren) => (
    <>
      {caution && (
        <Notice tone="warning">
          <p>{caution}</p>
          <Tick label={sayFollowing("checked")} isTicked={hasChecked} onTick={setChecked} />
        </Notice>
      )}
      {hidden.length > 0 && <Notice tone="warning">{tellConsent("awaits_erasure", { titles: formatList(hidden) })}</Notice>}
      {picked
        .filter((one) => one.for_safety)
        .map((one) => (
          <Notice key={one.record} tone="warning" title={<bdi>{one.title}</bdi>}>
            {one.note}
          </Notice>
        ))}
      {choice}
      {lacking.length > 0 && (
        <Notice tone="warning" title={sayConsent("outdated")}>
          <LackingUpdates names={lacking} among={records} onAdd={(names) => setChosen(new Set([...chosen, ...names]))} />
          <Tick label={sayConsent("without_updates")} isTicked={isWaived} onTick={(isTicked) => setWaived(isTicked ? lacking : [])} />
        </Notice>
      )}
    </>
  );
  const fields = withWarnings(
    <>
      <RecordPicker
        of={records}
        hint={sayConsent(records.some((one) => one.proposed) ? "suggested" : "none_suggested")}
        chosen={chosen}
        onChoose={setChosen}
      />
      <Disclosures of={records} chosen={chosen} onChoose={setChosen} />
    </>,
  );
  const Brief = records.some((one) => one.proposed) ? BriefDisclosures : SelectAll;
  // Records that the wallet could not judge are always listed.
  const brief = caution ? fields : withWarnings(<Brief of={records} chosen={chosen} onChoose={setChosen} />);
  return { chosen, isDecided: isWaived && (!caution || hasChecked), input, fields, brief };
}

// Stands in for a proposal. Whoever selects all is told of every record that stays out.
function SelectAll({ of: records, chosen, onChoose }: { of: ProposedRecord[]; chosen: Chosen; onChoose: (chosen: Chosen) => void }) {
  const usual = records.filter((one) => !isApart(one)).map((one) => one.record);
  return (
    <>
      <Tick
        label={sayConsent("all_shown", { n: usual.length })}
        isTicked={usual.every((name) => chosen.has(name))}
        onTick={(isTicked) => onChoose(new Set(isTicked ? usual : []))}
      />
      {chosen.size > 0 && <BriefDisclosures of={records.map((one) => ({ ...one, fits: true }))} chosen={chosen} />}
    </>
  );
}

function LackingUpdates({ names, among, onAdd }: { names: string[]; among: ProposedRecord[]; onAdd: (names: string[]) => void }) {
  const offered = new Map(among.map((one) => [one.record, <RecordWords of={one} />]));
  const addable = names.filter((name) => offered.has(name));
  return (
    <>
      <p>{sayConsent("outdated_why")}</p>
      <ul class="updates">
        {names.map((name) => (
          <li key={name}>{offered.get(name) ?? tellConsent("at_other_hospital", { hospital: hospitalName(name.split(":")[0] ?? "") })}</li>
        ))}
      </ul>
      {addable.length > 0 && <Button onPress={() => onAdd(addable)}>{sayConsent("add_updates")}</Button>}
    </>
  );
}
