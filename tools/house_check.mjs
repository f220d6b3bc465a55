// The rules of the house that a compiler does not see: which folder may include which, how large a cycle of includes may be, what core
// must not touch, files that no target builds. docs/reference/architecture.md explains them.
//   node tools/house_check.mjs [--build DIR]…   checks this repository; DIR has a compile_commands.json
//   node tools/house_check.mjs --self-test      feeds the check bad files and sees each found
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

// What each folder may include beside itself.
const core = ['base', 'clinical', 'crypto', 'trie', 'chain', 'med', 'sup', 'roles', 'door', 'threshold', 'finger'];
const parties = ['roles/hospital', 'roles/doctor', 'roles/patient'];
const runtime = [...core, 'files', 'store', 'net', 'runtime'];
const host = ['files', 'store', 'net', 'fhir', 'formats', 'picture', 'runtime', 'host/sup', 'host/med', 'notify', 'records', 'hospital'];
const words = ['client/words', 'client/operation'];
const client = [...words, 'client/scan', 'client/consortium', 'client/network', 'client/directory', 'client/patient', 'client/doctor', 'client/hospital'];
const person = [...runtime, 'fhir', 'formats', 'picture', 'host/med', 'roles/patient', 'roles/doctor', ...words, 'client/scan', 'client/consortium', 'client/network', 'client/directory'];
const product = [...core, ...parties, ...host, ...client, 'http', 'explorer', 'mllp', 'fhir_service', 'hospital_fhir'];
const commands = ['app', 'app/consortium', 'app/node', 'app/hospital', 'app/doctor', 'app/patient', 'app/try'];
const arrows = {
  base: [], clinical: ['base'], crypto: ['base'], trie: ['base', 'crypto'], chain: ['base', 'crypto', 'trie'], threshold: ['base', 'crypto', 'chain', 'finger'],
  med: ['base', 'crypto', 'trie', 'chain'], sup: ['base', 'crypto', 'trie', 'chain', 'threshold'], roles: core,
  'roles/hospital': core, 'roles/doctor': core, 'roles/patient': core,
  finger: ['base'], picture: ['base', 'finger'],
  door: ['base', 'crypto'], browser: [...person, 'client/patient'],
  files: ['base', 'crypto'], formats: ['base', 'crypto', 'clinical', 'files', 'fhir'],
  store: ['base'], net: ['base', 'crypto', 'door'], fhir: ['base', 'clinical', 'files'], runtime: [...core, 'store', 'net'], 'host/sup': runtime, 'host/med': runtime,
  notify: [...runtime, 'roles/hospital'], records: [...runtime, 'roles/hospital', 'notify', 'formats'], hospital: [...runtime, 'host/sup', 'host/med', 'roles/hospital', 'records'],
  'client/words': ['base'], 'client/operation': ['base', 'clinical', 'client/words'],
  'client/consortium': [...runtime, 'client/words'], 'client/network': [...runtime, 'host/med', 'client/consortium'],
  'client/scan': [...core, 'store', 'picture', ...words], 'client/directory': [...runtime, ...words, 'client/network'],
  'client/patient': person, 'client/doctor': person, 'client/hospital': [...person, 'records', 'roles/hospital'],
  http: [...runtime, ...words], explorer: [...runtime, 'host/sup', 'host/med', ...words, 'http'],
  fhir_service: [...person, 'client/doctor', 'http'],
  'client/import': [...person, 'client/hospital', 'client/intake'],
  hospital_fhir: [...person, 'client/doctor', 'client/hospital', 'client/intake', 'http', 'fhir_service'],
  'client/intake': [...person, 'client/hospital'],
  reader: ['base'],
  caduceus: ['base', 'crypto', 'runtime'], 'examples/library': ['caduceus'], 'examples/paper': core,
  mllp: [...person, 'client/hospital', 'client/intake', 'http'],
  app: product, 'app/consortium': [...product, 'app', 'app/node'], 'app/node': [...product, 'app'], 'app/hospital': [...product, 'app', 'app/consortium', 'app/node', 'app/doctor', 'client/import'],
  'app/try': [...product, 'app'], 'app/doctor': [...product, 'app'], 'app/patient': [...product, 'app'],
  lab: [...product, ...commands, 'bench', 'test'], bench: [...product, ...commands, 'test'], test: [...product, ...commands, 'lab', 'bench'],
};
const names = {
  'core/roles/hospital': 'roles/hospital', 'core/roles/doctor': 'roles/doctor', 'core/roles/patient': 'roles/patient',
  'core/roles/messages': 'roles', 'host/sup': 'host/sup', 'host/med': 'host/med',
};

// These folders of src are divided into topics. A topic includes only those before it, and a file beside the topics stands above them all.
const hospitalTopics = ['state', 'mail', 'members', 'records', 'patients', 'audit', 'consent', 'emergency', 'lifecycle', 'restore'];
const topics = {
  'app/hospital': ['monitor', 'backup', 'setup', 'restore', 'serve'],
  'client/doctor': ['session', 'import', 'delivery', 'records', 'patients', 'chart', 'writing', 'consent', 'emergency'],
  'client/hospital': ['session', 'members', 'people', 'records', 'audit', 'succession', 'status'],
  'client/patient': ['session', 'records', 'consent', 'restore', 'emergency', 'sync', 'sharing', 'audit', 'chart', 'account'],
  'core/clinical': ['text', 'read', 'merge', 'lines', 'show', 'select'],
  'core/crypto': ['primitives'],
  'core/roles': ['storage', 'records', 'people', 'emergency'],
  'core/roles/doctor': ['session', 'records', 'chart', 'emergency'],
  'core/roles/hospital': hospitalTopics,
  'core/roles/messages': hospitalTopics,
  'core/roles/patient': ['session', 'records', 'consent', 'emergency', 'audit', 'account'],
  'core/sup': ['consensus', 'state'],
  'host/formats': ['common', 'cda', 'hl7v2'],
  'host/hospital': hospitalTopics,
};
const mostModules = 25;

const parentsOf = (path) => Object.keys(topics).filter((parent) => path.startsWith(`src/${parent}/`));

// Returns a file's topic in one of its parents, or nothing if it stands beside them. A topic is a folder, but that of messages is a file.
function topicOf(path, parent) {
  const name = parent === 'core/roles/messages' ? basename(path).split('.')[0] : relative(`src/${parent}`, dirname(path));
  return topics[parent].find((topic) => topic === name);
}

function layer(path) {
  const parent = parentsOf(path).find((one) => topicOf(path, one));
  if (parent === 'host/hospital') return 'records';
  const folder = parent ?? (/^(src|examples)\//.test(path) ? dirname(path).replace(/^src\//, '') : path.split('/')[0]);
  const name = folder.startsWith('browser/') ? 'browser' : names[folder] ?? folder.replace(/^(core|host|servers)\//, '');
  return name in arrows ? name : undefined;
}

// The number of modules in each folder's largest cycle of includes. A module is a header with its source. A folder that is not listed
// has no cycle. These numbers may only fall.
const largestCycles = {
  'src/app': 2, 'src/client/doctor/emergency': 3, 'src/client/doctor/records': 2, 'src/client/doctor/session': 5, 'src/client/intake': 12,
  'src/client/patient/emergency': 3, 'src/client/patient/records': 3, 'src/core/base': 2,
  'src/core/clinical/merge': 3, 'src/core/clinical/read': 2, 'src/core/clinical/text': 3, 'src/core/crypto': 2,
  'src/core/crypto/primitives': 3, 'src/core/roles/doctor/records': 13, 'src/core/roles/hospital/emergency': 5,
  'src/core/roles/hospital/lifecycle': 3, 'src/core/roles/hospital/patients': 5, 'src/core/roles/hospital/records': 14,
  'src/core/roles/hospital/restore': 2, 'src/core/roles/patient': 3, 'src/core/roles/patient/audit': 4,
  'src/core/roles/patient/emergency': 2, 'src/core/roles/patient/records': 7, 'src/core/roles/people': 2, 'src/core/sup/state': 10,
  'src/core/trie': 3, 'src/host/fhir': 9, 'src/host/formats': 6, 'src/host/formats/cda': 2, 'src/host/formats/common': 2,
  'src/host/hospital/state': 3, 'src/host/med': 2, 'src/host/net': 2, 'src/host/picture': 2, 'src/host/runtime': 3, 'src/host/store': 3,
  'src/servers/fhir_service': 4, 'src/servers/http': 4,
};

// Returns the largest cycle that each folder's modules are in. `needs` maps a module to the modules that it includes or imports.
function cyclesOf(needs) {
  const reach = new Map([...needs].map(([module, direct]) => {
    const found = new Set(direct);
    for (const one of found) for (const next of needs.get(one) ?? []) found.add(next);
    return [module, found];
  }));
  const largest = new Map();
  for (const [module, found] of reach) {
    const cycle = [module, ...[...found].filter((other) => other !== module && reach.get(other)?.has(module))];
    if (cycle.length > (largest.get(dirname(module))?.length ?? 1)) largest.set(dirname(module), cycle);
  }
  return largest;
}

// Libraries that only these files see.
const confined = [
  { library: /^blst(_aux)?\.h$/, to: /^(src\/core\/crypto\/primitives\/blst_access\.h$|bench\/)/, reason: 'blst is seen only by core/crypto/primitives/blst_access.h and bench/' },
  { library: /^core\/crypto\/primitives\/blst_access\.h$/, to: /^src\/core\/crypto\/primitives\/(group\.cpp|scalar\.cpp|point_list\.cpp|generator_table\.h)$/, reason: 'blst is seen only by core/crypto/primitives/{group,scalar,generator_table,point_list} and bench/' },
  { library: /^(png|tiffio|turbojpeg)\.h$/, to: /^src\/host\/picture\//, reason: 'picture libraries are seen only by host/picture' },
  { library: /^rocksdb\//, to: /^src\/host\/store\//, reason: 'RocksDB is seen only by host/store' },
  { library: /^fprint\.h$/, to: /^src\/reader\/device\.cpp$/, reason: 'libfprint is seen only by reader/device.cpp' },
  { library: /^boost\/beast\b/, to: /^src\/servers\/http\/http_(server\.cpp|stream\.h)$/, reason: 'Boost.Beast is seen only by servers/http/http_server.cpp and http_stream.h' },
  { library: /^valijson\//, to: /^src\/host\/fhir\/validate\.cpp$/, reason: 'valijson is seen only by host/fhir/validate.cpp' },
];
const effects = new RegExp('^(thread|mutex|shared_mutex|atomic|future|condition_variable|semaphore|latch|barrier|stop_token'
  + '|fstream|iostream|filesystem|random|ctime|time\\.h|cstdio|stdio\\.h|csignal|signal\\.h|unistd\\.h|poll\\.h|fcntl\\.h|pthread\\.h'
  + '|sys/.*|netinet/.*|arpa/.*|netdb\\.h|boost/asio.*|asio.*|spdlog/.*|openssl/(rand|ssl|bio)\\.h)$');
const calls = /(?<![\w.>:])(?:(?:std)?::)?(rand|srand|time|clock|getenv|gettimeofday|clock_gettime|(?:v?f|v?sn?|v)?printf|puts|RAND_(?:priv_)?bytes)\s*\(|\brandom_device\b|\b(?:system|steady|high_resolution|utc)_clock\b/g;
const prints = /^src\/core\/base\/check\.cpp$/;  // CHECK says what failed before it stops the process
const shown = /\b(operator\s*<<|to_string|PrintTo|format_as)\s*\([^)]*\bSecret(Key|Bytes|\s*<)|\bformatter\s*<[^>{]*\bSecret(Key|Bytes|\s*<)/g;
// The JSON library's parsers. Texts that are linked into the program (caduceus_…) do not come from outside.
const parsesJson = /\b\w*[jJ]son\s*::\s*(?:parse|sax_parse|accept|from_(?:cbor|msgpack|bson|ubjson|bjdata))\b(?!\(caduceus_)/g;
const mayParseJson = /^(?!src\/)|^src\/core\/base\/bounded_json\.h$|_test\.cpp$/;
// Written in two parts, so that this file does not break its own rule.
const machine = new RegExp('(?<![\\w.])/(?:wo' + 'rk/|tmp/w' + 't)', 'g');

const blank = (text) => text.replace(/[^\n]/g, ' ');
const token = /\/\/.*|\/\*[^]*?\*\/|R"([^()\s\\]{0,16})\([^]*?\)\1"|"(?:\\.|[^"\\\n])*"|(?<![\da-fA-F])'(?:\\.|[^'\\\n])+'/g;
const withoutComments = (text) => text.replace(token, (t) => (t[0] === '/' ? blank(t) : t));
const withoutStrings = (text) => text.replace(token, blank);
const line = (text, at) => text.slice(0, at).split('\n').length;

// files: path → text. built: the sources that a compilation database names. Returns [{path, line, reason}].
function check(files, built = new Set(), allowedCycles = {}) {
  const found = [];
  const say = (path, at, reason) => found.push({ path, line: at, reason });
  const isOurs = (path) => /^(src|test|bench|lab|examples)\/.*\.(h|cpp)$/.test(path);
  const makes = new Map([...files].filter(([path]) => /(^|\/)CMakeLists\.txt$/.test(path)).map(([path, text]) => [dirname(path), text.replace(/#.*/g, '')]));
  const mentions = (text, word) => new RegExp(`(?<![\\w./-])${word.replace(/[.+/]/g, '\\$&')}(?![\\w./-])`).test(text);
  // Whether CMake ever reads this folder's CMakeLists.txt.
  const reached = (dir) => dir === '.' || [...makes].some(([above, text]) => above !== dir && (above === '.' || dir.startsWith(above + '/'))
    && new RegExp(`add_subdirectory\\(\\s*${relative(above, dir)}[\\s)]`).test(text) && reached(above));
  // The wallet's module is a project of its own, which names its sources without their ending, too.
  const isInModule = (path) => /^(src|test)\/browser\//.test(path) && [basename(path), basename(path, '.cpp')].some((name) => mentions(makes.get(dirname(path)) ?? '', name));
  const named = (path) => isInModule(path) || [...makes].some(([dir, text]) => (dir === '.' || path.startsWith(dir + '/')) && mentions(text, relative(dir, path)) && reached(dir));
  const included = new Set();
  const needs = new Map();
  const moduleOf = (path) => path.replace(/\.(h|cpp)$/, '');
  const need = (path, target) => needs.set(moduleOf(path), [...needs.get(moduleOf(path)) ?? [], moduleOf(target)]);

  for (const [path, text] of files) {
    for (const { index } of text.matchAll(machine)) say(path, line(text, index), "names a folder of somebody's machine");
    if (/^web\/src\/.*\.tsx?$/.test(path)) {
      for (const { 1: name } of text.matchAll(/\b(?:from |import\(?\s*)"(\.[^"]+)"/g)) need(path, join(dirname(path), name));
    }
    if (!isOurs(path)) continue;
    const here = layer(path), isTest = path.endsWith('_test.cpp'), isCore = path.startsWith('src/core/');
    const code = withoutComments(text), bare = withoutStrings(text);
    if (/^(src|examples)\//.test(path) && !here) say(path, 1, 'this folder is not one of the house: tools/house_check.mjs knows its rules');

    for (const { 1: open, 2: name, index } of code.matchAll(/^[ \t]*#[ \t]*include[ \t]*([<"])([^>"]+)[>"]/gm)) {
      const at = line(code, index);
      const target = [`src/${name}`, name, join(dirname(path), name)].find((candidate) => isOurs(candidate) && files.has(candidate));
      if (target) {
        if (target !== path) included.add(target);
        const there = layer(target);
        const allowed = there === here || (arrows[here] ?? []).includes(there) || (isTest && (there === 'test' || (commands.includes(here) && commands.includes(there))));
        if (here && !allowed) say(path, at, `${here} must not include ${there} (${name})`);
        if (!isTest && path.startsWith('src/')) need(path, target);
        for (const parent of allowed && !isTest ? parentsOf(path).filter((one) => parentsOf(target).includes(one)) : []) {
          const from = topicOf(path, parent), to = topicOf(target, parent);
          const isLater = from && (!to || topics[parent].indexOf(from) < topics[parent].indexOf(to));
          if (isLater) say(path, at, `topic ${from} must not include ${to ?? 'the top'} (${name})`);
        }
      } else if (open === '"' && !confined.some(({ library }) => library.test(name))) say(path, at, `"${name}" is no file of this repository`);
      for (const { library, to, reason } of confined) if (library.test(name) && !to.test(path)) say(path, at, reason);
      if (isCore && !isTest && effects.test(name) && !(prints.test(path) && name === 'cstdio')) say(path, at, `core is pure: <${name}>`);
    }
    if (isCore && !isTest && !prints.test(path)) {
      for (const { 0: call, index } of bare.matchAll(calls)) say(path, line(bare, index), `core is pure: ${call.replace(/\s*\($/, '')}`);
    }
    if (!mayParseJson.test(path)) {
      for (const { index } of bare.matchAll(parsesJson)) say(path, line(bare, index), 'JSON is parsed only by core/base/bounded_json.h');
    }
    for (const { index } of bare.matchAll(shown)) say(path, line(bare, index), 'a secret is never printed');
  }
  for (const path of files.keys()) {
    if (!isOurs(path)) continue;
    if (path.endsWith('.cpp') && !built.has(path) && !named(path)) say(path, 1, 'no target builds this file');
    if (/^src\/.*\.h$/.test(path) && !path.startsWith('src/browser/port/') && !included.has(path) && !named(path)) say(path, 1, "in no target's headers, and nothing includes it");
  }
  const sources = [...files.keys()].filter((path) => isOurs(path) && path.startsWith('src/') && !path.endsWith('_test.cpp'));
  for (const folder of new Set(sources.map((path) => dirname(path)))) {
    const paths = sources.filter((path) => dirname(path) === folder), { size } = new Set(paths.map(moduleOf));
    if (size > mostModules) say(paths[0], 1, `${folder} has ${size} modules, and may have ${mostModules}: divide it into topics`);
  }
  const cycles = cyclesOf(needs);
  for (const folder of new Set([...cycles.keys(), ...Object.keys(allowedCycles)])) {
    const cycle = cycles.get(folder) ?? [], allowed = allowedCycles[folder] ?? 0;
    const place = [...files.keys()].find((path) => moduleOf(path) === cycle[0]) ?? folder;
    if (cycle.length > allowed) say(place, 1, `the largest cycle of ${folder} has grown from ${allowed} to ${cycle.length} modules: ${cycle.map((one) => basename(one)).join(', ')}`);
    if (cycle.length < allowed) say(place, 1, `the largest cycle of ${folder} has shrunk to ${cycle.length} modules: lower its number in tools/house_check.mjs`);
  }
  return found;
}

// Each case is one bad file (and what it needs), with a part of the reason it must be found for; a good one has none.
function selfTest() {
  const cmake = (dir, text = '') => [['CMakeLists.txt', `add_subdirectory(${dir})`], [`${dir}/CMakeLists.txt`, text]];
  const one = (path, text, ...more) => [[path, text], ...cmake(dirname(path), path.split('/').pop()), ...more];
  const store = ['src/host/store/file.h', ''], crypto = ['src/core/crypto/group.h', ''], med = ['src/core/med/block.h', ''];
  const rules = 'core/roles/hospital', rule = (topic) => `#include "${rules}/${topic}/x.h"\n`;
  const cycle = one('src/core/base/a.cpp', '#include "core/base/b.h"\n', ['src/core/base/b.h', '#include "core/base/a.h"\n'], ['src/core/base/a.h', '']);
  const staged = (path, header) => one(`src/core/${path}`, `#include "core/${header}"\n`, [`src/core/${header}`, '']);
  const modules = (count) => one('src/core/base/a.cpp', '', ['src/core/base/a.h', ''], ['src/core/base/b_test.cpp', ''],
    ...Array.from({ length: count - 1 }, (_, i) => [`src/core/base/m${i}.h`, '']));
  const cases = [
    ['a later topic', 'topic mail must not include consent', one(`src/${rules}/mail/a.cpp`, rule('consent'), [`src/${rules}/consent/x.h`, ''])],
    ['the top of the topics', 'topic mail must not include the top', one(`src/${rules}/mail/a.cpp`, `#include "${rules}/x.h"\n`, [`src/${rules}/x.h`, ''])],
    ["a later topic's service", 'topic state must not include audit', one('src/host/hospital/state/a.cpp', '#include "host/hospital/audit/x.h"\n', ['src/host/hospital/audit/x.h', ''])],
    ["a later topic's messages", 'topic mail must not include audit', one('src/core/roles/messages/mail.cpp', '#include "core/roles/messages/audit.h"\n', ['src/core/roles/messages/audit.h', ''])],
    ['a later stage', 'topic read must not include merge', staged('clinical/read/a.cpp', 'clinical/merge/x.h')],
    ['a folder beside the topics', 'topic people must not include the top', staged('roles/people/a.cpp', 'roles/messages/mail.h')],
    ['a file named like a topic', 'topic state must not include the top', staged('sup/state/a.cpp', 'sup/consensus.h')],
    ["a topic has its parent's layer", 'clinical must not include crypto', staged('clinical/read/a.cpp', 'crypto/primitives/x.h')],
    ['good: the top includes a topic', '', staged('sup/a.cpp', 'sup/state/x.h')],
    ['good: a test includes a later topic', '', staged('clinical/read/a_test.cpp', 'clinical/merge/x.h')],
    ['a crowded folder', 'has 26 modules', modules(26)],
    ['good: a full folder', '', modules(25)],
    ['a folder that is no topic', 'not one of the house', one('src/host/hospital/billing/a.cpp', '')],
    ['a new cycle', 'has grown from 0 to 2', cycle],
    ['a cycle that has shrunk', 'lower its number', cycle, { 'src/core/base': 3 }],
    ['a cycle of imports', 'has grown from 0 to 2', [['web/src/a.ts', 'import type { B } from "./parts/b.tsx";'], ['web/src/parts/b.tsx', 'await import("../a.ts");']]],
    ['good: a known cycle', '', cycle, { 'src/core/base': 2 }],
    ['good: an earlier topic', '', one(`src/${rules}/consent/a.cpp`, rule('mail'), [`src/${rules}/mail/x.h`, ''])],
    ['good: a service uses any rule', '', one('src/host/hospital/mail/a.cpp', rule('consent'), [`src/${rules}/consent/x.h`, ''])],
    ['core must not include host', 'crypto must not include store', one('src/core/crypto/a.cpp', '\n#include "host/store/file.h"\n', store)],
    ['not even from a test', 'crypto must not include store', one('src/core/crypto/a_test.cpp', '#include "host/store/file.h"\n', store)],
    ['in angle brackets', 'crypto must not include store', one('src/core/crypto/a.cpp', '#include <host/store/file.h>\n', store)],
    ['by its own folder', 'crypto must not include store', one('src/core/crypto/a.cpp', '#include "../../host/store/file.h"\n', store)],
    ['base includes nothing', 'base must not include crypto', one('src/core/base/a.h', '#include "core/crypto/group.h"\n', crypto)],
    ['sup does not know med', 'sup must not include med', one('src/core/sup/a.cpp', '#include "core/med/block.h"\n', med)],
    ['store does not know crypto', 'store must not include crypto', one('src/host/store/a.cpp', '#include "core/crypto/group.h"\n', crypto)],
    ['the product does not know the lab', 'app must not include lab', one('src/app/a.cpp', '#include "lab/x.h"\n', ['lab/x.h', ''])],
    ['nor the bench', 'records must not include bench', one('src/host/hospital/records/a.cpp', '#include "bench/x.h"\n', ['bench/x.h', ''])],
    ['a source does not know test/', 'base must not include test', one('src/core/base/a.cpp', '#include "test/x.h"\n', ['test/x.h', ''])],
    ['the walk-through uses only core', 'examples/paper must not include store', one('examples/paper/a.cpp', '#include "host/store/file.h"\n', store)],
    ["the library's examples use only its header", 'must not include crypto', one('examples/library/a.cpp', '#include "core/crypto/group.h"\n', crypto)],
    ['blst', 'blst is seen only', one('src/core/crypto/hash.cpp', '#include <blst.h>\n')],
    ['RocksDB', 'RocksDB is seen only', one('src/host/runtime/a.cpp', '#include <rocksdb/db.h>\n')],
    ['Boost.Beast', 'Boost.Beast is seen only', one('src/servers/http/a.cpp', '#include <boost/beast/http.hpp>\n')],
    ['the pages do not know the parties', 'http must not include client/patient', one('src/servers/http/a.cpp', '#include "client/patient/wallet.h"\n', ['src/client/patient/wallet.h', ''])],
    ['valijson', 'valijson is seen only', one('src/host/fhir/a.cpp', '#include <valijson/schema.hpp>\n')],
    ['fhir does not know the store', 'fhir must not include store', one('src/host/fhir/a.cpp', '#include "host/store/file.h"\n', store)],
    ['a file that is not there', 'no file of this repository', one('src/core/base/a.cpp', '#include "core/base/gone.h"\n')],
    ...['thread', 'atomic', 'fstream', 'ctime', 'sys/socket.h', 'boost/asio/ip/tcp.hpp', 'openssl/rand.h', 'cstdio'].map((header) =>
      [`core includes <${header}>`, `core is pure: <${header}>`, one('src/core/base/a.cpp', `#  include <${header}>\n`)]),
    ...['rand()', 'std::time(nullptr)', '::getenv("A")', 'RAND_bytes(p, 1)', 'std::random_device d', 'std::chrono::steady_clock::now()', 'std::printf("x")', 'fprintf (stderr, "x")', 'clock_gettime(0, &t)'].map((call) =>
      [`core calls ${call}`, 'core is pure: ', one('src/core/base/a.cpp', `const int million = 1'000'000; const char q = '"';\nint f() { return ${call}; }\n`)]),
    ['a printed secret', 'never printed', one('src/host/net/a.h', 'std::ostream& operator<<(std::ostream& out,\n const Secret<Scalar>& s);\n')],
    ['a secret as text', 'never printed', one('src/host/net/a.h', 'std::string to_string(const SecretBytes&);\n')],
    ...['nlohmann::json::parse(body)', 'FhirJson::parse(body, nullptr, false)', 'ordered_json::sax_parse(body, &events)'].map((call) =>
      [`unbounded ${call}`, 'JSON is parsed only', one('src/servers/http/a.cpp', `auto tree = ${call};\n`)]),
    ['good: bounded JSON', '', one('src/servers/http/a.cpp', 'auto a = parse_json(body), b = json::parse(caduceus_table, caduceus_table_end);\n')],
    ['no target', 'no target builds', [['src/core/base/a.cpp', ''], ...cmake('src/core/base', 'caduceus_library(base SOURCES aa.cpp # a.cpp\n)')]],
    ['a folder that CMake does not read', 'no target builds', [['bench/a.cpp', ''], ['CMakeLists.txt', '#add_subdirectory(bench)'], ['bench/CMakeLists.txt', 'a.cpp']]],
    ['a header of nobody', 'nothing includes it', [['src/core/base/a.h', ''], ...cmake('src/core/base')]],
    ['a folder of no layer', 'not one of the house', one('src/utility/a.cpp', '')],
    ["somebody's machine", "somebody's machine", [['docs/a.md', 'see\n' + '/wo' + 'rk/main']]],
    ['good: comments and strings', '', one('src/core/base/a.cpp', '// time(0) #include <thread>\n/*\n#include <mutex>\n*/ auto s = R"(rand( ")" "time(";\nint t = x.time(0) + y->rand() + my::time(1) + runtime(2);\n')],
    ['good: arrows', '', one('src/core/roles/a.cpp', '#include "core/med/block.h"\n#include <vector>\n', med)],
    ['good: a test may have effects', '', one('src/core/base/a_test.cpp', '#include <thread>\n#include "test/x.h"\nint f() { return rand(); }\n', ['test/x.h', ''])],
    ['good: a test of commands uses others', '', one('src/app/node/a_test.cpp', '#include "app/patient/x.h"\n', ['src/app/patient/x.h', ''])],
    ['good: the lab', '', one('lab/a.cpp', '#include "bench/x.h"\n#include "test/sim/y.h"\n', ['bench/x.h', ''], ['test/sim/y.h', ''])],
  ];
  let failed = 0;
  for (const [title, reason, files, allowedCycles] of cases) {
    const found = check(new Map(files), new Set(), allowedCycles).filter(({ path }) => path === files[0][0]).map((violation) => violation.reason);
    const good = reason ? found.length === 1 && found[0].includes(reason) : found.length === 0;
    if (good) continue;
    failed += 1;
    console.log(`self-test: ${title}: expected ${reason ? `"${reason}"` : 'nothing'}, found ${JSON.stringify(found)}`);
  }
  console.log(`self-test: ${cases.length - failed} of ${cases.length} cases as they should be`);
  return failed === 0;
}

function read(root) {
  const files = new Map();
  const skipped = new Set(['build', 'node_modules', '.git', '.devnet']);
  const walk = (dir) => {
    for (const entry of readdirSync(join(root, dir), { withFileTypes: true })) {
      const path = join(dir, entry.name);
      if (skipped.has(entry.name)) continue;
      if (entry.isDirectory()) walk(path);
      if (!entry.isFile() || statSync(join(root, path)).size > 4 << 20) continue;
      const text = readFileSync(join(root, path), 'utf8');
      if (!text.includes('\0')) files.set(path, text);
    }
  };
  walk('.');
  return files;
}

function main(args) {
  if (args.includes('--self-test')) return selfTest();
  const root = resolve(dirname(fileURLToPath(import.meta.url)), '..');
  const built = new Set();
  while (args.length) {
    const [option, dir] = args.splice(0, 2);
    const database = join(dir ?? '', 'compile_commands.json');
    if (option !== '--build' || !existsSync(database)) {
      console.error(option === '--build' ? `house: no ${database}: build first` : 'usage: house_check.mjs [--build DIR]… | --self-test');
      return false;
    }
    for (const { directory, file } of JSON.parse(readFileSync(database, 'utf8'))) {
      const source = resolve(directory, file);
      built.add(relative(root, source));
      // CMake writes sources that include several of ours (caduceus_unit in cmake/targets.cmake).
      if (source.startsWith(resolve(dir)) && existsSync(source)) {
        for (const [, of] of readFileSync(source, 'utf8').matchAll(/^#include "(.+\.cpp)"$/gm)) built.add(of);
      }
    }
  }
  const found = check(read(root), built, largestCycles);
  for (const { path, line: at, reason } of found) console.log(`${path}:${at}: ${reason}`);
  console.log(found.length ? `house: ${found.length} violations` : 'house: every rule kept');
  return found.length === 0;
}

process.exitCode = main(process.argv.slice(2)) ? 0 : 1;
