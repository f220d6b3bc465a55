// The patient's pages with the wallet in her own browser, as a hospital's door serves them.
import "../patient/style.css";
import { useEffect, useState } from "preact/hooks";
import { runInBrowser } from "../api.ts";
import { draw, Frame } from "../parts/shell.tsx";
import { Button, Card, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { onLanguage } from "../words/language.ts";
import { say } from "../words/wallet.ts";
import { Entrance, FirstCode, Forget, type Standing } from "./entrance.tsx";
import { FirstCard } from "./first_card.tsx";
import type { FaultKind } from "./messages.ts";
import { OpenWallet } from "./open_wallet.tsx";
import { ask, makeRounds, takeWallet, wallet } from "./program.ts";
import { loadTexts } from "./texts.ts";

const invitationInLink = () => /^#([\w-]{40,})$/.exec(location.hash)?.[1] ?? "";

// Keeps the pages for times without a network. Returns a newer version once that is here: an open wallet goes on with its own.
function useUpdate(isLoaded: boolean): ServiceWorker | null {
  const [newer, setNewer] = useState<ServiceWorker | null>(null);
  useEffect(() => {
    if (!isLoaded) return; // until then the same files are on their way
    void navigator.serviceWorker?.register("offline.js").then((kept) => {
      const look = () => void caches.keys().then((versions) => setNewer(versions.length > 1 ? kept.active && kept.waiting : null));
      const watch = () => (look(), kept.installing?.addEventListener("statechange", look));
      kept.addEventListener("updatefound", watch);
      addEventListener("visibilitychange", () => document.hidden || void kept.update().catch(() => {}));
      watch();
    }, () => {});
  }, [isLoaded]);
  return newer;
}

function News({ newer }: { newer: ServiceWorker | null }) {
  const [troubles, setTroubles] = useState<string[]>([]);
  useEffect(() => makeRounds(setTroubles), []);
  const update = () => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => location.reload();
    newer!.postMessage("now", [port2]);
  };
  return (
    <div class="no-print">
      <Troubles of={{ troubles }} />
      {newer && (
        <Notice title={say("newer_here")}>
          <Button onPress={update}>{say("update")}</Button>
        </Notice>
      )}
    </div>
  );
}

function ThisBrowser() {
  const [isKept, setKept] = useState(true);
  useEffect(() => void navigator.storage.persisted().then(setKept), []);
  return (
    <Card title={say("this_browser")} actions={<Button onPress={() => location.reload()}>{say("lock")}</Button>}>
      <p>{say(isKept ? "kept" : "not_kept")}</p>
    </Card>
  );
}

function Wallet() {
  const [standing, setStanding] = useState<Standing>();
  const [isOpen, setOpen] = useState(false);
  const [isCardDue, setCardDue] = useState(false);
  const [fault, setFault] = useState<FaultKind>();
  const newer = useUpdate(!!standing);
  useEffect(() => {
    takeWallet(setFault);
    addEventListener("hashchange", () => invitationInLink() && location.reload());
    ask<Standing>("standing").then(
      ({ report }) => setStanding(report),
      () => setFault("stopped"),
    );
  }, []);
  const onOpen = (now: Standing) => {
    if (invitationInLink()) history.replaceState(null, "", location.pathname);
    setStanding(now);
    setCardDue(now.is_code_due);
    setOpen(true);
  };

  if (!fault && isOpen && !isCardDue) return <OpenWallet news={<News newer={newer} />} safety={<ThisBrowser />} />;
  return (
    <Frame>
      {fault ? (
        <Page title={say("not_open")} lead={say(fault)}>
          {fault === "damaged" ? <Forget /> : <Button onPress={() => location.reload()}>{say("open_here")}</Button>}
        </Page>
      ) : !standing ? (
        <Loading />
      ) : isOpen && standing.is_code_due ? (
        <FirstCode onWritten={setStanding} />
      ) : isOpen ? (
        <FirstCard onDone={() => setCardDue(false)} />
      ) : (
        <Entrance standing={standing} invited={invitationInLink()} onOpen={onOpen} />
      )}
    </Frame>
  );
}

runInBrowser(wallet);
void loadTexts().then(() => {
  const again = draw(Wallet);
  onLanguage(() => void loadTexts().then(again));
});
