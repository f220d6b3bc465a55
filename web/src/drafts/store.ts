// Keeps what staff have typed and not sent. Each change is encrypted into the browser's storage at once, under a key that the server
// gives only to its author. A draft for a patient's chart then moves on to the doctor's agent, so that any computer can continue it.

export interface Draft {
  action: string; // one action on one entry, such as "answer 5f3a"
  patient?: string; // for whose chart it is
  listedUnder?: string; // that patient's present id, which changes with new keys
  id: string; // Drafts that were begun at two computers have two ids, so neither overwrites the other.
  fields: Record<string, unknown>; // A draft without any is deleted.
  edited: number; // Of two versions, the later one counts.
}

export interface Agent {
  list(): Promise<Draft[]>;
  save(draft: Draft): Promise<unknown>;
}

// Who is signed in.
export interface Author {
  key: string; // 32 bytes in hexadecimal
  agent?: Agent;
}

export type SaveState = "saving" | "saved" | "in_browser" | "not_saved";

interface Version {
  draft: Draft;
  place: "page" | "browser" | "agent";
  item?: { name: string; text: string }; // in the browser's storage
}

const prefix = "draft ";
const pauseMs = 2000;
const keyOf = ({ patient = "", id }: Draft) => `${patient} ${id}`;
const toHex = (bytes: Uint8Array) => Array.from(bytes, (one) => one.toString(16).padStart(2, "0")).join("");
const fromHex = (text: string) => Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
const bytesOf = (text: string) => new TextEncoder().encode(text);
const aesKey = (key: string) => crypto.subtle.importKey("raw", fromHex(key), "AES-GCM", false, ["encrypt", "decrypt"]);

export const isEmpty = (draft: Draft) => Object.values(draft.fields).every((one) => one === undefined);
export const isFor = (draft: Draft, patient?: string) => draft.patient === patient || (!!patient && draft.listedUnder === patient);
const randomId = () => toHex(crypto.getRandomValues(new Uint8Array(8)));

async function encrypt(key: string, draft: Draft) {
  const iv = crypto.getRandomValues(new Uint8Array(12));
  const encrypted = await crypto.subtle.encrypt({ name: "AES-GCM", iv }, await aesKey(key), bytesOf(JSON.stringify(draft)));
  const name = await crypto.subtle.digest("SHA-256", bytesOf(key + keyOf(draft)));
  return { name: prefix + toHex(new Uint8Array(name)), text: toHex(iv) + toHex(new Uint8Array(encrypted)) };
}

// Returns the names of all drafts in this browser, whoever wrote them.
export function storedDraftNames(): string[] {
  try {
    return Object.keys(localStorage).filter((name) => name.startsWith(prefix));
  } catch {
    return []; // The browser blocks storage.
  }
}

async function readBrowser(key: string): Promise<Version[]> {
  const read = async (name: string): Promise<Version[]> => {
    const text = localStorage.getItem(name) ?? "";
    const iv = fromHex(text.slice(0, 24));
    const plain = await crypto.subtle.decrypt({ name: "AES-GCM", iv }, await aesKey(key), fromHex(text.slice(24)));
    return [{ draft: JSON.parse(new TextDecoder().decode(plain)), place: "browser", item: { name, text } }];
  };
  // What this key does not open is somebody else's.
  return (await Promise.all(storedDraftNames().map((name) => read(name).catch(() => [])))).flat();
}

// Another tab may have stored a later version under the same name.
function removeFromBrowser({ item }: Version): void {
  if (item && localStorage.getItem(item.name) === item.text) localStorage.removeItem(item.name);
}

export class DraftStore {
  isLoaded = false;
  readonly watchers = new Set<() => void>();
  private author?: Author;
  private readonly versions = new Map<string, Version>();
  private readonly fails = { browser: false, agent: false };
  // Each queue keeps its steps in order. The browser's never waits for the network.
  private browserQueue = Promise.resolve();
  private agentQueue = Promise.resolve();
  private waitingLoad?: Promise<void>;
  private timer?: number;

  constructor(private readonly identify: () => Promise<Author>) {}

  // Returns the drafts, the latest first.
  all(): Draft[] {
    const drafts = [...this.versions.values()].map((one) => one.draft);
    return drafts.filter((one) => !isEmpty(one)).sort((a, b) => b.edited - a.edited);
  }

  find(action: string, patient?: string): Draft | undefined {
    return this.all().find((one) => one.action === action && isFor(one, patient));
  }

  stateOf(draft: Draft): SaveState {
    const place = this.versions.get(keyOf(draft))?.place;
    if (place === "agent") return "saved";
    if (draft.patient && !this.fails.agent) return "saving";
    return place === "page" && this.fails.browser ? "not_saved" : "in_browser";
  }

  // Replaces the fields of an action's draft.
  edit(action: string, patient: string | undefined, fields: Draft["fields"]): void {
    const draft = { action, patient, id: patient ? randomId() : action, ...this.find(action, patient), fields, edited: 0 };
    draft.edited = Math.max(Date.now(), (this.versions.get(keyOf(draft))?.draft.edited ?? 0) + 1);
    const version: Version = { draft, place: "page" };
    this.versions.set(keyOf(draft), version);
    this.writeToBrowser(version);
    if (patient) this.syncSoon();
    this.tell();
  }

  // Takes over what other tabs and computers have stored or deleted.
  load(): Promise<void> {
    this.waitingLoad ??= this.inAgentQueue(async () => {
      this.waitingLoad = undefined;
      const author = (await this.identify().catch(() => undefined)) ?? this.author;
      if (!author) return;
      if (this.author && this.author.key !== author.key) this.versions.clear();
      this.author = author;
      await this.merge(author);
      this.isLoaded = true;
    });
    return this.waitingLoad;
  }

  // Resolves when each change is as safe as it can be at present.
  async save(): Promise<void> {
    await this.inAgentQueue(async () => {
      const due = [...this.versions.values()].filter((one) => one.draft.patient && one.place !== "agent");
      const saved = await Promise.all(due.map((one) => this.writeToAgent(one)));
      this.fails.agent = saved.includes(false);
      if (this.fails.agent) this.syncSoon();
    });
    await this.browserQueue;
  }

  // Loads first, so that an old version never replaces a later one at the agent.
  async sync(): Promise<void> {
    await this.load();
    await this.save();
  }

  // A draft only moves from the browser to the agent, so reading them in that order misses none.
  private async merge({ key, agent }: Author): Promise<void> {
    const stored = [...this.versions.values()].filter((one) => one.place !== "page");
    const inBrowser = await readBrowser(key);
    const atAgent = await agent?.list().catch(() => undefined);
    for (const one of stored) {
      const isKnown = atAgent || !one.draft.patient;
      if (isKnown && this.versions.get(keyOf(one.draft)) === one) this.versions.delete(keyOf(one.draft));
    }
    for (const one of [...(atAgent ?? []).map((draft): Version => ({ draft, place: "agent" })), ...inBrowser]) {
      const other = this.versions.get(keyOf(one.draft));
      if (!other || one.draft.edited > other.draft.edited) this.versions.set(keyOf(one.draft), one);
      else if (other.place === "agent") removeFromBrowser(one);
    }
    for (const one of this.versions.values()) if (one.place === "page") this.writeToBrowser(one);
  }

  private writeToBrowser(version: Version): void {
    const { draft } = version;
    const write = async () => {
      if (this.versions.get(keyOf(draft)) !== version) return;
      const item = await encrypt(this.author?.key ?? "", draft);
      if (version.place === "page") {
        // The agent has yet to learn that a chart's draft is deleted.
        if (isEmpty(draft) && !draft.patient) localStorage.removeItem(item.name);
        else localStorage.setItem(item.name, item.text);
        Object.assign(version, { place: "browser", item });
      }
      this.fails.browser = false;
    };
    this.browserQueue = this.browserQueue.then(write).catch(() => {
      this.fails.browser = true;
      this.tell();
    });
  }

  private async writeToAgent(version: Version): Promise<boolean> {
    const saving = this.author?.agent?.save(version.draft);
    if (!(await saving?.then(() => true).catch(() => false))) return false;
    await this.browserQueue;
    version.place = "agent";
    removeFromBrowser(version);
    return true;
  }

  private inAgentQueue(step: () => Promise<void>): Promise<void> {
    this.agentQueue = this.agentQueue
      .then(step)
      .catch(console.error)
      .then(() => this.tell());
    return this.agentQueue;
  }

  private syncSoon(): void {
    this.timer ??= setTimeout(() => {
      this.timer = undefined;
      void this.sync();
    }, pauseMs);
  }

  private tell(): void {
    for (const watcher of this.watchers) watcher();
  }
}
