// Serves lists of excerpts to their holders, and notes how far each holder has got with the lists that this hospital signs: its own, and
// those of hospitals that it has succeeded (docs/protocol.md §7, "Excerpts"). A holder asks only after it has stored the last answer, so
// each question confirms that answer.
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
  // `due` is the number of patients whose own excerpts are still to be looked at.
  [[nodiscard]] roles::ExcerptStatus status(std::uint64_t due);

  // Says whether another member holds this list up to this number, or none has ever fetched it here. REQUIRES: this hospital signs it.
  [[nodiscard]] bool is_held(const Identity& hospital, std::uint64_t number);
  // Calls then(true) once is_held(), and then(false) when the patience is over. It prompts the holders, so that nothing waits for their
  // next round.
  void when_held(const Identity& hospital, std::uint64_t number, std::chrono::milliseconds patience, std::function<void(bool)> then);

  // Loads these rows of a list. The result ends before the first row whose blob cannot be read now.
  using Loaded = std::function<void(std::vector<roles::ListedChange>)>;
  void read(const Identity& hospital, std::vector<roles::StoredChange> rows, bool is_urgent, Loaded then);
  // Signs a change on the event loop, and stores it. REQUIRES: it has its list's next number.
  void publish(roles::WriteSet& step, roles::ListedChange listed);

 private:
  struct Confirmation {
    std::uint64_t number = 0;
    Time was_current{};  // when that was last the newest number
  };
  struct Waiter {
    Identity hospital{};
    std::uint64_t number = 0;
    std::function<void(bool)> then;
  };

  [[nodiscard]] bool signs(const Identity& hospital) const;
  [[nodiscard]] std::vector<Identity> other_holders(const Identity& hospital) const;
  void confirm(const Identity& hospital, const Identity& holder, std::uint64_t number);
  void release(std::uint64_t waiter, bool has_succeeded);
  // The list's keeper withdraws a change whose blob is lost, and any other holder fetches it again.
  void replace_lost(const Identity& hospital, const roles::StoredChange& row);

  RecordContext& context_;
  ExcerptCopies& copies_;
  std::function<Time()> own_as_of_;
  Time started_ = context_.now();
  std::map<std::pair<Identity, Identity>, Confirmation> confirmed_;  // by list and holder
  std::map<std::uint64_t, Waiter> waiters_;
  std::uint64_t last_waiter_ = 0;
};

}  // namespace caduceus
