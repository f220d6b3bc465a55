#include "host/hospital/emergency/excerpt_writer.h"

#include <algorithm>

#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/lost_periods.h"

namespace caduceus {

ExcerptWriter::ExcerptWriter(RecordContext& context, RecordAnalyses& analyses, RecordEndings& endings, ExcerptCopies& copies,
                             ExcerptSource& source, std::chrono::milliseconds gathering)
    : context_(context),
      endings_(endings),
      source_(source),
      gathering_(gathering),
      updates_(context, analyses),
      lost_(context, copies, updates_) {
  source_.date_own_list_by([this] { return as_of_; });
}

void ExcerptWriter::start() {
  lost_.note_start();
  context_.after(tick_pause, [this] { tick(); });
}

void ExcerptWriter::tick() {
  constexpr std::uint64_t ticks_between_questions = ExcerptCopies::pause / tick_pause;
  context_.after(tick_pause, [this] { tick(); });
  // A restored node does not know yet what was excluded or erased.
  if (!endings_.are_applied()) return;
  look_for_news();
  if (ticks_++ % ticks_between_questions == 0) lost_.ask_holders();
  if (roles::count_due_excerpts(context_.step(), 1) == 0) {
    as_of_ = context_.now();
    return;
  }
  begin(urgent_);
  const auto waited = std::chrono::milliseconds(distance(context_.now(), std::max(whole_.began, as_of_)));
  if (waited >= gathering_) begin(whole_);
}

void ExcerptWriter::look_for_news() {
  const bool has_followed_med = updates_.follow_med();
  roles::LostPeriods periods = roles::lost_periods_of(context_.step());
  if (has_followed_med && compared_periods_ && compared_periods_->items == periods.items) return;
  compared_periods_ = std::move(periods);
  comparison_.begin();
}

void ExcerptWriter::begin(Round& round) {
  if (round.is_running) return;
  round = {round.cause, round.prefix, round.prefix, context_.now(), true};
  advance(round);
}

void ExcerptWriter::advance(Round& round) {
  constexpr std::size_t settled_in_a_turn = 16;
  roles::WriteSet step = context_.step();
  roles::ConsoleCursor unused;
  const auto rows = roles::read_page(step, roles::due_excerpts, round.prefix, {round.next}, unused, settled_in_a_turn);
  if (rows.empty()) {
    round.is_running = false;
    if (&round == &whole_ && !round.has_failed) as_of_ = std::max(as_of_, round.began);
    return;
  }
  std::optional<Identity> unsettled;
  for (auto row = rows.begin(); row != rows.end() && !unsettled; ++row) {
    round.next = encode(row->first);
    round.next.push_back(0);
    if (!updates_.settle(step, row->first.second)) unsettled = row->first.second;
  }
  if (!step.writes().empty()) context_.write(step, [] {});
  if (!unsettled) return context_.after({}, [this, &round] { advance(round); });
  updates_.run(*unsettled, round.cause, [this, &round](bool has_succeeded) {
    round.has_failed = round.has_failed || !has_succeeded;
    advance(round);
  });
}

void ExcerptWriter::when_current(const Identity& patient, std::chrono::milliseconds patience, std::function<void(bool)> then) {
  const auto once = [pending = std::make_shared<std::function<void(bool)>>(std::move(then))](bool is_current) {
    if (*pending) std::exchange(*pending, nullptr)(is_current);
  };
  context_.after(patience, [once] { once(false); });
  updates_.run(patient, ExcerptUpdates::Cause::urgent, [this, patient, patience, once](bool has_succeeded) {
    const auto own = context_.step().get(roles::own_excerpts, patient);
    if (!has_succeeded || !own) return once(has_succeeded);
    source_.when_held(context_.self(), own->newest, patience, once);
  });
}

std::uint64_t ExcerptWriter::due() {
  constexpr std::size_t most_counted = 1024;
  if (!compared_periods_) return std::max<std::uint64_t>(roles::counts_of(context_.step()).patients, 1);
  look_for_news();
  return roles::count_due_excerpts(context_.step(), most_counted) + comparison_.left();
}

}  // namespace caduceus
