// What the patient's app says about removing a hospital, closing the account, and a recorded death.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  remove: ["Remove", "移除"],
  remove_named: ["Remove {hospital}", "移除{hospital}"],
  remove_now: ["Remove this hospital", "移除这家医院"],
  close_account: ["Close {@my} account", "注销{@我}的账户"],
  save_first: ["First, save {@your} records", "请先保存病历"],
  without_copy: ["Go on without a complete copy", "不保存完整副本，继续"],
  what_happens: ["What happens", "之后会怎样"],
  leave_at_once: [
    "At once: sharing of {@your} records at this hospital stops. What you share from other hospitals goes on.",
    "立即：{@您}在这家医院的病历暂停共享，其他医院病历的共享不受影响。",
  ],
  links_stay: [
    "A link that you made is a copy, and may go on showing this hospital’s records. You can stop it here.",
    "您创建的链接是一份副本，可能继续显示这家医院的病历。您可以在此停用。",
  ],
  paused_at: ["Paused for {@your} records at {hospital}.", "{@您}在{hospital}的病历已暂停共享。"],
  leave_later: [
    "After seven days: you get no new records from it, and doctors cannot get its records in an emergency, not even {@your} allergies. They may see the titles until you next open this app.",
    "七天后：您不再收到该院的新病历；急救时医生也无法调阅该院病历，包括过敏信息。在您下次打开本应用之前，医生可能仍能看到病历标题。",
  ],
  close_at_once: ["At once: all sharing stops.", "立即：所有共享暂停。"],
  close_later: [
    "After seven days: you get no new records or notifications, and {@your} emergency card and fingerprints stop working.",
    "七天后：您不再收到新病历和通知，急救卡和指纹也将失效。",
  ],
  unwitnessed: [
    "If a hospital loses data, your recent choices can be undone. For example, stopped sharing and links may work again, hidden records may show, and a closed account may reopen. The app sends your choices again while it is unlocked, which can take a few minutes.",
    "如果医院丢失数据，您最近的选择可能失效。例如，已停止的共享和链接可能恢复，已隐藏的病历可能显示，已注销的账户可能重新启用。本应用解锁后会自动重新发送您的选择，这可能需要几分钟。",
  ],
  unwitnessed_undo: [
    "If a hospital loses data, it can forget that you undid a removal or closure. Your sharing there may then end for good. New records and emergency access stop until you open the app. After an undo, open it every few days.",
    "如果医院丢失数据，您对“移除医院”或“注销账户”的撤销也可能丢失。您在该院的共享可能因此永久终止。在您打开本应用之前，不会添加新病历，急救时也无法调阅。撤销后，请每隔几天打开一次本应用。",
  ],
  may_undo: ["Until then you can undo this and lose nothing.", "在此之前可随时撤销，不会有任何损失。"],
  what_stays: ["What is kept", "哪些内容会保留"],
  records_stay: [
    "Hospitals must keep {@your} medical records and the log of who read them. Doctors can still read what they wrote. To have a record erased, ask the front desk.",
    "医院须依法保存{@您}的病历和访问记录，医生仍可查看自己书写的病历。如需删除某份病历，请联系服务台。",
  ],
  proofs_stay: [
    "The network keeps proofs of {@your} records and encrypted emergency entries for good. They do not show {@your} name.",
    "网络会永久保留病历的存证和加密的急救条目，其中不显示{@您}的姓名。",
  ],
  app_stays: [
    "Your encrypted messages and backup stay, so this app and your recovery code still open {@your} earlier records. A result that a hospital has not released yet can still arrive.",
    "您的加密消息和备份仍会保留，用本应用或恢复码仍可查看以往的病历。医院尚未发布的结果仍可能送达。",
  ],
  ask_desk: [
    "You act for somebody else. Ask the front desk of each hospital that should be removed.",
    "您正在代他人管理病历。如需移除医院，请到该院服务台办理。",
  ],

  leave_pending: ["{hospital} will be removed on {time}", "{hospital}将于 {time} 移除"],
  leave_done: ["{hospital} was removed", "{hospital}已移除"],
  close_pending: ["{@Your} account will close on {time}", "{@您}的账户将于 {time} 注销"],
  close_done: ["{@Your} account is closed", "{@您}的账户已注销"],
  only_at: ["So far this applies at: {hospital}.", "目前已在以下医院生效：{hospital}。"],
  leave_pending_why: [
    "Sharing of its records has stopped, but a link that you made may still show them. New records and emergency access go on until then. If you did not ask for this, undo it and go to the front desk.",
    "这家医院的病历已暂停共享，但您此前创建的链接可能仍会显示这些病历。在此之前，新病历和紧急访问照常。如非您本人的意愿，请撤销并到服务台核实。",
  ],
  close_pending_why: [
    "Sharing has stopped. New records and emergency access go on until then. If you did not ask for this, undo it and go to the front desk.",
    "共享已暂停。在此之前，新病历和紧急访问照常。如非您本人的意愿，请撤销并到服务台核实。",
  ],
  leave_done_why: [
    "It shares nothing, adds no new records, and is left out in an emergency.",
    "该院不再共享病历、不再添加新病历，急救时也不提供病历。",
  ],
  close_done_why: [
    "Nothing is shared, no new records arrive, and {@your} emergency card no longer works. If you open the account again, the old card may work again.",
    "病历不再共享，不再有新病历，急救卡也已失效。重新开通账户后，原急救卡可能重新生效。",
  ],
  leave_pending_undo: ["Keep this hospital", "保留这家医院"],
  leave_done_undo: ["Add it again", "重新添加"],
  close_pending_undo: ["Keep {@my} account", "保留{@我}的账户"],
  close_done_undo: ["Open {@my} account again", "重新启用账户"],
  needs_card: [
    "Your old emergency card and fingerprints may work again. Make a new card, which cancels the old one, and turn notifications on again.",
    "原急救卡和指纹可能重新生效。请制作新卡（原卡随之作废），并重新开启通知。",
  ],
  unconfirmed: ["Not confirmed by: {hospital}", "以下医院尚未确认：{hospital}"],
  unconfirmed_leave: ["Sharing there has not stopped yet.", "该院的共享尚未暂停。"],
  unconfirmed_undo: ["It does not know yet that you want to stay.", "该院尚未收到您的撤销。"],
  tries_again: ["Keep this app on this device. It tries again whenever it is open.", "请在本设备上保留本应用，应用打开时会自动重试。"],
  deceased: ["{hospital} has recorded the death of this account’s owner", "{hospital}已登记本账户持有人去世"],
  died_on: ["Date of death: {date}", "去世日期：{date}"],
  death_reported: [
    "Doctors see this on {@your} chart, and sharing goes on. If this is a mistake, its front desk can undo it at once.",
    "医生会在{@您}的病历中看到这一信息，病历共享照常进行。如信息有误，该院服务台可立即撤销。",
  ],
  deceased_why: [
    "Sharing of its records is paused. Emergency access still works, and every access is still shown here. If this is a mistake, its front desk can undo it at once.",
    "该院病历已暂停共享。紧急访问不受影响，每次查阅仍会在此显示。如登记有误，该院服务台可立即撤销。",
  ],
});
