// What the admin console says about patients without a smartphone, and the sheet that they take home.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  enrol: ["Enrol without a smartphone", "无智能手机建档"],
  enrol_why: [
    "The hospital keeps the patient's records, and you print an emergency card. Nobody gets an app or can act as the patient.",
    "由医院保存患者的病历，并打印急救卡。无需安装应用，任何人都不能以患者的名义操作。",
  ],
  ends_app: [
    "Any earlier card, app and sharing stop working. Records at other hospitals can then no longer be opened, even in an emergency.",
    "原有的急救卡、应用和授权都将失效。此后，其他医院的病历即使在急救时也无法调阅。",
  ],
  has_other_chart: [
    "Ask whether the patient has the app or a card from another hospital. This card does not open those records.",
    "请先询问患者是否已在其他医院使用应用或领过急救卡。本卡无法调阅那些病历。",
  ],
  undoes_leaving: ["If the patient has left this hospital, this undoes that.", "如果患者已退出本院，此操作将撤销退出。"],
  ends_card: ["The old card stops working when the new one is made.", "制作新卡后，旧卡即失效。"],
  request: ["Request the card", "申请制卡"],
  other_person: ["This is a different person", "不是同一个人"],
  choose_entry: ["Choose the registered patient, or tick that this is a different person.", "请选择已登记的患者，或勾选“不是同一个人”。"],
  make: ["Make the card", "制作急救卡"],
  make_why: [
    "Have the patient with you and the printer ready. Whoever requested or approved the order can make the card. Making it again cancels the one before.",
    "请确认患者在场、打印机可用。申请人或批准人均可制卡。重新制卡后，之前的卡即失效。",
  ],
  shown_once: [
    "This card is shown only once. Print it before you leave this page, and keep no copy. It starts working in a few minutes.",
    "急救卡仅显示这一次。请在离开本页前打印，不要留存副本。卡片将在几分钟后生效。",
  ],
  handed_over: ["The patient has the card", "已交给患者"],
  no_cards_yet: [
    "Records are now kept. This network has no emergency cards yet, so the patient is listed under Today as needing one.",
    "已开始保存病历。本网络尚不支持急救卡，该患者已列入“今日”的待制卡名单。",
  ],
  stays_hidden: [
    "Some or all records here are hidden from emergencies, by an earlier choice. This card does not open them.",
    "根据此前的选择，本院的部分或全部病历在急救时隐藏，凭此卡无法调阅。",
  ],
  has_card: ["No smartphone: has a printed emergency card", "无智能手机：已领取纸质急救卡"],
  needs_card: ["No smartphone: needs an emergency card", "无智能手机：尚需制作急救卡"],
  needs_card_why: [
    "Without a working card, no doctor can open these records in an emergency.",
    "没有有效的急救卡，医生在急救时无法调阅病历。",
  ],
  unconfirmed: ["The printed card is not active yet", "纸质急救卡尚未生效"],
  unconfirmed_why: [
    "Tell the patient to carry a note of their allergies and medicines, and ask IT to check the network. If nothing is wrong there, make a new card.",
    "请告知患者随身携带写有过敏史和用药的纸条，并请信息科检查网络。如网络正常，请重新制卡。",
  ],
  lost: ["Entry lost in a restore: born {born}, enrolled {time}", "恢复备份时丢失的档案：{born} 出生，{time} 建档"],
  lost_why: [
    "This person's card opens nothing, and no new records are kept. Find them in the hospital's own system, ask them to come in, and enrol them here. Then have their records sent again.",
    "此人的急救卡已无法调阅病历，新病历也不会保存。请在本院系统中找到此人，请其来院并在此重新建档，再重新发送其病历。",
  ],
  needs_no_card: ["This person needs no card", "此人无需制卡"],
  remove_lost_why: [
    "Only if they have been enrolled again, use the app, have left or have died.",
    "仅限此人已重新建档、已改用应用、已退出或已去世。",
  ],
  remove_lost: ["Remove from the list", "从名单中移除"],
  move_how: ["To move to a phone or a representative, choose “{button}”.", "如需改用手机或由他人代管，请选择“{button}”。"],
  new_card: ["Request a new card", "申请新卡"],
  waiting: ["Patients who need a printed card", "待制作纸质急救卡的患者"],

  sheet: ["Your records at {hospital}", "您在{hospital}的病历"],
  card: ["Emergency card", "急救卡"],
  for_doctors: [
    "Doctors: scan this in Caduceus for allergies and medicines. It opens one hospital's records only.",
    "医生：请用 Caduceus 扫码，查看过敏史和用药。仅含一家医院的病历。",
  ],
  carry: [
    "Cut out the card and carry it with you. Only a doctor can use it, in an emergency, and every use is recorded.",
    "请剪下急救卡随身携带。只有医生能在急救时使用，每次使用都有记录。",
  ],
  one_hospital: [
    "It opens only this hospital's records, and only while its system is running. Carry a note of serious allergies, too.",
    "此卡只能调阅本院病历，本院系统停机时无法使用。如有严重过敏，请另写一张纸条随身携带。",
  ],
  no_choices: [
    "Without the app you cannot share or hide records, and you get no notice when they are read. Ask the hospital who has read them.",
    "不使用应用，就无法授权或隐藏病历，也收不到查看通知。您可以向医院查询谁看过您的病历。",
  ],
  come_back: [
    "Bring proof of identity to the front desk if you lose the card, after it was used, or if you or a relative want to use the app. If this hospital closes, you need a new card from the one that takes over.",
    "如果卡片丢失或已被使用，或者您或家人想改用应用，请携带身份证件到服务台办理。如本院关闭，请到接管的医院换卡。",
  ],
  visit_code: ["Your check-in code", "就诊码"],
  visit_code_why: [
    "A doctor at this hospital scans it to add to your records. It opens nothing.",
    "本院医生扫码后可为您书写病历。此码不能用于查看病历。",
  ],
});
