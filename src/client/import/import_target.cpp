#include "client/import/import_target.h"

#include <thread>

namespace caduceus::importing {
namespace {

template <class Attempt>
std::invoke_result_t<Attempt> with_retries(Tally& tally, const Attempt& attempt) {
  auto done = attempt();
  const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(2);
  while (!done) {
    if (std::chrono::steady_clock::now() > end) {
      return failure("the import stopped: {0}; run the same command again to resume", {done.error()});
    }
    tally.tell(Phrase::bulk_waiting);
    std::this_thread::sleep_for(std::chrono::seconds(1));
    done = attempt();
  }
  return done;
}

}  // namespace

Result<std::vector<roles::NumberMatch>> NodeTarget::match(std::span<const clinical::Person> people) {
  return with_retries(tally_, [&] { return numbers_.match(people); });
}

// Repeats the whole call, because its entries refer to each other. The first answer about each input counts.
template <class Input>
Result<std::vector<IntakeOutcome>> NodeTarget::take_all(std::span<const Input> inputs) {
  constexpr auto unanswered = IntakeOutcome::Status::try_again;
  std::vector<IntakeOutcome> outcomes(inputs.size());
  TRY_VOID(with_retries(tally_, [&]() -> Result<void> {
    std::vector<IntakeOutcome> latest = intake_.take(source_, inputs);
    tally_.totals.records = intake_.records_written();
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      if (outcomes[i].status == unanswered) outcomes[i] = std::move(latest[i]);
      if (outcomes[i].code == "patient_moved") outcomes[i].status = IntakeOutcome::Status::refused;  // that may take days
    }
    const auto open = std::ranges::find(outcomes, unanswered, &IntakeOutcome::status);
    if (open != outcomes.end()) return failure("{0}", {open->why});
    return {};
  }));
  return outcomes;
}

Result<std::vector<IntakeOutcome>> NodeTarget::take(std::span<const IntakeEntry> entries) { return take_all(entries); }

Result<std::vector<IntakeOutcome>> NodeTarget::take(std::span<const IntakeDocument> documents) { return take_all(documents); }

}  // namespace caduceus::importing
