// The console's rarely used pages. They have a script of their own.
export { Doctors } from "./doctors.tsx";
export { TakeFinger } from "./finger.tsx";
export { Members } from "./members.tsx";
export { CardsNeeded, EnrolOnPaper, MakePaperCard, PaperSheetPage, PaperStatus } from "./paper.tsx";
