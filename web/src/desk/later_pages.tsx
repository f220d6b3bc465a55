// The console's pages that Today does not need. They have a script of their own.
export { HandOver, InviteDoctor, InvitePatient, InviteRegistered } from "./admission.tsx";
export { Doctors } from "./doctors.tsx";
export { TakeFinger } from "./finger.tsx";
export { BirthDateNotice, BirthDatesNeeded, WaitingResults } from "./held.tsx";
export { Members } from "./members.tsx";
export { MissingCare } from "./missing_care.tsx";
export { CardsNeeded, EnrolOnPaper, MakePaperCard, PaperSheetPage, PaperStatus } from "./paper.tsx";
export { UnconfirmedNotice, UnconfirmedPatients } from "./unconfirmed.tsx";
