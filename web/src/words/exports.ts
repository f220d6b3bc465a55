// The backup file.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  backup_title: ["Backup in a file", "文件备份"],
  backup_why: [
    "If you lose both this device and your recovery code, a backup file brings {@your} records back.",
    "万一本设备和恢复码都丢失，可以用备份文件找回病历。",
  ],
  backup_last: ["Last backup: {time}.", "上次备份：{time}。"],
  backup_lacks: ["Make a new one: since then you have added {names}.", "此后您新增了{names}，请重新备份。"],
  backup_now: ["Make a backup now", "立即备份"],
  backup_ready: [
    "The backup is ready, and opens with your current password. Keep it somewhere other than this device.",
    "备份已生成，用您当前的密码即可打开。请把它存放到本设备以外的地方。",
  ],
  backup_save: ["Save the file", "保存文件"],
  backup_saved: [
    "The file is saved. Keep a copy somewhere other than this device.",
    "文件已保存。请在本设备以外的地方另存一份。",
  ],
  password_for_file: ["A password for this file", "为此文件设置密码"],
  password_advice: [
    "At least 8 characters. Write it down: nobody can open the file without it.",
    "至少 8 个字符。请记下来：没有密码，谁也无法打开此文件。",
  ],
  password_again: ["The same password again", "再次输入密码"],
  password_short: ["Use at least 8 characters.", "密码至少需要 8 个字符。"],
  passwords_differ: ["The two passwords are not the same.", "两次输入的密码不一致。"],
});
