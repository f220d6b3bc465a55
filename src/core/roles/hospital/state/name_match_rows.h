// Declares the cache of the names in each record that a patient's name tags match (docs/protocol.md §17). records/hidden_names.h fills it.
#pragma once

#include "core/clinical/select/record_facts.h"
#include "core/roles/hospital/state/tables.h"
#include "core/roles/name_tags.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

struct MatchedName {
  NameTag tag{};
  clinical::RecordFacts::Name name{};

  static auto fields(auto& self, auto visit) { return visit(self.tag, self.name); }
  friend auto operator<=>(const MatchedName&, const MatchedName&) = default;
};

struct NameMatches {
  List<Bytes32, most_name_lists> searched{};  // a hash of the tags of each list
  List<MatchedName, UINT32_MAX> found{};

  static auto fields(auto& self, auto visit) { return visit(self.searched, self.found); }
};
// A row goes when its record is erased, moved or repaired.
inline constexpr Table<std::pair<Identity, RecordPlace>, NameMatches> name_matches{hospital_table::name_matches};

}  // namespace caduceus::roles
