// The page of a folder in which nobody has begun yet (src/app/serve_pages.h).
import "../../style.css";
import { useEffect, useState } from "preact/hooks";
import { type CallError, client, me, type Party } from "../api.ts";
import type { WelcomeOperations, WelcomeStatusOutput } from "../api_types.ts";
import { BeginForm } from "../parts/begin_form.tsx";
import { Button, Details, Loading, Notice, Page, start, TextField, Troubles } from "../parts/index.ts";
import { Frame } from "../parts/shell.tsx";
import { say } from "../words/begin.ts";

type Here = WelcomeStatusOutput & { party: Party };

// Returns the folder's status while nobody has begun in it. Afterwards it leads to her own pages.
async function goOn(party: Party): Promise<WelcomeStatusOutput> {
  const call = client<WelcomeOperations>(party);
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
    await client<WelcomeOperations>(party)(how, { text, passphrase });
    await goOn(party);
  };
  const term = party === "patient" ? "password" : "passphrase";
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
        <BeginForm term={term} by="code" below={askAddress} onSend={recover} />
      ) : (
        <BeginForm term={term} by="invitation" onSend={(text, passphrase) => begin("start", text, passphrase)} />
      )}
      <Details summary={say("where_kept")}>
        <p>{say("kept_in", { folder })}</p>
      </Details>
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
  return <Frame>{here ? <Begin {...here} /> : error ? <Troubles of={{ error }} /> : <Loading />}</Frame>;
});
