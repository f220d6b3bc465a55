// Says what a choice of records means: which conditions the doctor learns of, and which dangers stay unknown.
import type { ProposedRecord } from "../api_types.ts";
import { formatList } from "../format.ts";
import { Notice, Tick } from "../parts/index.ts";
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
  const picked = records.filter((one) => chosen.has(one.record));
  const told = new Set(picked.flatMap((one) => one.problems));
  const problems = [...new Set(records.filter((one) => one.proposed || chosen.has(one.record)).flatMap((one) => one.problems))].sort();
  const known = new Set(picked.flatMap((one) => one.dangers));
  const unknown = [...new Set(records.filter((one) => one.fits).flatMap((one) => one.dangers))].filter((one) => !known.has(one));
  const choose = (problem: string, isShared: boolean) => {
    const stays = (one: ProposedRecord) => (one.problems.includes(problem) ? isShared && one.proposed : chosen.has(one.record));
    onChoose(new Set(records.filter(stays).map((one) => one.record)));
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
        </fieldset>
      )}
      {picked.length > 0 && unknown.length > 0 && (
        <Notice tone="warning">{tell("dangers_left_out", { names: formatList(unknown) })}</Notice>
      )}
    </>
  );
}
