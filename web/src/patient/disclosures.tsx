// Says what a choice of records means: which conditions the doctor learns of, and which dangers stay unknown.
import { useState } from "preact/hooks";
import type { ProposedRecord } from "../api_types.ts";
import { formatList } from "../format.ts";
import { Notice, Tick } from "../parts/index.ts";
import { useKept } from "../route.ts";
import { say, tell } from "../words/consent.ts";
import type { Chosen } from "./record_picker.tsx";

interface Choice {
  of: ProposedRecord[];
  chosen: Chosen;
}

const namedIn = ({ of: records, chosen }: Choice, what: "problems" | "dangers") => [
  ...new Set(records.flatMap((one) => (chosen.has(one.record) ? one[what] : []))),
];

function KnownDangers(choice: Choice) {
  const names = namedIn(choice, "dangers");
  return names.length > 0 ? <p>{tell("discloses_dangers", { names: formatList(names) })}</p> : null;
}

export function OmittedDangers(choice: Choice) {
  const known = new Set(namedIn(choice, "dangers"));
  const unknown = [...new Set(choice.of.flatMap((one) => (one.fits ? one.dangers : [])))].filter((one) => !known.has(one));
  if (choice.chosen.size === 0 || unknown.length === 0) return null;
  return <Notice tone="warning">{tell("dangers_left_out", { names: formatList(unknown) })}</Notice>;
}

// A longer list goes below the button as a whole, since its first few names would reassure falsely.
const fitsAbove = (names: string[]) => names.join(", ").length <= 70;

// Goes above the button that shares without showing each record. Disclosed goes below it.
export function BriefDisclosures(choice: Choice) {
  const told = namedIn(choice, "problems").sort();
  const conditions = fitsAbove(told) ? tell("conditions_named", { names: formatList(told) }) : say("conditions_below", { n: told.length });
  const omitted = choice.of.filter((one) => (one.fits || one.unread) && !choice.chosen.has(one.record)).length;
  return (
    <>
      {told.length + omitted > 0 && (
        <p>
          {told.length > 0 && conditions} {omitted > 0 && say("omitted", { n: omitted })}
        </p>
      )}
      <OmittedDangers {...choice} />
    </>
  );
}

export function Disclosed(choice: Choice) {
  const names = namedIn(choice, "problems").sort();
  return (
    <>
      {!fitsAbove(names) && <p>{tell("discloses_conditions", { names: formatList(names) })}</p>}
      <KnownDangers {...choice} />
      <p class="hint">{say("shared_whole")}</p>
    </>
  );
}

export function Disclosures({ of: records, chosen, onChoose }: Choice & { onChoose: (chosen: Chosen) => void }) {
  const [hidden, setHidden] = useKept<string[]>("hidden conditions", []);
  const [removed, setRemoved] = useKept<string[]>("removed records", []);
  const [blocked, setBlocked] = useState("");
  const removedSet = new Set(removed);
  const told = new Set(namedIn({ of: records, chosen }, "problems"));
  const problems = [
    ...new Set(
      records.filter((one) => one.proposed || chosen.has(one.record) || removedSet.has(one.record)).flatMap((one) => one.problems),
    ),
  ].sort();
  // Ticking a condition again brings back only what unticking removed, and nothing that names another unticked one.
  const choose = (problem: string, isShared: boolean) => {
    const naming = records.filter((one) => one.problems.includes(problem));
    const others = hidden.filter((one) => one !== problem && !told.has(one));
    const wereRemoved = naming.filter((one) => removedSet.has(one.record));
    const moving = isShared
      ? (wereRemoved.length > 0 ? wereRemoved : naming.filter((one) => one.proposed)).filter(
          (one) => !one.problems.some((name) => others.includes(name)),
        )
      : naming.filter((one) => chosen.has(one.record));
    const names = new Set(moving.map((one) => one.record));
    const without = (all: Iterable<string>) => [...all].filter((name) => !names.has(name));
    setHidden(isShared ? others : [...others, problem]);
    setRemoved(isShared ? without(removed) : [...removed, ...names]);
    setBlocked(isShared && names.size === 0 ? problem : "");
    onChoose(new Set(isShared ? [...chosen, ...names] : without(chosen)));
  };
  return (
    <>
      {problems.length > 0 && (
        <fieldset>
          <legend>{say("discloses")}</legend>
          <p class="hint">{say("discloses_hint")}</p>
          <div class="kinds">
            {problems.map((one) => (
              <Tick key={one} label={<bdi>{one}</bdi>} isTicked={told.has(one)} onTick={(is) => choose(one, is)} />
            ))}
          </div>
          {blocked && !told.has(blocked) && <Notice>{tell("shares_a_record", { name: blocked })}</Notice>}
        </fieldset>
      )}
      <KnownDangers of={records} chosen={chosen} />
      <OmittedDangers of={records} chosen={chosen} />
    </>
  );
}
