// What people read who begin, by an invitation or a recovery code.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  awaits_approval: ["Waiting for the hospital's approval", "正在等待医院批准"],
  awaits_approval_why: [
    "To protect your records, a second member of staff checks this code first. This page then continues by itself.",
    "为保护您的病历，此邀请码须先由另一位工作人员核实。批准后本页会自动继续。",
  ],
  awaits_approval_later: [
    "If you cannot wait, ask the front desk to print the code and tell you when it is approved. Scan it again then.",
    "如不便等候，可请服务台打印邀请码并在批准后通知您，届时再扫描即可。",
  ],
  welcome: ["Welcome", "欢迎"],
  welcome_why: ["Your hospital gave you an invitation. It is all you need, and it works once.", "凭医院给您的邀请码即可开始，邀请码只能使用一次。"],
  interrupted: [
    "You began here before, and nothing is lost. Give the same invitation and the same password to go on.",
    "您此前已在这里开始办理，数据没有丢失。请输入同一邀请码和同一密码以继续。",
  ],
  where_kept: ["Where are my keys kept?", "密钥保存在哪里？"],
  kept_in: ["Your keys are kept on this computer, in {folder}", "您的密钥保存在本机的 {folder} 中"],
  have_invitation: ["I have an invitation", "我有邀请码"],
  have_code: ["I have a recovery code", "我有恢复码"],

  begin: ["Begin here", "开始使用"],
  invitation: ["The invitation", "邀请码"],
  invitation_hint: ["Paste its text, scan it, or choose its file", "可粘贴文字、扫码，或选择文件"],
  scan: ["Scan it", "扫码"],
  file: ["Or a file or photo of it", "或选择文件、照片"],
  nothing_in_file: ["No code can be read in this file. Take a sharper photo, or type it.", "无法从此文件中识别内容。请重拍一张清晰的照片，或手动输入。"],

  recover: ["Bring everything back", "恢复全部数据"],
  recover_why: ["The code on your paper brings back your records, and what you have shared.", "凭纸上的恢复码，可找回您的病历和授权。"],
  code: ["The recovery code", "恢复码"],
  code_hint: ["Seven groups of four characters", "共七组，每组四个字符"],
  address: ["A hospital's address", "医院地址"],
  address_hint: ["It stands below the code. Any hospital's desk knows one, too.", "印在恢复码下方，也可向任一医院的服务台询问。"],
  address_wrong: ["An address ends in a number, like hospital.example:7013", "地址应以端口号结尾，例如 hospital.example:7013"],

  new_passphrase: ["A new passphrase", "设置口令"],
  new_password: ["A new password", "设置密码"],
  new_passphrase_hint: [
    "Some words that nobody guesses. Nobody can give it back to you: write it down, and keep the paper at home.",
    "用几个别人猜不到的词。遗忘后无人能找回：请抄在纸上，放在家中。",
  ],
  passphrase_repeated: ["The same again", "再次输入"],
  passphrases_differ: ["The two entries are not the same.", "两次输入的内容不一致。"],
  begin_takes: ["This takes up to a minute.", "最多需要一分钟。"],
  pages_did_not_come: ["You have begun, but your pages did not open. Start the program again.", "账户已建立，但页面未能打开。请重新启动程序。"],
});
