// Passes the labels that hold a record on to what continues it, in every format (docs/protocol.md §5, "Held records").
// An addendum, a final result or a refill is a record of its own, and its sender may not repeat the label.
#pragma once

#include "client/intake/filing.h"

namespace caduceus::intake {

// Serves one call. A patient for whom the source has sent no such label costs one row.
class InheritedLabels {
 public:
  InheritedLabels(NodeRows& rows, Filing& filing) : rows_(rows), filing_(filing) {}

  // Notes the labels of a call's versions, so that their order does not matter, and prefetches what they may inherit.
  void expect(std::span<const Version* const> versions);
  // Returns an object with the labels that a version inherits, or an empty text, and keeps them for its successors.
  // REQUIRES: the version was expected, and is not written yet.
  [[nodiscard]] std::string inherit(const Version& version);
  // Notes the labels that documents and reports have by sharing a record with a labelled resource. REQUIRES: the filing is finished.
  void finish();

 private:
  struct Taken {
    std::string name;
    const Subject* subject = nullptr;
    clinical::SecurityLabels labels;
    clinical::Texts keys;
  };

  [[nodiscard]] clinical::SecurityLabels kept(const std::string& key, const Subject& subject);
  void keep(const clinical::Texts& keys, const Subject& subject, const clinical::SecurityLabels& labels);

  NodeRows& rows_;
  Filing& filing_;
  std::vector<Taken> taken_;
};

}  // namespace caduceus::intake
