#include "client/patient/index_order.h"

#include "client/patient/patient_summary.h"
#include "client/patient/record_readings.h"
#include "core/base/sort_by.h"
#include "core/clinical/ranking.h"
#include "core/roles/patient/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

constexpr roles::Table<TransactionHash, clinical::Rank> index_ranks{roles::patient_table::index_ranks};

// An excluded record changes no rank, so the order of the index does not reveal it.
void rank_for_index(roles::WriteSet& step, Time now) {
  const PatientSummary summary = summary_of(step, {}, Language::english, now, pat::excluded_records(step));
  for (const clinical::Ranked& one : clinical::rank_sources(summary.chart)) {
    const pat::HeldRecord& record = summary.records[one.record];
    const bool is_unread = summary.chart.sources[one.record].content != clinical::Content::fhir;
    const clinical::Rank rank = is_unread ? std::min(one.rank, clinical::rank_by_keywords(record_keywords(step, record))) : one.rank;
    if (step.get(index_ranks, record.htxm()) != rank) step.put(index_ranks, record.htxm(), rank);
  }
}

}  // namespace

void put_best_first(roles::WriteSet& step, std::vector<pat::HeldRecord>& records, Time now) {
  constexpr std::size_t most_unranked = 256;
  const auto unranked = std::ranges::count_if(records, [&](const pat::HeldRecord& one) { return !step.get(index_ranks, one.htxm()); });
  if (static_cast<std::size_t>(unranked) > std::min(most_unranked, records.size() / 8)) rank_for_index(step, now);
  std::vector<clinical::Rank> ranks;
  ranks.reserve(records.size());
  for (const pat::HeldRecord& one : records) {
    const auto known = step.get(index_ranks, one.htxm());
    ranks.push_back(known ? *known : clinical::rank_by_keywords(record_keywords(step, one)));
  }
  sort_by(records, [&](const pat::HeldRecord& one) {
    return std::pair(ranks[static_cast<std::size_t>(&one - records.data())], ~one.notice.terms.written.value());
  });
}

}  // namespace caduceus
