// Makes a doctor's folder from an invitation or a backup, and makes that backup (`doctor backup`): says which tables and
// files it has, how those of earlier releases are migrated, and what a restored folder waits for.
#include "client/doctor/session/doctor_folder.h"

#include <set>

#include "client/doctor/session/doctor_session.h"
#include "client/doctor/session/readable_records.h"
#include "client/network/chain_reader.h"
#include "core/roles/doctor/records/case_records.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/doctor_cases.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/doctor_grants.h"
#include "core/roles/doctor/records/doctor_referrals.h"
#include "core/roles/doctor/records/doctor_restore.h"
#include "core/roles/doctor/records/doctor_rights.h"
#include "core/roles/doctor/records/name_history.h"
#include "core/roles/doctor/records/older_tables.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/doctor/records/patient_names.h"
#include "host/runtime/migrations.h"
#include "host/runtime/system.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

// Returns the licence that the folder has, which may be a newer one, or else the invitation's.
Result<SignedLicence> take_licence(const StartInvitation& invitation, const std::filesystem::path& folder, const SecretBytes& passphrase) {
  const std::filesystem::path path = folder / "licence";
  if (std::filesystem::exists(path)) return load<SignedLicence>(path, "a licence"_t);
  TRY(ChainReader chains, ChainReader::open(folder, passphrase));
  TRY(const auto hospital, chains.sup().account(invitation.hospital));
  if (!hospital.value) return failure("SUP has no account for {0}"_t, {to_string(invitation.hospital)});
  const VerificationKey& key = hospital.value->key;
  SignedLicence licence = invitation.licence_by(key.public_point);
  const auto is_good = verify_licence(chains.genesis().authority.parameters.signing, key, licence, wall_clock());
  if (!is_good) return failure("the licence"_t, is_good.error());
  TRY_VOID(write_durably(path, encode(licence), IfExists::fail));
  return licence;
}

// The stores of releases 0.3.0 and 0.4.0 have format 0, too, but have their catalogue.
Result<Bytes> make_first_catalogue(roles::WriteSet& step, const Bytes& /*from*/, DoctorSession& session) {
  if (roles::has_record_catalogue(step)) return Bytes();
  roles::expire_cases(step, session.now());
  index_by_patient(step, written_folder(session), session.random());  // Without it, each grant would scan all accesses.
  roles::migrate_older_tables(step, session.self(), session.now(), session.random());
  return Bytes();
}

// It needs no cursor, because each file is replaced whole, and shows whether it is encrypted.
Result<Bytes> encrypt_older_copies(roles::WriteSet& /*step*/, const Bytes& /*from*/, DoctorSession& session) {
  TRY_VOID(encrypt_plain_copies(session));
  return Bytes();
}

Result<Bytes> erase_older_index_words(roles::WriteSet& step, const Bytes& /*from*/, DoctorSession& /*session*/) {
  roles::agent::erase_index_words(step);
  return Bytes();
}

// It needs no cursor either.
Result<Bytes> encrypt_older_unsent(roles::WriteSet& /*step*/, const Bytes& /*from*/, DoctorSession& session) {
  TRY_VOID(encrypt_plain_unsent(session));
  return Bytes();
}

// Only append to this list: a position in it is a format number on disk.
constexpr TableMigrations<DoctorSession&> doctor_migrations{make_first_catalogue, encrypt_older_copies, erase_older_index_words,
                                                            encrypt_older_unsent};

#define CADUCEUS_DOCTOR_FORMAT(id, name, retention) CADUCEUS_BACKUP_FORMAT(retention, roles::name)
constexpr std::array kept_tables{CADUCEUS_DOCTOR_TABLES(CADUCEUS_DOCTOR_FORMAT)};
// The last one makes the folder a doctor's.
constexpr std::array<std::string_view, 6> file_names{"member", "genesis", "network.json", "light.json", "licence", "member.keystore"};

// Backups have the copies of what the doctor wrote. A fetched copy must end with the right to it.
constexpr BackupContents doctors_contents{"caduceus doctor 1", file_names, kept_tables, "received/written", doctor_migrations.size()};

struct DoctorBackup {
  std::string backup;
  std::uint64_t entries = 0;
  std::uint64_t bytes = 0;
  CADUCEUS_KEYS(DoctorBackup, backup, entries, bytes);
};
struct BackupInput {
  std::filesystem::path out;

  void declare(const Command& command) {
    command.add_option("--out", out, "The file to create, outside the data directory and preferably on another disk"_t)
        .required()
        .makes_file();
  }
};

std::vector<Bytes32> agreements_of(const roles::WriteSet& step) {
  std::vector<Bytes32> all;
  step.for_each_under(roles::doctor_agreements, {}, [&](const Identity& /*patient*/, const Initiator& agreement) {
    if (agreement.state() != AgreementState::waiting) all.push_back(sha256(encode(agreement.hello())));
  });
  return all;
}

Result<Reported<DoctorBackup>> back_up(DoctorSession& session, const BackupInput& input) {
  const CopiesForBackup copies = copies_for_backup(written_folder(session), most_backup_copy_bytes);
  const BackupSource source{doctors_contents, session.folder(), session.tables(), agreements_of(session.step()), copies.names};
  TRY(const BackedUp done,
      write_backup(source, session.passphrase(), input.out, IfExists::fail, session.now(), session.random(), session.language()));
  Reported report(DoctorBackup{input.out.string(), done.entries, done.bytes});
  report.say(session.say("backup"_t), input.out.string())
      .say(session.say("entries"_t), done.entries)
      .say(session.say("bytes"_t), done.bytes);
  if (copies.left_out > 0)
    report.troubles.push_back(Message(
        "the backup has no room for the largest records that you wrote (left out: {0}). After a restore, reading them needs the patient's consent"_t,
        {std::to_string(copies.left_out)}));
  return report;
}

// What the doctor signed since the backup is unknown: the restored folder signs again from the second epoch after now
// (R5).
Result<void> mark_as_restored(const std::filesystem::path& folder, const SignedLicence& licence, Time now, roles::WriteSet& step) {
  step.put(roles::restore_time, Byte{0}, now);
  roles::note_restored_pin(step);
  TRY(const sup::Genesis genesis, load<sup::Genesis>(folder / "genesis", "a genesis"_t));
  const SlotRules rules{.net = genesis.network(), .epoch_length = genesis.med.epoch_length, .run = 1};
  SlotLedger ledger(rules, licence.licence.device, step.get(roles::doctor_slots, Byte{0}).value_or(SlotMark{}));
  ledger.restored(now);
  if (const auto mark = ledger.to_persist()) step.put(roles::doctor_slots, Byte{0}, *mark);
  return {};
}

// Does to a portal doctor's tables what restore_doctor() does, and deletes the note. Without a note it does nothing.
Result<void> finish_portal_restore(const std::filesystem::path& folder, const SignedLicence& licence, TableFolder& tables) {
  const std::filesystem::path note = folder / portal_restore_note;
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(note, ignored)) return {};
  TRY(const Time restored, load<Time>(note, "the note of a restore"_t));
  roles::WriteSet step(tables);
  TRY_VOID(mark_as_restored(folder, licence, restored, step));
  step.put(roles::restore_time, roles::restored_by_hospital, restored);
  TRY_VOID(tables.write(step));
  std::filesystem::remove(note, ignored);
  return sync_folder(folder);
}

}  // namespace

Result<Reported<StartOutput>> start_doctor(const StartInvitation& invitation, const std::filesystem::path& folder, SecretBytes passphrase,
                                           const Speaker& speaker) {
  TRY_VOID(join(invitation, folder, passphrase, speaker));
  TRY(const SignedLicence signed_licence, take_licence(invitation, folder, passphrase));
  const Licence& licence = signed_licence.licence;
  Reported<StartOutput> report(
      {to_string(licence.doctor), to_string(licence.hospital), folder.string(), {}, licence.device, licence.expires});
  report.say(speaker.say("Setup is complete: you work for {0} until {1}. Your folder is {2}."_t,
                         {licence.hospital.name.value, to_text(licence.expires), folder.string()}));
  report.say(speaker.say("Next, run: caduceus {0} serve --dir {1}"_t, {"doctor", folder.string()}));
  return report;
}

CopiesForBackup copies_for_backup(const std::filesystem::path& written, std::uintmax_t room) {
  std::set<std::pair<std::uintmax_t, std::string>> by_size;
  for (const auto& [id, file] : written_copies(written)) {
    if (!decode<TransactionHash>(from_hex(id).value_or(Bytes()))) continue;
    std::error_code unreadable;  // gives the largest size, so that the copy counts as left out
    by_size.emplace(std::filesystem::file_size(file, unreadable), file.filename().string());
  }
  CopiesForBackup copies;
  for (const auto& [size, file] : by_size) {
    if (size > room) break;
    room -= size;
    copies.names.push_back(file);
  }
  copies.left_out = by_size.size() - copies.names.size();
  return copies;
}

Result<RestoredDoctor> restore_doctor(const std::filesystem::path& from, const SecretBytes& passphrase, const std::filesystem::path& folder,
                                      Language language) {
  std::vector<std::string> warnings;
  const auto adapt = [&](const std::filesystem::path& restored, roles::WriteSet& step) -> Result<void> {
    if (!std::filesystem::exists(restored / "licence")) return {};  // a doctor without a licence has signed nothing
    TRY(const SignedLicence held, load<SignedLicence>(restored / "licence", "a licence"_t));
    const Licence& licence = held.licence;
    const Time now = wall_clock();
    TRY_VOID(mark_as_restored(restored, held, now, step));
    if (roles::is_restored_without_pin(step)) {
      warnings.push_back(say(
          language,
          "your backup had no PIN for emergency access. If you had set one, {0} must reset it (caduceus hospital reset-pin --doctor {1}). Then choose a PIN (caduceus doctor pin)"_t,
          {licence.hospital.name.value, licence.doctor.name.value}));
    }
    warnings.push_back(say(language, "Your data was restored on {0}. Records that you wrote between the backup and then may be missing."_t,
                           {to_text(now)}));
    return {};
  };
  TRY(const BackedUp done, restore_backup(doctors_contents, from, passphrase, folder, language, adapt));
  return RestoredDoctor{done.entries, std::move(warnings)};
}

Result<void> prepare_doctor_tables(DoctorSession& session, TableFolder& tables) {
  const std::string name = session.folder().string();
  TRY_VOID(check_format(name, format_of(tables), doctor_migrations.size()));
  // Migrations have to know that the tables were restored.
  TRY_VOID(finish_portal_restore(session.folder(), session.self().licence, tables));
  return migrate_tables(name, tables, doctor_migrations, session, [&](const roles::WriteSet& step) { return tables.write(step); });
}

void add_doctor_backup(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "backup", "Back up your data directory to one file, encrypted with its passphrase"_t,
                            "doctor backup --dir dr-lee --out dr-lee.backup", back_up));
}

}  // namespace caduceus
