#include "servers/mllp/receiver.h"

#include <algorithm>
#include <iostream>

#include "client/hospital/session/patient_numbers.h"
#include "client/intake/sent_documents.h"
#include "core/base/shown_text.h"
#include "core/roles/people/desk_code.h"
#include "host/formats/unwrapping.h"
#include "host/runtime/system.h"
#include "servers/mllp/acknowledgement.h"

namespace caduceus::mllp {
namespace {

namespace v2 = formats::v2;

Verdict not_a_member() { return {Verdict::Kind::accepted, "not_member", "the patient has not joined; nothing was kept"}; }

Verdict send_again() {
  return {Verdict::Kind::accepted, "send_again", "merged; the unknown number's messages were not kept: send them again"};
}

Verdict verdict_on(const roles::NumberMatch& match, const clinical::Person& person, const std::string& if_member) {
  if (match.member) return {Verdict::Kind::accepted, if_member};
  if (match.verdict == roles::NumberVerdict::not_member) return not_a_member();
  return {Verdict::Kind::unknown_patient, is_conflict(match.verdict) ? "patient_other" : "patient_unclear",
          explain_verdict(match.verdict, person, Language::english)};
}

Verdict refusal_with(const std::string& code, const std::string& why) {
  return {code.starts_with("patient") ? Verdict::Kind::unknown_patient : Verdict::Kind::invalid, code, why};
}

Result<Verdict> verdict_on(const IntakeOutcome& outcome) {
  using Status = IntakeOutcome::Status;
  // Only errors reach the staff's queue.
  if (outcome.needs_staff) return Verdict{Verdict::Kind::invalid, outcome.code, outcome.why};
  if (clinical::is_among(outcome.code, {"moved", "number_reused", "nothing_withdrawn"})) {
    const char* const own = outcome.status == Status::written      ? "stored "
                            : outcome.status == Status::unresolved ? "unresolved "
                                                                   : "not_member ";
    return Verdict{Verdict::Kind::accepted, own + outcome.code, outcome.why};
  }
  switch (outcome.status) {
    case Status::written: return Verdict{Verdict::Kind::accepted, "stored", outcome.why};
    case Status::repeat:
    case Status::outdated: return Verdict{Verdict::Kind::accepted, "already_stored"};
    case Status::not_member: return not_a_member();
    case Status::unresolved: return Verdict{Verdict::Kind::accepted, "unresolved", outcome.why};
    case Status::refused: return refusal_with(outcome.code, outcome.why);
    case Status::try_again: break;
  }
  return failure("{0}", {outcome.why});
}

Result<bool> has_fed_death(const OwnNode& node, const Identity& patient) {
  roles::AskStandings ask;
  ask.patients.items.push_back(patient);
  TRY(const auto found, node.ask(ask));
  return std::ranges::any_of(found.items,
                             [](const roles::PatientStanding& one) { return one.note.death.holds() && !one.is_death_by_desk; });
}

// Takes one message, and counts it under its sender.
class Reception {
 public:
  Reception(const OwnNode& node, const Block& block, std::span<const std::string> senders, const std::string& charset)
      : node_(node), numbers_(node), intake_(node), block_(block), senders_(senders), charset_(charset) {
    const v2::Message head = header_of(block.message, charset);
    // A refused claim must not count as a sign of life from the real sender.
    if (is_allowed(head) && head.sender() != "@")
      source_.sender = shown_text(source_.name + ":" + head.sender(), IntakeSource::longest_name);
    item_ = clinical::joined({clinical::joined({head.type(), head.event()}, "^"), head.header()[10].code()}, " ");
  }

  [[nodiscard]] std::string described() const { return clinical::joined({source_.sender, item_}, " "); }

  Result<Verdict> take() {
    using enum Verdict::Kind;
    if (block_.is_too_large) return counted({invalid, "too_large", "a message may have 24 MiB"});
    const auto messages = v2::split_messages(block_.message);
    if (!messages) return counted({unreadable, "invalid", messages.error().message});
    if (messages->size() > 1) return counted({unreadable, "invalid", "send each message in an MLLP block of its own"});
    const auto message = v2::parse_message(messages->front(), {charset_});
    if (!message) return counted({invalid, formats::is_undecodable(message.error()) ? "charset" : "invalid", message.error().message});
    if (message->type() == "ACK") return Verdict{};
    if (!is_allowed(*message)) return counted({invalid, "sender_other", "--mllp-sender does not list this certificate with this sender"});
    if (message->is_test()) return counted({not_production, "not_production", "MSH-11 must be P"});
    if (!clinical::is_among(message->type(), {"ADT", "ORU", "MDM", "OUL", "PPR", "ORM", "OMP", "RDE", "RDS", "RAS", "VXU"}))
      return counted({unsupported_type, "unsupported_type", "send ADT, ORU, MDM, OUL, PPR, ORM, OMP, RDE, RDS, RAS or VXU"});
    const auto parts = v2::read_patients(*message);
    if (!parts) return counted({invalid, "invalid", parts.error().message});
    if (parts->empty()) return counted({accepted, "nothing_clinical"});
    return take_parts(*message, *parts);
  }

 private:
  [[nodiscard]] bool is_allowed(const v2::Message& message) const {
    return senders_.empty() || std::ranges::count(senders_, block_.client + "=" + message.sender()) > 0;
  }

  Result<Verdict> take_parts(const v2::Message& message, const std::vector<v2::PatientPart>& parts) {
    const std::string id = message_id(message) + "/";
    Verdict worst;
    clinical::Texts codes;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      TRY(Verdict one, take_part(message, parts[i], id + std::to_string(i), parts.size() == 1));
      codes.push_back(one.code);
      if (parts.size() > 1) one.text.insert(0, "PID " + std::to_string(i + 1) + ": ");
      if (i == 0 || one.kind > worst.kind) worst = std::move(one);
    }
    return codes.size() > 1 && worst.kind == Verdict::Kind::accepted ? Verdict{worst.kind, clinical::joined(codes, ", ")} : worst;
  }

  Result<Verdict> take_part(const v2::Message& message, const v2::PatientPart& part, const std::string& id, bool is_alone) {
    const clinical::Person& patient = part.derived.heading.patient;
    const bool is_merge = message.type() == "ADT" && clinical::is_among(message.event(), {"A18", "A30", "A34", "A36", "A39", "A40", "A47"});
    if (is_merge && part.prior.empty()) return counted({Verdict::Kind::invalid, "invalid", "MRG-1 has no patient number"});
    bool lacks_records = false;
    for (const clinical::Person& prior : part.prior) {
      TRY(Verdict followed, is_merge ? merge(patient, prior, message.event() == "A47" ? Renumbering::change : Renumbering::merge)
                                     : check_move(patient, prior));
      if (followed.kind != Verdict::Kind::accepted) return counted(std::move(followed));
      lacks_records = lacks_records || followed.code == send_again().code;
    }
    TRY(Verdict verdict, take_content(message, part, id, is_alone, is_merge));
    return lacks_records && verdict.kind == Verdict::Kind::accepted ? send_again() : verdict;
  }

  Result<Verdict> take_content(const v2::Message& message, const v2::PatientPart& part, const std::string& id, bool is_alone,
                               bool is_merge) {
    const clinical::Person& patient = part.derived.heading.patient;
    auto read = document_of(message, part);
    if (read && !*read) {
      TRY(const auto matches, numbers_.match({&patient, 1}));
      // Nearly every update says that the patient lives. That is news only after a reported death.
      const auto& member = matches.front().member;
      TRY(const bool is_news, member&& part.derived.heading.is_alive ? has_fed_death(node_, member->patient) : false);
      if (!is_news) return counted(verdict_on(matches.front(), patient, is_merge ? "merged" : "nothing_clinical"));
      v2::PatientPart correction = part;
      correction.derived.narrative.push_back({part.derived.heading.title, "The patient is alive. 患者在世。"});
      read = document_of(message, correction);
    }
    if (!read && formats::is_undecodable(read.error())) return counted({Verdict::Kind::invalid, "charset", read.error().message});
    if (!read) return counted(refusal_with(formats::is_about_another(read.error()) ? "patient_other" : "too_large", read.error().message));
    IntakeDocument& document = **read;
    document.orders.is_alone = is_alone;
    document.message = id;
    document.item = item_;
    return verdict_on(intake_.take(source_, {&document, 1}).front());
  }

  Verdict counted(Verdict verdict) {
    std::optional<IntakeOutcome> outcome;
    if (verdict.kind != Verdict::Kind::accepted) outcome = IntakeOutcome{IntakeOutcome::Status::refused, verdict.code};
    if (verdict.code == "not_member") outcome = IntakeOutcome{IntakeOutcome::Status::not_member};
    intake_.count(source_, outcome, item_);
    return verdict;
  }

  [[nodiscard]] Result<Verdict> merge(const clinical::Person& patient, const clinical::Person& prior, Renumbering kind) const {
    TRY(const roles::NumberMatch merged, numbers_.merge(patient, prior, kind));
    TRY(const bool lacks_records, numbers_.lacks_merged_records(merged));
    return lacks_records ? send_again() : verdict_on(merged, patient, "merged");
  }

  // Records cannot follow a visit or an account that moves away from a member, so the staff have to hear of it.
  [[nodiscard]] Result<Verdict> check_move(const clinical::Person& patient, const clinical::Person& prior) const {
    TRY(const auto both, numbers_.match(std::array{patient, prior}));
    const auto &to = both.front().member, &from = both.back().member;
    if (!from || (to && to->patient == from->patient)) return Verdict{};
    return Verdict{Verdict::Kind::invalid, "move_not_followed", "withdraw the prior patient's results and documents, and send them again"};
  }

  IntakeSource source_{hl7v2_source};
  const OwnNode& node_;
  NumbersClient numbers_;
  Intake intake_;
  const Block& block_;
  std::span<const std::string> senders_;
  const std::string& charset_;
  std::string item_;
};

}  // namespace

Result<std::string> receive(const OwnNode& node, const Block& block, std::span<const std::string> senders, const std::string& charset) {
  if (v2::without_padding(block.message).empty() && !block.is_too_large) return std::string();  // a keep-alive
  Reception reception(node, block, senders, charset);
  TRY(const Verdict verdict, reception.take());
  ByteArray<10> id{};
  SystemRandom().fill(id);
  if (verdict.kind != Verdict::Kind::accepted)
    std::clog << "MLLP: refused a message (" + verdict.code + "), acknowledgement " + to_hex(id) + ": " + reception.described() + "\n";
  if (verdict.code.find("number_reused") != std::string::npos)
    std::clog << "MLLP: another patient's chart has a message's number (number_reused), acknowledgement " + to_hex(id) + "\n";
  return acknowledgement(block.message, verdict, static_cast<clinical::Seconds>(wall_clock().value() / 1000), to_hex(id), charset);
}

}  // namespace caduceus::mllp
