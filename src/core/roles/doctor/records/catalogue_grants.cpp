#include "core/roles/doctor/records/catalogue_grants.h"

#include "core/base/shown_text.h"
#include "core/clinical/text/dates.h"
#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus::roles {

void take_stated_name(WriteSet& step, const Identity& patient, const StatedName& stated) {
  const PatientLabel label{{shown_text(stated.name.value, 256)}, {clinical::seconds_of(stated.born.value) ? stated.born.value : ""}, false};
  if (!label.name.value.empty() && !shown_name(step, patient)) step.put(patient_labels, patient, label);
}

Checked<Received> keep_grant(WriteSet& step, CatalogueGrantContent content, Time now) {
  CatalogueGrant& given = content.grant;
  take_stated_name(step, given.grant.policy.patient, content.patient);
  const GrantId id = given.grant.policy.id;
  if (!step.has_under(doctor_grants, id))
    step.put(catalogue_grants, id, {content.consent, std::move(content.hospitals), std::move(given.terms), std::move(given.keys)});
  return keep_grant(step, GrantContent{content.question, std::move(given.grant), {{Text<0, 256>{}}}}, now);
}

std::optional<CatalogueGrant> catalogue_grant_of(const WriteSet& view, const Grant& grant) {
  auto held = view.get(catalogue_grants, grant.policy.id);
  if (!held) return std::nullopt;
  return CatalogueGrant{grant, std::move(held->terms), std::move(held->keys)};
}

bool is_empty_grant(const WriteSet& view, const GrantId& id) {
  const auto held = view.get(catalogue_grants, id);
  return held && held->terms.chosen.items.empty() && !held->terms.follows();
}

namespace agent {

bool is_empty_right(const WriteSet& view, const Right& right) {
  const bool may_be = right.grant.consent && right.grant.topics == 0 && right.listing.items == 0 && right.listing.waiting == 0;
  return may_be && is_empty_grant(view, right.grant.id);
}

std::vector<GrantedRecord> granted_records(const WriteSet& view, const GrantId& id) {
  const GrantOutline grant = view.get(grant_outlines, id).value();
  const Policy& policy = grant.policy;
  const RightKey key = key_of(policy);
  const auto held = view.get(catalogue_grants, policy.id);
  const std::vector<RecordPlace>& chosen = held ? held->terms.chosen.items : policy.records.items;
  std::vector<Row> rows = held && view.get(reader_rights, key) ? rows_beside(view, key) : std::vector<Row>();
  std::map<RecordPlace, GrantedRecord> found;
  for (std::size_t i = 0; i < chosen.size(); ++i) {
    found[chosen[i]] = {chosen[i], held ? "" : grant.titles.items.at(i).value};
    if (!held) rows.push_back(row_at(view, key, chosen[i], {}));
  }
  for (const Row& row : rows) {
    const Cover* const cover = row.find(key.id);
    if (cover == nullptr || (!cover->is_chosen && row.has_ended())) continue;
    GrantedRecord& one = found[row.key.place];
    one = {row.key.place, held ? row.title.value : one.title, *cover, cover->order, row.copies.items};
  }
  std::vector<GrantedRecord> all;
  for (auto& [place, one] : found) {
    if (one.cover.standing != Standing::gone) all.push_back(std::move(one));
  }
  return all;
}

std::vector<RecordPlaces> requests_for(const WriteSet& view, const Policy& policy, std::span<const RecordPlace> places) {
  const GrantTerms terms = view.get(catalogue_grants, policy.id).value_or(ReceivedTerms{}).terms;
  const GrantHistory history = view.get(doctor_grant_histories, policy.id).value_or(GrantHistory{});
  std::vector<RecordPlaces> all;
  const RightKey right = key_of(policy);
  std::map<std::tuple<bool, bool, bool>, std::size_t> open;
  for (const RecordPlace& place : places) {
    const std::vector<std::uint32_t> spent = terms.positions_spent({&place, 1});
    const bool is_held = row_at(view, right, place, {}).hold.is_held();  // The read of these alone is an opaque entry.
    const auto [request, is_new] =
        open.try_emplace(std::tuple(is_held, spent.empty(), spent.empty() || history.has_use(spent.front(), policy.uses)));
    if (is_new || all[request->second].items.size() == most_records_at_once) {
      request->second = all.size();
      all.emplace_back();
    }
    all[request->second].items.push_back(place);
  }
  for (RecordPlaces& one : all) std::ranges::sort(one.items);
  return all;
}

}  // namespace agent
}  // namespace caduceus::roles
