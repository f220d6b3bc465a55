// caduceus patient shared, take-back: the single records of a consent (docs/protocol.md §17).
#include "client/patient/consent/consent_upkeep.h"
#include "client/patient/consent/name_upkeep.h"
#include "client/patient/consent/patient_proposal.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/session/devices.h"
#include "client/patient/session/unwitnessed_choices.h"
#include "client/patient/sharing/patient_grants.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/roles/patient/consent/name_lists.h"
#include "core/roles/patient/consent/sharing_choices.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct SharedListInput : ListInput {
  GrantNumber grant;

  void declare(const Command& command) {
    ListInput::declare(command);
    grant.declare(command);
  }
};

struct SharedRecordRow {
  std::string record, title;
  OneOf<"chosen", "added", "held_back", "being_taken_back", "taken_back"> state;
  // In the order of HeldBackReason.
  OneOf<"", "labelled", "hidden_problem", "excluded", "withheld", "updates_withheld", "corrects_unshared", "uploaded", "unreadable",
        "history">
      reason{};
  std::string why{};  // state and reason in words
  std::optional<Time> read{};  // when it last went out
  std::string others{};  // who else has it, in words
  CADUCEUS_KEYS(SharedRecordRow, record, title, state, reason, why, read, others);
};
struct SharedRecordList {
  Flattened<GrantReader> reader;
  std::vector<SharedRecordRow> records;
  std::vector<std::string> unchecked;  // the hospitals that may have shared more since they last said
  bool unsent = false;  // a change has not reached a hospital or the reader yet
  std::optional<Time> as_of;
  CADUCEUS_KEYS(SharedRecordList, reader, records, unchecked, unsent, as_of);
};

Wording shared_phrase(const pat::SharedRecord& one, bool is_paused) {
  if (is_paused && one.reason == roles::HeldBackReason::history) return "Held back: this hospital's records wait for your decision"_t;
  constexpr std::array states{"Chosen by you"_t, "Added automatically"_t, "Held back: you left it out before"_t,
                              "Still shared: the hospital has not confirmed that you took it back"_t, "Taken back"_t};
  constexpr std::array reasons{"Held back: labelled sensitive"_t,
                               "Held back: it names a condition that you keep private"_t,
                               "Held back: you have hidden it"_t,
                               "Held back: you left it out before"_t,
                               "Held back: it updates or repeats a record that is not shared"_t,
                               "Held back: it updates or repeats a record that is not shared"_t,
                               "Held back: you added it yourself"_t,
                               "Held back: the hospital could not check its contents"_t,
                               "Held back: it is from before you began to share"_t};
  static_assert(reasons.size() == static_cast<std::size_t>(roles::HeldBackReason::history));
  return one.reason ? reasons.at(static_cast<std::size_t>(*one.reason) - 1) : states.at(static_cast<std::size_t>(one.state));
}

std::map<pat::RecordName, Time> last_reads(const roles::WriteSet& step, std::span<const pat::GrantView> consent) {
  std::map<pat::RecordName, Time> all;
  for (const pat::Access& access : pat::accesses_of(step)) {
    if (std::ranges::none_of(consent, [&](const pat::GrantView& one) { return access.grant == one.held.policy.id; })) continue;
    for (const pat::RecordName& name : access.records) all[name] = access.time;
  }
  return all;
}

// A take-back is for all versions, so a correction stands for the earlier ones that are shared alike.
// Returns the records of which such a version was read.
pat::RecordNames fold_versions(const roles::WriteSet& step, pat::SharedRecords& all, const std::map<pat::RecordName, Time>& reads) {
  pat::RecordNames read_before;
  for (const auto& [name, one] : all) {
    const auto record = pat::record_at(step, name);
    if (!record || pat::note_of(step, record->htxm()).value_or(roles::RecordNote{}).withdraws) continue;
    for (const TransactionHash& version : pat::versions_up_to(step, record->htxm())) {
      const auto earlier = all.find(step.get(pat::records_by_hash, version).value_or(name));
      if (earlier == all.end() || earlier->first == name || earlier->second.is_covered() != one.is_covered()) continue;
      if (reads.contains(earlier->first) || read_before.contains(earlier->first)) read_before.insert(name);
      all.erase(earlier);
    }
  }
  return read_before;
}

// A title such as "Medicine started" does not tell the patient what went out unseen.
std::map<std::string, std::string> unseen_contents(const Wallet& wallet, const pat::SharedRecords& shared) {
  std::map<std::string, std::string> all;
  if (std::ranges::all_of(shared, [](const auto& one) { return one.second.state == pat::SharedState::chosen; })) return all;
  for (const ProposedRecord& row : proposal_for(wallet.step(), {}, {}, wallet.language(), wall_clock())) {
    if (!row.contents.empty()) all.emplace(row.record, one_line(row.contents));
  }
  return all;
}

std::string others_in_words(const Wallet& wallet, const std::set<Identity>& readers) {
  clinical::Texts names;
  names.reserve(readers.size());
  for (const Identity& one : readers) names.push_back(doctor_in_words(wallet, one));
  return names.empty() ? "" : wallet.say("This stays shared with {0}."_t, {clinical::Formatter(wallet.language()).list(names)});
}

bool has_unsent_change(const roles::WriteSet& step, const pat::GrantView& grant) {
  const auto is_to_reader = [&](const auto& letter) { return letter.second.envelope.to == grant.reader(); };
  return awaits_delivery(step, grant) || !pat::exclusions_to_tell(step, grant.hospital()).empty() ||
         std::ranges::any_of(pat::letters_to_send(step), is_to_reader);
}

Result<Reported<SharedRecordList>> list_shared(Wallet& wallet, const SharedListInput& input) {
  const Freshness freshness = look_first(wallet, input.is_offline);
  TRY(std::vector<pat::GrantView> consent, input.grant.consent(wallet, "the grant was not found"_t));
  // Leaving a hospital revokes only its part of a consent.
  const auto is_revoked = [](const pat::GrantView& one) { return one.held.revoked.has_value(); };
  if (!std::ranges::all_of(consent, is_revoked)) std::erase_if(consent, is_revoked);
  roles::WriteSet step = wallet.step();  // which is dropped
  pat::SharedRecords all = pat::shared_records(step, consent);
  const auto reads = last_reads(step, consent);
  for (const auto& [name, time] : reads) all.try_emplace(name, pat::SharedRecord{pat::SharedState::added});
  const pat::RecordNames read_before = fold_versions(step, all, reads);
  const auto contents = unseen_contents(wallet, all);
  const pat::OtherReaders others(step, consent.front().reader(), wall_clock());
  Reported<SharedRecordList> report;
  report.output.reader = grant_reader(consent.front().reader());
  std::vector<std::vector<std::string>> rows;
  for (const auto& [name, one] : all) {
    const auto record = pat::record_at(step, name);
    SharedRecordRow row{to_string(name), record ? record->notice.title.value : "", one.state};
    if (one.reason) row.reason = *one.reason;
    row.why = wallet.say(shared_phrase(one, pat::is_paused(step, consent.front().reader(), name.hospital)));
    row.others = others_in_words(wallet, others.of(name));
    if (reads.contains(name)) row.read = reads.at(name);
    if (!row.read && read_before.contains(name)) row.why = wallet.say("{0}; only an earlier version was read"_t, {row.why});
    rows.push_back({row.record, row.why, row.read ? wallet.say("read {0}"_t, {to_text(*row.read)}) : "", one_line(row.title)});
    if (contents.contains(row.record)) rows.push_back({"", "", "", contents.at(row.record)});
    if (!one.is_covered() && !row.others.empty()) rows.push_back({"", "", "", row.others});
    report.output.records.push_back(std::move(row));
  }
  report.say_in_columns(rows);
  if (rows.empty()) report.say(wallet.say("nothing"_t));
  std::erase_if(consent, [&](const pat::GrantView& one) { return !one.is_open(wall_clock()) || pat::has_lapsed(step, one); });
  for (const pat::GrantView& grant : pat::unchecked_grants(step, consent)) {
    report.output.unchecked.push_back(short_name(grant.hospital()));
    report.say(wallet.say("{0} has not said yet which of your newest records it shares."_t, {wallet.display_name(grant.hospital())}));
  }
  report.output.unsent = std::ranges::any_of(consent, [&](const pat::GrantView& one) { return has_unsent_change(step, one); });
  report.output.as_of = say_freshness(wallet, freshness, report);
  return report;
}

struct TakeBackInput {
  GrantNumber grant;
  std::string records;
  bool may_lack_updates = false;

  void declare(const Command& command) {
    grant.declare(command);
    command.add_option("--records", records, "The records to take back, with all their versions: h1:1.1,h2:1.2"_t).required();
    command.add_flag("--without-updates", may_lack_updates, "Take a record back even if it stops or corrects one that stays shared"_t);
  }
};
struct StillSharedRecord {
  std::string record;
  Flattened<GrantReader> reader;
  CADUCEUS_KEYS(StillSharedRecord, record, reader);
};
struct TakenBackRecords {
  std::vector<std::string> taken_back;
  std::vector<StillSharedRecord> still_shared;
  CADUCEUS_KEYS(TakenBackRecords, taken_back, still_shared);
};

// Compares what the reader has under all grants with what `after` leaves of it.
Result<void> check_take_back(Wallet& wallet, const roles::WriteSet& after, const Identity& reader, bool may_lack_updates,
                             std::vector<Message>& troubles) {
  const std::set<std::string> before = names_shared_with(wallet.step(), reader), left = names_shared_with(after, reader);
  std::vector<ProposedRecord> rows = proposal_for(after, {}, {}, wallet.language(), wall_clock());
  std::vector<std::string> lacking = lacking_updates(rows, left);
  std::erase_if(lacking, [&](const std::string& name) { return !before.contains(name); });
  if (!lacking.empty() && !may_lack_updates)
    return failure(
        "Without {0} the doctor would see outdated information, such as a medicine that was stopped. Confirm with --without-updates."_t,
        {clinical::joined(lacking, ",")});
  for (ProposedRecord& row : rows) row.fits = before.contains(row.record);
  warn_of_omitted_dangers(wallet, rows, left, troubles);
  return {};
}

Result<Reported<TakenBackRecords>> take_records_back(Wallet& wallet, const TakeBackInput& input) {
  TRY(const std::vector<pat::GrantView> consent, input.grant.consent(wallet, "nothing was taken back"_t));
  const Identity& reader = consent.front().reader();
  if (consent.front().lacks_terms() && reader == care_team())
    return failure("This device does not know yet what the grant covers; it may include later records."_t);
  Reported<TakenBackRecords> report;
  finish_loading(wallet, report.troubles);
  TRY(const pat::RecordNames names, records_named(wallet, {}, input.records));
  if (names.empty()) return failure("no record is chosen: name some with --records"_t);
  std::set<Identity> hospitals;
  for (const pat::RecordName& name : names) hospitals.insert(name.hospital);

  roles::WriteSet step = wallet.step();
  for (const pat::RecordName& name : names) {
    const auto taken = pat::take_back(step, reader, *pat::record_at(step, name), wall_clock());
    if (!taken && taken.error() == Reject::too_long)
      return failure("Too many single records were taken back at this hospital. Stop sharing, and then share the other records again."_t);
    if (!taken) return failure("nothing was taken back"_t, taken.error());
    report.output.taken_back.push_back(to_string(name));
  }
  TRY_VOID(check_take_back(wallet, step, reader, input.may_lack_updates, report.troubles));
  TRY_VOID(wallet.commit(step));
  const bool is_confirmed = tell_sharing_choices(wallet, hospitals, report.troubles);
  look_after_name_lists(wallet, report.troubles);
  share_changes(wallet);
  if (!is_confirmed) return failure(joined_messages(report.troubles, " "));
  check_coverage(wallet, report.troubles);
  report.say(
      wallet.say("Taken back from {0}, under all your grants: {1}. Emergency access is not affected, and authors keep what they wrote."_t,
                 {doctor_in_words(wallet, reader), clinical::joined(report.output.taken_back, ", ")}));
  report.say(wallet.say("The doctor's app deletes its copies. What the doctor has already seen, printed or saved cannot be taken back."_t));
  say_if_unwitnessed(wallet, report);
  const roles::WriteSet after = wallet.step();
  const pat::OtherReaders others(after, reader, wall_clock());
  for (const pat::RecordName& name : names) {
    const std::set<Identity> readers = others.of(name);
    if (!readers.empty()) report.say(to_string(name), others_in_words(wallet, readers));
    for (const Identity& one : readers) report.output.still_shared.push_back({to_string(name), grant_reader(one)});
  }
  return report;
}

}  // namespace

void add_shared_records(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "shared", "List the records of a grant: chosen, added later, held back or taken back"_t,
                            "patient shared 1 --dir pat-a", list_shared));
  table.push_back(operation(Effect::writes, "take-back", "Take single records back from a doctor or care team"_t,
                            "patient take-back 1 --dir pat-a --records h1:1.2", take_records_back));
}

}  // namespace caduceus
