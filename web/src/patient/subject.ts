// The texts are written for a patient who reads about themselves. For a representative, what belongs to the patient gets the
// patient's name: "Add to my records" becomes "Add to Leo's records". The phone, the password and the recovery code stay "yours".
import { subject } from "../words/table.ts";
import type { Status } from "./operations.ts";

const english =
  /\b(?:your|my)(?= (?:(?:medical|shared|urgent|other|earlier|emergency|check-in|new|newest|old) )?(?:records|allergies|medicines|summary|history|card|check-in code|finger|name|identity number|account|hospital))/gi;
const chinese =
  /[您我](?=(?:在[^，。、；]{1,12}?)?的(?:全部|所有|各家|一份|新|旧)?(?:病历|过敏|用药|摘要|急救|卡|就诊码|指纹|手指|姓名|账户|医院))/g;

// Call it before drawing. `formerName` serves while new keys have no name yet.
export function speakOf(status: Status | undefined, formerName = ""): void {
  const name = status?.representative ? status.name || formerName : "";
  subject.name = name;
  subject.reword = (text) => (name ? text.replace(english, "{whose}'s").replace(chinese, "{whose}") : text);
}
