#include "core/roles/doctor/records/patient_index.h"

#include <algorithm>
#include <set>

#include "core/crypto/primitives/hash.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus::roles {
namespace {

// The salt's table has a row under this key once the index is complete. An index of 0.3.0 or earlier lacks shared numbers and this row.
constexpr Byte complete_index_mark{1};

const Identity& patient_in_row(const GrantOutline& grant) { return grant.policy.patient; }
const Identity& patient_in_row(const auto& row) { return row.patient; }

Bytes32 indexed_number(const Bytes32& salt, std::string_view value) { return hash({as_bytes("patient index"), salt, as_bytes(value)}); }

template <class K, class V>
std::map<K, V> rows_of_patients(const WriteSet& view, const Table<K, V>& table, std::span<const Identity> patients, const K& first = K()) {
  std::map<K, V> rows;
  const auto take = [&](const K& key, V row) {
    if (patients.empty() || std::ranges::count(patients, patient_in_row(row)) > 0) rows.emplace(key, std::move(row));
    return true;
  };
  if (patients.empty() || !has_patient_index(view)) {
    view.for_each_from(table, {}, encode(first), take);
    return rows;
  }
  std::vector<K> keys;
  for (const Identity& patient : patients) {
    const std::pair prefix{patient, table.id};
    view.for_each_from(rows_by_patient<K>, encode(prefix), encode(std::pair{prefix, first}),
                       [&](const auto& entry, Byte /*nothing*/) { keys.push_back(entry.second); });
  }
  for (const K& key : keys) {
    if (auto row = view.get(table, key)) take(key, *std::move(row));
  }
  return rows;
}

template <class K, class V>
void index_whole_table(WriteSet& step, const Table<K, V>& table) {
  for (const auto& [key, row] : rows_of_patients(step, table, {})) index_row(step, table, key, patient_in_row(row));
}

std::set<std::pair<std::string, Identity>> all_number_values(const WriteSet& view) {
  std::set<std::pair<std::string, Identity>> all;
  const auto take = [&](const Identity& patient, const auto& numbers) {
    for (const auto& number : numbers.items) all.emplace(number.value.value, patient);
    return true;
  };
  view.for_each_under(patient_numbers, {}, take);
  view.for_each_under(registered_numbers, {}, take);
  view.for_each_under(written_facts, {}, [&](const auto& key, const PatientFacts& facts) { return take(key.first, facts.numbers); });
  return all;
}

}  // namespace

bool has_patient_index(const WriteSet& view) { return view.get(patient_index_salt, complete_index_mark).has_value(); }

void complete_patient_index(WriteSet& step, Rng& rng) {
  if (!step.get(patient_index_salt, Byte{0})) step.put(patient_index_salt, Byte{0}, rng.bytes<32>());
  if (!has_patient_index(step)) step.put(patient_index_salt, complete_index_mark, Bytes32{});
  index_whole_table(step, grant_outlines);
  index_whole_table(step, doctor_questions);
  index_whole_table(step, doctor_accesses);
  for (const auto& [value, patient] : all_number_values(step)) index_number(step, value, patient);
  std::vector<agent::RowKey> records;
  step.for_each_under(agent::reader_rows, {}, [&](const agent::RowKey& key, const agent::Row& /*row*/) { records.push_back(key); });
  for (const auto& [patient, hospital, place] : records) index_number(step, served_record_id(patient, hospital, place), patient);
  for (const Identity& patient : patients_written_for(step)) {
    for (const Written& one : written_for(step, patient)) index_written(step, patient, one.htxm);
  }
}

// A record's hash is not known before it was fetched, and an id stays as it is.
std::string served_record_id(const Identity& patient, const Identity& hospital, const RecordPlace& place) {
  return to_hex(hash({as_bytes("FHIR id"), encode(patient), encode(hospital), encode(place)})).substr(0, 32);
}

void index_written(WriteSet& step, const Identity& patient, const TransactionHash& htxm) { index_number(step, to_hex(htxm), patient); }

std::vector<Identity> possible_subjects(const WriteSet& view, std::string_view record_id) { return possible_holders(view, record_id); }

void index_number(WriteSet& step, std::string_view value, const Identity& patient) {
  const auto salt = step.get(patient_index_salt, Byte{0});
  if (!salt) return;
  const std::pair entry{indexed_number(*salt, value), patient};
  if (!step.get(patients_by_number, entry)) step.put(patients_by_number, entry, Byte{0});
}

std::vector<Identity> possible_holders(const WriteSet& view, std::string_view value) {
  std::vector<Identity> all;
  if (const auto salt = view.get(patient_index_salt, Byte{0})) {
    view.for_each_under(patients_by_number, encode(indexed_number(*salt, value)),
                        [&](const auto& entry, Byte /*nothing*/) { all.push_back(entry.second); });
    return all;
  }
  for (const auto& [other, patient] : all_number_values(view)) {
    if (other == value) all.push_back(patient);
  }
  return all;
}

std::vector<GrantOutline> grants_from(const WriteSet& view, std::span<const Identity> patients) {
  auto rows = rows_of_patients(view, grant_outlines, patients);
  std::vector<GrantOutline> all;
  all.reserve(rows.size());
  for (auto& [id, grant] : rows) all.push_back(std::move(grant));
  return all;
}

std::map<QuestionId, AskedQuestion> requests_to(const WriteSet& view, std::span<const Identity> patients) {
  return rows_of_patients(view, doctor_questions, patients);
}

std::map<Time, DoctorAccess> accesses_to(const WriteSet& view, std::span<const Identity> patients, Time first) {
  return rows_of_patients(view, doctor_accesses, patients, first);
}

std::vector<Identity> met_among(const WriteSet& view, std::span<const Identity> patients) {
  std::set<Identity> all;
  for (const Identity& one : patients) {
    if (view.get_bytes(doctor_patients.id, encode(one))) all.insert(one);
  }
  if (patients.empty()) {
    // Decoding a card would check its curve points.
    view.for_each_bytes(doctor_patients.id, {}, {}, [&](ByteView key, ByteView /*card*/) {
      if (const auto patient = decode<Identity>(key)) all.insert(*patient);
      return true;
    });
  }
  return {all.begin(), all.end()};
}

}  // namespace caduceus::roles
