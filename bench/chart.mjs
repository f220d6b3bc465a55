// Compiles chart.cpp to WebAssembly as the wallet is compiled, and prints the processor time of a chart of 1,000
// records against one of 100.
//   node bench/chart.mjs
import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { WASI } from "node:wasi";

const root = fileURLToPath(new URL("..", import.meta.url));
const folder = join(root, "build/chart");
const module = join(folder, "chart.wasm");

function compile() {
  const clinical = readdirSync(join(root, "src/core/clinical")).filter((name) => name.endsWith(".cpp") && !name.endsWith("_test.cpp"));
  const sources = [
    ...clinical.map((name) => `src/core/clinical/${name}`),
    ...["src/core/base/result.cpp", "src/core/base/shown_text.cpp", "src/client/operation/chart_report.cpp", "bench/chart.cpp"],
  ];
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "unit.cpp"), sources.map((source) => `#include "${source}"\n`).join(""));
  const flags = `--target=wasm32-wasi -std=c++20 -Oz -flto -mbulk-memory -mllvm=-inline-threshold=-14980 -fno-exceptions -fno-rtti
    -fno-c++-static-destructors -fvisibility=hidden -DNDEBUG -DJSON_NO_IO -D_LIBCPP_HARDENING_MODE=_LIBCPP_HARDENING_MODE_FAST
    -I. -Isrc -idirafter /usr/include -mexec-model=reactor -Wl,--stack-first,-z,stack-size=1048576`;
  execFileSync("clang++-19", [...flags.split(/\s+/), join(folder, "unit.cpp"), "-o", module], { cwd: root, stdio: "inherit" });
}

compile();
const wasi = new WASI({ version: "preview1" });
const { instance } = await WebAssembly.instantiate(readFileSync(module), wasi.getImportObject());
wasi.initialize(instance);

// Returns the milliseconds of processor time for one chart.
function measure(records, times) {
  const before = process.cpuUsage();
  for (let i = 0; i < times; i++) if (instance.exports.chart(records) === 0) throw new Error("a record was not understood");
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000 / times;
}

// The fastest of twelve rounds counts: the first ones include the engine's compiler, and a shared machine only ever adds.
const rounds = Array.from({ length: 12 }, () => [measure(100, 10), measure(1000, 1)]);
const [few, many] = [0, 1].map((i) => Math.min(...rounds.map((round) => round[i])));
console.log(`100 records: ${few.toFixed(1)} ms; 1,000 records: ${many.toFixed(1)} ms; ratio ${(many / few).toFixed(2)}`);
