#include "client/doctor/patients/card_input.h"

#include <algorithm>
#include <charconv>
#include <iterator>

#include "client/doctor/patients/care_team.h"
#include "client/doctor/patients/renamed_patients.h"
#include "client/operation/operation.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/person.h"
#include "core/roles/doctor/records/doctor_cases.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/doctor/records/record_catalogue.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

constexpr std::string_view role = "patient:";
constexpr std::size_t least_digits = 8;  // so that a short name is never taken for the beginning of a stranger's id

// Reads "patient:4f…#1", or "4f…" alone.
Result<Identity> parse_identity(const std::string& given) {
  const std::string text = trimmed_id(given);
  const std::size_t begin = text.starts_with(role) ? role.size() : 0, hash = std::min(text.find('#'), text.size());
  Identity named{Role::patient, {text.substr(begin, hash - begin)}, 1};
  const char* const end = text.data() + text.size();
  const bool has_version = hash < text.size();
  const auto read = has_version ? std::from_chars(text.data() + hash + 1, end, named.version) : std::from_chars_result{end, std::errc()};
  const auto good = read.ec == std::errc() && read.ptr == end ? decode<Identity>(encode(named)) : reject(Reject::identity_version);
  if (!good)
    return failure(
        Message(
            "{0} is neither a patient number nor the name of a patient known to you. The patient may still have records: use their emergency card, or search by identity number, or by name and birth date (emergency find)"_t,
            {one_line(given)}) +
        " (" + std::string(name(good.error())) + ")");
  return *good;
}

// Returns the cards of the patients who may be meant: by "Ann Lee", else by "patient:4f…#1" or how it begins.
std::vector<roles::Card> cards_of(const DoctorSession& session, const std::string& text) {
  const roles::WriteSet view = session.step();
  if (const auto named = parse_identity(text); named && to_string(*named) == text) {
    if (const auto card = view.get(roles::doctor_patients, *named)) return {*card};
  }
  std::vector<roles::Card> all;
  view.for_each_under(roles::doctor_patients, {}, [&](const Identity& /*patient*/, const roles::Card& card) { all.push_back(card); });
  std::vector<roles::Card> found;
  std::ranges::copy_if(all, std::back_inserter(found), [&](const roles::Card& card) {
    const auto name = shown_name(view, card.patient.identity);
    return name && clinical::is_same_name(*name, text) && !is_former_entry(view, card.patient.identity, session.now());
  });
  if (!found.empty()) return found;
  std::string id = trimmed_id(text);
  if (!id.starts_with(role)) id.insert(0, role);
  std::ranges::copy_if(all, std::back_inserter(found), [&](const roles::Card& card) {
    return id.size() > role.size() && to_string(card.patient.identity).starts_with(id);
  });
  return found;
}

// Adds the care team's patients of that name or id, whose cards come when their charts are first opened, and those of open emergencies.
Result<std::optional<Identity>> only_patient(const DoctorSession& session, const std::string& text, const std::vector<roles::Card>& cards) {
  const roles::WriteSet view = session.step();
  std::set<Identity> found;
  for (const roles::Card& one : cards) found.insert(one.patient.identity);
  const std::string id = trimmed_id(text);
  const auto add_if_named = [&](const Identity& patient) {
    const auto name = shown_name(view, patient);
    const bool has_id = cards.empty() && id.size() >= least_digits && patient.name.value.starts_with(id);
    if (has_id || (name && clinical::is_same_name(*name, text))) found.insert(patient);
  };
  if (!text.starts_with(role)) {
    for (const auto& [patient, until] : team_patients_at(view, session.now())) add_if_named(patient);
    for (const roles::EmergencyCase& one : roles::open_cases(view)) {
      if (!is_former_entry(view, one.patient, session.now())) add_if_named(one.patient);
    }
  }
  if (found.size() <= 1) return found.empty() ? std::nullopt : std::optional(*found.begin());
  std::string all;
  for (const Identity& one : found) all += (all.empty() ? "" : ", ") + to_string(one);
  return failure("{0} may be any of these patients: {1}. Give one's id"_t, {one_line(text), all});
}

tl::unexpected<Failure> not_known(const std::string& text) {
  return failure("{0} is not one of your known patients: caduceus doctor patients lists them"_t, {one_line(text)});
}

}  // namespace

void CardInput::declare(const Command& command) {
  const auto by_card = command.add_option("--patient", card, "The file with the patient's card"_t);
  command.add_option("--known", known, "Instead of a card: the patient's name or id, from caduceus doctor patients"_t).excludes(by_card);
}

Result<roles::Card> CardInput::read(const DoctorSession& session) const {
  TRY(const roles::Card given, given_card(session));
  return present_card(session.step(), given);
}

Result<Identity> CardInput::read_identity(const DoctorSession& session) const {
  TRY(const Identity given, given_identity(session));
  return chart_name_of(session.step(), given, session.now());
}

Result<void> CardInput::check_known(const DoctorSession& session, const Identity& patient) const {
  const roles::WriteSet view = session.step();
  // Opening a chart makes a right of authorship, whoever the patient is.
  const auto is_given = [](const roles::agent::Right& one) { return one.kind != roles::agent::RightKind::authorship; };
  const bool is_known =
      view.get(roles::doctor_patients, patient) || shown_name(view, patient) || view.has_under(roles::written_records, encode(patient)) ||
      std::ranges::any_of(roles::agent::rights_of(view, patient), is_given) || team_patients_at(view, session.now()).contains(patient) ||
      std::ranges::count(roles::open_cases(view), patient, &roles::EmergencyCase::patient) > 0;
  if (is_known || std::filesystem::exists(card)) return {};
  return not_known(known.empty() ? card.string() : known);
}

Result<roles::Card> CardInput::given_card(const DoctorSession& session) const {
  if (!card.empty()) return load<roles::Card>(card, "a patient's card"_t);
  if (known.empty()) return failure("which patient? Give a card with --patient, or a known patient with --known"_t);
  const std::vector<roles::Card> found = cards_of(session, known);
  if (found.empty()) return not_known(known);
  TRY_VOID(only_patient(session, known, found));
  return found.front();
}

Result<Identity> CardInput::given_identity(const DoctorSession& session) const {
  if (!known.empty()) {
    TRY(const auto found, only_patient(session, known, cards_of(session, known)));
    return found ? *found : parse_identity(known);
  }
  if (!card.empty() && !std::filesystem::exists(card)) return parse_identity(card.string());
  TRY(const roles::Card hers, given_card(session));
  return hers.patient.identity;
}

}  // namespace caduceus
