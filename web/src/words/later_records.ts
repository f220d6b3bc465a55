// Every patient reads these, whether or not a hospital holds anything back.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  later: ["Your hospital may release some results later.", "医院可能会稍后才发布部分结果。"],
  confidential: [
    "Confidential records of patients under 18 may be kept out of this app, with their medicines and allergies. The patient can ask the front desk for them, also as an adult.",
    "未满 18 岁患者的保密病历（包括其中的用药和过敏）可能不会出现在本应用中。患者本人可向医院服务台申请，成年后也可以。",
  ],
  released: ["Before you read on", "查看之前请留意"],
  released_why: [
    "You have {n} {n|record|records} that {hospitals} held back at first. Hospitals often do this so that a doctor can explain a result, and that may not have happened yet.",
    "{hospitals}有 {n} 份病历曾暂缓发送，现已送达。医院这样做通常是为了先由医生向您解释，但医生可能还没有联系您。",
  ],
  released_choice: [
    "You can read on now, or ask your doctor first. If nobody has talked to you, please contact the hospital either way.",
    "您可以现在查看，也可以先咨询医生。如果还没有人和您谈过，无论是否查看，都请联系医院。",
  ],
  was_held: ["Held back at first", "曾暂缓发送"],
  show_anyway: ["Show {@my} records", "显示{@我}的病历"],
  history_ends: ["Only the patient sees who has read the records from {day} on.", "自 {day}起的访问记录仅向患者本人显示。"],
  unconfirmed: ["Confirm that this account is yours", "请确认账户由您本人持有"],
  unconfirmed_how: [
    "Show your ID at {hospitals}, and scan the front desk's code. Until then, any confidential records from your childhood are missing here.",
    "请到{hospitals}出示证件，并扫描服务台的二维码。在此之前，这里不会显示您未成年时的保密病历（如有）。",
  ],
  unconfirmed_shared: [
    "If anyone else can still open this account, first sign out all other devices under Account.",
    "如果他人仍能打开此账户，请先在“账户”中停用其他所有设备。",
  ],
});
