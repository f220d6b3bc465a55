// caduceus patient exclude, include, exclusions: what emergencies leave out (docs/protocol.md §7, "Exclusions").

#include "client/patient/consent/name_upkeep.h"
#include "client/patient/emergency/emergency_index.h"
#include "client/patient/records/own_records.h"
#include "client/patient/records/patient_summary.h"
#include "client/patient/records/record_history.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/restore/recovery.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/unwitnessed_choices.h"
#include "client/patient/sharing/repeat_report.h"
#include "client/patient/sync/hiding_upkeep.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/roles/patient/consent/name_lists.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/records/found_repeats.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct TargetInput {
  std::string record;
  std::string hospital;

  // Returns the option that names a record.
  Option declare(const Command& command) {
    const Option one = command.add_option("--record", record, "A record, with all its versions: h2:1.2"_t);
    command.add_option("--hospital", hospital, "A hospital, with all your current and future records there"_t).excludes(one);
    return one;
  }
};
struct IncludeInput : TargetInput {
  bool stops_telling = false;

  void declare(const Command& command) {
    TargetInput::declare(command);
    command.add_flag("--tell-no-hospitals", stops_telling, "Stop sending your hospitals codes of the hidden names"_t);
  }
};
struct ExcludeInput : TargetInput {
  bool is_sure = false;
  bool is_repeat = false;
  bool tells_hospitals = false;

  void declare(const Command& command) {
    const Option one = TargetInput::declare(command);
    command.add_flag("--yes", is_sure, "Confirm that you have read the warning"_t);
    command.add_flag("--as-repeat", is_repeat, "Hide the record only for as long as it repeats an excluded one"_t).needs(one);
    command.add_flag("--tell-hospitals", tells_hospitals,
                     "Send your other hospitals codes of the hidden names, so that they hide new repeats while this app is closed"_t);
  }
};

struct ExclusionsInput : ListInput {
  TargetInput target;

  void declare(const Command& command) {
    ListInput::declare(command);
    const Option one = command.add_option("--record", target.record, "Also show the effect of excluding this record: h2:1.2"_t);
    command.add_option("--hospital", target.hospital, "Also show the effect of excluding this hospital"_t).excludes(one);
  }
};

struct ExclusionRow {
  std::string hospital;
  std::string record, title;  // empty for a whole hospital
  bool is_confirmed = false;
  std::string stored_at;  // the hospital, or its successor
  CADUCEUS_KEYS(ExclusionRow, hospital, record, title, is_confirmed, stored_at);
};

struct ExclusionsOutput {
  std::vector<ExclusionRow> exclusions;
  std::string warning;
  std::vector<std::string> still_hidden_at{};  // hospitals that have not confirmed the end of an exclusion
  std::vector<RepeatRow> repeats{};
  bool tells_hospitals = false;
  std::vector<std::string> opened{};  // the names that doctors see since this command has shown a repeat
  CADUCEUS_KEYS(ExclusionsOutput, exclusions, warning, still_hidden_at, repeats, tells_hospitals, opened);
};

struct ExclusionListOutput {
  Flattened<ExclusionsOutput> current;
  Flattened<HidingEffects> if_hidden;
  std::optional<Time> as_of;
  CADUCEUS_KEYS(ExclusionListOutput, current, if_hidden, as_of);
};

// Returns the hospital itself, or its last successor.
Identity present_keeper(const roles::WriteSet& step, Identity hospital) {
  while (const auto successor = step.get(pat::departures, hospital).value_or(pat::Departure{}).successor) hospital = *successor;
  return hospital;
}

ExclusionsOutput say_exclusions(const Wallet& wallet, Report& report) {
  const roles::WriteSet step = wallet.step();
  std::vector<ExclusionRow> all;
  std::vector<std::vector<std::string>> rows;
  std::map<Identity, std::vector<roles::Exclusion>> untold;
  std::set<Identity> still_hiding;
  const auto add = [&](const Identity& hospital, const Bytes32& subject, const std::string& record, const std::string& title) {
    const Identity keeper = present_keeper(step, hospital);
    if (!untold.contains(keeper)) untold[keeper] = pat::exclusions_to_tell(step, keeper);
    const bool is_confirmed = std::ranges::count(untold[keeper], subject, &roles::Exclusion::subject) == 0;
    if (!pat::is_excluded(step, keeper, subject)) {
      if (!is_confirmed) still_hiding.insert(keeper);
      return;
    }
    if (pat::is_hidden_as_repeat(step, subject)) return;
    all.push_back({short_name(hospital), record, title, is_confirmed, short_name(keeper)});
    rows.push_back({record.empty() ? short_name(hospital) : record,
                    is_confirmed ? "" : wallet.say("the hospital has not confirmed this yet"_t),
                    record.empty() ? wallet.say("all records of this hospital"_t) : title});
  };
  std::vector<Identity> hospitals = pat::visited(step);
  step.for_each_under(pat::departures, {},
                      [&](const Identity& hospital, const pat::Departure& /*departure*/) { hospitals.push_back(hospital); });
  for (const Identity& hospital : hospitals) add(hospital, roles::subject_of(hospital), "", "");
  const CurrentRecords current = step.has_under(pat::held_exclusions, {}) ? current_records(step) : CurrentRecords();
  for (const auto& [first, record] : current) add(record.name().hospital, first, to_string(record.name()), title_after_day(record.notice));
  report.say_in_columns(rows);
  ExclusionsOutput output{
      std::move(all),
      wallet.say(
          "In an emergency, doctors will not see what you exclude, and will not be told that anything is missing. If it holds an allergy, a medicine or an illness, or says that one has ended, you may be given the wrong treatment."_t)};
  output.repeats = repeat_rows(step, current);
  say_repeats(wallet, output.repeats, report);
  output.tells_hospitals =
      std::ranges::any_of(pat::visited(step), [&](const Identity& one) { return pat::tells_for_emergencies(step, one); });
  if (output.tells_hospitals)
    report.say(wallet.say("Your hospitals have codes of what you have hidden, and hide new records that repeat it."_t));
  for (const Identity& hospital : pat::visited(step)) {
    if (!still_hiding.contains(hospital)) continue;
    output.still_hidden_at.push_back(short_name(hospital));
    report.say(wallet.say(
        "{0} may still hide records that you have stopped hiding, until this app has reached it. Keep the app open, or open it again soon."_t,
        {wallet.display_name(hospital)}));
  }
  if (rows.empty() && output.repeats.empty() && output.still_hidden_at.empty())
    report.say(wallet.say("Nothing is excluded from emergencies."_t));
  return output;
}

struct ExclusionTarget {
  Identity hospital;
  Bytes32 subject{};
  std::optional<pat::HeldRecord> record;
};
Result<ExclusionTarget> target_of(const Wallet& wallet, const TargetInput& input) {
  if (input.record.empty() && input.hospital.empty()) return failure("specify a record or a hospital: --record h1:1.2, or --hospital h1"_t);
  if (!input.record.empty()) {
    TRY(pat::HeldRecord record, find_record(wallet, input.record));
    if (!pat::check_versions_loaded(wallet.step(), record)) return failure("nothing was changed"_t, Reject::records_loading);
    return ExclusionTarget{record.name().hospital, pat::revisions_of(wallet.step()).first_version(record.htxm()), record};
  }
  TRY(const Identity hospital, wallet.hospital(input.hospital));
  const roles::WriteSet step = wallet.step();
  if (!pat::visit_at(step, hospital) && !step.get(pat::held_exclusions, roles::subject_of(hospital)))
    return failure("you have not added the hospital {0}, so it has no records of yours"_t, {short_name(hospital)});
  return ExclusionTarget{hospital, roles::subject_of(hospital), std::nullopt};
}

void choose_target(roles::WriteSet& step, const ExclusionTarget& target, bool is_excluded) {
  if (target.record) return pat::exclude_record(step, *target.record, is_excluded, wall_clock());
  pat::choose_exclusion(step, target.hospital, target.subject, is_excluded, wall_clock());
}

RepeatFinder repeat_finder(Wallet& wallet, std::vector<Message>& troubles) {
  LongRecords long_records = fetch_long_records(wallet, troubles);
  return {wallet.step(), std::move(long_records), wallet.language(), wall_clock()};
}

HidingEffects effects_of(Wallet& wallet, const ExclusionTarget& target, std::vector<Message>& troubles) {
  const RepeatFinder finder = repeat_finder(wallet, troubles);
  roles::WriteSet step = wallet.step();  // which is dropped
  choose_target(step, target, true);
  return effects_of_hiding(wallet, finder, std::move(step), target.record ? std::optional(target.subject) : std::nullopt);
}

// The choice is on disk first. What hospitals and MED do not take now, the next sync brings them.
Result<Reported<ExclusionsOutput>> carry_out(Wallet& wallet, const roles::WriteSet& step) {
  TRY_VOID(wallet.commit(step));
  TRY_VOID(update_hiding(wallet));
  std::vector<Message> troubles;
  for (const Identity& hospital : pat::visited(wallet.step())) {
    if (const auto told = tell_exclusions(wallet, hospital); !told) troubles.push_back(told.error());
    if (!pat::may_list_excluded(wallet.step(), hospital) || pat::is_excluded(wallet.step(), hospital, roles::subject_of(hospital)))
      continue;
    troubles.push_back(
        Failure("Until this app has reached {0}, an emergency may miss your records there. Keep the app open, or open it again soon."_t,
                {wallet.display_name(hospital)}));
  }
  look_after_name_lists(wallet, troubles);
  if (const auto done = bring_index_up_to_date(wallet, std::chrono::seconds(0)); !done) {
    troubles.push_back(Message("your emergency index is not up to date yet: {0}"_t, {done.error()}));
  }
  keep_recoverable(wallet, troubles);
  Reported<ExclusionsOutput> report;
  report.output = say_exclusions(wallet, report);
  say_if_unwitnessed(wallet, report);
  report.troubles = std::move(troubles);
  return report;
}

Result<void> agree_to_hide_repeat(roles::WriteSet& step, const ExclusionTarget& target) {
  const bool is_own_choice = pat::hidden_by_patient(step).contains(target.record->htxm());
  if (is_own_choice || !step.get(pat::found_repeats, target.subject))
    return failure("{0} is not listed as a repeat: exclude it without --as-repeat"_t, {to_string(target.record->name())});
  if (const auto agreed = pat::agree_to_hide(step, *target.record, wall_clock()); !agreed)
    return failure("nothing was changed"_t, agreed.error());
  return {};
}

Result<Reported<ExclusionsOutput>> exclude(Wallet& wallet, const ExcludeInput& input) {
  TRY(const ExclusionTarget target, target_of(wallet, input));
  if (!input.is_sure) {
    std::vector<Message> sentences{
        "In an emergency, doctors will not see what you exclude, and will not be told that anything is missing. If it holds an allergy, a medicine or an illness, or says that one has ended, you may be given the wrong treatment."_t};
    HidingEffects found = input.is_repeat ? HidingEffects() : effects_of(wallet, target, sentences);
    for (std::string& effect : found.effects) sentences.emplace_back(std::move(effect));
    return failure("{0} To exclude it anyway, add --yes."_t, {joined_messages(sentences, " ")});
  }
  if (ask_if_representation_ended(wallet)) return failure("nothing was changed"_t, Reject::representation_ended);
  roles::WriteSet step = wallet.step();
  if (input.is_repeat) {
    TRY_VOID(agree_to_hide_repeat(step, target));
  } else {
    choose_target(step, target, true);
  }
  if (input.tells_hospitals) pat::tell_for_emergencies(step, true, wall_clock());
  return carry_out(wallet, step);
}

// Ends the hiding of a record. If it would then be hidden as a repeat, it is ticked, and this returns the names which that opens.
Result<clinical::Texts> show_record(Wallet& wallet, roles::WriteSet& step, const ExclusionTarget& target) {
  const bool was_repeat = pat::is_hidden_as_repeat(step, target.subject);
  choose_target(step, target, false);
  const std::set<TransactionHash> hidden = pat::hidden_by_patient(step);
  if (hidden.empty() || hidden.contains(target.record->htxm())) return {};
  std::vector<Message> unfetched;  // Sending the choice reports an outage.
  const auto names = repeated_names(step, repeat_finder(wallet, unfetched), target.subject);
  if (!names && !was_repeat) return {};
  if (const auto shown = pat::show_in_emergencies(step, *target.record, wall_clock()); !shown)
    return failure("nothing was changed"_t, shown.error());
  return names.value_or(clinical::Texts());
}

Result<Reported<ExclusionsOutput>> include(Wallet& wallet, const IncludeInput& input) {
  std::optional<ExclusionTarget> target;
  if (!input.stops_telling || !input.record.empty() || !input.hospital.empty()) {
    TRY(target, target_of(wallet, input));
  }
  if (ask_if_representation_ended(wallet)) return failure("nothing was changed"_t, Reject::representation_ended);
  roles::WriteSet step = wallet.step();
  clinical::Texts opened;
  if (target && target->record) {
    TRY(opened, show_record(wallet, step, *target));
  } else if (target) {
    choose_target(step, *target, false);
  }
  if (input.stops_telling || pat::hidden_by_patient(step).empty()) pat::tell_for_emergencies(step, false, wall_clock());
  TRY(Reported<ExclusionsOutput> report, carry_out(wallet, step));
  if (target && target->record && pat::hidden_by_patient(wallet.step()).contains(target->record->htxm())) {
    report.troubles.push_back(
        Message("{0} stays excluded, since its hospital is: include the hospital"_t, {to_string(target->record->name())}));
  }
  if (!opened.empty()) {
    report.say(wallet.say("Doctors can now see this in an emergency, also in other records: {0}."_t,
                          {one_line(clinical::Formatter(wallet.language()).list(opened))}));
  }
  report.output.opened = std::move(opened);
  return report;
}

Result<Reported<ExclusionListOutput>> list_exclusions(Wallet& wallet, const ExclusionsInput& input) {
  const Freshness freshness = look_first(wallet, input.is_offline);
  Reported<ExclusionListOutput> report;
  report.output.current = say_exclusions(wallet, report);
  if (!input.target.record.empty() || !input.target.hospital.empty()) {
    if (pat::is_loading(wallet.step())) return failure(loading_notice(wallet.step()));
    TRY(const ExclusionTarget target, target_of(wallet, input.target));
    report.output.if_hidden = effects_of(wallet, target, report.troubles);
  }
  for (const std::string& effect : report.output.if_hidden.effects) report.say(effect);
  report.output.as_of = say_freshness(wallet, freshness, report);
  return report;
}

}  // namespace

void add_exclusions(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::writes, "exclude", "Exclude a record or a hospital from emergency access"_t,
                            "patient exclude --dir pat-a --record h1:1.2 --yes", exclude));
  table.push_back(operation(Effect::writes, "include", "Allow emergency access to an excluded record or hospital again"_t,
                            "patient include --dir pat-a --record h1:1.2", include));
  table.push_back(operation(Effect::reads, "exclusions", "List what you have excluded from emergency access"_t,
                            "patient exclusions --dir pat-a", list_exclusions));
}

}  // namespace caduceus
