// What clerks read about medical record numbers.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  record_number: ["Medical record number", "病历号"],
  record_numbers: ["Medical record numbers", "病历号"],
  number_hint: [
    "Copy it exactly, with any leading zeros. Records sent under this number go to this patient.",
    "请准确填写，保留开头的 0。此病历号下的病历都将发给该患者。",
  ],
  system: ["Numbering system", "标识体系"],
  no_number: [
    "None yet. The hospital's systems need one to send records to this patient.",
    "尚未绑定。绑定后，医院的系统才能向该患者发送病历。",
  ],
  add_number: ["Add a number", "绑定病历号"],
  remove: ["Remove", "解绑"],
  remove_number: ["Remove {number}?", "解绑 {number}？"],
  remove_why: [
    "Records sent under this number will no longer reach this patient. Earlier records stay: if the number was wrong, check them.",
    "此病历号下的新病历将不再发给该患者。已有病历保留：如果此前绑定有误，请逐一核对。",
  ],
  merged: ["merged into another number", "已并入其他病历号"],
  reserved: ["applies once the invitation is used", "邀请使用后生效"],
  refused_merges: ["Merges to check", "待核对的患者合并"],
  refused_why: [
    "The hospital's system merged these numbers, but nothing was changed here. Check who the patients are, and correct their entries.",
    "医院的系统合并了这些病历号，但此处未作更改。请核实患者身份，并更正登记信息。",
  ],
  dismiss: ["Mark as checked", "标为已核对"],
});
