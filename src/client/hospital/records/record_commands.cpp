// Runs `caduceus hospital records`, `patients` and `erase`, which find records and patients, and destroy a record on order.
#include <algorithm>
#include <cctype>
#include <fstream>
#include <iterator>

#include "client/directory/representative_text.h"
#include "client/directory/standing_text.h"
#include "client/hospital/session/desk.h"
#include "client/hospital/session/order_client.h"
#include "client/hospital/session/paged_search.h"
#include "client/hospital/session/record_search.h"
#include "client/operation/origin_output.h"
#include "core/base/shown_text.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/records/record_origin.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

Result<roles::ConsolePage<roles::FoundRecord>> find_records(Desk& desk, const roles::SearchRecords& search, const PagingInput& paging) {
  return search_in_node(desk, search, paging);
}

Result<roles::ConsolePage<roles::FoundPatient>> find_patients(Desk& desk, const roles::SearchPatients& search, const PagingInput& paging) {
  return search_in_node(desk, search, paging);
}

struct RecordsInput {
  std::string patient, doctor, since, title;
  bool only_damaged = false;
  PagingInput paging;

  void declare(const Command& command) {
    command.add_option("--patient", patient, "Only this patient: a patient id or its prefix"_t);
    command.add_option("--doctor", doctor, "Only this author: an account name or its prefix"_t);
    command.add_option("--since", since, "Only records written on or after this date: 2026-12-01"_t).may_be_date();
    command.add_option("--title", title, "Only records with this word in the title"_t);
    const Option limit = command.add_option("--newest", paging.most, "Show at most this many, newest first"_t).positive();
    paging.declare(command, limit);
    command.add_flag("--damaged", only_damaged, "Only records that are damaged"_t).excludes(limit);
  }
};

struct PatientsInput {
  std::string patient, name;
  std::vector<std::string> ids;
  bool only_unconfirmed = false, needs_birth_date = false;
  PagingInput paging;

  void declare(const Command& command) {
    const Option by_prefix = command.add_option("--patient", patient, "Only this patient: a patient id or its prefix"_t);
    const Option by_name = command.add_option("--name", name, "Search by name, date of birth or medical record number: lee ann 1950-03"_t);
    const Option limit = command.add_option("--most", paging.most, "Show at most this many patients"_t).positive();
    paging.declare(command, limit);
    Option by_id = command.add_option("--id", ids, "Only the patients with these whole ids"_t);
    by_id.excludes(by_prefix).excludes(by_name).excludes(limit);
    Option by_keys =
        command.add_flag("--unconfirmed", only_unconfirmed, "Only those whose account a parent or former representative may still have"_t);
    by_keys.excludes(by_name).excludes(by_id);
    command.add_flag("--birth-date-needed", needs_birth_date, "Only those whose restricted records wait until a birth date is recorded"_t)
        .excludes(by_name)
        .excludes(by_id)
        .excludes(by_keys);
  }
};

struct EraseInput {
  std::string record;
  std::string patient;
  std::string reason;
  bool is_immediate = false;

  void declare(const Command& command) {
    command.add_option("--record,--htxm", record,
                       "The record number, such as 1.24, with --patient; or the record's id on MED (htxM) or its prefix"_t);
    command.add_option("--patient", patient, "The record's patient: a patient id or its prefix"_t);
    command.add_option("--reason", reason, "Who ordered the erasure, and why; this appears in the patient's receipt"_t).required();
    command.add_flag("--immediately", is_immediate, "Destroy the record now, which cannot be undone"_t);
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
  bool hidden = false, damaged = false;
  CADUCEUS_KEYS(HospitalRecordRow, place, htxm, patient, doctor, written, title, size, erased, origin, erased_at, erased_because, hidden,
                damaged);
};
struct HospitalRecords {
  std::vector<HospitalRecordRow> records;
  Omittable<std::string> next;
  CADUCEUS_KEYS(HospitalRecords, records, next);
};

// Returns the htxM of each record that the node has reported as damaged.
std::set<std::string> reported_damage(const Desk& desk) {
  std::ifstream list((desk.folder().path() / damage_note).replace_extension("list"));
  return {std::istream_iterator<std::string>(list), std::istream_iterator<std::string>()};
}

Result<roles::ConsolePage<roles::FoundRecord>> find_among(Desk& desk, roles::SearchRecords search, const std::set<std::string>& records) {
  roles::ConsolePage<roles::FoundRecord> all;
  for (const std::string& htxm : records) {
    search.htxm.value = htxm.substr(0, 2 * sizeof(TransactionHash));
    TRY(auto found, find_records(desk, search, {}));
    std::ranges::move(found.rows.items, std::back_inserter(all.rows.items));
  }
  return all;
}

Result<Reported<HospitalRecords>> records(Desk& desk, const RecordsInput& input) {
  roles::SearchRecords search{id_search(input.patient), id_search(input.doctor), {input.title}};
  if (!input.since.empty()) {
    const auto day = day_in(input.since);
    if (!day) return failure("\"{0}\" is not a date: write 2026-12-01"_t, {input.since});
    search.since = *day;
  }
  const std::set<std::string> damaged = reported_damage(desk);
  TRY(auto found, input.only_damaged ? find_among(desk, search, damaged) : find_records(desk, search, input.paging));
  if (!input.paging.most) {
    std::ranges::sort(found.rows.items, {}, [](const roles::FoundRecord& one) { return std::tie(one.record.patient, one.record.place); });
  }
  Reported<HospitalRecords> report;
  std::vector<std::vector<std::string>> rows;
  for (const auto& [one, erasure] : found.rows.items) {
    const roles::RecordOrigin origin = roles::origin_of(one.doctor);
    report.output.records.push_back({place_name(one.place), to_hex(one.htxm), to_string(one.patient), to_string(one.doctor), one.written,
                                     one.title.value, one.size, one.is_erased, origin});
    const bool is_hidden = erasure && !one.is_erased;
    report.output.records.back().hidden = is_hidden;
    report.output.records.back().damaged = !one.is_erased && damaged.contains(to_hex(one.htxm));
    if (erasure && one.is_erased) {
      report.output.records.back().erased_at = erasure->first;
      report.output.records.back().erased_because = erasure->second.value;
    }
    rows.push_back({place_name(one.place), day_of(one.written), one.is_erased ? desk.say("(erased)"_t) : one_line(one.title.value),
                    author_in_words(desk.language(), origin, plain_name(one.doctor)),
                    desk.say("patient\4of {0}"_t, {plain_name(one.patient)})});
    if (report.output.records.back().damaged) rows.back().at(2) = desk.say("{0} (damaged)"_t, {rows.back().at(2)});
    if (is_hidden) rows.back().at(2) = desk.say("(hidden, erasure pending) {0}"_t, {rows.back().at(2)});
  }
  report.say_in_columns(rows);
  if (rows.empty() && found.next.value.empty()) report.say(desk.say("no records: there are none yet, or none matches your search"_t));
  add_cursor(desk, found.next, report);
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
  Omittable<std::vector<std::string>> former{};  // the identities that this one has replaced
  Omittable<StandingOutput> standing{};  // of somebody who is leaving, has left or has died
  CADUCEUS_KEYS(HospitalPatientRow, patient, records, last, known_as, born, representative, replaced_by, former, standing);
};
struct HospitalPatients {
  std::vector<HospitalPatientRow> patients;
  Omittable<std::string> next;
  CADUCEUS_KEYS(HospitalPatients, patients, next);
};

Result<roles::ConsolePage<roles::FoundPatient>> chosen_patients(Desk& desk, const PatientsInput& input) {
  if (input.only_unconfirmed || input.needs_birth_date) {
    roles::ListUnconfirmed list{.is_about_age = input.needs_birth_date};
    if (!input.patient.empty()) {
      TRY(list.patient, whole_patient_id(input.patient));
    }
    return search_in_node(desk, list, input.paging);
  }
  if (input.ids.empty()) return find_patients(desk, {id_search(input.patient), {input.name}}, input.paging);
  std::set<Identity> wanted;
  for (const std::string& id : input.ids) {
    TRY(const Identity patient, whole_patient_id(id));
    wanted.insert(patient);
  }
  TRY(auto found, described_patients(desk, wanted));
  return roles::ConsolePage<roles::FoundPatient>{{std::move(found)}, {}};
}

// A person has one entry. After a restore that is the former one, until the successor has linked again.
Result<void> drop_former_entries(Desk& desk, std::vector<roles::FoundPatient>& rows) {
  std::set<Identity> successors, registered;
  for (const roles::FoundPatient& one : rows) {
    if (one.replaced_by) successors.insert(*one.replaced_by);
  }
  if (successors.empty()) return {};
  TRY(const auto described, described_patients(desk, successors));
  for (const roles::FoundPatient& one : described) registered.insert(one.patient);
  std::erase_if(rows, [&](const roles::FoundPatient& one) { return one.replaced_by && registered.contains(*one.replaced_by); });
  return {};
}

std::string holdings_in_words(const Desk& desk, const roles::FoundPatient& one) {
  if (!one.last) return desk.say("no records yet"_t);
  return one.records == 1 ? desk.say("1 record, from {0}"_t, {day_of(*one.last)})
                          : desk.say("records: {0}, the newest from {1}"_t, {std::to_string(one.records), day_of(*one.last)});
}

Result<Reported<HospitalPatients>> patients(Desk& desk, const PatientsInput& input) {
  TRY(auto found, chosen_patients(desk, input));
  if (input.ids.empty() && input.patient.empty()) TRY_VOID(drop_former_entries(desk, found.rows.items));
  if (!input.only_unconfirmed) std::ranges::stable_sort(found.rows.items, std::greater(), &roles::FoundPatient::last);
  std::vector<Identity> listed;
  std::ranges::transform(found.rows.items, std::back_inserter(listed), &roles::FoundPatient::patient);
  TRY(const auto standings, notable_standings(desk, listed));
  Reported<HospitalPatients> report;
  std::vector<std::vector<std::string>> rows;
  for (const roles::FoundPatient& one : found.rows.items) {
    HospitalPatientRow row{to_string(one.patient), one.records, one.last, {}, {}};
    std::string known_as, has = holdings_in_words(desk, one);
    if (one.name) {
      known_as = one_line(one.name->known_as.value);
      row.known_as = one.name->known_as.value;
      if (!one.name->born.value.empty()) row.born = one.name->born.value;
    }
    if (const auto acting = representative_output(one.representation.value_or(roles::Representation()), wall_clock())) {
      has += "  " + in_words(desk.language(), row.representative.emplace(*acting));
    }
    if (standings.contains(one.patient)) {
      row.standing = standing_output(standings.at(one.patient));
      has += "  " + standing_in_words(standings.at(one.patient), plain_name(desk.self()), desk.language());
    }
    if (!one.former.items.empty()) {
      std::ranges::transform(one.former.items, std::back_inserter(row.former.emplace()),
                             [](const Identity& who) { return to_string(who); });
    }
    if (one.replaced_by) {
      row.replaced_by = to_string(*one.replaced_by);
    } else {
      rows.push_back({plain_name(one.patient), known_as, has});
    }
    report.output.patients.push_back(std::move(row));
  }
  report.say_in_columns(rows);
  const bool is_search = input.only_unconfirmed || input.needs_birth_date || !input.patient.empty() || !input.name.empty() ||
                         !input.ids.empty() || !input.paging.cursor.empty();
  if (rows.empty() && found.next.value.empty())
    report.say(desk.say(is_search ? "No patient matches."_t : "no patient has records or a name here yet"_t));
  add_cursor(desk, found.next, report);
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
  if (!place && !is_htxm) return failure("\"{0}\" is neither a record number, like 1.24, nor the beginning of an htxM"_t, {input.record});
  if (place && input.patient.empty()) return failure("record {0} of which patient? Specify one with --patient"_t, {given});
  TRY(const auto all, find_records(desk, {.patient = id_search(input.patient), .htxm = {place ? "" : given}}, {}));
  std::vector<TransactionHash> found;
  for (const roles::FoundRecord& one : all.rows.items) {
    if (!place || one.record.place == *place) found.push_back(one.record.htxm);
  }
  if (found.size() != 1) return failure("{0} does not match exactly one record: look it up with caduceus hospital records"_t, {given});
  return found.front();
}

struct HospitalErasure {
  std::string record;
  bool erased = false;
  Time time;
  std::string reason;
  Omittable<std::string> patient{};
  Omittable<OrderRow> order{};  // Then the record is only hidden so far.
  CADUCEUS_KEYS(HospitalErasure, record, erased, time, reason, patient, order);
};

Result<Reported<HospitalErasure>> order_erasure(Desk& desk, const roles::EraseRecord& erasure) {
  Reported report(HospitalErasure{to_hex(erasure.htxm), false, wall_clock(), erasure.reason.value});
  auto order = place_order(desk, erasure, report);
  const bool cannot_hide = !order && (order.error().has_cause(Reject::record_notice) || order.error().has_cause(Reject::record_unknown));
  if (cannot_hide && desk.actor().channel == roles::StaffChannel::command_line)
    return failure("{0}\nA notice, or an inherited record that still waits for its patient, can only be destroyed with --immediately"_t,
                   {order.error()});
  TRY(report.output.order, std::move(order));
  if (!report.output.order) return report;
  report.output.patient = report.output.order->patient;
  report.say(desk.say(
      "Doctors cannot open the record, even in an emergency, but may still see its title and keywords. To undo this: caduceus hospital cancel-order --order {0}"_t,
      {report.output.order->order}));
  return report;
}

Result<Reported<HospitalErasure>> erase(Desk& desk, const EraseInput& input) {
  const bool is_portal = desk.actor().channel == roles::StaffChannel::portal;
  if (is_portal && input.is_immediate)
    return failure("the staff portal destroys no record at once: order the erasure, or ask the operator"_t);
  // The patient reads the reason, so the login stays in the staff log.
  const std::string& full_name = desk.actor().full_name.value;
  const bool is_signed = is_portal && !full_name.empty() && !input.reason.empty();
  const std::string by = is_signed ? " (" + full_name + ")" : "";
  using Reason = Text<1, 256>;
  TRY(Reason reason, (words_in<1, 256>("--reason", input.reason + by)));
  TRY(const TransactionHash htxm, chosen_record(desk, input));
  if (!input.is_immediate) return order_erasure(desk, {htxm, std::move(reason)});
  TRY(const roles::ErasureReceipt receipt, desk.ask(roles::EraseRecord{htxm, std::move(reason)}));
  Reported report(HospitalErasure{to_hex(receipt.htxm), true, receipt.time, receipt.reason.value});
  if (const auto found = find_records(desk, {.htxm = {to_hex(htxm)}}, {}); found && !found->rows.items.empty())
    report.output.patient = to_string(found->rows.items.front().record.patient);
  report.say(desk.say("record"_t), report.output.record).say(desk.say("erased at"_t), receipt.time);
  report.say(desk.say("reason"_t), one_line(receipt.reason.value))
      .say(desk.say(
          "The record's key is destroyed: the hospital cannot give it out any more. The patient gets a receipt, and keeps any copy of their own."_t));
  return report;
}

}  // namespace

void add_record_search(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::reads, "records", "Find records by patient, doctor, date or title"_t,
                            "hospital records --dir h1 --doctor dr-lee --since 2026-12-01", records)
                      .open_to(LeastRole::any_staff));
  table.push_back(
      operation(Effect::reads, "patients", "List the registered patients and their record counts"_t, "hospital patients --dir h1", patients)
          .open_to(LeastRole::any_staff));
  table.push_back(operation(Effect::writes, "erase", "Hide a record, and erase it permanently after seven days"_t,
                            "hospital erase --dir h1 --record 1.24 --patient d077e5ce --reason \"court order\"", erase)
                      .open_to(LeastRole::clerk));
}

}  // namespace caduceus
