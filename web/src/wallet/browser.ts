// What kind of browser this is, and whether the app can live in it.
import type { MissingFeature } from "./messages.ts";

type Agent = Pick<Navigator, "userAgent" | "maxTouchPoints">;

const firstMatch = (patterns: Record<string, RegExp>, text: string) => Object.keys(patterns).find((name) => patterns[name]?.test(text));

function systemOf({ userAgent, maxTouchPoints }: Agent): string | undefined {
  if (/Macintosh/.test(userAgent) && maxTouchPoints > 1) return "iPad"; // which asks for desktop pages
  const phones = { iPhone: /iPhone|iPod/, iPad: /iPad/, HarmonyOS: /Harmony/, Android: /Android/ };
  return firstMatch({ ...phones, Windows: /Windows/, Mac: /Macintosh/, ChromeOS: /CrOS/, Linux: /Linux/ }, userAgent);
}

export const isIos = (agent: Agent) => /^iP/.test(systemOf(agent) ?? "");

// Returns the names of the browser and its system, where they are known.
export function deviceOf(agent: Agent): { browser?: string; system?: string } {
  const rebranded = { WeChat: /MicroMessenger/, Edge: /Edg(A|iOS)?\//, Samsung: /SamsungBrowser/, Huawei: /HuaweiBrowser/, Opera: /OPR\// };
  const browser = firstMatch({ ...rebranded, Firefox: /Firefox|FxiOS/, Chrome: /Chrome|CriOS/, Safari: /AppleWebKit/ }, agent.userAgent);
  return { browser, system: systemOf(agent) };
}

// Android's mark of a web view, "; wv)", is not here, because the browsers of several phone makers have it too.
const otherApps =
  /MicroMessenger|AlipayClient|DingTalk|Weibo|\bQQ\/|Lark\/|Bytedance|aweme|baiduboxapp|FBAN|FBAV|FB_IAB|Instagram|\bLine\/|KAKAOTALK|Snapchat|LinkedInApp|\bGSA\//;

export type AdviceKind = "in_app" | "install" | "dock";

// Says why a new patient should move before they use their invitation. Another app's browser keeps the data inside that
// app. A tab of Safari, or of any browser on iOS, loses it after a week without a visit, and an installed app has a separate storage.
export function adviceFor(agent: Agent, isInstalled: boolean): AdviceKind | undefined {
  if (isInstalled) return undefined;
  if (otherApps.test(agent.userAgent)) return "in_app";
  if (systemOf(agent) === "Mac" && deviceOf(agent).browser === "Safari") return "dock";
  if (!isIos(agent)) return undefined;
  return /Safari\//.test(agent.userAgent) ? "install" : "in_app";
}

export const isInstalled = () => !!(navigator as { standalone?: boolean }).standalone || matchMedia("(display-mode: standalone)").matches;

// A module with nothing but the type of a function that returns a v128.
const usesSimd = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, 1, 5, 1, 0x60, 0, 1, 0x7b);

export function missingFeature(): MissingFeature | undefined {
  if (!isSecureContext) return "insecure";
  if (typeof WebAssembly !== "object") return "no_webassembly";
  if (!WebAssembly.validate(usesSimd)) return "no_simd";
  if (!navigator.storage?.getDirectory) return "no_files";
  return navigator.locks ? undefined : "no_locks";
}
