// Checks a patient's receipt in this browser. What checks it is loaded with the page, and works without a network.
import { useEffect, useState } from "preact/hooks";
import { formatList, formatTime } from "../format.ts";
import { Button, Card, Details, FileField, Notice, type Tone } from "../parts/index.ts";
import { save } from "../save.ts";
import { say } from "../words/check.ts";
import type { Genesis } from "./check/genesis.ts";
import type { Outcome } from "./check/receipt.ts";
import { completed, type LaterParts } from "./completed.ts";
import { ask } from "./data.ts";
import { Steps } from "./receipt_steps.tsx";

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
  const [text, setText] = useState("");
  const [outcome, setOutcome] = useState<Outcome>();
  const [trouble, setTrouble] = useState("");
  const [isBusy, setBusy] = useState(false);

  useEffect(() => {
    void fetch("/chain/genesis")
      .then((response) => response.arrayBuffer())
      .then((bytes) => basisOf(bytes, false))
      .then((given) => setBasis((own) => own ?? given))
      .catch(() => {}); // whoever needs it is told
  }, []);

  const check = async (receipt: string, on: Basis | undefined) => {
    setOutcome(undefined);
    setTrouble(on ? "" : say("needs_list"));
    setText(receipt);
    if (!on || !receipt) return;
    setBusy(true);
    const [, { checkReceipt }] = await load();
    await new Promise((drawn) => setTimeout(drawn, 20)); // so that one sees that it works
    setOutcome(checkReceipt(receipt, on.genesis));
    setBusy(false);
  };
  const takeReceipt = async ([file]: File[]) => {
    if (file) await check(await file.text(), basis);
  };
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
      {outcome && basis && (
        <>
          <Conclusion of={outcome} />
          {outcome.standing === "open" && <AskAgain text={text} of={outcome} check={(newer) => check(newer, basis)} />}
          <Steps of={outcome} />
        </>
      )}
      {basis && (
        <Details summary={say("basis")}>
          <p>{basis.isOwn ? say("basis_own") : say("basis_why", { hospital })}</p>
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
