#include "client/doctor/doctor_warnings.h"

#include "client/operation/report.h"

namespace caduceus {
namespace {

constexpr std::uint64_t soon = 30ULL * 86'400'000;  // ms: enough to get a new licence

}  // namespace

std::vector<std::string> warnings_of(Language language, const DoctorStanding& standing, Time now) {
  std::vector<std::string> all;
  const auto warn = [&](Phrase phrase, std::initializer_list<std::string> with) { all.push_back(say(language, phrase, with)); };
  const std::string hospital = standing.licence.hospital.name.value;
  const Time end = standing.licence.expires;
  if (standing.has_hospital_gone) {
    warn(Phrase::warns_hospital_gone, {hospital});
  } else if (standing.is_revoked) {
    warn(Phrase::warns_revoked, {hospital});
  } else if (now >= end) {
    warn(Phrase::warns_licence_ended, {to_text(end), hospital});
  } else if (distance(now, end) < soon) {
    warn(Phrase::warns_licence_ends, {to_text(end), hospital});
  }
  if (standing.wants_pin) warn(Phrase::warns_pin, {hospital});
  if (standing.deliveries > 0) warn(Phrase::warns_deliveries, {std::to_string(standing.deliveries)});
  if (standing.letters > 0) warn(Phrase::warns_letters, {std::to_string(standing.letters)});
  return all;
}

}  // namespace caduceus
