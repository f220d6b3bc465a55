// What a patient reads while hiding a record or a hospital from emergencies. Home does not wait for these texts.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  no_exclusions: [
    "Nothing is hidden. To hide one record, open it under Health.",
    "目前没有隐藏任何病历。如需隐藏某份病历，请在“健康”中打开它。",
  ],
  exclude_record: ["Hide in emergencies", "急救时隐藏"],
  exclude_record_title: ["Hide this record in emergencies?", "急救时隐藏这份病历？"],
  exclude_hospital: ["Hide all records of a hospital", "隐藏某家医院的全部病历"],
  exclude_hospital_title: ["Hide all records of {hospital} in emergencies?", "急救时隐藏{hospital}的全部病历？"],
  which_hospital: ["Which hospital?", "哪家医院？"],
  exclude_too_late: ["A doctor who has already read it may still have a copy.", "已经读过的医生可能仍保留副本。"],
  exclude_confirm: ["Yes, hide", "确认隐藏"],
  include: ["Stop hiding", "取消隐藏"],
  its_repeats: ["These records repeat it:", "以下病历提到了相同的内容："],
  also_hide: ["Also hide “{title}”", "同时隐藏“{title}”"],
  tell_hospitals: ["Tell {@my} other hospitals what to look for", "告知其他医院需要隐藏的内容"],
  tell_hospitals_hint: [
    "{hospitals} can then hide new records that repeat anything you have hidden, even while this app is closed. They get codes instead of names, but their staff could confirm a guess.",
    "这样即使本应用未打开，{hospitals}也能隐藏提到您已隐藏内容的新病历。医院收到的是代码而不是名称，但其工作人员可以借此验证自己的猜测。",
  ],
  hospitals_are_told: [
    "{@Your} hospitals have codes of what you have hidden, and hide new records that repeat it.",
    "您的各家医院持有您所隐藏内容的代码，会隐藏提到这些内容的新病历。",
  ],
  stop_telling: ["Stop telling {@my} hospitals", "不再告知医院"],
  record_is_excluded: ["This record is hidden in emergencies", "这份病历在急救时隐藏"],
  hospital_is_excluded: ["All records of {hospital} are hidden in emergencies", "{hospital}的全部病历在急救时隐藏"],
  all_records_of: ["All records of {hospital}", "{hospital}的全部病历"],
  see_exclusions: ["See what is hidden", "查看隐藏的病历"],
  exclusion_confirmed: ["{hospital} has confirmed this.", "{hospital}已确认。"],
  now_keeps: ["{successor} is now responsible for the records of {hospital}.", "{hospital}的病历现由{successor}负责。"],
  may_miss_hospital: [
    "Until this app has reached {hospitals}, an emergency may miss {@your} records there. Keep the app open, or open it again soon.",
    "在本应用连上{hospitals}之前，急救时可能看不到{@您}在该院的病历。请保持应用打开，或尽快再次打开。",
  ],
});
