// Compares `bench crypto`, `sup` and `share` of two builds, in turns. Exits with status 1 if a figure is worse or missing.
//   node bench/against_release.mjs OLD_BUILD NEW_BUILD [ROUNDS [SUITE…]]
// Packages do not contain caduceus-lab, so build the release from its commit first:
//   git worktree add ../old 4e68490 && (cd ../old && ./dev build)
import { execFileSync } from "node:child_process";
import { join } from "node:path";

const suites = {
  crypto: ["crypto", "--seconds", "0.1"],
  "sup.order": ["sup", "--mode", "order", "--seconds", "3"],
  "sup.real": ["sup", "--mode", "real", "--outstanding", "256", "--seconds", "3"],
  share: ["share", "--seconds", "2"],
};
const costs = ["us", "cpu_us", "cpu_us_per_cmd", "cpu_ms.replicas", "p50_ms", "bytes", "bytes_per_cmd"];
const rates = ["cmd_per_s", "shares_per_s"];
const tolerance = 1.1; // runs of one program differ by about this much

const [oldBuild, newBuild, rounds = "3", ...chosen] = process.argv.slice(2);
if (!newBuild || !(Number(rounds) >= 1) || !chosen.every((name) => Object.hasOwn(suites, name))) {
  console.error(`usage: node against_release.mjs OLD_BUILD NEW_BUILD [ROUNDS [${Object.keys(suites).join("|")}…]]`);
  process.exit(2);
}

/** Runs a suite once, and keeps the best value of each figure so far, since other load only makes figures worse. */
function measure({ build, best }, suite) {
  const options = { encoding: "utf8", stdio: ["ignore", "pipe", "pipe"], timeout: 900_000 };
  const printed = execFileSync(join(build, "caduceus-lab"), ["bench", ...suites[suite], "--json"], options);
  for (const line of printed.trim().split("\n")) {
    const row = JSON.parse(line);
    for (const key of [...costs, ...rates].filter((one) => row[one] > 0)) {
      const figure = `${row.name ?? row.mode} ${key}`;
      best.set(figure, (rates.includes(key) ? Math.max : Math.min)(row[key], best.get(figure) ?? row[key]));
    }
  }
}

console.log("| Suite | Figure | old | new | cost, new / old | |\n|---|---|--:|--:|--:|---|");
for (const suite of chosen.length > 0 ? chosen : Object.keys(suites)) {
  const [before, after] = [oldBuild, newBuild].map((build) => ({ build, best: new Map() }));
  for (let round = 0; round < Number(rounds); ++round) {
    for (const side of round % 2 === 0 ? [before, after] : [after, before]) measure(side, suite);
  }
  for (const [figure, old] of before.best) {
    const now = after.best.get(figure);
    const ratio = rates.some((key) => figure.endsWith(key)) ? old / now : now / old;
    const holds = ratio <= tolerance;
    if (!holds) process.exitCode = 1;
    console.log(`| ${suite} | ${figure} | ${old} | ${now ?? "missing"} | ${ratio.toFixed(2)} | ${holds ? "" : "WORSE"} |`);
  }
}
