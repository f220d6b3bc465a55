// The note and the short forms. One is open at a time, beside the chart, and stays open while the doctor looks things up.
import { useEffect, useRef, useState } from "preact/hooks";
import type { DoctorSummary } from "../../api_types.ts";
import { DraftState, type FormDraft, useDraft } from "../../drafts/use_draft.tsx";
import { withPlainDates } from "../../local_time.ts";
import { Button, Choice, Dialog, Form, Icon, Notice, TextField, Tick } from "../../parts/index.ts";
import { say, tell } from "../../words/chart.ts";
import { say as sayCommon } from "../../words/common.ts";
import { Later } from "../later.tsx";
import { usePatient } from "../names.tsx";
import { call } from "../operations.ts";
import { Signed } from "../signed.tsx";
import { WritingLimit } from "../writing_limit.tsx";
import { actionOf, closeForm, type Draft, type Fields, type FormName, openForm, subjectOf, usePanel } from "./drafts.ts";
import type { Scope } from "./scope.ts";

// Returns "2026-11-30T14:05:00+08:00", so that a record has the doctor's day and not that of UTC.
export function localInstant(now: Date): string {
  const east = -now.getTimezoneOffset() * 60_000;
  const zone = new Date(Math.abs(east)).toISOString().slice(11, 16);
  return `${new Date(now.getTime() + east).toISOString().slice(0, 19)}${east < 0 ? "-" : "+"}${zone}`;
}

function send({ patient: known, form, fields }: Draft) {
  const { time, title, reaction, reason, days, text = "", substance = "", medicine = "", dosage = "", entry = "" } = fields;
  const criticality = (["high", "low"] as const).find((one) => one === fields.criticality);
  const { corrects } = fields;
  const common = { known, sensitive: !!fields.sensitive, ...(corrects ? { corrects } : { time }) };
  if (form === "note") return call(form, { ...common, text, title, hold: !!fields.hold });
  if (form === "allergy") return call(form, { ...common, substance, reaction, criticality, suspected: !!fields.suspected });
  if (form === "prescribe") return call(form, { ...common, medicine, dosage, reason, days: days ? Number(days) : undefined });
  if (corrects) return call(form, { ...common, reason });
  if (form === "resolve")
    return call(form, { ...common, entry, reason, allergy: fields.ends === "allergies", "wrong-patient": fields.ends === "wrong_patient" });
  return call(form, { ...common, entry, reason });
}

// The draft keeps the time of the first attempt, so a second one makes the same record and is not written again.
function sign(draft: Draft, kept: FormDraft): Promise<void> {
  const dated = { ...draft, fields: { ...draft.fields, time: draft.fields.time ?? localInstant(new Date()) } };
  kept.change(dated.fields);
  return kept.send(async () => closeForm(draft, (await send(dated)).report.records));
}

function titleOf({ form, fields: { ends = "problems", corrects } }: Draft): string {
  if (corrects) return say(form === "note" || form === "allergy" || form === "prescribe" ? `correct_${form}` : "correct_ending");
  if (ends === "allergies" || ends === "pregnancy" || ends === "wrong_patient") return say(`end_${ends}`);
  return say(form === "resolve" && ends !== "problems" ? "end_entry" : form);
}

// Says what was just signed, and which drafts wait.
export function Drafts({ scope: { patient } }: { scope: Scope }) {
  const { drafts = [], panel } = usePanel(patient);
  useEffect(() => () => void delete panel.signed, [panel]);
  const closed = drafts.filter((one) => !panel.form || one.action !== actionOf(panel.form, panel.about));
  return (
    <>
      {panel.signed && (
        <Signed patient={patient} records={panel.signed}>
          {say("signed")}
        </Signed>
      )}
      <div class="actions">
        {closed.map((one) => (
          <Button key={one.id} icon="write" onPress={() => openForm(patient, one.form, subjectOf(one.fields))}>
            {say("continue_draft", { form: titleOf(one) })} <bdi>{one.fields.name && `(${one.fields.name})`}</bdi>
          </Button>
        ))}
      </div>
    </>
  );
}

export function FormPanel({ scope: { patient }, chart }: { scope: Scope; chart?: DoctorSummary }) {
  const { drafts, panel } = usePanel(patient);
  const { name } = usePatient(patient);
  const [isDiscarding, setDiscarding] = useState(false);
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    if (!panel.takesFocus || !box.current) return;
    panel.takesFocus = false;
    box.current.querySelector<HTMLElement>("textarea, input")?.focus();
  });
  const { form, about } = panel;
  const action = form ? actionOf(form, about) : "";
  const kept = useDraft(action, patient);
  if (!form || !drafts) return null;
  const draft = { patient, form, fields: (kept.fields as Fields | undefined) ?? about ?? {} };
  const change = (changed: Fields) => kept.change({ ...draft.fields, ...changed, time: undefined });
  const discard = () => {
    kept.discard();
    closeForm(draft);
    setDiscarding(false);
  };
  const beside = <Button onPress={() => (draft.fields.text ? setDiscarding(true) : discard())}>{say("discard")}</Button>;
  return (
    <section class="card form-panel no-print" ref={box} aria-label={titleOf(draft)}>
      <div class="heading">
        <h2>{titleOf(draft)}</h2>
        <button type="button" class="plain" aria-label={sayCommon("close")} onClick={() => closeForm(draft)}>
          <Icon name="close" />
        </button>
      </div>
      <WritingLimit key={`${patient} ${form}`} patient={patient} isBegun={!!kept.fields}>
        <Form key={action} send={say("sign")} beside={beside} onSend={() => sign(draft, kept)}>
          <FormFields form={form} fields={draft.fields} change={change} chart={chart} />
          {draft.fields.sensitive === "kept" ? (
            <p>{say("stays_sensitive")}</p>
          ) : (
            <Tick
              label={say("sensitive")}
              hint={say("sensitive_hint")}
              isTicked={!!draft.fields.sensitive}
              onTick={(is) => change({ sensitive: is ? "yes" : undefined })}
            />
          )}
          {form === "note" && !draft.fields.corrects && (
            <Tick label={say("hold")} isTicked={!!draft.fields.hold} onTick={(is) => change({ hold: is ? "yes" : undefined })} />
          )}
          <Later quietly draw={({ HoldHints }) => <HoldHints key={patient} draft={draft} born={chart?.patient.birth_date} />} />
          <p class="hint">{tell("signing_means", { name: chart?.patient.name || name })}</p>
        </Form>
      </WritingLimit>
      <DraftState of={kept.state} />
      {isDiscarding && (
        <Dialog title={say("discard_title")} onClose={() => setDiscarding(false)}>
          <Form send={say("discard")} kind="danger" onSend={discard}>
            <p>{say("discard_why")}</p>
          </Form>
        </Dialog>
      )}
    </section>
  );
}

function FormFields({
  form,
  fields,
  change,
  chart,
}: {
  form: FormName;
  fields: Fields;
  change: (changed: Fields) => void;
  chart?: DoctorSummary;
}) {
  const bound = (name: string) => ({ value: fields[name] ?? "", onValue: (value: string) => change({ [name]: value || undefined }) });
  const text = (name: "text" | "title" | "substance" | "reaction" | "medicine" | "dosage" | "reason", required = false) => ({
    ...bound(name),
    label: say(name),
    required,
    mostBytes: 1024,
    autocomplete: "off",
  });
  if (form === "note")
    return (
      <>
        <TextField {...text("text", true)} rows={8} mostBytes={200_000} />
        <TextField {...text("title")} hint={say("title_hint")} mostBytes={200} />
      </>
    );
  if (form === "allergy")
    return (
      <>
        <TextField {...text("substance", true)} />
        <TextField {...text("reaction")} />
        <Choice
          {...bound("criticality")}
          label={say("criticality")}
          options={[
            { value: "high", label: say("yes") },
            { value: "low", label: say("no") },
            { value: "", label: say("not_known") },
          ]}
        />
        <Tick label={say("suspected")} isTicked={!!fields.suspected} onTick={(is) => change({ suspected: is ? "yes" : undefined })} />
      </>
    );
  if (form === "prescribe")
    return (
      <>
        <TextField {...text("medicine", true)} />
        <TextField {...text("dosage", true)} />
        <TextField {...bound("days")} label={say("days")} type="number" min={1} max={3650} required={false} />
        <TextField {...text("reason")} />
        <AllergyCheck key={fields.medicine} of={chart?.before_prescribing ?? [say("allergies_not_loaded")]} />
      </>
    );
  return (
    <>
      <p class="headline" dir="auto">
        {fields.name}
      </p>
      <TextField {...text("reason", form === "stop" || fields.ends === "allergies" || !!fields.allergy)} />
    </>
  );
}

// The tick is for this medicine and these very sentences: it clears when either changes, and no draft keeps it.
function AllergyCheck({ of: sentences }: { of: readonly string[] }) {
  const [confirmed, setConfirmed] = useState<string>();
  const all = sentences.join("\n");
  return (
    <>
      <Notice>
        {sentences.map((one) => (
          <p dir="auto">{withPlainDates(one)}</p>
        ))}
      </Notice>
      <Tick
        required
        label={say("allergies_checked")}
        hint={say("nothing_checked")}
        isTicked={confirmed === all}
        onTick={(is) => setConfirmed(is ? all : undefined)}
      />
    </>
  );
}
