// Decides about one offer to share more with somebody who already has consent.
import { useState } from "preact/hooks";
import type { GivenConsent, PatientGrantRow, ProposedRecord, SharedRecordList, SharingOfferRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { Button, Empty, Form, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { addressOf, go } from "../route.ts";
import { say as sayConsent } from "../words/consent.ts";
import { say } from "../words/following.ts";
import { say as sayOthers } from "../words/other_hospitals.ts";
import { say as sayPatient } from "../words/patient.ts";
import { FollowingHints, ShareForm, topicsAmong, useFollowing } from "./following.tsx";
import { offerWords } from "./offer_words.ts";
import { call, isRevocable, useReport } from "./operations.ts";
import { OtherHospitals, useOtherHospitals } from "./other_hospitals.tsx";
import { RecordWords } from "./record_picker.tsx";
import { useProposal, useSelection } from "./selection.tsx";
import { coveredIn } from "./shared_records.tsx";
import { GrantedPage } from "./sharing.tsx";

export function OfferPage({ id }: { id: string }) {
  const { report, error } = useReport("offers", { offline: true });
  const [renewed, setRenewed] = useState<GivenConsent>();
  const offer = report?.offers.find((one) => one.offer === id);
  if (renewed) return <GrantedPage consent={renewed} />;
  if (offer?.kind === "older_terms") return <NewTerms of={offer} onGranted={setRenewed} />;
  if (offer?.kind === "other_hospitals") return <PausedHospitals of={offer} />;
  if (offer?.kind === "repeats") return <SharedRepeats of={offer} />;
  if (offer) return offer.grant ? <Offer of={offer} /> : <Renewal of={offer} />;
  return (
    <Page title={sayPatient("sharing")} up={["home"]}>
      <Troubles of={{ error }} />
      {!report && !error && <Loading />}
      {report && (
        <Empty title={say("offer_gone")}>
          <a href={addressOf("sharing")}>{sayPatient("to_sharing")}</a>
        </Empty>
      )}
    </Page>
  );
}

// Returns the offer's records and their updates, without what the reader has. Nothing sensitive is proposed, and of what is
// held back only history.
export function offeredRecords(offer: SharingOfferRow, all: readonly ProposedRecord[], shared: SharedRecordList): ProposedRecord[] {
  const covered = coveredIn(shared);
  const reasons = new Map(shared.records.map((one) => [one.record, one.why]));
  const named = new Set(
    offer.kind === "hospital" ? all.filter((one) => one.hospital === offer.hospital).map((one) => one.record) : offer.records,
  );
  const history = new Set(offer.history);
  const isWanted = (one: ProposedRecord) =>
    history.has(one.record) ? one.proposed : !reasons.has(one.record) && (offer.kind === "update" || one.proposed);
  const updates = new Set(all.filter((one) => named.has(one.record)).flatMap((one) => one.updated_by));
  return all
    .filter((one) => !covered.has(one.record) && (named.has(one.record) || updates.has(one.record)))
    .map((one) => ({
      ...one,
      fits: offer.kind === "hospital" ? one.fits : named.has(one.record),
      note: reasons.get(one.record) ?? one.note,
      proposed: !one.sensitive && !one.unread && named.has(one.record) && isWanted(one),
      updated_by: one.updated_by.filter((name) => !covered.has(name)),
    }));
}

function Decline({ of: { offer, kind } }: { of: SharingOfferRow }) {
  const decline = async () => {
    await call("decline-offer", { offer });
    go("home");
  };
  const label = kind === "repeats" ? sayOthers("keep_sharing") : say(kind === "older_terms" ? "keep_terms" : "decline");
  return <Button onPress={decline}>{label}</Button>;
}

function PausedHospitals({ of: offer }: { of: SharingOfferRow }) {
  const answer = async (tells: boolean) => {
    await (tells ? call("extend", { grant: offer.grant, "tell-hospitals": true }) : call("decline-offer", { offer: offer.offer }));
    go("sharing", "records", offer.grant);
  };
  const { title, hint } = offerWords(offer);
  return (
    <Page title={title} up={["home"]} lead={hint}>
      <OtherHospitals hospitals={offer.hospitals} onAnswer={answer} />
    </Page>
  );
}

function SharedRepeats({ of: offer }: { of: SharingOfferRow }) {
  const { grant, records: names } = offer;
  const { report, error } = useProposal({ all: true, reader: offer.team ?? offer.doctor });
  const shared = useReport("shared", { grant, offline: true });
  const covered = shared.report && coveredIn(shared.report);
  const staying = report?.records.filter((one) => covered?.has(one.record) && !names.includes(one.record)) ?? [];
  const misleads = staying.some((one) => one.updated_by.some((name) => names.includes(name)));
  const takeBack = async () => {
    await call("take-back", { grant, records: names.join(","), "without-updates": misleads });
    go("sharing", "records", grant);
  };
  const { title, hint } = offerWords(offer);
  return (
    <Page title={title} up={["home"]} lead={hint}>
      <Troubles of={{ error: error || shared.error }} />
      {report && covered ? (
        <Form send={say("take_back")} kind="danger" onSend={takeBack} beside={<Decline of={offer} />}>
          {report.records
            .filter((one) => names.includes(one.record))
            .map((one) => (
              <p key={one.record}>
                <RecordWords of={one} />
              </p>
            ))}
          {misleads && <Notice tone="warning">{say("take_back_update")}</Notice>}
          <p class="hint">{say("take_back_why")}</p>
        </Form>
      ) : (
        !error && !shared.error && <Loading />
      )}
    </Page>
  );
}

// A doctor has to meet the new keys first. A care team does not.
function Renewal({ of: offer }: { of: SharingOfferRow }) {
  const { kind, team } = offer;
  const { title, hint } = offerWords(offer);
  const needsCard = kind === "renewal" && !team;
  const form = team ? addressOf("sharing", "team", team) : addressOf("sharing", "give", "none", offer.offer);
  return (
    <Page title={title} up={["home"]} lead={hint}>
      {needsCard && <p>{say("renew_how")}</p>}
      <div class="actions">
        <a class="button main" href={needsCard ? addressOf("sharing", "card") : form}>
          {needsCard ? sayPatient("own_card") : say("share")}
        </a>
        <Decline of={offer} />
      </div>
    </Page>
  );
}

// Gives a consent of an earlier release again: the same records, purpose and end. One that follows goes on following at its hospitals.
function NewTerms({ of: offer, onGranted }: { of: SharingOfferRow; onGranted: (consent: GivenConsent) => void }) {
  const { grant, doctor, team } = offer;
  const reader = team ?? doctor;
  const grants = useReport("grants", { offline: true });
  const shared = useReport("shared", { grant, offline: true });
  const asked = { all: true, reader };
  const { report, error } = useProposal(asked);
  const old = grants.report?.grants.find((one) => one.grant === grant);
  const followed = grants.report?.grants.filter((one) => one.consent === old?.consent && isRevocable(one) && one.follows.length > 0);
  const hospitals = followed?.map((one) => one.hospital) ?? [];
  const covered = shared.report && coveredIn(shared.report);
  // No other record can be chosen here, so none counts as left out.
  const asShared = (one: ProposedRecord) => ({ ...one, proposed: !!covered?.has(one.record), fits: false, unread: false });
  const records = report?.records.map(asShared) ?? [];
  const { chosen, input, brief } = useSelection(offer.offer, records, (one) => one.proposed);
  const follows = offer.topics.length > 0;
  const asBefore = follows && { topics: offer.topics, usual: hospitals, usual_if_chosen: hospitals };
  const proposal = report && { ...report, following: { ...report.following, ...asBefore } };
  const following = useFollowing({ owner: offer.offer, mustFollow: follows || !!team, isScoped: true, asked, proposal, chosen });
  const { title, hint } = offerWords(offer);
  const trouble = error || grants.error || shared.error;
  const inputFor = ({ purpose, expires, uses }: PatientGrantRow, isFollowing: boolean) => {
    const terms = { purpose, seconds: Math.floor((expires - Date.now()) / 1000), ...(team ? { team } : { doctor }) };
    return { ...terms, ...input(isFollowing), ...following.input(isFollowing, uses) };
  };
  return (
    <Page title={title} up={["home"]} lead={hint}>
      <Troubles of={{ error: trouble }} />
      {old && report && covered ? (
        <ShareForm
          following={following}
          inputFor={(isFollowing) => inputFor(old, isFollowing)}
          onGranted={onGranted}
          beside={<Decline of={offer} />}
        >
          <p>{sayConsent("shared", { n: chosen.size, time: formatTime(old.expires) })}</p>
          {(chosen.size > 0 || records.some((one) => one.caution)) && brief}
          {following.fields}
        </ShareForm>
      ) : (
        !trouble && <Loading />
      )}
    </Page>
  );
}

function Offer({ of: offer }: { of: SharingOfferRow }) {
  const { grant, hospital, kind } = offer;
  const follows = useReport("grants", { offline: true }).report?.grants.find((one) => one.grant === grant)?.follows;
  const topics = kind === "hospital" || offer.history.length > 0 ? topicsAmong(offer.topics) : undefined;
  const asked = { all: true, reader: offer.team ?? offer.doctor, topics };
  const { report, error } = useProposal(asked);
  const shared = useReport("shared", { grant, offline: true });
  const records = report && shared.report && offeredRecords(offer, report.records, shared.report);
  const { chosen, input, fields } = useSelection(offer.offer, records ?? [], (one) => one.proposed);
  const otherHospitals = useOtherHospitals(asked, report, chosen);
  const hospitals = kind === "hospital" ? [hospital] : [];
  const extend = async (choice: ReturnType<typeof input>, tells: boolean) => {
    await call("extend", { grant, ...choice, ...(kind === "hospital" && { hospitals }), "tell-hospitals": tells, seen: report?.seen });
    // What stays unticked is answered, too, unless a record has arrived that the patient has not seen.
    const rest = (await call("offers", { offline: true })).report.offers.find((one) => one.offer === offer.offer)?.records ?? [];
    if (rest.length > 0 && rest.every((one) => offer.records.includes(one))) await call("decline-offer", { offer: offer.offer });
    go("sharing", "records", grant);
  };
  const share = async () => {
    const choice = input(kind === "hospital");
    await otherHospitals.share(hospitals, (tells) => extend(choice, tells));
  };
  const { title, hint } = offerWords(offer);
  return (
    <Page title={title} up={["home"]} lead={hint}>
      <Troubles of={{ error: error || shared.error }} />
      {otherHospitals.dialog}
      {!records && !error && !shared.error && <Loading />}
      {records && (
        <Form send={say("share")} onSend={share} beside={<Decline of={offer} />}>
          {records.length > 0 && fields}
          {kind === "hospital" && <FollowingHints topics={follows ?? []} hospitals={[hospital]} />}
        </Form>
      )}
    </Page>
  );
}
