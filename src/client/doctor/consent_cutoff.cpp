#include "client/doctor/consent_cutoff.h"

#include <algorithm>
#include <map>

#include "client/operation/chart_report.h"

namespace caduceus {
namespace {

struct OldestGrant {
  Time given;
  Time newest_record;  // 0 until the hospital has dated one of the grant's records

  [[nodiscard]] Time cutoff() const { return newest_record == Time(0) ? given : std::min(given, newest_record); }
};

}  // namespace

std::optional<clinical::Coverage> consent_cutoff(std::span<const ReadableRecord> records, Language language,
                                                 const std::set<Identity>& listed) {
  std::map<Identity, OldestGrant> by_hospital;
  for (const ReadableRecord& record : records) {
    if (!record.is_granted || listed.contains(record.hospital)) continue;
    const OldestGrant grant{record.first_granted, record.written};
    OldestGrant& oldest = by_hospital.try_emplace(record.hospital, grant).first->second;
    if (grant.given < oldest.given || (grant.given == oldest.given && grant.newest_record > oldest.newest_record)) oldest = grant;
  }
  if (by_hospital.empty()) return std::nullopt;
  Time cutoff(UINT64_MAX);
  for (const auto& [hospital, grant] : by_hospital) cutoff = std::min(cutoff, grant.cutoff());
  const clinical::Seconds seconds = seconds_at(cutoff);
  const auto later = std::ranges::count_if(records, [&](const ReadableRecord& one) { return seconds_at(one.written) > seconds; });
  const std::string text = later == 0 ? say(language, Phrase::chart_cutoff, {to_text(cutoff)})
                                      : say(language, Phrase::chart_cutoff_except, {to_text(cutoff), std::to_string(later)});
  return clinical::Coverage{text, true, seconds};
}

}  // namespace caduceus
