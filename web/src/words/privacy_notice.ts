// What staff read about publishing the hospital's privacy notice.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  title: ["Privacy notice", "隐私声明"],
  missing: ["None is published, so the app tells patients to ask the front desk.", "尚未发布，应用会提示患者向服务台索取。"],
  read: ["What patients read", "患者看到的内容"],
  upload: ["Upload a notice", "上传声明"],
  how: [
    "Use plain text of up to 32 kB, with each paragraph on one line. One language is enough. This replaces the notice in both languages, and anyone can read it.",
    "请使用不超过 32 kB 的纯文本，每段一行，提供一种语言即可。发布后将替换原有的中英文声明，任何人都能查看。",
  ],
  english: ["In English", "英文版"],
  chinese: ["In Chinese", "中文版"],
  publish: ["Publish", "发布"],
});
