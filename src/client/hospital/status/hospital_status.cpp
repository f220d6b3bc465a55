// caduceus hospital status: what a hospital's node keeps, where it is on both chains, and what needs attention.
#include "client/hospital/status/hospital_status.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <fstream>

#include "client/hospital/members/peer_progress.h"
#include "client/hospital/members/peer_versions.h"
#include "client/hospital/members/seat_changes.h"
#include "client/hospital/people/hospital_directory.h"
#include "client/hospital/session/desk.h"
#include "client/hospital/session/lost_periods.h"
#include "client/hospital/session/own_node.h"
#include "client/hospital/session/record_search.h"
#include "client/hospital/status/excerpt_status.h"
#include "client/hospital/status/feed_counts.h"
#include "client/hospital/status/journal_note.h"
#include "client/hospital/status/pilot_limits.h"
#include "client/hospital/status/portal_note.h"
#include "client/hospital/status/tls_note.h"
#include "client/network/med_stall.h"
#include "client/operation/report.h"
#include "client/words/messages.h"
#include "core/door/x509.h"
#include "core/med/message.h"
#include "core/med/query.h"
#include "core/sup/state/state_entries.h"
#include "host/runtime/guarded_clock.h"
#include "host/runtime/system.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

constexpr std::int64_t renewed_by_then = 14LL * 86'400;  // seconds

std::filesystem::path certificate_file(const std::filesystem::path& hospital) { return hospital / "pages-certificate"; }

// Reads a certificate as its server does. Returns how many seconds it is still good for.
Result<std::int64_t> seconds_left(const PagesCertificate& files) {
  ERR_clear_error();
  const auto failed = [](const std::filesystem::path& file) {
    const char* const reason = ERR_reason_error_string(ERR_peek_last_error());
    return failure(file.string() + ": " + (reason == nullptr ? "it is not a certificate" : reason));
  };
  const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context(SSL_CTX_new(TLS_server_method()), SSL_CTX_free);
  SSL_CTX_set_default_passwd_cb(context.get(), [](char*, int, int, void*) { return 0; });  // else OpenSSL asks at a terminal
  if (SSL_CTX_use_certificate_chain_file(context.get(), files.chain.c_str()) != 1) return failed(files.chain);
  if (SSL_CTX_use_PrivateKey_file(context.get(), files.key.c_str(), SSL_FILETYPE_PEM) != 1) return failed(files.key);
  int days = 0, seconds = 0;
  if (ASN1_TIME_diff(&days, &seconds, nullptr, X509_get0_notAfter(SSL_CTX_get0_certificate(context.get()))) != 1)
    return failed(files.chain);
  return std::int64_t{days} * 86'400 + seconds;
}

constexpr std::uint64_t minute = 60'000, hour = 60 * minute;
constexpr std::uint64_t gibibyte = std::uint64_t{1} << 30U;
constexpr std::uint64_t little_space = 10 * gibibyte;  // with less than one, a hospital takes no records
constexpr std::uint64_t longest_silence = 2 * minute;  // of SUP: after that no hospital gives out records
constexpr std::uint64_t most_ahead = minute / 2;       // of SUP's time before ours
constexpr std::uint64_t oldest_backup = 25 * hour;     // one is made every hour, unless the machine is off
constexpr std::uint64_t ends_soon = 30 * (24 * hour);

// Returns what a hospital that was restored waits for. Until then all is as it should be, but not as usual.
std::optional<Message> waiting(const roles::RecordStatus& node) {
  const Time until = std::max(node.publishes_again, node.votes_again);
  if (until == Time{}) return std::nullopt;
  return Message(
      "The hospital was restored from a backup, and rejoins at {0}. It serves records meanwhile, but their proofs wait. If other hospitals were restored, too, check again in a minute."_t,
      {to_text(until)});
}

std::optional<Message> clock(const HospitalState& state) {
  if (state.clock_jump > 0)
    return Message(
        "This machine's clock jumped {0} s ahead, and SUP does not follow it. Correct the clock. Only if {1} is the right time, run: caduceus hospital accept-clock"_t,
        {std::to_string(state.clock_jump / 1000), to_text(state.now)});
  const Time sup = state.node.sup_time;
  if (state.node.sup == Height(0)) return std::nullopt;
  if (sup > state.now + most_ahead)
    return Message(
        "This machine's clock is {0} s behind that of the other hospitals: set it. If it is right and SUP's time ran ahead, run this at each hospital: caduceus hospital accept-clock"_t,
        {std::to_string(distance(sup, state.now) / 1000)});
  if (state.now > sup + longest_silence)
    return Message(
        "The hospitals have not reached consensus for {0} minutes, and cannot release records until they do. Check this machine's clock, and then its connection to the other hospitals."_t,
        {std::to_string(distance(sup, state.now) / minute)});
  return std::nullopt;
}

std::optional<Message> backup(const HospitalState& state) {
  if (!state.backup)
    return Message(
        "No backup was made yet: records that only this hospital has would be lost with its disk. Run caduceus hospital backup, onto another disk."_t);
  const auto made = state.backup->made;
  if (!made || state.now <= *made + oldest_backup) return std::nullopt;
  return Message("The last backup is from {0}, in {1}. Run caduceus hospital backup again, and check why it does not run automatically."_t,
                 {to_text(*made), state.backup->backup.string()});
}

std::optional<Message> backup_space(const HospitalState& state) {
  if (!state.backup_space || state.backup_space->free_bytes >= little_space) return std::nullopt;
  return Failure(
      "Only {0} MiB are free for the backup and journal at {1}. When that disk is full, new records wait at their senders. Enlarge it, or delete other files and old copies on it, but nothing in the backup or journal. Then run caduceus hospital backup, which prunes the journal."_t,
      {std::to_string(state.backup_space->free_bytes >> 20U), state.backup_space->place.string()});
}

// Explains why the backup is overdue although backups are being made.
std::optional<Message> only_copies(const HospitalState& state) {
  if (state.main_backup.empty() || state.newest_backup.empty() || state.newest_backup == state.main_backup || !backup(state))
    return std::nullopt;
  return Failure(
      "The backup in {0} is only a copy, which does not prune the journal. The main backup is in {1}. If it has moved for good, run caduceus hospital backup once with --make-main."_t,
      {state.newest_backup.string(), state.main_backup.string()});
}

// Doctors whose last licence ends within a month, the first to end before the others.
std::vector<std::pair<Time, Identity>> ending_licences(const HospitalState& state) {
  std::vector<std::pair<Time, Identity>> ending;
  for (const auto& [doctor, licences] : state.licences.doctors) {
    const Time ends = last_of(licences).licence.expires;
    if (ends > state.now && ends <= state.now + ends_soon) ending.emplace_back(ends, doctor);
  }
  std::ranges::sort(ending);
  return ending;
}

std::optional<Message> licences(const HospitalState& state) {
  const auto ending = ending_licences(state);
  if (ending.empty()) return std::nullopt;
  std::string names;
  for (const auto& [ends, doctor] : ending)
    names += (names.empty() ? "" : ", ") + plain_name(doctor) + " (" + to_text(ends).substr(0, 10) + ")";
  return Message("Licences end soon: {0}. Renew them under Doctors in the admin console, or with caduceus hospital renew."_t, {names});
}

std::optional<Message> member_certificate(const HospitalState& state) {
  if (!state.certificate_expires || *state.certificate_expires > state.now + ends_soon) return std::nullopt;
  return Failure(
      "This hospital's member certificate is valid until {0}. After that, other members refuse its connections: restart the node, which renews it"_t,
      {to_text(*state.certificate_expires)});
}

// Finds the licence in force that ends first.
std::optional<Licence> next_to_end(const KeptLicences& kept, Time now) {
  std::optional<Licence> next;
  for (const auto& [doctor, licences] : kept.doctors) {
    for (const auto& [device, one] : licences) {
      if (one.licence.expires > now && (!next || one.licence.expires < next->expires)) next = one.licence;
    }
  }
  return next;
}

// Asks SUP for proofs that a hospital contradicted itself. A node that has committed nothing
// yet has none.
Result<std::vector<Contradiction>> contradictions_by(Desk& desk, Height newest) {
  if (newest == Height(0)) return std::vector<Contradiction>();
  SupClient& sup = desk.sup().client();
  return find_contradictions(CommitteeChain(sup.committees()),
                             [&](std::span<const sup::AskProof> questions) { return sup.prove(questions, Height(0)); });
}

struct ContradictionRow {
  std::string hospital;
  std::uint64_t view = 0;
  CADUCEUS_KEYS(ContradictionRow, hospital, view);
};
struct EndingLicenceRow {
  std::string doctor;
  Time expires;
  CADUCEUS_KEYS(EndingLicenceRow, doctor, expires);
};
struct HospitalNodeFigures {
  std::uint64_t patients = 0, records = 0, bytes = 0, unpublished = 0, letters = 0, log = 0, sup = 0, med = 0, med_final = 0;
  Time sup_time, publishes_again, votes_again;
  bool another_votes = false;
  CADUCEUS_KEYS(HospitalNodeFigures, patients, records, bytes, unpublished, letters, log, sup, med, med_final, sup_time, publishes_again,
                votes_again, another_votes);
};
struct JournalRow {
  std::string state, destination;  // off, up or down
  CADUCEUS_KEYS(JournalRow, state, destination);
};
struct TlsConnectionsRow {
  std::uint64_t hybrid = 0, classical = 0;  // since the node started
  CADUCEUS_KEYS(TlsConnectionsRow, hybrid, classical);
};
struct HospitalStatus {
  std::string identity;
  Flattened<HospitalNodeFigures> node;
  bool needs_resume = false;
  std::uint64_t clock_jump = 0;
  std::string blobs;
  JournalRow journal;
  std::optional<Time> last_backup, certificate_expires;
  std::optional<std::uint64_t> backup_free_bytes;
  Omittable<std::string> next_licence;
  Omittable<Time> next_licence_expires;
  std::vector<EndingLicenceRow> ending_licences;
  std::vector<Message> warnings;
  std::optional<Message> licence_warning;  // the one among the warnings that says the same as ending_licences
  std::optional<std::vector<ContradictionRow>> contradictions;
  Omittable<TlsConnectionsRow> tls_connections;
  Omittable<ExcerptFigures> excerpts;
  CADUCEUS_KEYS(HospitalStatus, identity, node, needs_resume, clock_jump, blobs, journal, last_backup, backup_free_bytes,
                certificate_expires, next_licence, next_licence_expires, ending_licences, warnings, licence_warning, contradictions,
                tls_connections, excerpts);
};

// Adds who contradicted himself. In JSON it is null when that is unknown: the other figures are of use nevertheless.
void add_contradictions(const Desk& desk, const Result<std::vector<Contradiction>>& found, Reported<HospitalStatus>& report) {
  if (!found) {
    report.troubles.push_back(Message("whether a hospital contradicted itself is unknown: {0}"_t, {found.error()}));
    return;
  }
  auto& list = report.output.contradictions.emplace();
  for (const Contradiction& one : *found) {
    list.push_back({one.hospital, one.view.value()});
    report.say(desk.say(
        "! {0} signed two proposals in one view of SUP ({1}). Two machines have its keys, or it is dishonest: its operator has to turn the second machine off."_t,
        {one.hospital, std::to_string(one.view.value())}));
  }
}

void add_node_figures(const Desk& desk, const roles::RecordStatus& node, Reported<HospitalStatus>& report) {
  report.output.node =
      HospitalNodeFigures{node.patients,        node.records,     node.bytes,          node.unpublished,       node.letters,
                          node.log.number,      node.sup.value(), node.med.value(),    node.med_final.value(), node.sup_time,
                          node.publishes_again, node.votes_again, node.is_another_seen};
  const auto line = [&](Wording label, ShownValue value) { report.say(desk.say(label), std::move(value)); };
  line("patients"_t, node.patients);
  line("stored records and notices"_t, node.records);
  line("total bytes"_t, node.bytes);
  line("of these not final on MED"_t, node.unpublished);
  line("messages waiting"_t, node.letters);
  line("audit log entries"_t, node.log.number);
  line("newest block of SUP"_t, node.sup.value());
  line("its time"_t, node.sup_time);
  line("newest block of MED"_t, node.med.value());
  line("newest anchored block of MED"_t, node.med_final.value());
  if (node.publishes_again != Time{}) line("restored: publishes records again at"_t, node.publishes_again);
  if (node.votes_again != Time{}) line("restored: votes again once SUP has a block as late as"_t, node.votes_again);
}

void add_licence_ends(const Desk& desk, const HospitalState& state, Reported<HospitalStatus>& report) {
  for (const auto& [ends, doctor] : ending_licences(state)) report.output.ending_licences.push_back({to_string(doctor), ends});
  report.output.licence_warning = licences(state);
  const auto licence = next_to_end(state.licences, state.now);
  if (!licence) return;
  report.output.next_licence = to_string(licence->doctor);
  report.output.next_licence_expires = licence->expires;
  report.say(desk.say("next licence to expire"_t), plain_name(licence->doctor)).say(desk.say("it ends"_t), licence->expires);
}

// This is a count and no warning, because every connection is classical where OpenSSL is older than 3.5.
void add_tls_connections(const Desk& desk, Reported<HospitalStatus>& report) {
  const auto counts = read_tls_note(desk.folder().path());
  if (!counts) return;
  report.output.tls_connections = TlsConnectionsRow{counts->hybrid, counts->classical};
  report.say(desk.say("{0} of {1} TLS connections since the node started had no post-quantum key exchange."_t,
                      {std::to_string(counts->classical), std::to_string(counts->classical + counts->hybrid)}));
}

void add_excerpts(const Desk& desk, const roles::ExcerptStatus& excerpts, Reported<HospitalStatus>& report) {
  const ExcerptFigures figures = excerpt_figures(excerpts);
  report.output.excerpts = figures;
  report.say(desk.say("excerpts of urgent records"_t), figures.own).say(desk.say("patients whose excerpts are due"_t), figures.due);
  for (const ExcerptHolderRow& one : figures.holders)
    report.say(desk.say("their copy at {0}"_t, {one.hospital}), desk.say(one.has_newest ? "copy\4up to date"_t : "copy\4behind"_t));
  report.say(desk.say("excerpts held for other members"_t), figures.held).say(desk.say("bytes of those excerpts"_t), figures.held_bytes);
}

std::optional<Message> med_warning(const Desk& desk, const HospitalState& state) {
  const std::string& address = desk.network().hospitals.at(desk.self().name.value).med;
  NodeClient node(desk.member().credentials(), {{desk.self(), address}}, med::most_message_bytes);
  const auto answer = node.ask<med::ClientResponse>(med::ClientRequest{0, med::AskStatus{}}, std::chrono::seconds(5));
  const auto* const newest = answer ? std::get_if<med::Status>(&answer->response) : nullptr;
  if (newest == nullptr || !is_med_stalled(desk.genesis(), newest->time, state.node.sup_time)) return std::nullopt;
  return Message(
      "MED has had no new block since {0}. New emergency cards do not work, and new records are not confirmed. Start a miner, or set mine = yes in this node's configuration and restart it."_t,
      {to_text(newest->time)});
}

std::optional<std::string> note_of_node(const Desk& desk, const char* name) {
  const auto note = read_whole(desk.folder().path() / name, 65'536);
  return note ? std::optional(std::string(as_text(note->expose()))) : std::nullopt;
}

void add_storage_warnings(const Desk& desk, std::vector<Message>& warnings) {
  if (const auto names = note_of_node(desk, damage_note)) {
    const Failure damage(
        "These records are damaged, and doctors cannot read them: {0}. caduceus hospital records --damaged gives their patients and titles. Later records of these patients may be held back, and their feeds' updates refused. Put the blobs back from an older backup: see Damage in storage.md."_t,
        {*names});
    warnings.insert(warnings.begin(), damage);
  }
  if (const auto count = note_of_node(desk, repair_note)) {
    const Failure repairs("Damaged blobs were repaired from the backup since the node started ({0}). Check the disk or S3 service."_t,
                          {*count});
    warnings.push_back(repairs);
  }
  if (const auto why = note_of_node(desk, blob_outage_note)) {
    const Failure outage(
        "The records' storage is unavailable, so reading or storing records fails, even in an emergency. Check its disk or S3 service: {0}"_t,
        {*why});
    warnings.insert(warnings.begin(), outage);
  }
}

JournalRow check_journal(const Desk& desk, const HospitalConfig& config, const HospitalState& state, std::vector<Message>& warnings) {
  const auto note = read_journal_note(desk.folder().path());
  const bool is_down = note && note->outage;
  auto at = is_down ? warnings.begin() : warnings.end();
  for (const Failure& one : journal_warnings(note, state.backup ? state.backup->made : std::nullopt)) {
    at = std::next(warnings.insert(at, one));
  }
  if (!note || !config.journal) return {"off", ""};
  const std::filesystem::path& directory = config.journal->directory;
  if (!is_down && !directory.empty() && !note_of_node(desk, demo_note) && mounted_at(directory) == mounted_at(desk.folder().path())) {
    warnings.push_back(Message("{0} is on the same disk as the data, and would be lost with it: move it to another disk, mounted there"_t,
                               {directory.string()}));
  }
  return {is_down ? "down" : "up", config.journal->name()};
}

void add_erasure_warning(Desk& desk, std::vector<Message>& warnings) {
  constexpr std::size_t shown_digits = 16;
  const auto cancelled = list_rows(desk, roles::ListCancelledErasures{});
  if (!cancelled || cancelled->empty()) return;
  std::string records;
  for (const roles::CancelledErasure& one : *cancelled) records += (records.empty() ? "" : ", ") + to_hex(one.htxm).substr(0, shown_digits);
  warnings.push_back(Message(
      "A restore has cancelled the erasure of these records, so doctors can read them again: {0}. Where it still applies, order it again with caduceus hospital erase --record"_t,
      {records}));
}

// Returns the licences that will need a renewal, which those of dismissed doctors and of cancelled invitations do not.
KeptLicences licences_of_staff(Desk& desk) {
  KeptLicences kept = kept_licences(desk.folder().licences(), desk.self());
  if (const auto published = published_doctors(desk))
    std::erase_if(kept.doctors, [&](const auto& one) { return !published->contains(one.first) || published->at(one.first) == Time(); });
  return kept;
}

Result<Reported<HospitalStatus>> status(Desk& desk, const NoInput& /*input*/) {
  TRY(const auto node, desk.ask(roles::AskRecordStatus{}));
  TRY(const HospitalConfig config, desk.folder().config());
  const BackupDisks disks(desk.folder().path());
  HospitalState state{wall_clock(), node, licences_of_staff(desk), disks.last()};
  state.backup_space = disks.least_space(config.journal_directory());
  state.main_backup = disks.main();
  if (const auto newest = disks.newest()) state.newest_backup = newest->backup;
  std::error_code unknown;
  if (const auto space = std::filesystem::space(desk.folder().path(), unknown); !unknown) state.free_bytes = space.available;
  const Bytes shown = certificate_of_node(desk.network().hospitals.at(desk.self().name.value).records, desk.member());
  if (const auto own = door::read_certificate(shown)) state.certificate_expires = own->until;
  TRY(const CommitteeChain committees, desk.committees());
  if (const auto jump = stored_clock_jump(desk.folder().sup().store())) state.clock_jump = jump->ahead;
  state.needs_resume = node.votes_again != Time{} && state.clock_jump == 0 && has_sup_stopped(desk, committees, state.now);
  std::vector<Message> warnings = warnings_of(state);
  if (std::filesystem::exists(desk.folder().restored(), unknown)) {
    warnings.insert(
        warnings.begin(),
        Message(
            "This folder was restored, and its node has not started since. Another node answers at {0}, and these figures come from that node."_t,
            {desk.network().hospitals.at(desk.self().name.value).records}));
  }
  if (auto one = med_warning(desk, state)) warnings.push_back(*std::move(one));
  if (const auto one = older_disk_warning(desk.folder().path())) warnings.insert(warnings.begin(), *one);
  if (auto one = seat_warning(desk, committees)) warnings.insert(warnings.begin(), *std::move(one));
  const roles::RetirementAlarms alarms = desk.ask(roles::AskRetirementAlarms{}).value_or(roles::RetirementAlarms{});
  for (const roles::RetirementAlarm& one : alarms.items) {
    warnings.insert(
        warnings.begin(),
        Failure(
            "ALARM: {0} replaced the keys of {1} patients in one day, most recently at {2}. That ends their emergency cards. Ask its operator why: if it was broken into, the members can expel it and undo this"_t,
            {one.hospital.name.value, std::to_string(one.names), to_text(one.raised)}));
  }
  add_storage_warnings(desk, warnings);
  add_erasure_warning(desk, warnings);
  if (auto one = certificate_warning(desk.folder().path())) warnings.push_back(*std::move(one));
  std::ranges::move(staff_warnings(desk.folder().path()), std::back_inserter(warnings));
  std::ifstream failures(desk.folder().path() / notification_failures_note);
  for (std::string line; std::getline(failures, line);)
    warnings.push_back(Message(
        "Patients may not be getting notifications. Check this service and its settings, since the last attempt failed: {0}"_t, {line}));
  const auto excerpts = desk.ask(roles::AskExcerptStatus{});
  if (excerpts) std::ranges::move(excerpt_warnings(*excerpts, state.now), std::back_inserter(warnings));
  if (auto silent = feed_warnings(desk)) std::ranges::move(*silent, std::back_inserter(warnings));
  if (node.sup > Height(0)) std::ranges::move(pilot_warnings(desk, committees.newest().seats.size()), std::back_inserter(warnings));

  Reported<HospitalStatus> report;
  HospitalStatus& output = report.output;
  output.identity = to_string(desk.self());
  output.needs_resume = state.needs_resume;
  output.clock_jump = state.clock_jump;
  output.blobs = to_string(config.blobs, desk.folder().blobs());
  if (state.backup) output.last_backup = state.backup->made;
  if (state.backup_space) output.backup_free_bytes = state.backup_space->free_bytes;
  output.certificate_expires = state.certificate_expires;
  output.journal = check_journal(desk, config, state, warnings);
  output.warnings = warnings;
  report.say(desk.say("hospital"_t), output.identity);
  add_node_figures(desk, node, report);
  report.say(desk.say("records' bytes are in"_t), output.blobs);
  if (config.journal) report.say(desk.say("Journal"_t), config.journal->name());
  if (output.last_backup) report.say(desk.say("last backup"_t), output.last_backup);
  if (excerpts) add_excerpts(desk, *excerpts, report);
  add_licence_ends(desk, state, report);
  add_tls_connections(desk, report);
  if (const auto kept = note_of_node(desk, pruning_note)) report.say(desk.say("Pruning is on: {0}"_t, {*kept}));
  for (const Message& one : warnings) report.say("! " + desk.say(one));
  add_contradictions(desk, contradictions_by(desk, node.sup), report);
  return report;
}

}  // namespace

Result<std::vector<Contradiction>> find_contradictions(const CommitteeChain& committees, const Prove& prove) {
  std::vector<Identity> hospitals;
  std::vector<sup::AskProof> questions;
  // Older evidence stays in the state, and is not asked for each time.
  constexpr EpochNumber epochs_looked_at = 8;
  for (EpochNumber epoch = committees.epoch() - std::min(committees.epoch(), epochs_looked_at - 1); epoch <= committees.epoch(); ++epoch) {
    sup::Place place = 0;
    for (const Seat& seat : committees.at(epoch).seats) {
      hospitals.push_back(seat.hospital);
      questions.push_back({sup::SnapshotTrie::state, {sup::StateKey::evidence(place++, epoch)}});
    }
  }
  TRY(const std::vector<Proven> answers, prove(questions));
  std::vector<Contradiction> found;
  for (std::size_t place = 0; place < answers.size(); ++place) {
    if (!answers[place].value) continue;
    const auto evidence = decode<Equivocation>(*answers[place].value);
    if (!evidence) {
      return failure("an invalid evidence entry on SUP"_t, evidence.error());
    }
    found.push_back({hospitals[place].name.value, evidence->view});
  }
  return found;
}

Result<void> remember_certificate(const std::filesystem::path& hospital, const std::optional<PagesCertificate>& used) {
  if (used) {
    const std::string text = absolute(used->chain).string() + "\n" + absolute(used->key).string() + "\n";
    return write_durably(certificate_file(hospital), as_bytes(text), IfExists::replace);
  }
  std::error_code ignored;  // what stays there only warns too much
  std::filesystem::remove(certificate_file(hospital), ignored);
  return {};
}

std::optional<Message> certificate_warning(const std::filesystem::path& hospital) {
  std::ifstream file(certificate_file(hospital));
  std::string chain, key;
  if (!std::getline(file, chain) || !std::getline(file, key)) return std::nullopt;
  const auto left = seconds_left({chain, key});
  if (!left)
    return Message("the staff portal's certificate cannot be read: {0}. The previous certificate stays in use until this is fixed"_t,
                   {left.error()});
  if (*left > renewed_by_then) return std::nullopt;
  const auto ends = static_cast<std::int64_t>(wall_clock().value()) + *left * 1000;
  return Message(
      "the staff portal's certificate is valid until {0}, after which browsers will reject it: renew {1}. No restart is needed"_t,
      {to_text(Time(static_cast<std::uint64_t>(ends))), chain});
}

std::vector<Message> warnings_of(const HospitalState& state) {
  std::vector<Message> all;
  const auto add = [&](std::optional<Message> one) {
    if (one) all.push_back(*std::move(one));
  };
  if (state.node.is_another_seen)
    all.push_back(
        "ALARM: another machine is voting in this hospital's name. Turn that machine off permanently: two of them contradict each other."_t);
  if (state.needs_resume)
    all.push_back(
        "SUP has stopped, so this restored hospital's wait cannot end. Start any hospital that is down. If several were restored at the same time, run at each of them: caduceus hospital resume --survivor NAME, naming every hospital that kept its disk."_t);
  add(clock(state));
  if (state.free_bytes < little_space) {
    const std::uint64_t tenths = state.free_bytes * 10 / gibibyte;
    all.push_back(Message("Only {0} GiB are free on the hospital's disk: free up space. With less than 1 GiB it accepts no more records."_t,
                          {std::to_string(tenths / 10) + "." + std::to_string(tenths % 10)}));
  }
  if (!state.needs_resume) add(waiting(state.node));
  add(backup_space(state));
  add(backup(state));
  add(only_copies(state));
  add(member_certificate(state));
  add(licences(state));
  return all;
}

void add_hospital_status(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::reads, "status", "Show the node's storage, its progress on both chains, and any warnings"_t,
                            "hospital status --dir h1", status)
                      .open_to(LeastRole::any_staff));
}

}  // namespace caduceus
