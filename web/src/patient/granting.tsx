// Lets a doctor read records, whether he asked or not: which ones, until when, and how often.
import { useEffect, useState } from "preact/hooks";
import { upload } from "../api.ts";
import type { GivenConsent, PatientRequestRow } from "../api_types.ts";
import { formatDate, formatDuration } from "../format.ts";
import { doctorName, hospitalName, loggedName } from "../names.ts";
import {
  Button,
  Choice,
  Details,
  Dialog,
  Empty,
  Facts,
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
import { say as sayFollowing } from "../words/following.ts";
import { say, tell } from "../words/patient.ts";
import { Disclosed } from "./disclosures.tsx";
import { ShareForm, useFollowing } from "./following.tsx";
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

function RequestRows({ of: request, count, hours }: { of: PatientRequestRow; count?: number; hours: number }) {
  const { scope, purpose, passed_by: referrer } = request;
  const person = (doctor: string, at: string) => tellConsent("doctor_at", { doctor: loggedName(doctor), hospital: hospitalName(at) });
  const asked = scope ? sayConsent("everywhere", { scope }) : sayConsent("records_at", { hospital: hospitalName(request.hospital) });
  const who = (
    <>
      <strong>{person(request.doctor, request.works_at)}</strong>
      {referrer && <span class="hint">{tell("request_passed_by", { doctor: person(referrer, request.passed_by_works_at ?? "") })}</span>}
    </>
  );
  const what = (
    <>
      {count !== undefined && sayConsent("record_count", { n: count })}
      <span class="hint">{asked}</span>
    </>
  );
  const end = new Date(Date.now() + hours * 3_600_000);
  const until = sayConsent("until_for", { day: formatDate(end), duration: formatDuration(hours) });
  return (
    <div class="request-rows">
      <Facts
        of={[
          [sayConsent("row_who"), who],
          [sayConsent("row_what"), what],
          [sayConsent("row_why"), purpose],
          [sayConsent("row_until"), until],
        ]}
      />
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
  const isBrief = !wantsChoice && records.some((one) => !one.caution && (request.scope ? one.proposed : !isApart(one)));
  const following = useFollowing({ owner: question, isScoped: !!request.scope, asked: { question }, proposal: report, chosen });
  const [terms, setTerms] = useHistoryState<Terms>("terms", { hours, uses });
  const [isDenying, setDenying] = useState(false);
  const [isSure, setSure] = useState(false);
  const isDismissed = useDismissal(question);
  const message = request.words && <blockquote>{tellConsent("doctor_wrote", { words: request.words })}</blockquote>;
  // The button that had the focus is gone.
  useEffect(() => {
    if (wantsChoice) document.querySelector<HTMLElement>(".picker")?.focus({ preventScroll: true });
  }, [wantsChoice]);

  const inputFor = (follows: boolean) => {
    const choice = { ...input(follows), ...following.input(follows, terms.uses), hours: terms.hours };
    return { question, ...choice, yes: isSure };
  };
  return (
    <Page title={say("answer_title")} up={["sharing"]}>
      <RequestRows of={request} count={report && chosen.size} hours={terms.hours} />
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
        <ShareForm
          following={following}
          inputFor={inputFor}
          onGranted={onGranted}
          beside={
            <>
              {isBrief && <Button onPress={() => setWantsChoice(true)}>{sayConsent("choose_records")}</Button>}
              <Button onPress={() => setDenying(true)}>{say("say_no")}</Button>
            </>
          }
        >
          {isBrief ? brief : fields}
          {!isBrief && following.fields}
          {!isBrief && (
            <Details summary={sayConsent("terms", { duration: formatDuration(terms.hours) })}>
              <TermsFields asked={{ hours, uses }} value={terms} onChange={setTerms} />
            </Details>
          )}
        </ShareForm>
      )}
      {isBrief ? <Disclosed of={records} chosen={chosen} /> : <p class="hint">{sayFollowing("sees_name")}</p>}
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
// `first` is the record from whose page she came. A renewal's `offer` stands for its doctor, whose name stays out of the address.
export function GivePage({ first, offer }: { first?: string; offer?: string }) {
  const status = useReport("status", { offline: true });
  const offers = useReport("offers", offer ? { offline: true } : undefined);
  const doctors = offer && !offers.report ? undefined : status.report?.doctors;
  const [doctor, setDoctor] = useState<string>();
  const to = doctor ?? (offer ? offers.report?.offers.find((one) => one.offer === offer)?.doctor : doctors?.[0]) ?? another;
  const reader = to === another ? undefined : to;
  const asked = doctors && { all: true, reader };
  const { report, error } = useProposal(asked);
  const preselected = new Set(first?.split(","));
  const [file, setFile] = useState<File>();
  const [purpose, setPurpose] = useState(say("usual_purpose"));
  const owner = status.report?.identity ?? "";
  const { chosen, input, fields } = useSelection(owner, report?.records ?? [], (one) => preselected.has(one.record));
  const following = useFollowing({ owner, asked, proposal: report, chosen });
  const [terms, setTerms] = useState<Terms>({ hours: 168, uses: 3 });
  const [granted, setGranted] = useState<GivenConsent>();

  const inputFor = async (follows: boolean) => {
    const choice = { ...input(follows), ...following.input(follows, terms.uses), hours: terms.hours };
    const who = to === another ? { card: await upload(file!) } : { doctor: to };
    return { ...who, purpose, ...choice };
  };

  if (granted) return <GrantedPage consent={granted} />;
  return (
    <Page title={say("give_title")} up={["sharing"]}>
      <Troubles of={{ error: error || status.error || offers.error }} />
      {doctors ? (
        <ShareForm following={following} inputFor={inputFor} onGranted={setGranted}>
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
          <TermsFields value={terms} onChange={setTerms} />
          <p class="hint">
            {sayFollowing("sees_name")} {say("seen_stays")}
          </p>
        </ShareForm>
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
  value: Terms;
  onChange: (terms: Terms) => void;
}

// Puts what was asked first, and leaves out the same among the others.
function options(asked: Option<string> | undefined, others: Option<string>[]): Option<string>[] {
  return asked ? [asked, ...others.filter((one) => one.value !== asked.value)] : others;
}

function TermsFields({ asked, value, onChange }: TermsInput) {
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
      <Choice
        label={say("how_often")}
        hint={sayConsent("uses_hint")}
        value={String(value.uses)}
        options={uses}
        onValue={(chosen) => onChange({ ...value, uses: Number(chosen) })}
      />
    </>
  );
}
