// What a doctor reads about the consent requests that they have made.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  notified_waiting: ["The patient has not been notified yet.", "尚未通知到患者。"],
  notified_sent: ["A notification was sent to the patient.", "已向患者发送通知。"],
  notified_failed: ["The notification could not be delivered. Tell the patient yourself.", "通知未能送达，请您自行告知患者。"],
  notified_off: ["The patient gets no notifications. Tell them yourself.", "患者未开启通知，请您自行告知。"],
  waits: ["No answer yet", "尚未答复"],
  denied: ["The patient declined", "患者已拒绝"],
  granted: ["The answer is incomplete", "答复不完整"],
  asked: ["Requested on {time}: {what}. Purpose: {purpose}", "{time} 请求查看：{what}。用途：{purpose}"],
  records_at: ["records at {hospital}", "{hospital} 的病历"],
  passed_by: ["Passed on to you by {doctor}.", "由 {doctor} 转交给您。"],
  passed_to: ["Passed on to {doctor}", "已转交给 {doctor}"],
});
