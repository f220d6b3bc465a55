// node run.mjs TESTS.wasm [OPTIONS OF GOOGLETEST]: runs tests that were compiled to WebAssembly.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { WASI } from 'node:wasi';

setFlagsFromString('--no-turbo-fast-api-calls'); // Node crashes if it collects garbage in a fast call of WASI

const args = process.argv.slice(2);
const preopens = { '/vectors': fileURLToPath(new URL('../vectors', import.meta.url)) };
const wasi = new WASI({ version: 'preview1', args, preopens, returnOnExit: true });
const { instance } = await WebAssembly.instantiate(readFileSync(args[0]), { wasi_snapshot_preview1: wasi.wasiImport });
process.exitCode = wasi.start(instance);
