#include "client/doctor/records/case_lists.h"

#include <set>

#include "client/doctor/records/excerpt_client.h"
#include "client/doctor/records/stored_copies.h"
#include "client/doctor/session/readable_records.h"
#include "client/operation/chart_report.h"
#include "client/words/messages.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/records/case_excerpts.h"

namespace caduceus {
namespace {

// Says whether the hospital, or else a holder of its excerpt, has refused the right for this reason.
bool was_refused_as(const roles::WriteSet& view, const roles::agent::Right& right, Reject reason) {
  const auto refusal = right.listing.is_suspended ? roles::agent::excerpt_of(view, right.key).refusal : right.listing.refusal;
  return refusal && refusal->reason.value == name(reason);
}

std::optional<clinical::SourceReason> gap_of_refusal(const roles::WriteSet& view, const roles::agent::Right& right) {
  using clinical::SourceReason;
  if (was_refused_as(view, right, Reject::emergency_barred)) return SourceReason::emergency_barred;
  if (was_refused_as(view, right, Reject::patient_moved)) return SourceReason::old_card;
  if (!right.listing.is_suspended) return std::nullopt;
  return was_refused_as(view, right, Reject::patient_left) ? SourceReason::patient_left : SourceReason::emergency_ended;
}

struct HospitalGap {
  clinical::SourceReason reason = clinical::SourceReason::urgent_missing;
  Time as_of{};
  std::uint32_t left_out = 0;
};

// A hospital that fell silent after it had listed all of its records lacks only later ones, which the chart's coverage says.
std::optional<HospitalGap> outage_of(const roles::WriteSet& view, const roles::EmergencyCase& opened, const roles::agent::Right& right) {
  if (!roles::agent::needs_excerpt(right)) return std::nullopt;
  const roles::agent::CaseExcerpt excerpt = roles::agent::excerpt_of(view, right.key);
  if (right.listing.was_complete && (!excerpt.has_content || excerpt.given.items.empty())) return std::nullopt;
  if (excerpt.has_content) {
    const auto reason = excerpt.left_out > 0 ? clinical::SourceReason::excerpt_partial : clinical::SourceReason::excerpt_only;
    return HospitalGap{reason, excerpt.as_of, excerpt.left_out};
  }
  const bool is_succeeded = right.successor && opened.find(*right.successor) != nullptr;
  return is_succeeded || right.listing.is_shown ? std::nullopt : std::optional(HospitalGap{});
}

bool may_have_earlier_keys(const roles::CaseHospital& hospital, const roles::agent::Right& right,
                           std::span<const roles::agent::Right> all) {
  // The hospital's answer is newer than the index, but counts only if it has heard of every earlier name.
  const auto knows_more = [&](const roles::agent::Right& other) { return other.listing.settled_names > right.listing.settled_names; };
  const bool is_settled = right.listing.settled_names > 0 && std::ranges::none_of(all, knows_more);
  return hospital.has_unmoved() && !is_settled;
}

std::string listing_in_words(Language language, const std::string& hospital, Time as_of, std::optional<std::size_t> newer) {
  return say(language, newer ? "{0} listed its records at {1}. Newer than the emergency index: {2}."_t : "{0} listed its records at {1}."_t,
             {hospital, to_text(as_of), std::to_string(newer.value_or(0))});
}

// Returns the first reason for which a linked hospital's list does not count as its answer.
std::optional<HospitalGap> gap_at(const roles::WriteSet& view, const roles::EmergencyCase& opened, const roles::CaseHospital& hospital,
                                  const roles::agent::Right& right, std::span<const roles::agent::Right> all) {
  if (const auto reason = gap_of_refusal(view, right)) return HospitalGap{*reason};
  if (const auto outage = outage_of(view, opened, right)) return outage;
  if (may_have_earlier_keys(hospital, right, all)) return HospitalGap{clinical::SourceReason::earlier_keys};
  if (roles::agent::is_ended_by_new_keyslot(right, all)) return HospitalGap{clinical::SourceReason::emergency_ended};
  return std::nullopt;
}

std::vector<clinical::SourceReason> gaps_of_index(const roles::EmergencyCase& opened, std::span<const roles::agent::Right> rights) {
  const auto is_any = [&](roles::agent::IndexState state) { return std::ranges::count(rights, state, &roles::agent::Right::index) > 0; };
  std::vector<clinical::SourceReason> gaps;
  if (is_any(roles::agent::IndexState::awaited)) gaps.push_back(clinical::SourceReason::index_loading);
  if (opened.linked().empty() || is_any(roles::agent::IndexState::searched)) gaps.push_back(clinical::SourceReason::index_outdated);
  return gaps;
}

clinical::SourceReason lack_in_list(const roles::CaseHospital& hospital, std::uint32_t unlisted) {
  if (unlisted > 0) return clinical::SourceReason::not_given;
  return hospital.is_all ? clinical::SourceReason::none : clinical::SourceReason::too_many;
}

}  // namespace

Result<roles::EmergencyCase> case_named(const DoctorSession& session, const std::string& text) {
  std::vector<roles::EmergencyCase> all = roles::open_cases(session.step());
  std::vector<TransactionHash> known;
  known.reserve(all.size());
  for (const roles::EmergencyCase& one : all) known.push_back(one.htxu());
  const auto id = choose_id(text, known);
  if (!id) return failure(Message("emergency access {0}"_t, {one_line(text)}), Reject::request_unknown);
  return std::move(all[static_cast<std::size_t>(std::ranges::find(known, *id) - known.begin())]);
}

Result<std::vector<Message>> list_case(DoctorSession& session, roles::EmergencyCase& opened, const ListingOptions& options) {
  // The reads that follow must not wait behind a round that tries these.
  for (const Identity& hospital : options.unreachable)
    session.hospitals().silent().add(hospital, session.now(), SilentHosts::longest_pause);
  std::vector<roles::agent::Right> rights = roles::agent::rights_of_case(session.step(), opened);
  std::erase_if(rights, [&](const roles::agent::Right& right) {
    const roles::CaseHospital* const one = opened.find(right.key.hospital);
    return one != nullptr && !one->has_token();
  });
  TRY(const ListingOutcome outcome, list_rights(session, std::move(rights), options));
  opened = session.step().get(roles::doctor_cases, opened.htxu()).value();
  TRY_VOID(delete_barred_copies(session, opened));
  std::vector<Message> troubles;
  troubles.reserve(outcome.failures.size());
  for (const auto& [hospital, why] : outcome.failures) troubles.push_back(why);
  return troubles;
}

Result<void> refresh_case_excerpts(DoctorSession& session, const roles::EmergencyCase& opened) {
  std::vector<roles::agent::RightKey> keys;
  for (const roles::agent::Right& right : roles::agent::rights_of_case(session.step(), opened)) keys.push_back(right.key);
  TRY_VOID(refresh_excerpts(session, keys));
  return delete_barred_copies(session, opened);
}

Result<void> delete_barred_copies(DoctorSession& session, const roles::EmergencyCase& opened) {
  const auto is_barred = [&](const roles::agent::Right& one) { return was_refused_as(session.step(), one, Reject::emergency_barred); };
  const bool has_stale = roles::agent::progress_of(session.step()).has_stale_copies;
  return has_stale && std::ranges::any_of(roles::agent::rights_of_case(session.step(), opened), is_barred) ? tidy_copies(session)
                                                                                                           : Result<void>();
}

std::vector<CaseEntry> case_entries(const DoctorSession& session, const roles::EmergencyCase& opened) {
  const roles::WriteSet view = session.step();
  const roles::RightId right = roles::emergency_right_id(opened.patient, opened.htxu());
  const auto basis = roles::agent::chart_basis(view, session.self().hospital(), opened.patient, session.now());
  std::set<std::optional<TransactionHash>> corrections;
  for (const roles::agent::ReadableRow& one : basis.records) {
    if (one.row.corrected_by && !one.row.copies.items.empty()) corrections.insert(one.row.corrected_by);
  }
  std::vector<CaseEntry> all;
  for (const roles::agent::ReadableRow& one : basis.records) {
    const roles::agent::Row& row = one.row;
    const roles::agent::Cover* const cover = row.find(right);
    if (cover == nullptr) continue;
    auto record = roles::agent::case_record(view, {opened.patient, row.key.hospital, right}, row.htxm.value());
    if (!record) continue;
    const bool is_read = has_file(row.copies.items, &right);
    const bool is_here =
        is_read || has_file(row.copies.items) || (one.is_own && !written_copy(view, written_folder(session), *row.htxm).empty());
    // A record that its hospital has lost or left out may be refused, and must not hold up the first page.
    const auto order = cover->standing > roles::agent::Standing::listed ? roles::agent::LoadOrder{} : cover->order;
    all.push_back({*std::move(record), one.status(), order, is_here && !one.is_hidden, is_read && !one.is_hidden,
                   cover->was_missed || one.is_hidden, corrections.contains(row.htxm)});
  }
  std::ranges::stable_sort(all, {}, &CaseEntry::order);
  return all;
}

bool CaseEntry::is_for_summary() const {
  const auto& topics = entry.keywords.items;
  return corrects_copy || is_fhir.value_or(topics.size() != 1 || topics.front().value != "documents");
}

CaseStateName state_of_case(const roles::WriteSet& view, const roles::EmergencyCase& opened) {
  const std::vector<roles::agent::Right> rights = roles::agent::rights_of_case(view, opened);
  // A bar holds everywhere, also at a hospital that is down and has not said so.
  const auto is_barred = [&](const roles::agent::Right& one) { return was_refused_as(view, one, Reject::emergency_barred); };
  if (std::ranges::any_of(rights, is_barred)) return "reported";
  if (!rights.empty() && std::ranges::all_of(rights, &roles::agent::Right::has_ended)) return "ended";
  return "open";
}

std::vector<HospitalStanding> standings_of(const roles::WriteSet& view, const roles::EmergencyCase& opened, Language language,
                                           const Session* names) {
  std::vector<HospitalStanding> all;
  std::set<Identity> seen;
  using enum clinical::SourceReason;
  const clinical::Formatter format(language);
  const auto add = [&](const Identity& hospital, ListStateName state, clinical::SourceReason reason, Time as_of = {},
                       std::optional<std::size_t> newer = {}, std::uint32_t left_out = 0) {
    if (!seen.insert(hospital).second) return;
    const std::string name = names != nullptr ? names->display_name(hospital) : hospital.name.value;
    clinical::SourceFinding finding{reason, hospital.name.value, name};
    if (left_out > 0) finding.detail = std::to_string(left_out);
    if (as_of != Time(0)) finding.time = seconds_at(as_of);
    std::string text = reason != none ? sentence_of(format, finding) : listing_in_words(language, name, as_of, newer);
    all.push_back({hospital.name.value, state, as_of, std::move(finding), std::move(text)});
  };
  const std::vector<roles::agent::Right> rights = roles::agent::rights_of_case(view, opened);
  const std::span<const roles::CaseHospital> hospitals = opened.linked();
  for (const roles::CaseHospital& one : hospitals) {
    const auto right = view.get(roles::agent::reader_rights, roles::agent::key_of(opened, one.hospital)).value_or(roles::agent::Right{});
    if (const auto gap = gap_at(view, opened, one, right, rights))
      add(one.hospital, "no_answer", gap->reason, gap->as_of, {}, gap->left_out);
    const std::uint32_t unlisted = right.listing.unreadable;
    if (one.state == roles::ListState::answered)
      add(one.hospital, "answered", lack_in_list(one, unlisted), one.as_of, right.newer, unlisted);
    if (one.state == roles::ListState::older_release) add(one.hospital, "older_release", not_listed);
    add(one.hospital, "no_answer", not_listed);
  }
  for (const roles::agent::Right& right : rights) add(right.key.hospital, "not_asked", not_listed);
  if (const auto keys = view.get(roles::agent::case_keys, roles::agent::right_id_of(opened))) {
    for (const Identity& added : keys->unreadable.items) add(added, "not_asked", added_later);
  }
  for (const clinical::SourceReason gap : gaps_of_index(opened, rights))
    all.push_back({"", "not_asked", {}, {gap}, sentence_of(format, {gap})});
  return all;
}

}  // namespace caduceus
