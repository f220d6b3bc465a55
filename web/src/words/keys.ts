// Signing out other devices, and restoring a backup file.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  lost_title: ["Was your old phone lost?", "您的旧手机丢了吗？"],
  lost_why: [
    "{@Your} records are on this device now. Your other devices can still open them, too.",
    "病历已恢复到本设备。您的其他设备目前仍能查看这些病历。",
  ],
  lost_yes: ["Yes, it is lost or stolen", "是的，已丢失或被盗"],
  lost_no: ["No, keep my other devices", "没有，保留其他设备"],
  lost_later: ["You can also sign out other devices later, under Account.", "以后也可以在“账户”中停用其他设备。"],
  lost_card: ["Lost a phone?", "手机丢了？"],
  sign_out: ["Sign out all other devices", "停用其他所有设备"],
  sign_out_why: [
    "Once they are signed out, your other devices receive nothing new, and cannot share {@your} records.",
    "停用后，其他设备将收不到任何新内容，也无法再把{@您}的病历授权给别人。",
  ],
  go_back: ["Go back", "返回"],
  you_keep: [
    "You keep {@your} records, the list of who read them, what you have hidden, and the details on {@your} card. This changes:",
    "{@您}的病历、访问记录、隐藏设置和急救卡上显示的信息都会保留。以下内容会有变化：",
  ],
  ends_fingers: ["{@Your} fingerprints have to be set up again for emergencies.", "急救用的指纹需要重新录入。"],
  links_ended: [
    "Earlier links to a health summary no longer work. Make a new link for anyone who still needs one.",
    "此前的健康摘要链接已失效。如对方仍需查看，请重新创建链接。",
  ],
  covers: ["This covers: {names}.", "本次操作包括：{names}。"],
  covers_why: [
    "Every other device with these records is signed out, a partner's or carer's too.",
    "存有这些病历的其他设备都会停用，包括配偶或照护人的设备。",
  ],
  also_for: ["Also for {name}, whose own phone is then signed out, too", "同时为{name}办理（其本人的手机也会停用）"],
  others_not_covered: [
    "If you also managed anyone else's records on the other device, add them here with their own recovery code, and sign it out for them too.",
    "如果您还在那台设备上代管其他人的病历，请用其恢复码添加到这里，再为其停用该设备。",
  ],
  family_unchecked: ["Your hospital did not answer, so your family could not be included", "医院暂无响应，无法同时为家人办理"],
  former_ward: [
    "Only a hospital's front desk can sign out devices now. It moves the records to a phone of {name}'s own.",
    "现在只有医院服务台可以停用设备，并把病历转到{name}本人的手机上。",
  ],
  still_exposed: ["Not protected yet: {names}", "尚未受保护：{names}"],
  still_exposed_how: [
    "A lost phone can still open and share their records. They need to sign it out in their own app, or here with their own recovery code. Otherwise go to the hospital's front desk at once.",
    "丢失的手机仍能查看和授权其病历。请本人在自己的应用中停用该手机，或用其恢复码在这里办理；否则请立即前往医院服务台。",
  ],
  someone_else: ["one more person", "另一位家人"],
  restore_again: ["Try to bring them back again", "重新尝试找回"],
  not_restored: ["Their code has changed, or their hospital does not answer.", "其恢复码已更换，或医院暂无响应。"],
  family_missing: [
    "Not on this device: {names}. Add them with their own recovery code.",
    "以下家人不在本设备上：{names}。请用其恢复码添加。",
  ],
  member_under_way: ["{name}: the other devices are not signed out yet. Keep the app open.", "{name}：其他设备尚未停用，请保持应用打开。"],
  member_needs_card: [
    "{name}: signed out. The old emergency card no longer works, so make a new one.",
    "{name}：其他设备已停用。原急救卡已失效，请制作新卡。",
  ],
  member_done: ["{name}: the other devices are signed out.", "{name}：其他设备已停用。"],
  code_covers: ["{holder}'s recovery code also brings back {name}'s records.", "{holder}的恢复码可一并找回{name}的病历。"],
  code_omits: ["If this phone is lost, {name} needs their own recovery code.", "如果本手机丢失，{name}需使用自己的恢复码。"],
  include_in_code: ["Let {holder}'s code bring back {name}", "允许用{holder}的恢复码找回{name}"],
  code_before_removal: [
    "After the removal, your own code no longer brings back the records of {name}. Keep this code, which is theirs. The removal follows when you have confirmed it.",
    "移除后，您自己的恢复码将无法再找回{name}的病历。请保存下面这个属于{name}的恢复码，确认保存后即会移除。",
  ],
  change_password: ["Change password", "修改密码"],
  password_why: [
    "One password unlocks everybody's records on this device. You confirm the change with your current password or passkey.",
    "本设备上所有人的病历共用一个密码。修改时需用当前的密码或通行密钥确认。",
  ],
  next_password: ["New password", "新密码"],
  repeat_password: ["Repeat the new password", "再次输入新密码"],
  passwords_differ: ["The two passwords differ. Type them again.", "两次输入的密码不一致，请重新输入。"],
  password_needs_all: ["The records of {name} are not open. Open or remove them first.", "{name}的病历尚未打开，请先打开或移除。"],
  password_elsewhere: [
    "Other devices and backup files keep their own passwords, and your recovery code stays the same. If a phone is lost or someone has used your app, sign out all other devices too.",
    "其他设备和备份文件仍使用各自的密码，恢复码也不变。如果手机丢失或应用被他人使用过，还请停用其他所有设备。",
  ],
  not_erased: [
    "What another device has already downloaded cannot be erased from here. It stays protected by that device's password or passkey.",
    "其他设备已下载的内容无法远程删除，但仍受该设备上的密码或通行密钥保护。",
  ],
  sign_out_now: ["Sign them out now", "立即停用"],
  signing_out: ["Signing out your other devices", "正在停用其他设备"],
  takes_a_moment: ["This usually takes less than a minute.", "通常不到一分钟。"],
  not_yet: ["Your other devices are not signed out yet", "其他设备尚未停用"],
  waits_for: ["Waiting for {names}", "正在等待{names}确认"],
  goes_on: [
    "Until a hospital confirms, your old devices can still open and share {@your} records there, and some may be missing here. The app keeps trying whenever it is open, so do not remove it. If this lasts more than a day, contact the hospital's front desk.",
    "在医院确认之前，旧设备仍能查看和共享{@您}在该院的病历，部分病历也可能暂未在此显示。应用打开时会自动重试，请勿删除应用。如果超过一天仍未完成，请联系医院服务台。",
  ],
  held_up_by: ["What went wrong", "查看原因"],
  under_way: ["Your other devices are being signed out.", "正在停用您的其他设备。"],
  all_out: ["Your other devices are signed out", "其他设备已停用"],
  new_code_next: ["Your old recovery code no longer works. Next you get a new one.", "原恢复码已失效，下一步将为您生成新的恢复码。"],
  go_on: ["Continue", "继续"],
  left_to_do: ["What is left to do", "还需办理的事项"],
  show_new_code: [
    "At your next visit, let your doctor scan your new code under Sharing.",
    "下次就诊时，请让医生扫描“共享”中您的新二维码。",
  ],
  history_gap: [
    "The list of who read {@your} records at {names} may be incomplete. The front desk there has all of it.",
    "{@您}在{names}的访问记录可能不完整，可到该院服务台查询全部记录。",
  ],
  redo_card: ["Make a new emergency card", "制作新的急救卡"],
  redo_fingers: ["Set up {@your} fingerprints again", "重新录入指纹"],
  understood: ["Got it", "知道了"],
  signed_out: ["This device was signed out", "本设备已停用"],
  signed_out_why: [
    "These records were moved to another device. They can no longer be opened or shared here.",
    "这些病历已转到另一台设备，无法再在这里查看或授权。",
  ],
  unexpected: ["Did you not expect this?", "您对此不知情？"],
  unexpected_how: [
    "Someone else may have the records. Go to the hospital's front desk at once, with this device and proof of identity. You get a new invitation there, which you use after removing the old copy.",
    "病历可能已被他人接管。请立即携带本设备和身份证件到医院服务台领取新的邀请码，删除旧副本后再使用。",
  ],
  signed_out_again: [
    "To use the records here again, remove the old copy, and then enter the new recovery code.",
    "如需继续在本设备上使用，请先删除旧副本，再输入新的恢复码。",
  ],
  remove_old: ["Remove the old copy", "删除旧副本"],
  restore_title: ["Restore a backup file", "从备份文件恢复"],
  restore_why: [
    "The file can be from a phone or a computer. Newer records then come from {@your} hospitals.",
    "手机或电脑上生成的备份文件均可使用。备份之后的新病历会从医院自动获取。",
  ],
  restore_file: ["The backup file", "备份文件"],
  restore_send: ["Restore", "恢复"],
  file_password: ["The file's password", "文件的密码"],
  file_password_hint: [
    "If you chose none for the file, use the password that you had when you made it.",
    "如果没有为文件单独设置密码，请输入备份时使用的密码。",
  ],
  file_password_wrong: ["This password does not open the file.", "此密码无法打开该文件。"],
  file_unusable: [
    "This is not a patient's backup file, or it is damaged. Choose another file, or use your recovery code.",
    "这不是患者的备份文件，或文件已损坏。请另选文件，或改用恢复码。",
  ],
  file_too_large: [
    "A phone can restore files of up to {size}. Use your recovery code, or restore the file on a computer.",
    "手机最多可恢复 {size} 的文件。请改用恢复码，或在电脑上恢复。",
  ],
});
