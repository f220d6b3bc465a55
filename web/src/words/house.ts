// What people read who sign in to the pages in a house.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  sign_in: ["Sign in", "登录"],
  sign_in_at: ["Sign in to the staff portal", "登录员工门户"],
  name: ["Your name here", "登录名"],
  name_hint: ["The account name that your hospital gave you", "医院分配给您的账户名"],
  passphrase: ["Your passphrase", "口令"],

  touch: ["Now your security key", "请使用安全密钥"],
  touch_how: [
    "Plug it in and touch it, or put your finger on this computer's reader.",
    "请插入并触碰密钥，或将手指放在本机的指纹识别器上。",
  ],
  first_key_why: [
    "Your hospital requires a security key. Choose one that you carry with you, such as a USB key or your phone: a key stored on this computer works only here.",
    "本院要求使用安全密钥。请选择可随身携带的密钥，如 USB 密钥或手机：保存在本机的密钥只能在本机使用。",
  ],
  drafts_are_kept: ["Unfinished forms are kept until their authors sign in again.", "未完成的表单已保留，填写者重新登录后即可继续。"],
  no_key: ["No security key at hand?", "身边没有安全密钥？"],
  no_key_how: [
    "Call your hospital's IT service: its command “lost-key” lets you in with your passphrase at once. In an emergency, do not wait: ask another doctor to open the patient's records.",
    "请联系医院信息科：运行“lost-key”命令后，您可立即凭口令登录。如遇急诊请勿等待，请让另一位医生调阅患者病历。",
  ],
  ask_again: ["Ask it again", "重试"],
  other_person: ["Sign in as somebody else", "以其他人身份登录"],

  begin_why: [
    "Your hospital gave you an invitation. It works once, and makes your folder on the hospital's computer.",
    "医院给了您一个邀请码。它只能使用一次，会在医院的电脑上建立您的文件夹。",
  ],

  your_account: ["Your account", "您的账户"],
  signed_in_as: ["You are signed in as {name}. Use this name whenever you sign in.", "您的登录名是 {name}，今后请用它登录。"],
  to_pages: ["To your pages", "前往您的页面"],
  signs_out_itself: [
    "Sign out when you leave a computer that others use. You are signed out after 30 minutes without use, and after 12 hours in any case.",
    "离开公用电脑前请退出登录。30 分钟未操作或登录满 12 小时后会自动退出。",
  ],

  keys: ["Security keys", "安全密钥"],
  keys_why: [
    "With a security key nobody signs in as you who only knows your passphrase. Add two, in case you lose one.",
    "使用安全密钥后，只知道口令的人无法以您的身份登录。建议添加两个，以防丢失。",
  ],
  keys_asked: ["You are asked for one of these after your passphrase.", "输入口令后，还须使用以下密钥之一。"],
  key_added: ["{name}, added on {date}", "{name}，添加于 {date}"],
  key_elsewhere: ["works at {host} only", "仅可用于 {host}"],
  add_key: ["Add a security key", "添加安全密钥"],
  key_name: ["How do you call it?", "给它起个名字"],
  key_name_hint: ["For example: blue key, computer in room 4", "例如：蓝色密钥、4 号诊室的电脑"],
  key_nameless: ["Security key", "安全密钥"],
  remove_key: ["Remove", "移除"],
  remove_key_of: ["Remove “{name}”?", "移除“{name}”？"],
  remove_last: ["Then your passphrase alone is enough to sign in.", "移除后，仅凭口令即可登录。"],
  key_needs_name: [
    "Browsers use security keys only where a page is opened by a name. This one is open as {host}: ask who looks after your computers for its name.",
    "浏览器只允许在以名称打开的页面上使用安全密钥。本页是以 {host} 打开的：请向电脑管理员询问其名称。",
  ],
  key_unknown_here: ["This browser cannot use security keys.", "此浏览器不支持安全密钥。"],
  key_silent: ["The security key did not answer. Try again.", "安全密钥没有响应，请重试。"],
  key_known: ["You have added this security key already.", "此安全密钥已添加过。"],

  change_passphrase: ["Change your passphrase", "更改口令"],
  change_why: [
    "Then you sign in anew, everywhere. Any access tokens that you made for other programs stop working.",
    "更改后，须在各处重新登录。您为其他程序创建的访问令牌也将失效。",
  ],
  passphrase_now: ["Your passphrase until now", "当前口令"],
});
