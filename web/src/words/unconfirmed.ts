// What the front desk reads about accounts that a parent or former representative may still have.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  list: ["Patients to see in person", "需本人到场确认的患者"],
  one: ["See this patient in person", "请患者本人到场确认"],
  why: [
    "A parent or former representative may still have the account. Until you invite the patient again, the patient cannot use it alone, and any confidential records stay held.",
    "账户可能仍由家长或原代理人持有。重新邀请之前，患者本人无法独立使用账户，保密病历（如有）也暂不发送。",
  ],
  how: [
    "Contact the patient directly, check their ID, and choose “Invite again”. They scan the code with their own phone, even if it has the app already.",
    "请直接联系患者本人，核对证件后选择“重新邀请”。患者用自己的手机扫码，已在使用本应用的也需要扫码。",
  ],
  of_age: ["Has come of age", "已成年"],
  ended: ["Representation has ended", "代管已终止"],
  own_phone: [
    "The code is for the patient's own phone, and nobody else uses the account",
    "邀请码用于患者本人的手机，且没有他人使用该账户",
  ],
  own_phone_why: [
    "It brings confidential records, so ask the patient in private. If a parent has the phone, record them above. If they shared the account, the patient signs out all other devices before you make the code.",
    "该手机将收到保密病历，请单独询问患者。手机如由家长持有，请在上方登记代理人；账户如曾共用，请患者先停用其他所有设备，再生成邀请码。",
  ],
});
