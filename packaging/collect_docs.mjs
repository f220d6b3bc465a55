// Copies the READMEs, the changelog and docs/ into one folder, as the package installs them, and adapts their links to it.
// It adds the two pages that the repository does not have: PROGRAM prints the command reference, and a script the table of requests.
//   node collect_docs.mjs OUT PROGRAM
import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));
const [out, program] = process.argv.slice(2);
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

const outputOf = (command, ...args) => execFileSync(command, args, { maxBuffer: Infinity });
// In the repository, a link to a generated page leads to its `entry` on the contents page, which says how to print the page.
const generated = [
  {
    entry: "docs/README.md#command-reference",
    page: "docs/reference/command-reference.md",
    text: outputOf(program, "manual", "--markdown"),
  },
  {
    entry: "docs/README.md#requests",
    page: "docs/reference/requests.md",
    text: outputOf(process.execPath, join(root, "tools/request_table.mjs")),
  },
];
for (const { entry, page } of generated) installedAs.set(entry, page);

// A link to a file that only the source tree has becomes plain text.
function withInstalledLinks(source, text) {
  const installed = (path) => {
    const target = installedAs.get(join(dirname(source), path));
    return target && relative(dirname(installedAs.get(source)), target);
  };
  return text
    .replace(/\[([^[\]]*)\]\(([^):#]+)(#[^)]*)?\)/g, (_link, label, path, heading = "") => {
      const target = installed(path + heading) ?? (installed(path) && installed(path) + heading);
      return target ? `[${label}](${target})` : label;
    })
    .replace(/(?<=src=")[^":]+(?=")/g, (path) => installed(path) ?? path);
}

rmSync(out, { recursive: true, force: true });
for (const source of [...atTop, ...manual]) {
  const bytes = readFileSync(join(root, source));
  const target = join(out, installedAs.get(source));
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, source.endsWith(".md") ? withInstalledLinks(source, String(bytes)) : bytes);
}
for (const { page, text } of generated) writeFileSync(join(out, page), text);
