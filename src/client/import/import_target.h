// Connects an import to the hospital's node.
#pragma once

#include "client/hospital/patient_numbers.h"
#include "client/import/import_tally.h"

namespace caduceus::importing {

// Each call answers for every input, in order, and never with `try_again`. A failure ends the import.
class Target {
 public:
  virtual ~Target() = default;

  [[nodiscard]] virtual Result<std::vector<roles::NumberMatch>> match(std::span<const clinical::Person> people) = 0;
  [[nodiscard]] virtual Result<std::vector<IntakeOutcome>> take(std::span<const IntakeEntry> entries) = 0;
  [[nodiscard]] virtual Result<std::vector<IntakeOutcome>> take(std::span<const IntakeDocument> documents) = 0;
};

// Waits up to two minutes for a node that is busy or restarts, and counts the stored records in the tally.
class NodeTarget final : public Target {
 public:
  // REQUIRES: the client and the tally outlive this.
  NodeTarget(RecordsClient& node, const Identity& hospital, IntakeSource source, Tally& tally)
      : numbers_(node, hospital), intake_({node, hospital}), source_(std::move(source)), tally_(tally) {}

  Result<std::vector<roles::NumberMatch>> match(std::span<const clinical::Person> people) override;
  Result<std::vector<IntakeOutcome>> take(std::span<const IntakeEntry> entries) override;
  Result<std::vector<IntakeOutcome>> take(std::span<const IntakeDocument> documents) override;

 private:
  template <class Input>
  Result<std::vector<IntakeOutcome>> take_all(const IntakeSource& source, std::span<const Input> inputs);

  NumbersClient numbers_;
  Intake intake_;
  IntakeSource source_;
  Tally& tally_;
};

}  // namespace caduceus::importing
