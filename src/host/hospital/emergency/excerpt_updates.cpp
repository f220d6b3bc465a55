#include "host/hospital/emergency/excerpt_updates.h"

#include <utility>

#include "host/hospital/consent/record_access.h"

namespace caduceus {

struct ExcerptUpdates::Job {
  Job(roles::ExcerptTask its_task, const Request& request)
      : task(std::move(its_task)), is_slow(request.cause == Cause::comparison), unanalysed(request.unanalysed) {}

  // Runs on a worker. Returns false if the tables or the blob store do not answer.
  bool prepare(const RecordContext& context) {
    std::set<TransactionHash> unreadable;
    for (;;) {
      if (!context.read_snapshot([&](const roles::WriteSet& tables) { plan = roles::plan_excerpts(tables, task, unanalysed, unreadable); }))
        return false;
      const std::size_t before = unreadable.size();
      if (!plan.written.empty() && !read_records(context, unreadable)) return false;
      if (unreadable.size() == before) return true;
    }
  }

  bool read_records(const RecordContext& context, std::set<TransactionHash>& unreadable) {
    for (std::size_t i = 0; i < plan.draft.bodies.size(); ++i) {
      roles::ExcerptRecord& record = plan.draft.excerpt.records.items[i];
      const auto body = context.read_whole(plan.draft.bodies[i].name, record.head.htxm, {});
      if (!body && body.error() == Reject::hospital_busy) return false;
      if (!body || body->emr.size() != plan.draft.bodies[i].size) {
        unreadable.insert(record.head.htxm);
        continue;
      }
      record.head = body->head;
      record.emr.value.assign(body->emr.expose().begin(), body->emr.expose().end());
    }
    return true;
  }

  roles::ExcerptTask task;
  bool is_slow;
  roles::Unanalysed unanalysed;
  roles::ExcerptPlan plan;
};

void ExcerptUpdates::run(const Identity& patient, Cause cause, Then then) { enter(patient, {cause, std::move(then)}); }

void ExcerptUpdates::enter(const Identity& patient, Request request) {
  std::deque<Request>& waiting = requests_[patient];
  waiting.push_back(std::move(request));
  if (waiting.size() == 1) begin(patient);
}

ExcerptUpdates::Request ExcerptUpdates::leave(const Identity& patient) {
  std::deque<Request>& waiting = requests_.at(patient);
  Request first = std::move(waiting.front());
  waiting.pop_front();
  if (waiting.empty()) {
    requests_.erase(patient);
  } else {
    context_.after({}, [this, patient] { begin(patient); });
  }
  return first;
}

std::optional<roles::ExcerptTask> ExcerptUpdates::task_of(roles::WriteSet& step, const Identity& patient) {
  roles::NamedKeyslots named;
  if (const auto account = step.get(roles::med_accounts, patient)) {
    named.slots = context_.chains().keyslots_of(*account);
    named.has_final = !named.slots.empty() && context_.chains().has_final_keyslot(*account);
    if (!step.get(roles::patients_by_account, *account)) step.put(roles::patients_by_account, *account, patient);
    if (named.slots.size() > (named.has_final ? 1U : 0U)) watched_.insert_or_assign(patient, context_.chains().heights().med);
  } else if (step.has_under(roles::visits, encode(patient))) {
    return std::nullopt;
  }
  if (!named.slots.empty() && !step.has_under(roles::visits, encode(patient))) named = {};
  return roles::excerpt_task(step, context_.self(), patient, named);
}

bool ExcerptUpdates::settle(roles::WriteSet& step, const Identity& patient) {
  if (requests_.contains(patient) || step.get(roles::own_excerpts, patient)) return false;
  const auto task = task_of(step, patient);
  return task && task->has_no_excerpt() && roles::complete_task(step, *task, {}, {});
}

void ExcerptUpdates::begin(const Identity& patient) {
  const Request& request = requests_.at(patient).front();
  roles::WriteSet step = context_.step();
  const roles::ExcerptDues dues = roles::excerpt_dues(step, patient);
  const bool is_due = dues.urgent || (dues.gathered && request.cause == Cause::gathered);
  if (!is_due && request.cause != Cause::comparison) return end(patient, true);
  auto task = task_of(step, patient);
  if (!task) return find_keyslots(context_, patient, [this, patient](const std::vector<Bytes32>& /*slots*/) { begin(patient); });
  if (request.cause == Cause::comparison) task->is_comparison = true;
  // A worker sees only what is on disk.
  context_.write(step, [this, job = std::make_shared<Job>(*std::move(task), request)] { plan(job); });
}

void ExcerptUpdates::plan(const std::shared_ptr<Job>& job) {
  if (job->task.has_no_excerpt()) return complete(*job, {});
  const auto then = [this, job](bool is_prepared) { is_prepared ? planned(job) : end(job->task.patient, false); };
  if (job->is_slow) return context_.work_slowly(SlowLane::excerpts, [this, job] { return job->prepare(context_); }, then);
  context_.work([this, job](RecordContext::Worker& /*own*/) { return job->prepare(context_); }, then);
}

void ExcerptUpdates::planned(const std::shared_ptr<Job>& job) {
  if (job->plan.awaits_analysis) return await_analysis(job->task.patient);
  if (!job->plan.changes_list()) return complete(*job, {});
  sign_next(
      0, [this, job](std::uint64_t first) { return roles::make_changes(job->task, job->plan, first, context_.random()); },
      [this, job](std::vector<roles::ListedChange> changes) { complete(*job, std::move(changes)); });
}

void ExcerptUpdates::sign_next(std::uint64_t floor, const MakeChanges& make,
                               const std::function<void(std::vector<roles::ListedChange>)>& then) {
  const std::uint64_t first = std::max(floor + 1, roles::next_excerpt_number(context_.step(), context_.self(), context_.now()));
  context_.work(
      [this, make, first](RecordContext::Worker& own) {
        std::vector<roles::ListedChange> changes = make(first);
        for (roles::ListedChange& one : changes) roles::sign_change(context_.ppub(), context_.keys().keys.signing, one.change, own.random);
        return changes;
      },
      [this, floor, make, then, first](std::vector<roles::ListedChange> changes) {
        // A holder may already have read past these numbers if another change was stored meanwhile.
        if (first <= roles::excerpt_list_of(context_.step(), context_.self()).newest) return sign_next(floor, make, then);
        then(std::move(changes));
      });
}

void ExcerptUpdates::complete(const Job& job, std::vector<roles::ListedChange> changes) {
  roles::WriteSet step = context_.step();
  if (!roles::complete_task(step, job.task, job.plan, std::move(changes))) return begin(job.task.patient);
  if (!step.writes().empty()) context_.write(step, [] {});
  end(job.task.patient, true);
}

void ExcerptUpdates::await_analysis(const Identity& patient) {
  constexpr std::chrono::milliseconds urgent_patience{1000};
  const Request request = leave(patient);
  const auto resume = [this, patient, request](bool has_succeeded) {
    Request next = request;
    // The first analysis may have begun before the newest record came. Waiting for more than two would last as long as a feed runs.
    if (has_succeeded && ++next.analyses == 2) next.unanalysed = roles::Unanalysed::skip;
    if (!has_succeeded && next.cause != Cause::urgent) return fail(patient, next.then);
    if (!has_succeeded) next.unanalysed = roles::Unanalysed::count;
    enter(patient, std::move(next));
  };
  if (request.cause == Cause::comparison) return analyses_.run_in_background(patient, resume);
  analyses_.run(patient, request.cause == Cause::urgent ? urgent_patience : RecordAnalyses::patience, resume);
}

void ExcerptUpdates::end(const Identity& patient, bool has_succeeded) {
  const Then then = leave(patient).then;
  if (!has_succeeded) return fail(patient, then);
  context_.after({}, [then] { then(true); });
}

// A comparison does not come back to a patient, so the queue has to.
void ExcerptUpdates::fail(const Identity& patient, const Then& then) {
  roles::WriteSet step = context_.step();
  roles::queue_excerpt(step, patient, roles::ExcerptQueue::gathered);
  context_.write(step, [then] { then(false); });
}

bool ExcerptUpdates::follow_med() {
  const ChainAccess::Heights heights = context_.chains().heights();
  const med::KeyslotNews news = context_.chains().take_keyslot_news();
  const std::pair present(heights.med, heights.med_final);
  if (std::exchange(seen_med_, present) == present && news.accounts.empty()) return !news.has_gap;
  roles::WriteSet step = context_.step();
  for (const Identity& account : news.accounts) {
    if (const auto patient = step.get(roles::patients_by_account, account)) watched_.insert_or_assign(*patient, heights.med);
  }
  for (const auto& [patient, until] : std::exchange(watched_, {})) {
    if (heights.med_final < until) watched_.emplace(patient, until);
    if (const auto task = task_of(step, patient); task && !task->has_its_slots() && !task->dues.urgent) roles::queue_excerpt(step, patient);
  }
  if (!step.writes().empty()) context_.write(step, [] {});
  return !news.has_gap;
}

}  // namespace caduceus
