// What Home says of imported history, and of a consent from an earlier release.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  offer_history: [
    "{hospital} has added {n} older {n|record|records}. Until you answer, the reader sees that part of {@your} history is missing.",
    "{hospital}补录了 {n} 份既往病历。在您答复之前，对方会看到部分病史缺失的提示。",
  ],
  renew_title: ["Renew your consent for {doctor}?", "是否更新给{doctor}的授权？"],
  renew_why: [
    "A new consent can also bring new letters, reports and imported allergies, or else marks what may be outdated. Your present one does not.",
    "新的授权可以带上今后的文书、报告和补录的过敏记录，或标出可能已过时的内容。您现有的授权做不到这些。",
  ],
});
