#include "client/import/import_target.h"

#include "client/intake/sent_documents.h"

namespace caduceus::importing {
namespace {

template <class Attempt>
std::invoke_result_t<Attempt> with_retries(Tally& tally, const Attempt& attempt) {
  auto done = attempt();
  const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(2);
  while (!done) {
    if (std::chrono::steady_clock::now() > end || done.error().has_cause(Reject::disk_full)) {
      return failure("the import stopped: {0}; run the same command again to resume"_t, {done.error()});
    }
    tally.tell("Waiting for the hospital's node"_t);
    std::this_thread::sleep_for(std::chrono::seconds(1));
    done = attempt();
  }
  return done;
}

}  // namespace

Result<std::vector<roles::NumberMatch>> NodeTarget::match(std::span<const clinical::Person> people) {
  return with_retries(tally_, [&] { return numbers_.match(people); });
}

Result<std::vector<Identity>> NodeTarget::awaited_patients() {
  TRY(const auto rows, with_retries(tally_, [&] { return list_rows(node_, roles::ListMissingCare{}); }));
  std::vector<Identity> patients;
  patients.reserve(rows.size());
  for (const roles::PatientWithMissingCare& one : rows) {
    if (one.care.until == Time(0)) continue;  // The period lasts until the patient has a record number.
    patients.push_back(one.patient);
    newest_awaited_ = std::max(newest_awaited_, one.care.until);
  }
  return patients;
}

// The time is the node's own, so the clock of this process cannot settle a period that was noted during the import.
Result<void> NodeTarget::settle(std::span<const Identity> patients) {
  while (!patients.empty()) {
    const auto some = patients.first(std::min(patients.size(), roles::SettleMissingCare::most));
    roles::SettleMissingCare order{{}, newest_awaited_};
    order.patients.items.assign(some.begin(), some.end());
    TRY_VOID(with_retries(tally_, [&] { return node_.ask(order); }));
    patients = patients.subspan(some.size());
  }
  return {};
}

RecordsClient& NodeTarget::own_connection() {
  const std::scoped_lock lock(mutex_);
  const std::thread::id thread = std::this_thread::get_id();
  if (!connections_.contains(thread)) connections_.try_emplace(thread, desk_.network(), desk_.member().credentials());
  return connections_.at(thread);
}

// Repeats the whole call, because its entries refer to each other. The first answer about each input counts.
template <class Input>
Result<std::vector<IntakeOutcome>> NodeTarget::take_all(const IntakeSource& source, std::span<const Input> inputs) {
  constexpr auto unanswered = IntakeOutcome::Status::try_again;
  std::vector<IntakeOutcome> outcomes(inputs.size());
  TRY_VOID(with_retries(tally_, [&]() -> Result<void> {
    Intake call({own_connection(), desk_.self()});
    std::vector<IntakeOutcome> latest = call.take(source, inputs);
    records_written_ += call.records_written();
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      if (outcomes[i].status == unanswered) outcomes[i] = std::move(latest[i]);
      if (outcomes[i].code == "patient_moved") outcomes[i].status = IntakeOutcome::Status::refused;  // that may take days
    }
    const auto open = std::ranges::find(outcomes, unanswered, &IntakeOutcome::status);
    if (open != outcomes.end() && open->code == name(Reject::disk_full)) return failure(Failure::of(Reject::disk_full));
    if (open != outcomes.end()) return failure("{0}", {open->why});
    return {};
  }));
  return outcomes;
}

Result<std::vector<IntakeOutcome>> NodeTarget::take(std::span<const IntakeEntry> entries) { return take_all(source_, entries); }

// MDM messages go among those of the MLLP listener, which knows the documents that were cancelled or replaced since.
Result<std::vector<IntakeOutcome>> NodeTarget::take(std::span<const IntakeDocument> documents) {
  const IntakeSource listener{hl7v2_source, true, source_.language, {}, source_.name};
  const auto is_mdm = [](const IntakeDocument& one) { return one.action == IntakeAction::write; };
  std::vector<IntakeOutcome> all;
  for (auto first = documents.begin(); first != documents.end();) {
    const auto end = std::ranges::find(first, documents.end(), !is_mdm(*first), is_mdm);
    TRY(auto some, take_all(is_mdm(*first) ? listener : source_, std::span(first, end)));
    std::ranges::move(some, std::back_inserter(all));
    first = end;
  }
  return all;
}

}  // namespace caduceus::importing
