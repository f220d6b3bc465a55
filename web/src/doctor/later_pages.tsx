// The pages that neither the Summary nor an emergency needs. They have a script of their own.
export { Agent, Pin } from "./agent.tsx";
export { Ask } from "./ask.tsx";
export { AboutCharts } from "./chart/about.tsx";
export { Results } from "./chart/results.tsx";
export { Sources } from "./chart/source.tsx";
export { WholeChart } from "./chart/whole.tsx";
export { HeldRecords, HoldHints } from "./held.tsx";
export { FindPatient, NeedsPassphrase, NoList } from "./launch.tsx";
export { Undelivered } from "./undelivered.tsx";
export { Write } from "./write.tsx";
