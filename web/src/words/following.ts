// What a patient reads about keeping a reader up to date, care teams, and the single records of a consent.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  sees_name: ["The reader also sees {@your} name and date of birth.", "对方还会看到{@您}的姓名和出生日期。"],
  share_these: ["Share these records", "仅共享这些病历"],
  share_and_new: ["Share these and new ones", "共享这些及今后的新病历"],
  without_new: ["Without new ones:", "不含新病历："],
  frozen: [
    "The reader misses a new allergy or medicine. They can be told that an entry may be outdated, but not how it has changed.",
    "对方看不到新的过敏或用药记录。已共享的内容有变化时，对方可能看到“可能已过时”的提示，但不知道具体变化。",
  ],
  stops_at: [
    "For that, the reader learns that you also go to {hospitals}, but gets no records from there.",
    "为此，对方会得知您也在{hospitals}就诊，但看不到那里的病历。",
  ],
  with_new: ["With new ones:", "含新病历："],
  price: [
    "Unless it is labelled sensitive, a new record can be read before you see it, and may name something that you left out.",
    "新病历除非被标为敏感，否则可能在您看到之前就被查看，也可能提到您未共享的内容。",
  ],
  pdf_unchecked: [
    "This includes letters and reports. A PDF or picture cannot be checked for what you left out.",
    "其中包括文书和报告。PDF 和图片无法核对是否写有您未共享的内容。",
  ],
  which_new: ["Which new records?", "共享哪些新病历？"],
  topics: ["New records about", "新病历的类别"],
  which_hospitals: ["Which hospitals?", "包括哪些医院？"],
  hospitals: ["New records, or notice that an entry may be outdated, from", "新病历或“可能已过时”提示的来源医院"],
  hospitals_hint: [
    "They come from {hospitals}, so the reader learns that you go there.",
    "新病历来自{hospitals}，对方因此会得知您在那里就诊。",
  ],
  hidden: [
    "You left out these conditions, so a new record that names one may wait for your decision, unless it has a new allergy: {names}.",
    "您未共享以下健康问题，因此提到它们的新病历（新的过敏记录除外）可能要等您决定后才会共享：{names}。",
  ],
  choose_both: [
    "Choose at least one topic under “Which new records?”, and one hospital under “Which hospitals?”.",
    "请在“共享哪些新病历？”中至少选择一个类别，并在“包括哪些医院？”中至少选择一家医院。",
  ],
  checked: ["I have checked the records that I share", "我已核对要共享的病历"],
  check_first: ["Check each record first, and then tick the box in the warning above.", "请先逐份核对病历，再勾选上方警告中的确认框。"],
  only_new: ["Share only new records", "仅共享今后的新病历"],
  follows: ["New records from {hospitals} are added: {topics}.", "{hospitals}的以下新病历会自动加入：{topics}。"],
  does_not_follow: ["New records are not added.", "新病历不会自动加入。"],
  only_stops: [
    "Nothing is shared from {hospitals}, but a stop there marks a shared entry as possibly outdated.",
    "{hospitals}的病历不会共享，但那里如有停用记录，已共享的内容会标为“可能已过时”。",
  ],
  may_follow: [
    "This device does not know yet which records this covers. It may include new ones.",
    "本设备尚不清楚此授权的范围，其中可能包括新病历。",
  ],
  unconfirmed: [
    "The hospital has not confirmed this yet, so it is not in effect. This app keeps trying while it is open.",
    "医院尚未确认，因此还未生效。本应用打开期间会继续尝试。",
  ],
  lapsed: [
    "Nothing more comes from {hospital} under this consent, because it has closed, was removed from {@your} account, or was linked again. Those records have to be shared again.",
    "{hospital}已关闭、曾从{@您}的账户中移除或已与您重新关联，对方无法再凭此授权从该院获得病历。这些病历需要重新共享。",
  ],

  team_title: ["Share with a care team", "授权诊疗团队"],
  team_hint: ["For a stay in hospital", "适用于住院期间"],
  team_why: [
    "Every doctor, nurse and pharmacist of this hospital can read what you choose and {@your} new records, not only those on your ward. You see the name of each one who does.",
    "该医院的所有医生、护士和药师都能查看您选择的病历及今后的新病历，不限于您所在的病区。每位查看者的姓名您都能看到。",
  ],
  team_hospital: ["Which hospital?", "哪家医院？"],

  offer_gone: ["There is nothing left to decide here", "此处已没有需要决定的内容"],
  renew_how: [
    "Show or send the doctor {@your} new check-in code, and answer their request. What you left out before stays unticked.",
    "请向医生出示或发送{@您}的新就诊码，再答复医生的请求。您之前未共享的病历仍不会被勾选。",
  ],
  share: ["Share", "共享"],
  keep_terms: ["Keep it as it is", "保持不变"],
  decline: ["Do not share", "不共享"],

  manage: ["Review record by record", "逐份查看和收回"],
  shared_with: ["Shared with {doctor}", "共享给{doctor}的病历"],
  nothing_yet: ["No record has been shared yet", "尚未共享任何病历"],
  unchecked: ["{hospitals} may have added newer records that are not listed yet.", "{hospitals}可能已加入更新的病历，此处尚未列出。"],
  take_back: ["Take back", "收回"],
  take_back_why: [
    "The reader's app deletes its copy. What they have seen, saved or written themselves stays with them. To keep it from emergency doctors too, open the record and hide it.",
    "对方的应用会删除副本，但对方已经看过、另存或自己书写的内容无法收回。如果也不想让急救医生看到，请打开这份病历并将其隐藏。",
  ],
  take_back_others: [
    "You can take it back from each of them under Sharing. A care team includes every doctor of its hospital.",
    "您可以在“共享”中分别收回。诊疗团队包括该院的所有医生。",
  ],
  take_back_update: [
    "This record stops or corrects another one that stays shared. The reader may think, for example, that you still take a medicine.",
    "这份病历停用或更正了另一份仍在共享的病历。收回后对方可能误判，例如以为您仍在服用某种药物。",
  ],
  share_outdated: [
    "Another record stops or corrects this one, and is not shared. Share that one too, or the reader sees outdated information.",
    "另一份未共享的病历停用或更正了这份病历。请一并共享，否则对方会看到过时的信息。",
  ],
});
