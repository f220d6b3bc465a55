// caduceus hospital records, patients, erase: finds a record as people name it, lists whom the hospital has records of,
// and destroys a record on order.
#include "client/hospital/record_search.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <chrono>

#include "client/hospital/console_client.h"
#include "client/hospital/desk.h"
#include "client/hospital/hospital_invite.h"
#include "client/operation/operation.h"
#include "client/operation/origin_output.h"
#include "core/base/shown_text.h"
#include "core/roles/record_origin.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

// Reads the number that the text is. Nothing: it has other characters, or is too large.
template <class Number>
std::optional<Number> number_in(std::string_view text) {
  Number number{};
  const auto [read, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || read != text.data() + text.size()) return std::nullopt;
  return number;
}

char lower(char one) { return static_cast<char>(std::tolower(static_cast<unsigned char>(one))); }

bool has_part(std::string_view text, std::string_view part) {
  return !std::ranges::search(text, part, [](char a, char b) { return lower(a) == lower(b); }).empty() || part.empty();
}

struct RecordsInput {
  RecordFilter search;
  std::string since;
  std::optional<std::uint64_t> newest;

  void declare(const Command& command) {
    command.add_option("--patient", search.patient, "Only this patient: a patient id or its prefix");
    command.add_option("--doctor", search.doctor, "Only this author: an account name or its prefix");
    command.add_option("--since", since, "Only records written on or after this date: 2026-12-01");
    command.add_option("--title", search.title, "Only records with this word in the title");
    command.add_option("--newest", newest, "Show at most this many, newest first").positive();
  }
};

struct EraseInput {
  std::string record;
  std::string patient;
  std::string reason;

  void declare(const Command& command) {
    command.add_option("--record,--htxm", record,
                       "The record number, such as 1.24, with --patient; or the record's id on MED (htxM) or its prefix");
    command.add_option("--patient", patient, "The record's patient: a patient id or its prefix");
    command.add_option("--reason", reason, "Who ordered the erasure, and why; this appears in the patient's receipt").required();
  }
};

std::string day_of(Time time) { return to_text(time).substr(0, 10); }

struct HospitalRecordRow {
  std::string place, htxm, patient, doctor;
  Time written;
  std::string title;
  std::uint64_t size = 0;
  bool erased = false;
  RecordOriginName origin;
  Omittable<Time> erased_at{};
  Omittable<std::string> erased_because{};
  CADUCEUS_KEYS(HospitalRecordRow, place, htxm, patient, doctor, written, title, size, erased, origin, erased_at, erased_because);
};
struct HospitalRecords {
  std::vector<HospitalRecordRow> records;
  CADUCEUS_KEYS(HospitalRecords, records);
};

// A node of an earlier release does not say when and why.
void add_erasures(Desk& desk, std::vector<HospitalRecordRow>& rows) {
  std::map<std::string, HospitalRecordRow*> erased;
  for (HospitalRecordRow& row : rows) {
    if (row.erased) erased.emplace(row.htxm, &row);
  }
  if (erased.empty()) return;
  for (const auto& receipt : ConsoleClient(desk).list(roles::ListErasures{}).value_or(std::vector<roles::ErasureReceipt>())) {
    const auto found = erased.find(to_hex(receipt.htxm));
    if (found == erased.end()) continue;
    found->second->erased_at = receipt.time;
    found->second->erased_because = receipt.reason.value;
  }
}

Result<Reported<HospitalRecords>> records(Desk& desk, const RecordsInput& input) {
  RecordFilter search = input.search;
  if (!input.since.empty()) {
    const auto day = day_in(input.since);
    if (!day) return desk.fail(Phrase::desk_bad_day, {input.since});
    search.since = *day;
  }
  TRY(auto found, all_records(desk));
  std::erase_if(found, [&](const ListedRecord& one) { return !search.finds(one); });
  if (input.newest) keep_newest(found, *input.newest);
  Reported<HospitalRecords> report;
  std::vector<std::vector<std::string>> rows;
  for (const ListedRecord& one : found) {
    const roles::RecordOrigin origin = roles::origin_of(one.doctor);
    report.output.records.push_back({place_name(one.place), to_hex(one.htxm), to_string(one.patient), to_string(one.doctor), one.written,
                                     one.title.value, one.size, one.is_erased, origin});
    rows.push_back({place_name(one.place), day_of(one.written), one.is_erased ? desk.say(Phrase::desk_erased) : one_line(one.title.value),
                    author_in_words(desk.language(), origin, plain_name(one.doctor)),
                    desk.say(Phrase::desk_of_patient, {plain_name(one.patient)})});
  }
  add_erasures(desk, report.output.records);
  report.say_in_columns(rows);
  if (rows.empty()) report.say(desk.say(Phrase::desk_no_records));
  return report;
}

struct HospitalPatientRow {
  std::string patient;
  std::uint64_t records = 0;
  std::optional<Time> last;
  std::optional<std::string> known_as;
  Omittable<std::string> born;
  Omittable<RepresentativeOutput> representative{};
  Omittable<std::string> replaced_by{};  // a former identity, which the audit log may still name
  CADUCEUS_KEYS(HospitalPatientRow, patient, records, last, known_as, born, representative, replaced_by);
};
struct HospitalPatients {
  std::vector<HospitalPatientRow> patients;
  CADUCEUS_KEYS(HospitalPatients, patients);
};

// A node of an earlier release has no such list.
template <class Question, class Value = typename Question::Row::second_type>
Result<std::map<Identity, Value>> list_by_patient(Desk& desk) {
  TRY(const bool is_known, desk.records().has_protocol_3(desk.self()));
  if (!is_known) return std::map<Identity, Value>();
  TRY(const auto rows, ConsoleClient(desk).list(Question{}));
  return std::map<Identity, Value>(rows.begin(), rows.end());
}

Result<Reported<HospitalPatients>> patients(Desk& desk, const NoInput& /*input*/) {
  TRY(const auto records, all_records(desk));
  TRY(const NamesOfPatients names, all_patient_names(desk));
  TRY(auto represented, list_by_patient<roles::ListRepresentations>(desk));
  TRY(const auto replaced, list_by_patient<roles::ListReplacedPatients>(desk));
  Reported<HospitalPatients> report;
  std::vector<std::vector<std::string>> rows;
  for (const KnownPatient& one : patients_in(records, names)) {
    HospitalPatientRow row{to_string(one.patient), one.records, one.last, {}, {}};
    std::string known_as, has = desk.say(Phrase::desk_none_yet);
    if (one.last) {
      has = desk.say(Phrase::desk_patients_records, {std::to_string(one.records), day_of(*one.last)});
    }
    if (const auto name = names.find(one.patient); name != names.end()) {
      known_as = one_line(name->second.known_as.value);
      row.known_as = name->second.known_as.value;
      if (!name->second.born.value.empty()) row.born = name->second.born.value;
    }
    if (const auto acting = representative_output(represented[one.patient], wall_clock())) {
      has += "  " + in_words(desk.language(), row.representative.emplace(*acting));
    }
    if (const auto successor = replaced.find(one.patient); successor != replaced.end()) {
      row.replaced_by = to_string(successor->second);
    } else {
      rows.push_back({plain_name(one.patient), known_as, has});
    }
    report.output.patients.push_back(std::move(row));
  }
  report.say_in_columns(rows);
  if (rows.empty()) report.say(desk.say(Phrase::desk_no_patients));
  return report;
}

// Finds the record that the input means. A whole htxM is taken as it is.
Result<TransactionHash> chosen_record(Desk& desk, const EraseInput& input) {
  const std::string given = trimmed_id(input.record);
  const auto whole = from_hex(given);
  if (whole && whole->size() == sizeof(TransactionHash)) {
    TransactionHash htxm{};
    std::ranges::copy(*whole, htxm.begin());
    return htxm;
  }
  const auto place = place_in(given, desk.self());
  const bool is_htxm = given.size() >= 8 && std::ranges::all_of(given, [](unsigned char one) { return std::isxdigit(one) != 0; });
  if (!place && !is_htxm) return desk.fail(Phrase::desk_bad_record, {input.record});
  if (place && input.patient.empty()) return desk.fail(Phrase::desk_whose_record, {given});
  TRY(const auto all, all_records(desk));
  std::vector<TransactionHash> found;
  for (const ListedRecord& one : all) {
    const bool is_meant = place ? one.place == *place : to_hex(one.htxm).starts_with(given);
    if (is_meant && (input.patient.empty() || is_named(one.patient, input.patient))) found.push_back(one.htxm);
  }
  if (found.size() != 1) return desk.fail(Phrase::desk_no_record, {given});
  return found.front();
}

struct HospitalErasure {
  std::string record;
  bool erased = false;
  Time time;
  std::string reason;
  CADUCEUS_KEYS(HospitalErasure, record, erased, time, reason);
};

Result<Reported<HospitalErasure>> erase(Desk& desk, const EraseInput& input) {
  const std::string by = desk.signed_in().empty() || input.reason.empty() ? "" : " (" + desk.signed_in() + ")";
  using Reason = Text<1, 256>;
  TRY(Reason reason, (words_in<1, 256>(desk, "--reason", input.reason + by)));
  TRY(const TransactionHash htxm, chosen_record(desk, input));
  TRY(const roles::RecordResponse response, desk.records().exchange(desk.self(), roles::EraseRecord{htxm, std::move(reason)}));
  const auto* const refusal = std::get_if<Refusal>(&response);
  if (refusal != nullptr && refusal->reason.value == name(Reject::sup_behind)) return desk.fail(Phrase::erasure_unconfirmed);
  if (!std::holds_alternative<roles::ErasureReceipt>(response)) return RecordsClient::unexpected(desk.self(), response);
  const auto& receipt = std::get<roles::ErasureReceipt>(response);
  Reported report(HospitalErasure{to_hex(receipt.htxm), true, receipt.time, receipt.reason.value});
  report.say(desk.say(Phrase::the_record), report.output.record).say(desk.say(Phrase::erased_at), receipt.time);
  report.say(desk.say(Phrase::erased_because), one_line(receipt.reason.value)).say(desk.say(Phrase::erased_for_good));
  return report;
}

}  // namespace

std::string plain_name(const Identity& identity) {
  return identity.version == 1 ? identity.name.value : identity.name.value + "#" + std::to_string(identity.version);
}

bool is_named(const Identity& identity, std::string_view text) {
  const std::string beginning = trimmed_id(text);
  return !beginning.empty() && (identity.name.value.starts_with(beginning) || to_string(identity).starts_with(beginning));
}

std::optional<Identity> patient_in(std::string_view text) {
  const std::string trimmed = trimmed_id(text);
  std::string_view rest = trimmed;
  constexpr std::string_view role = "patient:";
  if (rest.starts_with(role)) rest.remove_prefix(role.size());
  Identity patient{Role::patient, {}, 1};
  if (const auto at = rest.find('#'); at != std::string_view::npos) {
    const auto version = number_in<std::uint32_t>(rest.substr(at + 1));
    if (!version) return std::nullopt;
    patient.version = *version;
    rest = rest.substr(0, at);
  }
  patient.name.value = rest;
  if (!decode<Identity>(encode(patient))) return std::nullopt;
  return patient;
}

std::optional<Time> day_in(std::string_view text) {
  if (text.size() != 10 || text[4] != '-' || text[7] != '-') return std::nullopt;
  const auto year = number_in<std::uint16_t>(text.substr(0, 4));
  const auto month = number_in<std::uint16_t>(text.substr(5, 2)), day = number_in<std::uint16_t>(text.substr(8, 2));
  if (!year || !month || !day || *year < 1970) return std::nullopt;
  const std::chrono::year_month_day date{std::chrono::year(*year), std::chrono::month(*month), std::chrono::day(*day)};
  if (!date.ok()) return std::nullopt;
  const std::chrono::milliseconds since = std::chrono::sys_days(date).time_since_epoch();
  return Time(static_cast<std::uint64_t>(since.count()));
}

std::string place_name(const RecordPlace& place) { return std::to_string(place.batch) + "." + std::to_string(place.index); }

std::optional<RecordPlace> place_in(std::string_view text, const Identity& hospital) {
  const std::string trimmed = trimmed_id(text);
  std::string_view rest = trimmed;
  if (const std::string own = hospital.name.value + ":"; rest.starts_with(own)) rest.remove_prefix(own.size());
  const auto dot = rest.find('.');
  if (dot == std::string_view::npos) return std::nullopt;
  const auto batch = number_in<std::uint32_t>(rest.substr(0, dot)), index = number_in<std::uint32_t>(rest.substr(dot + 1));
  if (!batch || !index) return std::nullopt;
  const RecordPlace place{*batch, *index};
  if (!place.check()) return std::nullopt;
  return place;
}

bool RecordFilter::finds(const ListedRecord& record) const {
  return (patient.empty() || is_named(record.patient, patient)) && (doctor.empty() || is_named(record.doctor, doctor)) &&
         record.written >= since && has_part(record.title.value, title);
}

void keep_newest(std::vector<ListedRecord>& records, std::uint64_t most) {
  std::ranges::stable_sort(records, std::greater(), &ListedRecord::written);
  if (records.size() > most) records.resize(most);
}

std::vector<KnownPatient> patients_in(std::span<const ListedRecord> records, const NamesOfPatients& names) {
  std::map<Identity, KnownPatient> known;
  for (const auto& [patient, name] : names) known[patient].patient = patient;
  for (const ListedRecord& one : records) {
    KnownPatient& patient = known[one.patient];
    patient.patient = one.patient;
    if (!one.is_erased) ++patient.records;
    patient.last = std::max(patient.last, std::optional(one.written));
  }
  std::vector<KnownPatient> all;
  all.reserve(known.size());
  for (const auto& [identity, patient] : known) all.push_back(patient);
  std::ranges::stable_sort(all, std::greater(), &KnownPatient::last);
  return all;
}

void add_record_search(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::reads, "records", "Find records by patient, doctor, date or title",
                            "hospital records --dir h1 --doctor dr-lee --since 2026-12-01", records));
  table.push_back(
      operation(Effect::reads, "patients", "List the registered patients and their record counts", "hospital patients --dir h1", patients));
  table.push_back(operation(Effect::writes, "erase", "Permanently erase a record by destroying its key and salt",
                            "hospital erase --dir h1 --record 1.24 --patient d077e5ce --reason \"court order\"", erase));
}

}  // namespace caduceus
