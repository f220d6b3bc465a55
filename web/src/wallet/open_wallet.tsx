// One person's open records: what is left of the first run, a desk's code that waits, and then the patient's pages.

import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button, Card, Page, useWork, WorkNews } from "../parts/index.ts";
import type { AccountExtras } from "../patient/account.tsx";
import * as later from "../patient/later_pages.tsx";
import { NotificationSettings } from "../patient/notifications.tsx";
import { useReport } from "../patient/operations.ts";
import { PatientPages, useTab } from "../patient/pages.tsx";
import { say as sayKeys } from "../words/keys.ts";
import { say } from "../words/wallet.ts";
import { isInstalled } from "./browser.ts";
import { ChangePassword } from "./change_password.tsx";
import { CodeForWhom } from "./code_for_whom.tsx";
import { ConnectionNews } from "./connection_news.tsx";
import { deskCode, setDeskCode } from "./desk_code.ts";
import { family, keepSteps, lock, nameOf, type Person, removeOpenPerson } from "./family.ts";
import { isCodeCarried } from "./family_codes.ts";
import { FamilyCover } from "./family_cover.tsx";
import { FirstCard } from "./first_card.tsx";
import { KeepCode } from "./first_code.tsx";
import { idleMinutes } from "./idle.ts";
import { ShutOutNotice, ShutOutOthers } from "./lost_phone.tsx";
import { RemovePerson } from "./remove_person.tsx";
import { FamilyNews, Switcher, switchToNew } from "./switcher.tsx";
import { UpdateNotice } from "./update.tsx";

function ThisDevice({ onRemove }: { onRemove: () => Promise<void> }) {
  const [isKept, setKept] = useState(true);
  useEffect(() => void navigator.storage.persisted?.().then(setKept), []);
  return (
    <Card title={say("this_device")}>
      <p>{say("locks_itself", { n: idleMinutes })}</p>
      {!isKept && <p>{say("not_kept")}</p>}
      {!isKept && !isInstalled() && <p class="hint">{say("keep_longer")}</p>}
      <RemovePerson onConfirmed={onRemove} />
    </Card>
  );
}

// Removing a person also removes their code from the wallet that carries it.
function CodeBeforeRemoval({ person, onCancel }: { person: Person; onCancel: () => void }) {
  const remove = async () => {
    if (person === family.shown) await removeOpenPerson();
  };
  return (
    <KeepCode person={person} lead={sayKeys("code_before_removal", { name: nameOf(person) })} onKept={remove}>
      <Button kind="plain" onPress={onCancel}>
        {say("cancel")}
      </Button>
    </KeepCode>
  );
}

function Family({ person }: { person: Person }) {
  return (
    <>
      <p>{say("add_person_how")}</p>
      <Button onPress={switchToNew}>{say("add_person")}</Button>
      <FamilyCover person={person} />
    </>
  );
}

function accountExtras(person: Person, onRemove: () => Promise<void>): AccountExtras {
  return {
    entries: [
      { path: "family", icon: "people", title: say("family"), content: () => <Family person={person} /> },
      { path: "password", icon: "safety", title: sayKeys("change_password"), content: () => <ChangePassword /> },
    ],
    devices: (
      <>
        <ShutOutOthers person={person} />
        <ThisDevice onRemove={onRemove} />
      </>
    ),
    actions: <Button onPress={lock}>{say("lock")}</Button>,
  };
}

// A code that was scanned under Account may turn out to be for someone else.
function useCodesForOthers() {
  const work = useWork();
  useEffect(() => {
    const add = (event: Event) => void work.run(() => switchToNew().then(() => setDeskCode((event as CustomEvent<string>).detail)));
    addEventListener("add-person", add);
    return () => removeEventListener("add-person", add);
  }, []);
  return work;
}

// Has a recovered device's summary ready for the Health page, which would otherwise wait for the first whole round.
function useEarlySummary({ status }: Person): void {
  useReport("summary", status && !status.last_sync && status.records > 0 ? { offline: true } : undefined);
}

interface Input {
  person: Person;
  frame: (page: ComponentChildren) => ComponentChildren;
  newer: ServiceWorker | null;
}

export function OpenWallet({ person, frame, newer }: Input) {
  const adding = useCodesForOthers();
  useEarlySummary(person);
  const hasChores = useTab() === "home"; // The other tabs need their first screen, and show only what cannot wait.
  const [isRemoving, setRemoving] = useState(false);
  const remove = async () => ((await isCodeCarried(person)) ? setRemoving(true) : removeOpenPerson());
  if (isRemoving) return frame(<CodeBeforeRemoval person={person} onCancel={() => setRemoving(false)} />);
  const [step, ...rest] = person.steps;
  const next = () => keepSteps(person, rest);
  if (step === "card") return frame(<FirstCard onDone={next} />);
  if (step === "notifications") {
    return frame(
      <Page title={say("notifications")}>
        <NotificationSettings onDone={next} />
      </Page>,
    );
  }
  if (deskCode) return frame(<CodeForWhom key={deskCode} code={deskCode} />);
  const news = (
    <div class="app-news no-print">
      <FamilyNews hasChores={hasChores} />
      <ShutOutNotice person={person} hasChores={hasChores} />
      <WorkNews of={adding} />
      <ConnectionNews person={person} />
      {newer && <UpdateNotice newer={newer} />}
    </div>
  );
  return <PatientPages later={later} news={news} switcher={<Switcher />} account={accountExtras(person, remove)} />;
}
