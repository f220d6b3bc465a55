// The steps of a check, from the record up to the hospitals that signed. Each can be taken apart.
import type { ComponentChildren } from "preact";
import { formatList, formatSize, formatTime } from "../format.ts";
import { Button, Details, Facts, Icon } from "../parts/index.ts";
import { save } from "../save.ts";
import { say } from "../words/check.ts";
import type { Outcome, Part } from "./check/receipt.ts";

// Not imported from ./check, which a page loads later.
const order: readonly Part[] = ["file", "version", "epoch", "network", "anchor", "block", "above", "proof", "record"];
const shown = ["record", "proof", "block", "above", "anchor"] as const;
type Shown = (typeof shown)[number];

const hexOf = (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
const code = (bytes: Uint8Array) => <code>{hexOf(bytes)}</code>;

function whatHolds(part: Shown, { block, above, signers, standing }: Outcome): string {
  const height = String(block?.height ?? "");
  if (part === "record") return say("holds_record");
  if (part === "proof") return say("holds_proof", { height });
  if (part === "block") return say("holds_block", { height });
  if (part === "anchor") return signers ? say("holds_anchor", { signers: formatList(signers) }) : say("no_anchor");
  if (standing === "lost") return say("other_above", { height });
  return above?.length ? say("holds_above", { n: above.length }) : say("holds_above_0");
}

type Fact = [string, ComponentChildren];

function factsOf(part: Shown, { record, terms, block, above, commit, committee }: Outcome): Fact[] {
  if (part === "record" && record && terms) {
    return [
      [say("size"), formatSize(record.length)],
      [say("salted"), code(terms.record)],
    ];
  }
  if (part === "proof" && terms) {
    return [
      [say("written_by"), terms.doctor.name],
      [say("at_hospital"), terms.hospital.name],
      [say("written"), formatTime(terms.written)],
      [say("htxm"), code(terms.hash)],
    ];
  }
  if (part === "block" && block) {
    return [
      [say("made"), formatTime(block.time)],
      [say("block_hash"), code(block.hash)],
      [say("block_target"), code(block.target)],
    ];
  }
  if (part === "above" && above) return above.map((one) => [String(one.height), code(one.hash)]);
  if (part === "anchor" && commit && committee) {
    const members = formatList(committee.seats.map((one) => one.hospital.name));
    return [
      [say("signed_in"), say("signed_block", { height: String(commit.block.height), time: formatTime(commit.block.time) })],
      [say("enough"), say("enough_of", { enough: committee.enough, all: committee.seats.length })],
      [say("members_then"), committee.epoch > 0 && say("members_after", { members, n: committee.epoch })],
      [say("block_hash"), code(commit.block.hash)],
    ];
  }
  return [];
}

// Gives a record's bytes an ending by which a computer opens them.
function endingOf(record: Uint8Array): string {
  const begins = (text: string) => text.split("").every((one, i) => record[i] === one.charCodeAt(0));
  if (begins("%PDF")) return "pdf";
  if (begins("{")) return "json";
  if (begins("\x89PNG")) return "png";
  return begins("\xff\xd8") ? "jpg" : "txt";
}

export function Steps({ of: outcome }: { of: Outcome }) {
  const failed = outcome.refused ? order.indexOf(outcome.refused) : order.length;
  if (failed < order.indexOf("anchor")) return null; // there is nothing to take apart
  const { record } = outcome;
  return (
    <section>
      <h3>{say("steps")}</h3>
      <ol class="steps">
        {shown.map((part) => {
          const at = order.indexOf(part);
          const isMissing = part === "anchor" && !outcome.commit && at < failed;
          if (part === "above" && !outcome.commit && at < failed) return null;
          const [state, icon] = at > failed ? (["skipped", "info"] as const) : at === failed ? (["bad", "warning"] as const) : (["good", "good"] as const);
          const sentence = at > failed ? say("not_checked") : at === failed ? say(`fails_${part}`) : whatHolds(part, outcome);
          const facts = at < failed ? factsOf(part, outcome) : [];
          const line = (
            <>
              <Icon name={isMissing ? "info" : icon} />
              <span>{sentence}</span>
            </>
          );
          return (
            <li key={part} class={isMissing ? "skipped" : state}>
              {facts.length > 0 ? (
                <Details summary={line}>
                  <Facts of={facts} />
                </Details>
              ) : (
                <p>{line}</p>
              )}
            </li>
          );
        })}
      </ol>
      {record && <Button icon="download" onPress={() => save(new Blob([record as BlobPart]), `record.${endingOf(record)}`)}>{say("take_out")}</Button>}
    </section>
  );
}
