#include "host/hospital/lifecycle/migrations.h"

#include <chrono>
#include <iostream>

#include "core/clinical/read/original.h"
#include "core/roles/hospital/audit/audit_index.h"
#include "core/roles/hospital/emergency/hospital_backing.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/file_analysis.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/known_rights.h"
#include "core/roles/hospital/state/name_changes.h"
#include "host/hospital/records/long_value_mover.h"
#include "host/hospital/state/record_context.h"
#include "host/runtime/migrations.h"
#include "host/runtime/sealed_tables.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

// Queues the patients who need an outline, have readers, or have hidden something. The running node then builds the outlines, and prompts the readers.
Result<Bytes> queue_patient_files(roles::WriteSet& step, const Bytes& from, Time /*now*/) {
  constexpr std::size_t patients_at_once = 1024;
  roles::ConsoleCursor next;
  for (const auto& [patient, batch] : roles::read_page(step, roles::batches_of_patients, {}, {from}, next, patients_at_once)) {
    roles::drop_stale_outline(step, patient);
    if (step.has_under(roles::known_rights, encode(patient)) || roles::outgrows_outline(step, patient) ||
        !roles::exclusions_of(step, patient).empty())
      step.put(roles::changed_files, patient, Byte{1});
  }
  return next.value;
}
static_assert(clinical::derivation_version == 5, "a new derivation outdates all outlines: append queue_patient_files to the list again");

// Notes the batches that hold the records which have moved from another identity.
Result<Bytes> note_moved_batches(roles::WriteSet& step, const Bytes& from, Time /*now*/) {
  constexpr std::size_t records_at_once = 1024;
  roles::ConsoleCursor next;
  for (const auto& [former, htxm] : roles::read_page(step, roles::former_places, {}, {from}, next, records_at_once)) {
    if (const auto record = step.get(roles::held_records, htxm))
      step.put(roles::moved_batches, {record->patient, record->place.batch}, Byte{1});
  }
  return next.value;
}

// Only append to this list: a position in it is a format number on disk.
constexpr TableMigrations<Time> hospital_migrations{
    [](roles::WriteSet& step, const Bytes& from, Time now) -> Result<Bytes> { return roles::list_older_moves(step, from, now); },
    [](roles::WriteSet& step, const Bytes& from, Time /*now*/) -> Result<Bytes> { return roles::index_open_disputes(step, from); },
    [](roles::WriteSet& step, const Bytes& from, Time /*now*/) -> Result<Bytes> { return queue_long_values(step, from); },
    queue_patient_files,
    queue_patient_files,  // for derivation 4
    [](roles::WriteSet& step, const Bytes& from, Time /*now*/) -> Result<Bytes> { return roles::extend_older_facts(step, from); },
    queue_patient_files,  // for derivation 5
    note_moved_batches,
    [](roles::WriteSet& step, const Bytes& from, Time /*now*/) -> Result<Bytes> { return roles::recover_former_places(step, from); },
    [](roles::WriteSet& step, const Bytes& from, Time /*now*/) -> Result<Bytes> { return roles::uncount_notices(step, from); },
    [](roles::WriteSet& step, const Bytes& from, Time /*now*/) -> Result<Bytes> {
      return roles::withdraw_ended_representations(step, from);
    },
    [](roles::WriteSet& step, const Bytes& from, Time /*now*/) -> Result<Bytes> { return roles::index_disputes_by_patient(step, from); },
};

}  // namespace

Result<void> check_hospital_format(const std::string& name, store::Store& records, SecretKey table_key) {
  SystemRandom random;
  const SealedTables tables(records, RecordContext::tables_column, std::move(table_key), random);
  return check_format(name, format_of(tables), hospital_migrations.size());
}

Result<void> migrate_hospital_store(const std::string& name, store::Store& records, SecretKey table_key) {
  SystemRandom random;
  SealedTables tables(records, RecordContext::tables_column, std::move(table_key), random);
  auto logged = std::chrono::steady_clock::now();
  return migrate_tables(name, tables, hospital_migrations, wall_clock(), [&](const roles::WriteSet& step) {
    if (const auto now = std::chrono::steady_clock::now(); now - logged > std::chrono::seconds(10)) {
      logged = now;
      std::clog << "records: migration " << format_of(tables).number + 1 << " of " << hospital_migrations.size() << " is running\n";
    }
    return tables.write(step);
  });
}

}  // namespace caduceus
