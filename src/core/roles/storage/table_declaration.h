// Describes a table: whose store has it, under which id, and where its rows are copied. Each owner has one list of
// declarations, such as doctor/session/doctor_tables.h. Backups and replication are derived from those lists.
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>
#include <span>

namespace caduceus::roles {

// An id is the first byte of a stored key. It is unique among the tables of one owner.
using TableId = std::uint8_t;

// Each owner has a store of its own. The auditor is `hospital audit`.
enum class TableOwner : std::uint8_t { hospital, auditor, doctor, patient };

enum class Retention : std::uint8_t {
  backed_up,
  cache,    // The rows are rebuilt or fetched again after a restore.
  local,    // Backups omit the rows on purpose. The list gives the reason.
  retired,  // Stores of earlier releases may have rows, so the id stays reserved.
};

// Says whether all devices of a patient have the same rows.
enum class DeviceScope : std::uint8_t { per_device, shared };

// Says what becomes of a wallet's table when the patient gets new keys. patient/session/patient_tables.h defines it.
enum class AfterNewKeys : std::uint8_t;

struct TableDeclaration {
  TableOwner owner{};
  TableId id = 0;
  Retention retention{};
  DeviceScope scope = DeviceScope::per_device;
  AfterNewKeys after_new_keys{};
  // A wallet's recovery backup takes tables from rank 1 upwards while it has room. It omits those of rank 0.
  std::uint8_t recovery_rank = 0;
};

// Says whether no two tables have one id. Each id in `used_twice` may have two tables, whose keys must never meet.
[[nodiscard]] constexpr bool has_unique_ids(std::span<const TableDeclaration> tables, std::initializer_list<TableId> used_twice = {}) {
  std::array<int, UINT8_MAX + 1> uses{};
  for (const TableId id : used_twice) uses[id] = -1;
  for (const TableDeclaration& table : tables) {
    if (++uses[table.id] > 1) return false;
  }
  return true;
}

}  // namespace caduceus::roles

// Expands a row of a list to a constant. REQUIRES: the namespace has a constant `owner`.
#define CADUCEUS_DECLARE_TABLE(id, name, ...) inline constexpr ::caduceus::roles::TableDeclaration name{owner, id, __VA_ARGS__};
// Expands a row of a list to an element of an array of those constants.
#define CADUCEUS_LIST_TABLE(id, name, ...) name,
