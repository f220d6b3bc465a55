// What a patient reads when reporting an error, or adding a document.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  report_error: ["Report an error", "申请纠错"],
  report_lead: [
    "Staff at {hospital} will read this and answer here. Until then, every doctor who reads this record sees your report. The record stays as it is until a doctor corrects it.",
    "{hospital}的工作人员会查看并在此答复。答复之前，查看这份病历的医生都能看到您写的内容。医生更正之前，病历内容保持不变。",
  ],
  report_urgent: [
    "If the error could harm you, such as a wrong medicine or allergy, also call the hospital today.",
    "如果错误可能危及您的安全（如用药或过敏信息有误），请今天就致电医院。",
  ],
  what_is_wrong: ["What is wrong?", "哪里有误？"],
  what_is_wrong_hint: ["Say what the record should say instead.", "请写明正确的内容。"],
  send_report: ["Send the report", "提交申请"],
  you_reported: ["You reported an error on {date}", "您于 {date} 申请纠错"],
  hospital_answered: ["{hospital} answered on {date}:", "{hospital}于 {date} 答复："],
  report_off_chart: [
    "Doctors no longer see this report. If the record is still wrong, tell your doctor.",
    "医生将不再看到这条纠错申请。如病历仍有误，请告知医生。",
  ],
  report_answered: ["Your error report was answered", "您的纠错申请已有答复"],
  you_wrote: ["About {title}, you wrote:", "关于“{title}”，您写道："],
  answer_read: ["Mark as read", "标为已读"],

  add_document: ["Add photos or records", "添加照片或病历"],
  add_document_lead: [
    "Add a photo, a letter, or records that you exported from a patient portal or Apple Health. Doctors see that it came from you.",
    "可添加照片、检查单，或从其他医院、Apple“健康”导出的病历。医生会看到这是您本人提供的。",
  ],
  document_file: ["Photo, PDF or export", "照片、PDF 或导出文件"],
  document_file_hint: [
    "Up to 25 MB; a ZIP may be larger. Fitness data and a photo's location are left out. PDFs and records stay as they are.",
    "最大 25 MB，ZIP 可以更大。健身数据和照片的拍摄位置不会上传；PDF 和病历按原样保存。",
  ],
  document_hide: ["Hide it in emergencies", "急救时隐藏"],
  document_hide_hint: [
    "An export may repeat what you have hidden. If you hide it, emergency doctors also miss its allergies and medicines.",
    "导出的病历可能含有您已隐藏的内容。隐藏后，急救医生也看不到其中的过敏和用药信息。",
  ],
  document_failed: ["Could not add “{title}”", "未能添加“{title}”"],
  export_other_name: ["These records are mine, under another name", "这些是我本人的病历，只是姓名不同"],
  export_damaged: [
    "This ZIP is damaged or has a password. Export it again, or unpack it and add its files.",
    "此 ZIP 已损坏或设有密码。请重新导出，或解压后逐个添加。",
  ],
  export_offline: ["Nothing was added. Check your connection, reload the app and try again.", "未能添加。请检查网络，重新打开应用后再试。"],
  export_open: ["See {@my} records", "查看{@我}的病历"],
  document_preview: ["The photo that you chose", "您选择的照片"],
  document_title: ["What is it?", "资料名称"],
  document_title_hint: ["For example: Discharge letter, knee operation", "例如：膝关节手术出院小结"],
  document_date: ["Date of the document", "资料日期"],
  document_hospital: ["Store it at", "保管医院"],
  document_who_sees: [
    "No doctor is told about it. Like {@your} other records, it can be read if you share it, or in an emergency.",
    "添加后不会通知医生。与其他病历一样，只有经您授权或在紧急情况下才能查看。",
  ],
  document_send: ["Add to {@my} records", "添加到{@我}的病历"],
  document_converted: [
    "The photo was converted to a JPEG. Please check that it is easy to read.",
    "照片已转换为 JPEG，请确认内容清晰可读。",
  ],
  document_heic: [
    "This browser cannot read HEIC photos. Save the photo as a JPEG, or take a screenshot of it, and add that.",
    "此浏览器无法读取 HEIC 照片。请将照片另存为 JPEG，或截图后再添加。",
  ],
  document_open: ["Open it", "查看"],
  document_another: ["Add another", "继续添加"],
  document_no_hospital: ["Add a hospital under Account first.", "请先在“账户”中添加医院。"],
  withdraw_document: ["Withdraw this document", "撤回这份资料"],
  withdraw_document_why: [
    "{hospital} will erase it for good, and doctors can no longer open it here. They keep anything that they have printed or saved.",
    "{hospital}将永久删除这份资料，医生也无法再通过本系统查看。医生已打印或另存的内容无法收回。",
  ],
  withdraw_and_erase: ["Withdraw and erase", "撤回并删除"],
});
