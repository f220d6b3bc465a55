// Enrols a patient without a smartphone, and prints the sheet with the emergency card.
import { useState } from "preact/hooks";
import type { NamesakeRow, PaperPatientRow, PaperSheet } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatDate, formatDay, formatTime } from "../format.ts";
import { directory, hospitalName } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Button, Details, Facts, Form, List, Loading, Notice, Page, TextField, Tick, Troubles } from "../parts/index.ts";
import { Qr } from "../parts/qr.tsx";
import { addressOf, go } from "../route.ts";
import { say as sayDesk, tell as tellDesk } from "../words/desk.ts";
import { say } from "../words/paper.ts";
import { useMay } from "./account.ts";
import { call, useReport } from "./operations.ts";
import { ChangeForm } from "./order_status.tsx";
import { nameAndBirth, nameIn, usePeople } from "./people.ts";
import { useNumberFields } from "./record_numbers.tsx";
import { Work } from "./work.tsx";

const personRow = (one: NamesakeRow | PaperPatientRow, address: string, onPick?: () => void) => (
  <a class="row" href={address} onClick={onPick}>
    <strong dir="auto">{one.known_as || sayDesk("unnamed_patient")}</strong>
    <span class="quiet">{one.born && formatDay(one.born)}</span>
    {"unconfirmed" in one && one.unconfirmed && <span class="label warning">{say("unconfirmed")}</span>}
  </a>
);

const lostTitle = (one: PaperPatientRow) => say("lost", { born: one.born ? formatDay(one.born) : "?", time: formatTime(one.lost ?? 0) });

// Without `patient`, the person is new.
export function EnrolOnPaper({ patient }: { patient?: string }) {
  const live = useReport("paper-patients", patient ? { patient } : undefined);
  const entry = live.report?.patients[0];
  if (patient && !live.report) return live.error ? <Troubles of={live} /> : <Loading />;
  return entry?.lost ? <EnrolmentForm lost={entry} /> : <EnrolmentForm patient={patient} isOnPaper={!!entry} />;
}

function EnrolmentForm({ patient, isOnPaper, lost }: { patient?: string; isOnPaper?: boolean; lost?: PaperPatientRow }) {
  const people = usePeople();
  const draft = useDraft(`enrol-on-paper ${patient ?? lost?.patient ?? ""}`);
  const [name, setName] = draft.field("name", "");
  const [born, setBorn] = draft.field("born", lost?.born ?? "");
  const [reason, setReason] = draft.field("reason", "");
  const [isSeen, setSeen] = useState(false);
  const [namesakes, setNamesakes] = useState<NamesakeRow[]>([]);
  const [isOther, setOther] = useState(false);
  const { fields: numberFields, number } = useNumberFields(draft);
  const send = async () => {
    if (!isSeen) throw new Error(sayDesk("see_her_first"));
    const person = { "known-as": name.trim(), born };
    const found = patient ? [] : (await call("namesakes", person)).report.namesakes;
    setNamesakes(found);
    if (found.length > 0 && !isOther) throw new Error(say("choose_entry"));
    const { report } = await call("enrol-on-paper", { ...(patient ? { patient } : person), lost: lost?.patient, reason, number });
    go("today", "order", report.order.order);
  };
  return (
    <Page title={say(isOnPaper ? "new_card" : "enrol")} up={patient ? ["patients", patient] : ["patients"]} lead={say("enrol_why")}>
      {lost && (
        <>
          <Notice tone="warning" title={lostTitle(lost)}>
            {say("lost_why")}
          </Notice>
          <Details summary={say("needs_no_card")}>
            <ChangeForm
              send={say("remove_lost")}
              kind="danger"
              onSend={() => call("remove-patient", { patient: lost.patient })}
              onDone={() => go("today")}
            >
              <p>{say("remove_lost_why")}</p>
            </ChangeForm>
          </Details>
        </>
      )}
      <Form send={say("request")} draft={draft} onSend={send}>
        {patient ? (
          <>
            <Facts of={[[sayDesk("patient"), nameAndBirth(people, patient)]]} />
            {isOnPaper ? <p>{say("ends_card")}</p> : <Notice tone="warning">{say("ends_app")}</Notice>}
            <p>{say("undoes_leaving")}</p>
          </>
        ) : (
          <>
            <Notice>{say("has_other_chart")}</Notice>
            <TextField label={sayDesk("her_name")} required mostBytes={256} value={name} onValue={setName} />
            <TextField label={sayDesk("born")} type="date" required value={born} onValue={setBorn} />
          </>
        )}
        {numberFields}
        <TextField label={sayDesk("proof")} hint={sayDesk("proof_hint")} required mostBytes={256} value={reason} onValue={setReason} />
        <Tick
          label={tellDesk("she_is_here", { name: patient ? nameIn(people, patient) : name || sayDesk("patient") })}
          isTicked={isSeen}
          onTick={setSeen}
        />
        {namesakes.length > 0 && (
          <Notice tone="warning" title={sayDesk("namesake")}>
            <List
              of={namesakes}
              keyOf={(one) => one.patient}
              each={(one) => personRow(one, addressOf("patients", "paper", one.patient), draft.discard)}
            />
            <Tick label={say("other_person")} isTicked={isOther} onTick={setOther} />
          </Notice>
        )}
      </Form>
    </Page>
  );
}

export function MakePaperCard({ order, onMade }: { order: string; onMade: (sheet: PaperSheet) => void }) {
  if (!useMay("paper-card")) return null;
  return (
    <Form send={say("make")} onSend={async () => onMade((await call("paper-card", { order })).report)}>
      <p>{say("make_why")}</p>
    </Form>
  );
}

export function PaperSheetPage({ order, of: sheet }: { order: string; of: PaperSheet }) {
  const { patient, code } = sheet;
  const hospital = directory.identity;
  const finish = () => call("paper-done", { order, patient }).then(() => go("patients", patient));
  const who = (
    <p>
      <strong dir="auto">{sheet.known_as}</strong> {sheet.born && sayDesk("born_on", { date: formatDay(sheet.born) })}
    </p>
  );
  return (
    <Page title={say("sheet", { hospital: hospitalName(hospital) })}>
      <div class="no-print">
        <Notice>
          <p>{say(code ? "shown_once" : "no_cards_yet")}</p>
          <div class="actions">
            <Button kind="main" icon="print" onPress={() => print()}>
              {sayDesk("print")}
            </Button>
            {code && <Button onPress={finish}>{say("handed_over")}</Button>}
          </div>
        </Notice>
      </div>
      {code && (
        <div class="sheet-part paper-card">
          <Qr text={code} label={say("card")} />
          <div>
            <h2>{say("card")}</h2>
            {who}
            <p>{say("for_doctors")}</p>
            <code>{code}</code>
            <p>
              <bdi>{hospitalName(hospital)}</bdi> · {formatDate(Date.now())}
            </p>
          </div>
        </div>
      )}
      <ul class="sheet-advice">
        {code && <li>{say("carry")}</li>}
        {code && <li>{say("one_hospital")}</li>}
        {sheet.has_exclusions && <li>{say("stays_hidden")}</li>}
        <li>{say("no_choices")}</li>
        <li>{say("come_back")}</li>
      </ul>
      <HospitalContact hospital={hospital} />
      <div class="sheet-part">
        <Qr text={sheet.card_code.toUpperCase()} label={say("visit_code")} />
        <div>
          <h2>{say("visit_code")}</h2>
          {who}
          <p>{say("visit_code_why")}</p>
        </div>
      </div>
    </Page>
  );
}

export function PaperStatus({ patient }: { patient: string }) {
  const live = useReport("paper-patients", { patient });
  const entry = live.report?.patients[0];
  const isReplaced = usePeople().get(patient)?.replaced_by;
  const link = useMay("enrol-on-paper") && (
    <div class="actions">
      <a class="button" href={addressOf("patients", "paper", patient)}>
        {say(entry ? "new_card" : "enrol")}
      </a>
    </div>
  );
  if (!entry) return live.report && !isReplaced ? link : <Troubles of={live} />;
  return (
    <>
      {entry.has_card ? (
        <Notice title={say("has_card")}>{say("move_how", { button: sayDesk("readmit") })}</Notice>
      ) : (
        <Notice tone="warning" title={say(entry.unconfirmed ? "unconfirmed" : "needs_card")}>
          <p>{say("needs_card_why")}</p>
          {entry.unconfirmed && <p>{say("unconfirmed_why")}</p>}
        </Notice>
      )}
      {entry.has_exclusions && <p>{say("stays_hidden")}</p>}
      {link}
    </>
  );
}

export function CardsNeeded() {
  const live = useReport("paper-patients", { "without-card": true });
  const all = live.report?.patients ?? [];
  if (all.length === 0) return null;
  const row = (one: PaperPatientRow) =>
    one.lost ? (
      <a class="row" href={addressOf("patients", "paper", one.patient)}>
        <strong>{lostTitle(one)}</strong>
      </a>
    ) : (
      personRow(one, addressOf("patients", one.patient))
    );
  return (
    <Work title={say("waiting")} count={all.length} from={live}>
      <p>{say("needs_card_why")}</p>
      <List of={all} step={8} keyOf={(one) => one.patient} each={row} />
    </Work>
  );
}
