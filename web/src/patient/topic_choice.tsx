// Selects records by what they are about, and by how recent they are.
import { useState } from "preact/hooks";
import type { ProposedRecord } from "../api_types.ts";
import { Choice, Tick } from "../parts/index.ts";
import { say } from "../words/consent.ts";

export const allTopics = [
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

// Such a record is only ever ticked by itself.
export const isApart = (record: ProposedRecord) => record.sensitive || record.unread;

// Returns the records of the last `years` (0: any time) that have one of the topics. A period alone means every topic.
export function matching(records: readonly ProposedRecord[], topics: readonly string[], years: number, now = new Date()): ProposedRecord[] {
  const from = years > 0 ? `${now.getUTCFullYear() - years}${now.toISOString().slice(4, 10)}` : "";
  const hasTopic = (one: ProposedRecord) => (topics.length === 0 ? years > 0 : one.topics.some((topic) => topics.includes(topic)));
  return records.filter((one) => !isApart(one) && one.date >= from && hasTopic(one));
}

export function TopicChoice({ of: records, onMatch }: { of: readonly ProposedRecord[]; onMatch: (records: ProposedRecord[]) => void }) {
  const [{ topics, years }, set] = useState({ topics: [] as string[], years: 0 });
  const choose = (nextTopics: string[], nextYears: number) => {
    set({ topics: nextTopics, years: nextYears });
    onMatch(matching(records, nextTopics, nextYears));
  };
  const periods = [0, 1, 5].map((n) => ({ value: String(n), label: n === 0 ? say("any_time") : say("last_years", { n }) }));
  return (
    <>
      <p class="hint">{say("by_topic_hint")}</p>
      <div class="kinds">
        {allTopics
          .filter((topic) => matching(records, [topic], 0).length > 0)
          .map((topic) => (
            <Tick
              key={topic}
              label={say(`topic_${topic}`)}
              isTicked={topics.includes(topic)}
              onTick={(isTicked) => choose(isTicked ? [...topics, topic] : topics.filter((one) => one !== topic), years)}
            />
          ))}
      </div>
      <Choice label={say("period")} value={String(years)} options={periods} onValue={(value) => choose(topics, Number(value))} />
    </>
  );
}
