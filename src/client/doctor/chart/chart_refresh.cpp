#include "client/doctor/chart/chart_refresh.h"

#include "client/doctor/chart/grant_givers.h"
#include "client/doctor/delivery/hospital_renewals.h"
#include "client/doctor/patients/care_team.h"
#include "client/doctor/records/case_upkeep.h"
#include "client/doctor/records/catalogue_client.h"
#include "client/doctor/records/stored_copies.h"
#include "client/doctor/session/employment.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/doctor_rights.h"
#include "core/roles/doctor/records/rights_overview.h"

namespace caduceus {
namespace {

class ChartRefresh {
 public:
  using Right = roles::agent::Right;
  using RightKey = roles::agent::RightKey;
  using Extent = roles::agent::Extent;

  ChartRefresh(DoctorSession& session, std::vector<Message>& troubles, Extent extent)
      : session_(session), troubles_(troubles), options_{.extent = extent} {
    spare_silent_hospitals();
  }

  [[nodiscard]] const PageProgress& progress() const { return progress_; }

  Result<void> one(const Identity& patient, RefreshDepth depth) {
    // A failure shows as the expired licence.
    if (session_.self().licence.licence.expires <= session_.now()) static_cast<void>(take_renewals(session_));
    // A page must not wait for this, and the next round does it.
    if (options_.extent == Extent::everything) TRY_VOID(tend_cases(session_, patient));
    if (depth == RefreshDepth::rights) return list(roles::agent::rights_of(session_.step(), patient), {});
    roles::WriteSet step = session_.step();
    roles::agent::add_authorship(step, session_.self().licence.licence, patient);
    if (depth == RefreshDepth::documents || !session_.open_charts.is_within(patient, stays_open, session_.now()))
      retry_missed(step, patient);
    if (!step.writes().empty()) TRY_VOID(session_.write(step));
    session_.open_charts.note(patient, session_.now());
    TRY_VOID(list(roles::agent::rights_of(session_.step(), patient), {patient}));
    return update_copies(patient, depth == RefreshDepth::documents);
  }

  Result<void> all(bool is_thorough) {
    options_.is_background = true;
    TRY_VOID(tend_cases(session_, std::nullopt));
    std::vector<Identity> open = session_.open_charts.within(stays_open, session_.now());
    roles::WriteSet step = session_.step();
    for (const Identity& patient : open) {
      roles::agent::add_authorship(step, session_.self().licence.licence, patient);
      for (const Right& right : roles::agent::rights_of(step, patient)) concerned_.insert(right.key);
    }
    const roles::agent::RightsOverview overview = roles::agent::overview_of(step, session_.now());
    if (!step.writes().empty()) TRY_VOID(session_.write(step));
    must_tidy_ = is_thorough && (overview.has_expired || is_tidying_due(session_));
    concerned_.insert(overview.due.items.begin(), overview.due.items.end());
    if (is_thorough) concerned_.insert(overview.due_seldom.items.begin(), overview.due_seldom.items.end());
    for (const auto& [hospital, some] : overview.stamps.items) stamps_.emplace(hospital, some.items);
    std::vector<Right> rights = concerned_rights();
    std::erase_if(rights, [&](const Right& right) { return right.is_settled() || (!is_thorough && is_refused_as_forged(right)); });
    std::erase_if(open, [&](const Identity& patient) { return !is_team_patient(patient); });
    add_unconfirmed_teams(rights, open);
    TRY_VOID(list(std::move(rights), open));
    return finish_round(is_thorough);
  }

 private:
  static constexpr std::uint64_t stays_open = 600'000;  // ms after a chart was last opened

  // Holds one hospital's part of a chart.
  struct Share {
    std::vector<ReadableRecord> wanted{};
    std::uint64_t loaded = 0;
    std::uint64_t coming = 0;
  };

  // An emergency would have to wait behind each attempt to reach a hospital that hangs.
  void spare_silent_hospitals() { options_.unreachable.merge(session_.hospitals().silent().at(session_.now())); }

  void spare_late_hospitals(std::vector<Right> rights) {
    if (options_.extent != Extent::page) return;
    std::erase_if(rights, [&](const Right& one) {
      return options_.unreachable.contains(one.key.hospital) ||
             (options_.is_background && one.listing.contact != roles::agent::Contact::none);
    });
    std::set<Identity> late = late_hospitals(session_, rights);
    progress_.has_more = !late.empty();
    options_.unreachable.merge(late);
    // A round must not use up the seconds for which the doctor's first page leaves a hospital out.
    if (options_.is_background && !rights.empty()) session_.late_since.clear();
  }

  [[nodiscard]] std::vector<Right> concerned_rights() const {
    std::vector<Right> rights;
    for (const RightKey& key : concerned_) {
      if (auto right = session_.step().get(roles::agent::reader_rights, key)) rights.push_back(*std::move(right));
    }
    return rights;
  }

  Result<void> finish_round(bool is_thorough) {
    std::set<Identity> changed;
    std::set<RightKey> unverified;
    for (const Right& right : concerned_rights()) {
      if (right.listing.contact == roles::agent::Contact::failed) continue;
      if (right.has_news) changed.insert(right.key.patient);
      if (is_thorough && right.has_unverified) unverified.insert({right.key.patient, right.key.hospital});
    }
    for (const Identity& patient : changed) {
      if (options_.extent == Extent::page && fetched_ >= roles::agent::largest_page) break;  // The next round goes on.
      TRY_VOID(update_copies(patient, false));
    }
    for (const RightKey& where : unverified) TRY_VOID(verify_copies(session_, where));
    return ask_grant_givers(session_, concerned_rights(), options_.extent);
  }

  // A hospital that has sent no stamps has confirmed no right.
  [[nodiscard]] std::vector<Right> changed_rights(const ListingOutcome& outcome) const {
    std::vector<Right> all;
    for (const auto& [hospital, known] : stamps_) {
      std::span<const roles::CatalogueStamp> stated;
      if (outcome.stamps.contains(hospital)) stated = outcome.stamps.at(hospital);
      if (!std::ranges::includes(stated, known))
        std::ranges::move(roles::agent::changed_rights(session_.step(), hospital, stated, session_.now()), std::back_inserter(all));
    }
    return all;
  }

  // REQUIRES: the changed rights have been listed.
  Result<void> note_confirmed(const ListingOutcome& outcome, Time asked) {
    constexpr std::uint64_t stored_every = 60'000;  // ms
    roles::WriteSet step = session_.step();
    for (const auto& [hospital, stamps] : outcome.stamps) {
      if (distance(step.get(roles::agent::confirmed_stamps, hospital).value_or(Time(0)), asked) >= stored_every)
        step.put(roles::agent::confirmed_stamps, hospital, asked);
    }
    return step.writes().empty() ? Result<void>() : session_.write(step);
  }

  // A record that did not arrive is asked for once at each opening, if that spends no use.
  static void retry_missed(roles::WriteSet& step, const Identity& patient) {
    for (const Right& right : roles::agent::rights_of(step, patient)) {
      if (right.kind == roles::agent::RightKind::emergency) continue;
      for (roles::agent::Row& row : roles::agent::rows_beside(step, right.key)) {
        roles::agent::Cover& cover = row.cover(right.key.id);
        if (!cover.position && std::exchange(cover.was_missed, false)) roles::agent::put_row(step, std::move(row));
      }
    }
  }

  [[nodiscard]] bool is_team_patient(const Identity& patient) const {
    return session_.step().get(roles::care_team_patients, patient).has_value();
  }

  // While the storing hospital is down, only the team's own can say that a patient who has left its list has revoked.
  void add_unconfirmed_teams(std::span<const Right> rights, std::vector<Identity>& patients) const {
    constexpr std::size_t most = 64;  // A hospital reads no more from a caller who has about twice as many unanswered.
    for (const Right& right : rights) {
      const Identity& patient = right.key.patient;
      if (!right.grant.is_team || right.listing.contact != roles::agent::Contact::failed || !right.is_in_force(session_.now())) continue;
      if (patients.size() < most && !is_team_patient(patient) && std::ranges::count(patients, patient) == 0) patients.push_back(patient);
    }
  }

  // A doctor who runs only commands has no round that would collect a new grant, or the revocation of one whose hospital is down.
  // Returns whether there was mail.
  Result<bool> collect_if_any(const roles::MailList* peeked, bool has_outage) {
    const bool may_have_mail = peeked != nullptr ? !peeked->envelopes.items.empty() : has_outage && !progress_.has_more;
    if (options_.is_background || !may_have_mail) return false;
    const auto collected = session_.collect(Polling::never);
    if (!collected && peeked != nullptr) troubles_.push_back(collected.error());
    if (peeked == nullptr && (!collected || collected->letters == 0)) return false;
    roles::WriteSet step = session_.step();
    roles::agent::count_change(step);
    TRY_VOID(session_.write(step));
    return true;
  }

  // Asks for new grants of the `open` patients in the same round trip.
  Result<void> list(std::vector<Right> rights, std::vector<Identity> open) {
    spare_late_hospitals(rights);
    const Identity& home = session_.self().hospital();
    const bool is_home_there = !options_.unreachable.contains(home);
    std::vector<RecordsClient::Call> calls;
    calls.reserve(open.size() + 1);
    const std::size_t team_calls = is_home_there ? open.size() : 0;
    for (std::size_t i = 0; i < team_calls; ++i) calls.push_back(ask_team_grants(session_, open[i]));
    if (options_.is_background && is_home_there) calls.push_back(ask_team_patients(session_));
    const bool peeks = !options_.is_background && team_calls > 0;
    if (peeks) calls.push_back({home, roles::Collect{}});
    ListingOptions first = options_;
    first.beside = calls;
    for (const auto& [hospital, known] : stamps_) first.stamps_from.insert(hospital);
    const Time asked = session_.now();
    TRY(ListingOutcome outcome, list_rights(session_, std::move(rights), first));
    const auto* const peeked = peeks ? calls.back().answer<roles::MailList>() : nullptr;
    TRY(const bool had_mail, collect_if_any(peeked, !open.empty() || !outcome.failures.empty()));
    std::vector<Right> added;
    for (std::size_t i = 0; i < open.size(); ++i) {
      const auto is_new = i < team_calls ? take_team_grants(session_, open[i], std::move(calls[i])) : Result<bool>(false);
      if (!is_new) outcome.failures.try_emplace(home, is_new.error());
      if (!is_new.value_or(false) && !had_mail) continue;
      std::ranges::copy_if(roles::agent::rights_of(session_.step(), open[i]), std::back_inserter(added),
                           [](const Right& right) { return right.listing.contact == roles::agent::Contact::none; });
    }
    // The round reports a hospital that does not give the doctor's mail.
    if (options_.is_background && is_home_there) static_cast<void>(take_team_patients(session_, std::move(calls.back())));
    if (!added.empty() && session_.hospitals().is_reached(home))
      session_.directory().keep_current(session_.hospitals(), session_.chains().sup(), home);
    std::ranges::move(changed_rights(outcome), std::back_inserter(added));
    for (const Right& right : added) concerned_.insert(right.key);
    spare_silent_hospitals();
    TRY(ListingOutcome further, list_rights(session_, std::move(added), options_));
    TRY_VOID(note_confirmed(outcome, asked));
    outcome.failures.merge(further.failures);
    outcome.add_troubles(troubles_);
    return apply_endings(outcome.answered.contains(home));
  }

  // The doctor's own hospital gives no catalogue to somebody whom it has dismissed, so SUP need not be asked then.
  Result<void> apply_endings(bool is_confirmed) {
    roles::WriteSet step = session_.step();
    const bool has_stale = must_tidy_ || roles::agent::progress_of(step).has_stale_copies;
    if (is_confirmed && !has_stale && !step.get(roles::known_dismissal, Byte{0})) return {};
    // SUP's answer is refused as too old by a clock that has jumped ahead, and then nothing is deleted.
    const Result<bool> is_dismissed = ask_dismissal(session_.chains().sup(), session_.self().licence.licence);
    if (!is_dismissed) return {};
    roles::note_dismissal(step, *is_dismissed);
    if (step.writes().empty() && !has_stale) return {};
    if (!step.writes().empty()) TRY_VOID(session_.write(step));
    return tidy_copies(session_);
  }

  // A doctor who runs only commands has no rounds that would do this.
  Result<void> verify_overdue(std::span<const ReadableRecord> records) {
    constexpr std::uint64_t final_within = 600'000;  // ms
    std::set<roles::agent::RightKey> due;
    for (const ReadableRecord& one : records) {
      const bool is_open = one.fetched && !one.fetched->is_final();
      if (is_open && !one.source.is_unconfirmed && one.since + final_within < session_.now()) due.insert({one.patient, one.hospital});
    }
    for (const roles::agent::RightKey& where : due) TRY_VOID(verify_copies(session_, where));
    return {};
  }

  // An emergency may have to wait for a page, and documents can be large.
  static void keep_short_page(Share& share) {
    constexpr std::uint64_t full = 32U << 20U;  // bytes; a page ends with the record that reaches this
    roles::agent::keep_next_page(share.wanted, share.loaded);
    auto end = share.wanted.begin();
    for (std::uint64_t bytes = 0; end != share.wanted.end() && bytes < full; ++end) bytes += end->size;
    share.wanted.erase(end, share.wanted.end());
  }

  // Fetches the wanted records of one hospital, or their next page. Returns the rights that have more to bring.
  std::set<RightKey> fetch_share(Share share) {
    const std::uint64_t wanted = share.wanted.size();
    std::set<RightKey> suppliers;
    for (const ReadableRecord& one : share.wanted) suppliers.insert(one.fetch_by->right);
    if (options_.extent == Extent::page) keep_short_page(share);
    const FetchedCopies fetched = fetch_copies(session_, share.wanted);
    std::set<std::string> reasons;
    for (const auto& [id, missing] : fetched.missing) {
      if (reasons.insert(missing.why.message).second) troubles_.push_back(missing.why);
    }
    const std::uint64_t asked = share.wanted.size(), arrived = asked - fetched.missing.size();
    fetched_ += arrived;
    progress_.add(share.loaded, wanted + share.coming, asked, arrived);
    return wanted > asked && arrived > 0 ? suppliers : fetched.postponed;
  }

  Result<void> update_copies(const Identity& patient, bool with_documents) {
    using roles::agent::FetchCost;
    const FetchCost most = session_.open_charts.is_within(patient, stays_open, session_.now()) ? FetchCost::look : FetchCost::none;
    std::set<RightKey> unfinished;
    std::map<Identity, Share> shares;
    for (const Right& right : roles::agent::rights_of(session_.step(), patient)) {
      if (right.listing.contact == roles::agent::Contact::failed) unfinished.insert(right.key);
      std::uint64_t& coming = shares[right.key.hospital].coming;
      if (!right.has_cost() && right.is_in_force(session_.now())) coming = std::max(coming, right.listing.coming());
    }
    std::vector<ReadableRecord> records = readable_records(session_, patient);
    if (!options_.is_background && unfinished.empty()) TRY_VOID(verify_overdue(records));
    // The correction of a record that the doctor has is always wanted, even if it is a letter.
    std::set<std::optional<TransactionHash>> corrections;
    for (const ReadableRecord& one : records) {
      if (one.corrected_by && !one.file.empty()) corrections.insert(one.corrected_by);
    }
    for (ReadableRecord& one : std::exchange(records, {})) {
      const bool is_wanted = one.is_fhir || with_documents || corrections.contains(one.htxm);
      Share& share = shares[one.hospital];
      if (!one.file.empty()) ++share.loaded;
      if (one.is_fetchable(most) && !unfinished.contains(one.fetch_by->right) && is_wanted) share.wanted.push_back(std::move(one));
    }
    for (auto& [hospital, share] : shares) unfinished.merge(fetch_share(std::move(share)));
    roles::WriteSet step = session_.step();
    for (Right& right : roles::agent::rights_of(step, patient)) {
      if (!right.has_news) continue;
      TRY_VOID(remove_erased_written(session_, right.key));
      right.has_news = unfinished.contains(right.key);
      roles::agent::put_right(step, right);
    }
    return step.writes().empty() ? Result<void>() : session_.write(step);
  }

  DoctorSession& session_;
  std::vector<Message>& troubles_;
  ListingOptions options_;
  std::set<RightKey> concerned_;  // a round reads no other right
  std::map<Identity, std::vector<roles::CatalogueStamp>> stamps_;
  PageProgress progress_;
  std::uint64_t fetched_ = 0;
  bool must_tidy_ = false;
};

}  // namespace

void refresh_chart(DoctorSession& session, const Identity& patient, std::vector<Message>& troubles, RefreshDepth depth) {
  if (const auto done = ChartRefresh(session, troubles, roles::agent::Extent::everything).one(patient, depth); !done)
    troubles.push_back(done.error());
}

void refresh_to_show(DoctorSession& session, const Identity& patient, std::vector<Message>& troubles) {
  using roles::agent::RightKind;
  std::set<RightKind> kinds;
  for (const roles::agent::Right& right : roles::agent::rights_of(session.step(), patient)) {
    if (right.is_in_force(session.now())) kinds.insert(right.kind);
  }
  // The refresh reports a hospital that does not answer.
  if (kinds.contains(RightKind::grant) && !kinds.contains(RightKind::emergency)) static_cast<void>(session.collect());
  refresh_chart(session, patient, troubles);
}

PageProgress refresh_page(DoctorSession& session, const Identity& patient, std::vector<Message>& troubles, RefreshDepth depth) {
  ChartRefresh refresh(session, troubles, roles::agent::Extent::page);
  const auto done = refresh.one(patient, depth);
  if (!done) troubles.push_back(done.error());
  return done ? refresh.progress() : PageProgress{};
}

void refresh_all(DoctorSession& session, std::vector<Message>& troubles, roles::agent::Extent extent) {
  if (const auto done = ChartRefresh(session, troubles, extent).all(false); !done) troubles.push_back(done.error());
}

void refresh_thoroughly(DoctorSession& session, std::vector<Message>& troubles, roles::agent::Extent extent) {
  if (const auto done = ChartRefresh(session, troubles, extent).all(true); !done) troubles.push_back(done.error());
}

}  // namespace caduceus
