// Freezes the rule by which release 0.4.0 decided what a catalogue grant covers, so that a test can show that older terms never cover more.
// Do not change it with the product. It leaves out damage, erasure and imports, and needs an analysed file.
#pragma once

#include <map>
#include <set>

#include "core/clinical/select/ingredients.h"
#include "core/roles/grant_messages.h"
#include "core/roles/hospital/consent/rights.h"
#include "core/roles/hospital/records/patient_file.h"

namespace caduceus::roles {

class ReleasedCoverage {
 public:
  ReleasedCoverage(const PatientFile& file, const Policy& policy, const OpenTerms& open)
      : file_(file), policy_(policy), open_(open), rows_(file.records().size()) {
    for (std::size_t i = 0; i < rows_.size(); ++i) read_row(i);
    for (Row& row : rows_) link(row);
    for (Row& row : rows_) {
      if (row.is_chosen && !row.is_by_reader) share(row);
    }
    for (std::size_t begin = 0, end = 0; begin < rows_.size(); begin = end) {
      while (end < rows_.size() && rows_[end].record->place.batch == rows_[begin].record->place.batch) ++end;
      decide(std::span(rows_).subspan(begin, end - begin));
    }
  }

  [[nodiscard]] bool covers(std::size_t record) const { return rows_.at(record).state == State::in; }

 private:
  using Name = clinical::RecordFacts::Name;
  using Names = clinical::RecordFacts::Names;
  enum class State : std::uint8_t { out, held_back, in };
  enum class Repeat : std::uint8_t { none, of_medicine, of_reason };
  struct Row {
    const FileRecord* record = nullptr;
    clinical::RecordFacts facts{};
    bool is_chosen = false, is_by_reader = false, is_own = false, is_old = false, is_settled = false, is_refused = false;
    bool is_withheld = false;
    State state = State::out;
    Row* replaced = nullptr;
    std::vector<const Row*> versions{}, updated{}, same{};
    std::vector<Name> shares{};
  };

  void read_row(std::size_t i) {
    Row& row = rows_[i];
    const FileRecord& record = file_.records()[i];
    row.record = &record;
    const bool is_taken_back = file_.is_set(taken_back_subject(policy_.doctor, file_.revisions().first_version(record.htxm)));
    const bool was_chosen = open_.terms.is_chosen(record.place) || file_.is_set(released_subject(policy_hash(policy_), record.htxm));
    row.is_chosen = was_chosen && !is_taken_back;
    row.is_refused = is_taken_back || open_.withheld.names(record.place);
    row.is_by_reader = record.terms.doctor == policy_.doctor;
    row.is_own = row.is_by_reader && !was_chosen && !open_.withheld.names(record.place);
    row.is_old = open_.withheld.is_old(record.place) && !record.hold.was_held_at(made());
    row.is_settled = is_taken_back || row.is_chosen || row.is_own || row.is_old;
    if (row.is_own) return;
    row.facts = *file_.facts(i);
    for (Names* const names : {&row.facts.mentions, &row.facts.new_mentions})
      std::erase_if(names->items, [](const Name& name) { return clinical::is_ingredient_key(name.value); });
    if (row.is_by_reader) return;
    if (row.is_chosen) open_problems_.insert(row.facts.diagnoses.items.begin(), row.facts.diagnoses.items.end());
    for (const Name& name : row.facts.diagnoses.items) first_stated_.try_emplace(name, record.place.batch);
    for (const Name& name : row.facts.indications.items) first_stated_.try_emplace(name, record.place.batch);
  }

  Row& numbered(std::uint64_t number) { return rows_[file_.index_of(number).value()]; }
  void link(Row& row) {
    if (const auto replaced = row.is_own ? std::nullopt : file_.replaced_by(*row.record)) {
      row.replaced = &rows_[*replaced];
      row.same.push_back(row.replaced);
    }
    for (const std::uint64_t number : row.facts.version_of.items) row.versions.push_back(&numbered(number));
    for (const clinical::RecordUpdate& update : row.facts.updates.items) {
      Row &earlier = numbered(update.record), &later = numbered(update.by);
      later.updated.push_back(&earlier);
      if (update.kind != clinical::UpdateKind::content) later.same.push_back(&earlier);
      if (update.kind == clinical::UpdateKind::version) earlier.same.push_back(&later);
    }
  }

  void share(Row& row) {
    std::vector<Name> names;
    for (const Name& name : row.facts.mentions.items) {
      if (first_stated_.contains(name) && first_stated_.at(name) <= row.record->place.batch) names.push_back(name);
    }
    for (const auto& one : row.facts.ingredients.items) names.insert(names.end(), one.keys.items.begin(), one.keys.items.end());
    for (const Name& name : names) {
      if (!withheld_.contains(name) || shared_.contains(name)) shared_.insert(row.shares.emplace_back(name));
    }
  }

  void decide(std::span<Row> batch) {
    const auto widens = [&](Row& row) {
      const State before = row.state;
      if (!row.is_settled && before != State::in) row.state = std::max(before, state_of(row));
      return row.state != before;
    };
    do {
      for (Row& row : batch) row.state = row.is_chosen ? State::in : State::out;
      while (std::ranges::count_if(batch, widens) > 0) {
      }
    } while (std::ranges::count_if(batch, [&](Row& row) { return withholds(row); }) > 0);
    for (Row& row : batch) {
      if (row.state == State::in && !row.is_chosen && !row.record->hold.mark.is_held()) share(row);
    }
    for (const Row& row : batch) {
      if (row.replaced == nullptr || row.replaced->is_chosen) continue;
      for (const Name& name : std::exchange(row.replaced->shares, {})) shared_.erase(shared_.find(name));
    }
  }

  [[nodiscard]] Repeat repeat_of(const Row& row, const Names& mentions) const {
    const auto is_alarm = [](const clinical::RankedEntry& one) { return one.rank <= clinical::Rank::alert; };
    if ((row.facts.topics & clinical::urgent_topics) != 0 && std::ranges::any_of(row.facts.ranked.items, is_alarm)) return Repeat::none;
    const auto is_secret = [&](const Name& name) { return withheld_.contains(name) && !shared_.contains(name); };
    const auto is_known = [&](const Name& name) { return shared_.contains(name); };
    const auto is_secret_medicine = [&](const clinical::RecordFacts::Ingredient& one) {
      return one.is_given && std::ranges::any_of(one.keys.items, is_secret) && std::ranges::none_of(one.keys.items, is_known);
    };
    if (std::ranges::any_of(mentions.items, is_secret)) return Repeat::of_reason;
    return std::ranges::any_of(row.facts.ingredients.items, is_secret_medicine) ? Repeat::of_medicine : Repeat::none;
  }
  [[nodiscard]] bool names_hidden_problem(const Names& names) const {
    return std::ranges::any_of(names.items, [&](const Name& name) { return hidden_problems_.contains(name); });
  }

  bool withholds(Row& row) {
    if (row.is_withheld || row.is_chosen || row.is_own || (row.state == State::in && is_version(row))) return false;
    const bool by_itself = row.facts.is_labelled || row.is_refused || row.record->excluded_since ||
                           std::ranges::any_of(row.same, &Row::is_withheld) || names_hidden_problem(row.facts.mentions);
    const Repeat repeat = repeat_of(row, row.facts.mentions);
    if (!by_itself && repeat == Repeat::none) return false;
    for (const Name& name : row.facts.diagnoses.items) {
      if (!open_problems_.contains(name)) hidden_problems_.insert(name);
    }
    if (by_itself) withheld_.insert(row.facts.indications.items.begin(), row.facts.indications.items.end());
    for (const auto& one : row.facts.ingredients.items) {
      if (by_itself || repeat == Repeat::of_reason) withheld_.insert(one.keys.items.begin(), one.keys.items.end());
    }
    return row.is_withheld = true;
  }

  [[nodiscard]] static std::size_t count_shared(const Row& row, const std::vector<const Row*>& among) {
    return static_cast<std::size_t>(std::ranges::count_if(
        among, [&](const Row* one) { return one->state == State::in && (one == row.replaced || !one->record->hold.mark.is_held()); }));
  }
  [[nodiscard]] static bool is_version(const Row& row) {
    return !row.versions.empty() && count_shared(row, row.versions) == row.versions.size();
  }
  [[nodiscard]] bool version_stays(const Row& row) const {
    const auto gains_label = [&](const Row* earlier) { return row.facts.is_labelled && !earlier->facts.is_labelled; };
    const auto is_newly_hidden = [&](const Row* one) { return one->record->excluded_since > made(); };
    return row.is_refused || std::ranges::any_of(row.versions, gains_label) || names_hidden_problem(row.facts.new_mentions) ||
           repeat_of(row, row.facts.new_mentions) != Repeat::none || is_newly_hidden(&row) ||
           std::ranges::any_of(row.versions, is_newly_hidden);
  }

  [[nodiscard]] State state_of(const Row& row) const {
    if (is_version(row)) return version_stays(row) ? State::held_back : State::in;
    if (!open_.terms.follows() || row.record->withdraws) return State::out;
    if (row.is_withheld || (row.replaced != nullptr && (row.replaced->is_old || row.replaced->state == State::held_back)))
      return State::held_back;
    return count_shared(row, row.updated) > 0 || (row.facts.topics & open_.terms.topics) != 0 ? State::in : State::out;
  }

  [[nodiscard]] Time made() const { return policy_.not_before + request_window; }

  const PatientFile& file_;
  const Policy& policy_;
  const OpenTerms& open_;
  std::vector<Row> rows_;
  std::set<Name> open_problems_, hidden_problems_, withheld_;
  std::multiset<Name> shared_;
  std::map<Name, std::uint32_t> first_stated_;
};

}  // namespace caduceus::roles
