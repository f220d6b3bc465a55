// The plain causes of errors, each with its next step (later_problems.ts).
import type { Text } from "./table.ts";

export const table = {
  unverified: ["it did not pass a check, and was not accepted", "未通过核验，已被拒收"],
  unverified_step: [
    "Try again. If it happens again, show the hospital the technical details.",
    "请重试。如再次出现，请向医院出示技术详情。",
  ],
  full: ["there is no storage space left", "存储空间已满"],
  full_step: ["Free some space on the computer that runs Caduceus, then try again.", "请清理运行 Caduceus 的电脑的存储空间，然后重试。"],
  files: ["the disk cannot be used", "无法读写磁盘"],
  files_step: ["Check the disk and its permissions, or ask whoever looks after this computer.", "请检查磁盘及其权限，或联系电脑管理员。"],
  in_use: ["another Caduceus program is using this account", "另一个 Caduceus 程序正在使用此账户"],
  in_use_step: ["Wait for it or close it, then try again.", "请等待其结束或将其关闭，然后重试。"],
  outdated_step: [
    "Tell that hospital's front desk, and ask for another way until then.",
    "请告知该医院服务台，并咨询升级前的其他办理方式。",
  ],
  unexpected: ["{0} did not send what was asked for", "{0}未返回所需的内容"],
  unexpected_step: ["Try again later. If it goes on, tell the hospital.", "请稍后重试。如仍未恢复，请告知医院。"],
  unreachable: ["{0} cannot be reached", "暂时无法连接{0}"],
  unreachable_step: ["Try again in a few minutes. If it cannot wait, phone the hospital.", "请过几分钟再试。如有急事，请致电医院。"],
  unreachable_staff_step: [
    "Try again in a few minutes. If it cannot wait, phone that hospital or your IT department.",
    "请过几分钟再试。如情况紧急，请致电该医院或本院信息科。",
  ],
  no_gateway: ["{0} cannot be reached", "暂时无法连接{0}"],
  no_gateway_step: [
    "Check your internet connection. Try again later, or phone the hospital if it cannot wait.",
    "请检查网络连接，稍后再试。如有急事，请致电医院。",
  ],
  technical: ["there is a technical problem", "出现了技术问题"],
  technical_step: [
    "The technical details say what to do. Show them to the hospital's IT staff if you need help.",
    "处理方法请见技术详情。如需帮助，请向医院信息科出示。",
  ],

  the_hospital: ["the hospital", "医院"],
  the_patient: ["the patient", "该患者"],
  numbered_at: ["{0} at {1}", "{0}（存于{1}）"],
  with_code: ["{0} (code: {1})", "{0}（代码：{1}）"],
  both: ["{0}; {1}", "{0}；另外，{1}"],
} satisfies Record<string, Text>;
