#include "host/fhir/visits.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "host/fhir/bundle.h"

namespace caduceus::fhir {
namespace {

constexpr std::size_t most_copies = 2'000'000;  // of resources in visits: far more than their records have room for

bool is_among(std::string_view type, const auto& types) { return std::ranges::find(types, type) != types.end(); }

// Of no patient: an unused one says nothing about her.
bool is_directory(const Resource& resource) {
  constexpr std::array<std::string_view, 8> types{"DeviceDefinition",    "Endpoint",     "HealthcareService", "Location",
                                                  "MedicationKnowledge", "Organization", "Practitioner",      "PractitionerRole"};
  return is_among(resource.type, types);
}

// Many visits share these: two resources do not belong together because both refer to one of them.
bool is_shared(const Resource& resource) {
  constexpr std::array<std::string_view, 13> types{
      "Account", "ActivityDefinition", "CareTeam",      "Consent", "Coverage", "EpisodeOfCare", "Group", "InsurancePlan", "Library",
      "Person",  "PlanDefinition",     "Questionnaire", "Schedule"};
  return is_context(resource) || is_among(resource.type, types);
}

class Grouping {
 public:
  Grouping(const std::vector<Accepted>& all, const References& references, std::optional<std::size_t> patient)
      : all_(all), patient_(patient), links_(all.size()), referrers_(all.size()), visits_of_(all.size()), names_one_(all.size()) {
    for (std::size_t i = 0; i < all.size(); ++i) {
      for (const std::string& reference : all[i].resource.references) {
        const auto to = references.find(reference, all[i].full_url);
        if (!to || *to == i) continue;
        links_[i].push_back(*to);
        referrers_[*to].push_back(i);
      }
    }
    find_named(references);
  }

  Checked<std::vector<Visit>> visits() {
    TRY_VOID(spread());
    for (std::size_t i = 0; i < all_.size(); ++i) {
      for (const std::size_t visit : visits_of_[i]) visits_[visit].resources.push_back(i);
    }
    for (Visit& visit : visits_) TRY_VOID(complete(visit));
    Visit apart{{}, unused([](const Resource& resource) { return !is_directory(resource); }), {}};
    if (!apart.resources.empty() || visits_.empty()) {
      TRY_VOID(complete(apart));
      visits_.push_back(std::move(apart));
    }
    const auto by_day = [&](const Visit& visit) {
      const std::size_t first = visit.encounter.value_or(visit.resources.empty() ? 0 : visit.resources.back());
      return std::tuple(seconds_of(std::string_view(visit.date).substr(0, 10)), seconds_of(visit.date), first);
    };
    std::ranges::sort(visits_, {}, by_day);
    // What nobody refers to and says nothing of her is kept in the last.
    auto& last = visits_.back().resources;
    const auto directory = unused([](const Resource&) { return true; });
    last.insert(last.end(), directory.begin(), directory.end());
    std::ranges::sort(last);
    return std::move(visits_);
  }

 private:
  // Encounters, and what names one. A visit that the file does not have is told by its reference.
  void find_named(const References& references) {
    std::map<std::size_t, std::size_t> by_encounter;
    std::map<std::string, std::size_t> by_reference;
    const auto visit_of = [&](auto& known, const auto& key, std::optional<std::size_t> encounter) {
      const auto [found, is_new] = known.emplace(key, visits_.size());
      if (is_new) visits_.push_back({encounter, {}, {}});
      return found->second;
    };
    for (std::size_t i = 0; i < all_.size(); ++i) {
      if (all_[i].resource.type == "Encounter") visits_of_[i].insert(visit_of(by_encounter, i, i));
    }
    for (std::size_t i = 0; i < all_.size(); ++i) {
      if (all_[i].resource.type == "Encounter") {
        names_one_[i] = true;
        continue;
      }
      const std::string* missing = nullptr;
      for (const std::string& reference : all_[i].resource.encounters) {
        const auto found = references.find(reference, all_[i].full_url);
        if (found && all_[*found].resource.type == "Encounter") visits_of_[i].insert(visit_of(by_encounter, *found, found));
        const bool is_encounter =
            !reference.empty() && !reference.starts_with('#') && reference.find("EpisodeOfCare/") == std::string::npos;
        if (!found && is_encounter && missing == nullptr) missing = &reference;
      }
      if (visits_of_[i].empty() && missing != nullptr) {
        visits_of_[i].insert(visit_of(by_reference, absolute(*missing, all_[i].full_url), std::nullopt));
      }
      names_one_[i] = !visits_of_[i].empty();
    }
  }

  using Taken = std::map<std::size_t, std::set<std::size_t>>;  // visits, by the entry that takes them

  // What names no visit takes those of its neighbours: step by step, so that the nearest decide.
  Checked<void> spread() {
    std::vector<std::size_t> last;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      if (names_one_[i] && !is_shared(all_[i].resource)) last.push_back(i);
    }
    while (!last.empty()) {
      Taken next;
      TRY_VOID(pass_on(last, next));
      take_over(last, next);
      last.clear();
      for (auto& [i, visits] : next) {
        visits_of_[i] = std::move(visits);
        last.push_back(i);
      }
    }
    return {};
  }
  // What these entries refer to takes all their visits.
  Checked<void> pass_on(const std::vector<std::size_t>& entries, Taken& next) {
    for (const std::size_t i : entries) {
      for (const std::size_t to : links_[i]) {
        if (!is_free(to)) continue;
        next[to].insert(visits_of_[i].begin(), visits_of_[i].end());
        copies_ += visits_of_[i].size();
        if (copies_ > most_copies) return reject(Reject::fhir_records);
      }
    }
    return {};
  }
  // What refers to these entries takes a visit, if all that it refers to is of that one.
  void take_over(const std::vector<std::size_t>& entries, Taken& next) {
    std::set<std::size_t> near;
    for (const std::size_t i : entries) {
      for (const std::size_t from : referrers_[i]) {
        if (is_free(from) && !is_torn_.contains(from)) near.insert(from);
      }
    }
    for (const std::size_t i : near) {
      std::set<std::size_t> there;
      for (const std::size_t to : links_[i]) {
        if (!is_shared(all_[to].resource)) there.insert(visits_of_[to].begin(), visits_of_[to].end());
      }
      if (there.size() == 1) {
        next[i].merge(there);
      } else {
        is_torn_.insert(i);
      }
    }
  }
  [[nodiscard]] bool is_free(std::size_t i) const { return visits_of_[i].empty() && !is_shared(all_[i].resource); }

  // Adds the patient, and what its resources refer to that names no visit itself.
  Checked<void> complete(Visit& visit) {
    std::set<std::size_t> members(visit.resources.begin(), visit.resources.end());
    if (patient_) members.insert(*patient_);
    std::vector<std::size_t> left(members.begin(), members.end());
    while (!left.empty()) {
      const std::size_t next = left.back();
      left.pop_back();
      size_ += all_[next].resource.text.size() + all_[next].full_url.size();
      if (size_ > most_records_size) return reject(Reject::fhir_records);
      for (const std::size_t to : links_[next]) {
        const bool may_follow = !is_shared(all_[next].resource) || is_shared(all_[to].resource);
        if (!names_one_[to] && may_follow && members.insert(to).second) left.push_back(to);
      }
    }
    visit.resources.assign(members.begin(), members.end());
    date(visit);
    return {};
  }

  // Those that are in no visit yet.
  [[nodiscard]] std::vector<std::size_t> unused(bool (*is_wanted)(const Resource&)) const {
    std::vector<bool> is_used(all_.size());
    for (const Visit& visit : visits_) {
      for (const std::size_t i : visit.resources) is_used[i] = true;
    }
    std::vector<std::size_t> unused;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      if (!is_used[i] && i != patient_ && is_wanted(all_[i].resource)) unused.push_back(i);
    }
    return unused;
  }

  void date(Visit& visit) const {
    if (visit.encounter) {
      visit.date = all_[*visit.encounter].resource.date;
      return;
    }
    for (const std::size_t i : visit.resources) {
      const Resource& resource = all_[i].resource;
      if (!is_context(resource) && (visit.date.empty() || seconds_of(visit.date) < seconds_of(resource.date))) visit.date = resource.date;
    }
  }

  const std::vector<Accepted>& all_;
  const std::optional<std::size_t> patient_;
  std::vector<std::vector<std::size_t>> links_, referrers_;
  std::vector<std::set<std::size_t>> visits_of_;  // of each resource, as indices of visits_
  std::vector<bool> names_one_;                   // whether it says itself which visit it belongs to
  std::set<std::size_t> is_torn_;                 // those that refer to several visits
  std::vector<Visit> visits_;
  std::size_t size_ = 0, copies_ = 0;
};

}  // namespace

bool is_context(const Resource& resource) {
  constexpr std::array<std::string_view, 13> types{
      "Device",       "DeviceDefinition", "Endpoint",     "HealthcareService", "Location",      "Medication", "MedicationKnowledge",
      "Organization", "Patient",          "Practitioner", "PractitionerRole",  "RelatedPerson", "Substance"};
  return is_among(resource.type, types);
}

Checked<std::vector<Visit>> visits_of(const std::vector<Accepted>& all, const References& references, std::optional<std::size_t> patient) {
  return Grouping(all, references, patient).visits();
}

}  // namespace caduceus::fhir
