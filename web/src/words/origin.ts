// Where a record came from, if no doctor wrote it.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  patient: ["Provided by the patient", "患者提供"],
  system: ["Sent by the hospital's system", "由医院信息系统发送"],
  system_caution: [
    "A system can file a record under the wrong patient, even if the name looks right. If this one does not fit, ask the hospital.",
    "信息系统可能把病历错归到他人名下，即使姓名显示无误。如内容与实际情况不符，请向医院核实。",
  ],
  patient_caution: [
    "The patient chose this file, its title and its date. No clinician has checked them.",
    "此文件及其名称、日期均由患者自行提供，未经医务人员核实。",
  ],
});
