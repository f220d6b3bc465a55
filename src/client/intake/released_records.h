// Serves only what release 3e897c2 stored. Its numbers have no namespace and count within one source, and its digests
// cover what its readers derived, which today's readers cannot repeat.
#pragma once

#include "client/intake/filing.h"

namespace caduceus::intake {

// Returns an IntakeDocument::number as that release had it.
[[nodiscard]] inline std::string released_key(const std::string& number) {
  return number.substr(std::min(number.size(), number.find('|')));
}
// Returns the rows that may have an MDM with this number.
[[nodiscard]] std::vector<Bytes32> released_rows(const NodeRows& rows, const std::string& number);
// Returns the name of the MDM with this number, which no other namespace finds afterwards; empty if there is none.
[[nodiscard]] std::string claim_released(NodeRows& rows, Filing& filing, const std::string& number);

// Gives the results in a message's record their namespaces. REQUIRES: the record holds its bytes.
[[nodiscard]] fhir::Emr with_namespaces(fhir::Emr record);

// Says whether a member has a record of that release with this document_digest(). The first call for a member reads their records.
[[nodiscard]] bool has_released_original(NodeRows& rows, const Identity& member, const Bytes32& digest);

// Adds the messages that this source listed by itself, and turns names into addresses.
template <class Holder>
void add_released_holders(NodeRows& rows, const std::string& number, std::vector<Holder>& all) {
  for (Holder& one : all) one.name.value = row_address(rows.shared_key_of(one.name.value));
  if (rows.key_of(number) == rows.shared_key_of(number)) return;
  auto own = rows.get<List<Holder, Holder::most>>(rows.key_of(number)).items;
  for (Holder& one : own) one.name.value = row_address(rows.key_of(one.name.value));
  std::erase_if(own, [&](const Holder& one) { return std::ranges::count(all, one.name, &Holder::name) > 0; });
  all.insert(all.begin(), own.begin(), own.end());
}

}  // namespace caduceus::intake
