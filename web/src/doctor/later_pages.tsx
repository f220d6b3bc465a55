// The pages that neither a chart nor an emergency needs. They have a script of their own.
export { Agent } from "./agent.tsx";
export { Ask } from "./ask.tsx";
export { HeldRecords, HoldHints } from "./held.tsx";
export { Write } from "./write.tsx";
