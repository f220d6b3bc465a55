#include "core/base/refusal.h"

#include "core/base/message.h"
#include "core/base/shown_text.h"

namespace caduceus {
namespace {

Refusal explained_refusal(Reject reason) { return {{std::string(name(reason))}, {std::string(explain(reason))}}; }

}  // namespace

// Callers treat a full disk as they treat a busy hospital, so its name travels as the explanation.
Refusal Refusal::of(Reject reason) {
  if (reason != Reject::disk_full) return explained_refusal(reason);
  return {{std::string(name(Reject::hospital_busy))}, {std::string(name(reason))}};
}

Message Message::of(Reject reason) { return of(Refusal::of(reason)); }

Message Message::of(const Refusal& refusal) {
  const Refusal meant = refusal.explanation.value == name(Reject::disk_full) ? explained_refusal(Reject::disk_full) : refusal;
  Message made(meant.explanation.value);
  made.message = one_line(meant);
  made.reason = meant.reason.value;
  return made;
}

}  // namespace caduceus
