// What a patient reads while choosing records to share, and about what was shared.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  who_asks: ["Doctor", "医生"],
  doctor_at: ["{doctor}, {hospital}", "{hospital} 的 {doctor}"],
  passed_by: ["Passed on by", "转交人"],
  everywhere: ["{scope}, from all your hospitals", "您在所有医院的{scope}"],
  records_at: ["records at {hospital}", "{hospital} 的病历"],
  suggested: [
    "The records that fit are selected for you. Each is shared whole. The doctor is not told what you leave out, but may notice that something is missing.",
    "已为您勾选符合请求的病历，每份病历均整份共享。未勾选的内容不会告知医生，但医生可能察觉有所缺失。",
  ],
  none_suggested: [
    "Select the records that you want to share. The doctor is not told what you leave out.",
    "请勾选您愿意共享的病历。未勾选的内容不会告知医生。",
  ],
  find: ["Search these records", "搜索这些病历"],
  discloses: ["The doctor will learn of these conditions", "医生将得知以下健康问题"],
  discloses_hint: [
    "Untick one to leave out the records that name it. A letter, other words for it, or a medicine may still reveal it.",
    "取消勾选即不共享写有该问题的病历，但医生仍可能从文书、其他叫法或用药中得知。",
  ],
  shares_a_record: [
    "The records that name {name} also name a condition that you unticked, so they stay out.",
    "写有{name}的病历还写有您已取消勾选的问题，因此仍不共享。",
  ],
  dangers_left_out: [
    "You are leaving out an allergy, a warning or a medicine: {names}. Without it, you may be given a treatment that harms you.",
    "您未共享以下过敏、警示或用药：{names}。医生不知情时，可能采用对您有害的治疗。",
  ],
  find_hint: ["The text of letters and notes is not searched.", "不检索文书和备注的正文。"],
  preview: ["Open", "查看"],
  all_shown: ["Select all ({n})", "全选（{n} 份）"],
  own_choice: ["Only if you choose them: {n} of {all} chosen", "须由您主动选择：已选 {n}/{all}"],
  outdated: ["The doctor would see outdated information", "医生会看到过时的信息"],
  outdated_why: [
    "These records stop, correct or contradict something in the ones you chose. Without them, the doctor may think, for example, that you still take a medicine.",
    "以下病历停用、更正或否定了您所选病历中的内容。缺少它们，医生可能误判，例如以为您仍在服用某种药物。",
  ],
  at_other_hospital: ["A record at {hospital}, which this request does not cover.", "{hospital} 的一份病历，不在本次请求范围内。"],
  add_updates: ["Share these too", "一并共享"],
  without_updates: ["I understand, share without them", "我已了解，不共享这些病历"],
  decide_updates: [
    "Share the records in the warning too, or confirm that you want to leave them out.",
    "请一并共享提示中的病历，或确认不共享。",
  ],
  terms: ["For {duration}, {n} {n|time|times} (change)", "有效期 {duration}，可查看 {n} 次（更改）"],
  as_asked: ["{duration}, as asked", "{duration}（按医生请求）"],
  shared: ["You shared {n} {n|record|records} with {doctor}", "您已向 {doctor} 共享 {n} 份病历"],
  from_hospitals: ["From {hospitals}", "来自 {hospitals}"],
  keeps_copies: [
    "{doctor} can still read the copies, until your consent ends or you take it back.",
    "在授权到期或被您收回之前，{doctor} 仍可查看已调取的副本。",
  ],
  has_left: ["{doctor} has left their hospital, and can no longer fetch these records.", "{doctor} 已离职，无法再调取这些病历。"],
});
