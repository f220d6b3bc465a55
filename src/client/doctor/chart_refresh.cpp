#include "client/doctor/chart_refresh.h"

#include "client/doctor/care_team.h"
#include "client/doctor/catalogue_client.h"
#include "client/doctor/doctor_renewals.h"
#include "client/doctor/employment.h"
#include "client/doctor/grant_givers.h"
#include "client/doctor/stored_copies.h"
#include "core/roles/doctor/catalogue_grants.h"
#include "core/roles/doctor/doctor_rights.h"

namespace caduceus {
namespace {

class ChartRefresh {
 public:
  using Right = roles::agent::Right;

  ChartRefresh(DoctorSession& session, std::vector<std::string>& troubles) : session_(session), troubles_(troubles) {
    // An emergency would have to wait behind each attempt to reach a hospital that hangs.
    constexpr std::uint64_t pause_after_silence = 120'000;  // ms
    for (const auto& [hospital, since] : session.silent_since) {
      if (distance(since, session.now()) < pause_after_silence) options_.unreachable.insert(hospital);
    }
  }

  Result<void> one(const Identity& patient, RefreshDepth depth) {
    // A failure shows as the expired licence.
    if (session_.self().licence.licence.expires <= session_.now()) static_cast<void>(take_renewals(session_));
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
    must_tidy_ = is_thorough;
    std::vector<Identity> open = session_.open_charts.within(stays_open, session_.now());
    roles::WriteSet step = session_.step();
    std::set<roles::agent::RightKey> authored;
    for (const Identity& patient : open) authored.insert(roles::agent::add_authorship(step, session_.self().licence.licence, patient));
    if (!step.writes().empty()) TRY_VOID(session_.write(step));
    std::vector<Right> rights = roles::agent::rights_of(session_.step(), std::nullopt);
    std::erase_if(rights, [&](const Right& right) { return !is_thorough && is_listed_seldom(right) && !authored.contains(right.key); });
    // Showing a team's grant is logged as a look. One that has brought copies is shown anyway, to learn of its end.
    std::erase_if(rights, [&](const Right& right) {
      return right.grant.is_team && !right.listing.is_shown && !right.is_used && std::ranges::count(open, right.key.patient) == 0;
    });
    std::erase_if(open, [&](const Identity& patient) { return !is_team_patient(patient); });
    TRY_VOID(list(std::move(rights), open));
    std::set<Identity> changed;
    for (const Right& right : roles::agent::rights_of(session_.step(), std::nullopt)) {
      if (right.has_news && right.listing.contact != roles::agent::Contact::failed) changed.insert(right.key.patient);
    }
    for (const Identity& patient : changed) TRY_VOID(update_copies(patient, false));
    if (is_thorough) TRY_VOID(verify_stored_copies(session_));
    return ask_grant_givers(session_);
  }

 private:
  static constexpr std::uint64_t stays_open = 600'000;  // ms after a chart was last opened

  // Showing a grant that the hospital does not accept costs it a pairing each time.
  static bool is_listed_seldom(const Right& right) {
    const auto& refusal = right.listing.refusal;
    return right.kind == roles::agent::RightKind::authorship || (refusal && refusal->reason.value == name(Reject::grant_forged));
  }

  // A record that did not arrive is asked for once at each opening, if that spends no use.
  static void retry_missed(roles::WriteSet& step, const Identity& patient) {
    for (const Right& right : roles::agent::rights_of(step, patient)) {
      if (right.kind == roles::agent::RightKind::emergency) continue;
      for (roles::agent::Row& row : roles::agent::rows_beside(step, right.key)) {
        roles::agent::Cover& cover = row.cover(right.key.id);
        if (!cover.run && std::exchange(cover.was_missed, false)) roles::agent::put_row(step, std::move(row));
      }
    }
  }

  [[nodiscard]] bool is_team_patient(const Identity& patient) const {
    return session_.step().get(roles::care_team_patients, patient).has_value();
  }

  // A doctor who runs only commands has no round that would collect a new grant. Returns whether there was mail.
  Result<bool> collect_if_any(const RecordsClient::Call& peeked) {
    const auto* const mail = peeked.answer<roles::MailList>();
    if (mail == nullptr || mail->envelopes.items.empty()) return false;
    if (const auto collected = session_.collect(); !collected) troubles_.push_back(session_.say(collected.error()));
    roles::WriteSet step = session_.step();
    roles::agent::count_change(step);
    TRY_VOID(session_.write(step));
    return true;
  }

  // Asks for new grants of the `open` patients in the same round trip.
  Result<void> list(std::vector<Right> rights, std::vector<Identity> open) {
    const Identity& home = session_.self().hospital();
    const bool is_home_there = !options_.unreachable.contains(home);
    if (!is_home_there) open.clear();
    std::vector<RecordsClient::Call> calls;
    calls.reserve(open.size() + 1);
    for (const Identity& patient : open) calls.push_back(ask_team_grants(session_, patient));
    if (options_.is_background && is_home_there) calls.push_back(ask_team_patients(session_));
    const bool peeks = !options_.is_background && !open.empty();
    if (peeks) calls.push_back({home, roles::Collect{}});
    ListingOptions first = options_;
    first.beside = calls;
    TRY(ListingOutcome outcome, list_rights(session_, std::move(rights), first));
    TRY(const bool had_mail, peeks ? collect_if_any(calls.back()) : Result<bool>(false));
    std::vector<Right> added;
    for (std::size_t i = 0; i < open.size(); ++i) {
      const auto is_new = take_team_grants(session_, open[i], std::move(calls[i]));
      if (!is_new) outcome.failures.try_emplace(home, is_new.error());
      if (!is_new.value_or(false) && !had_mail) continue;
      std::ranges::copy_if(roles::agent::rights_of(session_.step(), open[i]), std::back_inserter(added),
                           [](const Right& right) { return right.listing.contact == roles::agent::Contact::none; });
    }
    // The round reports a hospital that does not give the doctor's mail.
    if (options_.is_background && is_home_there) static_cast<void>(take_team_patients(session_, std::move(calls.back())));
    if (!added.empty()) session_.directory().keep_current(session_.hospitals(), session_.chains().sup(), home);
    TRY(ListingOutcome further, list_rights(session_, std::move(added), options_));
    outcome.failures.merge(further.failures);
    outcome.add_troubles(session_, troubles_);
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
      const bool is_open = one.fetched && !(one.fetched->on_chain && one.fetched->on_chain->is_final);
      if (is_open && !one.source.is_unconfirmed && one.since + final_within < session_.now()) due.insert({one.patient, one.hospital});
    }
    for (const roles::agent::RightKey& where : due) TRY_VOID(verify_copies(session_, where));
    return {};
  }

  Result<void> update_copies(const Identity& patient, bool with_documents) {
    using roles::agent::FetchCost;
    const FetchCost most = session_.open_charts.is_within(patient, stays_open, session_.now()) ? FetchCost::look : FetchCost::none;
    std::set<roles::agent::RightKey> silent;
    for (const Right& right : roles::agent::rights_of(session_.step(), patient)) {
      if (right.listing.contact == roles::agent::Contact::failed) silent.insert(right.key);
    }
    std::vector<ReadableRecord> wanted = readable_records(session_, patient);
    if (!options_.is_background && silent.empty()) TRY_VOID(verify_overdue(wanted));
    std::erase_if(wanted, [&](const ReadableRecord& one) {
      return !one.is_fetchable(most) || silent.contains(one.fetch_by->right) || !(one.is_fhir || with_documents);
    });
    const FetchedCopies fetched = fetch_copies(session_, wanted);
    std::set<std::string> reasons;
    for (const auto& [id, missing] : fetched.missing) {
      if (reasons.insert(missing.why).second) troubles_.push_back(missing.why);
    }
    roles::WriteSet step = session_.step();
    for (Right& right : roles::agent::rights_of(step, patient)) {
      if (!right.has_news) continue;
      TRY_VOID(remove_erased_written(session_, right.key));
      right.has_news = silent.contains(right.key) || fetched.postponed.contains(right.key);
      step.put(roles::agent::reader_rights, right.key, right);
    }
    return step.writes().empty() ? Result<void>() : session_.write(step);
  }

  DoctorSession& session_;
  std::vector<std::string>& troubles_;
  ListingOptions options_;
  bool must_tidy_ = false;
};

}  // namespace

void refresh_chart(DoctorSession& session, const Identity& patient, std::vector<std::string>& troubles, RefreshDepth depth) {
  if (const auto done = ChartRefresh(session, troubles).one(patient, depth); !done) troubles.push_back(session.say(done.error()));
}

void refresh_all(DoctorSession& session, std::vector<std::string>& troubles) {
  if (const auto done = ChartRefresh(session, troubles).all(false); !done) troubles.push_back(session.say(done.error()));
}

void refresh_thoroughly(DoctorSession& session, std::vector<std::string>& troubles) {
  if (const auto done = ChartRefresh(session, troubles).all(true); !done) troubles.push_back(session.say(done.error()));
}

}  // namespace caduceus
