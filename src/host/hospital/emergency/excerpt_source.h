// Serves lists of excerpts to their holders, and notes how far each holder has got with the lists that this hospital keeps current
// (docs/protocol.md §7, "Excerpts"). A holder asks only after it has stored the last answer, so each question confirms that answer.
#pragma once

#include <functional>
#include <map>

#include "core/roles/excerpt_holders.h"
#include "core/roles/hospital/state/excerpt_list.h"
#include "host/hospital/emergency/excerpt_copies.h"

namespace caduceus {

class ExcerptSource {
 public:
  // REQUIRES: both outlive it.
  ExcerptSource(RecordContext& context, ExcerptCopies& copies) : context_(context), copies_(copies) {}

  // Sets what gives the time before which all changes to files are in the hospital's own list, as the tables have it at that moment.
  void date_own_list_by(std::function<Time()> as_of) { own_as_of_ = std::move(as_of); }

  void on(const RecordCall& call, const roles::AskExcerptChanges& ask);

  // Calls then(true) once a holder has the hospital's own list up to this number, and at once if no member has ever fetched that list.
  // Calls then(false) when the patience is over. It prompts the holders, so that nothing waits for their next round.
  void when_held(std::uint64_t number, std::chrono::milliseconds patience, std::function<void(bool)> then);
  // Returns the number up to which a holder has confirmed a list since this node's start, or nothing if it has not asked.
  [[nodiscard]] std::optional<std::uint64_t> confirmed_by(const Identity& holder, const Identity& hospital) const;

 private:
  struct Waiter {
    std::uint64_t number = 0;
    std::function<void(bool)> then;
  };

  void confirm(const Identity& holder, const roles::AskExcerptChanges& ask);
  // Answers with these rows, after it has read those that are in the blob store.
  void send(const RecordCall& call, const Identity& hospital, std::vector<roles::StoredChange> rows, roles::ExcerptChanges answer);
  void withdraw_lost(const Identity& hospital, const roles::StoredChange& row);

  RecordContext& context_;
  ExcerptCopies& copies_;
  std::function<Time()> own_as_of_;
  std::map<std::pair<Identity, Identity>, std::uint64_t> confirmed_;  // by holder and list
  std::map<std::uint64_t, Waiter> waiters_;
  std::uint64_t last_waiter_ = 0;
};

}  // namespace caduceus
