#include "host/hospital/chain_note.h"

#include "host/store/rocks_store.h"
#include "host/sup/sup_store.h"

namespace caduceus {

Result<ChainPosition> ChainPosition::of(const store::Store& sup, const store::Store& med) {
  TRY(const auto proof, sup.get(SupStore::Columns::meta, as_bytes(SupStore::newest_key)));
  return ChainPosition{store::rocks_batch_count(sup), store::rocks_batch_count(med), sha256(proof.value_or(Bytes()))};
}

}  // namespace caduceus
