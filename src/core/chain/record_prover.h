// Proves many records of one block: its hash trees are built once.
#pragma once

#include <map>

#include "core/chain/med_body.h"

namespace caduceus {

class RecordProver {
 public:
  explicit RecordProver(MedBody body) : body_(std::move(body)), transactions_(transaction_tree(body_)) {}

  // Proves the record at this place of this bundle. REQUIRES: both are there (CHECK).
  [[nodiscard]] RecordProof prove(std::size_t bundle, std::size_t record);

 private:
  struct Hashed {
    explicit Hashed(const Bundle& bundle) : records(record_hashes(bundle)), head(head_of(bundle)) {}

    MerkleTree records;
    BundleHead head;
  };

  MedBody body_;
  MerkleTree transactions_;
  std::map<std::size_t, Hashed> bundles_;  // those that were asked about, by their places
};

}  // namespace caduceus
