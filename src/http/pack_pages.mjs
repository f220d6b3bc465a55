// node pack_pages.mjs WEB MODULE OUTDIR OUT: builds the pages of WEB into OUTDIR, and writes them to OUT for the program:
// a line of JSON that says where each asset begins (page_responses.cpp reads it), then the assets, each plain and compressed.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';

const [web, wasm, made, out] = process.argv.slice(2);

// ./dev setup installs the packages, and leaves the lock file's hash beside them. Without it, or after a change of the
// lock file, they are installed here.
function installPackages() {
  const stamp = join(web, 'node_modules/.lock-hash');
  const hash = createHash('sha256').update(readFileSync(join(web, 'package-lock.json'))).digest('hex');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8').startsWith(hash)) return;
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: web, stdio: ['ignore', 2, 2] });
  writeFileSync(stamp, `${hash}  -\n`);
}

function pack() {
  const index = [], bytes = [];
  let at = 0;
  const put = (packed) => {
    bytes.push(packed);
    at += packed.length;
    return [at - packed.length, packed.length];
  };
  for (const { face, path, file, type } of JSON.parse(readFileSync(join(made, 'assets.json'), 'utf8'))) {
    const plain = readFileSync(join(made, file));
    const tag = createHash('sha256').update(plain).digest('hex');
    const brotli = face === 'wallet' ? brotliCompressSync(plain) : Buffer.alloc(0); // which phones load from far away
    index.push({ face, path, type, tag, plain: put(plain), gzip: put(gzipSync(plain, { level: 9 })), brotli: put(brotli) });
  }
  writeFileSync(out, Buffer.concat([Buffer.from(`${JSON.stringify(index)}\n`), ...bytes]));
}

installPackages();
execFileSync(process.execPath, ['build.mjs', made, wasm], { cwd: web, stdio: ['ignore', 2, 2] });
pack();
