#include "core/clinical/select/chart_facts.h"

#include <algorithm>
#include <numeric>
#include <tuple>

#include "core/clinical/select/ingredients.h"
#include "core/clinical/text/names.h"

namespace caduceus::clinical {
namespace {

// Returns a substance as the medicine's name spells it. The key of a Chinese name has only its first characters, so that name stays whole.
std::string spelled_substance(const Entry& medicine, const std::string& key) {
  const std::string_view substance = mentionable_substance(key);
  const bool is_word = !substance.empty() && static_cast<unsigned char>(substance.front()) < 0x80;
  const std::size_t at = is_word ? lower_case(medicine.name).find(substance) : std::string::npos;
  return at == std::string::npos ? without_tag(medicine.name) : medicine.name.substr(at, substance.size());
}

// The dates in a record do not count. History that arrives late would otherwise open the names of a record that is already withheld.
std::uint64_t millisecond_of_signing(const Source& source) {
  return static_cast<std::uint64_t>(std::max<Seconds>((source.written * 1000) + source.written_millisecond, 0));
}

// A hospital judges by record numbers. So that the wallet agrees with it, no record comes before a withheld one that its hospital stored
// earlier or in the same batch. A move puts a whole history into one batch, which the times of signing then order.
void follow_record_numbers(const Chart& chart, std::vector<JudgedRecord>& records) {
  const auto place_of = [&](std::size_t i) {
    const Source& source = chart.sources[i];
    return std::tuple(std::string_view(source.hospital), source.sequence >> 32U, source.written, source.written_millisecond,
                      records[i].standing != Standing::withheld);
  };
  std::vector<std::size_t> order(records.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::sort(order, {}, place_of);
  std::map<std::string_view, std::uint64_t> last_withheld;
  for (const std::size_t i : order) {
    std::uint64_t& earliest = last_withheld[chart.sources[i].hospital];
    (records[i].standing == Standing::withheld ? earliest : records[i].batch) = std::max(earliest, records[i].batch);
  }
}

}  // namespace

Standings as_withheld(const std::set<std::size_t>& sources) {
  Standings all;
  for (const std::size_t source : sources) all.emplace(source, Standing::withheld);
  return all;
}

ChartFacts::ChartFacts(const Chart& chart) : chart_(&chart), facts_(facts_of_sources(chart)) {
  for (const Entry& entry : chart.entries) {
    if (const std::string name = diagnosis_of(entry); !name.empty()) shown_.try_emplace(name, without_tag(entry.name));
    for (const std::string& name : indications_of(entry)) shown_.try_emplace(lower_case(name), name);
    for (const Texts& keys : ingredient_keys(entry)) {
      for (const std::string& key : keys) shown_.try_emplace(key, spelled_substance(entry, keys.front()));
    }
  }
}

std::vector<JudgedRecord> ChartFacts::judged(const Standings& standings) const {
  std::vector<JudgedRecord> all;
  all.reserve(facts_.size());
  for (std::size_t i = 0; i < facts_.size(); ++i) {
    const Source& source = chart_->sources[i];
    JudgedRecord& one = all.emplace_back(JudgedRecord{&facts_[i], i, millisecond_of_signing(source)});
    if (const auto found = standings.find(i); found != standings.end()) one.standing = found->second;
    if (!source.feeds_chart()) one.standing = Standing::absent;
    one.is_by_reader = source.is_own;
    one.is_upload = source.origin == RecordOrigin::patient;
  }
  follow_record_numbers(*chart_, all);
  return all;
}

std::string ChartFacts::shown(const RecordFacts::Name& name) const {
  const auto found = shown_.find(name.value);
  return found == shown_.end() ? name.value : found->second;
}

Texts ChartFacts::shown(const std::vector<HiddenName>& names) const {
  Texts all;
  std::set<std::string> seen;
  for (const HiddenName& one : names) {
    if (std::string name = shown(one.name); seen.insert(lower_case(name)).second) all.push_back(std::move(name));
  }
  return all;
}

}  // namespace caduceus::clinical
