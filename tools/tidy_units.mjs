// Gathers C++ files into one unit for each CMake target, so that clang-tidy reads their shared headers once.
// Prints three arguments of clang-tidy for each unit, each ended by a null byte. Only the named files are reported on.
//   node tidy_units.mjs BUILD FILE…     BUILD has a compile command for each source
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

const [build, ...files] = process.argv.slice(2).map((path) => resolve(path));
const commands = JSON.parse(readFileSync(join(build, 'compile_commands.json'), 'utf8'));

// A header goes with its source, or else with a neighbour. Tests have the most definitions and include paths.
function commandFor(file) {
  const neighbours = commands.filter((one) => dirname(one.file) === dirname(file) && one.file.endsWith('.cpp'));
  const own = neighbours.find((one) => one.file === file.replace(/\.h$/, '.cpp'));
  const anyTest = (some) => some.find((one) => one.file.endsWith('_test.cpp'));
  return own ?? anyTest(neighbours) ?? neighbours[0] ?? anyTest(commands);
}

const folder = join(build, 'units');
const units = new Map();
for (const member of files) {
  const { directory, command, file: source } = commandFor(member);
  // The static analyser follows paths through included sources only in a unit with this name.
  const file = join(folder, `UnifiedSource-${command.match(/CMakeFiles\/([^/]+)\.dir\//)[1]}.cpp`);
  const entry = { directory, file, command: `${command.replace(source, file)} -Wno-shadow` };
  if (!units.has(file)) units.set(file, { entry, members: [] });
  units.get(file).members.push(member);
}

mkdirSync(folder, { recursive: true });
const largestFirst = [...units.values()].sort((a, b) => b.members.length - a.members.length);
writeFileSync(join(folder, 'compile_commands.json'), JSON.stringify(largestFirst.map(({ entry }) => entry)));
for (const { entry, members } of largestFirst) {
  writeFileSync(entry.file, members.map((one) => `#include "${one}"  // NOLINT(bugprone-suspicious-include)\n`).join(''));
  const reported = members.map((one) => one.replace(/[^\w/-]/g, '.')).join('|');
  process.stdout.write(`-p=${folder}\0--header-filter=^(${reported})$\0${entry.file}\0`);
}
