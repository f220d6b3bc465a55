// The staff log's actions that concern no patient. They are apart from staff_actions.ts, which a patient's app loads.
import { staffWord } from "./staff_actions.ts";
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  "name-doctor": ["Change of a doctor's name or speciality", "修改医生姓名或专科"],
  profile: ["Change of the hospital's name or contact details", "修改医院名称或联系方式"],
  "publish-privacy-notice": ["Publication of the privacy notice", "发布隐私声明"],
  identifiers: ["Declaration of record number systems", "声明病历号体系"],
  "watch-feed": ["Change of the warning about a silent system", "修改院内系统的无消息警告"],
  "token make": ["Access given to another system", "为其他系统开通访问"],
  "token revoke": ["End of another system's access", "终止其他系统的访问"],
  import: ["Import of records", "导入病历"],
  apply: ["Application to join the consortium", "申请加入联盟"],
  admit: ["Vote on admitting a hospital", "表决接纳医院"],
  expel: ["Vote on expelling a hospital", "表决开除医院"],
  rules: ["Vote on the consortium's rules", "表决联盟规则"],
  rotate: ["Replacement of the hospital's key", "更换本院密钥"],
  "take-over": ["Taking over another hospital's records", "接管其他医院的病历"],
  close: ["Closing of the hospital", "关闭本院"],
  init: ["Change of the server's settings", "修改服务器设置"],
  passphrase: ["Correct password, before the security key", "密码正确，待验证安全密钥"],
  "change-passphrase": ["Change of a password", "修改密码"],
  "add-security-key": ["Adding a security key", "添加安全密钥"],
  "remove-security-key": ["Removing a security key", "移除安全密钥"],
  "lost-key": ["Sign-in allowed without a lost security key", "安全密钥丢失，允许仅凭密码登录"],
  "damaged-entry": ["An entry of this log is damaged", "本日志有一条记录已损坏"],
});

export function actionWord(action: string): string {
  return Object.hasOwn(table, action) ? say(action as "init") : staffWord("action", action);
}
