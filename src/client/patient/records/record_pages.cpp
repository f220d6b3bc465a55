#include "client/patient/records/record_pages.h"

#include "client/patient/records/record_history.h"
#include "client/words/messages.h"
#include "core/base/shown_text.h"
#include "core/clinical/text/format.h"
#include "core/roles/patient/account/patient_recovery.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/patient_letters.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/session/own_standings.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

void keep_order(roles::WriteSet& step, const Identity& hospital, const roles::OwnOrder& order) {
  pat::queue_records(step, hospital, order);
  if (!order.lost_periods.items.empty()) step.put(pat::hospital_losses, hospital, order.lost_periods);
}

Result<void> make_queue(Wallet& wallet, const Identity& hospital) {
  const roles::AskOwnOrder ask{pat::cursor_at(wallet.step(), hospital).after};
  TRY(const auto order, wallet.hospitals().ask(hospital, ask));
  roles::WriteSet step = wallet.step();
  keep_order(step, hospital, order);
  return wallet.commit(step);
}

Result<void> load_own_page(Wallet& wallet, const Identity& hospital, const roles::AskOwnPage& ask, Synced& synced) {
  TRY(const roles::Party party, wallet.party(hospital));
  TRY(const roles::RawBytes page, wallet.hospitals().ask(hospital, ask));
  roles::WriteSet step = wallet.step();
  const auto added = pat::take_page(step, wallet.self(), party, ask, page.value, wall_clock(), wallet.rng());
  if (!added) return failure("the record was not received"_t, added.error());
  synced.records += *added;
  return wallet.commit(step);
}

}  // namespace

Result<void> load_pages(Wallet& wallet, const Identity& hospital, std::uint64_t pages, Synced& synced) {
  if (!pat::queue_at(wallet.step(), hospital).is_loading()) TRY_VOID(make_queue(wallet, hospital));
  for (std::uint64_t page = 0; page < pages; ++page) {
    const pat::RecordQueue queue = pat::queue_at(wallet.step(), hospital);
    if (!queue.is_loading()) break;
    if (page > 0) wallet.tell(loading_notice(wallet.step()));
    TRY_VOID(load_own_page(wallet, hospital, pat::next_page(queue, wallet.rng()), synced));
  }
  return {};
}

// The comparison with each hospital reports what fails here. Pages are loaded one after the other, because together they could
// outlast the time limit on a slow line.
void load_first_pages(Wallet& wallet, Synced& synced) {
  roles::WriteSet step = wallet.step();
  const auto recovery = pat::recovery_of(step);
  // A failed comparison long ago makes a hospital a gap in the chart, and due.
  const auto note_gap = [&](const Identity& hospital) {
    step.put(pat::hospital_cursors, hospital, pat::HospitalCursor{{}, Time(1), {}, {}});
  };
  std::vector<RecordsClient::Call> orders;
  for (const Identity& hospital : pat::visited(step)) {
    if (step.get(pat::hospital_cursors, hospital)) continue;
    // One that did not answer the recovery is not waited for.
    if (recovery && std::ranges::count(recovery->to_tell.items, hospital) > 0) {
      note_gap(hospital);
    } else {
      orders.push_back({hospital, roles::AskOwnOrder{}});
    }
  }
  wallet.hospitals().exchange_each(orders);
  for (const RecordsClient::Call& call : orders) {
    const auto order = call.result<roles::AskOwnOrder>();
    order ? keep_order(step, call.hospital, *order) : note_gap(call.hospital);
  }
  if (!wallet.commit(step)) return;
  for (const RecordsClient::Call& call : orders) {
    if (pat::queue_at(wallet.step(), call.hospital).is_loading()) static_cast<void>(load_pages(wallet, call.hospital, 1, synced));
  }
  synced.is_first_page = synced.records > 0;
}

void finish_loading(Wallet& wallet, std::vector<Message>& troubles) {
  Synced synced;
  if (pat::is_loading(wallet.step())) compare_with_hospitals(wallet, {}, synced);
  troubles.insert(troubles.end(), synced.troubles.begin(), synced.troubles.end());
  if (Message notice = loading_notice(wallet.step()); !notice.empty()) troubles.push_back(std::move(notice));
}

Message loading_notice(const roles::WriteSet& step) {
  const pat::LoadingState state = pat::loading_state(step);
  if (state.waiting == 0) return {};
  return Message(state.lacks_urgent ? "Records still to be loaded: {0}. Allergies and medicines may be missing or out of date."_t
                                    : "Records still to be loaded: {0}."_t,
                 {std::to_string(state.waiting)});
}

std::optional<Time> outdated_since(const roles::WriteSet& step, Time now) {
  constexpr std::uint64_t lately = 300'000;  // ms
  const auto last = step.get(pat::mail_read_at, Byte{0});
  return last && distance(*last, now) > lately ? last : std::nullopt;
}

std::string damaged_records(const roles::WriteSet& step, const Identity& hospital, Language language) {
  const auto damaged = step.get(pat::damaged_titles, hospital);
  if (!damaged) return "";
  clinical::Texts titles;
  for (const auto& title : damaged->titles.items) titles.push_back(shown_text(title.value, 80));
  if (damaged->count > titles.size()) titles.emplace_back("…");
  const clinical::Formatter format(language);
  return format.labelled(std::to_string(damaged->count), format.clauses(titles));
}

std::vector<std::string> damage_notices(const roles::WriteSet& step, Language language, const Session* names) {
  std::vector<std::string> all;
  for (const Identity& hospital : pat::visited(step)) {
    const std::string titles = damaged_records(step, hospital, language);
    if (!titles.empty())
      all.push_back(say(
          language,
          "Some of your records are damaged at {0} ({1}). Doctors cannot read them, even in an emergency. Ask the hospital to repair them."_t,
          {names != nullptr ? names->display_name(hospital) : short_name(hospital), titles}));
  }
  return all;
}

std::vector<std::string> release_notices(const Wallet& wallet) {
  std::set<Identity> hospitals;
  for (const pat::HeldRecord& one : pat::unseen_releases(wallet.step(), wall_clock())) hospitals.insert(one.name().hospital);
  std::vector<std::string> all;
  all.reserve(hospitals.size());
  for (const Identity& one : hospitals) {
    all.push_back(
        wallet.say("{0} held a new record back at first. A doctor may not have explained it yet: you can ask there before you read it."_t,
                   {wallet.display_name(one)}));
  }
  return all;
}

bool is_unloaded(const roles::WriteSet& step, const Identity& hospital) {
  const auto cursor = step.get(pat::hospital_cursors, hospital);
  return cursor && !cursor->after && cursor->complete == Time(0) && !pat::queue_at(step, hospital).has_begun;
}

void announce_paging(Wallet& wallet, const Identity& hospital) {
  const auto order = wallet.hospitals().ask(hospital, roles::AskOwnOrder{RecordPlace{UINT32_MAX, 1}});
  roles::WriteSet step = wallet.step();
  if (order) pat::take_standing(step, hospital, order->standing);
  if (!step.writes().empty()) static_cast<void>(wallet.commit(step));
}

Result<void> ask_for_records_again(Wallet& wallet, const Identity& hospital) {
  TRY_VOID(wallet.hospitals().reach(hospital));
  roles::WriteSet step = wallet.step();
  if (step.get(pat::hospital_cursors, hospital)) pat::compare_soon(step, hospital);
  return wallet.commit(step);
}

}  // namespace caduceus
