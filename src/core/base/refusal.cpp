#include "core/base/refusal.h"

#include "core/base/message.h"
#include "core/base/shown_text.h"

namespace caduceus {

// Callers treat a full disk as they treat a busy hospital, so only the explanation tells the two apart.
Refusal Refusal::of(Reject reason) {
  return {{std::string(name(reason == Reject::disk_full ? Reject::hospital_busy : reason))}, {std::string(explain(reason))}};
}

Message Message::of(Reject reason) { return of(Refusal::of(reason)); }

Message Message::of(const Refusal& refusal) {
  Message made(refusal.explanation.value);
  made.message = one_line(refusal);
  made.reason = refusal.explanation.value == explain(Reject::disk_full) ? std::string(name(Reject::disk_full)) : refusal.reason.value;
  return made;
}

}  // namespace caduceus
