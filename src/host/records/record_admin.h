// Tells a hospital's operator and its patients what is kept here: records, counts, names, the access log. Erases records
// on order, and tells newcomers which network this is.
#pragma once

#include "core/roles/hospital/hospital_records.h"
#include "host/records/record_analyses.h"
#include "host/records/record_endings.h"
#include "host/records/record_letters.h"
#include "host/records/record_streams.h"

namespace caduceus {

class RecordAdmin {
 public:
  // Is called on a worker with each new checkpoint, to add to it.
  using OnCheckpoint = std::function<void(const std::filesystem::path&)>;

  // `checkpoint` is the folder that copies of the store are made in. Beside it lies the network file that newcomers get.
  RecordAdmin(RecordContext& context, RecordAnalyses& analyses, RecordEndings& endings, RecordLetters& letters, RecordStreams& streams,
              std::filesystem::path checkpoint, OnCheckpoint on_checkpoint)
      : context_(context),
        analyses_(analyses),
        endings_(endings),
        letters_(letters),
        streams_(streams),
        checkpoint_(std::move(checkpoint)),
        on_checkpoint_(std::move(on_checkpoint)) {}
  // Indexes older data, a little at a time, and keeps the indexes of the log up to date.
  void start();
  // Carries out the portal's erasures as they fall due, one at a time.
  void watch_erasures();

  [[nodiscard]] roles::RecordStatus status();
  void on(RecordCall call, const roles::AskRecordStatus& ask);
  void on(RecordCall call, const roles::MakeCheckpoint& make);
  void on(RecordCall call, const roles::AskLog& ask);
  void on(RecordCall call, const roles::AskConsole& ask);
  void on(RecordCall call, const roles::AskAccesses& ask);
  void on(RecordCall call, const roles::AskRecordList& ask);
  void on(RecordCall call, const roles::EraseRecord& erase);
  void on(RecordCall call, const roles::NamePatient& order);
  void on(RecordCall call, const roles::AskPatientNames& ask);
  void on(RecordCall call, const roles::AskNetwork& ask);

 private:
  void index_log();
  [[nodiscard]] std::optional<roles::EraseRecord> due_erasure();
  void erase_if_due(const TransactionHash& htxm);
  void erase(const RecordCall& call, const roles::EraseRecord& order, const Bytes32& body);

  RecordContext& context_;
  RecordAnalyses& analyses_;
  RecordEndings& endings_;
  RecordLetters& letters_;
  RecordStreams& streams_;
  std::filesystem::path checkpoint_;
  OnCheckpoint on_checkpoint_;
};

// Answers a patient with her entries of the access log after the first so many.
void answer_accesses(RecordContext& context, const RecordCall& call, std::uint64_t after);

}  // namespace caduceus
