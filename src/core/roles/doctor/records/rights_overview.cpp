#include "core/roles/doctor/records/rights_overview.h"

#include "core/roles/doctor/records/catalogue_grants.h"

namespace caduceus::roles::agent {
namespace {

bool is_listed_seldom(const Right& right) {
  if (right.is_outside_authorship()) return true;
  if (right.kind == RightKind::authorship) return right.listing.refusal || right.listing.contact != Contact::failed;
  return is_refused_as_forged(right) || right.listing.is_suspended;
}

void add_due(RightsOverview& overview, const Right& right) {
  // Showing a team's grant is logged as a look. One that has brought copies is shown anyway, to learn of its end.
  if (right.grant.is_team && !right.listing.is_shown && !right.is_used) return;
  const bool is_open = right.has_news || (right.kind == RightKind::grant && !right.is_giver_known);
  if (right.is_settled() ? is_open : !is_listed_seldom(right)) {
    overview.due.items.push_back(right.key);
  } else if (!right.is_settled() || right.has_unverified) {
    overview.due_seldom.items.push_back(right.key);
  }
}

}  // namespace

bool is_refused_as_forged(const Right& right) {
  return right.listing.refusal && right.listing.refusal->reason.value == name(Reject::grant_forged);
}

std::size_t count_grants(const WriteSet& view, std::span<const Right> rights, Time now) {
  return static_cast<std::size_t>(std::ranges::count_if(rights, [&](const Right& right) {
    if (right.kind != RightKind::grant || !right.is_in_force(now) || is_empty_right(view, right)) return false;
    const GrantHistory history = view.get(doctor_grant_histories, right.grant.id).value_or(GrantHistory{});
    return !history.end && history.used < right.grant.uses;
  }));
}

RightsOverview overview_of(WriteSet& step, Time now) {
  if (auto kept = step.get(rights_overview, Byte{0}); kept && kept->made <= now && now < kept->until) return *std::move(kept);
  const std::vector<Right> rights = rights_of(step, std::nullopt);
  RightsOverview overview{.made = now, .grants = count_grants(step, rights, now)};
  std::map<Identity, Many<CatalogueStamp>> stamps;
  for (const Right& right : rights) {
    overview.has_expired = overview.has_expired || right.until <= now;
    if (now < right.until) overview.until = std::min(overview.until, now < right.from ? right.from : right.until);
    if (right.may_resume(now)) overview.due_seldom.items.push_back(right.key);
    if (!right.is_in_force(now)) continue;
    add_due(overview, right);
    if (right.is_settled()) stamps[right.key.hospital].items.push_back(right.listing.stamp);
  }
  for (auto& [hospital, some] : stamps) {
    std::ranges::sort(some.items);
    overview.stamps.items.emplace_back(hospital, std::move(some));
  }
  step.put(rights_overview, Byte{0}, overview);
  return overview;
}

std::vector<Right> changed_rights(const WriteSet& view, const Identity& hospital, std::span<const CatalogueStamp> stamps, Time now) {
  std::vector<Right> rights = rights_of(view, std::nullopt);
  std::erase_if(rights, [&](const Right& one) {
    return one.key.hospital != hospital || !one.is_in_force(now) || !one.is_settled() ||
           std::ranges::binary_search(stamps, one.listing.stamp);
  });
  return rights;
}

}  // namespace caduceus::roles::agent
