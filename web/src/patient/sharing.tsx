// Who may read now, and how she takes it back.
import { useState } from "preact/hooks";
import { formatTime } from "../format.ts";
import { Button, Card, Details, Empty, Icon, List, Loading, Notice, Page, Qr, Troubles } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { save } from "../save.ts";
import { say, tell } from "../words/patient.ts";
import { RequestCard } from "./accesses.tsx";
import { call, datedTitle, type Grant, type Granted, nameOfRecord, useReport } from "./operations.ts";

export function SharingPage() {
  const requests = useReport("requests", { offline: true });
  const { report, again, error } = useReport("grants", { offline: true });
  const [taken, setTaken] = useState<Grant>();
  const isOpen = (grant: Grant) => grant.state === "in_force" || grant.state === "being_revoked";
  const open = report?.grants.filter(isOpen);
  const over = report?.grants.filter((grant) => !isOpen(grant)) ?? [];
  const takeBack = async (grant: Grant) => {
    try {
      await call("revoke", { grant: grant.grant });
      setTaken(grant);
    } finally {
      await again(); // without the hospital's answer the list says that it waits
    }
  };
  return (
    <Page
      title={say("sharing_title")}
      lead={say("sharing_lead")}
      actions={
        <a class="button" href={addressOf("sharing", "give")}>
          <Icon name="share" />
          {say("give_unasked")}
        </a>
      }
    >
      {requests.report?.requests.map((request) => (
        <RequestCard key={request.question} of={request} />
      ))}
      <Troubles of={{ error }} />
      {taken && <Notice tone="good">{tell("taken_back", { doctor: taken.doctor, hospital: taken.hospital })}</Notice>}
      {!report && !error && <Loading />}
      {open?.length === 0 && (
        <Empty title={say("no_grants")}>
          <p>{say("no_grants_why")}</p>
        </Empty>
      )}
      {open && <List of={open} keyOf={(grant) => grant.grant} each={(grant) => <GrantCard of={grant} onTakeBack={takeBack} />} />}
      {over.length > 0 && (
        <Details summary={say("ended_grants", { n: over.length })}>
          <List of={over} keyOf={(grant) => grant.grant} name="over" each={(grant) => <Ended of={grant} />} />
        </Details>
      )}
      <Details summary={say("own_card")}>
        <OwnCard />
      </Details>
      <p class="quiet">{say("sharing_why")}</p>
    </Page>
  );
}

function GrantCard({ of: grant, onTakeBack }: { of: Grant; onTakeBack: (grant: Grant) => Promise<void> }) {
  const { hospital, used, uses } = grant;
  if (grant.state === "being_revoked") {
    return (
      <Card tone="warning">
        <GrantWords of={grant} />
        <p>{tell("being_revoked", { hospital })}</p>
      </Card>
    );
  }
  return (
    <Card
      actions={
        <Button kind="danger" onPress={() => onTakeBack(grant)}>
          {say("take_back")}
        </Button>
      }
    >
      <GrantWords of={grant} />
      <p class="quiet">{say("used", { used, uses })}</p>
    </Card>
  );
}

function Ended({ of: grant }: { of: Grant }) {
  const { hospital } = grant;
  const why = { used_up: say("used_up"), ended: say("ended"), revoked: tell("revoked", { hospital }) };
  return (
    <p>
      {tell("grant_over", { doctor: grant.doctor, hospital, n: grant.records.length })}{" "}
      <span class="quiet">({why[grant.state as keyof typeof why]})</span>
    </p>
  );
}

// Says what was granted: in one sentence, with the records' titles below it.
function GrantWords({ of: grant }: { of: Granted }) {
  const { doctor, expires, hospital, purpose, records: places, uses } = grant;
  const { report } = useReport("records", { offline: true });
  const titles = new Map(report?.records.map((record) => [nameOfRecord(record), datedTitle(record.title)]));
  const times = uses === 1 ? say("once") : say("times", { n: uses });
  return (
    <>
      <h2>{tell("grant_who", { doctor, hospital, n: places.length })}</h2>
      <p>{tell("grant_how", { purpose, time: formatTime(expires), times })}</p>
      <ul class="plain">
        {places.slice(0, few).map((place) => (
          <li key={place} dir="auto">
            {titles.get(`${hospital}:${place}`) ?? place}
          </li>
        ))}
        {places.length > few && <li>{say("and_more", { n: places.length - few })}</li>}
      </ul>
    </>
  );
}

const few = 8; // titles: nobody reads a hundred

export function GrantedPage({ grants }: { grants: readonly Granted[] }) {
  return (
    <Page title={say("allowed")} up={["sharing"]} lead={say("allowed_back")}>
      {grants.map((grant) => (
        <Card key={grant.grant} tone="good">
          <GrantWords of={grant} />
        </Card>
      ))}
      {grants.some((grant) => grant.sent === false) && <Notice tone="warning">{say("allowed_unsent")}</Notice>}
      <div class="actions">
        <a class="button" href={addressOf("sharing")}>
          {say("to_sharing")}
        </a>
      </div>
    </Page>
  );
}

// Her card, for whoever has not met her: as a code to scan, and as a file.
function OwnCard() {
  const { report: status, error } = useReport("status", { offline: true });
  if (!status) return error ? <Troubles of={{ error }} /> : <Loading />;
  const code = status.card_code.toUpperCase(); // a capital takes less room in a QR code than a small letter
  const digits = code.match(/../g) ?? [];
  const saveFile = () => save(new Blob([Uint8Array.from(digits, (two) => parseInt(two, 16))]), "card");
  return (
    <>
      <p>{say("own_card_why")}</p>
      <div class="own-card">
        <Qr text={code} label={say("own_card")} />
      </div>
      <Button icon="download" onPress={saveFile}>
        {say("own_card_file")}
      </Button>
    </>
  );
}
