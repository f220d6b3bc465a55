#include "host/hospital/audit/record_admin.h"

#include "core/roles/hospital/audit/audit_index.h"
#include "core/roles/hospital/audit/earlier_log.h"
#include "core/roles/hospital/audit/emergency_review.h"
#include "core/roles/hospital/audit/staff_log.h"
#include "core/roles/hospital/lifecycle/console_indexes.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/hospital_publishing.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/records/opaque_log.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/counts.h"
#include "host/runtime/stored_value.h"

namespace caduceus {
namespace {

constexpr std::size_t most_accesses = 64;
constexpr std::chrono::milliseconds indexing_pause{20}, index_log_every{60'000};

}  // namespace

void RecordAdmin::on(RecordCall call, const roles::AskRecordStatus& /*ask*/) { context_.answer(call, status()); }

roles::RecordStatus RecordAdmin::status() {
  roles::WriteSet step = context_.step();
  const roles::HospitalCounts counts = roles::counts_of(step);
  const ChainAccess::Heights heights = context_.chains().heights();
  roles::RecordStatus status{counts.patients,
                             counts.records,
                             counts.bytes,
                             counts.unpublished,
                             letters_.waiting(),
                             roles::AccessLog(step).head(),
                             heights.sup,
                             heights.sup_time,
                             heights.med,
                             heights.med_final,
                             {},
                             {}};
  const Epoch first = step.get(roles::hospital_slots, Byte{0}).value_or(SlotMark{}).not_before;
  const Time publishes(first.value() * context_.genesis().med.epoch_length);
  if (publishes > context_.now()) status.publishes_again = publishes;
  if (heights.abstention) {
    status.votes_again = heights.abstention->until;
    status.is_another_seen = heights.abstention->is_another_seen;
  }
  return status;
}

void RecordAdmin::start() {
  roles::WriteSet step = context_.step();
  const bool is_done = roles::count_mail(step).is_complete && roles::build_search_index(step, context_.random());
  context_.write(step, [this, is_done] {
    is_done ? context_.after(index_log_every, [this] { index_log(); }) : context_.after(indexing_pause, [this] { start(); });
  });
}

void RecordAdmin::index_log() {
  roles::WriteSet step = context_.step();
  const bool is_done = roles::catch_up_indexes(context_.request_context(step, context_.self()), roles::wait_for::audit_index);
  context_.write(step, [this, is_done] { context_.after(is_done ? index_log_every : indexing_pause, [this] { index_log(); }); });
}

void RecordAdmin::on(const RecordCall& call, const roles::AwaitOutcome& awaited) {
  roles::WriteSet step = context_.step();
  roles::await_outcome(step, awaited);
  sup_runs_since_ = context_.now();
  context_.write(step, [this, call] {
    watch_outcomes();
    context_.answer(call, roles::Done{});
  });
}

void RecordAdmin::watch_outcomes() {
  if (!roles::awaits_outcomes(context_.step()) || std::exchange(is_watching_, true)) return;
  context_.after(std::chrono::seconds(2), [this] {
    is_watching_ = false;
    const Time now = context_.now();
    if (!context_.is_sup_current() || now < sup_runs_since_) sup_runs_since_ = now;
    const auto is_committed = [this](const TransactionHash& htx) { return context_.chains().sup().committed(htx).has_value(); };
    roles::WriteSet step = context_.step();
    roles::finish_awaited_events(step, is_committed, distance(now, sup_runs_since_));
    if (!step.writes().empty()) context_.write(step, [] {});
    watch_outcomes();
  });
}

void RecordAdmin::on(RecordCall call, const roles::AskAccesses& ask) {
  // A wallet that hears this drops what it agreed on here, and visits anew: the desk re-admitted her.
  if (roles::awaits_new_visit(context_.step(), call.caller, context_.now())) return context_.refuse(call, Reject::visit_unknown);
  answer_accesses(call, ask.after);
}

void RecordAdmin::answer_accesses(const RecordCall& call, std::uint64_t after) {
  roles::WriteSet step = context_.step();
  const roles::AccessLog log(step);
  auto entries = log.entries_of(call.caller, after, most_accesses);
  const bool is_all = after + entries.size() >= log.head_of(call.caller).number;
  context_.work(
      [this, entries = std::move(entries), is_all](RecordContext::Worker& own) {
        roles::Accesses accesses{{}, is_all};
        for (const roles::LogEntry& entry : entries) {
          accesses.entries.items.push_back(roles::sign_entry(context_.ppub(), context_.keys().keys.signing, entry, own.random));
        }
        return accesses;
      },
      [this, call](roles::Accesses accesses) {
        // She sees an entry only once it is on disk, which an empty step tells: after a crash another one would stand in its place.
        context_.commit(call, context_.step(), std::move(accesses));
      });
}

void RecordAdmin::on(const RecordCall& call, const roles::AskAuthorReads& ask) {
  context_.commit_then(call, context_.step(), [this, entries = roles::author_reads_of(context_.step(), call.caller, ask)](Rng& random) {
    roles::AuthorReads reads{{}, entries.size() <= roles::AuthorReads::most};
    for (const roles::LogEntry& entry : std::span(entries).first(std::min(entries.size(), roles::AuthorReads::most)))
      reads.entries.items.push_back(roles::sign_entry(context_.ppub(), context_.keys().keys.signing, entry, random));
    return roles::response_with(reads);
  });
}

void RecordAdmin::on(const RecordCall& call, const roles::AskOpaqueLog& ask) {
  context_.commit_then(call, context_.step(), [this, page = roles::opaque_log_of(context_.step(), call.caller, ask)](Rng& random) {
    return roles::response_with(roles::sign_opaque_log(context_.ppub(), context_.keys().keys.signing, page, random));
  });
}

Checked<void> RecordAdmin::on(const RecordCall& call, const roles::SetCaseNumber& ask) {
  const auto emergency = context_.chains().sup().emergency(ask.htxu);
  if (!emergency || emergency->terms.doctor != call.caller) return reject(Reject::request_unknown);
  if (!ask.number.value.empty() && !context_.has_room()) return reject(Reject::disk_full);
  if (!ask.number.value.empty() && !case_number_budget_.take(to_string(call.caller), call.size, context_.now()))
    return reject(Reject::hospital_busy);
  roles::WriteSet step = context_.step();
  const roles::CaseNumber number = roles::set_case_number(step, call.caller, ask, context_.now());
  if (!step.writes().empty()) {
    roles::prepare_number_table(step, context_.random());
    roles::next_number_revision(step, context_.now());  // Open consoles redraw when a revision rises.
  }
  context_.commit(call, step, roles::response_with(number));
  return {};
}

void RecordAdmin::on(const RecordCall& call, const roles::AskEarlierLog& ask) {
  roles::WriteSet step = context_.step();
  context_.commit_then(call, step, [this, page = roles::earlier_log_of(step, context_.self(), call.caller, ask)](Rng& random) mutable {
    for (roles::EarlierLogEntry& one : page.entries.items)
      one.logged = roles::sign_entry(context_.ppub(), context_.keys().keys.signing, one.logged.entry, random);
    return roles::response_with(page);
  });
}

// Which index a search needs depends on its content, so its row cannot name it.
Checked<void> RecordAdmin::on(const RecordCall& call, const roles::SearchLog& search) {
  roles::WriteSet step = context_.step();
  if (!roles::catch_up_log(context_.request_context(step, call.caller), search.chain)) {
    context_.commit(call, step, roles::still_indexing());
    return {};
  }
  context_.write(step, [] {});
  return context_.serve_plainly(call, search);
}

}  // namespace caduceus
