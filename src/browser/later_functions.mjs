// node later_functions.mjs MODULE.wat NAMES OUT: lists, for wasm-split, the functions that only interpret records, and some rare
// operations. A new patient needs neither, so the first screens do not wait for that code. Any list gives a correct wallet: a call into
// the later part loads it (web/src/wallet/later_module.ts).
import { readFileSync, writeFileSync } from "node:fs";

const entryPoints =
  /^\d+:caduceus::(clinical::(entries_of|record_entries|search_terms|rtf_text|chart_of|view_of|propose|record_heading|word_sources|sentence_of|letter_mentions_allergy|ChartPresenter::(shown|ChartPresenter|before_prescribing))|[^:]*::(add_own_document|pick_export_files)|fhir::([^:]*::Document::finish|ResourceCopies::renamed))\\28/;
// These only read what the entry points have made. They are named one by one, since a small function may have been merged with any other.
const readingCharts =
  /^\d+:caduceus::(clinical::(visit_rows|rank_sources|effects_of_leaving_out)|effects_of_hiding|repeated_names|JudgedRecords::JudgedRecords|note_outdated_entries|\\28anonymous[^:]*::find_erased_stops|say_results|say_chart|chart_summary|record_report)\\28/;
const takingOut =
  /^\d+:caduceus::(\\28anonymous[^:]*::)?(chosen_summary|summary_ips|summary_content|warn_of_sensitive_records|export_all|(create|revoke)_health_link|say_health_links|keep_link_list|follow_open_links|list_card_allergies|set_card_details)\\28/;

// A patient shares or hides nothing before the first record has come.
const sharingAndHiding =
  /^\d+:caduceus::(\\28anonymous[^:]*::)?(proposal|run_grant|run_extend|run_decline|revoke|list_shared|take_records_back|say_offer|OfferFinder::add_reader|exclude|include|effects_of|judge_for_name_lists|update_name_lists|choose_from_chart|may_change_marks|unjudged_records)\\28/;

const rarelyAsked =
  /^\d+:caduceus::(\\28anonymous[^:]*::)?(dispute|lift_doctors_bar|leave_hospital|replace_keys|endings_in_words|report_record_error|save_receipt|show_staff_activity)\\28/;

const [module, functionMap] = process.argv.slice(2, 4).map((file) => readFileSync(file, "utf8"));
const [header, ...bodies] = module.split("\n (func ");
const names = functionMap.trim().split("\n").slice(-bodies.length); // imports come first
const numbersIn = (text, pattern) => Array.from(text.matchAll(pattern), ([, number]) => Number(number));

const first = new Set();
const reached = new Set(numbersIn(header.match(/^ \((elem|export) .*/gm).join(), /\$(\d+)/g));
for (const one of reached) {
  if ([entryPoints, readingCharts, takingOut, sharingAndHiding, rarelyAsked].some((later) => later.test(names[one]))) continue;
  first.add(one);
  for (const callee of numbersIn(bodies[one], /call \$(\d+)/g)) reached.add(callee);
}
writeFileSync(process.argv[4], [...bodies.keys()].filter((one) => !first.has(one)).join("\n"));
