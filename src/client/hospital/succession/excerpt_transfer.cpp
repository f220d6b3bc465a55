#include "client/hospital/succession/excerpt_transfer.h"

#include <algorithm>
#include <thread>

namespace caduceus {
namespace {

// Returns false after a minute without progress.
Result<bool> wait_for_excerpts(Desk& desk) {
  constexpr int most_idle_looks = 60;
  std::uint64_t least_due = UINT64_MAX;
  for (int look = 0, idle = 0; idle < most_idle_looks; ++look, ++idle) {
    TRY(const roles::ExcerptStatus status, desk.ask(roles::AskExcerptStatus{}));
    const auto has_newest = [](const roles::HolderProgress& one) { return !one.behind_since; };
    if (status.due == 0 && std::ranges::any_of(status.holders.items, has_newest)) return true;
    if (status.due < least_due) idle = 0;
    least_due = std::min(least_due, status.due);
    if (look % 10 == 0) desk.tell(Message("Waiting for the copies of urgent records to reach other members…"_t));
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
  return false;
}

// Returns false if the successor's release does not know the request.
Result<bool> send_excerpt_keys(Desk& desk, const Identity& successor) {
  for (const bool are_inherited : {false, true}) {
    roles::AskExcerptsToHandOver ask{are_inherited, {}};
    do {
      TRY(const auto page, desk.ask(ask));
      for (const roles::ExcerptToHandOver& one : page.rows.items) {
        TRY(const auto answer, desk.records().try_ask(successor, one.request()));
        const auto* const refusal = std::get_if<Refusal>(&answer);
        if (refusal == nullptr) continue;
        if (refusal->reason.value == name(Reject::unknown_value)) return false;
        return RecordsClient::unexpected(successor, *refusal);
      }
      ask.cursor = page.next;
    } while (!ask.cursor.value.empty());
  }
  return true;
}

}  // namespace

Result<std::vector<Message>> transfer_excerpts(Desk& desk, const Identity& successor) {
  std::vector<Message> warnings;
  TRY(const bool are_held, wait_for_excerpts(desk));
  if (!are_held)
    warnings.emplace_back(
        "no other member has confirmed a current copy of this hospital's urgent records, so emergencies may miss some. Keep the node running, and run this command again when caduceus hospital status shows a current holder"_t);
  TRY(const bool were_taken, send_excerpt_keys(desk, successor));
  if (!were_taken)
    warnings.push_back(Message(
        "{0} cannot take over the copies of urgent records, so later erasures will not reach them. Ask its operator to upgrade it, and run this command again"_t,
        {successor.name.value}));
  return warnings;
}

}  // namespace caduceus
