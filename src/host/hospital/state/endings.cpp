#include "host/hospital/state/endings.h"

#include "core/sup/state/custody.h"
#include "host/runtime/stored_value.h"

namespace caduceus {

RecordEndings::RecordEndings(RecordContext& context)
    : context_(context),
      journal_(context.ppub(), context.keys().keys.signing, context.keys().tables),
      rules_(context.genesis().seat_rules()),
      started_(context.now()) {}

void RecordEndings::start() {
  context_.after(tick, [this] {
    started_ = std::min(started_, context_.now());  // the clock may have been set back
    if (pause_ > 0) --pause_;
    for (Waiting& one : waiting_) ++one.ticks;
    advance();
    start();
  });
}

bool RecordEndings::are_applied() {
  const ChainAccess::Heights heights = context_.chains().heights();
  if (applied_at_ == heights.sup) return true;
  roles::WriteSet step = context_.step();
  // The lost machine acknowledged an ending only after its commit, so a block that is newer than this process has them all.
  const bool is_restored = roles::position_in_journal(step).is_restored;
  const auto replayed = journal_.replay(step, TrieDraft(context_.chains().sup().state()), most_replayed, context_.now(), context_.random(),
                                        !is_restored || heights.sup_time >= started_);
  const bool is_done = replayed.is_all;
  if (is_done && is_restored) roles::set_restored(step, false);
  if (is_done) applied_at_ = heights.sup;
  if (step.writes().empty()) return is_done;
  if (std::ranges::any_of(step.writes(), [](const auto& one) { return one.first.first == roles::ended_agreements.id; }))
    context_.visits_changed();
  context_.write(step, [this, bodies = replayed.bodies] { destroy(bodies); });
  return is_done;
}

// A body that cannot be destroyed now stays in doubt, and goes when the node starts again.
void RecordEndings::destroy(const std::vector<Bytes32>& bodies) {
  if (bodies.empty()) return;
  context_.work([this, body = bodies.back()](RecordContext::Worker& /*own*/) { return or_busy(context_.records().erase(body)); },
                [this, bodies](const Checked<void>& erased) {
                  roles::WriteSet step = context_.step();
                  if (erased) step.erase(roles::bodies_in_doubt, bodies.back());
                  context_.write(step, [this, bodies] { destroy({bodies.begin(), bodies.end() - 1}); });
                });
}

void RecordEndings::when_applied(const RecordCall& call, std::function<void()> serve) {
  if (are_applied()) return serve();
  waiting_.push_back({call, [this] { return applied_at_ == context_.chains().heights().sup; }, std::move(serve)});
}

void RecordEndings::acknowledge(const RecordCall& call, const roles::WriteSet& step, roles::RecordResponse response) {
  when_journalled(call, step, [this, call, response = std::move(response)] { context_.answer(call, response); });
}

void RecordEndings::when_journalled(const RecordCall& call, const roles::WriteSet& step, std::function<void()> then) {
  const std::uint64_t newest = roles::position_in_journal(step).queued;
  context_.write(step, [this, call, newest, then = std::move(then)] {
    // After a restore, SUP may still be at a height from before the journal began.
    const auto is_ready = [this, newest] {
      return !context_.step().get(roles::queued_endings, newest) || (applied_at_ == context_.chains().heights().sup && !has_journal());
    };
    waiting_.push_back({call, is_ready, then, call.caller == context_.self() ? Reject::not_confirmed : Reject::sup_behind});
    advance();
  });
}

bool RecordEndings::has_journal() const {
  const TrieDraft state(context_.chains().sup().state());
  return sup::network_level(state) >= sup::endings_level && sup::seated_in(state, rules_).seat_of(context_.self()) != nullptr;
}

void RecordEndings::advance() {
  if (are_applied()) send();
  for (Waiting& one : std::exchange(waiting_, {})) {
    if (one.is_ready()) {
      one.then();
    } else if (one.ticks > patience) {
      context_.refuse(one.call, one.when_late);
    } else {
      waiting_.push_back(std::move(one));
    }
  }
}

void RecordEndings::send() {
  const roles::WriteSet step = context_.step();
  const roles::JournalPosition position = roles::position_in_journal(step);
  if (std::exchange(word_after_, position.read) != position.read) word_.clear();
  if ((!word_.empty() && pause_ > 0) || !step.get(roles::queued_endings, position.queued)) return;
  if (!context_.is_sup_current() || !has_journal()) return;
  if (const auto next = word_.empty() ? journal_.next_entries(step, context_.random()) : std::nullopt)
    word_ = encode(sup::CustodyWord(*next));
  pause_ = patience / 2;
  // An empty step is done once the endings are on disk.
  context_.write(step, [this, word = word_] {
    context_.chains().speak(word, [this](const sup::Reply& /*reply*/) { context_.after({}, [this] { advance(); }); });
  });
}

}  // namespace caduceus
