// One bundle of the modules that share the directory, for names.test.mjs.
export * from "../src/doctor/colleagues.ts";
export * from "../src/names.ts";
export * from "../src/plain_words.ts";
export { setLanguage } from "../src/words/language.ts";
