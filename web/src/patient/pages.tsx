// The patient's five tabs.
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { Loading, Shell } from "../parts/index.ts";
import { type Path, usePath } from "../route.ts";
import { say } from "../words/patient.ts";
import type { AccountExtras } from "./account.tsx";
import { HelpLink } from "./help_dialog.tsx";
import { HomePage, useWaiting } from "./home.tsx";
import { LoadingNotice } from "./loading_notice.tsx";
import { ReplacedNotice } from "./orders.tsx";
import { useEarlierName, useOwnName } from "./own_name.tsx";
import { AfterReleaseWarning } from "./release_warning.tsx";

export type LaterPages = typeof import("./later_pages.tsx");

interface Input {
  later?: LaterPages; // once they have loaded
  news?: ComponentChildren; // above every page
  account?: AccountExtras;
  switcher?: ComponentChildren; // in the header, in place of the name
}

// No warning may keep a patient from stopping a consent or showing a card.
const withoutRecords = new Set(["sharing", "sharing/card", "emergency", "emergency/finger"]);

// Keeps bookmarks of earlier releases working.
export function currentPath(path: Path): Path {
  const [first, second] = path;
  if (first === "accesses" || first === "help") return ["home"];
  if (first === "safety") return ["account", "recovery"];
  if (first === "records") return second === "summary" ? ["health", "summary"] : ["health", ...path];
  return path;
}

const tabs = ["home", "health", "sharing", "emergency", "account"] as const;

export function useTab() {
  const [first] = currentPath(usePath());
  return tabs.find((one) => one === first) ?? "home";
}

export function PatientPages({ later, news, switcher, account = {} }: Input) {
  useEarlierName();
  const title = say(useTab());
  useEffect(() => {
    document.title = `${title} · Caduceus`;
  }, [title]);
  const page = (tab: Exclude<(typeof tabs)[number], "home">) => (rest: Path) => (later ? later[tab](rest, account) : <Loading />);
  const records = (tab: "health" | "sharing" | "emergency") => (rest: Path) =>
    withoutRecords.has([tab, ...rest].join("/")) ? (
      page(tab)(rest)
    ) : (
      <AfterReleaseWarning title={say(tab)}>{page(tab)(rest)}</AfterReleaseWarning>
    );
  return (
    <Shell
      who={useOwnName()}
      switcher={switcher}
      help={<HelpLink />}
      news={
        <>
          {news}
          <ReplacedNotice />
          {later && <later.OutdatedNotice />}
          <LoadingNotice />
        </>
      }
      redirect={currentPath}
      places={[
        { path: "home", label: say("home"), icon: "home", waiting: useWaiting(), page: () => <HomePage /> },
        { path: "health", label: say("health"), icon: "heart", page: records("health") },
        { path: "sharing", label: say("sharing"), icon: "people", page: records("sharing") },
        { path: "emergency", label: say("emergency"), icon: "emergency", page: records("emergency") },
        { path: "account", label: say("account"), icon: "person", page: page("account") },
      ]}
    />
  );
}
