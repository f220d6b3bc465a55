#include "client/hospital/status/excerpt_status.h"

#include "client/operation/report.h"

namespace caduceus {

ExcerptFigures excerpt_figures(const roles::ExcerptStatus& status) {
  ExcerptFigures figures{status.own, status.due, status.held, status.held_bytes, {}};
  for (const roles::HolderProgress& one : status.holders.items) figures.holders.push_back({one.hospital.name.value, !one.behind_since});
  return figures;
}

std::vector<Message> excerpt_warnings(const roles::ExcerptStatus& status, Time now) {
  constexpr std::uint64_t usual_delay = 300'000;  // ms
  std::vector<Message> warnings;
  for (const roles::HolderProgress& one : status.holders.items) {
    if (!one.behind_since || now < *one.behind_since + usual_delay) continue;
    warnings.push_back(Message(
        "{0} has not had a current copy of this hospital's urgent records since {1}. Emergencies rely on that copy while this hospital is down. Ask its operator whether its node is running, has free disk space and has been upgraded."_t,
        {one.hospital.name.value, to_text(*one.behind_since)}));
  }
  return warnings;
}

}  // namespace caduceus
