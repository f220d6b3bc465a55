// What a patient's page says of receipts.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  save: ["Save a receipt", "保存凭证"],
  save_why: [
    "A receipt is a file with this record in it. Whoever you give it to can check that nobody changed the record, without an account and without asking the hospital.",
    "凭证是包含这份病历的文件。您把它交给谁，谁就能核对病历未被改动，无需账户，也无需询问医院。",
  ],
  saved: ["Saved. Anyone can check it on a hospital's public Caduceus page.", "已保存。任何人都可在医院的 Caduceus 公开页面核对。"],
  check: ["Check a saved file", "核对已保存的文件"],
  check_this: ["Check this receipt", "核对这份凭证"],
  saved_open: [
    "Saved, but the hospitals have not confirmed the record yet. Save another one in some minutes: that one counts for ever.",
    "已保存，但医院尚未确认这份病历。请几分钟后再保存一份，届时长期有效。",
  ],
});
