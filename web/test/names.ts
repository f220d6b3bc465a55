// One bundle of the modules that share the directory and the language.
export * from "../src/audience.ts";
export * from "../src/doctor/colleagues.ts";
export * from "../src/later_problems.ts";
export * from "../src/local_time.ts";
export * from "../src/message_codes.ts";
export * from "../src/names.ts";
export { setLanguage } from "../src/words/language.ts";
