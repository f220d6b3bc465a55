// What the pages ask a hospital's desk for, and what it reports (docs/reference/commands.md).
import { client } from "../api.ts";
import type { HospitalOperations } from "../api_types.ts";
import { reports } from "../live.ts";

export const call = client<HospitalOperations>("hospital");
export const useReport = reports<HospitalOperations>("hospital");
