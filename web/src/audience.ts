// Says whether a patient or a member of staff reads this app.
import { inBrowser } from "./api.ts";

let isPatientsApp = false;
export function speakToPatient(): void {
  isPatientsApp = true;
}
export const isForPatient = () => isPatientsApp || !!inBrowser;
