// Runs the walk-through in both languages, and checks that the guides quote its current output. The n-th block of a guide that is marked
// as `text` is the n-th step.
//   node examples/paper/check.mjs PROGRAM           checks the program and both guides
//   node examples/paper/check.mjs PROGRAM --write   first writes the program's output into the guides
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";

const [program, mode] = process.argv.slice(2);
const sections = ["3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "4.5.1", "4.5.2", "4.5.3", "4.5.4", "4.5.5", "4.5.6"];
const quotation = /(?<=^```text\n)[\s\S]*?(?=^```$)/gm;

/**
 * Returns what the program prints, after checking its exit status.
 * @param {string[]} options
 * @param {{status?: number, locale?: string}} [expected]
 */
function run(options, { status = 0, locale = "C" } = {}) {
  const result = spawnSync(program, options, { encoding: "utf8", env: { ...process.env, LC_ALL: "", LC_MESSAGES: "", LANG: locale } });
  assert.equal(result.status, status, `${program} ${options.join(" ")}: ${result.error ?? result.stderr}`);
  return result.stdout;
}

/** @param {string} output */
const stepsOf = (output) => output.split(/^(?=== )/m).map((step) => `${step.trimEnd()}\n`);

/**
 * @param {string} path of the guide, from the root of the repository
 * @param {string[]} steps
 */
function checkGuide(path, steps) {
  const file = new URL(`../../${path}`, import.meta.url);
  if (mode === "--write") {
    const left = [...steps];
    writeFileSync(
      file,
      readFileSync(file, "utf8").replace(quotation, (old) => left.shift() ?? old),
    );
  }
  const guide = readFileSync(file, "utf8");
  const remedy = `node examples/paper/check.mjs ${program} --write`;
  assert.deepEqual(guide.match(quotation), steps, `${path} does not quote the current output. To renew it: ${remedy}`);

  const covered = steps.flatMap((step) => step.match(/^== .*\[(.*)\]$/m)?.[1].split(", ") ?? []);
  for (const section of sections) {
    assert.ok(covered.includes(section), `no step covers section ${section}`);
    assert.ok(guide.includes(`\n| ${section} `), `the table of sections in ${path} lacks ${section}`);
  }
}

const english = stepsOf(run(["--lang", "en"], { locale: "zh_CN.UTF-8" }));
checkGuide("docs/paper/paper.md", english);
checkGuide("docs/paper/paper.zh.md", stepsOf(run([], { locale: "zh_CN.UTF-8" })));

// Every step after the overview has to show other values under another seed, and still has to refuse its cheats.
const reseeded = stepsOf(run(["--seed", "2"]));
assert.equal(reseeded.length, english.length);
assert.equal(reseeded[0], english[0]);
for (let step = 1; step < english.length; ++step) assert.notEqual(reseeded[step], english[step]);

assert.match(run(["--help"]), /^Usage: /);
assert.match(run(["--help", "--lang=zh"]), /^用法：/);
for (const wrong of [["--lang", "fr"], ["--seed", "-1"], ["--seed", "1x"], ["--seed"], ["--other"]]) run(wrong, { status: 2 });
console.log(`paper: ${english.length} steps ran in both languages, and the guides are current`);
