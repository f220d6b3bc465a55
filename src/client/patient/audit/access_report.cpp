// caduceus patient accesses: who read what, as hospitals and SUP say (docs/protocol.md §7).
#include "client/patient/audit/access_report.h"

#include "client/patient/audit/continuing_access.h"
#include "client/patient/consent/patient_links.h"
#include "client/patient/emergency/doctor_bars.h"
#include "client/patient/emergency/emergency_setup.h"
#include "client/patient/records/access_logs.h"
#include "client/patient/records/earlier_keys.h"
#include "client/patient/session/devices.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/wallet.h"
#include "client/patient/sync/patient_sync.h"
#include "client/scan/lock_words.h"
#include "core/base/shown_text.h"
#include "core/clinical/text/format.h"
#include "core/roles/emergency/emergency_reasons.h"
#include "core/roles/patient/account/patient_succession.h"
#include "core/roles/patient/audit/patient_access_list.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/records/late_records.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/records/record_queue.h"

namespace caduceus {
namespace {

using namespace roles;
namespace pat = roles::patient;

struct ConcernWords {
  pat::AccessConcern concern;
  Wording phrase;
};
constexpr auto concerns = std::to_array<ConcernWords>({
    {pat::AccessConcern::not_answered, "the hospitals' chain has the request; no hospital says yet that it gave anything out"_t},
    {pat::AccessConcern::not_on_sup, "ALARM: {0} released records, but the hospitals' chain has no such request"_t},
    {pat::AccessConcern::not_granted, "ALARM: {0} released records under a grant that is not yours"_t},
    {pat::AccessConcern::after_revocation, "ALARM: {0} released records after it had revoked the grant"_t},
    {pat::AccessConcern::not_signed, "ALARM: the doctor did not sign what {0} shows"_t},
    {pat::AccessConcern::other_log, "{0} showed a different log before: it was restored from a backup, or is hiding something"_t},
    {pat::AccessConcern::other_records, "ALARM: {0} released records that your grant does not name"_t},
    {pat::AccessConcern::not_in_force, "ALARM: {0} released records before your grant began, or after it had ended"_t},
    {pat::AccessConcern::too_many_uses, "ALARM: {0} released records more often than you granted"_t},
    {pat::AccessConcern::not_logged, "ALARM: the doctor reported this access, but the audit log of {0} does not have it"_t},
    {pat::AccessConcern::after_take_back, "ALARM: {0} released a record after you had taken it back"_t},
});

// Returns nullptr for no concern.
const ConcernWords* concern_words(pat::AccessConcern concern) {
  const auto found = std::ranges::find(concerns, concern, &ConcernWords::concern);
  return found == concerns.end() ? nullptr : &*found;
}

std::string reason_in_words(Language language, std::uint16_t code) {
  const roles::EmergencyReason* const reason = roles::reason_of(code);
  if (reason == nullptr) return say(language, "reason {0} of the consortium's list"_t, {std::to_string(code)});
  return std::string(reason->name.in(language));
}

std::string erased_read_in_words(Language language, const std::optional<ErasedRecord>& erased) {
  if (!erased) return "";
  if (erased->is_hidden) return say(language, "A record that its hospital plans to erase"_t);
  return say(language, erased->is_upload ? "An erased document that you had added"_t : "An erased record"_t);
}

// "h2:1.2 (2016-03-11 Emergency admission), h2:1.3"
std::string accessed_in_words(Language language, const roles::WriteSet& step, const pat::Access& access) {
  const std::vector<std::string> titles = titles_of(step, access, language);
  std::vector<std::string> all;
  for (std::size_t i = 0; i < titles.size(); ++i) {
    // A number under earlier keys means nothing under the new ones.
    const std::string title = one_line(titles[i]);
    if (access.records[i].place.batch != 0) {
      all.push_back(to_string(access.records[i]) + (title.empty() ? "" : " (" + title + ")"));
    } else if (!title.empty()) {
      all.push_back(title);
    }
  }
  if (const std::size_t lacking = titles.size() - all.size())
    all.push_back(say(language, "records that are not on this device ({0})"_t, {std::to_string(lacking)}));
  return clinical::joined(all, ", ");
}

// What was done. Nobody knows of a request that no hospital's log has whether it was answered.
std::string deed_in_words(Language language, const roles::WriteSet& step, const pat::Access& access, const std::string& doctor) {
  const std::string hospital = short_name(access.hospital);
  if (access.is_listing())
    return say(language, "{0} saw the titles of your shared records at {1}, for {2}"_t, {doctor, hospital, one_line(access.purpose)});
  if (access.is_by_author())
    return say(language, "{0} read, as their author, records at {1}: {2}"_t, {doctor, hospital, accessed_in_words(language, step, access)});
  if (!access.emergency)
    return say(language, "{0} read with your consent at {1}, for {2}: {3}"_t,
               {doctor, hospital, one_line(access.purpose), accessed_in_words(language, step, access)});
  const std::string reason = access.is_on_sup ? reason_in_words(language, access.reason) : say(language, "no reason is known"_t);
  if (access.excerpt_of)
    return say(language, "{0} read in an emergency ({1}) your urgent records of {2}, from the encrypted copy at {3}"_t,
               {doctor, reason, short_name(*access.excerpt_of), hospital});
  if (access.is_lookup)
    return say(language, "{0} searched by identity number, or by name and birth date, and found you ({1})"_t, {doctor, reason});
  if (*access.emergency == EmergencyKind::open && access.lock.kind != threshold::ScanKind::file)
    return say(language, "{0} asked to open your emergency index ({1}), by the {2}"_t,
               {doctor, reason, locks_in_words(language, {&access.lock, 1})});
  if (*access.emergency == EmergencyKind::open) return say(language, "{0} asked to open your emergency index ({1})"_t, {doctor, reason});
  return say(language, access.is_in_log ? "{0} read in an emergency ({1}): {2}"_t : "{0} asked in an emergency ({1}) for {2}"_t,
             {doctor, reason, accessed_in_words(language, step, access)});
}

constexpr std::size_t shown_digits = 8;  // of a request's hash: enough for caduceus patient dispute

struct AccessesInput : ListInput {
  std::optional<std::uint64_t> newest;
  bool is_saved = false;  // for a download

  void declare(const Command& command) {
    ListInput::declare(command);
    command.add_option("--newest", newest, "Show at most this many, newest first"_t).positive();
  }
};

struct PatientAccessRow {
  Time time;
  std::string sentence, doctor, doctor_of, hospital, purpose;
  OneOf<"consented", "looked_up", "opened", "read", "listed", "authored", "read_excerpt"> kind;
  std::vector<std::string> records, titles;
  unsigned reason = 0;  // of an emergency: its number in the consortium's list
  bool signed_ = false, on_sup = false, in_log = false, disputed = false;
  OneOf<"", "not_answered", "not_on_sup", "not_granted", "after_revocation", "not_signed", "other_log", "other_records", "not_in_force",
        "too_many_uses", "not_logged", "after_take_back">
      concern;  // in the order of AccessConcern
  Omittable<std::string> grant, htxu;
  Omittable<PatientLock> opened_by;
  Omittable<std::string> excerpt_of;  // the hospital whose urgent records were read, at the holder `hospital`
  CADUCEUS_KEYS(PatientAccessRow, time, sentence, doctor, doctor_of, hospital, purpose, kind, records, titles, reason, signed_, on_sup,
                in_log, disputed, concern, grant, htxu, opened_by, excerpt_of);
};

struct PatientDisputeRow {
  std::string dispute, htxu, hospital, words;
  std::optional<std::string> reply;
  bool answered = false;
  bool is_reply_new = false;
  CADUCEUS_KEYS(PatientDisputeRow, dispute, htxu, hospital, words, reply, answered, is_reply_new);
};

struct PatientEmergencyRow {
  std::optional<std::string> htxu;  // by which the whole is disputed; null if SUP has none of it
  bool is_seen = false;
  std::vector<PatientAccessRow> accesses{};  // the oldest first
  Omittable<ContinuingAccess> continues{};
  Omittable<std::string> hospital_to_add{};  // the doctor's, if it can store nothing for the patient
  Omittable<PatientBarRow> bar{};  // each bar stands with one emergency of its doctor
  CADUCEUS_KEYS(PatientEmergencyRow, htxu, is_seen, accesses, continues, hospital_to_add, bar);
};

struct PatientAccessesOutput {
  std::vector<PatientAccessRow> accesses;
  std::vector<PatientDisputeRow> disputes;
  std::vector<PatientEmergencyRow> emergencies;  // all of them, the newest first
  bool complete = false;
  Omittable<std::optional<Time>> as_of;  // only offline
  Omittable<EarlierKeysOutput> earlier_keys{};
  Omittable<std::size_t> opaque_entries{};  // reads of held records; no screen shows it
  std::vector<LinkUseRow> link_uses{};
  std::vector<PatientBarRow> bars{};
  CADUCEUS_KEYS(PatientAccessesOutput, accesses, disputes, emergencies, complete, as_of, earlier_keys, opaque_entries, link_uses, bars);
};

PatientAccessRow access_row(Language language, const WriteSet& step, const pat::Access& access, const Asker& asker) {
  PatientAccessRow row;
  row.time = access.time;
  row.sentence = access_in_words(language, step, access, asker);
  row.doctor = short_name(access.doctor);
  row.doctor_of = short_name(asker.employer);
  row.hospital = short_name(access.hospital);
  row.purpose = access.purpose;
  for (const pat::RecordName& name : access.records) row.records.push_back(to_string(name));
  row.titles = titles_of(step, access, language);
  row.reason = access.reason;
  row.signed_ = asker.is_signed;
  row.on_sup = access.is_on_sup;
  row.in_log = access.is_in_log;
  row.disputed = access.is_disputed;
  row.concern = access.concern;
  if (access.grant) row.grant = to_hex(*access.grant);
  if (access.htxu) row.htxu = to_hex(*access.htxu);
  if (access.is_listing()) row.kind = "listed";
  if (access.is_by_author()) row.kind = "authored";
  if (!access.emergency) return row;
  if (access.is_lookup) {
    row.kind = "looked_up";
  } else if (*access.emergency == EmergencyKind::open) {
    row.kind = "opened";
    row.opened_by = patient_lock(access.lock);
  } else if (access.excerpt_of) {
    row.kind = "read_excerpt";
    row.excerpt_of = short_name(*access.excerpt_of);
  } else {
    row.kind = "read";
  }
  return row;
}

// Returns the doctor's newest disputed emergency. A wallet that has adopted the bar from a hospital knows of no dispute, and gets the newest.
std::optional<std::size_t> emergency_of_bar(std::span<const pat::EmergencyGroup> groups, const PatientBarRow& bar) {
  std::optional<std::size_t> newest, disputed;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    if (groups[i].accesses.front().doctor.name.value != bar.doctor) continue;
    newest = i;
    if (std::ranges::any_of(groups[i].accesses, &pat::Access::is_disputed)) disputed = i;
  }
  return disputed ? disputed : newest;
}

std::vector<PatientEmergencyRow> emergency_rows(Wallet& wallet, const Askers& askers, std::span<const pat::Access> all,
                                                std::span<const PatientBarRow> bars) {
  const WriteSet step = wallet.step();
  const Language language = wallet.language();
  std::vector<PatientEmergencyRow> rows;
  const std::vector<pat::EmergencyGroup> groups = pat::emergency_groups(step, all);
  for (const pat::EmergencyGroup& group : groups) {
    PatientEmergencyRow& row = rows.emplace_back();
    if (const auto request = group.main_request()) row.htxu = to_hex(*request);
    row.is_seen = group.is_seen(step);
    if (const auto continuing = continuing_access(wallet, group, groups)) row.continues = *continuing;
    if (const auto hospital = pat::hospital_to_add(step, group)) row.hospital_to_add = short_name(*hospital);
    for (const pat::Access& access : group.accesses) row.accesses.push_back(access_row(language, step, access, askers.of(access)));
  }
  for (const PatientBarRow& bar : bars) {
    if (const auto place = emergency_of_bar(groups, bar)) rows[*place].bar = bar;
  }
  std::ranges::reverse(rows);
  return rows;
}

// Says what the patient can do about the newest disputed emergency that continues, and about those that they have not seen.
void say_emergency_offers(const Wallet& wallet, std::span<const PatientEmergencyRow> rows, Report& report) {
  const auto disputed = std::ranges::find_if(
      rows, [](const PatientEmergencyRow& one) { return one.continues && std::ranges::any_of(one.accesses, &PatientAccessRow::disputed); });
  if (disputed != rows.end()) say_continuing_access(wallet, wallet.step(), *disputed->continues, report);
  std::set<std::string> hospitals;
  for (const PatientEmergencyRow& one : rows) {
    if (one.hospital_to_add && !one.is_seen) hospitals.insert(*one.hospital_to_add);
  }
  for (const std::string& hospital : hospitals) {
    report.say(wallet.say(
        "Doctors of {0} can add to your records only while their emergency access lasts, and its systems cannot add results at all. To allow both, run: caduceus patient visit --hospital {0}"_t,
        {hospital}));
  }
}

// People get the published names, too. The account stays, since a name can be changed afterwards.
std::string access_line(const Wallet& wallet, const pat::Access& access, const Asker& asker, const PatientAccessRow& row) {
  std::string line = row.sentence;
  const std::string accounts = wallet.say("{0} of {1}"_t, {row.doctor, row.doctor_of}), person = wallet.display_name(access.doctor);
  if (const std::size_t at = line.find(accounts); at != std::string::npos && person != access.doctor.name.value)
    line.replace(at, accounts.size(), wallet.say("{0} of {1}"_t, {person + " (" + row.doctor + ")", wallet.display_name(asker.employer)}));
  return row.htxu ? line + " [" + row.htxu->substr(0, shown_digits) + "]" : line;
}

// An emergency reads held records together with others. Their numbers show once the records are here.
// Any read can include a record that was withdrawn unseen, whose number a parent does not get: it may have a confidential version.
void omit_unreleased(const WriteSet& step, pat::Access& access, bool is_parents) {
  const bool is_emergency = access.emergency == EmergencyKind::read;
  if (!is_emergency && !is_parents) return;
  const bool has_all = pat::cursor_at(step, access.hospital).complete >= access.time && !pat::is_partly_loaded(step, access.hospital);
  if ((!has_all || access.concern != pat::AccessConcern::none) && !(is_emergency && is_parents)) return;
  std::vector<pat::RecordName> known;
  std::vector<TransactionHash> earlier;
  for (std::size_t i = 0; i < access.records.size(); ++i) {
    if (!pat::title_of_read(step, access, i) && !pat::erasure_of_read(step, access, i)) continue;
    known.push_back(access.records[i]);
    if (!access.earlier_records.empty()) earlier.push_back(access.earlier_records[i]);
  }
  if (known.empty()) return;
  access.records = std::move(known);
  access.earlier_records = std::move(earlier);
}

void leave_out_numbers(Language language, const WriteSet& step, const pat::Access& access, PatientAccessRow& row) {
  if (access.records.empty()) return;
  const std::string numbered = accessed_in_words(language, step, access);
  if (const std::size_t at = row.sentence.rfind(numbered); at != std::string::npos)
    row.sentence.replace(at, numbered.size(), one_line(clinical::joined(row.titles, "; ")));
  row.records.clear();
}

Result<Reported<PatientAccessesOutput>> accesses(Wallet& wallet, const AccessesInput& input) {
  std::vector<Message> troubles;
  if (!input.is_offline) troubles = read_access_logs(wallet);
  if (!input.is_offline) fetch_all_links(wallet, troubles);
  const bool is_complete = !input.is_offline && troubles.empty() && pat::earlier_keys_of(wallet.step()).are_settled();

  std::vector<pat::Access> shown = pat::accesses_of(wallet.step());
  // Another device may have released the record, or have shared it again.
  const bool is_in_doubt = std::ranges::any_of(shown, [](const pat::Access& one) {
    return one.concern == pat::AccessConcern::other_records || one.concern == pat::AccessConcern::after_take_back;
  });
  if (is_in_doubt && !input.is_offline && replicate(wallet, troubles)) shown = pat::accesses_of(wallet.step());
  const WriteSet step = wallet.step();
  const Askers askers(step);
  Reported<PatientAccessesOutput> report;
  const bool is_parents = may_be_parents_wallet(step);
  for (pat::Access& access : shown) omit_unreleased(step, access, is_parents);
  const bool has_numbers = !input.is_saved || !is_parents;
  report.output.bars = current_bar_rows(wallet);
  report.output.emergencies = emergency_rows(wallet, askers, shown, report.output.bars);
  if (input.newest) {
    std::ranges::reverse(shown);
    shown.resize(std::min<std::size_t>(shown.size(), *input.newest));
  }
  report.output.complete = is_complete;
  for (const pat::Access& access : shown) {
    PatientAccessRow& row = report.output.accesses.emplace_back(access_row(wallet.language(), step, access, askers.of(access)));
    if (!has_numbers) leave_out_numbers(wallet.language(), step, access, row);
    report.say(to_text(access.time), access_line(wallet, access, askers.of(access), row));
  }
  for (const pat::HeldDispute& dispute : pat::disputes_of(step)) {
    const std::string htxu = to_hex(dispute.transaction.terms.htxu);
    const auto reply = dispute.reply ? std::optional(dispute.reply->value) : std::nullopt;
    report.output.disputes.push_back({to_hex(dispute.hash()), htxu, short_name(dispute.hospital), dispute.words.value, reply,
                                      dispute.is_answered,
                                      reply && !step.get(pat::seen_answers, dispute.transaction.terms.htxu).has_value()});
    if (reply) report.say(htxu.substr(0, shown_digits), wallet.say("the hospital answered: {0}"_t, {one_line(*reply)}));
  }
  if (!input.is_saved) {
    for (const PatientBarRow& bar : report.output.bars) say_bar(wallet, bar, report);
    say_emergency_offers(wallet, report.output.emergencies, report);
  }
  report.output.link_uses = say_link_uses(wallet, report);
  if (const std::size_t opaque = pat::count_opaque_entries(step); opaque > 0 && !is_parents) report.output.opaque_entries = opaque;
  report.say(wallet.say("A read that includes records that a hospital has not released yet may appear here only after their release."_t));
  report.say(wallet.say(
      "Hospitals report when doctors open records that they wrote themselves. The app cannot check that those reports are complete."_t));
  report.output.earlier_keys = say_earlier_keys(wallet, report);
  if (input.is_offline) {
    report.output.as_of.emplace(say_freshness(wallet, look_first(wallet, true), report));
  } else {
    report.say(wallet.say("all hospitals, and the chain that they share, were asked"_t), wallet.say(is_complete ? "yes"_t : "no"_t));
  }
  report.troubles = std::move(troubles);
  return report;
}

}  // namespace

std::string access_in_words(Language language, const roles::WriteSet& step, const pat::Access& access, const Asker& asker) {
  const std::string doctor = say(language, "{0} of {1}"_t, {short_name(access.doctor), short_name(asker.employer)});
  std::string text = deed_in_words(language, step, access, doctor);
  const std::string next = language == Language::chinese ? "；" : "; ";
  if (const ConcernWords* const concern = concern_words(access.concern))
    text += next + say(language, concern->phrase, {short_name(access.hospital)});
  if (access.is_disputed) text += next + say(language, "disputed by you"_t);
  return text;
}

std::vector<std::string> titles_of(const roles::WriteSet& step, const pat::Access& access, Language language) {
  std::vector<std::string> titles;
  titles.reserve(access.records.size());
  for (std::size_t i = 0; i < access.records.size(); ++i) {
    const auto title = pat::title_of_read(step, access, i);
    titles.push_back(title ? *title : erased_read_in_words(language, pat::erasure_of_read(step, access, i)));
  }
  return titles;
}

Result<Report> access_history(Wallet& wallet) {
  AccessesInput input;
  input.is_saved = true;
  return untyped(wallet.language(), accesses(wallet, input));
}

void add_accesses(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "accesses",
                            "See who opened your records, when and why; the hospitals' audit logs are checked against SUP"_t,
                            "patient accesses --dir pat-a", accesses));
}

}  // namespace caduceus
