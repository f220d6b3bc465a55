#include "host/hospital/records/patient_submissions.h"

#include "core/roles/hospital/records/error_reports.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/patient_documents.h"
#include "core/roles/records/patient_document.h"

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
    add_in_turn(call, {call.caller, *signer, context_.self()}, document);
  });
}

void PatientSubmissions::add_in_turn(const RecordCall& call, const roles::BatchParties& parties, const roles::AddDocument& document) {
  context_.run_exclusive(call, about_patient(call.caller), [this, parties, document](const RecordCall& mine) {
    if (const auto added = add(mine, parties, document); !added) context_.refuse(mine, added.error());
  });
}

void PatientSubmissions::answer(const RecordCall& call, roles::DocumentProgress progress) {
  if (progress.record) {
    if (const auto findings = untold_findings_.extract(*progress.record)) progress.findings.value = findings.mapped();
  }
  context_.commit(call, context_.step(), progress);
}

Checked<void> PatientSubmissions::add(const RecordCall& call, const roles::BatchParties& parties, const roles::AddDocument& document) {
  TRY(const auto before, roles::check_document(context_.step(), parties.patient, document));
  const RecordDeliveries::UploadId id{parties.patient, document.upload()};
  const RecordDeliveries::Arriving* const upload = uploads_.find(id);
  if (before || upload == nullptr || !upload->whole) {
    const std::uint64_t arrived = upload == nullptr ? 0 : upload->bytes;
    answer(call, {before ? document.size : arrived, before});
    return {};
  }
  const auto keep = [&](const formats::ExportContents& contents) -> Checked<void> {
    TRY(const TransactionHash htxm, take(parties, document, contents));
    answer(call, {document.size, htxm});
    return {};
  };
  if (upload->document_type != roles::export_media_type) return keep({});
  if (upload->whole->hash != document.hash) return reject(Reject::record_hash);
  const Bytes32 body = upload->whole->body;
  if (!examinations_.contains(body)) {
    if (!export_budget_.take(to_string(call.caller), std::max(upload->size, least_export_cost), context_.now()))
      return reject(Reject::hospital_busy);
    examine(parties, document, body);
  }
  if (!examinations_.at(body).contents) {
    await(context_.end_turn(call), parties, document, body);  // An emergency may need the patient's turn meanwhile.
    return {};
  }
  const Checked<formats::ExportContents> contents = *std::move(examinations_.extract(body).mapped().contents);
  const Checked<void> taken = contents ? keep(*contents) : reject(contents.error());
  if (!taken) uploads_.discard(id);
  return taken;
}

void PatientSubmissions::examine(const roles::BatchParties& parties, const roles::AddDocument& document, const Bytes32& body) {
  examinations_.try_emplace(body);
  const auto finish = [this, parties, document, body](const Checked<formats::ExportContents>& contents) {
    const auto waiting = std::exchange(examinations_[body].waiting, {});
    // The wallet's next request meets a refusal again, and is told of it.
    if (contents && take(parties, document, *contents)) {
      examinations_.erase(body);
    } else {
      examinations_[body].contents = contents;
      context_.after(kept_for, [this, body] { examinations_.erase(body); });
    }
    for (const auto& then : waiting) then(true);
  };
  context_.work_slowly(
      SlowLane::uploads,
      [this, body]() -> Checked<formats::ExportContents> {
        TRY(const RecordBody whole, context_.read_whole(body, {}, {}));
        return formats::examine_export(whole.emr.expose());
      },
      [this, patient = parties.patient, finish](Checked<formats::ExportContents> contents) {
        context_.run_exclusive(RecordCall{}, about_patient(patient), [this, finish, found = std::move(contents)](const RecordCall& turn) {
          finish(found);
          static_cast<void>(context_.end_turn(turn));
        });
      });
}

void PatientSubmissions::await(const RecordCall& call, const roles::BatchParties& parties, const roles::AddDocument& document,
                               const Bytes32& body) {
  static constexpr std::chrono::seconds patience{10};  // Wallets wait for 15 s.
  const auto once = [this, call, parties, document, is_over = std::make_shared<bool>(false)](bool is_read) {
    if (std::exchange(*is_over, true)) return;
    is_read ? add_in_turn(call, parties, document) : context_.answer(call, roles::DocumentProgress{document.size});
  };
  examinations_.at(body).waiting.emplace_back(once);
  context_.after(patience, [once] { once(false); });
}

Checked<TransactionHash> PatientSubmissions::take(const roles::BatchParties& parties, const roles::AddDocument& document,
                                                  const formats::ExportContents& contents) {
  TRY_VOID(uploads_.check_uploader(parties.patient));  // The patient's keys may have been replaced while an export was read.
  TRY(const auto visit, context_.visit_of(parties.patient));
  const RecordDeliveries::UploadId id{parties.patient, document.upload()};
  const RecordDeliveries::Arriving* const upload = uploads_.find(id);
  const roles::DocumentChoices choices = document.choices.value.value_or(roles::DocumentChoices{});
  roles::WriteSet step = context_.step();
  TRY(const auto meanwhile, roles::check_document(step, parties.patient, document));
  if (meanwhile) return *meanwhile;
  if (upload == nullptr || !upload->whole) return reject(Reject::upload_unknown);
  TRY_VOID(roles::check_export_people(step, parties.patient, contents.people, choices));
  TRY(const auto record, roles::document_record(document, *upload->whole, upload->document_type, context_.now(), contents.keywords));
  TRY(const auto taken, roles::take_service_records(step, parties, visit->agreement.factors(), {&record, 1}));
  // The exclusion has the earliest time, so that every choice of the wallet overrules it.
  if (choices.is_excluded) TRY_VOID(roles::keep_exclusion(step, parties.patient, {taken.front(), true, Time(1)}));
  const TransactionHash htxm = taken.front();
  if (upload->document_type == roles::export_media_type) {
    const auto is_named = [](const clinical::Person& one) { return !one.names.empty() || !one.birth_date.empty(); };
    untold_findings_[htxm] = {contents.unread > 0, std::ranges::any_of(contents.people, is_named)};
    context_.after(kept_for, [this, htxm] { untold_findings_.erase(htxm); });
  }
  uploads_.release(id);
  context_.write(step, [this] { letters_.send_soon(); });
  return htxm;
}

void PatientSubmissions::on(const RecordCall& call, const roles::WithdrawDocument& order) {
  if (!admit(call)) return;
  const auto erasure = roles::document_erasure(context_.step(), call.caller, order);
  if (!erasure) return context_.refuse(call, erasure.error());
  erasures_.on(call, *erasure);
}

void PatientSubmissions::on(const RecordCall& call, const roles::ReportError& report) {
  if (!admit(call)) return;
  roles::WriteSet step = context_.step();
  const auto taken = roles::take_error_report(step, call.caller, report, context_.now());
  if (!taken) return context_.refuse(call, taken.error());
  context_.commit(call, step, roles::Done{});
}

}  // namespace caduceus
