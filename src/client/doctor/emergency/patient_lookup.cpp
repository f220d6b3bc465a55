// Finds a patient who has no card with them, and says what opens a patient's index (docs/protocol.md §13, "Lookup").
#include <nlohmann/json.hpp>

#include "client/doctor/emergency/doctor_matching.h"
#include "client/doctor/emergency/prepared_unlock.h"
#include "client/doctor/emergency/reason_input.h"
#include "client/network/custody_reader.h"
#include "client/scan/lock_words.h"
#include "client/scan/lookup_input.h"

namespace caduceus {
namespace {

struct FindInput {
  LookupInput by;
  ReasonInput reason;
  TypedPin pin;

  void declare(const Command& command) {
    by.declare(command);
    reason.declare(command);
    pin.declare(command);
  }
};

// Lookup asks every member that is up, since any one of them may lie or may have joined after the patient chose.
class Lookup {
 public:
  Lookup(DoctorSession& session, HospitalWatch& watch) : session_(session), watch_(watch), talks_(session, watch) {}

  // Failure: the hospital or SUP refuses; no member answers.
  Result<void> ask(const roles::Handle& handle, std::uint16_t reason, const PinOptions& pin) {
    TRY(const std::vector<HolderTalks::Question> questions, committed_questions(handle, reason, pin));
    const std::vector<HolderTalks::Heard> answers = talks_.ask(questions);
    Message why;
    bool is_answered = false;
    for (std::size_t i = 0; i < answers.size(); ++i) {
      const auto trouble = hear(questions[i].holder, answers[i]);
      if (trouble) why += "\n  " + troubles_.emplace_back(talks_.in_words(*trouble));
      is_answered = is_answered || !trouble;
    }
    if (!is_answered) return failure("no hospital answered the search, so it is not known whether the patient has records:{0}"_t, {why});
    return {};
  }

  // Returns first those whom most hospitals have named.
  [[nodiscard]] std::vector<Identity> candidates() const {
    std::vector<Identity> all;
    for (const Identity& patient : named_) {
      if (std::ranges::count(all, patient) == 0) all.push_back(patient);
    }
    std::ranges::stable_sort(all, std::greater(), [&](const Identity& one) { return std::ranges::count(named_, one); });
    all.resize(std::min(all.size(), roles::Candidates::most));
    return all;
  }
  [[nodiscard]] bool are_all() const { return are_all_; }
  [[nodiscard]] const std::vector<Message>& troubles() const { return troubles_; }

 private:
  Result<std::vector<HolderTalks::Question>> committed_questions(const roles::Handle& handle, std::uint16_t reason, const PinOptions& pin) {
    const Identity sought = roles::sought_by(handle);
    roles::WriteSet dropped = session_.step();  // a lookup opens no case
    const roles::EmergencyCase begun =
        roles::begin_opening(dropped, session_.self(), sought, sought, reason, session_.now(), session_.random());
    session_.tell("asking your hospital to endorse the request"_t);
    TRY(const sup::Committed committed, back_finger_attempt(session_, watch_, begun.terms, pin));
    const std::vector<Identity> members = session_.chains().hospitals();
    const std::size_t faults = session_.chains().committees().newest().committee->faults();
    const std::vector<Identity> ordered = watch_.ready_first(members, members.size() - faults, committed.height);
    const std::set<Identity> unreachable = watch_.unreachable(committed);
    std::vector<HolderTalks::Question> questions;
    for (const Identity& member : ordered) {
      // The own hospital has just answered, and its probe may have waited for that.
      if (unreachable.contains(member) && member != session_.self().hospital()) {
        troubles_.push_back(Message("{0} did not answer the search"_t, {member.name.value}));
        continue;
      }
      const auto signer = roles::ask_keyslot(session_.self(), begun, member, session_.now(), session_.random());
      if (!signer) return failure("the request"_t, signer.error());
      questions.push_back({member, {roles::LookUp{signer->request()}}});
    }
    return questions;
  }

  std::optional<roles::HolderTrouble> hear(const Identity& member, const HolderTalks::Heard& answer) {
    using Kind = roles::HolderTrouble::Kind;
    if (!answer) return {{member, Kind::silent}};
    if (const auto* const refusal = std::get_if<Refusal>(&*answer)) return {{member, Kind::refused, *refusal}};
    const auto found = roles::answer_to<roles::LookUp>(*answer);
    if (!found) return {{member, Kind::lied, Refusal::of(Reject::reply_kind)}};
    std::set<Identity> seen;
    for (const Identity& patient : found->patients.items) {
      if (patient.role == Role::patient && seen.insert(patient).second) named_.push_back(patient);
    }
    are_all_ = are_all_ && found->are_all;
    return std::nullopt;
  }

  DoctorSession& session_;
  HospitalWatch& watch_;
  HolderTalks talks_;
  std::vector<Identity> named_;  // once for each hospital that named them
  bool are_all_ = true;
  std::vector<Message> troubles_;
};

Result<std::vector<threshold::LockName>> locks_of_patient(DoctorSession& session, HospitalWatch& watch, const Identity& patient) {
  TRY(KnownVault vault, find_vault(session, patient));
  return locks_of(session, watch, vault);
}

struct PatientLocks {
  std::string patient;
  std::optional<std::vector<PatientLock>> locks;  // null: no hospital said
  CADUCEUS_KEYS(PatientLocks, patient, locks);
};
struct FoundPatients {
  std::vector<PatientLocks> candidates;
  CADUCEUS_KEYS(FoundPatients, candidates);
};

Result<Reported<FoundPatients>> find_patient(DoctorSession& session, const FindInput& input) {
  TRY(const std::uint16_t reason, input.reason.read());
  TRY(const LookupInput::Handles handles, input.by.read(session.self().net));
  TRY(const PinOptions pin, input.pin.confirming(session));
  HospitalWatch watch(session.chains());
  TRY(const bool is_possible, has_level(session.chains().sup(), sup::locks_level));
  if (!is_possible)
    return failure(
        "fingerprints, emergency cards and the lookup work only once the hospitals hold the keys together and all run the newest release: ask your hospital"_t);
  Lookup lookup(session, watch);
  for (const auto& handle : {handles.by_number, handles.by_name}) {
    if (handle && lookup.candidates().empty()) TRY_VOID(lookup.ask(*handle, reason, pin));
  }

  Reported<FoundPatients> report;
  report.troubles = lookup.troubles();
  std::vector<PatientLocks>& found = report.output.candidates;
  for (const Identity& patient : lookup.candidates()) {
    const auto locks = locks_of_patient(session, watch, patient);
    found.push_back({to_string(patient), locks ? std::optional(lock_keys(*locks)) : std::nullopt});
    report.say(to_string(patient), locks ? locks_in_words(session.language(), *locks) : session.say(locks.error()));
  }
  if (!lookup.are_all()) report.troubles.emplace_back("More people match than are listed: search by the identity number."_t);
  report.say(session.say(
      found.empty()
          ? "No patient was found. The patient may still have records: only those who chose it can be found this way. Check the spelling, and look for an emergency card, also on the lock screen of their phone."_t
          : "Confirm by the finger: caduceus doctor emergency open --known PATIENT --scan TOUCHES --reason REASON"_t));
  return report;
}

Result<Reported<PatientLocks>> show_locks(DoctorSession& session, const PresentedInput& input) {
  TRY(const auto prepared, prepare_unlock(session, input));
  Reported report(PatientLocks{to_string(prepared->vault.patient), lock_keys(prepared->locks)});
  report.say(session.say("opens in an emergency"_t), locks_in_words(session.language(), prepared->locks));
  return report;
}

}  // namespace

void add_lookup(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "emergency find",
                            "Find a patient without a card; the search is recorded, and the patient sees it"_t,
                            "doctor emergency find --dir dr-lee --name 'Ann Lee' --born 1948-01-31 --reason unconscious", find_patient));
  table.push_back(operation(Effect::reads, "emergency locks",
                            "Show which fingers a patient has enrolled, and whether they have an emergency card"_t,
                            "doctor emergency locks --dir dr-lee --patient card", show_locks));
}

}  // namespace caduceus
