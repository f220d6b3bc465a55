// caduceus doctor note, allergy, prescribe, stop, resolve: signs what a doctor types as a FHIR record (host/fhir/forms.h).
#include "client/doctor/chart/chart_refresh.h"
#include "client/doctor/chart/doctor_chart.h"
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/patients/renamed_patients.h"
#include "client/doctor/writing/doctor_writing.h"
#include "core/base/shown_text.h"
#include "core/clinical/merge/stops.h"
#include "core/clinical/read/form_record.h"
#include "core/clinical/select/proposal.h"
#include "core/clinical/text/names.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/doctor/records/chart_looks.h"
#include "core/roles/doctor/records/patient_names.h"
#include "host/fhir/forms.h"
#include "host/fhir/labels.h"
#include "host/fhir/validate.h"

namespace caduceus {
namespace {

constexpr std::size_t longest_field = 1024, longest_note = 200'000;  // bytes

struct FormInput {
  CardInput patient;
  std::string time;
  bool is_sensitive = false;
  bool is_held = false;
  std::string corrects{};

  void declare(const Command& command) {
    patient.declare(command);
    const Option timed =
        command.add_option("--time", time, "The time with its zone, such as 2026-11-30T14:05:00+08:00; by default now, in UTC"_t);
    command.add_option("--corrects", corrects, "The number of your record that this replaces, such as 1.2; give all its fields again"_t)
        .excludes(timed);
    command.add_flag("--sensitive", is_sensitive,
                     "Label the record as sensitive, so that a consent includes it only if the patient chooses it"_t);
  }
};
struct NoteFormInput : FormInput {
  std::string title, text;

  void declare(const Command& command) {
    FormInput::declare(command);
    command.add_option("--text", text, "The note's text"_t).required();
    command.add_option("--title", title, "The note's title, which the hospital's front desk can also see"_t);
    command.add_flag("--hold", is_held, "Keep the note from the patient until a clinician releases it, or the hospital's deadline"_t);
  }
};
struct AllergyFormInput : FormInput, fhir::AllergyForm {
  void declare(const Command& command) {
    FormInput::declare(command);
    command.add_option("--substance", substance, "What the patient is allergic to"_t).required();
    command.add_option("--reaction", reaction, "The allergic reaction"_t);
    command.add_option("--criticality", criticality, "Use high if the allergy can be life-threatening; omit this if unknown"_t)
        .one_of({"high", "low"});
    command.add_flag("--suspected", is_suspected, "Mark the allergy as unconfirmed"_t);
  }
};
struct OrderFormInput : FormInput {
  std::string medicine, dosage, reason;
  std::uint32_t days = 0;
  bool is_dry_run = false;

  void declare(const Command& command) {
    FormInput::declare(command);
    command.add_option("--medicine", medicine, "The medicine's name and strength"_t).required();
    command.add_option("--dosage", dosage, "The dose, frequency and route"_t).required();
    command.add_option("--days", days, "The duration in days; by default until it is stopped"_t).range(1, 3650);
    command.add_flag("--dry-run", is_dry_run, "Sign nothing: only show the allergies and warnings to check first"_t);
    command.add_option("--reason", reason, "The reason, shown to the patient and their other doctors"_t);
  }
};
struct EndingFormInput : FormInput {
  std::string entry, reason;

  void declare(const Command& command) {
    FormInput::declare(command);
    command.add_option("--entry", entry, "The chart entry's id, or a unique part of its name; a correction keeps its entry"_t);
    command.add_option("--reason", reason, "The reason, shown to the patient and their other doctors"_t);
  }
};
struct ResolveFormInput : EndingFormInput {
  bool is_allergy = false;
  bool is_wrong_patient = false;

  void declare(const Command& command) {
    EndingFormInput::declare(command);
    command.add_flag("--allergy", is_allergy, "End an allergy instead; this needs --reason"_t);
    command.add_flag("--wrong-patient", is_wrong_patient,
                     "Mark an entry of any kind as another patient's, which takes it off the summary"_t);
  }
};

struct Prescribed {
  Flattened<WriteOutput> written;
  std::vector<std::string> before_prescribing;  // as the chart has it
  CADUCEUS_KEYS(Prescribed, written, before_prescribing);
};

enum class Need : std::uint8_t { optional, required };
Result<std::string> field(const std::string& option, const std::string& text, Need need = Need::optional) {
  std::string line = one_line(text);
  if (line.empty() && need == Need::required) return failure("{0} must not be empty"_t, {option});
  if (line.size() > longest_field) return failure("{0} can have at most {1} bytes"_t, {option, std::to_string(longest_field)});
  return line;
}

Result<std::string> form_time(const DoctorSession& session, const std::string& given) {
  constexpr clinical::Seconds most_ahead = 600;
  const std::string now = to_text(session.now());
  if (given.empty()) return now.substr(0, 10) + "T" + now.substr(11, 8) + "Z";
  const auto when = clinical::seconds_of(given);
  const bool has_zone = given.find_first_of("Z+-", std::string_view("2026-11-30T14:05:00").size()) != std::string::npos;
  if (!when || !has_zone || *when > seconds_at(session.now()) + most_ahead)
    return failure(
        "the time \"{0}\" is in the future, or not written as 2026-11-30T14:05:00+08:00: check it, and the clock of this computer"_t,
        {shown_text(given, 40)});
  return given;
}

using TypedForm = fhir::TypedRecord::Form;
using EarlierVersion = std::optional<Replaced>;  // none for a new record; otherwise it is `typed`

Result<EarlierVersion> earlier_version(DoctorSession& session, const FormInput& input, TypedForm form) {
  if (input.corrects.empty()) return EarlierVersion{};
  Report unsent;  // sign_form() tries again, and reports what still waits.
  deliver_first(session, unsent, any_size);
  TRY(Replaced record, find_corrected(session, input.patient, input.corrects));
  if (!record.typed || record.typed->form != form) return failure("the record {0} was not written with this form"_t, {record.place});
  return EarlierVersion(std::move(record));
}

// Returns the record that was signed for a form, if any.
Result<std::optional<roles::Written>> signed_for(DoctorSession& session, const Identity& patient, const RecordSource& source) {
  if (source.note.replaces) {
    // An earlier version may have the same bytes.
    const auto all = roles::written_for(session.step(), patient);
    const roles::Written* const later = roles::WrittenIndex(all).successor_of(*source.note.replaces);
    return later != nullptr && !later->record.place ? std::optional(*later) : std::nullopt;
  }
  TRY(const auto planned, plan_records(session, patient, {&source, 1}, Repeats::left_out));
  return planned.front().before;
}

// Signs and delivers the resource that `make` returns. The title names no illness: the hospital's clerks see it.
// A correction keeps its record's time and label, and its title if this one is empty. The hospital keeps its hold.
Result<Reported<WriteOutput>> sign_form(DoctorSession& session, const FormInput& input, const EarlierVersion& earlier,
                                        const std::string& title, const std::function<std::string(const fhir::FormContext&)>& make) {
  TRY(const std::string time, earlier ? Result<std::string>(earlier->typed.value().time) : form_time(session, input.time));
  TRY(const Addressee given, addressee_of(session, input.patient));
  const Addressee present = with_present_keys(session, given);
  const Identity& patient = present.patient;
  Chart chart{present.card, known_patient(session.step(), patient), shown_name(session.step(), patient).value_or(""), ""};
  std::string resource = make({patient_id(patient), session.display_name(session.self().identity()), time});
  if (input.is_sensitive || (earlier && earlier->typed.value().fields.contains("sensitive")))
    resource = fhir::labelled_as_sensitive(resource);
  if (input.is_held) {
    resource =
        fhir::with_meta_element(resource, "security", R"({"system":"http://terminology.hl7.org/CodeSystem/v3-ActCode","code":"NOPAT"})");
  }
  if (const fhir::Examined found = fhir::examine_resource(resource); !found.issues.empty())
    return failure("nothing was signed, since the record would not be valid: {0}"_t, {found.issues.front().diagnostics.message});
  const std::string record = clinical::form_record(resource, hash({as_bytes(resource)})), day = time.substr(0, 10);

  Reported<WriteOutput> report;
  deliver_first(session, report, any_size);
  const ImportedFiles files(session);
  TRY(const DataFile file, make_scratch_file(session, "form.json", as_bytes(record)));
  RecordSource source{file, shown_text(day + " " + title, 256), day, "application/fhir+json", "", {}};
  for (const std::string& word : keywords_of(entries_of(clinical::Resources(record), clinical::Formatter(session.language()), 0)))
    source.note.keywords.items.push_back({word});
  if (earlier) source.note.replaces = earlier->htxm;
  if (earlier && title.empty()) source.title = earlier->title;
  const Sources sources{{source}, {}};
  TRY_VOID(open_chart(session, chart, sources, false));
  auto written = write_records(session, chart, sources.records, earlier ? Repeats::written : Repeats::left_out);
  if (written) {
    if (earlier) written->front().replaces = earlier->place;
    add_written(session, chart, *std::move(written), report);
    return report;
  }
  // What is signed and waits for the hospital must not be typed again, so it is listed with the reason for which it waits.
  TRY(const auto queued, signed_for(session, patient, source));
  if (!queued)
    return written.error().has_cause(Reject::visit_unknown) ? failure(not_linked_in_words(session)) : tl::unexpected(written.error());
  const WrittenRow row = written_row_of(session, *queued);
  add_written(session, chart, {row}, report);
  if (!row.place && !row.undelivered) report.missing = written.error();
  return report;
}

Result<Reported<WriteOutput>> sign_note(DoctorSession& session, const NoteFormInput& input) {
  if (one_line(input.text).empty()) return failure("{0} must not be empty"_t, {"--text"});
  if (input.text.size() > longest_note) return failure("{0} can have at most {1} bytes"_t, {"--text", std::to_string(longest_note)});
  TRY(const std::string given, field("--title", input.title));
  TRY(const EarlierVersion earlier, earlier_version(session, input, TypedForm::note));
  const std::string title = earlier || !given.empty() ? given : session.say("form\4Note"_t);
  return sign_form(session, input, earlier, title, [&](const fhir::FormContext& context) {
    return note_resource(context, earlier && given.empty() ? earlier->typed.value().field("title") : given, input.text);
  });
}

Result<Reported<WriteOutput>> sign_allergy(DoctorSession& session, const AllergyFormInput& input) {
  TRY(const std::string substance, field("--substance", input.substance, Need::required));
  TRY(const std::string reaction, field("--reaction", input.reaction));
  TRY(const EarlierVersion earlier, earlier_version(session, input, TypedForm::allergy));
  return sign_form(session, input, earlier, session.say("Allergy recorded"_t), [&](const fhir::FormContext& context) {
    return allergy_resource(context, {substance, reaction, input.criticality, input.is_suspected});
  });
}

// A form needs no old result, and an emergency would wait behind them.
void load_urgent_records(DoctorSession& session, const Identity& patient, std::vector<Message>& troubles) {
  constexpr int most_pages = 64;
  for (int page = 0; page < most_pages && refresh_page(session, patient, troubles, RefreshDepth::summary).has_more; ++page) {
    const auto basis = roles::agent::chart_basis(session.step(), session.self().hospital(), patient, session.now());
    const bool is_late = std::ranges::any_of(
        basis.hospitals, [&](const auto& one) { return one.second.is_behind && session.late_since.contains(one.first); });
    const auto is_coming = [](const ReadableRecord& one) { return one.fetch_by && one.is_urgently_missing(); };
    if (!basis.waiting.is_urgent && !is_late && std::ranges::none_of(readable_records(session, patient), is_coming)) return;
  }
}

Result<Reported<Prescribed>> sign_order(DoctorSession& session, const OrderFormInput& input) {
  TRY(const std::string medicine, field("--medicine", input.medicine, Need::required));
  TRY(const std::string dosage, field("--dosage", input.dosage, Need::required));
  TRY(const std::string reason, field("--reason", input.reason));
  const auto make = [&](const fhir::FormContext& context) { return order_resource(context, medicine, dosage, reason, input.days); };
  TRY(const Identity patient, input.patient.read_identity(session));
  std::vector<Message> unanswered;  // The chart names these hospitals.
  load_urgent_records(session, patient, unanswered);
  const auto chart = check_may_read(session) ? chart_of(session, patient) : nullptr;
  const std::string unknown = clinical::Formatter(session.language()).say("Allergies not known: the chart cannot be read now."_t);
  Reported<WriteOutput> written;
  if (input.is_dry_run) {
    written.output.patient = to_string(patient);
    written.output.name = shown_name(session.step(), patient).value_or("");
    written.say(session.say("Nothing was signed."_t));
  } else {
    TRY(const EarlierVersion earlier, earlier_version(session, input, TypedForm::prescribe));
    TRY(written, sign_form(session, input, earlier, session.say("Medicine started"_t), make));
  }
  Reported<Prescribed> report(Prescribed{written.output, {unknown}});
  static_cast<Report&>(report) = static_cast<const Report&>(written);
  if (chart) report.output.before_prescribing = clinical::ChartPresenter(chart->chart).before_prescribing();
  for (const std::string& text : report.output.before_prescribing) report.say("! " + one_line(text));
  report.say(session.say("Nothing was checked: check allergies, interactions and the dose yourself."_t));
  return report;
}

// What a form ends: a medicine, an allergy, anything else that is in force, or any entry as another patient's.
enum class EndingTarget : std::uint8_t { medicine, allergy, other, wrong_patient };

bool is_target(const clinical::Chart& chart, const clinical::Line& line, EndingTarget target) {
  if (target == EndingTarget::wrong_patient) return is_rejectable(chart, line);
  const clinical::Kind kind = ended_kind(chart.entries[line.entry]);
  const EndingTarget its = kind == clinical::Kind::medicine  ? EndingTarget::medicine
                           : kind == clinical::Kind::allergy ? EndingTarget::allergy
                                                             : EndingTarget::other;
  return its == target && is_endable(chart, line);
}

// Allergies of one code share a line and may be to different substances, so only its id ends a line with several names.
bool is_whole_allergy_name(const clinical::Chart& chart, const clinical::Line& line, const std::string& text) {
  const auto has_name = [&](std::size_t i) {
    return clinical::folded_text(clinical::without_tags(chart.entries[i].name)) == clinical::folded_text(clinical::without_tags(text));
  };
  const auto is_harmless = [&](std::size_t i) {
    const clinical::Entry& other = chart.entries[i];
    return other.status != clinical::Status::current || other.is_ended_by_tag ||
           clinical::wording_key(other.name) == clinical::wording_key(chart.entries[line.entry].name);
  };
  return has_name(line.entry) && std::ranges::all_of(line.merged, is_harmless);
}

// Returns null if no line matches.
Result<const clinical::Line*> line_to_end(const clinical::Chart& chart, EndingTarget target, const std::string& text) {
  const std::u32string part = clinical::folded_text(text);
  std::vector<const clinical::Line*> found;
  std::string names;
  for (std::size_t section = 0; section < clinical::section_count; ++section) {
    if (static_cast<clinical::Section>(section) == clinical::Section::not_understood) continue;
    for (const clinical::Line& line : chart.sections.at(section)) {
      const clinical::Entry& entry = chart.entries[line.entry];
      if (!is_target(chart, line, target)) continue;
      if (handle_of(chart, entry) == text) return &line;
      if (clinical::folded_text(entry.name).find(part) == std::u32string::npos) continue;
      found.push_back(&line);
      names += "\n  " + handle_of(chart, entry) + "  " + one_line(entry.name);
    }
  }
  if (found.size() > 1) return failure("several entries match; give the id of one:{0}"_t, {names});
  if (found.empty()) return nullptr;
  if (chart.entries[found.front()->entry].kind == clinical::Kind::allergy && !is_whole_allergy_name(chart, *found.front(), text))
    return failure("to end an allergy, give its whole name or its id:{0}"_t, {names});
  return found.front();
}

// What only a lost record has ended is still current for other doctors.
std::shared_ptr<const DoctorChart> chart_without_lost(DoctorSession& session, const Identity& patient) {
  std::vector<Message> troubles;
  load_urgent_records(session, patient, troubles);
  for (const Message& trouble : troubles) session.tell(trouble);
  std::vector<ReadableRecord> records = readable_records(session, patient);
  std::erase_if(records, [](const ReadableRecord& one) { return one.is_own && one.source.is_unconfirmed; });
  return std::make_shared<const DoctorChart>(chart_of(std::move(records), session.language(), session.now()));
}

// An ending names every entry of its line, and one that came after the doctor's decision may be a worse reaction.
bool has_unseen_entry(const DoctorSession& session, const Identity& patient, const DoctorChart& made, const clinical::Line& line) {
  const auto look = session.step().get(roles::agent::chart_looks, patient).value_or(roles::agent::ChartLook{});
  const auto is_unseen = [&](std::size_t i) {
    const ReadableRecord& record = made.records[made.chart.entries[i].source];
    return !record.is_own && look.is_before(record.change);
  };
  return is_unseen(line.entry) || std::ranges::any_of(line.merged, is_unseen);
}

// An earlier release shows a rejection as an ordinary ending, so its reason has to say what it is.
std::string reason_of_rejection(const DoctorSession& session, const std::string& reason) {
  const std::string label = session.say("not this patient's"_t);
  return reason.starts_with(label) ? reason : clinical::Formatter(session.language()).labelled(label, reason);
}

// Only the reason of an ending can be corrected. One that has ended the wrong entry is withdrawn.
Result<Reported<WriteOutput>> correct_ending(DoctorSession& session, const EndingFormInput& input, TypedForm form) {
  if (!input.entry.empty()) return failure("a correction keeps its entry: leave out --entry, or withdraw the record"_t);
  TRY(const EarlierVersion earlier, earlier_version(session, input, form));
  const fhir::TypedRecord& ending = earlier.value().typed.value();
  TRY(const std::string reason, field("--reason", input.reason, ending.fields.contains("allergy") ? Need::required : Need::optional));
  const std::string why = ending.fields.contains("wrong-patient") ? reason_of_rejection(session, reason) : reason;
  return sign_form(session, input, earlier, "", [&](const fhir::FormContext& context) { return corrected_ending(context, ending, why); });
}

Result<Reported<WriteOutput>> sign_ending(DoctorSession& session, const EndingFormInput& input, EndingTarget target, Wording title) {
  const bool is_rejection = target == EndingTarget::wrong_patient;
  TRY(const std::string entry, field("--entry", input.entry, Need::required));
  TRY(const std::string reason, field("--reason", input.reason, target == EndingTarget::allergy ? Need::required : Need::optional));
  TRY(const Identity patient, input.patient.read_identity(session));
  TRY_VOID(check_may_read(session));
  auto chart = chart_of(session, patient);
  // An ending names every entry of its line, and those of later pages would stay in force.
  if (const std::uint64_t waiting = chart->basis.waiting.records; chart->basis.waiting.is_urgent) {
    chart.reset();
    std::vector<Message> unanswered;  // The chart names these hospitals.
    load_urgent_records(session, patient, unanswered);
    chart = chart_of(session, patient);
    if (target == EndingTarget::allergy && chart->basis.waiting.records < waiting)
      return failure("nothing was signed: this allergy has changed since you last looked, so read the chart again"_t);
  }
  TRY(const clinical::Line* line, line_to_end(chart->chart, target, entry));
  if (line == nullptr) {
    chart = chart_without_lost(session, patient);
    TRY(line, line_to_end(chart->chart, target, entry));
  }
  if (line == nullptr)
    return failure("the chart has no such current entry; it may have changed or ended meanwhile: look at the chart again"_t);
  if (chart->chart.entries[line->entry].kind == clinical::Kind::allergy && has_unseen_entry(session, patient, *chart, *line))
    return failure("nothing was signed: this allergy has changed since you last looked, so read the chart again"_t);
  // The ending names the entry's record by its hash, which changes if another hospital takes that record.
  const auto may_move = [&](std::size_t i) {
    const ReadableRecord& record = chart->records[chart->chart.entries[i].source];
    return record.is_own && !record.place && record.htxm && waiting_in_emergency(session, *record.htxm);
  };
  if (may_move(line->entry) || std::ranges::any_of(line->merged, may_move))
    return failure("nothing was signed, because no hospital has stored this entry yet: withdraw its record instead"_t);
  // The ending names the entry, and would reveal it at another hospital. An unlabelled entry of the line is no secret.
  const auto is_labelled = [&](std::size_t i) { return clinical::is_sensitive_record(chart->json_of(chart->chart.entries[i].source)); };
  const auto is_held = [&](std::size_t i) { return chart->records[chart->chart.entries[i].source].hold.until.has_value(); };
  const FormInput form{input.patient, input.time,
                       input.is_sensitive || (is_labelled(line->entry) && std::ranges::all_of(line->merged, is_labelled)),
                       is_held(line->entry) && std::ranges::all_of(line->merged, is_held)};
  const std::string why = is_rejection ? reason_of_rejection(session, reason) : reason;
  const auto make = [&](const fhir::FormContext& context) {
    return ending_resource(context, chart->chart, *line, why, is_rejection ? clinical::Ending::wrong_patient : clinical::Ending::over);
  };
  TRY(auto report, sign_form(session, form, {}, session.say(title), make));
  report.say(session.say("Ended: {0}"_t, {one_line(chart->chart.entries[line->entry].name)}));
  return report;
}

Result<Reported<WriteOutput>> sign_stop(DoctorSession& session, const EndingFormInput& input) {
  if (!input.corrects.empty()) return correct_ending(session, input, TypedForm::stop);
  return sign_ending(session, input, EndingTarget::medicine, "Medicine stopped"_t);
}

Result<Reported<WriteOutput>> sign_resolution(DoctorSession& session, const ResolveFormInput& input) {
  if (!input.corrects.empty()) return correct_ending(session, input, TypedForm::resolve);
  if (input.is_wrong_patient) return sign_ending(session, input, EndingTarget::wrong_patient, "Entry marked as another patient's"_t);
  if (input.is_allergy) return sign_ending(session, input, EndingTarget::allergy, "Allergy recorded"_t);
  return sign_ending(session, input, EndingTarget::other, "Problem ended"_t);
}

}  // namespace

void add_forms(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "note", "Write and sign a clinical note"_t,
                            "doctor note --dir dr-lee --patient card --text 'The wound is healing well.'", sign_note));
  table.push_back(operation(Effect::writes, "allergy", "Record an allergy"_t,
                            "doctor allergy --dir dr-lee --patient card --substance Penicillin --reaction hives", sign_allergy));
  table.push_back(operation(Effect::writes, "prescribe", "Record the start of a medicine; nothing is sent to a pharmacy"_t,
                            "doctor prescribe --dir dr-lee --patient card --medicine 'Ramipril 5 mg' --dosage '1 tablet every morning'",
                            sign_order));
  table.push_back(operation(Effect::writes, "stop", "Stop a medicine in the chart, whichever hospital started it"_t,
                            "doctor stop --dir dr-lee --patient card --entry ramipril --reason cough", sign_stop));
  table.push_back(operation(Effect::writes, "resolve", "End a problem, pregnancy, alert, directive, implant or allergy in the chart"_t,
                            "doctor resolve --dir dr-lee --patient card --entry sinusitis", sign_resolution));
}

}  // namespace caduceus
