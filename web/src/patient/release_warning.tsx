// Warns of a record that was held and may not have been explained, before any page shows what is in it.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Button, Loading, Notice, Page } from "../parts/index.ts";
import { say } from "../words/later_records.ts";
import { useReport } from "./operations.ts";

// Lasts until the app is closed. A record that was opened needs no entry, since it is not new any more.
const accepted = new Set<string>();

/** Returns the warning, unless none is due. `isKnown` is false while the wallet has not said whether one is. */
export function useReleaseWarning(): { warning?: ComponentChildren; isKnown: boolean } {
  const { report, error } = useReport("status", { offline: true });
  const [, draw] = useState(0);
  const keyOf = (record: string) => `${report?.identity} ${record}`;
  const due = report?.unseen_releases.filter((one) => !accepted.has(keyOf(one))) ?? [];
  if (due.length === 0) return { isKnown: !!report || !!error };
  const hospitals = formatList([...new Set(due.map((one) => hospitalName(one.split(":")[0] ?? "")))]);
  const accept = () => {
    for (const one of due) accepted.add(keyOf(one));
    draw((n) => n + 1);
  };
  const warning = (
    <Notice tone="info" title={say("released")}>
      <p>{say("released_why", { hospitals, n: due.length })}</p>
      <p>{say("released_choice")}</p>
      <div class="actions">
        <Button onPress={accept}>{say("show_anyway")}</Button>
      </div>
    </Notice>
  );
  return { warning, isKnown: true };
}

export function AfterReleaseWarning({ title, children }: { title: string; children: ComponentChildren }) {
  const { warning, isKnown } = useReleaseWarning();
  if (!isKnown) return <Loading />;
  return warning ? <Page title={title}>{warning}</Page> : children;
}
