#include "client/hospital/people/representatives.h"

#include "client/hospital/session/order_client.h"
#include "client/hospital/session/record_search.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

struct RepresentInput {
  std::string patient;
  RepresentativeInput representative;
  bool ends = false, is_mistake = false;

  void declare(const Command& command) {
    command.add_option("--patient", patient, "The full patient id, as on the patient's card"_t).required();
    representative.declare(command);
    const auto end = command.add_flag("--end", ends, "End the representation now: the representative's keys and grants stop working"_t);
    command.add_flag("--withdraw", is_mistake, "Withdraw an entry made by mistake: the keys count as the patient's own"_t).excludes(end);
  }
};

struct RecordedRepresentative {
  std::string patient;
  std::optional<RepresentativeOutput> representative;
  Omittable<OrderRow> order{};
  CADUCEUS_KEYS(RecordedRepresentative, patient, representative, order);
};

Result<Reported<RecordedRepresentative>> represent(Desk& desk, const RepresentInput& input) {
  if (input.representative.name.empty() != (input.ends || input.is_mistake))
    return failure("give one of --representative, --end and --withdraw"_t);
  const Speaker speaker(desk.language());
  TRY(const roles::NamePatient entry, register_entry(desk.records(), desk.self(), input.patient));
  TRY(const auto appointment, input.representative.appointment(entry.name.born.value, wall_clock()));
  const roles::SetRepresentative order{entry.patient, appointment, input.is_mistake};
  Reported report(RecordedRepresentative{to_string(entry.patient), {}});
  auto& shown = report.output.representative;
  if (desk.actor().acts_alone()) {
    TRY(const auto recorded, desk.ask(order));
    shown = representative_output(recorded, wall_clock());
  } else {
    TRY(report.output.order, place_order(desk, order, report));
    if (report.output.order) return report;
    if (appointment) shown = representative_output(*appointment, desk.self());
  }
  report.say(shown ? in_words(desk.language(), *shown) : desk.say("Nobody acts for the patient."_t));
  if (input.is_mistake)
    report.say(desk.say("The app and its consents work again. If somebody does act for the patient, record them with --representative."_t));
  report.say(desk.say("If the patient got their account at another hospital, this holds only here: tell that hospital, too."_t));
  return report;
}

}  // namespace

void RepresentativeInput::declare(const Command& command) {
  const auto named = command.add_option("--representative", name, "The name of the person who holds the app and acts for the patient"_t);
  command.add_option("--relationship", relationship, "The representative's relationship to the patient"_t)
      .one_of({"parent", "guardian", "carer", "spouse", "relative", "other"})
      .needs(named);
  command
      .add_option("--until", until, "The day on which the representation ends, such as 2030-01-31; for a child, majority at the latest"_t)
      .may_be_date()
      .needs(named);
  command.add_option("--majority", majority, "The age at which a child takes over; 18 by default"_t).range(12, 25).needs(named);
}

Result<std::optional<roles::Appointment>> RepresentativeInput::appointment(const std::string& born, Time now) const {
  constexpr std::uint32_t usual_majority = 18;
  if (name.empty()) return std::nullopt;
  const auto& choices = RelationshipName::choices;
  roles::Appointment made{{{name}, static_cast<roles::Relationship>(std::ranges::find(choices, relationship) - choices.begin())}};
  if (!is_known(made.who.relationship) || !decode<roles::Representative>(encode(made.who)))
    return failure("a representative needs a name of at most 128 bytes, and --relationship"_t);
  if (!until.empty()) {
    made.until = day_in(until);
    if (!made.until || *made.until <= now) return failure("the representation must end on a future day, written as 2030-01-31"_t);
  }
  const auto of_age = roles::day_of_majority(born, majority.value_or(usual_majority));
  if (!of_age) return failure("register the patient's name and date of birth first: a child's representation ends at majority"_t);
  // An age that the clerk gives counts even if it has been reached: that hands over early.
  made.ends_at_majority = (*of_age > now || majority) && *of_age <= made.until.value_or(*of_age);
  if (made.ends_at_majority) made.until = of_age;
  return made;
}

Result<roles::NamePatient> register_entry(RecordsClient& node, const Identity& hospital, const std::string& patient) {
  const auto identity = patient_in(patient);
  if (!identity) return failure("\"{0}\" is not a patient's name: copy the full name from the card"_t, {patient});
  TRY(const roles::Register entry, node.ask(hospital, roles::AskRegister{identity}));
  return roles::NamePatient{*identity, {{entry.name.value}, entry.born}};
}

void add_representatives(std::vector<Operation<Desk>>& table) {
  table.push_back(
      operation(Effect::writes, "represent", "Record who acts for a patient, or end the representation"_t,
                "hospital represent --dir h1 --patient d077e5ce11a4b0c95f3e --representative \"Mary Lee\" --relationship parent", represent)
          .open_to(LeastRole::clerk));
}

}  // namespace caduceus
