// The worker that has her keys: it answers the page's calls, one after the other. When the module stops, as without memory
// or storage, the next call gets a new instance, which has what the log has.
import { Log, type LogFile } from "./log.ts";
import { type Call, Fault, type Outcome, type Told } from "./messages.ts";
import { instantiate } from "./module.ts";

type Handle = FileSystemFileHandle & { createSyncAccessHandle(): Promise<LogFile> };

const tell = (what: Told) => postMessage(what);
const bytesOf = (given: string | Uint8Array = "") => (typeof given === "string" ? new TextEncoder().encode(given) : given);

async function openFile(name: string): Promise<LogFile> {
  for (let attempt = 0; ; ++attempt) {
    try {
      const folder = await navigator.storage.getDirectory();
      return await ((await folder.getFileHandle(name, { create: true })) as Handle).createSyncAccessHandle();
    } catch (error) {
      // The worker of a tab that was closed takes some seconds to end, if it was at work.
      if (!/NoModificationAllowed|InvalidState/.test((error as Error).name)) throw new Fault("no_storage");
      if (attempt === 200) throw new Fault("elsewhere");
      await new Promise((done) => setTimeout(done, 50));
    }
  }
}

const opened = Promise.all([
  WebAssembly.compileStreaming(fetch(WALLET_MODULE)).catch(() => Promise.reject(new Fault("no_module"))),
  openFile("wallet-a"),
  openFile("wallet-b"),
]);

// Files that the browser has removed take writes as before, and keep none.
async function checkStorage(): Promise<void> {
  const folder = await navigator.storage.getDirectory();
  await folder.getFileHandle("wallet-a").catch(() => Promise.reject(new Fault("evicted")));
}

let instance: ReturnType<typeof instantiate> | undefined;
let opens: Uint8Array | undefined; // the passphrase that has opened the wallet

async function run({ name, input, passphrase, isChinese }: Call): Promise<Outcome> {
  const [module, ...files] = await opened;
  await checkStorage();
  if (name === "forget") {
    for (const file of files) (file.truncate(0), file.flush());
    [instance, opens, name] = [undefined, undefined, "standing"];
  }
  if (!instance) {
    instance = instantiate(module, new Log(...files), (progress) => tell({ progress }));
    if (opens) instance("open", bytesOf(), opens, isChinese);
  }
  const words = bytesOf(passphrase);
  const outcome = instance(name, bytesOf(input), words, isChinese);
  if (passphrase && "report" in outcome) opens = words;
  else words.fill(0);
  return outcome;
}

onmessage = ({ data }: MessageEvent<Call>) =>
  run(data).then(tell, (error: Error) => {
    instance = undefined;
    const fault = error instanceof Fault ? error.kind : error.name === "QuotaExceededError" ? "full" : "stopped";
    tell({ fault, detail: error.message });
  });
