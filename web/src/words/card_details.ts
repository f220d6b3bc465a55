// The allergies and the contact on the emergency card. Home does not load these.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  card_details: ["Allergies and a contact on the card", "在卡上显示过敏信息和联系人"],
  card_public: [
    "Anyone who sees the card can read these, such as an ambulance crew. {@Your} hospitals keep the contact and your choice for your next card.",
    "看到卡片的人（如急救人员）都能直接读到这些内容。{@您}的医院会保存联系人和此项设置，供下次制卡使用。",
  ],
  card_adopted: [
    "Your hospital kept these details from {@your} earlier card. Check them before you print.",
    "这些信息来自医院为您保存的旧卡设置，打印前请核对。",
  ],
  card_tick: ["Show allergies and date of birth", "显示过敏信息和出生日期"],
  card_tick_all: ["Also allergies from sensitive or hidden records", "包括敏感或已隐藏病历中的过敏"],
  contact: ["Emergency contact", "紧急联系人"],
  contact_hint: ["A name and a phone number", "姓名和电话"],
  card_save: ["Update the card", "更新卡片"],
  card_born: ["Born {day}", "出生日期：{day}"],
  card_allergies: ["Allergies include: {names} (as of {day})", "过敏包括：{names}（截至 {day}）"],
  more_allergies: ["{n} more", "另外 {n} 项"],
  card_contact: ["Contact: {contact}", "联系人：{contact}"],
  card_lacks: [
    "Not on the card, because the record is sensitive or hidden: {names}.",
    "以下过敏所在的病历敏感或已隐藏，未列在卡上：{names}。",
  ],
  card_no_allergy: [
    "No allergy was found in {@your} records, so the card says nothing about allergies.",
    "病历中未找到过敏记录，因此卡上不显示过敏信息。",
  ],
  card_incomplete: [
    "Some records are not on this device yet, so an allergy may be missing. Check the list before you print it.",
    "部分病历尚未载入本设备，过敏信息可能不全。打印前请核对。",
  ],
});
