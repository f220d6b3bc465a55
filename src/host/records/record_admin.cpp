#include "host/records/record_admin.h"

#include <iostream>

#include "core/roles/hospital/console_service.h"
#include "core/roles/hospital/hidden_records.h"
#include "core/roles/hospital/hospital_patients.h"
#include "core/roles/hospital/hospital_publishing.h"
#include "core/roles/hospital/hospital_readmission.h"
#include "core/roles/hospital/hospital_records.h"
#include "core/roles/hospital/search_index.h"
#include "host/records/record_orders.h"
#include "host/runtime/stored_value.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

constexpr std::size_t most_accesses = 64;
constexpr std::size_t most_entries = 32;  // decoding one takes as long as a pairing
constexpr std::chrono::milliseconds indexing_pause{20}, index_log_every{60'000};

Bytes about_record(const TransactionHash& htxm) { return encode(std::pair(Byte{6}, htxm)); }

roles::ConsoleAnswer ask_console(RecordContext& context, roles::WriteSet& step, const roles::ConsoleQuestion& question) {
  const sup::SupState& state = context.chains().sup();
  const roles::ConsoleChain chain{[&](Height since, const roles::ConsoleChain::Visit& visit) { state.for_each_emergency(since, visit); },
                                  [&](const TransactionHash& htxu) { return state.emergency(htxu); },
                                  [&](const Identity& who) { return state.account(who).has_value(); },
                                  [&](const TransactionHash& first, const auto& visit) { state.for_each_dispute(first, visit); }};
  return roles::answer_console(step, context.self(), chain, question, context.now());
}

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

void RecordAdmin::on(RecordCall call, const roles::MakeCheckpoint& /*make*/) {
  context_.run_exclusive(std::move(call), encode(Byte{7}), [this](RecordCall mine) {
    context_.work(
        [this](RecordContext::Worker& /*own*/) {
          if (const auto marked = context_.records().mark_backup(); !marked) return marked.error().message.substr(0, 1024);
          // A copy that nobody took away is of a backup that was broken off.
          std::error_code error;
          std::filesystem::remove_all(checkpoint_, error);
          const auto made = context_.checkpoint(checkpoint_);
          if (made && on_checkpoint_) on_checkpoint_(checkpoint_);
          return made ? std::string() : made.error().message.substr(0, 1024);
        },
        [this, mine](std::string problem) { context_.answer(mine, roles::Checkpoint{{std::move(problem)}}); });
  });
}

void RecordAdmin::on(RecordCall call, const roles::AskLog& ask) {
  roles::WriteSet step = context_.step();
  const roles::AccessLog log(step);
  const roles::LogChain chain = ask.chain.value.value_or(roles::LogChain::accesses);
  const std::uint64_t end = log.head(chain).number;
  roles::LogList list;
  std::uint64_t number = ask.after;
  while (number < end && list.entries.items.size() < most_entries) {
    auto entry = log.entry(++number, chain);
    if (!entry) return context_.refuse(call, Reject::access_log);
    list.entries.items.push_back(*std::move(entry));
  }
  list.is_all = number >= end;
  context_.write(step, [this, call, list = std::move(list)] { context_.answer(call, list); });  // a cursor must survive a crash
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
  const bool is_done = ask_console(context_, step, roles::AskRevision{}).message.has_value();
  context_.write(step, [this, is_done] { context_.after(is_done ? index_log_every : indexing_pause, [this] { index_log(); }); });
}

void RecordAdmin::on(RecordCall call, const roles::AskConsole& ask) {
  const auto question = decode<roles::ConsoleQuestion>(ask.question.value);
  if (!question) return context_.refuse(call, question.error());
  roles::WriteSet step = context_.step();
  roles::ConsoleAnswer answer = ask_console(context_, step, *question);
  if (!answer.message) roles::build_search_index(step, context_.random());
  context_.write(step, [this, call, answer = std::move(answer)] { context_.answer(call, answer); });
}

void RecordAdmin::on(RecordCall call, const roles::AskAccesses& ask) {
  const auto visit = context_.visit_of(call.caller);
  if (!visit) return context_.refuse(call, visit.error());
  // A wallet that hears this drops what it agreed on here, and visits anew: the desk re-admitted her.
  if (roles::awaits_new_visit(context_.step(), call.caller, context_.now())) return context_.refuse(call, Reject::visit_unknown);
  answer_accesses(context_, call, ask.after);
}

void answer_accesses(RecordContext& context, const RecordCall& call, std::uint64_t after) {
  roles::WriteSet step = context.step();
  const roles::AccessLog log(step);
  auto entries = log.entries_of(call.caller, after, most_accesses);
  const bool is_all = after + entries.size() >= log.head_of(call.caller).number;
  context.work(
      [&context, entries = std::move(entries), is_all](RecordContext::Worker& own) {
        roles::Accesses accesses{{}, is_all};
        for (const roles::LogEntry& entry : entries) {
          accesses.entries.items.push_back(roles::sign_entry(context.ppub(), context.keys().keys.signing, entry, own.random));
        }
        return accesses;
      },
      [&context, call](roles::Accesses accesses) {
        // She sees an entry only once it is on disk, which an empty step tells: after a crash another one would stand in its place.
        context.write(context.step(), [&context, call, accesses = std::move(accesses)] { context.answer(call, accesses); });
      });
}

void RecordAdmin::on(RecordCall call, const roles::AskRecordList& ask) { context_.answer(call, roles::list_records(context_.step(), ask)); }

void RecordAdmin::on(RecordCall call, const roles::EraseRecord& erase) {
  context_.run_exclusive(std::move(call), about_record(erase.htxm), [this, erase](RecordCall mine) {
    const roles::WriteSet step = context_.step();
    const auto body = roles::body_to_erase(step, erase.htxm);
    if (!body) return context_.refuse(mine, body.error());
    if (*body) {
      const auto begin = [this, mine, erase, body = **body](bool /*is_analysed*/) {
        roles::WriteSet begun = context_.step();
        begun.put(roles::bodies_in_doubt, body, roles::Doubt::erasure);
        context_.write(begun, [this, mine, erase, body] { this->erase(mine, erase, body); });
      };
      // Only its bytes tell which other records this one holds back. A record that cannot be read is erased all the same.
      const auto held = step.get(roles::held_records, erase.htxm);
      return held ? analyses_.run(held->patient, RecordAnalyses::patience, begin) : begin(false);
    }
    const auto receipt = step.get(roles::erasure_receipts, erase.htxm);
    CHECK(receipt.has_value());
    endings_.acknowledge(mine, step, *receipt);
  });
}

// The key goes first, so that the receipt says what is so. A blob that its service does not delete is noise then, and stays in doubt.
void RecordAdmin::erase(const RecordCall& call, const roles::EraseRecord& order, const Bytes32& body) {
  struct Erased {
    roles::ErasureReceipt receipt;
    bool is_blob_left = false;
  };
  context_.work(
      [this, order, body](RecordContext::Worker& own) -> Checked<Erased> {
        TRY_VOID(or_busy(context_.records().destroy_key(body)));
        const bool is_blob_left = !or_busy(context_.records().discard(body));
        return Erased{
            roles::sign_erasure(context_.ppub(), context_.keys().keys.signing, order.htxm, context_.now(), order.reason.value, own.random),
            is_blob_left};
      },
      [this, call, body, htxm = order.htxm](const Checked<Erased>& erased) {
        if (!erased) return context_.refuse(call, erased.error());
        streams_.erased(htxm);
        roles::WriteSet step = context_.step();
        // The journal may have brought the same erasure meanwhile.
        if (!step.get(roles::erasure_receipts, htxm)) roles::record_erasure(step, erased->receipt);
        if (erased->is_blob_left) step.put(roles::bodies_in_doubt, body, roles::Doubt::erasure);
        roles::queue_ending(step, roles::RecordErased{htxm, erased->receipt.time});
        endings_.acknowledge(call, step, erased->receipt);
        letters_.send_soon();
      });
}

// SUP's time has to agree, so that a clock that jumps does not end the seven days.
std::optional<roles::EraseRecord> RecordAdmin::due_erasure() {
  if (!context_.step().has_under(roles::hidden_records, {}) || !context_.is_sup_current() || !endings_.are_applied()) return std::nullopt;
  roles::WriteSet step = context_.step();
  const std::vector<roles::EraseRecord> due = roles::due_erasures(step, order_context(context_));
  if (!step.writes().empty()) context_.write(step, [] {});
  return due.empty() ? std::nullopt : std::optional(due.front());
}

void RecordAdmin::watch_erasures() {
  const auto due = due_erasure();
  const auto held = due ? context_.step().get(roles::held_records, due->htxm) : std::nullopt;
  if (!held || held->is_erased) return context_.after(std::chrono::seconds(5), [this] { watch_erasures(); });
  analyses_.run(held->patient, RecordAnalyses::patience, [this, htxm = due->htxm](bool /*is_analysed*/) {
    erase_if_due(htxm);
    context_.after(std::chrono::milliseconds(200), [this] { watch_erasures(); });
  });
}

// The order may have been undone during the analysis. One step decides and records, so no undo can come after the key is gone.
void RecordAdmin::erase_if_due(const TransactionHash& htxm) {
  const auto due = due_erasure();
  if (!due || due->htxm != htxm) return;
  roles::WriteSet step = context_.step();
  const auto body = roles::complete_erasure(
      step, roles::sign_erasure(context_.ppub(), context_.keys().keys.signing, htxm, context_.now(), due->reason.value, context_.random()));
  if (!body) return;
  streams_.erased(htxm);
  context_.write(step, [this, body] { endings_.destroy({*body}); });
  letters_.send_soon();
}

void RecordAdmin::on(RecordCall call, const roles::NamePatient& order) {
  roles::WriteSet step = context_.step();
  const auto named = roles::name_patient(step, order, context_.now());
  if (!named) return context_.refuse(call, named.error());
  context_.write(step, [this, call] { context_.answer(call, roles::Done{}); });
}

void RecordAdmin::on(RecordCall call, const roles::AskPatientNames& ask) {
  context_.answer(call, roles::list_patient_names(context_.step(), ask));
}

void RecordAdmin::on(RecordCall call, const roles::AskNetwork& /*ask*/) {
  context_.work([path = checkpoint_.parent_path() /
                        "network.json"](RecordContext::Worker& /*own*/) { return read_whole(path, roles::NetworkFiles::most_bytes); },
                [this, call](const Result<SecretBytes>& file) {
                  if (file && file->size() > 0) {
                    const ByteView network = file->expose();
                    return context_.answer(call, roles::NetworkFiles{{encode(context_.genesis())}, {{network.begin(), network.end()}}});
                  }
                  std::clog << "records: a newcomer gets no network file: " << (file ? "it is empty" : file.error().message) << '\n';
                  context_.answer(call, Refusal{{"no-network-file"}, {"the hospital cannot read its own network file"}});
                });
}

}  // namespace caduceus
