// Asks a hospital whom its front desk's code is for. It needs no keys, and does not spend the code.
import type { InvitationPreview } from "../api_types.ts";
import { ask } from "./program.ts";

export async function peekInvitation(code: string): Promise<InvitationPreview> {
  return (await ask<InvitationPreview>("peek", code)).report;
}
