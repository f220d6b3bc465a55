// Passes a closing hospital's excerpts to its successor, which keeps them current from then on (docs/protocol.md §7, "Excerpts").
#pragma once

#include <deque>

#include "core/roles/hospital/state/inherited_excerpt_rows.h"
#include "host/hospital/emergency/excerpt_source.h"
#include "host/hospital/records/record_deliveries.h"
#include "host/hospital/state/endings.h"

namespace caduceus {

class ExcerptSuccession {
 public:
  // REQUIRES: all outlive it.
  ExcerptSuccession(RecordContext& context, RecordEndings& endings, RecordDeliveries& uploads, ExcerptCopies& copies, ExcerptSource& source)
      : context_(context), endings_(endings), uploads_(uploads), copies_(copies), source_(source) {}

  void start() { rest(); }
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskExcerptsToHandOver& ask);
  [[nodiscard]] Checked<void> on(const RecordCall& call, roles::HandOverExcerpt handed);
  // Calls then(true) once the patient's inherited excerpts are revised and the other holder has them, and otherwise then(false).
  void when_current(const Identity& patient, std::chrono::milliseconds patience, const std::function<void(bool)>& then);

 private:
  void rest();
  // Takes some excerpts that are due, and some others in turn, since nothing announces a new keyslot on MED.
  void begin_round();
  void revise_next();
  void await_each(std::vector<roles::ExcerptName> names, Time deadline, const std::function<void(bool)>& then);
  // Calls `then` in a later turn of the loop. An excerpt that cannot be read, or has changed meanwhile, stays due.
  void load_and_revise(const roles::ExcerptName& name, const std::function<void()>& then);
  // Returns the row that has to be loaded first, if `loaded` is not the excerpt's newest change.
  [[nodiscard]] std::optional<roles::StoredChange> revise(roles::WriteSet& step, const roles::ExcerptName& name,
                                                          const roles::ExcerptChange* loaded);

  RecordContext& context_;
  RecordEndings& endings_;
  RecordDeliveries& uploads_;
  ExcerptCopies& copies_;
  ExcerptSource& source_;
  std::deque<roles::ExcerptName> round_;
  roles::ConsoleCursor next_due_, next_in_turn_;
};

}  // namespace caduceus
