// What the patient's app says about a hospital's staff, their pending orders, and records under earlier keys.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  order_readmission: ["{hospital} was asked to move {@your} records to another phone", "有人向{hospital}申请把{@您}的病历转到另一部手机"],
  order_erasure: ["{hospital} was asked to erase one of {@your} records", "有人向{hospital}申请删除{@您}的一份病历"],
  order_other: ["{hospital} was asked to make a change that affects you", "有人向{hospital}申请了一项与您有关的变更"],
  entered_by: ["Entered by {name} · {time}", "经办人：{name} · {time}"],
  is_hidden: ["Doctors cannot read this record now, even in an emergency.", "目前医生无法查看这份病历，急救时也不能。"],
  needs_approval: ["It goes ahead only if a second member of staff approves it.", "须经另一位工作人员批准才会执行。"],
  is_approved: ["The hospital has approved it. To stop it, contact the hospital now.", "医院已批准。如要阻止，请立即联系医院。"],
  final_on: ["It can be undone until {time}.", "{time} 之前仍可撤销。"],
  if_yours: ["If you asked for this, you need not do anything.", "如果是您本人申请的，则无需操作。"],
  object: ["I object", "我不同意"],
  objected: ["The hospital has your objection", "医院已收到您的异议"],
  outcomes: ["What became of the requests at {hospital}", "{hospital}各项申请的处理结果"],
  objected_next: [
    "Staff can still go ahead, so please also call and ask for the privacy officer.",
    "工作人员仍可能执行此变更，请同时致电医院，联系隐私专员。",
  ],
  unchecked: [
    "{hospital} has told you of a requested change, but cannot be reached. If you did not ask for a change, call the hospital.",
    "{hospital}通知了您一项变更申请，但目前无法连接该院。如果不是您本人申请的，请致电医院。",
  ],

  staff_at: ["What staff at {hospital} did", "{hospital}工作人员的操作"],
  show_views: ["Also show what they looked at", "同时显示查看记录"],
  no_activity: ["Nothing has been logged.", "暂无记录。"],

  replaced: [
    "{hospital} no longer accepts this app: {@your} records were moved to another one",
    "{hospital}已停用本应用：{@您}的病历已转入另一个应用",
  ],
  replaced_next: [
    "What you see here is out of date, and {@your} emergency card may not work. If you did not ask for this, call the hospital now and ask for the privacy officer.",
    "这里显示的内容已不再更新，急救卡也可能失效。如果不是您本人申请的，请立即致电医院，联系隐私专员。",
  ],
  no_new_card: ["This app has no emergency card yet", "本应用还没有急救卡"],
  not_moved: ["{@Your} records at {hospitals} have not moved to this app yet", "{@您}在{hospitals}的病历尚未转入本应用"],
  old_id: ["If the front desk cannot find {@your} name, show your old id", "如果服务台查不到{@您}的姓名，请出示旧编号"],
  not_moved_next: [
    "They are missing here, and so is the list of who read them. A new emergency card does not open them. Take your identity document to the front desk there, and ask for a code.",
    "这里还看不到这些病历及其访问记录，新的急救卡也无法打开它们。请携带证件到相应医院的服务台领取邀请码。",
  ],
  unconfirmed: [
    "If you were a patient at {hospitals}, {@your} earlier records and who read them may be missing here. The app keeps checking.",
    "如果您曾在{hospitals}就诊，这里可能缺少此前的病历及其访问记录。应用会继续核对。",
  ],
  old_in_force: [
    "Your old phone and card may still work at other hospitals. To stop that, ask for a code at the hospital where you first signed up.",
    "您的旧手机和旧急救卡在其他医院可能仍然有效。如要停用，请到最初为您开通的医院领取邀请码。",
  ],
  new_card: [
    "Make a new emergency card. Until you do, an old one may still show titles, and open records that have not moved to this app.",
    "请制作新的急救卡。在此之前，旧卡仍可能显示病历标题，并打开尚未转入本应用的病历。",
  ],
});
