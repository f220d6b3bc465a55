// Answers what patients submit to a hospital themselves: documents, and reports of errors (docs/protocol.md §5).
#pragma once

#include "host/records/record_admin.h"
#include "host/records/record_deliveries.h"
#include "host/records/service_signers.h"

namespace caduceus {

class PatientSubmissions {
 public:
  PatientSubmissions(RecordContext& context, RecordDeliveries& uploads, ServiceSigners& signers, RecordLetters& letters, RecordAdmin& admin)
      : context_(context), uploads_(uploads), signers_(signers), letters_(letters), admin_(admin) {}

  void on(const RecordCall& call, const roles::AddDocument& document);
  void on(const RecordCall& call, const roles::WithdrawDocument& order);
  void on(const RecordCall& call, const roles::ReportError& report);
  void on(const RecordCall& call, const roles::AskErrorReports& ask);

 private:
  // Refuses the call, and returns false, unless the patient is linked to this hospital.
  [[nodiscard]] bool admit(const RecordCall& call);
  // Makes the document a record if all its bytes are here.
  [[nodiscard]] Checked<roles::DocumentProgress> add(roles::WriteSet& step, const roles::BatchParties& parties,
                                                     const roles::AddDocument& document);

  RecordContext& context_;
  RecordDeliveries& uploads_;
  ServiceSigners& signers_;
  RecordLetters& letters_;
  RecordAdmin& admin_;
};

}  // namespace caduceus
