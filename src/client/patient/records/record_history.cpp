#include "client/patient/records/record_history.h"

#include "client/patient/records/access_logs.h"
#include "client/patient/records/error_reports.h"
#include "client/patient/records/hospital_linking.h"
#include "client/patient/records/kept_card_details.h"
#include "client/patient/records/opaque_logs.h"
#include "client/patient/records/record_pages.h"
#include "core/roles/patient/audit/patient_access_list.h"
#include "core/roles/patient/patient_devices.h"
#include "core/roles/patient/records/late_records.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

// Asks for the letters that a page shows to be missing, for as long as that brings any. Returns whether all have come.
Result<bool> fetch_missed(Wallet& wallet, const Identity& hospital, const roles::History& page, Synced& synced) {
  bool is_reversed = false;
  for (std::size_t before = SIZE_MAX;;) {
    std::vector<TransactionHash> missed = pat::missed_records(wallet.step(), hospital, page);
    if (missed.empty() || (missed.size() >= before && is_reversed)) return missed.empty();
    // A record that the hospital cannot read holds up those after it in a request.
    is_reversed = missed.size() >= before;
    if (is_reversed) std::ranges::reverse(missed);
    before = missed.size();
    for (std::span rest = missed; !rest.empty(); rest = rest.subspan(std::min(rest.size(), roles::AskLetters::most))) {
      const auto some = rest.first(std::min(rest.size(), roles::AskLetters::most));
      TRY(const roles::MailList mail, wallet.hospitals().ask(hospital, roles::AskLetters{{{some.begin(), some.end()}}}));
      TRY_VOID(take_letters(wallet, mail.envelopes.items, synced));
      if (missed.size() > roles::AskLetters::most) wallet.tell(Message("{0} messages read so far"_t, {std::to_string(synced.records)}));
    }
  }
}

// Links anew to a hospital that was restored from a backup of before the link. Records that had come from a replaced name
// wait there for that, and no emergency finds them meanwhile.
Result<roles::History> ask_history(Wallet& wallet, const Identity& hospital, roles::AskHistory& ask, bool may_link) {
  TRY(roles::RecordResponse response, wallet.hospitals().exchange(hospital, ask));
  if (auto* const page = std::get_if<roles::History>(&response)) return std::move(*page);
  const auto* const refusal = std::get_if<Refusal>(&response);
  if (refusal == nullptr || refusal->reason.value != name(Reject::visit_unknown) || !may_link)
    return RecordsClient::unexpected(hospital, response);
  TRY_VOID(visit_hospital(wallet, hospital));
  return wallet.hospitals().ask(hospital, ask = {});
}

// A hospital that refuses is asked again in the next comparison. If it has fallen silent, the rest of this comparison reports that.
Result<void> fetch_erased_records(Wallet& wallet, const Identity& hospital) {
  const auto listed = wallet.hospitals().ask(hospital, roles::AskErased{});
  if (!listed) return {};
  roles::WriteSet step = wallet.step();
  pat::take_erased_records(step, hospital, *listed);
  return step.writes().empty() ? Result<void>() : wallet.commit(step);
}

// Returns how many entries the hospital's access log has of the patient.
Result<std::uint64_t> compare_with(Wallet& wallet, const Identity& hospital, Synced& synced) {
  wallet.hospitals().bind_key(hospital, wallet.self().ppub, wallet.self().keys.signing, wallet.rng());
  bool has_all = true, is_first = true, has_started_over = false;
  for (roles::AskHistory ask = pat::overlapping_ask(wallet.step(), hospital);;) {
    TRY(const roles::History page, ask_history(wallet, hospital, ask, std::exchange(is_first, false)));
    if (pat::may_have_erasures(wallet.step(), hospital, page)) TRY_VOID(fetch_erased_records(wallet, hospital));
    TRY(const bool has_page, fetch_missed(wallet, hospital, page, synced));
    has_all = has_all && has_page;
    roles::WriteSet step = wallet.step();
    if (pat::note_losses(step, hospital, ask, page) && !std::exchange(has_started_over, true)) {
      TRY_VOID(wallet.commit(step));
      ask = {};
      continue;
    }
    pat::take_history(step, hospital, ask, page, wall_clock());
    if (page.is_all) {
      pat::match_resent(step, hospital, wall_clock());
      step.erase(pat::record_queues, hospital);
    }
    TRY_VOID(wallet.commit(step));
    if (page.is_all) {
      repeat_card_details(wallet, hospital);
      TRY_VOID(tell_exclusions(wallet, hospital));
      TRY_VOID(fetch_error_reports(wallet, hospital, synced));
      if (!has_all) return failure("the hospital could not read some of them; the next sync tries again"_t);
      return page.accesses;
    }
    // A page that brought nothing at all may be the first of endless ones that a hospital makes up.
    const bool is_barren = pat::missed_records(wallet.step(), hospital, page).size() >= page.records.items.size();
    if (is_barren || ask.after >= page.records.items.back().place)
      return failure("the hospital could not read some of them; the next sync tries again"_t);
    ask.after = page.records.items.back().place;
  }
}

// Does the same, and reports a failure as a trouble. `reached` is the outcome of RecordsClient::reach().
std::optional<std::uint64_t> try_comparing(Wallet& wallet, const Identity& hospital, const Result<void>& reached, Synced& synced) {
  const auto accesses = reached ? compare_with(wallet, hospital, synced) : tl::unexpected(reached.error());
  if (accesses) return *accesses;
  synced.troubles.push_back(Message("newer records of {0} may be missing: {1}"_t, {short_name(hospital), accesses.error()}));
  return std::nullopt;
}

// Loads pages, and says whether more are left for the next round. The history brings what a failed page did not, unless the
// hospital has stopped answering, which `reached` then says.
bool pauses_loading(Wallet& wallet, const Identity& hospital, std::optional<std::uint64_t> pages, Result<void>& reached, Synced& synced) {
  if (!reached) return false;
  const auto loaded = load_pages(wallet, hospital, pages.value_or(UINT64_MAX), synced);
  if (!loaded && !wallet.hospitals().is_reached(hospital)) reached = tl::unexpected(loaded.error());
  if (!loaded || !pat::queue_at(wallet.step(), hospital).is_loading()) return false;
  static_cast<void>(tell_exclusions(wallet, hospital));  // the comparison reports a failure
  return true;
}

void fetch_dispute_replies(Wallet& wallet, Synced& synced) {
  for (const pat::HeldDispute& dispute : pat::disputes_of(wallet.step())) {
    if (!dispute.is_told || dispute.reply) continue;
    const auto mail = wallet.hospitals().ask(dispute.hospital, roles::AskLetters{{{dispute.hash()}}});
    // The next comparison tries again.
    if (mail) static_cast<void>(take_letters(wallet, mail->envelopes.items, synced));
  }
}

void fetch_accesses(Wallet& wallet, Synced& synced) {
  const auto count = [&] { return pat::accesses_of(wallet.step()).size() - pat::unlogged_reports(wallet.step()).size(); };
  const std::size_t before = count();
  std::vector<Identity> unloaded = pat::visited(wallet.step());
  std::erase_if(unloaded, [&](const Identity& one) { return !is_unloaded(wallet.step(), one); });
  for (Message& trouble : read_access_logs(wallet, unloaded)) synced.troubles.push_back(std::move(trouble));
  synced.accesses += std::max(before, count()) - before;
}

// Hospitals send no copies to a fallback, which would learn from them where the patient is treated.
bool is_comparison_due(const roles::WriteSet& step, const Identity& hospital, const Synced& synced, Time now) {
  constexpr std::uint64_t minute = 60'000;
  // Only the hospital may know that the patient has hidden the export, and the emergency index must not get it meanwhile.
  if (synced.has_new_export) return true;
  return pat::is_catch_up_due(step, hospital, now) || (synced.lacks_mail && distance(pat::cursor_at(step, hospital).asked, now) >= minute);
}

bool lacks_log_entries(const roles::WriteSet& step, const Synced& synced) {
  return synced.lacks_mail || pat::lacks_log_entries_of_other_device(step);
}

bool may_have_missed_mail(const pat::HospitalCursor& cursor, Time now) {
  constexpr std::uint64_t mail_may_expire = 25ULL * 86'400'000;  // ms
  return cursor.complete != Time(0) && distance(cursor.complete, now) > mail_may_expire;
}

bool has_news_in_log(Wallet& wallet, const Identity& hospital, std::uint64_t accesses) {
  return pat::opaque_cursor_at(wallet.step(), hospital).is_due || accesses > pat::log_head_of(wallet.step(), hospital).number ||
         has_new_disclosure(wallet, hospital);
}

}  // namespace

void compare_with_hospitals(Wallet& wallet, const SyncOptions& options, Synced& synced) {
  bool has_asked = false, lacks_accesses = false;
  for (const Identity& hospital : pat::visited(wallet.step())) {
    const Time now = wall_clock();
    if (!options.asks_all && !is_comparison_due(wallet.step(), hospital, synced, now)) continue;
    auto reached = wallet.hospitals().reach(hospital);
    if (pauses_loading(wallet, hospital, options.pages, reached, synced)) continue;
    has_asked = true;
    const auto accesses = try_comparing(wallet, hospital, reached, synced);
    roles::WriteSet step = wallet.step();
    pat::HospitalCursor cursor = pat::cursor_at(step, hospital);
    // Hospitals that only hold the keyslot write letters, too.
    const bool was_away = may_have_missed_mail(cursor, now);
    pat::stall_queue(step, hospital);
    cursor.asked = now;
    if (accesses) cursor.complete = now;
    step.put(pat::hospital_cursors, hospital, cursor);
    if (const auto kept = wallet.commit(step); !kept) synced.troubles.push_back(kept.error());
    lacks_accesses = lacks_accesses || (accesses && (was_away || has_news_in_log(wallet, hospital, *accesses)));
  }
  if (has_asked) fetch_dispute_replies(wallet, synced);
  // A doctor's report can overtake the hospital's message, so only the log itself shows that an access was left out.
  if (has_asked || synced.reports > 0) {
    lacks_accesses = lacks_accesses || !std::ranges::all_of(pat::unlogged_reports(wallet.step()), &pat::ReportedAccess::is_compared);
  }
  if (lacks_accesses || (has_asked && lacks_log_entries(wallet.step(), synced))) fetch_accesses(wallet, synced);
}

// Each waits for the hospital's journal, so several are under way together.
Result<void> tell_exclusions(Wallet& wallet, const Identity& hospital) {
  constexpr std::size_t together = 16;
  const pat::PatientSelf& self = wallet.self();
  const std::vector<roles::Exclusion> untold = pat::exclusions_to_tell(wallet.step(), hospital);
  for (std::size_t first = 0; first < untold.size(); first += together) {
    std::vector<RecordsClient::Call> calls;
    for (std::size_t i = first; i < std::min(untold.size(), first + together); ++i)
      calls.push_back({hospital, roles::sign_exclusion(self.ppub, self.keys.signing, hospital, untold[i], wallet.rng())});
    wallet.hospitals().exchange_each(calls);
    roles::WriteSet step = wallet.step();
    for (std::size_t i = 0; i < calls.size(); ++i) {
      if (calls[i].answer<roles::Done>() == nullptr) continue;
      pat::exclusion_is_told(step, hospital, untold[first + i]);
      pat::confirm_choice(step, untold[first + i], wall_clock());
    }
    TRY_VOID(wallet.commit(step));
    for (const RecordsClient::Call& call : calls) {
      if (!call.response) return tl::unexpected(call.response.error());
      if (call.answer<roles::Done>() == nullptr) return RecordsClient::unexpected(hospital, *call.response);
    }
  }
  return {};
}

}  // namespace caduceus
