// Copies the READMEs, the changelog and docs/ into one folder, as the package installs them, and adapts their links to it.
//   node collect_docs.mjs OUT
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));
const out = process.argv[2];
const docs = readdirSync(join(root, "docs"), { withFileTypes: true }).filter((one) => one.isFile());
const fromPackaging = ["packaging/debian/copyright", "packaging/nginx.conf"];
// SECURITY.md is left out: in one folder it would differ from security.md by case alone.
const sources = ["README.md", "README.zh-CN.md", "CHANGELOG.md", ...docs.map((one) => `docs/${one.name}`), ...fromPackaging];
const installedAs = new Map([...sources.map((path) => [path, basename(path)]), ["LICENSE", "copyright"]]);

// A link to a file that only the source tree has becomes plain text.
function withInstalledLinks(source, text) {
  const installed = (path) => installedAs.get(join(dirname(source), path));
  return text
    .replace(/\[([^[\]]*)\]\(([^):#]+)(#[^)]*)?\)/g, (_link, label, path, heading = "") =>
      installed(path) ? `[${label}](${installed(path)}${heading})` : label,
    )
    .replace(/(?<=src=")[^":]+(?=")/g, (path) => installed(path) ?? path);
}

rmSync(out, { recursive: true, force: true });
mkdirSync(out, { recursive: true });
for (const source of sources) {
  const bytes = readFileSync(join(root, source));
  writeFileSync(join(out, basename(source)), source.endsWith(".md") ? withInstalledLinks(source, String(bytes)) : bytes);
}
