// Copies the READMEs, the changelog and docs/ into one folder, as the package installs them, and adapts their links to it.
//   node collect_docs.mjs OUT
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));
const out = process.argv[2];
const filesIn = (folder) =>
  readdirSync(join(root, folder), { withFileTypes: true }).flatMap((one) =>
    one.isDirectory() ? filesIn(`${folder}/${one.name}`) : [`${folder}/${one.name}`],
  );
const manual = filesIn("docs").filter((path) => !path.startsWith("docs/progress/"));
const atTop = ["README.md", "README.zh-CN.md", "CHANGELOG.md", "packaging/debian/copyright", "packaging/nginx.conf"];
const installedAs = new Map([
  ...atTop.map((path) => [path, basename(path)]),
  ...manual.map((path) => [path, path]),
  ["LICENSE", "copyright"],
]);

// A link to a file that only the source tree has becomes plain text.
function withInstalledLinks(source, text) {
  const installed = (path) => {
    const target = installedAs.get(join(dirname(source), path));
    return target && relative(dirname(installedAs.get(source)), target);
  };
  return text
    .replace(/\[([^[\]]*)\]\(([^):#]+)(#[^)]*)?\)/g, (_link, label, path, heading = "") =>
      installed(path) ? `[${label}](${installed(path)}${heading})` : label,
    )
    .replace(/(?<=src=")[^":]+(?=")/g, (path) => installed(path) ?? path);
}

rmSync(out, { recursive: true, force: true });
for (const source of [...atTop, ...manual]) {
  const bytes = readFileSync(join(root, source));
  const target = join(out, installedAs.get(source));
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, source.endsWith(".md") ? withInstalledLinks(source, String(bytes)) : bytes);
}
