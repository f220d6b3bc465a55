// What a form says about its draft.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  saving: ["Saving the draft…", "正在保存草稿…"],
  saved: ["Draft saved.", "草稿已保存。"],
  in_browser: ["Draft saved in this browser.", "草稿已保存在此浏览器中。"],
  not_saved: ["The draft is not saved yet. Keep this page open.", "草稿尚未保存，请勿关闭此页面。"],
  discard: ["Discard the draft", "放弃草稿"],
});
