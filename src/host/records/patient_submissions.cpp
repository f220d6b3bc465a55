#include "host/records/patient_submissions.h"

#include "core/roles/hospital/hospital_documents.h"
#include "core/roles/hospital/hospital_error_reports.h"
#include "host/records/record_visits.h"

namespace caduceus {

bool PatientSubmissions::admit(const RecordCall& call) {
  const auto is_linked = uploads_.check_uploader(call.caller);
  if (!is_linked) context_.refuse(call, is_linked.error());
  return is_linked.has_value();
}

void PatientSubmissions::on(const RecordCall& call, const roles::AddDocument& document) {
  if (!admit(call)) return;
  signers_.with_signer(roles::RecordOrigin::patient, [this, call, document](const Checked<Identity>& signer) {
    if (!signer) return context_.refuse(call, signer.error());
    const roles::BatchParties parties{call.caller, *signer, context_.self()};
    context_.run_exclusive(call, about_patient(call.caller), [this, parties, document](const RecordCall& mine) {
      roles::WriteSet step = context_.step();
      const auto progress = add(step, parties, document);
      if (!progress) return context_.refuse(mine, progress.error());
      context_.write(step, [this, mine, progress] {
        letters_.send_soon();
        context_.answer(mine, *progress);
      });
    });
  });
}

Checked<roles::DocumentProgress> PatientSubmissions::add(roles::WriteSet& step, const roles::BatchParties& parties,
                                                         const roles::AddDocument& document) {
  TRY(const auto visit, context_.visit_of(parties.patient));
  TRY(const auto before, roles::check_document(step, parties.patient, document));
  if (before) return roles::DocumentProgress{document.size, before};
  const RecordDeliveries::UploadId id{parties.patient, document.upload()};
  const RecordDeliveries::Arriving* const upload = uploads_.find(id);
  if (upload == nullptr || !upload->whole) return roles::DocumentProgress{upload == nullptr ? 0 : upload->bytes};
  TRY(const auto record, roles::document_record(document, *upload->whole, upload->document_type, context_.now()));
  TRY(const auto taken, roles::take_service_records(step, parties, visit->agreement.factors(), {&record, 1}));
  uploads_.release(id);
  return roles::DocumentProgress{document.size, taken.front()};
}

void PatientSubmissions::on(const RecordCall& call, const roles::WithdrawDocument& order) {
  if (!admit(call)) return;
  const auto erasure = roles::document_erasure(context_.step(), call.caller, order);
  if (!erasure) return context_.refuse(call, erasure.error());
  admin_.on(call, *erasure);
}

void PatientSubmissions::on(const RecordCall& call, const roles::ReportError& report) {
  if (!admit(call)) return;
  roles::WriteSet step = context_.step();
  const auto taken = roles::take_error_report(step, call.caller, report, context_.now());
  if (!taken) return context_.refuse(call, taken.error());
  context_.write(step, [this, call] { context_.answer(call, roles::Done{}); });
}

void PatientSubmissions::on(const RecordCall& call, const roles::AskErrorReports& ask) {
  if (const auto visit = context_.visit_of(call.caller); !visit) return context_.refuse(call, visit.error());
  // The empty step waits for the disk, so that nobody reads an answer that a crash takes back.
  const roles::WriteSet step = context_.step();
  context_.write(step, [this, call, found = roles::error_reports_for(step, call.caller, ask)] { context_.answer(call, found); });
}

}  // namespace caduceus
