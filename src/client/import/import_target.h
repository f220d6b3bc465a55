// Connects an import to the hospital's node.
#pragma once

#include <atomic>
#include <mutex>
#include <thread>

#include "client/hospital/session/desk.h"
#include "client/hospital/session/patient_numbers.h"
#include "client/import/import_tally.h"

namespace caduceus::importing {

// Each call answers for every input, in order, and never with `try_again`. A failure ends the import.
// Several threads may call take() at once, and beside them one thread calls the other functions.
class Target {
 public:
  virtual ~Target() = default;

  [[nodiscard]] virtual Result<std::vector<roles::NumberMatch>> match(std::span<const clinical::Person> people) = 0;
  [[nodiscard]] virtual Result<std::vector<IntakeOutcome>> take(std::span<const IntakeEntry> entries) = 0;
  [[nodiscard]] virtual Result<std::vector<IntakeOutcome>> take(std::span<const IntakeDocument> documents) = 0;
  [[nodiscard]] virtual std::uint64_t records_written() const = 0;
  // Lists the patients whose care is missing. After the import, settle() says for which of them it is not any more.
  [[nodiscard]] virtual Result<std::vector<Identity>> awaited_patients() = 0;
  [[nodiscard]] virtual Result<void> settle(std::span<const Identity> patients) = 0;
};

// Waits up to two minutes for a node that is busy or restarts, and tells the tally so.
class NodeTarget final : public Target {
 public:
  // REQUIRES: the desk has a node. It and the tally outlive this.
  NodeTarget(Desk& desk, IntakeSource source, Tally& tally)
      : desk_(desk), node_(desk.records(), desk.self()), numbers_(node_), source_(std::move(source)), tally_(tally) {}

  Result<std::vector<roles::NumberMatch>> match(std::span<const clinical::Person> people) override;
  Result<std::vector<IntakeOutcome>> take(std::span<const IntakeEntry> entries) override;
  Result<std::vector<IntakeOutcome>> take(std::span<const IntakeDocument> documents) override;
  [[nodiscard]] std::uint64_t records_written() const override { return records_written_; }
  Result<std::vector<Identity>> awaited_patients() override;
  Result<void> settle(std::span<const Identity> patients) override;

 private:
  template <class Input>
  Result<std::vector<IntakeOutcome>> take_all(const IntakeSource& source, std::span<const Input> inputs);
  [[nodiscard]] RecordsClient& own_connection();

  const Desk& desk_;
  OwnNode node_;
  NumbersClient numbers_;
  IntakeSource source_;
  Tally& tally_;
  Time newest_awaited_;  // when the node noted the last period that awaited_patients() has seen
  std::atomic<std::uint64_t> records_written_ = 0;
  std::mutex mutex_;  // guards connections_
  std::map<std::thread::id, RecordsClient> connections_;
};

}  // namespace caduceus::importing
