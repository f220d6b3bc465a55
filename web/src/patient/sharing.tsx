// Who may read now, and how she takes it back.
import { useEffect, useState } from "preact/hooks";
import type { GivenConsent, GivenGrant, PatientGrantRow } from "../api_types.ts";
import { formatList, formatTime } from "../format.ts";
import { doctorName, hospitalName } from "../names.ts";
import { Button, Card, Details, Empty, Icon, List, Loading, Notice, Page, Qr, Troubles } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { save } from "../save.ts";
import { tell as tellConsent } from "../words/consent.ts";
import { say, tell } from "../words/patient.ts";
import { RequestCard } from "./accesses.tsx";
import { call, datedHeading, nameOfRecord, useReport } from "./operations.ts";

// The grants of one answer: one doctor and one set of terms, at any number of hospitals. There is at least one.
type Answer = readonly PatientGrantRow[];

function answersOf(grants: readonly PatientGrantRow[]): Answer[] {
  const answers = new Map<string, Answer>();
  for (const grant of grants) answers.set(keyOf([grant]), [...(answers.get(keyOf([grant])) ?? []), grant]);
  return [...answers.values()];
}

const keyOf = ([first]: Answer) => first!.question ?? first!.grant;
// A doctor keeps the copies of a used-up grant until it expires.
const isRevocable = (grant: PatientGrantRow) => grant.state === "in_force" || grant.state === "used_up";
const isOpen = (answer: Answer) => answer.some((grant) => isRevocable(grant) || grant.state === "being_revoked");

function factsOf(grants: readonly GivenGrant[]) {
  return {
    doctor: doctorName(grants[0]!.doctor),
    hospital: formatList([...new Set(grants.map((grant) => hospitalName(grant.hospital)))].sort()),
    n: grants.reduce((sum, grant) => sum + grant.records.length, 0),
  };
}

// Returns the doctors who have a grant and were dismissed. That takes the network, so no card claims that somebody may read.
function useDismissed(isWanted: boolean): readonly string[] {
  const [doctors, set] = useState<string[]>([]);
  useEffect(() => {
    const look = async () => set((await call("grants", {})).report.grants.filter((one) => one.dismissed).map((one) => one.doctor));
    if (isWanted) look().catch(() => {});
  }, [isWanted]);
  return doctors;
}

export function SharingPage() {
  const requests = useReport("requests", { offline: true });
  const { report, again, error } = useReport("grants", { offline: true });
  const [taken, setTaken] = useState<Answer>();
  const answers = report && answersOf(report.grants);
  const open = answers?.filter(isOpen);
  const over = answers?.filter((answer) => !isOpen(answer)) ?? [];
  const dismissed = useDismissed(!!open?.length);
  const takeBack = async (answer: Answer) => {
    try {
      await call("revoke", { grant: answer[0]!.grant }); // revokes the whole answer
      setTaken(answer);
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
      {taken && <Notice tone="good">{tell("taken_back", factsOf(taken))}</Notice>}
      {!report && !error && <Loading />}
      {open?.length === 0 && (
        <Empty title={say("no_grants")}>
          <p>{say("no_grants_why")}</p>
        </Empty>
      )}
      {open && <List of={open} keyOf={keyOf} each={(one) => <AnswerCard of={one} dismissed={dismissed} onTakeBack={takeBack} />} />}
      {over.length > 0 && (
        <Details summary={say("ended_grants", { n: over.length })}>
          <List of={over} keyOf={keyOf} name="over" each={(one) => <Ended of={one} />} />
        </Details>
      )}
      <Details summary={say("own_card")}>
        <OwnCard />
      </Details>
      <p class="quiet">{say("sharing_why")}</p>
    </Page>
  );
}

interface CardInput {
  of: Answer;
  dismissed: readonly string[];
  onTakeBack: (answer: Answer) => Promise<void>;
}

function AnswerCard({ of: answer, dismissed, onTakeBack }: CardInput) {
  const { doctor, uses } = answer[0]!;
  const waiting = answer.filter((grant) => grant.state === "being_revoked");
  const hasLeft = dismissed.includes(doctor);
  return (
    <Card
      tone={hasLeft || waiting.length > 0 ? "warning" : undefined}
      actions={
        answer.some(isRevocable) && (
          <Button kind="danger" onPress={() => onTakeBack(answer)}>
            {say("take_back")}
          </Button>
        )
      }
    >
      {hasLeft && <Notice tone="warning">{tellConsent("has_left", factsOf(answer))}</Notice>}
      <GrantWords of={answer} />
      {waiting.length > 0 && <p>{tell("being_revoked", factsOf(waiting))}</p>}
      <p class="quiet">{say("used", { used: Math.max(...answer.map((grant) => grant.used)), uses })}</p>
      {!hasLeft && answer.some((grant) => grant.state === "used_up") && <p>{tellConsent("keeps_copies", factsOf(answer))}</p>}
    </Card>
  );
}

function Ended({ of: answer }: { of: Answer }) {
  const why = answer.every((grant) => grant.revoked) ? tell("revoked", factsOf(answer)) : say("ended");
  return (
    <p>
      {tell("grant_over", factsOf(answer))} <span class="quiet">({why})</span>
    </p>
  );
}

// Says what was granted: in one sentence, with the records' titles below it.
function GrantWords({ of: grants }: { of: readonly GivenGrant[] }) {
  const { expires, purpose, uses } = grants[0]!;
  const { report } = useReport("records", { offline: true });
  const names = new Set(grants.flatMap((grant) => grant.records.map((place) => `${grant.hospital}:${place}`)));
  const titles = (report?.records ?? [])
    .filter((record) => names.has(nameOfRecord(record)))
    .map((record) => (
      <li key={nameOfRecord(record)} dir="auto">
        {datedHeading(record)}
      </li>
    ));
  const times = uses === 1 ? say("once") : say("times", { n: uses });
  return (
    <>
      <h2>{tellConsent("shared", factsOf(grants))}</h2>
      <p>{tell("grant_how", { purpose, time: formatTime(expires), times })}</p>
      <p>{tellConsent("from_hospitals", { hospitals: factsOf(grants).hospital })}</p>
      <ul class="plain">{titles.slice(0, few)}</ul>
      {titles.length > few && (
        <Details summary={say("and_more", { n: titles.length - few })}>
          <ul class="plain">{titles.slice(few)}</ul>
        </Details>
      )}
    </>
  );
}

const few = 3; // titles: nobody reads a hundred

export function GrantedPage({ consents }: { consents: readonly GivenConsent[] }) {
  return (
    <Page title={say("allowed")} up={["sharing"]} lead={say("allowed_back")}>
      <Card tone="good">
        <GrantWords of={consents.flatMap((one) => one.grants)} />
      </Card>
      {consents.some((one) => !one.sent) && <Notice tone="warning">{say("allowed_unsent")}</Notice>}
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
