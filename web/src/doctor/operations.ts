// What the pages ask a doctor's agent for. The types are generated: api_types.ts.
import { client } from "../api.ts";
import type { DoctorOperations } from "../api_types.ts";
import { reports } from "../live.ts";

// A patient: by the card that was just handed over, or as one whose card the agent was shown before.
export type Who = { patient: string } | { known: string };

export const call = client<DoctorOperations>("doctor");
export const useReport = reports<DoctorOperations>("doctor");
