#include "core/roles/hospital/state/bars.h"

#include <algorithm>

#include "core/roles/hospital/state/endings.h"

namespace caduceus::roles {

Checked<void> check_bars(const WriteSet& step, const Identity& patient, const Identity& doctor, Time committed,
                         const std::optional<HandoverChain>& handover) {
  const Bars known = step.get(patients_bars, patient).value_or(Bars());
  const auto is_barred = [&](const Identity& one) {
    return std::ranges::any_of(known.items, [&](const Bar& bar) { return bar.doctor == one.name && committed < bar.end(); });
  };
  if (is_barred(doctor) || (handover && std::ranges::any_of(handover->colleagues.items, is_barred)))
    return reject(Reject::emergency_barred);
  return {};
}

Bars bars_of(const WriteSet& step, const Identity& patient, Time now) {
  Bars known = step.get(patients_bars, patient).value_or(Bars());
  std::erase_if(known.items, [&](const Bar& bar) { return bar.kept_until() <= now; });
  return known;
}

Checked<bool> keep_bar(WriteSet& step, const Identity& patient, const Bar& bar, Time now) {
  if (bar.kept_until() <= now) return false;
  Bars known = bars_of(step, patient, now);
  if (const auto before = std::ranges::find(known.items, bar.doctor, &Bar::doctor); before != known.items.end()) {
    if (!bar.replaces(*before)) return false;
    *before = bar;
  } else {
    if (known.items.size() == Bar::most) return reject(Reject::too_long);
    known.items.push_back(bar);
  }
  step.put(patients_bars, patient, known);
  return true;
}

Checked<std::size_t> set_bars(WriteSet& step, const Identity& patient, const Bars& told, Time now) {
  std::size_t changes = 0;
  for (const Bar& bar : told.items) {
    if (bar.time > now + Bar::most_ahead) return reject(Reject::request_time);
    TRY(const bool is_changed, keep_bar(step, patient, bar, now));
    if (!is_changed) continue;
    queue_ending(step, BarSet{patient, bar});
    ++changes;
  }
  return changes;
}

// The earlier name keeps its bars, since its card may still open an index.
void pass_bars_on(WriteSet& step, const Identity& before, const Identity& patient, Time now) {
  for (const Bar& bar : bars_of(step, before, now).items) static_cast<void>(keep_bar(step, patient, bar, now));
}

Bytes sweep_bars(WriteSet& step, const Bytes& first, Time now) {
  constexpr std::size_t patients_at_once = 16;
  std::vector<Identity> expired;
  std::size_t seen = 0;
  Bytes next;
  step.for_each_from(patients_bars, {}, first, [&](const Identity& patient, const Bars& known) {
    if (seen++ == patients_at_once) {
      next = encode(patient);
    } else if (std::ranges::any_of(known.items, [&](const Bar& bar) { return bar.kept_until() <= now; })) {
      expired.push_back(patient);
    }
    return next.empty();
  });
  for (const Identity& patient : expired) {
    const Bars left = bars_of(step, patient, now);
    left.items.empty() ? step.erase(patients_bars, patient) : step.put(patients_bars, patient, left);
  }
  return next;
}

}  // namespace caduceus::roles
