// Shows programs and people the records that were fetched, with their statuses, and those that are missing.
#include <map>
#include <nlohmann/json.hpp>

#include "client/doctor/fetched_records.h"
#include "client/operation/chart_report.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/doctor_statuses.h"
#include "core/roles/record_origin.h"

namespace caduceus {
namespace {

std::optional<roles::KnownStatus> known_status(const DoctorSession& session, const FetchedRecord& record) {
  return session.step().get(roles::known_statuses, {record.hospital, record.file.htxm});
}
clinical::RecordStatus status_in(const DoctorSession& session, const FetchedRecord& record) {
  const auto known = known_status(session, record);
  const bool holds =
      known && (has_ended(known->status.state) || !session.step().get(roles::unconfirmed_records, {record.hospital, record.file.htxm}));
  return holds ? chart_status(known->status.state) : clinical::RecordStatus::unknown;
}
roles::RecordOrigin fetched_origin(const FetchedRecord& record, const std::optional<roles::KnownStatus>& known) {
  if (record.file.on_chain) return roles::origin_of(record.file.on_chain->doctor);
  return known ? roles::origin_of(known->status.terms.doctor) : roles::RecordOrigin::doctor;
}

}  // namespace

MissingRecord withdrawn_record(const DoctorSession& session, const Identity& hospital, const RecordPlace& place) {
  return {hospital, place, "", status_text(clinical::Formatter(session.language()), clinical::RecordStatus::withdrawn),
          std::string(MissingRecord::withdrawn)};
}

ReceivedRows received_rows(const DoctorSession& session, const std::vector<FetchedRecord>& records,
                           const std::vector<MissingRecord>& missing) {
  ReceivedRows all;
  for (const FetchedRecord& record : records) {
    FetchedRow& row = all.records.emplace_back();
    row.place = to_text(record.file.place);
    row.hospital = record.hospital.name.value;
    row.htxm = to_hex(record.file.htxm);
    row.title = record.title;
    row.file = record.path.string();
    row.verified = record.is_verified();
    if (const auto& chain = record.file.on_chain) {
      row.height = chain->height.value();
      row.state = "in a block";
      if (chain->is_final) row.state = "anchored";
      row.doctor = to_string(chain->doctor);
    }
    const auto known = known_status(session, record);
    row.origin = fetched_origin(record, known);
    row.status = status_in(session, record);
    row.status_text = status_text(clinical::Formatter(session.language()), status_in(session, record));
    if (known) row.status_as_of = known->as_of;
    if (known && known->status.corrected_by) row.corrected_by = to_hex(*known->status.corrected_by);
  }
  for (const MissingRecord& one : missing)
    all.missing.push_back({one.hospital.name.value, to_text(one.place), one.title, one.why, one.reason});
  return all;
}

void add_records(const DoctorSession& session, const std::vector<FetchedRecord>& records, Report& report) {
  for (const FetchedRecord& record : records) {
    const auto& chain = record.file.on_chain;
    const Phrase state = !chain ? Phrase::not_on_chain : chain->is_final ? Phrase::anchored : Phrase::in_a_block;
    report.say(record.hospital.name.value + " " + to_text(record.file.place) + "  " + one_line(record.title));
    const auto known = known_status(session, record);
    if (const auto origin = author_in_words(session.language(), fetched_origin(record, known)); !origin.empty())
      report.say("  ! " + origin);
    const std::string status = status_text(clinical::Formatter(session.language()), status_in(session, record));
    if (!status.empty()) report.say("  ! " + status);
    report.say("    " + record.path.string()).say("    " + session.say(state));
  }
}

std::string what_is_missing(const DoctorSession& session, const std::vector<MissingRecord>& missing) {
  if (missing.empty()) return "";
  // One reason may be that of many records.
  std::vector<std::pair<std::string, std::string>> by_reason;
  for (const MissingRecord& one : missing) {
    auto found = std::ranges::find(by_reason, one.why, &std::pair<std::string, std::string>::first);
    if (found == by_reason.end()) found = by_reason.insert(by_reason.end(), {one.why, {}});
    found->second += "\n    " + one.hospital.name.value + ":" + to_text(one.place) + "  " + one_line(one.title);
  }
  std::string all;
  for (const auto& [why, records] : by_reason) all.append("\n  ").append(why).append(records);
  return session.say(Phrase::not_received, {std::to_string(missing.size()), all});
}

}  // namespace caduceus
