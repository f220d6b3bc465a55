// What every face says.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  skip: ["Skip to the content", "跳到正文"],
  navigation: ["Pages", "页面"],
  other_language: ["中文", "English"],
  help: ["Help", "帮助"],
  other_language_is: ["切换到中文", "Switch to English"],
  sign_out: ["Sign out", "退出登录"],
  close: ["Close", "关闭"],
  back: ["Back", "返回"],
  show_more: ["Show more ({n})", "显示更多（{n}）"],
  not_printed: ["{n} more {n|is|are} not printed.", "另有 {n} 项未打印。"],
  show_older: ["Show older ones", "显示更早的内容"],
  working: ["One moment…", "请稍候…"],
  loading: ["Loading…", "正在加载…"],
  whose: ["For {name}", "为{name}办理"],
  optional: ["optional", "选填"],
  try_again: ["Try again", "重试"],
  download: ["Download", "下载"],
  print: ["Print", "打印"],
  qr_of: ["QR code: {text}", "二维码：{text}"],

  // In place of what only programs and operators know.
  unnamed_hospital: ["Hospital {name}", "{name} 医院"],
  with_account: ["{name} (account: {account})", "{name}（账户：{account}）"],
  notice_author: ["Front desk", "医院服务台"],
  unnamed_doctor: ["Dr {name}", "{name} 医生"],
  named_nurse: ["{name} (nurse)", "{name}（护士）"],
  named_pharmacist: ["{name} (pharmacist)", "{name}（药师）"],
  technical_details: ["Technical details", "技术详情"],
  get_help: ["Get help", "获取帮助"],

  // The camera.
  scan_code: ["Scan the code", "扫描二维码"],
  scan_how: ["Hold the code into the picture.", "请将二维码对准画面。"],
  camera_picture: ["What the camera sees", "摄像头画面"],
  camera_forbidden: [
    "The browser does not let this page see the camera. Allow it beside the page's address, or choose the file or a photo of the code.",
    "浏览器不允许本页面使用摄像头。请在地址栏旁允许，或改为选择文件或二维码的照片。",
  ],
  camera_missing: [
    "This computer has no camera. Choose the file, or a photo of the code.",
    "此电脑没有摄像头。请选择文件或二维码的照片。",
  ],
  camera_busy: [
    "Another program uses the camera. Close that one and try again, or choose the file or a photo of the code.",
    "摄像头正被其他程序使用。请关闭该程序后重试，或选择文件或二维码的照片。",
  ],
  camera_fails: [
    "The camera does not open here. Choose the file, or a photo of the code.",
    "无法打开摄像头。请选择文件或二维码的照片。",
  ],

  // What a field says when something is wrong with it.
  tick_missing: ["Confirm this first.", "请先勾选确认。"],
  field_missing: ["Please fill this in.", "请填写此项。"],
  field_number: ["Please give a number from {least} to {most}.", "请输入 {least} 到 {most} 之间的数字。"],
  field_long: ["Please shorten this by {n} {n|character|characters}.", "请删减约 {n} 个字符。"],
  field_wrong: ["This is not right yet. Please look at it again.", "填写有误，请检查。"],

  // The program behind the page.
  gone: [
    "Caduceus on this computer does not answer. Trying again; the page goes on by itself.",
    "本机的 Caduceus 没有响应。正在重试，恢复后页面会自动继续。",
  ],
  portal_gone: [
    "The hospital's server does not answer. When it is back, you may have to sign in again.",
    "医院服务器没有响应。恢复后，您可能需要重新登录。",
  ],
  portal_locked: ["Your session has ended. Sign in again.", "会话已结束，请重新登录。"],
  locked: ["This page is locked", "页面已锁定"],
  locked_why: [
    "It opens by the link that Caduceus shows when it starts. Start it again, and open the new link.",
    "请用 Caduceus 启动时显示的链接打开本页面。重新启动它，再打开新的链接。",
  ],
  no_answer: [
    "Caduceus stopped answering, so it is not certain whether this was done. Look here again when it is back.",
    "Caduceus 中途停止响应，无法确定是否已完成。待恢复后请在此查看。",
  ],
  odd_answer: ["Caduceus gave an answer that this page does not understand.", "页面无法识别 Caduceus 的答复。"],
  page_fault: ["This part of the page could not be shown.", "页面的这一部分无法显示。"],
  no_such_page: ["There is no such page here", "没有此页面"],
  no_such_page_why: ["The address may be old. Choose a page from the menu.", "地址可能已失效。请从菜单中选择页面。"],

  // The lookup.
  id_number: ["Identity number", "证件号码"],
  id_number_hint: ["Of an identity card, passport or insurance card", "身份证、护照或医保卡的号码"],
  full_name: ["Full name", "完整姓名"],
  full_name_hint: ["As the document has it; it works together with the date of birth", "与证件一致；需与出生日期一起填写"],
  date_of_birth: ["Date of birth", "出生日期"],
});
