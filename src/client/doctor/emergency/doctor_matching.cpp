#include "client/doctor/emergency/doctor_matching.h"

#include <future>
#include <thread>

#include "client/network/custody_reader.h"
#include "client/scan/lock_words.h"
#include "core/base/shown_text.h"
#include "core/med/state.h"

namespace caduceus {
namespace {

using roles::HolderTrouble;
using roles::VaultOpening;
using threshold::LockName;
using threshold::ScanKind;

// Returns the lock that a scan is for. A patient's only finger need not be named, by the doctor or at enrolment.
Result<LockName> lock_for(const DoctorSession& session, const std::vector<LockName>& locks, const LockName& wanted) {
  const auto there = threshold::check_has(locks, wanted);
  if (there) return wanted;
  const std::string all = locks_in_words(session.language(), locks);
  const auto fingers = wanted.kind == ScanKind::finger ? std::ranges::count(locks, ScanKind::finger, &LockName::kind) : 0;
  const auto first = std::ranges::find(locks, ScanKind::finger, &LockName::kind);
  if (fingers == 1 && (wanted.number == 0 || first->number == 0)) return *first;
  if (fingers > 1 && wanted.number == 0) return failure("say which finger was scanned (--finger). The patient has set up: {0}"_t, {all});
  return failure("{0}: {1}. The patient has set up: {2}"_t,
                 {locks_in_words(session.language(), {&wanted, 1}), Message::of(there.error()), all});
}

// Reads the patient's account and the custody, and with them the hospitals' accounts that the agent lacks.
Result<void> read_from_sup(DoctorSession& session, KnownVault& vault) {
  std::vector<Identity> unknown = session.chains().hospitals();
  std::erase_if(unknown, [&](const Identity& hospital) { return session.step().get(roles::proven_accounts, hospital).has_value(); });
  std::vector<Bytes> keys{sup::StateKey::patient_account(vault.account), sup::StateKey::custody()};
  for (const Identity& hospital : unknown) keys.push_back(sup::StateKey::account(hospital));
  SupReader& sup = session.chains().sup();
  return sup.together(keys, [&]() -> Result<void> {
    TRY(const auto account, sup.patient_account(vault.account));
    if (!account.value)
      return failure(
          "{0} is neither a patient number nor the name of a patient known to you. The patient may still have records: use their emergency card, or search by identity number, or by name and birth date (emergency find)"_t,
          {vault.patient.name.value});
    vault.key_hash = account.value->key_hash;
    TRY(vault.custody, read_custody(sup));
    for (const Identity& hospital : unknown) static_cast<void>(session.account_of(hospital));  // who needs it reports a failure
    return {};
  });
}

Result<std::vector<LockName>> locks_in_slot(const Identity& patient, const roles::EncodedSlot& slot) {
  const auto all = roles::locks_of(slot);
  if (!all) return failure(Message("the patient {0}"_t, {to_string(patient)}), all.error());
  return all->names();
}

// Leaves out the proof. What fails here costs no request.
Result<VaultOpening::CommittedGuess> guess_at(DoctorSession& session, const KnownVault& vault, roles::EncodedSlot encoded,
                                              const threshold::Scan& scan) {
  TRY(const std::vector<LockName> all, locks_in_slot(vault.patient, encoded));
  TRY(const LockName lock, lock_for(session, all, scan.lock));
  auto slot = roles::load_slot_of(session.self().ppub, vault.patient, vault.key_hash, encoded, lock, side_by_side);
  if (slot && slot->holders_key != vault.custody.value().vault().public_key()) slot = reject(Reject::keyslot_key);
  if (!slot) return failure(Message("the patient {0}"_t, {to_string(vault.patient)}), slot.error());
  const std::size_t enrolled = slot->usable.items.size();
  if (scan.templates.size() != enrolled)
    return failure("the patient enrolled {0} fingers or eyes, and {1} scans were given: give one of each, in the order of enrolment"_t,
                   {std::to_string(enrolled), std::to_string(scan.templates.size())});
  auto pending = threshold::make_guess(*slot, session.self().identity(), scan.templates, session.random());
  if (!pending) return failure("the scan"_t, Reject::template_unusable);
  return VaultOpening::CommittedGuess{std::move(encoded), *std::move(slot), *std::move(pending), {}, {}};
}

// Any thread may call it.
void add_proof(VaultOpening::CommittedGuess& guess) {
  SystemRandom random;
  guess.proof = threshold::prove_scan(guess.slot, guess.pending, random, side_by_side);
}

class Matching {
 public:
  // REQUIRES: the hospitals hold the vault's key.
  Matching(DoctorSession& session, HospitalWatch& watch, const KnownVault& vault)
      : session_(session), watch_(watch), vault_(vault), custody_(vault.custody.value()), talks_(session, watch) {}

  // Returns whether the slot is of version 3 or 4. If the scan fits an older slot, a keeper that stays busy does not bar that way.
  Result<bool> fetch(bool fits_older_slot = false) {
    constexpr int most_retries = 3;
    if (vault_.fetched) {
      guess_.encoded = vault_.fetched->slot;
      unhelpful_ = vault_.fetched->unhelpful;
      return true;
    }
    // A keeper that waits for its shares is no holder, and gives the slot all the same.
    std::vector<Identity> places = order();
    for (const Identity& keeper : keepers()) {
      if (custody_.number_of(keeper) == 0) places.push_back(keeper);
    }
    for (std::span<const Identity> rest = places; !rest.empty() && lacking_ < keepers().size();) {
      const std::size_t at_once = std::min(rest.size(), custody_.threshold());
      if (ask_for_slot(rest.first(at_once))) return true;
      if (bars() >= custody_.threshold()) break;
      rest = rest.subspan(at_once);
    }
    if (bars() > 0) return tl::unexpected(Failure::of(Reject::emergency_barred));
    // A keeper remembers a slot that its blob store gave too late.
    for (int retry = 0; retry < most_retries && !busy_.empty(); ++retry) {
      const std::vector<Identity> again = std::exchange(busy_, {});
      std::erase_if(unhelpful_, [&](const HolderTrouble& one) { return std::ranges::count(again, one.holder) > 0; });
      std::this_thread::sleep_for(std::chrono::seconds(retry));
      if (ask_for_slot(again)) return true;
    }
    const auto is_closed = [](const HolderTrouble& one) { return one.refusal.reason.value == name(Reject::patient_left); };
    // One hospital's word must not make the doctor give up.
    if (static_cast<std::size_t>(std::ranges::count_if(unhelpful_, is_closed)) >= custody_.threshold() && busy_.empty()) {
      return failure(
          "the patient has closed their account, so their card and fingerprints no longer work. Phone their hospital for the records"_t);
    }
    if (lacking_ > 0 && (busy_.empty() || fits_older_slot)) return false;
    return failure("no hospital provided the patient's emergency key; try again in a moment: {0}"_t, {in_words(unhelpful_)});
  }

  // REQUIRES, as does the next: fetch() has returned true.
  [[nodiscard]] KnownVault::Fetched fetched() && { return {std::move(guess_.encoded), std::move(unhelpful_)}; }

  Result<OpenedVault> open(const WantedVault& wanted, MatchingReport& report) {
    const bool is_proven = wanted.guess != nullptr && wanted.guess->slot.hash == vault_.slot.slot;
    TRY(guess_, is_proven ? std::exchange(*wanted.guess, {}) : guess_at(session_, vault_, std::move(guess_.encoded), wanted.scan));
    auto committed = [&] {
      const std::jthread prover([&] {
        if (!is_proven) add_proof(guess_);
      });
      return commit_opening(session_, wanted, vault_, threshold::opening_nonce(guess_.slot.lock, guess_.pending.guess.id()));
    }();
    TRY(roles::EmergencyCase opened, std::move(committed));
    guess_.htxu = opened.htxu();
    committed_ = opened.committed.value().height;
    TRY(VaultKey key, compare(report));
    report.sent = talks_.sent();
    report.received = talks_.received();
    return OpenedVault{std::move(opened), std::move(key)};
  }

 private:
  [[nodiscard]] const std::vector<Identity>& keepers() const { return vault_.slot.holders.items; }

  // Counts the hospitals that have refused the keyslot because the patient has reported this doctor.
  [[nodiscard]] std::size_t bars() const {
    const auto is_bar = [](const HolderTrouble& one) { return one.refusal.reason.value == name(Reject::emergency_barred); };
    return static_cast<std::size_t>(std::ranges::count_if(unhelpful_, is_bar));
  }

  // Whoever was silent when the slot was fetched, hangs, or lacks the committed request is asked last.
  [[nodiscard]] std::vector<Identity> order() const {
    std::vector<Identity> holders = roles::holders_in_order(custody_, keepers(), session_.self().hospital());
    std::ranges::stable_partition(holders, [&](const Identity& holder) {
      return std::ranges::none_of(
          unhelpful_, [&](const HolderTrouble& one) { return one.holder == holder && one.kind == HolderTrouble::Kind::silent; });
    });
    return watch_.ready_first(std::move(holders), custody_.threshold(), committed_);
  }

  // The whole quorum is asked, since a holder decodes the slot when it gives it out.
  bool ask_for_slot(std::span<const Identity> holders) {
    const roles::RecordRequest request = roles::AskSlot{vault_.patient, vault_.slot.slot, session_.self().licence};
    std::vector<HolderTalks::Question> questions;
    for (const Identity& holder : holders) questions.push_back({holder, {request}});
    const std::vector<HolderTalks::Heard> answers = talks_.ask(questions);
    for (std::size_t i = 0; i < answers.size(); ++i) take_slot(holders[i], answers[i]);
    return !guess_.encoded.value.empty();
  }

  void take_slot(const Identity& holder, const HolderTalks::Heard& answer) {
    if (!answer) return unhelpful_.push_back({holder, HolderTrouble::Kind::silent});
    if (const auto* const refusal = std::get_if<Refusal>(&*answer)) {
      const bool is_keeper = std::ranges::count(keepers(), holder) > 0;
      if (is_keeper && refusal->reason.value == name(Reject::keyslot_unknown)) ++lacking_;
      if (is_keeper && refusal->reason.value == name(Reject::hospital_busy)) busy_.push_back(holder);
      return unhelpful_.push_back({holder, HolderTrouble::Kind::refused, *refusal});
    }
    roles::EncodedSlot slot{roles::answer_to<roles::AskSlot>(*answer).value_or(roles::RawBytes{}).value};
    if (roles::hash_of_slot(slot) != vault_.slot.slot)
      return unhelpful_.push_back({holder, HolderTrouble::Kind::lied, Refusal::of(Reject::keyslot_other)});
    guess_.encoded = std::move(slot);
  }

  Result<VaultKey> compare(MatchingReport& report) {
    constexpr int most_passes = 3;
    VaultOpening opening(guess_, custody_, order());
    for (int pass = 1;; ++pass) {
      for (auto questions = next(opening); !questions.empty(); questions = next(opening)) opening.hear(talks_.ask(questions), side_by_side);
      if (pass == most_passes || !opening.is_worth_again()) break;
      std::this_thread::sleep_for(std::chrono::seconds(pass - 1));
      if (auto newer = read_custody(session_.chains().sup()); newer && *newer) custody_ = **std::move(newer);
      opening.try_again(custody_, order());
    }
    std::vector<HolderTrouble> lies = unhelpful_;
    lies.insert(lies.end(), opening.troubles().begin(), opening.troubles().end());
    std::erase_if(lies, [](const HolderTrouble& one) { return one.kind != HolderTrouble::Kind::lied; });
    for (const HolderTrouble& lie : lies) report.lies.push_back(talks_.in_words(lie));
    report.quorum = opening.quorum();

    const Checked<VaultKey>& outcome = opening.outcome();
    if (outcome) return outcome->copy();
    // Of k holders that say so, one is honest.
    const auto is_refused_as = [&](Reject reason) {
      const auto says_so = [&](const HolderTrouble& one) { return one.refusal.reason.value == name(reason); };
      return outcome.error() == Reject::holders_too_few &&
             std::cmp_greater_equal(std::ranges::count_if(opening.troubles(), says_so), custody_.threshold());
    };
    if (is_refused_as(Reject::card_cancelled)) return refuse_card(opening.troubles());
    if (is_refused_as(Reject::emergency_barred)) return tl::unexpected(Failure::of(Reject::emergency_barred));
    if (is_refused_as(Reject::emergency_limit) && guess_.slot.lock.kind == ScanKind::card)
      return failure(
          "you have reached your daily limit of unlocks by emergency card, until midnight UTC; a colleague can still use the card (emergency_limit)"_t);
    if (is_refused_as(Reject::emergency_limit))
      return failure(
          "use the emergency card, or ask a doctor at another hospital to try the finger. You or your hospital have used up the attempts by fingerprint or scan until midnight UTC (emergency_limit)"_t);
    if (outcome.error() == Reject::holders_too_few)
      return failure(
          "{0} hospitals have to compare the scan together, but fewer did; start emergency access again when more of them answer: {1}"_t,
          {std::to_string(custody_.threshold()), in_words(opening.troubles())});
    Message why = Message::refused("the scan"_t, outcome.error());
    if (outcome.error() == Reject::biometrics_differ)
      why = Message(
          "{0}. Each scan needs a new emergency request, which the patient sees: start emergency access again with the new scan"_t, {why});
    return failure(why + in_words(lies));
  }

  // Names the hospital that has ended the card, if enough holders do so that one of them is honest.
  [[nodiscard]] tl::unexpected<Failure> refuse_card(std::span<const HolderTrouble> troubles) const {
    for (const HolderTrouble& one : troubles) {
      const std::string& why = one.refusal.explanation.value;
      const auto agrees = [&](const HolderTrouble& other) { return other.refusal.explanation.value == why; };
      if (!why.starts_with(roles::card_ended_by) || std::cmp_less(std::ranges::count_if(troubles, agrees), custody_.threshold())) continue;
      std::string hospital = why.substr(roles::card_ended_by.size());
      for (const Identity& member : session_.chains().hospitals()) {
        if (member.name.value == hospital) hospital = session_.display_name(member);
      }
      return failure(
          "{0} has ended this card, by giving the patient new keys. Look for a newer card, use a fingerprint, or phone that hospital (card_cancelled)"_t,
          {one_line(hospital)});
    }
    return failure("emergency card"_t, Reject::card_cancelled);
  }

  std::vector<VaultOpening::Question> next(VaultOpening& opening) {
    return opening.questions(session_.self(), session_.now(), session_.random());
  }

  [[nodiscard]] Message in_words(std::span<const HolderTrouble> troubles) const {
    Message all;
    for (const HolderTrouble& one : troubles) all += "\n  " + talks_.in_words(one);
    return all;
  }

  DoctorSession& session_;
  HospitalWatch& watch_;
  const KnownVault& vault_;
  sup::Custody custody_;
  HolderTalks talks_;
  VaultOpening::CommittedGuess guess_;
  Height committed_;  // of the request, once it is
  std::vector<HolderTrouble> unhelpful_;  // did not give the slot
  std::vector<Identity> busy_;            // keepers that may have it, and could not read it in time
  std::size_t lacking_ = 0;               // keepers that have no such slot of version 3
};

}  // namespace

void side_by_side(std::size_t parts, const std::function<void(std::size_t)>& work) {
  std::vector<std::jthread> threads;
  for (std::size_t part = 1; part < parts; ++part) threads.emplace_back(work, part);
  if (parts > 0) work(0);
}

Result<roles::RecordResponse> HolderTalks::exchange(NodeClient& client, const roles::RecordRequest& request,
                                                    std::chrono::steady_clock::time_point until) {
  constexpr std::chrono::milliseconds soon{10}, longest{1280};
  for (auto wait = soon;; wait *= 2) {
    const auto patience = std::max(soon, std::chrono::ceil<std::chrono::milliseconds>(until - std::chrono::steady_clock::now()));
    TRY(roles::NumberedResponse answer, client.ask<roles::NumberedResponse>(roles::NumberedRequest{0, request}, patience));
    sent_ += request.bytes().size();
    if (const Bytes* const given = roles::carried_bytes(answer.response)) received_ += given->size();
    const auto* const refusal = std::get_if<Refusal>(&answer.response);
    if (refusal == nullptr || refusal->reason.value != name(Reject::emergency_not_committed) || wait > longest)
      return std::move(answer.response);
    std::this_thread::sleep_for(wait);
  }
}

std::vector<HolderTalks::Heard> HolderTalks::ask(std::span<const Question> questions) {
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(15);
  const auto talk = [&](std::size_t i) -> Result<roles::RecordResponse> {
    const HospitalWatch::Lease lease = watch_.lease(questions[i].holder);
    TRY_VOID(lease.client.reach(questions[i].holder));
    TRY(NodeClient* const client, lease.client.client_of(questions[i].holder));
    for (const roles::RecordRequest& request : questions[i].requests) {
      TRY(roles::RecordResponse response, exchange(*client, request, until));
      if (!std::holds_alternative<roles::Done>(response)) return response;
    }
    return roles::Done{};
  };
  std::vector<Result<roles::RecordResponse>> answers(questions.size());
  side_by_side(questions.size(), [&](std::size_t i) { answers[i] = talk(i); });
  std::vector<Heard> heard(questions.size());
  for (std::size_t i = 0; i < heard.size(); ++i) {
    if (answers[i]) heard[i] = *std::move(answers[i]);
    if (!answers[i]) silences_.insert_or_assign(questions[i].holder, answers[i].error());
  }
  return heard;
}

Message HolderTalks::in_words(const roles::HolderTrouble& trouble) const {
  using Kind = roles::HolderTrouble::Kind;
  const std::string& holder = trouble.holder.name.value;
  if (trouble.kind == Kind::silent) return holder + ": " + silences_.at(trouble.holder);
  if (trouble.kind == Kind::lied)
    return Message("{0} answered wrongly and was left out; tell your hospital's operator: {1}"_t, {holder, Failure::of(trouble.refusal)});
  return RecordsClient::unexpected(trouble.holder, trouble.refusal).value();
}

Result<KnownVault> find_vault(DoctorSession& session, const Identity& patient, const KnownVault* before) {
  const bool is_known = before != nullptr && before->patient == patient;
  KnownVault vault{patient, is_known ? before->account : med_account(session.self().net, patient), {}, {}, 0, {}};
  const std::array key{med::StateKey::storage(med::emr_index_name, med::index_record_key(vault.account.name.value))};
  auto on_med = std::async(std::launch::async, [&] { return session.med().states(key); });
  TRY_VOID(read_from_sup(session, vault));
  TRY(const auto values, on_med.get());
  const auto& value = values.front();
  auto record = value ? decode<med::IndexRecord>(*value) : reject(Reject::keyslot_unknown);
  if (!record) return failure("the patient has no index on MED"_t, record.error());
  if (!record->slot) return failure("the patient has enrolled no biometrics"_t, Reject::keyslot_unknown);
  vault.slot = *std::move(record->slot);
  vault.entries = record->entries;
  if (is_known && before->slot.slot == vault.slot.slot) vault.fetched = before->fetched;
  return vault;
}

Result<std::vector<LockName>> locks_of(DoctorSession& session, HospitalWatch& watch, KnownVault& vault) {
  if (!vault.custody) return std::vector{LockName()};
  Matching matching(session, watch, vault);
  TRY(const bool is_matching, matching.fetch());
  if (!is_matching) return std::vector{LockName()};
  vault.fetched = std::move(matching).fetched();
  return locks_in_slot(vault.patient, vault.fetched->slot);
}

Result<VaultOpening::CommittedGuess> proven_guess(DoctorSession& session, const KnownVault& vault, const threshold::Scan& scan) {
  TRY(VaultOpening::CommittedGuess guess, guess_at(session, vault, vault.fetched.value().slot, scan));
  add_proof(guess);
  return guess;
}

Result<sup::Committed> back_finger_attempt(DoctorSession& session, HospitalWatch& watch, const EmergencyTerms& terms,
                                           const PinOptions& pin) {
  if (!roles::has_finger_attempt_left(session.step(), session.now()))
    return failure(
        "you have reached your daily limit of {0} searches and unlocks by fingerprint or scan, until midnight UTC; an emergency card still works, and a colleague can search or use a fingerprint (emergency_limit)"_t,
        {std::to_string(roles::most_finger_attempts)});
  TRY(sup::Committed committed, back(session, watch, terms, pin));
  roles::WriteSet step = session.step();
  roles::count_finger_attempt(step, session.now());
  TRY_VOID(session.write(step));
  return committed;
}

Result<roles::EmergencyCase> commit_opening(DoctorSession& session, const WantedVault& wanted, const KnownVault& vault,
                                            const Bytes32& nonce) {
  roles::WriteSet begun = session.step();
  roles::EmergencyCase opened =
      roles::begin_opening(begun, session.self(), wanted.patient, vault.account, wanted.reason, session.now(), nonce);
  TRY_VOID(session.write(begun));
  session.tell("asking your hospital to endorse the request"_t);
  const auto endorse = wanted.scan.lock.kind == ScanKind::card ? back : back_finger_attempt;
  TRY(opened.committed, endorse(session, wanted.watch, opened.terms, wanted.pin));
  session.tell("recorded by the hospitals; opening the patient's index"_t);
  return opened;
}

Result<std::optional<OpenedVault>> open_by_matching(DoctorSession& session, const WantedVault& wanted, const KnownVault& vault,
                                                    MatchingReport& report) {
  const auto began = std::chrono::steady_clock::now();
  const auto is_older = [&] {
    return lock_for(session, {LockName()}, wanted.scan.lock).map([](const LockName&) { return std::optional<OpenedVault>(); });
  };
  if (!vault.custody) return is_older();
  Matching matching(session, wanted.watch, vault);
  TRY(const bool is_matching, matching.fetch(is_older().has_value()));
  if (!is_matching) return is_older();
  TRY(OpenedVault opened, matching.open(wanted, report));
  report.took = std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - began);
  return opened;
}

}  // namespace caduceus
