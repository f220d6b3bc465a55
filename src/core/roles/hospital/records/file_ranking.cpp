#include "core/roles/hospital/records/file_ranking.h"

namespace caduceus::roles {
namespace {

clinical::RankInput rank_input_of(const FileRecord& record, const clinical::RecordFacts* facts) {
  const bool is_fhir = record.medium == Medium::fhir;
  clinical::RankInput input{{&record.keywords, 1}, is_fhir && facts == nullptr, record.is_erased || has_ended(record.state)};
  if (facts != nullptr && ((is_fhir && !facts->is_unreadable) || !facts->ranked.items.empty())) input.entries = facts->ranked.items;
  return input;
}

}  // namespace

std::vector<clinical::Ranked> rank_file(const PatientFile& file, const std::function<bool(std::size_t)>& is_covered,
                                        RankedUpdates updates) {
  std::vector<std::size_t> covered;
  std::vector<std::optional<std::size_t>> input_of(file.records().size());
  std::vector<clinical::RankInput> inputs;
  inputs.reserve(input_of.size());
  for (std::size_t i = 0; i < input_of.size(); ++i) {
    if (!is_covered(i)) continue;
    input_of[i] = covered.size();
    covered.push_back(i);
    inputs.push_back(rank_input_of(file.records()[i], file.facts(i)));
  }
  const auto link = [&](std::optional<std::size_t> record, std::optional<std::size_t> by, const clinical::RecordUpdate& update) {
    if (record && by && input_of[*record] && input_of[*by])
      inputs[*input_of[*record]].updates.push_back({*input_of[*by], update.position, update.kind});
  };
  for (const std::size_t i : covered) {
    link(file.replaced_by(file.records()[i]), i, {.position = clinical::RecordUpdate::no_position});
    if (file.facts(i) == nullptr) continue;
    for (const auto& update : file.facts(i)->updates.items) {
      if (updates == RankedUpdates::all || update.kind == clinical::UpdateKind::tag)
        link(file.index_of(update.record), file.index_of(update.by), update);
    }
  }
  std::vector<clinical::Ranked> ranked = clinical::rank_records(inputs);
  for (clinical::Ranked& one : ranked) one.record = covered[one.record];
  return ranked;
}

}  // namespace caduceus::roles
