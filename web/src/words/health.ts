// The patient's Health tab.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  alerts: ["Important to know", "重要提示"],
  allergies: ["Allergies", "过敏"],
  medicines: ["Medicines", "用药"],
  conditions: ["Conditions", "健康问题"],
  results: ["Test results", "检查结果"],
  vaccinations: ["Vaccinations", "疫苗接种"],
  documents: ["Documents", "文书与图片"],
  other: ["Procedures and other care", "手术及其他诊疗"],
  current: ["Current", "当前"],
  recorded: ["In {@your} records", "已有记录"],
  none_recorded: ["None found in {@your} records", "病历中没有找到相关内容"],
  and_more: ["and {n} more", "另有 {n} 项"],
  has_warning: ["See warning", "有警示"],
  summary_hint: ["To print or give to a doctor", "可打印或交给医生"],
  add_document: ["Add photos or records", "添加照片或病历"],

  all_records: ["All records", "全部病历"],
  latest_records: ["Latest records", "最近的病历"],
  search: ["Search {@your} records", "搜索病历"],
  nothing_found: ["Nothing found for “{text}”", "未找到“{text}”"],
  similar_spelling: [
    "No record has “{text}”. These have a similar spelling, which may mean something else.",
    "没有病历包含“{text}”。以下病历含有拼写相近的词，含义可能不同。",
  ],
  try_other_words: [
    "{@Your} records may use another name, such as a medicine's ingredient instead of its brand. You can also look under the topics in Health.",
    "病历中可能用的是别的名称，例如药品的通用名而非商品名。也可以在“健康”中按类别查找。",
  ],
  not_searched: [
    "{n} other {n|record|records} could not be fully searched, such as PDFs and pictures.",
    "另有 {n} 份病历（如 PDF、图片）无法完整检索。",
  ],
  no_records: ["You have no records yet", "您还没有病历"],
  no_records_why: [
    "They appear here after a visit to one of the hospitals under Account.",
    "在“账户”中已关联的医院就诊后，病历会显示在这里。",
  ],

  measurements: ["Measurements", "身体指标"],
  laboratory: ["Tests", "检验与检查"],
  flagged_lately: ["Flagged in the last 30 days", "近 30 天需留意的结果"],
  recorded_as: ["Medical name", "医学名称"],
  all_values: ["All results", "历次结果"],
  flagged_advice: [
    "This result is marked as outside the usual range. Ask your doctor what it means for you.",
    "此结果被标为异常，具体意义请咨询医生。",
  ],
  critical_advice: [
    "This result is marked as critical. If no doctor has discussed it with you, contact the hospital now.",
    "此结果被标为危急值。如果医生尚未与您沟通，请立即联系医院。",
  ],
});
