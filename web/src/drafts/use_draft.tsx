// Binds a form of the doctor's app or the admin console to its draft.
import { useEffect, useState } from "preact/hooks";
import { type Me, me } from "../api.ts";
import { beforeSignOut } from "../house/calls.ts";
import { onNews } from "../live.ts";
import { Button } from "../parts/button.tsx";
import { Notice } from "../parts/content.tsx";
import { say } from "../words/drafts.ts";
import { type Agent, type Draft, DraftStore, type SaveState } from "./store.ts";

let agentOf: ((who: Me) => Agent | undefined) | undefined;

const store = new DraftStore(async () => {
  const who = await me();
  return { key: who.draft_key ?? "", agent: agentOf?.(who) };
});

// An app calls this once, when it starts.
export function keepDrafts(agent?: typeof agentOf): void {
  agentOf = agent;
  void store.sync();
  onNews(() => void store.load());
  addEventListener("focus", () => void store.sync());
  for (const leaving of ["focusout", "visibilitychange", "beforeunload"]) addEventListener(leaving, () => void store.save(), true);
  addEventListener("beforeunload", (event) => {
    if (store.all().some((one) => store.stateOf(one) === "not_saved")) event.preventDefault();
  });
  // A busy agent must not keep anybody signed in, and the browser has the drafts anyway.
  beforeSignOut(() => Promise.race([store.save(), new Promise((done) => setTimeout(done, 5000))]));
}

// Returns the author's drafts, once they are loaded.
export function useAllDrafts(): Draft[] | undefined {
  const [, draw] = useState({});
  useEffect(() => {
    const watcher = () => draw({});
    store.watchers.add(watcher);
    watcher(); // They may have loaded since this was drawn.
    return () => store.watchers.delete(watcher);
  }, []);
  return store.isLoaded ? store.all() : undefined;
}

export type FormDraft = ReturnType<typeof useDraft>;

// `action` names one action on one entry. Never put a secret into a draft, nor a tick by which somebody confirms a check.
export function useDraft(action: string, patient?: string) {
  useAllDrafts();
  const now = () => store.find(action, patient);
  const draft = now();
  const state = draft && store.stateOf(draft);
  const change = (changed: Draft["fields"]) => store.edit(action, patient, { ...now()?.fields, ...changed });
  const discard = () => {
    if (now()) store.edit(action, patient, {});
    void store.save();
  };
  return {
    fields: draft?.fields,
    state,
    change,
    discard,
    // Works as useState does. A field that has its first value is not stored.
    field<Value>(name: string, first: Value): [Value, (value: Value) => void] {
      return [(draft?.fields[name] ?? first) as Value, (value) => change({ [name]: value === first ? undefined : value })];
    },
    // Ends the draft when the work has succeeded, unless more was typed meanwhile.
    async send(work: () => unknown): Promise<void> {
      const sent = now()?.edited;
      await store.save();
      await work();
      if (now()?.edited === sent) discard();
    },
    note: state && (
      <div class="actions">
        <DraftState of={state} />
        <Button kind="plain" onPress={discard}>
          {say("discard")}
        </Button>
      </div>
    ),
  };
}

export function DraftState({ of }: { of?: SaveState }) {
  return of === "not_saved" ? <Notice tone="warning">{say(of)}</Notice> : <p class="hint">{of && say(of)}</p>;
}
