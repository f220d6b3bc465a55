// The choice to keep a reader up to date, and what a consent follows.
import type { GivenGrant, ProposedRecord, RecordProposal } from "../api_types.ts";
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Notice, Tick, Troubles } from "../parts/index.ts";
import { useHistoryState } from "../route.ts";
import { say as sayConsent } from "../words/consent.ts";
import { say, tell } from "../words/following.ts";
import { say as sayPatient } from "../words/patient.ts";
import type { Chosen } from "./record_picker.tsx";
import { allTopics } from "./topic_choice.tsx";

export const topicsAmong = (keys: readonly string[]) => allTopics.filter((one) => keys.includes(one));

// Such a record counts as withheld unless it is chosen.
const isAtStake = (one: ProposedRecord, topics: readonly string[]) =>
  one.proposed || one.sensitive || one.topics.some((topic) => topics.includes(topic));

// Returns the hospitals that are ticked at first. The wallet has decided both cases for each.
export function usualHospitals({ following, records }: RecordProposal, chosen: Chosen): string[] {
  const withChosen = new Set(records.filter((one) => chosen.has(one.record)).map((one) => one.hospital));
  return following.hospitals.filter((one) => (withChosen.has(one) ? following.usual_if_chosen : following.usual).includes(one));
}

function HiddenConditions({ of: { records }, chosen, topics }: { of: RecordProposal; chosen: Chosen; topics: readonly string[] }) {
  const told = new Set(records.filter((one) => chosen.has(one.record)).flatMap((one) => one.problems));
  const hidden = new Set(records.filter((one) => isAtStake(one, topics)).flatMap((one) => one.problems.filter((name) => !told.has(name))));
  return hidden.size > 0 ? <Notice>{tell("hidden", { names: formatList([...hidden]) })}</Notice> : null;
}

interface Input {
  owner: string; // as for useSelection
  reader?: string; // unknown while it is in a file
  isTeam?: boolean;
  isScoped?: boolean; // the proposal has topics of its own
  isBrief?: boolean; // the risks are explained once the box is ticked
  proposal?: RecordProposal;
  chosen: Chosen;
}

const none: string[] = [];
type Ticks = Record<string, boolean>; // those that the patient has changed

export function useFollowing({ owner, reader, isTeam, isScoped, isBrief, proposal, chosen }: Input) {
  const [ticks, setTicks] = useHistoryState<Ticks>(`following for ${owner}`, {});
  const options = proposal?.following ?? { topics: none, hospitals: none, upgraded: none, warnings: none };
  const isUpgraded = (name: string) => options.upgraded.includes(name);
  const isOffered = options.topics.length > 0 && (!reader || isUpgraded(reader));
  const isOn = isOffered && !!ticks.follow;
  const usual = proposal ? usualHospitals(proposal, chosen) : [];
  const topics = allTopics.filter((one) => ticks[one] ?? options.topics.includes(one));
  const hospitals = options.hospitals.filter((one) => ticks[`at ${one}`] ?? usual.includes(one));
  const tick = (key: string, label: string, isTicked: boolean, hint?: string) => (
    <Tick key={key} label={label} hint={hint} isTicked={isTicked} onTick={(is) => setTicks({ ...ticks, [key]: is })} />
  );
  // Returns this part of the input of `grant`, or throws.
  const input = (uses?: number) => {
    if (isOn && (topics.length === 0 || hospitals.length === 0)) throw new Error(say("choose_both"));
    return { seen: proposal?.seen, ...(isOn ? { follow: true, topics, hospitals } : { uses }) };
  };
  // Returns the button's label, from the one for the chosen records if there are any.
  const send = (allow: string) => (isOn ? say(allow ? "and_new" : "only_new", { allow }) : allow || sayPatient("allow_none"));
  const fields = (
    <>
      {!isBrief && <p class="hint">{say("sees_name")}</p>}
      {isOffered && tick("follow", say(isTeam ? "follow_team" : "follow"), isOn, say(isBrief && !isOn ? "frozen" : "price"))}
      {isOffered && !isOn && !isBrief && <p class="hint">{say(isTeam ? "frozen_team" : "frozen")}</p>}
      {!isOffered && options.topics.length > 0 && <p class="hint">{say("old_reader")}</p>}
      {isOn && (
        <>
          <fieldset>
            <legend>{say("topics")}</legend>
            <div class="kinds">{allTopics.map((one) => tick(one, sayConsent(`topic_${one}`), topics.includes(one)))}</div>
          </fieldset>
          <fieldset>
            <legend>{say("hospitals")}</legend>
            <p class="hint">{say("hospitals_hint")}</p>
            {options.hospitals.map((one) =>
              tick(`at ${one}`, hospitalName(one), hospitals.includes(one), isUpgraded(one) ? "" : say("old_hospital")),
            )}
          </fieldset>
          {proposal && <HiddenConditions of={proposal} chosen={chosen} topics={isScoped ? [] : topics} />}
        </>
      )}
      <Troubles of={{ troubles: options.warnings }} />
    </>
  );
  return { isOn, input, send, fields };
}

export function Followed({ of: grants }: { of: readonly (GivenGrant & { lapsed?: boolean })[] }) {
  if (grants.some((one) => !one.terms_known)) return <Notice tone="warning">{say("may_follow")}</Notice>;
  const following = grants.filter((one) => one.follows.length > 0 && !one.lapsed);
  if (following.length === 0) return <p class="hint">{say("does_not_follow")}</p>;
  const hospitals = formatList([...new Set(following.map((one) => hospitalName(one.hospital)))].sort());
  const topics = formatList(topicsAmong(following.flatMap((one) => one.follows)).map((one) => sayConsent(`topic_${one}`)));
  return <p>{tell("follows", { hospitals, topics })}</p>;
}
