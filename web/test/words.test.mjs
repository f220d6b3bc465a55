// Every text that people read is there in both languages, with the same values in it.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { test } from "node:test";
import { load } from "./load.mjs";

const folder = new URL("../src/words/", import.meta.url);
// English has forms for one and many, {n|record|records}, which Chinese does not need. Nor does it always need a {@your}.
const places = (text) => [...new Set(text.match(/\{[^}|@]*\}/g))].sort();

for (const file of await readdir(folder)) {
  const { table } = await load(`words/${file}`);
  if (!table) continue;
  test(`${file} is complete`, () => {
    for (const [key, [english, chinese]] of Object.entries(table)) {
      assert.ok(english && chinese, `${key} is empty in a language`);
      assert.match(chinese, /[\u4e00-\u9fff]|English/, `${key} has no Chinese`);
      assert.doesNotMatch(english, /\b(s?he|hers?|hi[ms])\b/i, `${key} assumes a gender`);
      assert.deepEqual(places(chinese), places(english), `${key} does not have the same values in both languages`);
    }
  });
}

// docs/reference/translating.md has the term to use instead of each.
const abandoned = [
  "急诊访问 急救访问 紧急授权 急救调阅 紧急调阅 急诊请求 急诊时隐藏 急诊清单 急诊索引 急诊目录 紧急索引",
  "前台 照护团队 医护团队 就诊卡 代办 隐私保护负责人 管理台 工作台页面 院内页面 执照 执业许可",
  "访问日志 调阅记录 查阅记录 员工日志 争议 申诉 连续备份 持续备份 账号 病案号 化验 注册令牌 疾病与诊断 交易",
].flatMap((line) => line.split(" "));

test("each concept has one Chinese term", async () => {
  for (const file of [...(await readdir(folder)), "../../../po/zh_CN.po"]) {
    const text = await readFile(new URL(file, folder), "utf8");
    const found = abandoned.filter((term) => text.includes(term));
    assert.deepEqual(found, [], `${file} has a term that docs/reference/translating.md replaces`);
  }
});
