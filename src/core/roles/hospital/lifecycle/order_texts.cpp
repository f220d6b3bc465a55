#include "core/roles/hospital/lifecycle/order_texts.h"

#include "core/base/result.h"
#include "core/base/shown_text.h"
#include "core/base/wording.h"
#include "core/clinical/text/dates.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/state/tables.h"

namespace caduceus::roles {
namespace {

// What a clerk has typed freely comes last, so that it cannot pass for the rest.
class ChangeDescription {
 public:
  explicit ChangeDescription(Language language) : language_(language) {}

  [[nodiscard]] const std::string& text() const { return text_; }

  void operator()(const InvitePatient& change) {
    const bool is_first = change.patient == change.newcomer;
    add(is_first ? "Invite this person as a new patient."_t
                 : "Give all of the patient's records at this hospital to whoever uses a new code."_t);
    for (const MedicalRecordNumber& number : change.numbers.items) (*this)(BindNumber{change.patient, number});
    if (change.appointment) (*this)(SetRepresentative{change.patient, change.appointment});
    if (!is_first) add("Identity check: {0}"_t, {change.reason.value});
  }
  void operator()(const NamePatient& change) {
    add(change.name.born.value.empty() ? "Register the patient as {0}, without a date of birth."_t
                                       : "Register the patient as {0}, born {1}."_t,
        {change.name.known_as.value, change.name.born.value});
  }
  void operator()(const BindNumber& change) {
    add("Send this patient everything filed under the medical record number {0}."_t, {change.number.text()});
  }
  void operator()(const UnbindNumber& change) {
    add(change.number ? "Remove the medical record number {0}, so that its results no longer reach this patient."_t
                      : "Remove all medical record numbers, so that their results no longer reach this patient."_t,
        {change.number ? change.number->text() : ""});
  }
  void operator()(const SetRepresentative& change) {
    constexpr std::array relationships{"a parent"_t, "a guardian"_t, "a carer"_t, "a spouse"_t, "a relative"_t, "a representative"_t};
    if (!change.appointment) {
      return add(change.is_mistake ? "Withdraw the representative's entry: whoever has the app then counts as the patient."_t
                                   : "End the representation: the app and its consents stop working."_t);
    }
    const Appointment& given = *change.appointment;
    add("Record that {0} has the app, and acts for the patient as {1}."_t,
        {given.who.name.value, std::string(relationships.at(static_cast<std::size_t>(given.who.relationship)).in(language_))});
    if (given.until) add("Their access ends on {0}."_t, {clinical::day_at(static_cast<clinical::Seconds>(given.until->value() / 1000))});
  }
  void operator()(const InviteDoctor& change) {
    constexpr std::array kinds{"a doctor"_t, "a nurse"_t, "a pharmacist"_t};
    const Wording& kind = kinds.at(static_cast<std::size_t>(change.profession.value_or(Profession::doctor)));
    add("Invite {0} as {1} for {2} days, with emergency access at every hospital."_t,
        {change.doctor.name.value, std::string(kind.in(language_)), std::to_string(change.days)});
    const DoctorProfile& shown = change.profile;
    std::string all;
    for (const auto& part : {shown.name.english, shown.name.chinese, shown.speciality.english, shown.speciality.chinese}) {
      if (!part.value.empty()) all.append(all.empty() ? "" : " / ").append(part.value);
    }
    if (!all.empty()) add("Patients will see: {0}"_t, {all});
  }
  void operator()(const EnrolOnPaper& change) {
    add("Keep this person's records without an app, and print an emergency card."_t);
    if (!change.name) add("Any earlier card, app and sharing stop working. The card opens only this hospital's records."_t);
    for (const MedicalRecordNumber& number : change.numbers.items) (*this)(BindNumber{change.patient, number});
    add("Identity check: {0}"_t, {change.reason.value});
  }
  void operator()(const RecordDeath& change) {
    if (change.day.value.empty()) return add("Withdraw the entry of the patient's death."_t);
    add("Record the patient's death, which pauses the sharing of this hospital's records."_t);
    if (change.day.value != Death::undated) add("Date of death: {0}."_t, {change.day.value});
  }
  void operator()(const RemovePatient& change) {
    add(change.leaves
            ? "Remove this hospital from the patient's account. Sharing stops at once, and new records and emergency access after seven days."_t
            : "Add this hospital to the patient's account again."_t);
  }
  void operator()(const ResetPinKey& change) { add("Let {0} choose a new PIN for emergency access."_t, {change.doctor.name.value}); }
  void operator()(const EraseRecord& change) { add("Erase a record permanently. Reason: {0}"_t, {change.reason.value}); }

 private:
  void add(const Wording& sentence, std::vector<std::string> values = {}) {
    for (std::string& value : values) value = one_line(value);
    if (!text_.empty() && language_ == Language::english) text_ += ' ';
    text_ += fill_places(sentence.in(language_), values);
  }

  Language language_;
  std::string text_;
};

// A record's title would outlast its erasure.
std::string change_for_patient(const WriteSet& step, const Order& order, Language language) {
  const auto* const erasure = std::get_if<EraseRecord>(&order.change);
  const auto record = erasure != nullptr ? step.get(held_records, erasure->htxm) : std::nullopt;
  if (!record) return describe_to_patient(order, language);
  const std::array values{std::to_string(record->place.batch) + "." + std::to_string(record->place.index),
                          clinical::day_at(static_cast<clinical::Seconds>(record->terms.written.value() / 1000))};
  constexpr Wording which = "It is record {0} of {1}, which doctors cannot read meanwhile. Further records may be affected."_t;
  return describe_to_patient(order, language) + "\n" + fill_places(which.in(language), values);
}

}  // namespace

OrderKind order_kind(const OrderedChange& change) {
  static_assert(static_cast<std::size_t>(OrderKind::removal) == std::variant_size_v<OrderedChange>);
  const auto* const invitation = std::get_if<InvitePatient>(&change);
  if (invitation != nullptr && invitation->patient != invitation->newcomer) return OrderKind::readmission;
  return static_cast<OrderKind>(change.index() + 1);
}

std::string_view order_kind_name(OrderKind kind) {
  constexpr auto names = std::to_array<std::string_view>({"readmission", "invitation", "identity", "bind_number", "unbind_number",
                                                          "representative", "doctor", "pin", "erasure", "paper", "death", "removal"});
  return names.at(static_cast<std::size_t>(kind));
}

std::string describe_change(const OrderedChange& change, Language language) {
  ChangeDescription description(language);
  std::visit(description, change);
  return description.text();
}

std::string describe_to_patient(const Order& order, Language language) {
  constexpr Wording second_entry = "Give a medical record number to another entry, which may be mistaken for yours."_t;
  if (order.namesake) return std::string(second_entry.in(language));
  return describe_change(order.change, language);
}

std::string order_notice(const WriteSet& step, const Order& order) {
  const Wording asks = order.by.account.value.empty() ? "The hospital's operator has requested this change:"_t
                                                      : "{0} at the hospital's front desk has requested this change:"_t;
  constexpr Wording advice =
      "If you did not ask for it, object in the app, which lists all open requests, and tell the hospital's privacy officer at once."_t;
  Wording when = "It takes effect only if a second member of staff approves it."_t;
  if (order.state == OrderState::approved)
    when = order.due ? "It takes effect after seven days unless you object."_t : "It is approved, and can take effect at any time."_t;
  const std::string who = one_line(order.by.full_name.value.empty() ? order.by.account.value : order.by.full_name.value);
  std::string text;
  for (const Language language : {Language::english, Language::chinese}) {
    text.append(fill_places(asks.in(language), std::array{who}))
        .append("\n")
        .append(change_for_patient(step, order, language))
        .append("\n");
    text.append(when.in(language)).append("\n").append(advice.in(language)).append("\n\n");
  }
  return text;
}

}  // namespace caduceus::roles
