// The advice and the device's name, by the user agents that browsers send.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./load.mjs";

const { adviceFor, deviceOf } = await load("wallet/browser.ts");
const apple = "AppleWebKit/605.1.15 (KHTML, like Gecko)";
const iPhone = `Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) ${apple}`;
const mac = `Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) ${apple} Version/17.5 Safari/605.1.15`;
const android = (model) =>
  `Mozilla/5.0 (Linux; Android 14; ${model}) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/126.0.0.0 Mobile Safari/537.36`;

const cases = [
  [android("K"), "Chrome Android", undefined],
  [`${android("K")} EdgA/126.0.0.0`, "Edge Android", undefined],
  ["Mozilla/5.0 (Android 14; Mobile; rv:128.0) Gecko/128.0 Firefox/128.0", "Firefox Android", undefined],
  [`${android("V2309A; wv")} VivoBrowser/14.7.0.0`, "Chrome Android", undefined],
  [`${android("V2309A; wv")} MicroMessenger/8.0.49`, "WeChat Android", "in_app"],
  [`${android("V2309A")} AlipayClient/10.5.96`, "Chrome Android", "in_app"],
  [`${iPhone} Mobile/21F90 Safari/604.1 [FBAN/FBIOS;FBAV/470.0]`, "Safari iPhone", "in_app"],
  [`${iPhone} Mobile/15E148`, "Safari iPhone", "in_app"],
  [`${iPhone} Version/17.5 Mobile/15E148 Safari/604.1`, "Safari iPhone", "install"],
  [`${iPhone} CriOS/126.0 Mobile/15E148 Safari/604.1`, "Chrome iPhone", "install"],
  [mac, "Safari iPad", "install"],
  [mac, "Safari Mac", "dock", 0],
  [android("K").replace("Linux; Android 14; K", "Macintosh").replace("Mobile ", ""), "Chrome Mac", undefined, 0],
  [mac.replace(/Macintosh.*?\)/, "X11; Linux x86_64)"), "Safari Linux", undefined, 0],
];

test("each browser gets its name and its advice, and an installed app gets no advice", () => {
  for (const [userAgent, name, advice, maxTouchPoints = 5] of cases) {
    const agent = { userAgent, maxTouchPoints };
    assert.equal(Object.values(deviceOf(agent)).join(" "), name);
    assert.equal(adviceFor(agent, false), advice, userAgent);
    assert.equal(adviceFor(agent, true), undefined);
  }
});
