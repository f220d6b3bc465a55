// The choice between sharing these records, or these and new ones, and what a consent follows.
import type { ComponentChildren } from "preact";
import type { GivenConsent, GivenGrant, PatientInputs, ProposedRecord, RecordProposal } from "../api_types.ts";
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Details, Tick, useWork, Whose, WorkNews } from "../parts/index.ts";
import { useHistoryState } from "../route.ts";
import { say as sayCommon } from "../words/common.ts";
import { say as sayConsent } from "../words/consent.ts";
import { say, tell } from "../words/following.ts";
import { call } from "./operations.ts";
import { useOtherHospitals } from "./other_hospitals.tsx";
import type { Chosen } from "./record_picker.tsx";
import { allTopics } from "./topic_choice.tsx";

export const topicsAmong = (keys: readonly string[]) => allTopics.filter((one) => keys.includes(one));

// Such a record hides its names unless it is chosen.
const isAtStake = (one: ProposedRecord, topics: readonly string[]) =>
  !one.repeat && (one.proposed || one.sensitive || one.topics.some((topic) => topics.includes(topic)));

const hospitalsWith = (chosen: Chosen) => new Set([...chosen].map((record) => record.split(":")[0] ?? ""));

// Returns the hospitals that are ticked at first. The wallet has decided both cases for each.
export function usualHospitals({ following }: RecordProposal, chosen: Chosen): string[] {
  const withChosen = hospitalsWith(chosen);
  return following.hospitals.filter((one) => (withChosen.has(one) ? following.usual_if_chosen : following.usual).includes(one));
}

function HiddenConditions({ of: { records }, chosen, topics }: { of: RecordProposal; chosen: Chosen; topics: readonly string[] }) {
  const told = new Set(records.filter((one) => chosen.has(one.record) && !one.for_safety).flatMap((one) => one.problems));
  const hidden = new Set(records.filter((one) => isAtStake(one, topics)).flatMap((one) => one.problems.filter((name) => !told.has(name))));
  return hidden.size > 0 ? <p class="hint">{tell("hidden", { names: formatList([...hidden]) })}</p> : null;
}

// Says what it means that new records of these topics and hospitals are shared.
export function FollowingHints({ topics, hospitals }: { topics: readonly string[]; hospitals: readonly string[] }) {
  return (
    <>
      <p class="hint">
        <strong>{say("with_new")}</strong> {say("price")} {topics.includes("documents") && say("pdf_unchecked")}
      </p>
      {hospitals.length > 0 && (
        <p class="hint">{tell("hospitals_hint", { hospitals: formatList(hospitals.map((one) => hospitalName(one))) })}</p>
      )}
    </>
  );
}

interface Input {
  owner: string; // as for useSelection
  mustFollow?: boolean; // as a care team does
  isScoped?: boolean; // the proposal has topics of its own
  asked?: PatientInputs["proposal"]; // the input of the proposal
  proposal?: RecordProposal;
  chosen: Chosen;
}

const none: string[] = [];
type Ticks = Record<string, boolean>; // those that the patient has changed

// Holds which hospitals a consent includes, and which new records it would share.
// `fields` lets the patient change that, and `hints` explains each way to share.
export function useFollowing({ owner, mustFollow = false, isScoped, asked, proposal, chosen }: Input) {
  const [ticks, setTicks] = useHistoryState<Ticks>(`following for ${owner}`, {});
  const options = proposal?.following ?? { topics: none, hospitals: none };
  const isOffered = mustFollow || options.topics.length > 0;
  const usual = proposal ? usualHospitals(proposal, chosen) : [];
  const topics = allTopics.filter((one) => ticks[one] ?? options.topics.includes(one));
  const hospitals = options.hospitals.filter((one) => ticks[`at ${one}`] ?? usual.includes(one));
  const followed = hospitals.filter((one) => one === (proposal?.following.only_at ?? one));
  const withChosen = hospitalsWith(chosen);
  const withoutRecords = hospitals.filter((one) => !withChosen.has(one));
  const otherHospitals = useOtherHospitals(asked, proposal, chosen);
  const tick = (key: string, label: string, isTicked: boolean) => (
    <Tick key={key} label={label} isTicked={isTicked} onTick={(is) => setTicks({ ...ticks, [key]: is })} />
  );
  // Returns this part of the input of `grant`, or throws.
  const input = (follows: boolean, uses?: number) => {
    if (follows && (topics.length === 0 || followed.length === 0)) throw new Error(say("choose_both"));
    const withoutNew = { uses, hospitals: hospitals.length > 0 ? hospitals : ["none"] };
    return { seen: proposal?.seen, ...(follows ? { follow: true, topics, hospitals } : withoutNew) };
  };
  const fields = (
    <>
      {isOffered && (
        <Details summary={say("which_new")}>
          <fieldset>
            <legend>{say("topics")}</legend>
            <div class="kinds">{allTopics.map((one) => tick(one, sayConsent(`topic_${one}`), topics.includes(one)))}</div>
          </fieldset>
        </Details>
      )}
      {(isOffered ? options.hospitals.length > 0 : options.hospitals.some((one) => !withChosen.has(one))) && (
        <Details summary={say("which_hospitals")}>
          <fieldset>
            <legend>{say("hospitals")}</legend>
            {options.hospitals.map((one) => tick(`at ${one}`, hospitalName(one), hospitals.includes(one)))}
          </fieldset>
        </Details>
      )}
    </>
  );
  const hints = proposal && (
    <>
      {!mustFollow && (
        <p class="hint">
          <strong>{say("without_new")}</strong> {say("frozen")}{" "}
          {withoutRecords.length > 0 && tell("stops_at", { hospitals: formatList(withoutRecords.map((one) => hospitalName(one))) })}
        </p>
      )}
      {isOffered && <FollowingHints topics={topics} hospitals={followed} />}
      {isOffered && <HiddenConditions of={proposal} chosen={chosen} topics={isScoped ? [] : topics.filter((one) => one !== "documents")} />}
    </>
  );
  return { isOffered, mustFollow, hasChosen: chosen.size > 0, followed, otherHospitals, input, fields, hints };
}

interface ShareInput {
  children: ComponentChildren;
  following: ReturnType<typeof useFollowing>;
  beside?: ComponentChildren; // the other answers
  inputFor: (follows: boolean) => PatientInputs["grant"] | Promise<PatientInputs["grant"]>; // or throws
  onGranted: (consent: GivenConsent) => void;
}

// A form that ends with the ways to share, as equal buttons. Neither is a default, so Enter in a field gives no consent.
export function ShareForm({ children, following, beside, inputFor, onGranted }: ShareInput) {
  const work = useWork();
  const onShare = async (follows: boolean) => {
    const input = await inputFor(follows);
    const grant = async (tells: boolean) => onGranted((await call("grant", tells ? { ...input, "tell-hospitals": true } : input)).report);
    await following.otherHospitals.share(follows ? following.followed : [], grant);
  };
  const share = (form: HTMLFormElement | null, follows: boolean) => {
    if (form?.checkValidity()) return void work.run(() => onShare(follows));
    form?.querySelector<HTMLElement>(":invalid:not(fieldset)")?.focus();
  };
  const button = (follows: boolean, label: string) => (
    <button type="button" class="main" aria-disabled={work.isBusy} onClick={(event) => share(event.currentTarget.form, follows)}>
      {work.isBusy ? sayCommon("working") : label}
    </button>
  );
  return (
    <form noValidate onSubmit={(event) => event.preventDefault()}>
      {children}
      <WorkNews of={work} />
      <Whose />
      <div class="actions ways-to-share">
        {!following.mustFollow && button(false, say("share_these"))}
        {following.isOffered && button(true, say(following.hasChosen ? "share_and_new" : "only_new"))}
      </div>
      {beside && <div class="actions">{beside}</div>}
      {following.hints}
      {following.otherHospitals.dialog}
    </form>
  );
}

export function Followed({ of: grants }: { of: readonly (GivenGrant & { lapsed?: boolean })[] }) {
  if (grants.some((one) => !one.terms_known)) return <p class="hint">{say("may_follow")}</p>;
  const following = grants.filter((one) => one.follows.length > 0 && !one.lapsed);
  if (following.length === 0) return <p class="hint">{say("does_not_follow")}</p>;
  const hospitals = formatList([...new Set(following.map((one) => hospitalName(one.hospital)))].sort());
  const topics = formatList(topicsAmong(following.flatMap((one) => one.follows)).map((one) => sayConsent(`topic_${one}`)));
  return <p>{tell("follows", { hospitals, topics })}</p>;
}
