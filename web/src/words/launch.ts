// What doctors read when they look for a patient by medical record number, or come from the EHR.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  searching: ["Finding the patient", "正在查找患者"],
  not_searched: ["The patient could not be looked up", "未能查找该患者"],
  in_ehr: ["In the EHR", "电子病历系统中"],
  in_register: ["In Caduceus", "Caduceus 中"],
  number: ["Medical record number", "病历号"],
  nothing_known: [
    "No records are shown. This does not mean that the patient has no allergies or medicines.",
    "此处未显示任何病历，但这并不表示患者没有过敏或用药。",
  ],

  not_joined: ["This patient has not joined here", "该患者尚未在本院加入"],
  check_number: ["Check the number first, with its capital letters and leading zeros.", "请先核对病历号，注意大小写和开头的零。"],
  not_joined_next: [
    "Ask the front desk to invite the patient under this medical record number. A patient who uses Caduceus at another hospital can show you their check-in code now.",
    "请让服务台用此病历号邀请患者。如患者已在其他医院使用 Caduceus，可请其现在出示就诊码。",
  ],
  unknown_system: ["This record number is not recognised", "无法识别该病历号"],
  unknown_system_next: [
    "Ask your IT service to declare the hospital's record numbers in Caduceus. Until then, use the patient's check-in code.",
    "请联系信息科在 Caduceus 中登记本院的病历号体系。在此之前，请使用患者的就诊码。",
  ],
  no_birth_date: ["The EHR has no date of birth", "电子病历系统中没有出生日期"],
  no_birth_date_next: [
    "Without it, Caduceus cannot check that it has the right patient. Have it recorded and open the chart again, or use the patient's check-in code.",
    "没有出生日期，Caduceus 无法核对患者身份。请补录后重新打开，或使用患者的就诊码。",
  ],
  other_birth_date: ["The date of birth differs", "出生日期不一致"],
  other_name: ["The name differs", "姓名不一致"],
  other_number: ["The record numbers do not fit one patient", "这些病历号不属于同一位患者"],
  conflict_next: [
    "This may be another person, so the chart stays closed. Ask the front desk to check the entry, or use the patient's check-in code.",
    "这可能是另一个人，因此未打开病历。请让服务台核对登记信息，或使用患者的就诊码。",
  ],
  other_spelling: ["Is this the same patient?", "这是同一位患者吗？"],
  other_spelling_next: [
    "The record number and the date of birth agree, but the names differ or the EHR gave none. Twins share a date of birth.",
    "病历号和出生日期一致，但姓名不同或电子病历系统未提供姓名。请注意双胞胎的出生日期相同。",
  ],
  same_patient: ["Yes, open the chart", "是，打开病历"],
  not_shared: ["This patient has not shared any records", "该患者尚未共享病历"],
  not_shared_next: [
    "To ask for consent, scan the check-in code under “Sharing” in the patient's app. The patient can also share with your care team there, and the chart then opens here.",
    "如需请求授权，请扫描患者应用“共享”页面上的就诊码。患者也可在该页面向您的诊疗团队共享，之后病历会在此打开。",
  ],

  from_ehr: ["Open a chart from the EHR", "请从电子病历系统打开病历"],
  to_portal: ["Open the staff portal", "打开员工门户"],
  needs_passphrase: ["This needs your passphrase", "此操作需要口令"],
  needs_passphrase_why: [
    "Here you can read and ask for consent. To write, to use emergency access or to change settings, sign in with your passphrase.",
    "在此可以查看病历和请求授权。如需书写病历、紧急访问或更改设置，请使用口令登录。",
  ],
  sign_in: ["Sign in with your passphrase", "使用口令登录"],
  sign_in_window: ["Continue in a new window", "在新窗口中继续"],
});
