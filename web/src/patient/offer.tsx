// Decides about one offer to share more with somebody who already has consent.
import type { ProposedRecord, SharedRecordList, SharingOfferRow } from "../api_types.ts";
import { hospitalName } from "../names.ts";
import { Button, Empty, Form, Loading, Page, Troubles } from "../parts/index.ts";
import { addressOf, go } from "../route.ts";
import { say } from "../words/following.ts";
import { say as sayPatient } from "../words/patient.ts";
import { topicsAmong } from "./following.tsx";
import { call, readerName, useReport } from "./operations.ts";
import { useProposal, useSelection } from "./selection.tsx";
import { coveredIn } from "./shared_records.tsx";

export function OfferPage({ id }: { id: string }) {
  const { report, error } = useReport("offers", { offline: true });
  const offer = report?.offers.find((one) => one.offer === id);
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

// Returns the offer's records and their updates, without what the reader has. Nothing held back or sensitive is proposed.
export function offeredRecords(offer: SharingOfferRow, all: readonly ProposedRecord[], shared: SharedRecordList): ProposedRecord[] {
  const covered = coveredIn(shared);
  const reasons = new Map(shared.records.map((one) => [one.record, one.why]));
  const named = new Set(
    offer.kind === "hospital" ? all.filter((one) => one.hospital === offer.hospital).map((one) => one.record) : offer.records,
  );
  const updates = new Set(all.filter((one) => named.has(one.record)).flatMap((one) => one.updated_by));
  return all
    .filter((one) => !covered.has(one.record) && (named.has(one.record) || updates.has(one.record)))
    .map((one) => ({
      ...one,
      fits: offer.kind === "hospital" ? one.fits : named.has(one.record),
      note: reasons.get(one.record) ?? one.note,
      proposed:
        !one.sensitive && !one.unread && !reasons.has(one.record) && named.has(one.record) && (offer.kind === "update" || one.proposed),
      updated_by: one.updated_by.filter((name) => !covered.has(name)),
    }));
}

function Decline({ of: { offer } }: { of: SharingOfferRow }) {
  const decline = async () => {
    await call("decline-offer", { offer });
    go("home");
  };
  return <Button onPress={decline}>{say("decline")}</Button>;
}

// A doctor has to meet the new keys first. A care team does not.
function Renewal({ of: offer }: { of: SharingOfferRow }) {
  const { doctor, kind, team } = offer;
  const needsCard = kind === "renewal" && !team;
  const form = team ? addressOf("sharing", "team", team) : addressOf("sharing", "give", "none", doctor);
  return (
    <Page
      title={sayPatient("offer_again", { doctor: readerName(offer) })}
      up={["home"]}
      lead={sayPatient(kind === "renewal" ? "offer_renewal" : "offer_expired")}
    >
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

function Offer({ of: offer }: { of: SharingOfferRow }) {
  const { grant, hospital, kind } = offer;
  const follows = useReport("grants", { offline: true }).report?.grants.find((one) => one.grant === grant)?.follows;
  const topics = kind === "hospital" ? topicsAmong(follows ?? []) : undefined;
  const { report, error } = useProposal(follows && { all: true, reader: offer.team ?? offer.doctor, topics });
  const shared = useReport("shared", { grant, offline: true });
  const records = report && shared.report && offeredRecords(offer, report.records, shared.report);
  const { input, fields } = useSelection(offer.offer, records ?? [], (one) => one.proposed);
  const share = async () => {
    const hospitals = kind === "hospital" ? [hospital] : undefined;
    await call("extend", { grant, ...input(kind === "hospital"), hospitals, seen: report?.seen });
    // What stays unticked is answered, too, unless a record has arrived that the patient has not seen.
    const rest = (await call("offers", { offline: true })).report.offers.find((one) => one.offer === offer.offer)?.records ?? [];
    if (rest.length > 0 && rest.every((one) => offer.records.includes(one))) await call("decline-offer", { offer: offer.offer });
    go("sharing", "records", grant);
  };
  const lead = sayPatient(`offer_${kind}`, { hospital: hospitalName(hospital), n: offer.records.length });
  return (
    <Page title={sayPatient("offer", { doctor: readerName(offer) })} up={["home"]} lead={lead}>
      <Troubles of={{ error: error || shared.error }} />
      {!records && !error && !shared.error && <Loading />}
      {records && (
        <Form send={say("share")} onSend={share} beside={<Decline of={offer} />}>
          {records.length > 0 && fields}
          {kind === "hospital" && (
            <p>
              {say("price")} {say("hospitals_hint")}
            </p>
          )}
        </Form>
      )}
    </Page>
  );
}
