import { resolve } from "node:path";

/**
 * Runs a benchmark whose first argument is the build directory. Wrong options end the process with status 2, after the usage text.
 *
 * @template {{ help?: boolean }} Options
 * @param {string} name The prefix of an error message.
 * @param {string} usage
 * @param {(args: string[]) => Options} readOptions
 * @param {(build: string, options: Options) => Promise<void>} measure
 */
export async function runBenchmark(name, usage, readOptions, measure) {
  const [build, ...args] = process.argv.slice(2);
  let options;
  try {
    options = readOptions(args);
  } catch (error) {
    console.error(`${name}: ${error.message}\n${usage}`);
    process.exit(2);
  }
  if (options.help) console.log(usage);
  else await measure(resolve(build), options);
}
