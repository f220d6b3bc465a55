// The form by which a doctor asks for consent.
import { useDraft } from "../drafts/use_draft.tsx";
import { formatDuration } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Choice, Details, Form, Select, TextField, Tick } from "../parts/index.ts";
import { say } from "../words/ask.ts";
import { whoIs } from "./card.tsx";
import { useColleagues } from "./colleagues.ts";
import { call, useReport } from "./operations.ts";
import { onlyReads } from "./reader.ts";

const needs = ["summary", "all", "some"] as const;
const topics = [
  "allergies",
  "alerts",
  "medicines",
  "problems",
  "results",
  "vitals",
  "procedures",
  "immunizations",
  "documents",
  "other",
] as const;

const usual = () => ({
  need: "summary" as (typeof needs)[number],
  topics: [] as (typeof topics)[number][],
  colleague: "",
  purpose: say("treatment"),
  words: "",
  from: "",
  to: "",
  hospital: "",
  hours: 168,
  uses: 3,
});
type Draft = ReturnType<typeof usual>;

interface FieldsInput {
  draft: Draft;
  change: (some: Partial<Draft>) => void;
}

function scopeOf({ need, topics: chosen, colleague, from, to, hospital }: Draft) {
  if (hospital) return { hospital };
  if (need === "some" && chosen.length === 0) throw new Error(say("no_topic"));
  if (to && from > to) throw new Error(say("bad_period"));
  return { topics: need === "some" ? chosen : [need], from, to, colleague };
}

export function Ask({ patient, done }: { patient: string; done: () => void }) {
  const kept = useDraft(`ask ${patient}`);
  const draft = { ...usual(), ...kept.fields };
  const change = (some: Partial<Draft>) => kept.change({ ...some, key: undefined });
  const { purpose, words, hours, uses } = draft;
  const send = async () => {
    const input = { ...scopeOf(draft), purpose, words, hours, uses };
    // A second attempt on the same day has the time of the first as its key, so the patient is asked once.
    const first = Number(kept.fields?.key);
    const key = String(Date.now() - first < 86_400_000 ? first : Date.now());
    kept.change({ key });
    await kept.send(async () => call("ask", { ...input, key, ...(await whoIs(patient)) }));
    done();
  };
  return (
    <Form send={say("send")} onSend={send}>
      {!draft.hospital && <WhatAndWho draft={draft} change={change} />}
      <TextField label={say("purpose")} value={purpose} required mostBytes={64} onValue={(purpose) => change({ purpose })} />
      <TextField
        label={say("message")}
        hint={say("who_reads")}
        rows={2}
        value={words}
        required={false}
        mostBytes={1024}
        onValue={(words) => change({ words })}
      />
      <Details summary={say("more", { duration: formatDuration(hours), n: uses })}>
        <PeriodAndAccess draft={draft} change={change} />
      </Details>
      {kept.note}
    </Form>
  );
}

function WhatAndWho({ draft, change }: FieldsInput) {
  const colleagues = useColleagues().map((one) => ({
    value: one.doctor,
    label: [one.name, one.speciality, hospitalName(one.hospital)].filter(Boolean).join(" · "),
  }));
  return (
    <>
      <p>{say("how_it_works")}</p>
      <Choice
        label={say("need")}
        hint={say("summary_hint")}
        value={draft.need}
        options={needs.map((value) => ({ value, label: say(value) }))}
        onValue={(need) => change({ need })}
      />
      {draft.need === "some" && (
        <fieldset>
          <legend>{say("topics")}</legend>
          <div class="kinds">
            {topics.map((topic) => (
              <Tick
                key={topic}
                label={say(topic)}
                isTicked={draft.topics.includes(topic)}
                onTick={(isTicked) => change({ topics: isTicked ? [...draft.topics, topic] : draft.topics.filter((one) => one !== topic) })}
              />
            ))}
          </div>
        </fieldset>
      )}
      {colleagues.length > 0 && !onlyReads && (
        <Select
          label={say("reader")}
          hint={draft.colleague && say("colleague_hint")}
          value={draft.colleague}
          options={[{ value: "", label: say("myself") }, ...colleagues]}
          onValue={(colleague) => change({ colleague })}
        />
      )}
    </>
  );
}

function PeriodAndAccess({ draft, change }: FieldsInput) {
  const hospitals = useReport("status", { offline: true }).report?.hospitals ?? [];
  return (
    <>
      {!draft.hospital &&
        (["from", "to"] as const).map((end) => (
          <TextField
            key={end}
            type="date"
            label={say(end)}
            value={draft[end]}
            max="9999-12-31"
            required={false}
            onValue={(day) => change({ [end]: day })}
          />
        ))}
      <Choice
        label={say("how_long")}
        value={String(draft.hours)}
        options={[24, 168, 720, 8760].map((hours) => ({ value: String(hours), label: formatDuration(hours) }))}
        onValue={(hours) => change({ hours: Number(hours) })}
      />
      <Choice
        label={say("how_often")}
        value={String(draft.uses)}
        options={[1, 3, 10, 100].map((n) => ({ value: String(n), label: say("times", { n }) }))}
        onValue={(uses) => change({ uses: Number(uses) })}
      />
      {!draft.colleague && (
        <Select
          label={say("hospitals")}
          value={draft.hospital}
          options={[{ value: "", label: say("all_hospitals") }, ...hospitals.map((value) => ({ value, label: hospitalName(value) }))]}
          onValue={(hospital) => change({ hospital })}
        />
      )}
    </>
  );
}
