// The public page that opens a SMART Health Link.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  title: ["Patient summary", "患者摘要"],
  lead: ["A patient has shared a summary with you. You need no account.", "一位患者与您共享了健康摘要，无需账户即可查看。"],
  recipient: ["Your name and practice", "您的姓名和单位"],
  recipient_hint: ["The patient will see this.", "患者会看到这项信息。"],
  passcode: ["Passcode", "访问码"],
  passcode_hint: ["The patient gives you these 6 digits.", "6 位数字，请向患者索取。"],
  open: ["Open the summary", "打开摘要"],
  save: ["Save as a file (IPS)", "保存为文件（IPS）"],
  made: ["A copy made on {time}", "生成于 {time} 的副本"],
  age: ["This copy is {n} {n|day|days} old ({time})", "此副本生成于 {n} 天前（{time}）"],
  newer: [
    "The hospital has newer records that are not shown here. Medicines or allergies may have changed: ask the patient for a new link.",
    "医院已有更新的病历，未包含在本摘要中。用药或过敏信息可能已改变，请向患者索取新链接。",
  ],
  untranslated: ["The summary is in the language of the patient's app.", "摘要使用患者应用所设的语言。"],
  unverified: [
    "This comes from the patient's own app, and the hospital has not checked it. Confirm the patient's identity and current medicines.",
    "本摘要来自患者本人的应用，未经医院核实。请核对患者身份和当前用药。",
  ],
  no_link: [
    "This link is incomplete, or belongs to another site. Scan the code again, or ask the patient to send the whole link.",
    "链接不完整，或不属于本网站。请重新扫码，或请患者发送完整的链接。",
  ],
  wrong: ["The passcode is wrong. You have {n} more {n|attempt|attempts}.", "访问码不正确，还可以再试 {n} 次。"],
  ended: [
    "This link has expired, is paused, or was stopped or locked. Ask the patient or their hospital.",
    "链接已过期、暂停、停用或锁定，请联系患者或其就诊医院。",
  ],
  unavailable: [
    "The hospital cannot be reached. Try again shortly, or ask the patient to show the summary on their phone.",
    "暂时无法连接医院。请稍后再试，或请患者在手机上出示摘要。",
  ],
  unreadable: ["The summary could not be read. Ask the patient for a new link.", "无法读取摘要，请向患者索取新链接。"],
});
