#include "core/roles/hospital/hospital_inheritance.h"

#include "core/roles/hospital/hospital_counts.h"
#include "core/roles/hospital/hospital_readmission.h"

namespace caduceus::roles {

bool has_inherited(const WriteSet& step, const HandedRecord& record) {
  const TransactionHash htxm = hash_of(record.terms);
  return step.get(held_records, htxm) || step.get(inherited_records, htxm);
}

Checked<void> inherit(WriteSet& step, const Identity& self, const HandedRecord& record, const UploadedRecord& body) {
  if (body.hash != record.terms.record) return reject(Reject::record_hash);
  const bool has_proof_or_none = record.proof.value.empty() || decode<InBundle>(record.proof.value);
  if (record.patient.role != Role::patient || record.terms.hospital == self || !has_proof_or_none) return reject(Reject::delivery_records);
  HeldRecord held;
  held.patient = record.patient;
  held.place = {1, 1};
  held.terms = record.terms;
  held.body = body.body;
  held.title = record.title;
  held.media_type = record.media_type;
  held.size = body.size;
  held.factor = Secret<Scalar>(Scalar(1));
  held.proof = record.proof;
  held.note.value = record.note;
  step.put(inherited_records, hash_of(record.terms), held);
  step.put(inherited_by_patient, {record.patient, hash_of(record.terms)}, Byte{1});
  step.erase(bodies_in_doubt, body.body);
  count(step, [&](HospitalCounts& counts) {
    ++counts.records;
    counts.bytes += body.size;
  });
  return {};
}

void readdress(WriteSet& step, const HandedRecord& record) {
  const TransactionHash htxm = hash_of(record.terms);
  auto held = step.get(inherited_records, htxm);
  if (!held || held->patient == record.patient || record.patient.role != Role::patient) return;
  step.erase(inherited_by_patient, {held->patient, htxm});
  held->patient = record.patient;
  step.put(inherited_records, htxm, *held);
  step.put(inherited_by_patient, {record.patient, htxm}, Byte{1});
}

std::optional<HeldRecord> next_to_hand_over(const WriteSet& step, const std::optional<TransactionHash>& after) {
  std::optional<HeldRecord> next;
  for (const auto& table : {held_records, inherited_records}) {
    step.for_each_from(table, {}, after.value_or(TransactionHash{}), [&](const TransactionHash& htxm, HeldRecord record) {
      if (htxm == after || record.is_erased || record.terms.doctor == desk()) return true;
      if (!next || htxm < hash_of(next->terms)) next = std::move(record);
      return false;
    });
  }
  return next;
}

std::string closing_notice(const Identity& hospital, const Identity& successor) {
  const std::string &closed = hospital.name.value, &keeper = successor.name.value;
  return closed + " has closed. " + keeper + " keeps your records of " + closed + " from now on. They are unchanged, and you decide as " +
         "before who reads them.\nWhat you had granted at " + closed + " has ended: a doctor who still needs a record asks you again.\n\n" +
         closed + " 已停止运营，您在该院的病历今后由 " + keeper + " 保管。病历内容不变，仍由您决定谁可以查看。\n您此前在 " + closed +
         " 的授权已失效：仍需查看病历的医生须重新向您申请。\n";
}

}  // namespace caduceus::roles
