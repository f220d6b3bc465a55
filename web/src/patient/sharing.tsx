// The Sharing tab: one card for each person who may read records.
import { useEffect, useState } from "preact/hooks";
import type { GivenConsent, GivenGrant, PatientGrantRow } from "../api_types.ts";
import { formatList, formatTime } from "../format.ts";
import { doctorSpeciality, hospitalName, listedDoctor, loggedName } from "../names.ts";
import { GivenBy } from "../parts/given_by.tsx";
import { Button, Card, Details, Empty, List, Loading, Notice, Page, Troubles, Whose } from "../parts/index.ts";
import { Qr } from "../parts/qr.tsx";
import { addressOf } from "../route.ts";
import { save } from "../save.ts";
import { tell as tellConsent } from "../words/consent.ts";
import { say as sayFollowing } from "../words/following.ts";
import { say, tell } from "../words/patient.ts";
import { say as sayTakeOut } from "../words/take_out.ts";
import { Followed } from "./following.tsx";
import { HealthLinks, useLinks } from "./health_links.tsx";
import { Menu, MenuLink } from "./menu.tsx";
import { type Access, call, isRevocable, readerName, useReport } from "./operations.ts";
import { NamedRecords } from "./record_list.tsx";
import { Requests } from "./requests.tsx";
import { PausedGrants, Standings } from "./standings.tsx";
import { UnwitnessedChoices } from "./unwitnessed.tsx";

// The grants of one answer: one doctor and one set of terms, at any number of hospitals. There is at least one.
type Answer = readonly PatientGrantRow[];

function answersOf(grants: readonly PatientGrantRow[]): Answer[] {
  const answers = new Map<string, Answer>();
  for (const grant of grants) answers.set(keyOf([grant]), [...(answers.get(keyOf([grant])) ?? []), grant]);
  return [...answers.values()];
}

const keyOf = ([first]: Answer) => first!.consent;
const readerOf = ([first]: Answer) => `${first!.doctor} ${first!.team}`;
const isOpen = (answer: Answer) => answer.some((grant) => isRevocable(grant) || grant.state === "being_revoked");

// Such a grant only lets a stop at its hospital mark the entries of other hospitals.
const isWithoutRecords = (grant: GivenGrant) => grant.terms_known && grant.records.length + grant.follows.length === 0;
const hospitalsOf = (grants: readonly GivenGrant[]) => formatList([...new Set(grants.map((grant) => hospitalName(grant.hospital)))].sort());

function factsOf(grants: readonly GivenGrant[]) {
  return {
    doctor: readerName(grants[0]!),
    hospital: hospitalsOf(grants.filter((grant) => !isWithoutRecords(grant))),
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
  const { report, again, error } = useReport("grants", { offline: true });
  const [stopped, setStopped] = useState<readonly PatientGrantRow[]>();
  const [troubles, setTroubles] = useState<string[]>([]);
  const answers = answersOf(report?.grants.filter((one) => !isWithoutRecords(one) || (isRevocable(one) && !one.lapsed)) ?? []).reverse();
  const open = answers.filter(isOpen);
  const over = answers.filter((answer) => !isOpen(answer));
  const readers = [...new Set(open.map(readerOf))];
  const accesses = useReport("accesses", open.length > 0 ? { offline: true } : undefined).report?.accesses;
  const hasLinks = useLinks().working.length > 0;
  const dismissed = useDismissed(open.length > 0);
  // A hospital that does not answer must not keep the other answers in force.
  const stop = async (some: readonly Answer[]) => {
    const failures: unknown[] = [];
    const said: string[] = [];
    setStopped(undefined);
    for (const [first] of some) {
      await call("revoke", { grant: first!.grant }).then(
        (answer) => said.push(...answer.troubles),
        (reason) => failures.push(reason),
      );
    }
    setTroubles([...new Set(said)]);
    await again();
    if (failures.length > 0) throw failures[0];
    setStopped(some.flat());
    scrollTo(0, 0);
  };
  return (
    <Page title={say("sharing")}>
      <Standings isBrief />
      {stopped && (
        <Notice tone="good">
          <Whose />
          {tell("taken_back", factsOf(stopped))}
        </Notice>
      )}
      <Troubles of={{ error, troubles }} />
      <Requests />
      {!report && !error && <Loading />}
      {report && open.length === 0 && !hasLinks && (
        <Empty title={say("no_grants")}>
          <p>{say("no_grants_why")}</p>
        </Empty>
      )}
      {readers.map((reader) => (
        <PersonCard
          key={reader}
          answers={open.filter((answer) => readerOf(answer) === reader)}
          accesses={accesses}
          dismissed={dismissed}
          onStop={stop}
        />
      ))}
      <HealthLinks />
      <UnwitnessedChoices />
      <Menu>
        <MenuLink href={addressOf("sharing", "give")} icon="share" title={say("give_title")} />
        <MenuLink href={addressOf("sharing", "team")} icon="people" title={sayFollowing("team_title")} hint={sayFollowing("team_hint")} />
        <MenuLink href={addressOf("health", "summary")} icon="print" title={sayTakeOut("outside")} hint={sayTakeOut("outside_hint")} />
        <MenuLink href={addressOf("sharing", "card")} icon="person" title={say("own_card")} hint={say("own_card_hint")} />
        <MenuLink href={addressOf("sharing", "history")} icon="eye" title={say("accesses_title")} />
      </Menu>
      {over.length > 0 && (
        <Details summary={say("ended_grants", { n: over.length })}>
          <List of={over} keyOf={keyOf} name="over" each={(one) => <Ended of={one} />} />
        </Details>
      )}
      <p class="hint">{say("sharing_why")}</p>
    </Page>
  );
}

interface PersonInput {
  answers: readonly Answer[];
  accesses?: readonly Access[]; // the oldest first
  dismissed: readonly string[];
  onStop: (answers: readonly Answer[]) => Promise<void>;
}

function PersonCard({ answers, accesses, dismissed, onStop }: PersonInput) {
  const grants = answers.flat();
  const waiting = grants.filter((grant) => grant.state === "being_revoked");
  // Leaving a hospital revokes only its part of an answer.
  const isGone = (grant: PatientGrantRow) => grant.lapsed || (grant.revoked && waiting.length === 0);
  const served = new Set(grants.filter((grant) => !isGone(grant)).map((grant) => grant.hospital));
  const lapsed = grants.filter((grant) => !served.has(grant.hospital));
  const { doctor, team } = grants[0]!;
  const hasLeft = dismissed.includes(doctor);
  return (
    <Card
      title={<bdi>{doctor === "care-team" ? readerName({ doctor, team }) : loggedName(doctor)}</bdi>}
      tone={waiting.length > 0 ? "warning" : undefined}
      actions={
        grants.some(isRevocable) && (
          <Button kind="danger" onPress={() => onStop(answers)}>
            {say("take_back")}
          </Button>
        )
      }
    >
      <p class="quiet">{[doctorSpeciality(doctor), hospitalName(listedDoctor(doctor)?.hospital ?? "")].filter(Boolean).join(" · ")}</p>
      <PausedGrants of={grants.filter(isRevocable)} />
      {hasLeft && <p class="hint">{tellConsent("has_left", factsOf(grants))}</p>}
      {waiting.length > 0 && <Notice tone="warning">{tell("being_revoked", factsOf(waiting))}</Notice>}
      {lapsed.length > 0 && <Notice tone="warning">{sayFollowing("lapsed", factsOf(lapsed))}</Notice>}
      {grants.some((grant) => grant.undelivered) && <Notice tone="warning">{sayFollowing("unconfirmed")}</Notice>}
      {answers.map((answer) => (
        <div key={keyOf(answer)} class="grant">
          {accesses && <LastRead of={answer} accesses={accesses} />}
          <GrantWords of={answer.filter((grant) => !grant.revoked)} />
          <GivenBy of={answer[0]!.given_by} />
          <a class="button plain" href={addressOf("sharing", "records", answer[0]!.grant)}>
            {sayFollowing("manage")}
          </a>
          {!hasLeft && answer.some((grant) => grant.state === "used_up") && <p>{tellConsent("keeps_copies", factsOf(answer))}</p>}
          {answers.length > 1 && answer.some(isRevocable) && (
            <Button kind="plain" onPress={() => onStop([answer])}>
              {say("stop_one")}
            </Button>
          )}
        </div>
      ))}
    </Card>
  );
}

function LastRead({ of: answer, accesses }: { of: Answer; accesses: readonly Access[] }) {
  const last = accesses.findLast((one) => one.kind === "consented" && answer.some(({ grant }) => grant === one.grant));
  return <span class="tag">{last ? say("last_read", { time: formatTime(last.time) }) : say("not_read")}</span>;
}

function Ended({ of: answer }: { of: Answer }) {
  const why = answer.every((grant) => grant.revoked) ? tell("revoked", factsOf(answer)) : say("ended");
  return (
    <>
      <p>
        {tell("grant_over", factsOf(answer))} <span class="quiet">({why})</span>
      </p>
      <GivenBy of={answer[0]!.given_by} />
    </>
  );
}

// Lists what the reader may read now, which is not always what was chosen at first.
function CoveredRecords({ grant }: { grant: string }) {
  const { report, error } = useReport("shared", { grant, offline: true });
  if (!report) return error ? <Troubles of={{ error }} /> : <Loading />;
  const names = report.records.filter(({ state }) => state !== "held_back" && state !== "taken_back").map((one) => one.record);
  return names.length > 0 ? <NamedRecords names={names} /> : <p>{sayFollowing("nothing_yet")}</p>;
}

// Only a new consent has a count: its grants list what was chosen, and not what was taken back or added since.
function GrantWords({ of: grants, isNew }: { of: readonly GivenGrant[]; isNew?: boolean }) {
  const { expires, purpose } = grants[0]!;
  const withRecords = new Set(grants.filter((grant) => !isWithoutRecords(grant)).map((grant) => grant.hospital));
  const onlyStops = grants.filter((grant) => !withRecords.has(grant.hospital));
  return (
    <>
      <p>{tellConsent(isNew ? "shared" : "shared_until", { n: factsOf(grants).n, time: formatTime(expires) })}</p>
      <p>{tell("for_purpose", { purpose })}</p>
      <Followed of={grants} />
      {onlyStops.length > 0 && <p class="hint">{sayFollowing("only_stops", { hospitals: hospitalsOf(onlyStops) })}</p>}
      <Details summary={say("which_records")}>
        <CoveredRecords grant={grants[0]!.grant} />
      </Details>
    </>
  );
}

export function GrantedPage({ consent }: { consent: GivenConsent }) {
  return (
    <Page title={say("allowed")} up={["sharing"]} lead={say("allowed_back")}>
      <Card tone="good" title={<bdi>{readerName(consent)}</bdi>}>
        <Whose />
        <GrantWords of={consent.grants} isNew />
      </Card>
      <Troubles of={{ troubles: consent.shortfalls }} />
      {!consent.sent &&
        (consent.team ? <Notice tone="warning">{sayFollowing("unconfirmed")}</Notice> : <p class="hint">{say("allowed_unsent")}</p>)}
      <div class="actions">
        <a class="button" href={addressOf("sharing")}>
          {say("to_sharing")}
        </a>
      </div>
    </Page>
  );
}

// Her card, for whoever has not met her: as a code to scan, and as a file.
export function OwnCardPage() {
  const { report: status, error } = useReport("status", { offline: true });
  if (!status) return error ? <Troubles of={{ error }} /> : <Loading />;
  const code = status.card_code.toUpperCase(); // a capital takes less room in a QR code than a small letter
  const digits = code.match(/../g) ?? [];
  const saveFile = () => save(new Blob([Uint8Array.from(digits, (two) => parseInt(two, 16))]), "card.bin");
  return (
    <Page title={say("own_card")} up={["sharing"]}>
      <p>{say("own_card_why")}</p>
      <div class="own-card">
        <Qr text={code} label={say("own_card")} />
      </div>
      <Button icon="download" onPress={saveFile}>
        {say("own_card_file")}
      </Button>
    </Page>
  );
}
