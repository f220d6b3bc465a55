// Says what a choice of records means: which conditions the doctor learns of, and which dangers stay unknown.
import { useState } from "preact/hooks";
import type { ProposedRecord } from "../api_types.ts";
import { formatList } from "../format.ts";
import { Notice, Tick } from "../parts/index.ts";
import { useKept } from "../route.ts";
import { say, tell } from "../words/consent.ts";
import type { Chosen } from "./record_picker.tsx";

export function Disclosures({
  of: records,
  chosen,
  onChoose,
}: {
  of: ProposedRecord[];
  chosen: Chosen;
  onChoose: (chosen: Chosen) => void;
}) {
  const [hidden, setHidden] = useKept<string[]>("hidden conditions", []);
  const [removed, setRemoved] = useKept<string[]>("removed records", []);
  const [blocked, setBlocked] = useState("");
  const removedSet = new Set(removed);
  const picked = records.filter((one) => chosen.has(one.record));
  const told = new Set(picked.flatMap((one) => one.problems));
  const problems = [
    ...new Set(
      records.filter((one) => one.proposed || chosen.has(one.record) || removedSet.has(one.record)).flatMap((one) => one.problems),
    ),
  ].sort();
  const known = new Set(picked.flatMap((one) => one.dangers));
  const unknown = [...new Set(records.filter((one) => one.fits).flatMap((one) => one.dangers))].filter((one) => !known.has(one));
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
      {known.size > 0 && <p>{tell("discloses_dangers", { names: formatList([...known]) })}</p>}
      {picked.length > 0 && unknown.length > 0 && (
        <Notice tone="warning">{tell("dangers_left_out", { names: formatList(unknown) })}</Notice>
      )}
    </>
  );
}
