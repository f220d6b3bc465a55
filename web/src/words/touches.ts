// What is said while a fingerprint is taken.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  same_touch: ["this picture has been added already", "此图片已添加过"],
  from_reader: ["Take a touch from the reader", "用指纹仪采集一次"],
  pictures: ["Pictures of the finger", "指纹图片"],
  pictures_hint: [
    "One for each touch, from the reader's own software. Lay the fingertip flat, and lift it between touches.",
    "每次按压一张，由指纹仪自带软件生成。请将指肚放平，每次按压后抬起手指。",
  ],
  touch: ["Touch {n}", "第 {n} 次按压"],
  drop_touch: ["Remove touch {n}", "删除第 {n} 次按压"],
  remove: ["Remove", "删除"],
  counted: ["Good touches: {n}. Needed: {wanted}.", "合格按压：{n} 次，需要 {wanted} 次。"],
  checking: ["Checking the touch…", "正在检查…"],
  which_finger: ["Which finger?", "哪根手指？"],
});
