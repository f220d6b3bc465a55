// Keeps emergency cards in the page, since on a phone a call waits while a sync is under way.
import type { EmergencyCardOutput, PatientStatusOutput } from "../api_types.ts";

// Changes with the card. Empty: there is none to show.
export const cardVersion = (status: PatientStatusOutput) =>
  status.locks.includes("card") && !status.card_waits && status.locks_changed ? `${status.identity} ${status.locks_changed}` : "";

export const keptCards = new Map<string, EmergencyCardOutput>(); // by version

export function forgetCards({ identity }: PatientStatusOutput): void {
  for (const version of keptCards.keys()) if (version.startsWith(`${identity} `)) keptCards.delete(version);
}

// `ask` reads the card without the network.
export async function keepCard(version: string, ask: () => Promise<{ report: EmergencyCardOutput }>): Promise<void> {
  const { report } = await ask();
  if (report.card_waits) keptCards.delete(version);
  else keptCards.set(version, report);
}
