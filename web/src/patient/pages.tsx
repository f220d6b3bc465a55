// The patient's pages.
import type { ComponentChildren } from "preact";
import { Shell } from "../parts/index.ts";
import { say } from "../words/patient.ts";
import { AccessesPage } from "./accesses.tsx";
import { useReport } from "./operations.ts";
import { useOwnName } from "./own_name.tsx";

export type LaterPages = typeof import("./later_pages.tsx");

interface Input {
  later: LaterPages;
  news?: ComponentChildren; // stands above every page
  safety?: ComponentChildren; // is one more card of that page
}

export function PatientPages({ later, news, safety }: Input) {
  const waiting = useReport("requests", { offline: true }).report?.requests.length;
  return (
    <Shell
      who={useOwnName()}
      news={news}
      places={[
        { path: "accesses", label: say("accesses"), icon: "eye", waiting, page: () => <AccessesPage /> },
        { path: "records", label: say("records"), icon: "records", page: later.records },
        { path: "sharing", label: say("sharing"), icon: "share", page: later.sharing },
        { path: "emergency", label: say("emergency"), icon: "emergency", page: later.emergency },
        { path: "safety", label: say("safety"), icon: "safety", page: () => later.safety(safety) },
      ]}
    />
  );
}
