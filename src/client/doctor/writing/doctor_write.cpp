// caduceus doctor write, written: records for a patient, delivered to the hospital that stores them
// (docs/protocol.md §5).
// caduceus doctor correct, withdraw: a record stays as it was signed, and another one says what takes its place.
#include "client/doctor/chart/chart_refresh.h"
#include "client/doctor/chart/doctor_chart.h"
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/patients/card_input.h"
#include "client/doctor/writing/doctor_writing.h"
#include "client/operation/operation.h"
#include "core/base/shown_text.h"
#include "core/clinical/merge/versions.h"
#include "core/roles/doctor/records/patient_names.h"
#include "host/fhir/file.h"
#include "host/formats/current_reading.h"

namespace caduceus {
namespace {

struct WrittenRows {
  std::vector<WrittenRow> records;
  CADUCEUS_KEYS(WrittenRows, records);
};

struct WriteInput {
  ChartInput chart;
  SourceInput sources;
  bool again = false;

  void declare(const Command& command) {
    chart.declare(command);
    sources.declare(command);
    command.add_flag("--again", again, "Also write files that you have already written for this patient"_t);
  }
};
struct WrittenInput : OfflineInput {
  CardInput patient;

  void declare(const Command& command) {
    patient.declare(command);
    OfflineInput::declare(command);
  }
};

Result<Reported<WriteOutput>> write_for_patient(DoctorSession& session, const WriteInput& input) {
  TRY_VOID(input.sources.check());
  Reported<WriteOutput> report;
  deliver_first(session, report, any_size);
  const ImportedFiles files(session);
  TRY(Chart chart, find_chart(session, input.chart));
  TRY(const Sources sources, read_sources(session, input.sources, Purpose::write, recogniser(session, chart)));
  TRY_VOID(open_chart(session, chart, sources, input.chart.is_sure));
  TRY(auto records, write_records(session, chart, sources.records, input.again ? Repeats::written : Repeats::left_out));
  add_written(session, chart, std::move(records), report);
  // What is left out of a chart has to be known to who writes it. Who made an import was told by that.
  if (input.sources.emr.empty()) {
    for (const LeftOut& one : sources.left_out) report.troubles.push_back(Message("left out: {0}"_t, {one.in_words(session)}));
  }
  return report;
}

Result<Identity> present_patient(const DoctorSession& session, const CardInput& input) {
  TRY(const Addressee given, addressee_of(session, input));
  return with_present_keys(session, given).patient;
}

std::string number_or_waiting(const DoctorSession& session, const roles::WrittenRecord& record) {
  return record.place ? written_number(session, record.hospital(session.self().hospital()), *record.place) : session.say("waits"_t);
}

// Says in words what a record has to do with another one; empty when nothing.
std::string relation(const DoctorSession& session, const WrittenRow& record) {
  if (record.undelivered) return session.say("not delivered: the emergency access ended first"_t);
  if (record.lost && !record.replaced_by && !record.withdrawn_by) return session.say("lost by the hospital: write it again"_t);
  for (const auto& [other, phrase] :
       {std::pair(record.withdrawn_by, "withdrawn by {0}"_t), std::pair(record.replaced_by, "replaced by {0}"_t),
        std::pair(record.withdraws, "withdraws {0}"_t), std::pair(record.replaces, "replaces {0}"_t)}) {
    if (other) return session.say(phrase, {*other});
  }
  return "";
}

Result<Reported<WrittenRows>> written(DoctorSession& session, const WrittenInput& input) {
  TRY(const Identity patient, present_patient(session, input.patient));
  Reported<WrittenRows> report;
  input.deliver_first(session, report);
  const auto lost = input.is_offline ? std::set<TransactionHash>() : lost_records(session, patient);
  const auto all = roles::written_for(session.step(), patient);
  const roles::WrittenIndex index(all);
  const auto place_of = [&](const roles::Written& one) { return number_or_waiting(session, one.record); };
  std::vector<std::vector<std::string>> rows;
  for (const roles::Written& one : all) {
    WrittenRow record = written_row_of(session, one);
    record.written = one.record.written;
    if (lost.contains(one.htxm)) record.lost = true;
    if (const auto* const later = index.successor_of(one.htxm); later != nullptr && (record.lost || !lost.contains(later->htxm))) {
      (later->record.withdraws ? record.withdrawn_by : record.replaced_by) = place_of(*later);
    }
    if (one.record.replaces) {
      const roles::Written* const earlier = index.find(*one.record.replaces);
      (one.record.withdraws ? record.withdraws : record.replaces) = earlier == nullptr ? to_hex(*one.record.replaces) : place_of(*earlier);
    }
    rows.push_back({place_of(one), one_line(one.record.title.value), relation(session, record)});
    report.output.records.push_back(std::move(record));
  }
  report.say_in_columns(rows);
  if (rows.empty()) report.say(session.say("nothing"_t));
  return report;
}

struct WrongRecordInput {
  ChartInput chart;
  std::string record;

  void declare(const Command& command) {
    chart.declare(command);
    command.add_option("--record", record, "The number of the incorrect record, such as 1.2, from caduceus doctor written"_t).required();
  }
};
struct CorrectInput : WrongRecordInput {
  SourceInput sources;

  void declare(const Command& command) {
    WrongRecordInput::declare(command);
    sources.declare(command);
  }
};
struct WithdrawInput : WrongRecordInput {
  std::string reason;

  void declare(const Command& command) {
    WrongRecordInput::declare(command);
    command.add_option("--reason", reason, "The reason for the withdrawal, shown to the patient and their doctors"_t).required();
  }
};

// Finds a record among those that this doctor wrote for her. A record of before this agent kept a list is taken by its htxM,
// and the hospital says whether it is the doctor's.
Result<Replaced> find_replaced(DoctorSession& session, const WrongRecordInput& input) {
  TRY(const Identity patient, present_patient(session, input.chart.patient));
  const auto all = roles::written_for(session.step(), patient);
  std::string text = trimmed_id(input.record);
  const std::string own = session.self().hospital().name.value + ":";
  if (text.starts_with(own)) text.erase(0, own.size());
  Replaced found{{}, text, text};
  const roles::Written* known = nullptr;
  if (text.size() == 2 * TransactionHash{}.size()) {
    TRY(found.htxm, parse_hex<TransactionHash>(text));
    const auto at = std::ranges::find(all, found.htxm, &roles::Written::htxm);
    if (at != all.end()) known = &*at;
  } else {
    const std::size_t colon = text.find(':');
    const Identity& home = session.self().hospital();
    const std::string hospital = colon == std::string::npos ? home.name.value : text.substr(0, colon);
    TRY(const auto places, parse_places(text.substr(colon + 1)));
    const auto at = std::ranges::find_if(all, [&](const roles::Written& one) {
      return places.size() == 1 && one.record.place == places.front() && one.record.hospital(home).name.value == hospital;
    });
    if (at == all.end())
      return failure("{0} is not a record that you wrote for this patient: caduceus doctor written lists them"_t, {text});
    known = &*at;
  }
  if (known != nullptr) {
    found.htxm = known->htxm;
    found.title = one_line(known->record.title.value);
    if (known->record.place) found.place = number_or_waiting(session, known->record);
  }
  const auto* const later = roles::WrittenIndex(all).successor_of(found.htxm);
  if (later != nullptr && (!later->record.place || !lost_records(session, patient).contains(later->htxm))) {
    const std::string by = number_or_waiting(session, later->record);
    return failure(
        later->record.withdraws ? "{0} is withdrawn already, by {1}"_t : "{0} is replaced by {1} already: correct or withdraw that one"_t,
        {found.place, by});
  }
  return found;
}

// Finds the delivery from an emergency with which the record waits. A chart names it by the beginning of its htxM, as in "h1:3fa94c07".
std::optional<roles::PendingDelivery> waiting_named(const DoctorSession& session, const WrongRecordInput& input) {
  constexpr std::size_t least_digits = 8;
  const std::string text = trimmed_id(input.record), digits = text.substr(text.find(':') + 1);
  const auto patient = present_patient(session, input.chart.patient);
  if (!patient || digits.size() < least_digits) return std::nullopt;
  for (const roles::Written& one : roles::written_for(session.step(), *patient)) {
    if (!one.record.place && to_hex(one.htxm).starts_with(digits)) return waiting_in_emergency(session, one.htxm);
  }
  return std::nullopt;
}

// REQUIRES: there is one record.
Result<void> write_instead(DoctorSession& session, Chart& chart, const Replaced& replaced, Sources sources, bool is_sure,
                           Reported<WriteOutput>& report) {
  roles::RecordNote& note = sources.records.front().note;
  note.replaces = replaced.htxm;
  const bool withdraws = note.withdraws;
  TRY_VOID(open_chart(session, chart, sources, is_sure));
  TRY(auto records, write_records(session, chart, sources.records, Repeats::written));
  (withdraws ? records[0].withdraws : records[0].replaces) = replaced.place;
  add_written(session, chart, std::move(records), report);
  return {};
}

// Only a stop or a withdrawal takes an allergy or a medicine off the chart, and only a withdrawal undoes a stop.
Result<void> check_file_may_replace(const DoctorSession& session, const Replaced& replaced, const RecordSource& file) {
  if (replaced.typed)
    return failure("a file cannot replace a record that was typed: repeat the command that wrote it, with --corrects {0}"_t,
                   {replaced.place});
  const auto entries = [&](const std::string& json) {
    return clinical::record_entries(formats::current_reading(json), session.language(), seconds_at(session.now())).entries;
  };
  const clinical::Texts dropped = clinical::dropped_entries(entries(replaced.content), entries(fhir_in(file)));
  if (dropped.empty()) return {};
  return failure(
      "this file would take these entries off the chart: {0}. If they are wrong, withdraw the record, and add the file by itself"_t,
      {shown_text(clinical::Formatter(session.language()).clauses(dropped), 512)});
}

Result<Reported<WriteOutput>> correct_record(DoctorSession& session, const CorrectInput& input) {
  TRY_VOID(input.sources.check());
  Reported<WriteOutput> report;
  deliver_first(session, report, any_size);
  TRY(const Replaced replaced, find_corrected(session, input.chart.patient, input.record));
  const ImportedFiles files(session);
  TRY(Chart chart, find_chart(session, input.chart, replaced.htxm));
  TRY(Sources sources, read_sources(session, input.sources, Purpose::write, recogniser(session, chart)));
  if (sources.records.size() != 1)
    return failure("a correction must be a single record, but there are {0}: choose with --only"_t,
                   {std::to_string(sources.records.size())});
  TRY_VOID(check_file_may_replace(session, replaced, sources.records.front()));
  TRY_VOID(write_instead(session, chart, replaced, std::move(sources), input.chart.is_sure, report));
  return report;
}

// Records from an emergency that no hospital has stored need no withdrawal. Those that were signed together go together.
Result<Reported<WriteOutput>> discard_waiting(DoctorSession& session, const roles::PendingDelivery& pending) {
  if (pending.route.value().is_unanswered)
    return failure("{0} may have stored this record without answering: withdraw it when that hospital answers again"_t,
                   {session.display_name(pending.hospital(session.self()))});
  TRY_VOID(discard_delivery(session, pending));
  drop_unsent(session);
  Reported<WriteOutput> report;
  report.output.patient = to_string(pending.deliver.patient);
  for (const roles::RecordDraft& draft : pending.drafts.items)
    report.say(session.say("discarded before any hospital stored it: {0}"_t, {one_line(draft.title.value)}));
  return report;
}

Result<Reported<WriteOutput>> withdraw(DoctorSession& session, const WithdrawInput& input) {
  const std::string reason = one_line(input.reason);
  if (reason.empty()) return failure("{0} must not be empty"_t, {"--reason"});
  if (reason.size() > 200) return failure("{0} can have at most {1} bytes"_t, {"--reason", "200"});
  // This comes first, since delivering would put the record into the chart.
  if (const auto waiting = waiting_named(session, input); waiting && !waiting->route.value().is_unanswered)
    return discard_waiting(session, *waiting);
  Reported<WriteOutput> report;
  deliver_first(session, report, any_size);
  if (const auto waiting = waiting_named(session, input)) return discard_waiting(session, *waiting);
  TRY(const Replaced replaced, find_replaced(session, input));
  const ImportedFiles files(session);
  const std::string text = session.say("The record {0}, \"{1}\", is withdrawn by the doctor who wrote it.\nReason: {2}\n"_t,
                                       {replaced.place, replaced.title, reason});
  TRY(const DataFile file, make_scratch_file(session, "withdrawal.txt", as_bytes(text)));
  TRY(const fhir::Emr emr, fhir::import_file(file));
  const std::string title = shown_text(session.say("withdrawal of {0}: {1}"_t, {replaced.place, reason}), 256);
  TRY(Chart chart, find_chart(session, input.chart, replaced.htxm));
  const RecordSource withdrawal{file, title, "", emr.media_type, "", {{}, {}, true}};
  TRY_VOID(write_instead(session, chart, replaced, {{withdrawal}, {}}, input.chart.is_sure, report));
  return report;
}

}  // namespace

Result<Replaced> find_corrected(DoctorSession& session, const CardInput& patient, const std::string& record) {
  const WrongRecordInput input{{patient, {}}, record};
  if (waiting_named(session, input))
    return failure("no hospital has stored this record yet: withdraw it, and write the corrected version"_t);
  TRY(Replaced replaced, find_replaced(session, input));
  TRY(const Identity whose, present_patient(session, patient));
  TRY_VOID(check_may_read(session));
  const auto find_copy = [&] {
    const std::vector<ReadableRecord> all = readable_records(session, whose);
    const auto found = std::ranges::find(all, std::optional(replaced.htxm), &ReadableRecord::htxm);
    return found == all.end() ? ReadableRecord() : *found;
  };
  // The doctor may have written it on another device.
  if (std::vector<Message> unanswered; find_copy().file.empty()) refresh_chart(session, whose, unanswered);
  const ReadableRecord copy = find_copy();
  if (const auto bytes = read_unchanged(copy)) replaced.content = as_text(bytes->expose());
  if (copy.is_fhir && replaced.content.empty())
    return failure("this record cannot be read now, so it cannot be corrected: try again later, or withdraw it"_t);
  replaced.typed = own_typed_record(copy);
  return replaced;
}

void add_writing(std::vector<Operation<DoctorSession>>& table) {
  add_checking(table);
  table.push_back(operation(
      Effect::writes, "write", "Write records for a patient who is linked to your hospital, or during an emergency access"_t,
      "doctor write --dir dr-lee --patient card letter.pdf --title \"Discharge letter\" --keyword penicillin", write_for_patient));
  table.push_back(operation(Effect::reads, "written", "List the records that you have written for a patient"_t,
                            "doctor written --dir dr-lee --patient card", written));
}

void add_corrections(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "correct", "Replace one of your files with a corrected version"_t,
                            "doctor correct --dir dr-lee --patient card --record 1.2 letter.pdf", correct_record));
  table.push_back(operation(Effect::writes, "withdraw", "Withdraw one of your records without replacing it"_t,
                            "doctor withdraw --dir dr-lee --patient card --record 1.2 --reason \"wrong patient\"", withdraw));
}

}  // namespace caduceus
