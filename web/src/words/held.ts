// What a doctor reads about records that their patient has not been given yet.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  title: ["Not yet released to the patient", "尚未向患者发布"],
  untitled: ["Record {place} of {time}", "{time} 的病历 {place}"],
  until: ["The patient gets it on {time} at the latest.", "患者最迟于 {time} 收到。"],
  confidential: ["Confidential: kept from a parent or guardian.", "保密：家长或监护人看不到。"],
  release: ["Release", "发布"],
  ask: ["Release this record?", "发布这份病历？"],
  effect: [
    "It appears in the patient's app at once, with its earlier versions. You cannot undo this.",
    "这份病历及其先前版本会立即出现在患者的应用中，无法撤销。",
  ],
  agreed: ["A parent or guardian may read this confidential record", "允许家长或监护人查看这份保密病历"],
  release_now: ["Release now", "立即发布"],
});
