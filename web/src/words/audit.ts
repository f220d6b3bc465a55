// What the admin console says about emergencies, their review and the audit log.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  // Filters.
  period: ["Period", "时段"],
  this_month: ["This month", "本月"],
  last_month: ["Last month", "上月"],
  any_time: ["Any time", "不限"],
  chosen_days: ["Choose days", "指定日期"],
  first_day: ["First day", "开始日期"],
  last_day: ["Last day", "结束日期"],
  all: ["All", "全部"],
  choose_patient: ["{n} found. Choose one:", "找到 {n} 位，请选择："],
  no_match: ["Nothing matches these filters.", "没有符合条件的记录。"],

  // The log.
  time: ["Time", "时间"],
  kind: ["Kind", "类型"],
  by_others: ["All access by others", "他人的全部访问"],
  consented: ["With consent", "经患者同意"],
  emergency: ["Any emergency access", "全部急救访问"],
  looked_up: ["Patient search", "急救查找患者"],
  opened: ["Unlock request", "急救解锁请求"],
  read: ["Emergency read", "急救查看病历"],
  handed_over: ["Handed over", "移交其他医院"],
  sent_to_patient: ["Sent to the patient", "发送给患者本人"],
  listed: ["List of shared records", "查看已授权病历列表"],
  authored: ["Read by the author", "书写者查看"],
  nobody_found: ["Nobody found", "未找到患者"],
  export: ["Export CSV", "导出 CSV"],

  // Emergencies.
  emergencies: ["Emergencies", "急救访问"],
  emergencies_why: [
    "Access without consent, to this hospital's records or by its doctors.",
    "未经患者同意的访问：涉及本院病历，或由本院医生发起。",
  ],
  emergency_count: ["{n} {n|emergency|emergencies}", "共 {n} 次急救访问"],
  older_unsearched: ["Older entries were not searched yet.", "尚未查找更早的记录。"],
  counts_of_page: ["This list has several pages. The counts cover only this page.", "此列表有多页，统计数字仅包含本页。"],
  by_doctor: ["By doctor", "按医生统计"],
  state: ["Status", "状态"],
  open: ["Still open", "未办结"],
  unreviewed: ["Not reviewed", "待审核"],
  justified: ["Justified", "合理"],
  investigate: ["To be looked into", "需调查"],
  disputed: ["Disputed", "有异议"],
  disputed_why: [
    "This access was disputed. The patient's words go to the doctor's hospital, which answers them.",
    "此次访问已被提出异议。患者的陈述会发送至医生所在医院，由该院答复。",
  ],
  show_newer: ["The doctor has read more: show it", "医生又读取了病历：显示最新情况"],
  officers_justify: ["Only a privacy officer can mark it as justified.", "只有隐私专员才能标记为合理。"],
  new_since: ["New access since the review", "审核后又有新的访问"],
  records_here: ["{n} here", "本院 {n} 份"],
  records_elsewhere: ["{n} elsewhere", "外院 {n} 份"],
  patient_unknown: ["Not known here", "本院不知其身份"],
  only_found: ["according to the search", "据查找结果"],

  // A review.
  review: ["Review", "审核"],
  review_this: ["Review: {doctor}, {time}", "审核：{doctor}，{time}"],
  review_title: ["Review emergency access", "审核急救访问"],
  search_found: ["Patient search: {names}", "查找患者：{names}"],
  opened_elsewhere: ["Search or unlock request, not answered here", "查找或解锁请求，未由本院应答"],
  read_elsewhere: ["Request for {n} {n|record|records}; this hospital released none", "请求查看 {n} 份病历，未由本院提供"],
  grouped_by_time: [
    "Requests to other hospitals do not name the patient here. They are grouped by doctor and time, and may concern another patient: ask the doctor if in doubt.",
    "发往外院的请求不会向本院透露患者身份，仅按医生和时间归入此处，可能涉及其他患者。如有疑问，请向医生核实。",
  ],
  reviewed: ["{verdict}: {name}, {time}", "{verdict}：{name} 审核于 {time}"],
  verdict: ["Your finding", "审核结论"],
  choose_verdict: ["Choose your finding first.", "请先选择审核结论。"],
  note: ["Note", "备注"],
  your_name: ["Your name", "审核人姓名"],
  saved_as: ["The review is saved under your name, {name}.", "审核将以您（{name}）的名义保存。"],
  save_review: ["Save the review", "保存审核"],
});
