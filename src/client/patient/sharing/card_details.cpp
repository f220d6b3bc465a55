// caduceus patient emergency details, set-details: the allergies and the contact on the printed emergency card.
#include "core/roles/patient/emergency/card_details.h"

#include "client/patient/consent/judged_records.h"
#include "client/patient/records/kept_card_details.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/clinical/text/names.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct CardDetailsOutput {
  OneOf<"off", "on", "all"> choice;
  std::string contact{};
  std::vector<std::string> allergies{};  // the most dangerous first
  std::vector<std::string> sensitive{};  // only in sensitive records, so only on the card with "all"
  bool incomplete = false;  // some records are not on this device
  bool outdated = false;  // the allergies have changed since the card was printed
  bool adopted = false;  // a hospital had these from earlier keys, and the patient has not saved or printed them since
  CADUCEUS_KEYS(CardDetailsOutput, choice, contact, allergies, sensitive, incomplete, outdated, adopted);
};

// Returns the entries of the allergies in force, high risk first. A denial is never printed.
std::vector<const clinical::Entry*> allergies_in_force(const clinical::Chart& chart) {
  std::vector<const clinical::Entry*> urgent, others;
  for (const clinical::Line& line : chart.lines(clinical::Section::allergies)) {
    const clinical::Entry& head = chart.entries[line.entry];
    if (head.is_denial) continue;
    auto& list = criticality_of(chart, line) == clinical::Criticality::high ? urgent : others;
    list.push_back(&head);
    for (const std::size_t i : line.merged) {
      const clinical::Entry& other = chart.entries[i];
      if (other.status == head.status && other.is_named && !other.is_ended_by_tag && !other.is_denial) list.push_back(&other);
    }
  }
  urgent.insert(urgent.end(), others.begin(), others.end());
  return urgent;
}

bool lacks_records_for_card(const roles::WriteSet& step, const clinical::Chart& chart) {
  const auto is_away = [](const clinical::Source& one) { return one.feeds_chart() && one.content == clinical::Content::not_fetched; };
  return pat::is_loading(step) || step.has_under(pat::damaged_titles, {}) || !pat::earlier_keys_of(step).waiting.empty() ||
         outdated_since(step, wall_clock()) || std::ranges::any_of(chart.sources, is_away) ||
         std::ranges::any_of(pat::visited(step), [&](const Identity& one) { return is_unloaded(step, one); });
}

// Returns a hash of each listed allergy, which is the same in every language.
[[gnu::noinline]] std::set<Bytes32> list_card_allergies(Wallet& wallet, bool is_offline, Reported<CardDetailsOutput>& report) {
  CardDetailsOutput& output = report.output;
  const auto summary = shown_summary(wallet, is_offline ? LongRecords() : fetch_long_records(wallet, report.troubles));
  const auto entries = allergies_in_force(summary->chart);
  const std::set<TransactionHash> hidden = pat::excluded_records(wallet.step());
  std::set<std::size_t> sensitive;
  for (const clinical::Entry* const entry : entries) sensitive.insert(entry->source);
  std::erase_if(sensitive, [&](std::size_t i) { return !is_sensitive_source(*summary, i, summary->json_of(wallet.step(), i), hidden); });
  const auto key_of = [](const clinical::Entry& entry) {
    const std::string code = entry.codes.empty() ? "" : entry.codes.front().code;
    return hash({as_bytes(entry.is_named ? clinical::wording_key(entry.name) : code)});
  };
  std::set<Bytes32> ordinary, seen, listed;
  for (const clinical::Entry* const entry : entries) {
    if (!sensitive.contains(entry->source)) ordinary.insert(key_of(*entry));
  }
  for (const clinical::Entry* const entry : entries) {
    const Bytes32 key = key_of(*entry);
    if (!seen.insert(key).second) continue;
    constexpr std::size_t longest = 120;  // A document's whole allergy section may be one entry.
    std::string allergen = one_line(clinical::without_tag(entry->name));
    if (allergen.size() > longest) allergen = shown_text(allergen, longest) + "…";
    if (!ordinary.contains(key)) output.sensitive.push_back(allergen);
    if (!ordinary.contains(key) && output.choice != "all") continue;
    output.allergies.push_back(allergen);
    if (listed.size() < pat::CardDetails::most_allergies) listed.insert(key);
  }
  output.incomplete = lacks_records_for_card(wallet.step(), summary->chart);
  return listed;
}

// With `is_printed`, it notes the present allergies in `details`.
Reported<CardDetailsOutput> report_card_details(Wallet& wallet, pat::CardDetails& details, bool is_offline, bool is_printed) {
  Reported report(CardDetailsOutput{details.choices.allergies, one_line(details.choices.contact.value)});
  CardDetailsOutput& output = report.output;
  const clinical::Formatter format(wallet.language());
  const auto say_line = [&](const Failure& label, const std::string& text) {
    report.say(wallet.say(label), text.empty() ? std::string("-") : text);
  };
  if (is_printed) details.printed.reset();
  if (details.choices.allergies != roles::CardAllergies::off) {
    const std::set<Bytes32> listed = list_card_allergies(wallet, is_offline, report);
    if (is_printed) details.printed.emplace().items.assign(listed.begin(), listed.end());
    if (const auto& printed = details.printed)
      output.outdated = !std::ranges::includes(printed->items, listed) || (!output.incomplete && printed->items.size() > listed.size());
  }
  say_line(Failure("Allergies on the card"_t), format.list(output.allergies));
  say_line(Failure("Emergency contact"_t), output.contact);
  if (output.choice == "on" && !output.sensitive.empty()) say_line(Failure("Left out as sensitive"_t), format.list(output.sensitive));
  if (output.incomplete) report.say(wallet.say("Some records were not available to the patient."_t));
  if (output.outdated) report.say(wallet.say("Your allergies have changed. Print the card again."_t));
  return report;
}

pat::CardDetails present_card_details(const roles::WriteSet& step) {
  return step.get(pat::card_details, Byte{0}).value_or(pat::CardDetails{pat::card_choices_of(step).value_or(roles::CardChoices{})});
}

Result<Reported<CardDetailsOutput>> show_card_details(Wallet& wallet, const ListInput& input) {
  const Freshness freshness = look_first(wallet, input.is_offline);
  pat::CardDetails details = present_card_details(wallet.step());
  auto report = report_card_details(wallet, details, input.is_offline, false);
  report.output.adopted = !wallet.step().has_under(pat::card_details, {}) && !details.choices.prints_nothing();
  if (report.output.adopted)
    report.say(wallet.say("Your hospital kept these details from your earlier card. Check them before you print."_t));
  say_freshness(wallet, freshness, report);
  return report;
}

struct CardDetailsInput {
  std::string allergies, contact;
  bool drops_contact = false, is_printed = false;

  void declare(const Command& command) {
    command.add_option("--allergies", allergies, "Whether the card lists your allergies; 'all' includes those in sensitive records"_t)
        .one_of({"off", "on", "all"});
    const Option given = command.add_option("--contact", contact, "Whom to call: a name and a phone number"_t);
    command.add_flag("--no-contact", drops_contact, "Remove the contact"_t).excludes(given);
    command.add_flag("--printed", is_printed, "Note that you have printed the card, to be told when its allergies are out of date"_t);
  }
};

Result<Reported<CardDetailsOutput>> set_card_details(Wallet& wallet, const CardDetailsInput& input) {
  pat::CardDetails details = present_card_details(wallet.step());
  roles::CardChoices& choices = details.choices;
  const roles::CardChoices before = choices;
  if (input.allergies == "off") choices.allergies = roles::CardAllergies::off;
  if (input.allergies == "on") choices.allergies = roles::CardAllergies::on;
  if (input.allergies == "all") choices.allergies = roles::CardAllergies::with_sensitive;
  if (input.drops_contact || !input.contact.empty()) choices.contact.value = one_line(input.contact);
  if (choices.contact.value.size() > roles::CardChoices::longest_contact)
    return failure("The contact is too long for the card. Shorten it."_t);
  auto report = report_card_details(wallet, details, false, input.is_printed);
  roles::WriteSet step = wallet.step();
  step.put(pat::card_details, Byte{0}, details);
  TRY_VOID(wallet.commit(step));
  const RecordsClient::Sparing sparing(wallet.hospitals());
  if (choices != before) exchange_card_details(wallet, pat::visited(wallet.step()));
  return report;
}

}  // namespace

void add_card_details(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "emergency details", "Show the allergies and the contact for your printed card"_t,
                            "patient emergency details --dir pat-a", show_card_details));
  table.push_back(operation(Effect::writes, "emergency set-details", "Choose whether your printed card shows allergies and a contact"_t,
                            "patient emergency set-details --dir pat-a --allergies on", set_card_details));
}

}  // namespace caduceus
