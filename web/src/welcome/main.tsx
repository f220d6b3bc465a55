// The page of a folder in which nobody has begun yet (src/app/serve_pages.h).
import "../../style.css";
import { useEffect, useState } from "preact/hooks";
import { type CallError, client, me, type Party } from "../api.ts";
import { BeginForm } from "../parts/begin_form.tsx";
import { Button, Loading, Notice, Page, start, TextField } from "../parts/index.ts";
import { Frame } from "../parts/shell.tsx";
import { say } from "../words/begin.ts";

type Typed = { input: { text: string; passphrase: string }; report: object };
type Status = { folder: string; interrupted: boolean; link: string };
type Here = Status & { party: Party };
type Operations = {
  start: Typed;
  recover: Typed;
  status: { input: object; report: Status };
  open: { input: object; report: object };
};

// Returns the folder's status while nobody has begun in it. Afterwards it leads to her own pages.
async function goOn(party: Party): Promise<Status> {
  const call = client<Operations>(party);
  const { report } = await call("status", {});
  if (!report.link) return report;
  await call("open", {}).catch(() => {}); // this server may end before it answers
  for (const end = Date.now() + 60_000; Date.now() < end; await new Promise((done) => setTimeout(done, 200))) {
    // The next server does not know this browser until it opens the link.
    const isNext = await me().then(
      () => false,
      (error: CallError) => error.status === 401,
    );
    if (isNext) return new Promise(() => location.replace(report.link));
  }
  throw new Error(say("pages_did_not_come"));
}

function Begin({ party, folder, interrupted }: Here) {
  const [isLost, setLost] = useState(false);
  const [address, setAddress] = useState("");
  const begin = async (how: "start" | "recover", text: string, passphrase: string) => {
    await client<Operations>(party)(how, { text, passphrase });
    await goOn(party);
  };
  const otherWay = party === "patient" && (
    <Button onPress={() => setLost(!isLost)}>{say(isLost ? "have_invitation" : "have_code")}</Button>
  );
  // A scanned code brings addresses with it.
  const askAddress = (code: string) =>
    !/:\d/.test(code) && <TextField label={say("address")} hint={say("address_hint")} required value={address} onValue={setAddress} />;
  const recover = async (code: string, passphrase: string) => {
    const text = `${code} ${address}`.replaceAll("：", ":");
    if (!/:\d/.test(text)) throw new Error(say("address_wrong"));
    await begin("recover", text, passphrase);
  };
  return (
    <Page key={isLost} title={say(isLost ? "recover" : "welcome")} lead={say(isLost ? "recover_why" : "welcome_why")} actions={otherWay}>
      {interrupted && !isLost && <Notice>{say("interrupted")}</Notice>}
      {isLost ? (
        <BeginForm by="code" below={askAddress} onSend={recover} />
      ) : (
        <BeginForm by="invitation" onSend={(text, passphrase) => begin("start", text, passphrase)} />
      )}
      <p class="quiet">{say("kept_in", { folder })}</p>
    </Page>
  );
}

start(() => {
  const [here, setHere] = useState<Here>();
  const [error, setError] = useState("");
  useEffect(() => {
    me()
      .then(async ({ party }) => setHere({ party, ...(await goOn(party)) }))
      .catch((reason: Error) => setError(reason.message));
  }, []);
  return <Frame>{here ? <Begin {...here} /> : error ? <Notice tone="warning">{error}</Notice> : <Loading />}</Frame>;
});
