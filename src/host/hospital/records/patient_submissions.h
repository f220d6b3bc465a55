// Answers what patients submit to a hospital themselves: documents, and reports of errors (docs/protocol.md §5).
#pragma once

#include "host/formats/patient_export.h"
#include "host/hospital/records/erasures.h"
#include "host/hospital/records/record_deliveries.h"
#include "host/hospital/records/service_signers.h"
#include "host/hospital/state/daily_budget.h"

namespace caduceus {

class PatientSubmissions {
 public:
  PatientSubmissions(RecordContext& context, RecordDeliveries& uploads, ServiceSigners& signers, RecordLetters& letters,
                     RecordErasures& erasures)
      : context_(context), uploads_(uploads), signers_(signers), letters_(letters), erasures_(erasures) {}

  void on(const RecordCall& call, const roles::AddDocument& document);
  void on(const RecordCall& call, const roles::WithdrawDocument& order);
  void on(const RecordCall& call, const roles::ReportError& report);

 private:
  // An export that was refused keeps what was found in it until its wallet asks again.
  struct Examination {
    std::optional<Checked<formats::ExportContents>> contents;
    std::vector<std::function<void(bool is_read)>> waiting;
  };

  // Refuses the call, and returns false, if the hospital has gone, or the records wait for new keys.
  [[nodiscard]] bool admit(const RecordCall& call);
  void add_in_turn(const RecordCall& call, const roles::BatchParties& parties, const roles::AddDocument& document);
  // Says how many bytes are here, or has the document examined and stored once all are. REQUIRES: the patient's turn.
  [[nodiscard]] Checked<void> add(const RecordCall& call, const roles::BatchParties& parties, const roles::AddDocument& document);
  // Reads an export, and stores it even if its wallet never asks again.
  void examine(const roles::BatchParties& parties, const roles::AddDocument& document, const Bytes32& body);
  // Repeats add() once the export has been read, or answers before the wallet gives up that all its bytes are here.
  void await(const RecordCall& call, const roles::BatchParties& parties, const roles::AddDocument& document, const Bytes32& body);
  // Makes a record of an upload, and writes it. REQUIRES: the patient's turn.
  [[nodiscard]] Checked<TransactionHash> take(const roles::BatchParties& parties, const roles::AddDocument& document,
                                              const formats::ExportContents& contents);
  // Answers once all earlier writes are on disk.
  void answer(const RecordCall& call, roles::DocumentProgress progress);

  static constexpr std::chrono::hours kept_for{1};  // as long as an upload that nobody takes
  static constexpr std::uint64_t daily_export_bytes = 512U << 20U, least_export_cost = 256U << 10U;  // of one patient
  static constexpr std::size_t remembered_patients = 4096;

  RecordContext& context_;
  RecordDeliveries& uploads_;
  ServiceSigners& signers_;
  RecordLetters& letters_;
  RecordErasures& erasures_;
  DailyBudget export_budget_{daily_export_bytes, remembered_patients};
  std::map<Bytes32, Examination> examinations_;  // by the upload's body
  std::map<TransactionHash, roles::ExportFindings> untold_findings_;  // of stored exports, until their wallets ask
};

}  // namespace caduceus
