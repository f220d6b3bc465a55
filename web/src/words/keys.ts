// Signing out other devices, handing records over, and restoring a backup file.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  lost_title: ["Was your old phone lost?", "您的旧手机丢了吗？"],
  lost_why: [
    "Your records are on this device now. Your other devices can still open them, too.",
    "病历已恢复到本设备。您的其他设备目前仍能查看这些病历。",
  ],
  lost_yes: ["Yes, it is lost or stolen", "是的，已丢失或被盗"],
  lost_no: ["No, keep my other devices", "没有，保留其他设备"],
  lost_handed_over: ["I am taking over from a parent or carer", "我要从家长或照护人处接管"],
  lost_later: ["You can also sign out other devices later, under Account.", "以后也可以在“账户”中停用其他设备。"],
  lost_card: ["Lost a phone?", "手机丢了？"],
  sign_out: ["Sign out all other devices", "停用其他所有设备"],
  sign_out_why: [
    "Once they are signed out, your other devices receive nothing new, and cannot share your records.",
    "停用后，其他设备将收不到任何新内容，也无法再把您的病历授权给别人。",
  ],
  take_over: ["Take over your records", "接管您的病历"],
  take_over_why: [
    "From now on you decide who reads them. This signs out the phone of your parent or carer.",
    "今后由您自己决定谁能查看病历。家长或照护人的手机将被停用。",
  ],
  take_over_early: [
    "Your hospital still lists {name} as acting for you. Ask its front desk to change that.",
    "医院仍登记由{name}为您代办，请到服务台办理变更。",
  ],
  go_back: ["Go back", "返回"],
  you_keep: [
    "You keep your records, the list of who read them, and what you have hidden from emergencies. This changes:",
    "您的病历、查看记录，以及“急诊时隐藏”的设置都会保留。以下内容会有变化：",
  ],
  ends_grants: ["Sharing with {names} ends.", "对{names}的授权将终止。"],
  ends_code: [
    "Your recovery code and backup files stop working. You get a new code, which you also need for any device that you still use.",
    "原恢复码和备份文件将失效。您会得到新的恢复码，仍要使用的其他设备需用它重新登录。",
  ],
  ends_card: ["Your emergency card stops working. You can make a new one straight away.", "原急救卡将失效，您可以随即制作新卡。"],
  ends_fingers: ["Your fingerprints have to be set up again for emergencies.", "急救用的指纹需要重新录入。"],
  ends_requests: [
    "Your doctors have to scan your code again, and repeat any open request. Notifications have to be turned on again.",
    "医生需要重新扫描您的二维码，并重新发送尚未答复的申请。通知也需要重新开启。",
  ],
  family_title: ["Do you also look after someone's records?", "您是否还代管家人的病历？"],
  family_still_open: [
    "This covers only one person. If another device has anyone else's records, it can still open and share them. Add each person here with their own recovery code, or switch to them, and sign out their other devices too. Without their code, go to the hospital's front desk.",
    "此操作仅对一个人生效。如果其他设备上还有别人的病历，它仍能查看和授权那些病历。请用各人的恢复码逐一添加（或切换到该家人），再分别停用其他设备。没有恢复码的，请到医院服务台办理。",
  ],
  family_missing: [
    "A recovery code brings back one person. Add each family member under Account, with their own code.",
    "一个恢复码只能找回一个人的病历。家人的病历请在“账户”中用各自的恢复码添加。",
  ],
  not_erased: [
    "What another device has already downloaded cannot be erased from here. It stays protected by that device's password or passkey.",
    "其他设备已下载的内容无法远程删除，但仍受该设备上的密码或通行密钥保护。",
  ],
  sign_out_now: ["Sign them out now", "立即停用"],
  signing_out: ["Signing out your other devices", "正在停用其他设备"],
  takes_a_moment: ["This usually takes less than a minute.", "通常不到一分钟。"],
  not_yet: ["Your other devices are not signed out yet", "其他设备尚未停用"],
  not_yet_why: ["They can still open and share your records.", "它们目前仍能查看和授权您的病历。"],
  waits_for: ["Waiting for {names}", "正在等待{names}确认"],
  waits_why: [
    "Your old devices still work there, and any records from there will appear here later. All other hospitals have confirmed.",
    "旧设备在该院仍然有效，该院的病历稍后才会显示。其余医院均已确认。",
  ],
  goes_on: [
    "The app keeps trying whenever it is open, so do not remove it. If this lasts more than a day, contact the hospital's front desk.",
    "应用打开时会自动重试，请勿删除应用。如果超过一天仍未完成，请联系医院服务台。",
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
    "The list of who read your records at {names} may be incomplete. The front desk there has all of it.",
    "您在{names}的查看记录可能不完整，可到该院服务台查询全部记录。",
  ],
  redo_card: ["Make a new emergency card", "制作新的急救卡"],
  redo_fingers: ["Set up your fingerprints again", "重新录入指纹"],
  understood: ["Got it", "知道了"],
  signed_out: ["This device was signed out", "本设备已停用"],
  signed_out_why: [
    "These records were moved to another device. They can no longer be opened or shared here.",
    "这些病历已转到另一台设备，无法再在这里查看或授权。",
  ],
  unexpected: ["Did you not expect this?", "您对此不知情？"],
  unexpected_how: [
    "Someone else may have the records. Go to the hospital's front desk at once, with this device and proof of identity.",
    "病历可能已被他人接管。请立即携带本设备和身份证件到医院服务台。",
  ],
  signed_out_again: [
    "To use the records here again, remove the old copy, and then enter the new recovery code.",
    "如需继续在本设备上使用，请先删除旧副本，再输入新的恢复码。",
  ],
  remove_old: ["Remove the old copy", "删除旧副本"],
  hand_over: ["Hand over to {name}", "移交给{name}"],
  hand_over_why: [
    "When {name} comes of age, the records move to their own phone. Your access then ends at every hospital.",
    "{name}成年后，病历应转到本人的手机上。届时您在所有医院的代办权限都将终止。",
  ],
  hand_over_show: ["Show the hand-over code", "显示移交码"],
  hand_over_offline: ["No hospital can be reached now. Try again later.", "暂时无法连接医院，请稍后再试。"],
  hand_over_open: ["On their phone, scan this with the camera, or open {link}", "用对方手机的相机扫描此码，或打开 {link}"],
  hand_over_scan: [
    "There, choose “{button}”, and scan or type this code. Show it to nobody else.",
    "在打开的页面中选择“{button}”，再扫描或输入此码。请勿向其他人出示。",
  ],
  hand_over_code: ["The hand-over code", "移交码"],
  hand_over_confirm: [
    "Then choose “{button}”. This device will show when it has been signed out.",
    "然后选择“{button}”。完成后，本设备会显示已停用。",
  ],
  restore_title: ["Restore a backup file", "从备份文件恢复"],
  restore_why: [
    "The file can be from a phone or a computer. Newer records then come from your hospitals.",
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
