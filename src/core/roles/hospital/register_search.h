// Searches a hospital's records and patients on search_index.h. A page takes bounded work, so it may have fewer rows
// than were asked for, or none, and still a cursor.
#pragma once

#include "core/roles/hospital/console_page.h"
#include "core/roles/record_request.h"
#include "core/roles/representation.h"

namespace caduceus::roles {

// The beginning of "dr-lee.h1" or of "doctor:dr-lee.h1#1".
using IdPrefix = Text<0, 128>;
[[nodiscard]] bool has_id_prefix(const Identity& who, std::string_view prefix);

struct FoundRecord {
  RecordList::Record record;
  std::optional<std::pair<Time, Text<0, 256>>> erasure{};  // when and why; both are empty while it is pending

  static auto fields(auto& self, auto visit) { return visit(self.record, self.erasure); }
};

// What is left empty leaves nothing out.
struct SearchRecords {
  using Row = FoundRecord;

  IdPrefix patient{}, doctor{};
  Text<0, 256> title{};  // a part of it, in either case
  Time since{};
  Text<0, 64> htxm{};  // its first hexadecimal digits
  std::uint64_t most = UINT64_MAX;
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.doctor, self.title, self.since, self.htxm, self.most, self.cursor);
  }
  [[nodiscard]] bool finds(const RecordList::Record& record) const;
};
// Returns the newest first, unless it searches by htxM. REQUIRES: has_search_index().
[[nodiscard]] ConsolePage<FoundRecord> search_records(const WriteSet& step, const SearchRecords& search);

// Somebody who has a record or a name here.
struct FoundPatient {
  static constexpr std::size_t most_former = 64;

  Identity patient;
  std::uint64_t records = 0;  // that are not erased
  std::optional<Time> last{};  // when the newest of all was written
  std::optional<PatientName> name{};
  std::optional<Representation> representation{};
  std::optional<Identity> replaced_by{};
  List<Identity, most_former> former{};  // whom this identity has replaced

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.records, self.last, self.name, self.representation, self.replaced_by, self.former);
  }
};

struct SearchPatients {
  using Row = FoundPatient;

  IdPrefix patient{};
  Text<0, 256> name{};  // beginnings of the name's words and of the birth date, in any order
  std::uint64_t most = UINT64_MAX;
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.name, self.most, self.cursor); }
};
// Without a filter, those with the newest record come first. REQUIRES: has_search_index().
[[nodiscard]] ConsolePage<FoundPatient> search_patients(const WriteSet& step, const SearchPatients& search);

// Is answered in one page, without those who are unknown.
struct DescribePatients {
  using Row = FoundPatient;
  static constexpr std::size_t most = 50;  // fit into an AskConsole

  List<Identity, most> patients;

  static auto fields(auto& self, auto visit) { return visit(self.patients); }
};
// REQUIRES: has_search_index().
[[nodiscard]] ConsolePage<FoundPatient> describe_patients(const WriteSet& step, std::span<const Identity> patients);

}  // namespace caduceus::roles
