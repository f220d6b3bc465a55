// What the pages ask a hospital's desk for, and what it reports (docs/commands.md).
import { client } from "../api.ts";
import type { HospitalOperations } from "../api_types.ts";
import { reports } from "../live.ts";

export type Doctor = {
  doctor: string;
  name: string;
  expires: number;
  devices: number[]; // his computers, by number
  revoked: boolean;
  revoked_until?: number;
  state: "in_force" | "expired" | "revoked";
};

type DeskOperations = HospitalOperations & { doctors: { report: { doctors: Doctor[] } }; hire: { report: { licence: string } } };

export const call = client<DeskOperations>("hospital");
export const useReport = reports<DeskOperations>("hospital");
