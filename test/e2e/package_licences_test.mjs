// Checks that the package's copyright file gives a licence for all third-party code and data in the programs. Ninja and esbuild
// report what goes into them. A file of unknown origin fails the test, so a new dependency cannot go unnoticed.
//   node package_licences_test.mjs BUILD
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, relative, resolve } from 'node:path';

const build = realpathSync(process.argv[2]);
const cache = readFileSync(join(build, 'CMakeCache.txt'), 'utf8');
const setting = (name) => new RegExp(`^${name}:\\w+=(.*)$`, 'm').exec(cache)[1];
const root = realpathSync(setting('CMAKE_HOME_DIRECTORY'));

// Maps a Debian package or a path to the "Files:" paragraphs that it needs. Any other origin needs a paragraph of its own name.
const paragraphsByOrigin = [
  [/^libboost[\d.]+-dev$/, 'boost'],
  [/^libcli11-dev$/, 'cli11'],
  [/\/checked\/tl\/expected\.hpp$/, 'tl-expected'],
  [/^libvalijson-dev$|sources\/valijson\//, 'valijson'],
  [/^nlohmann-json3-dev$/, 'nlohmann-json'],
  [/^libc\+\+(abi)?-\d+-dev-wasm32$/, 'libcxx'],
  [/^libclang-(common|rt)-\d+-dev/, 'compiler-rt'],
  [/node_modules\/c-kzg\/deps\/blst\//, 'blst'],
  [/node_modules\/@medplum\/definitions\/|^src\/host\/fhir\/versions\.json$/, 'fhir-r4-schema'],
  [/sources\/bearssl-/, 'bearssl'],
  [/sources\/libsodium-/, 'libsodium'],
  [/^src\/app\/try\/records\.\w+\.json$/, 'loinc', 'snomed-ct', 'ucum'],
];
const systemRuntime = /^(libc6|linux-libc|libgcc-\d+|libstdc\+\+-\d+)-dev$/;
const ownSource = /\.(h|c|cpp|S|mjs|tsx?|css|cmake|pot?)$|^src\/browser\/port\/\w+$/;
const ownData = /^web\/([\w-]+\.json|icon\.(png|svg))$|^src\/app\/try\/(names|year\.(en|zh))\.json$/;

const unique = (values) => [...new Set(values)];
const isSharedLibrary = (file) => /\.so(\.\d+)*$/.test(file);
const outputLines = (program, args, cwd) =>
  execFileSync(program, args, { cwd, encoding: 'utf8', maxBuffer: 1 << 28 })
    .trim()
    .split('\n');
const debianPackages = (files) => unique(outputLines('dpkg-query', ['-S', ...files]).map((line) => line.split(':')[0]));

/** Lists the sources, headers, libraries and data files from which Ninja built the targets. */
function inputsOf(directory, targets) {
  const inputs = outputLines('ninja', ['-t', 'inputs', ...targets], directory).map((line) => line.replace(/^'|'$/g, ''));
  const objects = inputs.filter((file) => /\.o(bj)?$/.test(file));
  const headers = outputLines('ninja', ['-t', 'deps', ...objects], directory).filter((line) => line.startsWith(' '));
  return unique([...inputs, ...headers])
    .map((file) => resolve(directory, file.trim()))
    .filter(existsSync)
    .map((file) => (isSharedLibrary(file) ? file : realpathSync(file)))
    .filter((file) => !file.startsWith(`${directory}/`) || file.startsWith(`${directory}/checked/`));
}

/** Lists the third-party Debian packages and paths among the inputs, except shared libraries, which come with their own notices. */
function originsOf(inputs) {
  const isDebian = (file) => /^\/usr\/(include|lib|share)\//.test(file);
  const developmentLinks = inputs.filter(isSharedLibrary).map((file) => file.replace(/(\.\d+)+$/, ''));
  const shared = developmentLinks.length > 0 ? debianPackages(developmentLinks) : [];
  const embedded = inputs.filter((file) => !isSharedLibrary(file));
  const packages = debianPackages(embedded.filter(isDebian)).filter((name) => !shared.includes(name) && !systemRuntime.test(name));
  const paths = embedded.filter((file) => !isDebian(file) || file.endsWith('.a')).map((file) => relative(root, file));
  const isOurs = (path) => !/^(\.\.|build)\/|node_modules\//.test(path) && (ownSource.test(path) || ownData.test(path));
  return [...packages, ...paths.filter((path) => !isOurs(path))];
}

/** Lists the npm packages that the web apps and their workers import, directly or through another package. */
function bundledPackages() {
  const web = join(root, 'web');
  const esbuild = createRequire(join(web, 'package.json'))('esbuild');
  const options = { bundle: true, splitting: true, format: 'esm', outdir: 'unused', write: false, metafile: true };
  const entryPoints = ['./src/**/*.tsx', './src/**/*.ts'];
  const { metafile } = esbuild.buildSync({ ...options, absWorkingDir: web, entryPoints });
  return Object.keys(metafile.inputs).flatMap((file) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1] ?? []);
}

/** Returns the components for which the copyright file lacks a holder, a licence or that licence's terms. */
function uncredited(components, copyright) {
  const hasTerms = (licence) => copyright.includes(`\nLicense: ${licence}\n `);
  return components.filter((name) => {
    const paragraph = copyright.split('\n\n').find((one) => one.startsWith(`Files: ${name}\nCopyright: `));
    const licences = paragraph?.match(/^License: (.+)$/m)?.[1].split(/ and | or /);
    return !licences?.every(hasTerms);
  });
}

const programs = ['caduceus', 'caduceus-reader'].filter((name) => existsSync(join(build, name)));
const origins = [
  ...originsOf(inputsOf(build, programs)),
  ...originsOf(inputsOf(realpathSync(setting('CADUCEUS_WALLET_BUILD')), ['linked.wasm'])),
  ...bundledPackages(),
];
const components = unique(origins.flatMap((origin) => paragraphsByOrigin.find(([pattern]) => pattern.test(origin))?.slice(1) ?? origin));
const copyright = readFileSync(new URL('../../packaging/debian/copyright', import.meta.url), 'utf8');

const missing = uncredited(components, copyright);
assert.deepEqual(missing, [], `add these to packaging/debian/copyright, or to ownData if they are ours: ${missing.join(', ')}`);
for (const [, name] of copyright.matchAll(/^Files: ([^*\n]+)$/gm)) {
  assert.ok(components.includes(name), `packaging/debian/copyright names ${name}, which was not found in the programs`);
  assert.deepEqual(uncredited(components, copyright.replace(`Files: ${name}\n`, '')), [name], `removing ${name} goes unnoticed`);
}
console.log(`ok: ${components.sort().join(', ')}`);
