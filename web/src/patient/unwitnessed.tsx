// Says that a hospital's restore could undo the patient's choices, for as long as that is so.
import { Notice } from "../parts/index.ts";
import { say } from "../words/leaving.ts";
import { useReport } from "./operations.ts";

export function UnwitnessedChoices({ isUndo = false }: { isUndo?: boolean }) {
  if (!useReport("status", { offline: true }).report?.unwitnessed_choices) return null;
  return <Notice>{say(isUndo ? "unwitnessed_undo" : "unwitnessed")}</Notice>;
}
