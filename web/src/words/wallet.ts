// What a patient reads whose wallet is in her browser.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  welcome: ["Your keys are made on this device, and stay on it.", "您的密钥在本设备上生成，并保存在本设备上。"],
  interrupted: ["You began here before, and nothing is lost. Give the same passphrase to go on.", "您此前已在这里开始办理，数据没有丢失。请输入同一口令以继续。"],
  too_short: ["A passphrase has at least 8 characters.", "口令至少需要 8 个字符。"],
  open_title: ["Your records", "您的病历"],
  passphrase: ["Your passphrase", "您的口令"],
  wrong_passphrase: ["This is not the passphrase that you chose here.", "这不是您在此设置的口令。"],
  open: ["Open", "打开"],
  has_wallet: [
    "This browser has a wallet already, so the invitation was not used. A new hospital is added under Records; another person needs another browser.",
    "此浏览器中已有钱包，邀请码未被使用。可在“病历”中添加新医院；其他人请使用另一个浏览器。",
  ],
  forgotten: ["I have forgotten it", "我忘记了口令"],
  forget_why: ["Erase the wallet from this browser, and bring everything back with your recovery code.", "请从此浏览器中清除钱包，再凭恢复码找回全部内容。"],
  forget: ["Erase it here", "在此清除"],
  forget_sure: ["Do you have your recovery code? Without it your keys are lost for good.", "您有恢复码吗？没有它，您的密钥将永久丢失。"],
  trust: ["Whom do I trust?", "我需要信任谁？"],
  trust_why: [
    "This page comes from {host}, which could change it to take your keys. Another hospital's page, or the program on your own computer, takes your recovery code, too. All of one version have this fingerprint:",
    "本页面来自 {host}，对方有可能改动页面以窃取您的密钥。您也可以凭恢复码改用其他医院的页面，或自己电脑上的程序。同一版本的指纹都是：",
  ],

  code_first: ["One thing first", "请先完成一件事"],
  code_first_why: ["A phone can get lost, and a browser may remove what it keeps.", "手机可能丢失，浏览器也可能清除所存的数据。"],
  code_written: ["I have it on paper", "我已记在纸上"],

  this_browser: ["This browser", "此浏览器"],
  kept: ["It has promised to keep your wallet.", "浏览器已承诺保留您的钱包。"],
  not_kept: [
    "It may remove your wallet; your recovery code brings it back. Choose “Add to Home Screen” in its menu to keep it for longer.",
    "浏览器可能清除您的钱包，届时可凭恢复码找回。在菜单中选择“添加到主屏幕”可保留更久。",
  ],
  lock: ["Lock", "锁定"],
  offline: ["You are offline. What you decide now counts once you are online again.", "您已离线。现在所作的决定将在恢复联网后生效。"],
  newer_here: ["There is a newer version.", "有新版本可用。"],
  update: ["Use it now", "立即使用"],

  not_open: ["Your wallet is not open", "您的钱包未打开"],
  open_here: ["Open it here", "在此打开"],
  elsewhere: ["It is open in another tab.", "钱包已在另一个标签页中打开。"],
  no_storage: ["This window cannot keep it. Use a window that is not private, in a newer browser.", "此窗口无法保存钱包。请使用较新浏览器的非无痕窗口。"],
  not_loaded: ["This page is not here yet", "此页面尚未载入"],
  no_module: ["It could not be loaded. Are you online?", "无法加载。请检查是否联网。"],
  evicted: ["The browser has removed it. Your recovery code brings everything back.", "浏览器已将其清除。凭恢复码可找回全部内容。"],
  damaged: ["What this browser has kept is damaged.", "此浏览器保存的数据已损坏。"],
  newer: ["A newer version has kept it. Close all its tabs, and open it again.", "钱包由较新的版本保存。请关闭所有标签页后重新打开。"],
  full: ["This device is full. Nothing is lost: make some room, and try again.", "本设备空间已满。数据没有丢失：请腾出空间后重试。"],
  stopped: ["The wallet had to stop, perhaps for want of memory. Nothing is lost: try again.", "钱包被迫中止，可能是内存不足。数据没有丢失：请重试。"],
});
