#include "core/chain/record_prover.h"

#include "core/base/check.h"

namespace caduceus {

RecordProof RecordProver::prove(std::size_t bundle, std::size_t record) {
  CHECK(bundle < body_.bundles.items.size());
  const Bundle& holder = body_.bundles.items[bundle];
  CHECK(record < holder.records());
  std::size_t place = record;
  const RecordGroup* group = holder.groups.items.data();
  while (place >= group->records.items.size()) place -= (group++)->records.items.size();
  const RecordLine& line = group->records.items[place];
  const Hashed& hashed = bundles_.try_emplace(bundle, holder).first->second;
  return {
      {group->doctor, holder.hospital, line.record, line.written}, hashed.records.prove(record), hashed.head, transactions_.prove(bundle)};
}

}  // namespace caduceus
