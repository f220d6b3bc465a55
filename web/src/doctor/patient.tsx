// A patient's chart by consent, with what the patient has granted and what the doctor has asked for.
import type { DoctorGrantRow } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatTime } from "../format.ts";
import { Button, Details, Facts, Form, Icon, List, Notice, TextField, Troubles } from "../parts/index.ts";
import { addressOf, type Path } from "../route.ts";
import { say as sayChart } from "../words/chart.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/doctor.ts";
import { Notified, Requests } from "./requests.tsx";
import { CardButtons } from "./card.tsx";
import { ChartPage } from "./chart/page.tsx";
import { useRefresh } from "./chart/news.tsx";
import { scopeOf } from "./chart/scope.ts";
import { countChosen, GrantCard, isUnread, readGrants } from "./grant.tsx";
import { Later } from "./later.tsx";
import { usePatient } from "./names.tsx";
import { call, useReport } from "./operations.ts";
import { onlyReads } from "./reader.ts";
import { Missing, ReadingProgress, useReading } from "./reading.tsx";

export function PatientPage({ patient, path }: { patient: string; path: Path }) {
  useRefresh(patient);
  const isFirstTab = (path[0] ?? "summary") === "summary";
  const news = () => <ConsentNews patient={patient} isFirstTab={isFirstTab} />;
  return <ChartPage scope={scopeOf(patient)} path={path} news={news} retry={<Retry patient={patient} />} access={<Access patient={patient} />} />;
}

function useGrants(patient: string, brief = true) {
  const { report, error } = useReport("grants", { offline: true, brief });
  const grants = report?.grants.filter((one) => one.patient === patient) ?? [];
  const questions = report?.questions.filter((one) => one.patient === patient) ?? [];
  const passedOn = report?.passed_on.find((one) => one.patient === patient && Date.now() - one.asked < 3_600_000);
  const current = grants.filter((one) => one.state !== "revoked" && one.expires > Date.now());
  return { current, ended: grants.filter((one) => !current.includes(one)), questions, passedOn, error, isLoaded: !!report };
}

const isOffered = (grant: DoctorGrantRow) => grant.spends_uses && grant.chosen > 0 && isUnread(grant);

// The one action for all that the chart still lacks. A refresh never spends a use of a grant, so such grants are read as well.
function Retry({ patient }: { patient: string }) {
  const { current } = useGrants(patient);
  const { isBusy } = useReading(patient);
  const waiting = useReport("chart", { ...scopeOf(patient).input, brief: true }).report?.summary.waiting;
  const unread = current.filter(isOffered);
  const retry = () => {
    const grants = waiting ? current.filter((one) => one.spends_uses && one.state === "in_force") : unread;
    if (grants.length > 0) readGrants(patient, grants);
    return call("refresh", { known: patient });
  };
  const isOffer = unread.length > 0 && !isBusy;
  return (
    <>
      {isOffer && <strong>{say("new_to_read", { n: countChosen(unread) })}</strong>}
      <Button kind={isOffer ? "main" : "usual"} onPress={retry}>
        {isOffer ? say("read_now") : sayChart("try_again")}
      </Button>
    </>
  );
}

function ConsentNews({ patient, isFirstTab }: { patient: string; isFirstTab: boolean }) {
  const { isKnown, lacksName } = usePatient(patient);
  const { current, ended, questions, passedOn, isLoaded } = useGrants(patient);
  const { reading, isBusy, error } = useReading(patient);
  const chart = useReport("chart", { ...scopeOf(patient).input, brief: true }).report?.summary;
  const unread = chart?.sources.alert?.action === "retry" ? [] : current.filter(isOffered); // That alert has the offer.
  // The chart's own box names a fault, and the Access tab has the details.
  const hasAlert = !!chart?.sources.alert;
  const [waiting] = questions.filter((one) => one.state === "waits" && one.until > Date.now()).sort((a, b) => b.asked - a.asked);
  const isWaiting = !!waiting;
  const followedUntil = Math.max(0, ...current.filter((one) => one.follows.length > 0).map((one) => one.expires));
  const endsSoon = followedUntil > 0 && followedUntil - Date.now() < 30 * 86_400_000;
  if (!isKnown)
    return (
      <Notice title={say("not_met")}>
        <p>{say("not_met_why")}</p>
        <div class="actions">
          <CardButtons />
          <EmergencyLink patient={patient} />
        </div>
      </Notice>
    );
  return (
    <>
      <ReadingProgress of={patient} text={say("fetching")} chart={current.some((one) => !one.spends_uses) ? chart : undefined} />
      {!hasAlert && <Troubles of={{ error }} />}
      {!hasAlert && <MissingRecords patient={patient} />}
      {unread.length > 0 && !isBusy && (hasAlert || !reading?.missing.length) && (
        <div class="offer">
          <strong>{say("new_to_read", { n: countChosen(unread) })}</strong>
          <Button kind="main" onPress={() => readGrants(patient, unread)}>
            {say("read_now")}
          </Button>
        </div>
      )}
      {isFirstTab && isLoaded && current.length === 0 && (
        <div class="offer">
          <span>{say(isWaiting ? "no_answer_yet" : ended.length > 0 ? "access_ended" : "no_consent")}</span>
          <div class="actions">
            {!isWaiting && (
              <a class="button main" href={addressOf("patients", patient, "ask")}>
                {sayChart("ask")}
              </a>
            )}
            <EmergencyLink patient={patient} />
          </div>
        </div>
      )}
      {isFirstTab && isWaiting && current.length > 0 && <p class="quiet">{say("no_answer_yet")}</p>}
      {isFirstTab && endsSoon && <p class="quiet">{say("ends_soon", { time: formatTime(followedUntil) })}</p>}
      {isFirstTab && waiting && <Notified of={waiting} />}
      {isFirstTab && chart && !onlyReads && <Later quietly draw={({ HeldRecords }) => <HeldRecords key={patient} patient={patient} version={chart.version} />} />}
      {isFirstTab && passedOn && <Notice>{passedOn.sentence}</Notice>}
      {isFirstTab && lacksName && current.length === 0 && <NameForm patient={patient} />}
    </>
  );
}

function MissingRecords({ patient }: { patient: string }) {
  const { current } = useGrants(patient);
  const { reading, isBusy } = useReading(patient);
  const open = current.filter((one) => one.state === "in_force");
  if (!reading || current.length === 0 || isBusy) return null;
  return <Missing of={reading.missing} again={open.length > 0 ? (records) => readGrants(patient, open, records) : undefined} />;
}

function EmergencyLink({ patient }: { patient: string }) {
  return (
    <a class="button danger no-print" href={addressOf("emergency", "open", patient)}>
      <Icon name="emergency" />
      {say("emergency")}
    </a>
  );
}

// A card has no name in it.
function NameForm({ patient }: { patient: string }) {
  const draft = useDraft(`meet ${patient}`);
  const [name, setName] = draft.field("name", "");
  return (
    <div class="name-form">
      <Form send={say("keep_name")} draft={draft} onSend={() => call("meet", { known: patient, name, offline: true })}>
        <TextField label={say("name_for_list")} value={name} required mostBytes={256} onValue={setName} />
      </Form>
    </div>
  );
}

function Access({ patient }: { patient: string }) {
  const { current, ended, questions, error, isLoaded } = useGrants(patient, false);
  const scopes = new Set(current.flatMap((grant) => questions.find((one) => one.question === grant.question)?.scope ?? []));
  const hasAlert = !!useReport("chart", { ...scopeOf(patient).input, brief: true }).report?.summary.sources.alert;
  return (
    <>
      <Troubles of={{ error }} />
      {hasAlert && <MissingRecords patient={patient} />}
      {scopes.size > 0 && <p dir="auto">{sayChart("asked_for", { scope: [...scopes].join(" · ") })}</p>}
      {isLoaded && current.length === 0 && <p>{say("no_consent")}</p>}
      <List name="grants" of={current} keyOf={(one) => one.grant} each={(one) => <GrantCard of={one} />} />
      <Requests patient={patient} />
      {ended.length > 0 && (
        <Details summary={say("ended", { n: ended.length })}>
          <List name="ended" of={ended} keyOf={(one) => one.grant} each={(one) => <GrantCard of={one} />} />
        </Details>
      )}
      <div class="actions">
        <EmergencyLink patient={patient} />
      </div>
      <Details summary={sayCommon("technical_details")}>
        <Facts of={[[say("network_id"), patient]]} />
      </Details>
    </>
  );
}
