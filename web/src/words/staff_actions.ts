// The staff log's roles, outcomes and actions in words, for privacy officers and patients alike.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  "role operator": ["System operator", "系统管理员"],
  "role clerk": ["Front desk", "服务台"],
  "role privacy-officer": ["Privacy officer", "隐私专员"],
  "role unassigned": ["Staff, no role set", "员工（未设角色）"],
  "role doctor": ["Doctor", "医生"],
  "role node": ["Automatic", "系统自动"],

  "outcome started": ["Started, not finished", "已开始，未结束"],
  "outcome ordered": ["Sent for approval", "已提交审批"],
  "outcome failed": ["Failed", "未成功"],
  "outcome refused": ["Not allowed", "已被拒绝"],

  "kind change": ["Other change", "其他变更"],
  "kind view": ["Other view", "其他查看"],
  "kind sign_in": ["Sign-in settings", "登录设置"],

  "action invite": ["Invitation", "发出邀请"],
  "action cancel-invitation": ["Invitation cancelled", "作废邀请"],
  "action invite-again": ["Re-admission: code for a new app", "恢复访问：为新的应用发码"],
  "action upload": ["File upload", "上传文件"],
  "action stop": ["Stop of the server", "停止服务器"],
  "action readmit": ["Re-admission: records moved to a new app", "恢复访问：病历转入新的应用"],
  "action readmission": ["Re-admission: records moved to a new app", "恢复访问：病历转入新的应用"],
  "action name-patient": ["Change of name or date of birth", "修改姓名或出生日期"],
  "action represent": ["Change of representative", "变更代理人"],
  "action bind-number": ["Adding a medical record number", "绑定病历号"],
  "action unbind-number": ["Removing a medical record number", "解绑病历号"],
  "action dismiss-merge": ["Merge of two entries dismissed", "忽略档案合并"],
  "action erase": ["Erasure of a record", "删除病历"],
  "action reject-erasures": ["Erasure reversed after a restore", "恢复备份后撤销删除"],
  "action approve": ["Requested change approved", "批准变更申请"],
  "action cancel-order": ["Requested change cancelled", "取消变更申请"],
  "action order-executed": ["Requested change carried out", "变更申请已执行"],
  "action order-lapsed": ["Requested change lapsed, and was not made", "变更申请已失效，未作更改"],
  "action order-objected": ["Objection received", "收到异议"],
  "action answer": ["Answer to a dispute", "答复异议"],
  "action answer-report": ["Answer to an error report", "答复差错报告"],
  "action review": ["Review of an emergency access", "审核急救访问"],
  "action case-number": ["Case number for an emergency", "登记急救病例号"],
  "action hire": ["New licence for a doctor", "签发医生工作证"],
  "action renew": ["Renewal of a licence", "工作证续期"],
  "action revoke": ["Dismissal of a doctor", "医生停职"],
  "action reinstate": ["Reinstatement of a doctor", "医生复职"],
  "action reset-pin": ["New PIN for a doctor", "重置医生 PIN"],
  "action clerk": ["Change to a staff account", "变更员工账户"],
  "action backup": ["Backup", "备份"],
  "action restore": ["Restore from a backup", "从备份恢复"],
  "action serve": ["Start of the server", "启动服务器"],
  "action sign-in": ["Sign-in", "登录"],
  "action patients": ["Viewed name and date of birth", "查看姓名和出生日期"],
  "action namesakes": ["Searched by name and date of birth", "按姓名和出生日期查找"],
  "action records": ["Viewed the titles of records", "查看病历标题"],
  "action numbers": ["Viewed medical record numbers", "查看病历号"],
  "action invitations": ["Viewed invitations", "查看邀请"],
  "action orders": ["Viewed requested changes", "查看变更申请"],
  "action disputes": ["Viewed disputes", "查看异议"],
  "action error-reports": ["Viewed error reports", "查看差错报告"],
  "action emergencies": ["Viewed emergency accesses", "查看急救访问"],
  "action log": ["Viewed who read records", "查看病历访问记录"],
  "action staff-log": ["Viewed what staff did", "查看员工操作日志"],
});

// Returns nothing for a value without a text, such as one that a newer hospital sends.
export function staffWord(what: "role" | "outcome" | "kind" | "action", value: string): string {
  const key = `${what} ${value}`;
  return key in table ? say(key as "role clerk") : "";
}
