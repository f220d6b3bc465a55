// What doctors read about single sign-on, on the staff portal's sign-in and account pages.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  sign_on: ["Doctors: use single sign-on", "医生：使用单点登录"],
  own_window: ["Sign in to see this chart", "请登录后查看病历"],
  own_window_why: ["Caduceus asks for your passphrase only in a window of its own.", "Caduceus 只会在独立窗口中要求输入口令。"],
  open_window: ["Open in a new window", "在新窗口中打开"],
  link_next_time: [
    "To read charts without your passphrase next time, sign in, choose your name, and link your hospital account.",
    "如希望下次无需口令即可查看病历，请登录后点击您的姓名，并关联医院账户。",
  ],

  title: ["Single sign-on", "单点登录"],
  link_why: [
    "Link your hospital account to read charts and ask for consent without your passphrase. Writing and emergency access still need it.",
    "关联医院账户后，无需口令即可查看病历和请求授权。书写病历和紧急访问仍需口令。",
  ],
  link: ["Link your hospital account", "关联医院账户"],
  link_risk: [
    "Whoever can use or administer that account can then read what patients share with you, and they will see your name.",
    "关联后，能使用或管理该账户的人都能查看患者向您共享的病历，患者看到的将是您的姓名。",
  ],
  to_provider: ["Continue to the hospital's sign-in", "前往医院的登录页面"],
  is_yours: ["Is this your account?", "这是您的账户吗？"],
  came_back: ["The hospital's sign-in says that you are {account}.", "医院的登录系统显示您是 {account}。"],
  confirm: ["Yes, link it", "是，关联"],
  do_not_link: ["Do not link", "不关联"],
  linked_to: [
    "Linked to {account}. The link ends with a new passphrase, or after 90 days without signing in with your passphrase.",
    "已关联 {account}。更改口令或连续 90 天未使用口令登录后，关联将失效。",
  ],
  unlink: ["Unlink", "解除关联"],
});
