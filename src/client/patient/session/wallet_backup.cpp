#include "client/patient/session/wallet_backup.h"

#include "client/patient/session/wallet_migrations.h"
#include "core/roles/patient/account/patient_recovery.h"
#include "core/roles/patient/account/patient_succession.h"
#include "core/roles/patient/audit/author_reads.h"
#include "core/roles/patient/audit/patient_accesses.h"
#include "core/roles/patient/audit/patient_bars.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/consent/consents.h"
#include "core/roles/patient/consent/name_lists.h"
#include "core/roles/patient/consent/own_links.h"
#include "core/roles/patient/consent/patient_grants.h"
#include "core/roles/patient/emergency/card_details.h"
#include "core/roles/patient/emergency/patient_index.h"
#include "core/roles/patient/emergency/patient_locks.h"
#include "core/roles/patient/emergency/retired_vaults.h"
#include "core/roles/patient/patient_letters.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/records/late_records.h"
#include "core/roles/patient/records/patient_error_reports.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/records/patient_records.h"
#include "core/roles/patient/records/scan_cursor.h"
#include "core/roles/patient/session/patient.h"

namespace caduceus {

namespace roles::patient {
using roles::store_format;  // The list of a wallet's tables looks for it here.
}

namespace {

namespace pat = roles::patient;
using roles::TableId;

#define CADUCEUS_WALLET_FORMAT(id, name, retention, ...) CADUCEUS_BACKUP_FORMAT(retention, pat::name)
constexpr std::array wallet_tables{CADUCEUS_PATIENT_TABLES(CADUCEUS_WALLET_FORMAT)};
// The last one makes the folder a wallet.
constexpr std::array<std::string_view, 7> file_names{"account.keystore", "member", "genesis",        "network.json",
                                                     "light.json",       "card",   "member.keystore"};

BackupSource source_of(const Wallet& wallet) {
  std::vector<Bytes32> hashes;
  for (const PinnedAgreement& one : pinned_agreements(wallet.step())) hashes.push_back(one.hash);
  return {wallet_contents, wallet.folder(), wallet.tables(), std::move(hashes)};
}

}  // namespace

constexpr BackupContents wallet_contents{"caduceus wallet 1", file_names, wallet_tables, {}, wallet_migrations.size()};

bool is_wallet_entry(TableId table, ByteView key, ByteView value) { return roles::is_valid_row(wallet_tables, table, key, value); }

std::vector<PinnedAgreement> pinned_agreements(const roles::WriteSet& step) {
  std::vector<PinnedAgreement> all;
  step.for_each_under(pat::visits, {}, [&](const Identity& hospital, const Initiator& visit) {
    if (visit.state() != AgreementState::waiting) all.push_back({hospital, sha256(encode(visit.hello()))});
  });
  step.for_each_under(pat::doctors, {}, [&](const Identity& doctor, const Responder& agreement) {
    if (agreement.is_active()) all.push_back({doctor, sha256(encode(agreement.reply()))});
  });
  return all;
}

Result<BackedUp> back_up(Wallet& wallet, const std::filesystem::path& out, const SecretBytes* password) {
  return write_backup(source_of(wallet), wallet.passphrase().text(), out, IfExists::fail, wall_clock(), wallet.rng(), wallet.language(),
                      password);
}

BackupNews keep_backup_current(Wallet& wallet) {
  const BackupSource source = source_of(wallet);
  const auto last = last_backup(wallet.folder());
  if (last && last->place().parent_path() == std::filesystem::absolute(wallet.received()).lexically_normal()) {
    // A page saved a copy elsewhere, which only she can renew.
    const bool has_all = std::ranges::all_of(source.agreements, [&](const Bytes32& one) { return last->has(one); });
    return {has_all ? BackupNews::State::has_all : BackupNews::State::no_place, {}};
  }
  return keep_backup_current(source, wallet.passphrase().text(), wall_clock(), wallet.rng(), wallet.language());
}

Message backup_message(const Wallet& wallet, const BackupNews& news) {
  const std::string folder = wallet.folder().string();
  switch (news.state) {
    case BackupNews::State::has_all: return {};
    case BackupNews::State::written: return Message("the backup was brought up to date: {0}"_t, {news.detail});
    case BackupNews::State::no_place:
      return Message(
          "if this computer is lost, you will lose access to your records at that hospital. Make a backup now: caduceus patient backup --dir {0} --out FILE"_t,
          {folder});
    case BackupNews::State::failed:
      return Message("the backup was not brought up to date: {0}. Run caduceus patient backup --dir {1} --out FILE"_t,
                     {news.detail, folder});
  }
  return {};
}

Result<BackedUp> restore_wallet(const std::filesystem::path& from, const SecretBytes& passphrase, const std::filesystem::path& folder,
                                Language language) {
  return restore_backup(wallet_contents, from, passphrase, folder, language);
}

namespace {

struct BackupInput {
  std::filesystem::path out;

  void declare(const Command& command) {
    command.add_option("--out", out, "The file to create, outside the data directory and preferably on another disk"_t)
        .required()
        .makes_file();
  }
};

struct WalletBackupOutput {
  std::string backup;
  std::uint64_t entries = 0, bytes = 0;
  CADUCEUS_KEYS(WalletBackupOutput, backup, entries, bytes);
};

Result<Reported<WalletBackupOutput>> backup(Wallet& wallet, const BackupInput& input) {
  TRY(const BackedUp done, back_up(wallet, input.out));
  Reported<WalletBackupOutput> report({input.out.string(), done.entries, done.bytes});
  report.say(wallet.say("backup"_t), input.out.string()).say(wallet.say("entries"_t), done.entries).say(wallet.say("bytes"_t), done.bytes);
  return report;
}

}  // namespace

void add_backup(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::writes, "backup", "Back up the wallet to one file, encrypted with its passphrase"_t,
                            "patient backup --dir pat-a --out pat-a.backup", backup));
}

}  // namespace caduceus
