// What clerks read about records that the hospital's systems have to send again.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  list: ["Records to send again", "需要补发的病历"],
  why: [
    "This hospital may have treated these patients without adding the records to their accounts. Until that is done, their charts say that records may be missing. Ask your IT staff to import the records, or to send them again.",
    "本院可能诊治过这些患者，但相关病历未存入其账户。补发之前，医生会一直看到缺失提示。请联系信息科导入或重新发送这些病历。",
  ],
  unnamed: [
    "This patient added the hospital in their app, so it has no name for them. Ask your privacy officer which doctor used emergency access at {time}, and ask that doctor who it was. Then enter the name and record number on the patient's page, so that the records can be sent.",
    "该患者是在自己的应用中添加本院的，因此本院没有其姓名。请向隐私专员查询 {time} 由哪位医生发起了紧急访问，再向该医生确认患者身份。然后在患者页面登记姓名和病历号，病历才能补发。",
  ],
  none: ["No records have to be sent again.", "没有需要补发的病历。"],
  period: ["Period", "时间段"],
  from_until: ["{from} to {until}", "{from}至{until}"],
  after_emergency: ["Emergency access before the patient added this hospital", "患者添加本院之前有过紧急访问"],
  after_merge: ["Another medical record number was merged into the patient's", "另一个病历号已并入该患者的病历号"],
  needs_number: [
    "No medical record number. Enter it on the patient's page, or give the patient an invitation that has it.",
    "没有病历号。请在患者页面登记，或向患者提供带有病历号的邀请码。",
  ],
  lacked_number: ["The medical record number was entered later", "病历号是后来补登的"],
  settle: ["Mark as sent again", "标为已补发"],
  settle_named: ["Have the records of {name} been sent again?", "{name}的病历是否已补发？"],
  settle_why: [
    "Confirm only if all records from {from} to {until} were sent again, or if there are none. Doctors will no longer be warned that allergies or medicines from that time may be missing.",
    "仅当{from}至{until}的病历已全部补发，或该时段没有病历时，才可确认。确认后，医生将不再看到该时段的过敏或用药信息可能缺失的提示。",
  ],
  confirm: ["Confirm", "确认"],
});
