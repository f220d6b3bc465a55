// Opens the browser that is on PATH: Debian's Chromium, or Chrome.
import { accessSync, constants } from "node:fs";
import path from "node:path";
import { chromium } from "playwright-core";
import { scaled } from "../../tools/devnet/patience.mjs";

const names = ["chromium", "chromium-browser", "google-chrome"];

// Chromium preloads the address bar's popups as web pages, which costs a second of processor time per window.
const unusedFeatures = ["WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "WebUIOmniboxFullPopup"];
// Only the last --disable-features counts, so ours repeats those that Playwright disables.
const disabledByPlaywright = [
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "SuppressFullscreenFromUnfocusedView",
  "ThirdPartyStoragePartitioning",
];
const args = [`--disable-features=${[...disabledByPlaywright, ...unusedFeatures].join(",")}`];

function canRun(file) {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

// `film`: what its camera sees, a file of Y4M. Pages may not use it until they are allowed to.
// With a `profile`, a folder, it returns a context that keeps its storage there.
export async function openBrowser({ film, profile, ...screen } = {}) {
  const folders = (process.env.PATH ?? "").split(path.delimiter);
  const found = folders.flatMap((folder) => names.map((name) => path.join(folder, name))).find(canRun);
  if (!found) throw new Error("there is no browser on PATH: apt-get install chromium");
  const camera = film ? ["--use-fake-device-for-media-stream", `--use-file-for-fake-video-capture=${film}`] : [];
  const options = { executablePath: found, args: [...args, ...camera], timeout: scaled() };
  return profile ? chromium.launchPersistentContext(profile, { ...options, ...screen }) : chromium.launch(options);
}
