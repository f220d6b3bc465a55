// Bundles a module of web/src, so that a test can run it without a browser.
import { build } from "esbuild";
import { webcrypto } from "node:crypto";
import { fileURLToPath } from "node:url";

globalThis.crypto ??= webcrypto; // Debian 12 has Node.js 18, which lacks this global of the browsers.

export async function load(file, languages = ["en-GB"]) {
  const made = await build({
    absWorkingDir: fileURLToPath(new URL("..", import.meta.url)),
    entryPoints: [`./src/${file}`],
    bundle: true,
    format: "esm",
    write: false,
    define: { "globalThis.navigator": JSON.stringify({ languages }) },
  });
  return import(`data:text/javascript;base64,${Buffer.from(made.outputFiles[0].contents).toString("base64")}`);
}
