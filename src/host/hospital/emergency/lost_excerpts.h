// Finds the changes to the hospital's own list of excerpts that a restore has lost, by reading that list from its holders, and replaces
// them (docs/protocol.md §7, "Excerpts"). It does so after every start, because a node cannot always tell that its disk is an older one.
#pragma once

#include <map>

#include "host/hospital/emergency/excerpt_copies.h"
#include "host/hospital/emergency/excerpt_updates.h"

namespace caduceus {

class LostExcerpts {
 public:
  // REQUIRES: all outlive it.
  LostExcerpts(RecordContext& context, ExcerptCopies& copies, ExcerptUpdates& updates)
      : context_(context), copies_(copies), updates_(updates) {}

  // REQUIRES: the list has not changed since the node's start.
  void note_start();
  // Asks each holder until it has answered to the end. REQUIRES: the journal on SUP has been read.
  void ask_holders();

 private:
  struct Holder {
    std::uint64_t cursor = 0;
    bool is_asked = false, is_read = false;
  };

  void ask(const Identity& holder);
  void verify(const Identity& holder, roles::ExcerptChanges answer);
  void take(const Identity& holder, const std::vector<roles::ListedChange>& changes, std::uint64_t last);

  RecordContext& context_;
  ExcerptCopies& copies_;
  ExcerptUpdates& updates_;
  std::map<Identity, Holder> holders_;
};

}  // namespace caduceus
