#include "mllp/receiver.h"

#include <algorithm>
#include <iostream>

#include "client/hospital/patient_numbers.h"
#include "client/intake/intake.h"
#include "core/crypto/hash.h"
#include "host/formats/hl7v2.h"
#include "host/formats/hl7v2_patients.h"
#include "host/runtime/system.h"
#include "mllp/acknowledgement.h"

namespace caduceus::mllp {
namespace {

namespace v2 = formats::v2;

Verdict not_a_member() { return {Verdict::Kind::accepted, "not_member", "the patient has not joined; nothing was kept"}; }

Verdict verdict_on(const roles::NumberMatch& match, const clinical::Person& person, const std::string& if_member) {
  if (match.verdict == roles::NumberVerdict::member) return {Verdict::Kind::accepted, if_member};
  if (match.verdict == roles::NumberVerdict::not_member) return not_a_member();
  return {Verdict::Kind::unknown_patient, is_conflict(match.verdict) ? "patient_other" : "patient_unclear",
          explain_verdict(match.verdict, person, Language::english)};
}

Result<Verdict> verdict_on(const IntakeOutcome& outcome) {
  using Status = IntakeOutcome::Status;
  // Staff have to act on this one, and only errors reach their queue.
  if (outcome.code == "move_not_followed") return Verdict{Verdict::Kind::invalid, outcome.code, outcome.why};
  if (outcome.code == "moved" || outcome.code == "number_reused") {
    return Verdict{Verdict::Kind::accepted, (outcome.status == Status::written ? "stored " : "not_member ") + outcome.code, outcome.why};
  }
  switch (outcome.status) {
    case Status::written: return Verdict{Verdict::Kind::accepted, "stored", outcome.why};
    case Status::repeat:
    case Status::outdated: return Verdict{Verdict::Kind::accepted, "already_stored"};
    case Status::not_member: return not_a_member();
    case Status::refused:
      return Verdict{outcome.code.starts_with("patient") ? Verdict::Kind::unknown_patient : Verdict::Kind::invalid, outcome.code,
                     outcome.why};
    case Status::try_again: break;
  }
  return failure("the node cannot store it now");
}

// Senders reuse control ids when a counter restarts, and some stamp a new time on a message that they send again.
std::string message_id(const v2::Message& message) {
  std::string all = message.sender() + "\r" + message.header()[9].text() + "\r" + message.header()[10].text();
  for (const v2::Segment& one : std::span(message.segments).subspan(1)) all.append("\r").append(one.text);
  return to_hex(sha256(as_bytes(all)));
}

class Reception {
 public:
  Reception(RecordsClient& node, const Identity& hospital, const v2::Message& message)
      : numbers_(node, hospital), intake_(node, hospital), message_(message), id_(message_id(message)) {}

  Result<Verdict> take(const v2::PatientPart& part, std::size_t index, bool is_alone) {
    const clinical::Person& patient = part.derived.heading.patient;
    const bool is_adt = message_.type() == "ADT";
    const bool is_merge = is_adt && clinical::is_among(message_.event(), {"A18", "A30", "A34", "A36", "A39", "A40", "A47"});
    if (is_merge && part.prior.empty()) return counted({Verdict::Kind::invalid, "invalid", "MRG-1 has no patient number"});
    for (const clinical::Person& prior : part.prior) {
      TRY(Verdict followed, is_merge ? merge(patient, prior) : check_move(patient, prior));
      if (followed.kind != Verdict::Kind::accepted) return counted(std::move(followed));
    }
    const std::optional<Bytes32> news = v2::clinical_digest(part.derived);
    if (!news) {
      TRY(const auto matches, numbers_.match({&patient, 1}));
      return counted(verdict_on(matches.front(), patient, is_merge ? "merged" : "nothing_clinical"));
    }
    auto record = formats::derived_record(part.derived, as_bytes(part.original), formats::hl7v2_media_type);
    if (!record) return counted({Verdict::Kind::invalid, "too_large", record.error().message});
    formats::Reading reading{formats::Format::hl7v2, {}, {part.derived.heading}};
    reading.imported.records.push_back(*std::move(record));
    std::vector<IntakeDocument> documents = documents_of(std::move(reading));
    IntakeDocument& document = documents.front();
    document.orders.is_alone = is_alone;
    document.message = id_ + "/" + std::to_string(index);
    if (!document.key.empty()) document.action = IntakeDocument::Action::replace;
    // Every transfer and change of address repeats the allergies and diagnoses. Only a change of these is a record.
    if (is_adt) {
      document.key = "ADT/" + message_.sender();
      document.action = IntakeDocument::Action::add;
      document.digest = news;
    }
    return verdict_on(intake_.take(source_, documents).front());
  }

 private:
  Verdict counted(Verdict verdict) {
    if (verdict.kind != Verdict::Kind::accepted) intake_.count_refusal(source_);
    return verdict;
  }

  [[nodiscard]] Result<Verdict> merge(const clinical::Person& patient, const clinical::Person& prior) const {
    TRY(const roles::NumberMatch merged, numbers_.merge(patient, prior));
    return verdict_on(merged, patient, "merged");
  }

  // Records cannot follow a visit or an account that moves away from a member, so the staff have to hear of it.
  [[nodiscard]] Result<Verdict> check_move(const clinical::Person& patient, const clinical::Person& prior) const {
    TRY(const auto both, numbers_.match(std::array{patient, prior}));
    const auto &to = both.front().member, &from = both.back().member;
    if (!from || (to && to->patient == from->patient)) return Verdict{};
    return Verdict{Verdict::Kind::invalid, "move_not_followed", "withdraw the prior patient's results and documents, and send them again"};
  }

  IntakeSource source_{"hl7v2"};
  NumbersClient numbers_;
  Intake intake_;
  const v2::Message& message_;
  std::string id_;
};

Result<Verdict> take_message(RecordsClient& node, const Identity& hospital, const v2::Message& message) {
  if (message.is_test()) return Verdict{Verdict::Kind::not_production, "not_production", "MSH-11 must be P"};
  if (!clinical::is_among(message.type(), {"ADT", "ORU", "MDM", "OUL", "PPR", "OMP", "RDE", "RDS", "RAS", "VXU"}))
    return Verdict{Verdict::Kind::unsupported_type, "unsupported_type", "send ADT, ORU, MDM, OUL, PPR, OMP, RDE, RDS, RAS or VXU"};
  const auto parts = v2::read_patients(message);
  if (!parts) return Verdict{Verdict::Kind::invalid, "invalid", parts.error().message};
  Reception reception(node, hospital, message);
  Verdict worst{Verdict::Kind::accepted, "nothing_clinical"};
  clinical::Texts codes;
  codes.reserve(parts->size());
  for (std::size_t i = 0; i < parts->size(); ++i) {
    TRY(Verdict one, reception.take((*parts)[i], i, parts->size() == 1));
    codes.push_back(one.code);
    if (parts->size() > 1) one.text.insert(0, "PID " + std::to_string(i + 1) + ": ");
    if (i == 0 || one.kind > worst.kind) worst = std::move(one);
  }
  return codes.size() > 1 && worst.kind == Verdict::Kind::accepted ? Verdict{worst.kind, clinical::joined(codes, ", ")} : worst;
}

Result<Verdict> take_block(RecordsClient& node, const Identity& hospital, const Block& block) {
  if (block.is_too_large) return Verdict{Verdict::Kind::invalid, "too_large", "a message may have 24 MiB"};
  const auto messages = v2::split_messages(block.message);
  if (!messages) return Verdict{Verdict::Kind::unreadable, "invalid", messages.error().message};
  if (messages->size() > 1) return Verdict{Verdict::Kind::unreadable, "invalid", "send each message in an MLLP block of its own"};
  const auto message = v2::parse_message(messages->front());
  if (!message) return Verdict{Verdict::Kind::invalid, "invalid", message.error().message};
  return take_message(node, hospital, *message);
}

}  // namespace

Result<std::string> receive(RecordsClient& node, const Identity& hospital, const Block& block) {
  if (v2::without_padding(block.message).empty() && !block.is_too_large) return std::string();  // a keep-alive
  TRY(const Verdict verdict, take_block(node, hospital, block));
  ByteArray<10> id{};
  SystemRandom().fill(id);
  if (verdict.kind != Verdict::Kind::accepted)
    std::clog << "MLLP: refused a message (" + verdict.code + "), acknowledgement " + to_hex(id) + "\n";
  if (verdict.code.find("number_reused") != std::string::npos)
    std::clog << "MLLP: another patient's chart has a message's number (number_reused), acknowledgement " + to_hex(id) + "\n";
  return acknowledgement(block.message, verdict, static_cast<clinical::Seconds>(wall_clock().value() / 1000), to_hex(id));
}

}  // namespace caduceus::mllp
