// The patient's app with the wallets in the browser, as a hospital's public gateway serves it.
import "./style.css";
import { type ComponentChildren, Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import { runInBrowser } from "../api.ts";
import { watchNames } from "../names.ts";
import { Loading } from "../parts/index.ts";
import { draw, Frame } from "../parts/shell.tsx";
import { HelpDialog, HelpLink } from "../patient/help_dialog.tsx";
import { loadProblems } from "../problems.ts";
import { onLanguage } from "../words/language.ts";
import { subject } from "../words/table.ts";
import { Advice } from "./advice.tsx";
import { adviceFor, isInstalled, isIos } from "./browser.ts";
import { ClosingPage, FaultPage, LockedPage, UnopenedPage } from "./closed_pages.tsx";
import { watchDeskCodes } from "./desk_code.ts";
import { Entrance } from "./entrance.tsx";
import { family, hasBegun, knownName, loadFamily } from "./family.ts";
import { FirstCode } from "./first_code.tsx";
import { useIdleLock } from "./idle.ts";
import { Later, loadLater } from "./later.tsx";
import { watchNotificationTaps } from "./notification_taps.ts";
import { wallet } from "./program.ts";
import { startRounds } from "./rounds.ts";
import { WaitingFileDialog } from "./share_sheet.tsx";
import { needsKeysPage } from "./shut_out.ts";
import { Switcher } from "./switcher.tsx";
import { loadTexts } from "./texts.ts";
import { UnlockAgainDialog } from "./unlock_again.tsx";
import { useUpdate } from "./update.tsx";

let isOpeningDemo = location.hostname === "127.0.0.1" && location.hash.startsWith("#demo=");

const plain = (page: ComponentChildren) => <Frame help={<HelpLink />}>{page}</Frame>;

// Frames a page that is about one person, but outside their tabs.
const personal = (page: ComponentChildren) => (
  <Frame help={<HelpLink />}>
    {family.unlock && family.people.length > 1 && <Switcher />}
    {page}
  </Frame>
);

function Screen({ newer }: { newer: ServiceWorker | null }) {
  const [isStaying, setStaying] = useState(false);
  const person = family.shown;
  const isOpen = person?.state === "open";
  useEffect(() => (isOpen ? watchNames() : undefined), [isOpen]);
  useEffect(() => void (isOpen && loadProblems()), [isOpen]);
  const fault = family.fault ?? person?.fault;
  const advice = adviceFor(navigator, isInstalled());

  if (fault) return advice === "in_app" && /^no_(?!module)/.test(fault) ? plain(<Advice kind={advice} fault={fault} />) : personal(<FaultPage fault={fault} />);
  if (!person || isOpeningDemo) return plain(<Loading />);
  if (advice && !isStaying && !family.people.some(hasBegun)) return plain(<Advice kind={advice} onStay={() => setStaying(true)} />);
  if (!person.standing.has_keys) return plain(<Entrance />);
  if (!family.unlock) return plain(<LockedPage person={person} />);
  if (!isOpen) return personal(person.state === "opening" ? <Loading /> : <UnopenedPage person={person} />);
  if (needsKeysPage(person)) return personal(<Later draw={(pages) => <pages.KeysPage person={person} />} />);
  if (person.standing.is_code_due) return personal(<FirstCode person={person} />);
  return <Later frame={personal} draw={(pages) => <pages.OpenWallet person={person} frame={personal} newer={newer} />} />;
}

function App() {
  const newer = useUpdate(!!family.shown);
  subject.name = family.unlock && family.shown?.status?.representative ? knownName(family.shown) : "";
  if (useIdleLock(!!family.unlock)) return <Frame><ClosingPage /></Frame>;
  // The key discards every component's state with the person.
  return (
    <>
      <Fragment key={family.shown?.worker.folder}>
        <Screen newer={newer} />
        <UnlockAgainDialog />
        <WaitingFileDialog />
      </Fragment>
      <HelpDialog>
        <Later draw={(pages) => <pages.Help key={family.shown?.worker.folder} isUnlocked={!!family.unlock && family.shown?.state === "open"} />} />
      </HelpDialog>
    </>
  );
}

async function main(): Promise<void> {
  const href = isIos(navigator) ? "manifest_ios.json" : "manifest.json";
  document.head.append(Object.assign(document.createElement("link"), { rel: "manifest", href }));
  runInBrowser(wallet);
  await loadTexts();
  const again = draw(App);
  onLanguage(() => void loadTexts().then(again));
  await loadFamily(again);
  if (isOpeningDemo) {
    // If this fails, the usual first page appears.
    await import("./demo_entrance.ts").then((one) => one.enterDemo()).catch(console.error);
    isOpeningDemo = false;
    again();
  }
  watchDeskCodes();
  watchNotificationTaps();
  startRounds();
  await loadLater();
}

void main();
