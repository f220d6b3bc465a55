#include "app/paper_enrolment.h"

#include <thread>

#include "client/hospital/desk_operations.h"
#include "client/hospital/people/hospital_invite.h"
#include "client/hospital/session/patient_numbers.h"
#include "client/hospital/session/record_search.h"
#include "client/network/custody_reader.h"
#include "client/patient/account/patient_visit.h"
#include "client/patient/emergency/emergency_index.h"
#include "client/patient/emergency/emergency_setup.h"
#include "client/patient/records/earlier_keys.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/base/wording.h"
#include "core/roles/patient/emergency/patient_locks.h"
#include "core/roles/patient/records/earlier_logs.h"

namespace caduceus {
namespace {

struct PaperOrderInput {
  roles::PatientName person;
  std::string patient, lost, reason;
  std::vector<std::string> numbers;

  void declare(const Command& command) {
    const auto known_as = command.add_option("--known-as", person.known_as.value, "The patient's name, which only this hospital sees"_t);
    command.add_option("--born", person.born.value, "The patient's date of birth: 1950-03-02"_t).is_date().needs(known_as);
    command.add_option("--patient", patient, "The full id of a registered patient, whose card or app then stops working"_t)
        .excludes(known_as);
    command.add_option("--lost", lost, "The id of this person's enrolment that a restore has lost"_t).needs(known_as);
    command.add_option("--reason", reason, "How you identified the patient, and what happened: it appears in their notice"_t).required();
    command.add_option("--number", numbers, "The patient's medical record number: SYSTEM|VALUE, or VALUE in the first declared system"_t);
  }
};

struct PaperOrderOutput {
  OrderRow order;
  CADUCEUS_KEYS(PaperOrderOutput, order);
};

Result<Reported<PaperOrderOutput>> report_paper_order(Desk& desk, const roles::OrderOutcome& outcome) {
  TRY_VOID(changed_patient(outcome.numbers));
  if (!outcome.order) return tl::unexpected(Failure::of(Reject::reply_kind));
  Reported report(PaperOrderOutput{order_row(desk, *outcome.order)});
  say_order(desk, report.output.order, report);
  return report;
}

Result<Reported<PaperOrderOutput>> order_paper_enrolment(Desk& desk, const PaperOrderInput& input) {
  TRY_VOID(desk.check_node());
  roles::EnrolOnPaper change{{Role::patient, {to_hex(SystemRandom().bytes<10>())}, 1}};
  TRY(change.reason, (words_in<1, 256>("--reason", input.reason)));
  if (input.patient.empty()) {
    if (input.person.born.value.empty()) return failure("a new patient needs a name and a date of birth"_t);
    TRY_VOID(check_for_register(input.person, wall_clock()));
    change.name = input.person;
  }
  if (const std::string& id = input.patient.empty() ? input.lost : input.patient; !id.empty()) {
    TRY(change.patient, whole_patient_id(id));
  }
  if (input.numbers.size() > roles::most_record_numbers)
    return failure("this patient has too many medical record numbers: remove one first"_t);
  for (const std::string& text : input.numbers) {
    TRY(change.numbers.items.emplace_back(), NumbersClient(desk.records(), desk.self()).number_in(text));
  }
  TRY(const auto outcome, ask_orders(desk, roles::PlaceOrder{desk.actor(), std::move(change)}));
  return report_paper_order(desk, outcome);
}

struct PaperPatientRow {
  std::string patient, known_as, born;
  bool has_card = false, has_exclusions = false, unconfirmed = false;
  std::optional<Time> lost{};  // when the enrolment that a restore has lost was made
  CADUCEUS_KEYS(PaperPatientRow, patient, known_as, born, has_card, has_exclusions, unconfirmed, lost);
};

PaperPatientRow paper_patient_row(const roles::PaperPatient& one) {
  PaperPatientRow row{to_string(one.patient), one.known_as.value, one.born.value};
  row.has_card = one.state == roles::PaperState::has_card;
  row.has_exclusions = one.has_exclusions;
  row.unconfirmed = one.state == roles::PaperState::unconfirmed;
  if (one.state == roles::PaperState::lost) row.lost = one.since;
  return row;
}

std::string paper_state_in_words(const roles::PaperPatient& one, Language language) {
  constexpr std::array words{"needs a card"_t, "has a card"_t, "the card of {0} is still not active: check that MED makes blocks"_t,
                             "enrolled on {0}, and lost in a restore: enrol again"_t};
  return fill_places(words.at(static_cast<std::size_t>(one.state)).in(language), std::array{to_text(one.since)});
}

struct PaperSheet {
  Flattened<PaperPatientRow> entry;
  std::string card_code;  // the public card, by which doctors write
  Omittable<std::string> code;  // the emergency card's, unless the network has no cards yet
  CADUCEUS_KEYS(PaperSheet, entry, card_code, code);
};

// The index is written only once, and names as a gap each member that has not yet heard of the new keys.
void await_retirement(Wallet& wallet) {
  for (int attempt = 0; attempt < 10; ++attempt) {
    look_for_earlier_keys(wallet);
    if (roles::patient::earlier_keys_of(wallet.step()).gaps.empty()) return;
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

// Returns once the card will work without its wallet.
Result<SecretBytes> make_lasting_card(Wallet& wallet) {
  await_retirement(wallet);
  const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(2);
  TRY_VOID(add_card_lock(wallet));
  for (;;) {
    const Result<void> published = publish_slot(wallet);
    if (!roles::patient::is_card_waiting(wallet.step())) return roles::card_code(roles::patient::own_card(wallet.step()).value());
    if (std::chrono::steady_clock::now() > end) {
      TRY_VOID(published);
      return failure("too few hospitals have confirmed the card"_t);
    }
    wallet.med().leave();
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

// The passphrase exists only in this call, so whatever a crash leaves in the folder opens for nobody.
Result<PaperSheet> run_temporary_wallet(Desk& desk, const StartInvitation& invitation, const std::filesystem::path& folder,
                                        bool with_card) {
  SecretKey passphrase;
  SystemRandom().fill(passphrase.expose());
  const ByteView secret = passphrase.expose();
  TRY_VOID(start_patient(invitation, folder, SecretBytes(secret), Speaker(desk.language())));
  TRY(const auto wallet, Wallet::open(folder, SecretBytes(secret), desk.language()));
  TRY(const roles::Card card, wallet->card());
  PaperSheet sheet;
  sheet.card_code = to_hex(encode(card));
  if (!with_card) return sheet;
  TRY(const SecretBytes code, make_lasting_card(*wallet));
  sheet.code.emplace(as_text(code.expose()));
  return sheet;
}

Result<Reported<PaperSheet>> make_paper_card(Desk& desk, const OneOrderInput& input) {
  TRY(const roles::OrderId id, order_id_in(input.order));
  TRY_VOID(desk.check_node());
  TRY(const auto custody, read_custody(desk.sup()));
  TRY(const bool has_locks, has_level(desk.sup(), sup::locks_level));
  desk.leave();
  // Attempts take turns, so each can remove what a crash has left.
  const std::filesystem::path place = desk.folder().path() / "paper", folder = place / "wallet";
  TRY_VOID(make_folder(place));
  TRY(const FileDescriptor turn, lock_folder(place, std::chrono::minutes(3)));
  std::error_code ignored;
  std::filesystem::remove_all(folder, ignored);
  TRY(const auto token, new_patient_token(desk));
  const StartInvitation& invitation = token.first;
  TRY(const auto begun, ask_orders(desk, roles::BeginPaperAttempt{desk.actor(), id, invitation.newcomer,
                                                                  roles::desk_code_key(invitation.secret), token.second}));
  TRY_VOID(changed_patient(begun.numbers));
  auto sheet = run_temporary_wallet(desk, invitation, folder, custody && has_locks);
  std::filesystem::remove_all(folder, ignored);
  if (!sheet) return failure("no card was made, and an earlier one may have stopped working. Make the card again: {0}"_t, {sheet.error()});
  TRY(const auto found, ask_orders(desk, roles::ListPaperPatients{std::nullopt, invitation.newcomer}));
  if (found.patients.items.empty()) return tl::unexpected(Failure::of(Reject::order_closed));
  const PaperPatientRow row = paper_patient_row(found.patients.items.front());
  Reported report(*std::move(sheet));
  report.output.entry = row;
  report.say(desk.say("patient"_t), one_line(row.patient + " " + row.known_as + " " + row.born));
  const auto line = [&](const Wording& text) { report.say(std::string(text.in(desk.language()))); };
  if (report.output.code) {
    report.say(desk.say("emergency card"_t), *report.output.code);
    line("The card is shown only once. Hand it over, then run caduceus hospital paper-done."_t);
  } else {
    TRY_VOID(ask_orders(desk, roles::FinishPaperOrder{desk.actor(), id, invitation.newcomer, false}));
    line("Records are now kept. This network has no emergency cards yet, so the patient is listed as needing one."_t);
  }
  if (row.has_exclusions) line("What the patient has hidden from emergencies stays hidden."_t);
  return report;
}

struct PaperDoneInput : OneOrderInput {
  std::string patient;

  void declare(const Command& command) {
    OneOrderInput::declare(command);
    command.add_option("--patient", patient, "The full patient id, as on the patient's card"_t).required();
  }
};

Result<Reported<PaperOrderOutput>> confirm_paper_card(Desk& desk, const PaperDoneInput& input) {
  TRY(const roles::OrderId id, order_id_in(input.order));
  TRY(const Identity patient, whole_patient_id(input.patient));
  TRY(const auto outcome, ask_orders(desk, roles::FinishPaperOrder{desk.actor(), id, patient}));
  return report_paper_order(desk, outcome);
}

struct PaperPatientsInput {
  std::string patient;
  bool without_card = false;

  void declare(const Command& command) {
    const auto one = command.add_option("--patient", patient, "The full patient id, as on the patient's card"_t);
    command.add_flag("--without-card", without_card, "Only those who need a card"_t).excludes(one);
  }
};

struct PaperPatientsOutput {
  std::vector<PaperPatientRow> patients;
  CADUCEUS_KEYS(PaperPatientsOutput, patients);
};

Result<Reported<PaperPatientsOutput>> show_paper_patients(Desk& desk, const PaperPatientsInput& input) {
  std::vector<roles::ListPaperPatients> questions{
      {roles::PaperState::lost}, {roles::PaperState::needs_card}, {roles::PaperState::unconfirmed}};
  if (!input.patient.empty()) {
    TRY(const Identity patient, whole_patient_id(input.patient));
    questions.assign(1, {std::nullopt, patient});
  } else if (!input.without_card) {
    questions.insert(questions.end() - 1, roles::ListPaperPatients{roles::PaperState::has_card});  // before the last list adds to it
  }
  Reported<PaperPatientsOutput> report;
  std::vector<std::vector<std::string>> lines;
  for (roles::ListPaperPatients& question : questions) {
    for (bool is_all = false; !is_all; is_all = !question.first) {
      TRY(const auto page, ask_orders(desk, question));
      question.first = page.next;
      for (const roles::PaperPatient& one : page.patients.items) {
        if (input.without_card && one.state == roles::PaperState::has_card) continue;
        const PaperPatientRow& row = report.output.patients.emplace_back(paper_patient_row(one));
        lines.push_back({plain_name(one.patient), one_line(row.known_as), row.born, paper_state_in_words(one, desk.language())});
      }
    }
  }
  report.say_in_columns(lines);
  if (lines.empty()) report.say(desk.say("No patient matches."_t));
  return report;
}

}  // namespace

std::vector<Operation<Desk>> desk_and_paper_operations() {
  std::vector<Operation<Desk>> all = desk_operations(), table;
  table.push_back(operation(Effect::writes, "enrol-on-paper",
                            "Order the enrolment of a patient without a smartphone, or a new card for one"_t,
                            R"(hospital enrol-on-paper --dir h1 --known-as "Nora Vik" --born 1941-05-14 --reason "passport shown")",
                            order_paper_enrolment)
                      .open_to(LeastRole::clerk));
  table.push_back(operation(Effect::writes, "paper-card", "Enrol the patient of an approved order, and show the emergency card once"_t,
                            "hospital paper-card --dir h1 --order 0001a2c94f3e7b00", make_paper_card)
                      .open_to(LeastRole::clerk));
  table.push_back(operation(Effect::writes, "paper-done", "Confirm that the patient has the printed card"_t,
                            "hospital paper-done --dir h1 --order 0001a2c94f3e7b00 --patient d077e5ce11a4b0c95f3e", confirm_paper_card)
                      .open_to(LeastRole::clerk));
  table.push_back(operation(Effect::reads, "paper-patients", "List the patients without a smartphone"_t, "hospital paper-patients --dir h1",
                            show_paper_patients)
                      .open_to(LeastRole::any_staff));
  std::ranges::move(dispatched(std::move(table)), std::back_inserter(all));
  return all;
}

}  // namespace caduceus
