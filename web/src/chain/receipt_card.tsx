// Checks a patient's receipt in this browser. What checks it is loaded with the page, and works without a network.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { formatList, formatSize, formatTime } from "../format.ts";
import { Button, Card, Details, Facts, FileField, Icon, Notice, type Tone } from "../parts/index.ts";
import { askForReceipt } from "../receipt_channel.ts";
import { save } from "../save.ts";
import { say } from "../words/check.ts";
import { say as sayOrigin } from "../words/origin.ts";
import type { Genesis } from "./check/genesis.ts";
import type { Outcome, Part } from "./check/receipt.ts";
import { ask } from "./data.ts";
import { useHospitalNames } from "./hospital_name.tsx";

const load = () => Promise.all([import("./check/genesis.ts"), import("./check/receipt.ts")]);

interface Basis {
  genesis: Genesis;
  network: string;
  isOwn: boolean; // the reader's, not this hospital's
}

async function basisOf(bytes: ArrayBuffer, isOwn: boolean): Promise<Basis> {
  const [{ fingerprint, parseGenesis }] = await load();
  const genesis = parseGenesis(new Uint8Array(bytes));
  return { genesis, network: fingerprint(genesis), isOwn };
}

const tones: Record<Outcome["standing"], Tone> = { confirmed: "good", open: "warning", lost: "warning", refused: "bad" };

export function ReceiptCard({ hospital }: { hospital: string }) {
  const [basis, setBasis] = useState<Basis>();
  const [text, setText] = useState<string>();
  const [outcome, setOutcome] = useState<Outcome>();
  const [trouble, setTrouble] = useState("");
  const [isBusy, setBusy] = useState(false);
  const [lacksBasis, setLacksBasis] = useState(false); // for the receipt in `text`
  const published = useHospitalNames();
  // A reader who brings their own list of hospitals does not rely on this gateway for names.
  const nameOf = (id: string) => (basis?.isOwn ? id : published.nameOf(id));

  useEffect(() => {
    void fetch("/chain/genesis", { cache: "no-cache" })
      .then((response) => response.arrayBuffer())
      .then((bytes) => basisOf(bytes, false))
      .then((given) => setBasis((own) => own ?? given))
      .catch(() => {}); // whoever needs it is told
  }, []);

  const check = async (receipt: string | undefined, on: Basis | undefined) => {
    setOutcome(undefined);
    setTrouble(on ? "" : say("needs_list"));
    setText(receipt);
    setLacksBasis(!on);
    if (!on || receipt === undefined) return;
    setBusy(true);
    const [, { checkReceipt }] = await load();
    await new Promise((drawn) => setTimeout(drawn, 20)); // so that one sees that it works
    setOutcome(checkReceipt(receipt, on.genesis));
    setBusy(false);
  };
  useEffect(() => {
    if (basis && lacksBasis) void check(text, basis);
  }, [basis, lacksBasis]);
  const takeReceipt = async ([file]: Blob[]) => {
    if (file) await check(await file.text(), basis);
  };
  useEffect(() => basis && askForReceipt((receipt) => void takeReceipt([receipt])), [!basis]);
  const takeGenesis = async ([file]: File[]) => {
    const own = file && (await file.arrayBuffer().then((bytes) => basisOf(bytes, true)).catch(() => undefined));
    if (!own) return setTrouble(say("no_list"));
    setBasis(own);
    await check(text, own);
  };

  return (
    <Card title={say("title")}>
      <FileField label={say("drop")} hint={say("drop_hint")} onFiles={(files) => void takeReceipt(files)} />
      {isBusy && (
        <p class="loading" role="status">
          {say("checking")}
        </p>
      )}
      {trouble && <Notice tone="bad">{trouble}</Notice>}
      {outcome && basis && text !== undefined && (
        <>
          <Conclusion of={outcome} />
          <WhichRecord of={outcome} nameOf={nameOf} />
          {outcome.standing === "open" && <AskAgain text={text} of={outcome} check={(newer) => check(newer, basis)} />}
          <Steps of={{ ...outcome, signers: outcome.signers?.map(nameOf) }} />
        </>
      )}
      {basis && (
        <Details summary={say("basis")}>
          <p>{basis.isOwn ? say("basis_own") : say("basis_why", { hospital: nameOf(hospital) })}</p>
          <p>
            <strong>{formatList(basis.genesis.founders.seats.map((one) => one.hospital.name))}</strong>
          </p>
          <code>{basis.network}</code>
          <FileField label={say("own_list")} hint={say("own_list_hint")} onFiles={(files) => void takeGenesis(files)} />
        </Details>
      )}
    </Card>
  );
}

function Conclusion({ of: outcome }: { of: Outcome }) {
  const why = () => {
    if (outcome.standing === "refused") return say("refused_why", { what: say(`fails_${outcome.refused!}`) });
    if (outcome.standing !== "confirmed") return say(`${outcome.standing}_why`);
    return say("confirmed_why", { time: formatTime(outcome.commit!.block.time) });
  };
  return (
    <Notice tone={tones[outcome.standing]} title={say(outcome.standing)}>
      {why()}
    </Notice>
  );
}

// A receipt does not name its patient or its file type: only the record in it says whose it is.
function WhichRecord({ of: { standing, terms, record }, nameOf }: { of: Outcome; nameOf: (hospital: string) => string }) {
  if (standing === "refused" || !terms || !record) return null;
  const origin = serviceOf(terms.doctor.name) ?? say("by_clinician");
  return (
    <>
      <p>{say("which_record", { origin, hospital: nameOf(terms.hospital.name), time: formatTime(terms.written) })}</p>
      <Button onPress={() => save(new Blob([record.slice()]), `record.${endingOf(record)}`)}>{say("save_record")}</Button>
    </>
  );
}

// A receipt that was saved early lacks what shows that its block is final. The hospital has that by now.
function AskAgain({ text, of, check }: { text: string; of: Outcome; check: (newer: string) => Promise<void> }) {
  const [answer, setAnswer] = useState("");
  const look = async () => {
    const parts = await ask<LaterParts>(["med", String(of.block!.height), "receipt"]);
    if (!parts) return setAnswer(say("still_open"));
    const newer = completed(text, parts);
    save(new Blob([newer], { type: "application/json" }), `block-${of.block!.height}.receipt`);
    await check(newer);
  };
  return (
    <>
      <Button onPress={look}>{say("ask_now")}</Button>
      {answer && <p role="status">{answer}</p>}
    </>
  );
}

export interface LaterParts {
  above: string[];
  anchor: string;
  epochs?: string[]; // an answer that a browser has kept from an older program has none
}

// Completes a receipt that was saved before its block was final (docs/reference/formats.md, "Receipts").
// Returns the text of the whole receipt. One of epoch 0 has no list of epochs.
export function completed(text: string, { above, anchor, epochs = [] }: LaterParts): string {
  const file = { ...JSON.parse(text), epoch: epochs.length, above, anchor, epochs: epochs.length > 0 ? epochs : undefined };
  return `${JSON.stringify(file, null, 1)}\n`;
}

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
  if (!above) return say("holds_among");
  return above.length > 0 ? say("holds_above", { n: above.length }) : say("holds_above_0");
}

type Fact = [string, ComponentChildren];

// This checker is independent of the program, so it reads a service signer's name itself (docs/protocol.md §5).
function serviceOf(signer: string): string | undefined {
  const kind = /^(patient-upload|hospital-system)\.[0-9a-f]{16}$/.exec(signer)?.[1];
  return kind ? sayOrigin(kind === "patient-upload" ? "patient" : "system") : undefined;
}

function factsOf(part: Shown, { record, terms, block, above, commit, committee }: Outcome): Fact[] {
  if (part === "record" && record && terms) {
    return [
      [say("size"), formatSize(record.length)],
      [say("salted"), code(terms.record)],
    ];
  }
  if (part === "proof" && terms) {
    return [
      [say("written_by"), serviceOf(terms.doctor.name) ?? terms.doctor.name],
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
  if (begins("\xff\xd8")) return "jpg";
  return record.includes(0) ? "bin" : "txt";
}

// The steps of a check, from the record up to the hospitals that signed. Each can be taken apart.
function Steps({ of: outcome }: { of: Outcome }) {
  const failed = outcome.refused ? order.indexOf(outcome.refused) : order.length;
  if (failed < order.indexOf("anchor")) return null; // there is nothing to take apart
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
    </section>
  );
}
