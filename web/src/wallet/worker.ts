// The worker that has her keys: it answers the page's calls, one after the other. When the module stops, as without memory
// or storage, the next call gets a new instance, which has what the log has.
import { Log, type LogFile } from "./log.ts";
import { type Call, Fault, type Outcome, type Told } from "./messages.ts";
import { instantiate } from "./module.ts";

type Handle = FileSystemFileHandle & { createSyncAccessHandle(): Promise<LogFile> };

const tell = (what: Told) => postMessage(what);
const bytesOf = (given: string | Uint8Array = "") => (typeof given === "string" ? new TextEncoder().encode(given) : given);

// The folder's name is drawn: Chromium keeps the name of a file locked if it removes the file while that is open.
const found = navigator.locks.request("folder", async () => {
  const root = await navigator.storage.getDirectory();
  for await (const name of root.keys()) if (name.startsWith("wallet-")) return root.getDirectoryHandle(name);
  return root.getDirectoryHandle(`wallet-${crypto.randomUUID()}`, { create: true });
});

async function openFile(name: string): Promise<LogFile> {
  for (let attempt = 0; ; ++attempt) {
    try {
      const folder = await found;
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
  openFile("a"),
  openFile("b"),
]);

// Files that the browser has removed take writes as before, and keep none.
async function checkStorage(): Promise<void> {
  const folder = await found;
  await folder.getFileHandle("a").catch(() => Promise.reject(new Fault("evicted")));
}

const loaded = new Map<boolean, Uint8Array>();

// Returns the module's words. Without a network, those of the other language are better than none.
async function wordsFor(isChinese: boolean): Promise<Uint8Array> {
  for (const wanted of [isChinese, !isChinese]) {
    const response = loaded.has(wanted) ? undefined : await fetch(WALLET_WORDS[wanted ? "zh" : "en"]).catch(() => undefined);
    if (response?.ok) loaded.set(wanted, new Uint8Array(await response.arrayBuffer()));
    if (loaded.has(wanted)) return loaded.get(wanted)!;
  }
  throw new Fault("no_module");
}

let spoken: Uint8Array | undefined; // the words that the instance has
let instance: ReturnType<typeof instantiate> | undefined;
let opens: Uint8Array | undefined; // the passphrase that has opened the wallet

async function run({ name, input, passphrase, isChinese }: Call): Promise<Outcome> {
  const [[module, ...files], words] = await Promise.all([opened, wordsFor(isChinese)]);
  await checkStorage();
  if (name === "forget") {
    for (const file of files) (file.truncate(0), file.flush());
    [instance, opens, name] = [undefined, undefined, "standing"];
  }
  const isNew = !instance;
  instance ??= instantiate(module, new Log(...files), (progress) => tell({ progress }));
  if (isNew || spoken !== words) instance("words", (spoken = words), bytesOf(), isChinese);
  if (isNew && opens) instance("open", bytesOf(), opens, isChinese);
  const secret = bytesOf(passphrase);
  const outcome = instance(name, bytesOf(input), secret, isChinese);
  if (passphrase && "report" in outcome) opens = secret;
  else secret.fill(0);
  return outcome;
}

onmessage = ({ data }: MessageEvent<Call>) =>
  run(data).then(tell, (error: Error) => {
    instance = undefined;
    const fault = error instanceof Fault ? error.kind : error.name === "QuotaExceededError" ? "full" : "stopped";
    tell({ fault, detail: error.message });
  });
