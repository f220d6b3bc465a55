#include "core/roles/doctor/records/record_catalogue.h"

#include <algorithm>
#include <set>

#include "core/crypto/primitives/hash.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/chart_looks.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/doctor/records/rights_overview.h"

namespace caduceus::roles::agent {
namespace {

std::size_t count_standing(const Row& row, Standing standing) {
  return static_cast<std::size_t>(std::ranges::count(row.covers.items, standing, &Cover::standing));
}

// Returns what a reader of the chart notices of a row. Listing it again changes none of that.
auto noticed_in(const Row& row) {
  const bool is_covered = count_standing(row, Standing::gone) < row.covers.items.size();
  std::set<std::uint32_t> marks;
  for (const Cover& one : row.covers.items) marks.insert(one.outdated.items.begin(), one.outdated.items.end());
  return std::tuple(is_covered, row.has_ended(), count_standing(row, Standing::lost) > 0, row.copies.items.empty(), marks, row.hold,
                    row.reports, std::ranges::any_of(row.covers.items, &Cover::is_hidden),
                    row.copies.items.empty() && std::ranges::any_of(row.covers.items, &Cover::is_damaged));
}

void store_row(WriteSet& step, const Row& row) {
  index_number(step, served_record_id(row.key.patient, row.key.hospital, row.key.place), row.key.patient);
  step.put(reader_rows, row.key, row);
}

void count_revocation(WriteSet& step) {
  Progress progress = progress_of(step);
  ++progress.revoked;
  step.put(reader_progress, Byte{0}, progress);
}

void prune_row(WriteSet& step, Row row, const std::set<RightId>& over, const std::set<RightId>& emergencies) {
  std::vector<Cover>& covers = row.covers.items;
  if (std::erase_if(covers, [&](const Cover& one) { return over.contains(one.right); }) == 0) return;
  if (std::ranges::none_of(covers, [&](const Cover& one) { return emergencies.contains(one.right); })) row.keywords = {};
  if (count_standing(row, Standing::gone) == covers.size()) {
    row.title = {};
    row.reports = {};
    row.copies = {};
  }
  // The others still say that a consent has ended, or that the record has.
  if (covers.empty() && !row.was_granted && !row.has_ended()) return step.erase(reader_rows, row.key);
  step.put(reader_rows, row.key, row);
}

// Another hospital than the author's gives its author no catalogue, so it is asked what became of each record, as one of an earlier
// release is (older_hospitals.h).
RightKey add_authorship_at(WriteSet& step, const Licence& author, const Identity& patient, const Identity& hospital) {
  Right right{{patient, hospital, author_right_id(patient, author.doctor)}, RightKind::authorship};
  right.is_used = true;
  if (hospital != author.hospital) {
    right.subject = hash({encode(author.hospital)});
    right.listing.is_older = true;
  }
  if (!step.get(reader_rights, right.key)) put_right(step, right);
  return right.key;
}

void note_ended_consent(WriteSet& step, Right right, Time now) {
  if (right.kind != RightKind::grant || !right.is_over(now) || std::exchange(right.is_pruned, true)) return;
  const std::pair where{right.key.patient, right.key.hospital};
  step.put(ended_consents, where, std::max(step.get(ended_consents, where).value_or(Time(0)), std::min(right.until, now)));
  put_right(step, right);
}

// Once all rights are over, a later one brings every record anew, and marking them all as new would say nothing.
void forget_look_without_rights(WriteSet& step, const Identity& patient, Time now) {
  const auto is_own_or_over = [&](const Right& one) { return one.kind == RightKind::authorship || one.is_over(now); };
  auto look = step.get(chart_looks, patient);
  if (look && std::exchange(look->had_records, false) && std::ranges::all_of(rights_of(step, patient), is_own_or_over))
    step.put(chart_looks, patient, *look);
}

}  // namespace

bool Row::is_released_by_deadline() const {
  return !hold.until && std::ranges::any_of(covers.items, [](const Cover& one) {
    return std::ranges::binary_search(one.outdated.items, CatalogueItem::released_by_deadline);
  });
}

void Row::take_state(ItemState stated) {
  const bool ends_further = stated == ItemState::erased || (stated == ItemState::withdrawn && state == ItemState::corrected);
  if (!has_ended() || ends_further) state = stated;
}

const Cover* Row::find(const RightId& right) const {
  const auto found = std::ranges::find(covers.items, right, &Cover::right);
  return found == covers.items.end() ? nullptr : &*found;
}

Cover& Row::cover(const RightId& right) {
  const auto found = std::ranges::find(covers.items, right, &Cover::right);
  return found == covers.items.end() ? covers.items.emplace_back(Cover{right}) : *found;
}

RightKey key_of(const Policy& policy) { return {policy.patient, policy.hospital, grant_right_id(policy.patient, policy_hash(policy))}; }

std::vector<Right> rights_of(const WriteSet& view, const std::optional<Identity>& patient) {
  std::vector<Right> all;
  view.for_each_under(reader_rights, patient ? encode(*patient) : Bytes(),
                      [&](const RightKey& /*key*/, Right right) { all.push_back(std::move(right)); });
  return all;
}

void put_right(WriteSet& step, const Right& right) {
  step.put(reader_rights, right.key, right);
  step.erase(rights_overview, Byte{0});
}

Time confirmed_at(const WriteSet& view, const Right& right) {
  return std::max(right.listing.as_of, right.is_settled() ? view.get(confirmed_stamps, right.key.hospital).value_or(Time(0)) : Time(0));
}

std::vector<Row> rows_beside(const WriteSet& view, const RightKey& right) {
  std::vector<Row> all;
  view.for_each_under(reader_rows, encode(std::pair(right.patient, right.hospital)),
                      [&](const RowKey& /*key*/, Row row) { all.push_back(std::move(row)); });
  return all;
}

Row row_at(const WriteSet& view, const RightKey& right, const RecordPlace& place, Time now) {
  const RowKey key{right.patient, right.hospital, place};
  return view.get(reader_rows, key).value_or(Row{key, now});
}

void put_row(WriteSet& step, Row row) {
  const Row before = step.get(reader_rows, row.key).value_or(Row{});
  const bool is_erased = row.state == ItemState::erased;
  if (is_erased) {
    row.title = {};
    row.keywords = {};
    row.copies = {};
  }
  if (before.key.patient == row.key.patient && encode(before) == encode(row)) return;
  if (is_erased && before.state != row.state) note_stale_copies(step, 1);
  if (count_standing(row, Standing::gone) > count_standing(before, Standing::gone)) note_stale_copies(step, 0);
  if (noticed_in(row) != noticed_in(before)) {
    row.change = count_change(step, row.key.patient);
  } else {
    count_change(step);
  }
  if (before.key.patient == row.key.patient) return step.put(reader_rows, row.key, row);  // Its id is indexed.
  store_row(step, row);
}

Progress progress_of(const WriteSet& view) { return view.get(reader_progress, Byte{0}).value_or(Progress{}); }

void note_stale_copies(WriteSet& step, std::uint64_t erased) {
  Progress progress = progress_of(step);
  progress.erased += erased;
  progress.has_stale_copies = true;
  step.put(reader_progress, Byte{0}, progress);
}

std::uint64_t count_change(WriteSet& step, const std::optional<Identity>& patient) {
  Progress progress = progress_of(step);
  ++progress.version;
  step.put(reader_progress, Byte{0}, progress);
  if (patient) step.put(chart_versions, *patient, progress.version);
  return progress.version;
}

void note_lost_periods(WriteSet& step, const Identity& hospital, const LostPeriods& periods) {
  if (step.get(hospital_losses, hospital) == periods) return;
  step.put(hospital_losses, hospital, periods);
  for (const Right& right : rights_of(step, std::nullopt)) {
    if (right.key.hospital == hospital) count_change(step, right.key.patient);
  }
}

void note_condition(WriteSet& step, const Identity& hospital, const HospitalCondition& condition) {
  if (step.get(hospital_conditions, hospital).value_or(HospitalCondition{}) == condition) return;
  step.put(hospital_conditions, hospital, condition);
  count_change(step);
}

void add_grant(WriteSet& step, const ReceivedGrant& grant) {
  const Policy& policy = grant.content.grant.policy;
  Right right{key_of(policy), RightKind::grant, policy_hash(policy), policy.not_before, policy.expires, {policy.id, policy.uses}};
  if (step.get(reader_rights, right.key)) return;
  const auto held = step.get(catalogue_grants, policy.id);
  if (held)
    right.grant = {policy.id, policy.uses, held->terms.topics, held->terms.team.has_value(), held->consent, {held->hospitals.items}};
  right.has_ended = step.get(doctor_grant_histories, policy.id).value_or(GrantHistory{}).end == GrantEnd::revoked;
  if (right.has_ended) count_revocation(step);
  right.listing.expects_records = true;
  const std::vector<RecordPlace>& chosen = held ? held->terms.chosen.items : policy.records.items;
  // The rows of many records would delay the first page, so they come with the catalogue.
  if (held && chosen.size() > first_page) {
    right.listing.waiting = chosen.size();
    right.listing.waits_for_urgent = true;
    count_change(step, policy.patient);
    return put_right(step, right);
  }
  put_right(step, right);
  for (std::size_t i = 0; i < chosen.size(); ++i) {
    Row row = row_at(step, right.key, chosen[i], grant.received);
    cover_if_chosen(row, right, chosen);
    if (!held && row.title.value.empty()) row.title.value = grant.content.titles.items.at(i).value;
    put_row(step, std::move(row));
  }
}

void cover_if_chosen(Row& row, const Right& grant, std::span<const RecordPlace> chosen) {
  const auto found = std::ranges::lower_bound(chosen, row.key.place);
  if (found == chosen.end() || *found != row.key.place) return;
  Cover& cover = row.cover(grant.key.id);
  cover.is_chosen = row.was_granted = true;
  if (grant.has_cost()) cover.position = static_cast<std::uint32_t>(found - chosen.begin());
}

RightKey add_authorship(WriteSet& step, const Licence& author, const Identity& patient) {
  return add_authorship_at(step, author, patient, author.hospital);
}

Row written_row(const WriteSet& view, const Identity& patient, const TransactionHash& htxm, const WrittenRecord& record) {
  Row row{{}, record.written, htxm, record.withdraws ? ItemState::withdrawal : ItemState::current, {}, record.written};
  row.title.value = record.title.value;
  for (auto next = record.replaces; next && row.earlier.items.size() < CatalogueItem::most_earlier;) {
    row.earlier.items.push_back(*next);
    next = view.get(written_records, {patient, *next}).value_or(WrittenRecord{}).replaces;
  }
  return row;
}

void add_written(WriteSet& step, const Licence& author, const Identity& patient, const TransactionHash& htxm, const WrittenRecord& record,
                 std::optional<ItemState> state) {
  const Identity& hospital = record.hospital(author.hospital);
  Right right = step.get(reader_rights, add_authorship_at(step, author, patient, hospital)).value();
  right.listing.expects_records = true;
  put_right(step, right);
  const Row known = row_at(step, right.key, record.place.value(), record.written);
  Row row = known.htxm == htxm ? known : written_row(step, patient, htxm, record);
  if (known.htxm != htxm && !record.withdraws) row.state = state;
  std::tie(row.key, row.covers, row.was_granted) = std::tie(known.key, known.covers, known.was_granted);
  row.cover(right.key.id);
  store_row(step, row);  // It is no news to its author.
  const auto replaced = record.replaces ? step.get(written_records, {patient, *record.replaces}) : std::nullopt;
  if (auto ended = replaced && replaced->place ? step.get(reader_rows, {patient, hospital, *replaced->place}) : std::nullopt) {
    ended->take_state(record.withdraws ? ItemState::withdrawn : ItemState::corrected);
    store_row(step, *ended);
  }
}

void note_read(WriteSet& step, const RightKey& key, std::span<const FetchedFile> files, std::span<const RecordPlace> missed, Time now) {
  constexpr std::size_t most_copies = 16;
  auto right = step.get(reader_rights, key);
  if (!right) return;
  right->is_used = right->is_used || !files.empty();
  for (const FetchedFile& file : files) {
    Row row = row_at(step, key, file.place, now);
    row.htxm = row.htxm.value_or(file.htxm);
    if (row.htxm != file.htxm) continue;
    if (file.on_chain) row.writer = file.on_chain->doctor;
    right->has_unverified = right->has_unverified || !file.is_final();
    Cover& cover = row.cover(key.id);
    cover.was_missed = false;
    if (cover.standing == Standing::omitted) cover.standing = Standing::listed;
    if (cover.standing == Standing::expected || cover.standing == Standing::lost) {
      cover.standing = Standing::expected;
      right->listing.expects_records = true;
    }
    std::vector<Copy>& copies = row.copies.items;
    std::erase_if(copies, [&](const Copy& one) { return one.right == key.id && one.file.file == file.file; });
    copies.insert(copies.begin(), {key.id, file});
    copies.resize(std::min(copies.size(), most_copies));
    put_row(step, std::move(row));
  }
  put_right(step, *right);
  for (const RecordPlace& place : missed) {
    Row row = row_at(step, key, place, now);
    if (row.find(key.id) == nullptr) continue;
    row.cover(key.id).was_missed = true;
    put_row(step, std::move(row));
  }
}

void end_right(WriteSet& step, const RightKey& key) {
  auto right = step.get(reader_rights, key);
  if (!right || right->has_ended) return;
  right->has_ended = true;
  put_right(step, *right);
  if (right->kind == RightKind::grant) {
    GrantHistory history = step.get(doctor_grant_histories, right->grant.id).value_or(GrantHistory{});
    history.end = GrantEnd::revoked;
    step.put(doctor_grant_histories, right->grant.id, history);
    count_revocation(step);
  }
  note_stale_copies(step, 0);
  count_change(step, key.patient);
}

void resume_grant(WriteSet& step, Right& right) {
  right.has_ended = right.is_pruned = false;
  GrantHistory history = step.get(doctor_grant_histories, right.grant.id).value_or(GrantHistory{});
  history.end.reset();
  step.put(doctor_grant_histories, right.grant.id, history);
  count_change(step, right.key.patient);
}

void prune(WriteSet& step, Time now) {
  std::map<RightKey, std::set<RightId>> over;  // by patient and hospital
  std::set<RightId> emergencies;
  for (const Right& right : rights_of(step, std::nullopt)) {
    if (right.kind == RightKind::emergency) emergencies.insert(right.key.id);
    if (right.is_over(now)) over[{right.key.patient, right.key.hospital}].insert(right.key.id);
    if (right.is_over(now)) step.put_bytes(doctor_table::stop_tags.id, encode(right.key), std::nullopt);
    note_ended_consent(step, right, now);
    if (right.until <= now) step.erase(reader_rights, right.key);
  }
  for (const auto& [where, ids] : over) {
    for (Row& row : rows_beside(step, where)) prune_row(step, std::move(row), ids, emergencies);
    forget_look_without_rights(step, where.patient, now);
  }
  Progress progress = progress_of(step);
  progress.has_stale_copies = false;
  progress.pruned = now;
  step.put(reader_progress, Byte{0}, progress);
  step.erase(rights_overview, Byte{0});
}

}  // namespace caduceus::roles::agent
