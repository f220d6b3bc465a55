
#include "core/roles/hospital/emergency/hospital_backing.h"

#include <set>

#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/mail/notifications.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/emergency_rows.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

// Is encoded as a HeldDispute, whose curve points are slow to decode.
struct SkimmedDispute {
  TransactionHash dispute{};
  Identity patient, reply_to;
  ByteArray<2 * G1::encoded_size> points{};
  Identity relay;
  Text<1, 4096> words;
  TransactionHash htxu{};
  std::optional<Text<1, 4096>> answer;
  bool is_answered = false;

  static auto fields(auto& self, auto visit) {
    return visit(self.dispute, self.patient, self.reply_to, self.points, self.relay, self.words, self.htxu, self.answer, self.is_answered);
  }
};
constexpr Table<TransactionHash, SkimmedDispute> skimmed_disputes{hospital_table::held_disputes};
constexpr Table<TransactionHash, Byte> unanswered_disputes{hospital_table::unanswered_disputes};
// By the name that raised the dispute, and the dispute's hash.
constexpr Table<std::pair<Identity, TransactionHash>, Byte> disputes_by_patient{hospital_table::disputes_by_patient};

// Retired names count too, because the doctor's hospital often has no file of the patient, and so never moves their name.
std::set<TransactionHash> disputes_raised_by(const WriteSet& step, const Identity& patient) {
  std::set<TransactionHash> found;
  const auto add = [&](const auto& key, Byte /*unused*/) {
    if (found.size() < most_patient_disputes) found.insert(key.second);
    return found.size() < most_patient_disputes;
  };
  step.for_each_under(disputes_by_patient, encode(patient), add);
  for (const EarlierName& earlier : earlier_names_of(step, patient)) step.for_each_under(disputes_by_patient, encode(earlier.name), add);
  return found;
}

// Says how many read requests a doctor's last unlock still covers.
struct ReadAllowance {
  Time until;
  std::uint32_t reads = 0;

  static auto fields(auto& self, auto visit) { return visit(self.until, self.reads); }
};
constexpr Table<Identity, ReadAllowance> read_allowances{hospital_table::read_allowances};
constexpr Table<OpeningsKey, std::uint32_t> case_reads{hospital_table::case_reads};

DoctorBackings backings_of(const WriteSet& step, const Identity& doctor) {
  return step.get(doctor_backings, doctor).value_or(DoctorBackings{});
}

std::uint32_t backings_today(const DoctorBackings& kept, Time now) { return kept.day == now.value() / day_length ? kept.backings : 0; }

}  // namespace

void require_confirmations(WriteSet& step, bool are_required) { step.put(confirmation_rule, Byte{0}, are_required); }

bool are_confirmations_required(const WriteSet& step) { return step.get(confirmation_rule, Byte{0}).value_or(false); }

std::optional<G2> pin_key_of(const WriteSet& step, const Identity& doctor) { return backings_of(step, doctor).key; }

Checked<void> keep_pin_key(WriteSet& step, const Identity& doctor, const G2& key) {
  DoctorBackings kept = backings_of(step, doctor);
  if (kept.key && *kept.key != key) return reject(Reject::pin_taken);
  kept.key = key;
  step.put(doctor_backings, doctor, kept);
  return {};
}

void reset_pin_key(WriteSet& step, const Identity& doctor) {
  DoctorBackings kept = backings_of(step, doctor);
  kept.key.reset();
  step.put(doctor_backings, doctor, kept);
}

Checked<void> check_confirmation(const std::optional<G2>& key, bool is_required, const TransactionHash& htxu,
                                 const std::optional<G1>& confirmation) {
  if (!key || !confirmation) return is_required ? reject(Reject::backing_unconfirmed) : Checked<void>();
  if (!verify_part(AffineG2(*key), htxu, *confirmation)) return reject(Reject::backing_unconfirmed);
  return {};
}

Checked<std::uint32_t> count_backing(WriteSet& step, const Identity& doctor, EmergencyKind kind, Time now) {
  const ReadAllowance left = step.get(read_allowances, doctor).value_or(ReadAllowance{});
  if (kind == EmergencyKind::read && left.reads > 0 && now < left.until) {
    step.put(read_allowances, doctor, ReadAllowance{left.until, left.reads - 1});
    return 0U;
  }
  DoctorBackings kept = backings_of(step, doctor);
  kept.backings = backings_today(kept, now) + 1;
  if (kept.backings > most_backings_a_day) return reject(Reject::backing_limit);
  kept.day = now.value() / day_length;
  step.put(doctor_backings, doctor, kept);
  step.put(read_allowances, doctor, ReadAllowance{now + day_length, reads_of_unlock});
  return kept.backings;
}

std::uint32_t count_patients_read(const WriteSet& step, const Identity& doctor, Time now) {
  std::uint32_t count = 0;
  step.for_each_under(case_reads, encode(std::pair(now.value() / day_length, doctor)),
                      [&](const OpeningsKey& /*key*/, std::uint32_t /*reads*/) { return ++count > 0; });
  return count;
}

Checked<void> count_read(WriteSet& step, const Identity& doctor, const Identity& patient, Time now) {
  const OpeningsKey key{now.value() / day_length, doctor, patient};
  const std::uint32_t reads = step.get(case_reads, key).value_or(0);
  if (reads >= most_reads_of_case || (reads == 0 && count_patients_read(step, doctor, now) >= most_backings_a_day))
    return reject(Reject::emergency_limit);
  step.put(case_reads, key, reads + 1);
  return {};
}

Checked<void> take_dispute(WriteSet& step, const Identity& hospital, const DisputeWords& said,
                           const std::optional<sup::DisputeRecord>& dispute, const std::optional<sup::EmergencyRecord>& emergency,
                           const Identity& account) {
  if (!dispute || !emergency || emergency->terms.hospital != hospital) return reject(Reject::request_unknown);
  auto held = step.get(held_disputes, said.dispute);
  // A patient who has replaced their keys says where the answer is to go now.
  if (held && held->said.patient != said.patient && present_name(step, held->said.patient) == said.patient) {
    held->said.patient = said.patient;
    held->said.reply_to = said.reply_to;
    step.put(held_disputes, said.dispute, *held);
    return {};
  }
  const bool is_repeated = held && (held->said.patient == said.patient || held->said.reply_to.key.identity == said.patient);
  if (!is_repeated && dispute->terms.account != account) return reject(Reject::caller_other);
  if (dispute->terms.text != dispute_text_hash(said.words.value)) return reject(Reject::delivery_records);
  if (held) return {};
  step.put(held_disputes, said.dispute, HeldDispute{said, dispute->terms.htxu, {}, false});
  step.put(unanswered_disputes, said.dispute, Byte{0});
  step.put(disputes_by_patient, {said.patient, said.dispute}, Byte{0});
  return {};
}

Checked<void> take_disputed_records(WriteSet& step, const Identity& patient, const DisputedRecords& records) {
  const auto dispute = step.get(held_disputes, records.dispute);
  if (!dispute) return reject(Reject::request_unknown);
  if (dispute->said.patient != patient) return reject(Reject::caller_other);
  step.put(disputed_records, records.dispute, records);
  return {};
}

Checked<DisputeAnswerTerms> answer_dispute(WriteSet& step, const Identity& hospital, const AnswerDispute& answer, Time now) {
  auto dispute = step.get(held_disputes, answer.dispute);
  if (!dispute) return reject(Reject::request_unknown);
  if (dispute->answer && dispute->answer->value != answer.words.value) return reject(Reject::dispute_answered);
  if (!dispute->answer) {
    dispute->answer = answer.words;
    step.put(held_disputes, answer.dispute, *dispute);
  }
  return DisputeAnswerTerms{hospital, answer.dispute, dispute_text_hash(dispute->answer->value), now};
}

std::vector<DisputeAnswerTerms> unconfirmed_answers(const WriteSet& step, const Identity& hospital, Time now) {
  std::vector<DisputeAnswerTerms> all;
  step.for_each_under(unanswered_disputes, {}, [&](const TransactionHash& dispute, Byte /*unused*/) {
    const SkimmedDispute held = step.get(skimmed_disputes, dispute).value();
    if (held.answer) all.push_back({hospital, dispute, dispute_text_hash(held.answer->value), now});
  });
  return all;
}

void dispute_answered(WriteSet& step, const TransactionHash& dispute) {
  auto held = step.get(held_disputes, dispute);
  CHECK(held && held->answer);
  if (held->is_answered) return;
  held->is_answered = true;
  step.erase(unanswered_disputes, dispute);
  step.put(held_disputes, dispute, *held);
  const Identity& to = held->said.reply_to.key.identity;
  if (present_name(step, to) == to) announce(step, {to, DisputeReply{dispute, {held->answer->value}}}, NotificationKind::answer);
}

Bytes index_open_disputes(WriteSet& step, const Bytes& from) {
  constexpr std::size_t disputes_at_once = 1024;
  ConsoleCursor next;
  for (const auto& [dispute, held] : read_page(step, skimmed_disputes, {}, {from}, next, disputes_at_once)) {
    if (!held.is_answered) step.put(unanswered_disputes, dispute, Byte{0});
  }
  return next.value;
}

Bytes index_disputes_by_patient(WriteSet& step, const Bytes& from) {
  constexpr std::size_t disputes_at_once = 1024;
  ConsoleCursor next;
  for (const auto& [dispute, held] : read_page(step, skimmed_disputes, {}, {from}, next, disputes_at_once))
    step.put(disputes_by_patient, {held.patient, dispute}, Byte{0});
  return next.value;
}

std::vector<OpenDispute> disputes_of(const WriteSet& step) {
  constexpr std::size_t most = 1024;  // of a DisputeList; answered ones get the room that is left
  std::set<TransactionHash> listed;
  const auto add = [&](const TransactionHash& dispute, const auto& /*row*/) {
    if (listed.size() < most) listed.insert(dispute);
    return listed.size() < most;
  };
  step.for_each_under(unanswered_disputes, {}, add);
  step.for_each_under(skimmed_disputes, {}, add);
  std::vector<OpenDispute> all;
  all.reserve(listed.size());
  for (const TransactionHash& dispute : listed) {
    SkimmedDispute held = step.get(skimmed_disputes, dispute).value();
    all.push_back({dispute, held.htxu, std::move(held.words), held.is_answered});
  }
  return all;
}

DisputeList disputes_in_context(const WriteSet& step, const EmergencyLookup& emergency_of, std::size_t most) {
  DisputeList list{{disputes_of(step)}, {}};
  auto& contexts = list.contexts.value.emplace().items;
  for (const OpenDispute& one : list.disputes.items) {
    const auto held = step.get(skimmed_disputes, one.dispute);
    const auto emergency = emergency_of(one.htxu);
    CHECK(held.has_value());
    if (!emergency) {  // A restored node has the words already, and SUP's blocks not yet.
      list.contexts.value.reset();
      return list;
    }
    DisputeList::Context context{
        held->patient, emergency->terms.doctor, emergency->terms.ts3, emergency->terms.kind == EmergencyKind::open, {}};
    if (auto records = step.get(disputed_records, one.dispute)) {
      const std::size_t size = encode(*records).size();
      if (size <= most) {
        most -= size;
        context.records = std::move(records->records);
      }
    }
    contexts.push_back(std::move(context));
  }
  return list;
}

Checked<Done> handle(const RequestContext& context, const DisputedRecords& request) {
  TRY_VOID(take_disputed_records(context.step, context.caller, request));
  return Done{};
}

Checked<PatientDisputes> handle(const RequestContext& context, const AskPatientDisputes& request) {
  const std::optional<Party>& address = request.reply_to;
  if (request.patient != context.caller && (context.caller != context.self || address)) return reject(Reject::caller_other);
  if (address && address->key.identity != context.caller) return reject(Reject::caller_other);
  PatientDisputes list;
  for (const TransactionHash& dispute : disputes_raised_by(context.step, request.patient)) {
    const SkimmedDispute held = context.step.get(skimmed_disputes, dispute).value();
    list.items.push_back({dispute, held.htxu, held.words, held.is_answered ? held.answer : std::nullopt});
    if (!address || (held.reply_to == context.caller && held.relay == address->relay)) continue;
    HeldDispute whole = context.step.get(held_disputes, dispute).value();
    whole.said.reply_to = *address;
    context.step.put(held_disputes, dispute, whole);
  }
  return list;
}

Checked<Done> handle(const RequestContext& context, const ResetPinKey& request) {
  reset_pin_key(context.step, request.doctor);
  return Done{};
}

}  // namespace caduceus::roles
