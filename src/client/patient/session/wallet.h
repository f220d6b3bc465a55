// A patient's wallet (core/roles/patient/session/patient.h): her folder, which no other process has meanwhile, both chains, and
// her hospitals.
//
//   DIR/member.keystore, account.keystore   her keys (member.h)
//   DIR/genesis, network.json, anchor       what she trusts, and whom she asks (chain_reader.h)
//   DIR/rocksdb/                            what she keeps, sealed by a key of hers (host/runtime/sealed_tables.h)
//   DIR/card                                what she hands to hospitals and doctors (core/roles/letter.h)
//   DIR/received/                           what operations made for a page, until it is saved elsewhere
//   DIR/last-backup                         where the newest backup lies, and what it has (member_backup.h)
#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "client/directory/directory_cache.h"
#include "client/network/chain_reader.h"
#include "client/network/node_client.h"
#include "client/network/post.h"
#include "client/operation/operation.h"
#include "client/operation/output.h"
#include "core/base/number.h"
#include "core/crypto/key_agreement.h"
#include "core/roles/messages/members.h"
#include "core/roles/patient/consent/patient_grants.h"
#include "core/roles/patient/records/patient_records.h"
#include "core/roles/people/directory_excerpt.h"
#include "host/runtime/sealed_tables.h"
#include "host/runtime/system.h"

namespace caduceus {

// Names a state of a wallet's tables. Zero names none.
using WalletVersion = std::uint64_t;

struct WalletStanding {
  std::size_t anchored = 0, unconfirmed_exclusions = 0, not_in_index = 0, unsent = 0, being_revoked = 0, unconfirmed_sharing = 0;
  std::size_t stranded_records = 0;
  CADUCEUS_KEYS(WalletStanding, anchored, unconfirmed_exclusions, not_in_index, unsent, being_revoked, unconfirmed_sharing,
                stranded_records);
};

struct RoundMemory {
  Time earlier_logs_asked{}, revocations_repeated{}, level_asked{}, links_asked{};
  // At these versions nothing was left to do.
  WalletVersion replicated = 0, revoked = 0, consents_checked = 0, derived = 0, indexed = 0, links_checked = 0, names_listed = 0;
  WalletVersion hiding_checked = 0;

  // Each value was computed at the version before it.
  WalletVersion unfinal_at = 0;
  std::vector<Bytes32> unfinal;  // records, by htxM
  WalletVersion names_at = 0;
  std::vector<roles::WantedName> names;  // for which the mailbox host is asked
  WalletVersion essentials_at = 0;
  Bytes32 essentials{};
  WalletVersion index_at = 0;
  bool is_index_current = false;
  WalletVersion standing_at = 0;
  WalletStanding standing;
};

struct PatientSummary;
// The chart that was shown last, and a hash of its inputs (patient_summary.cpp).
struct ShownSummary {
  std::recursive_mutex mutex;
  Bytes32 inputs{};
  std::shared_ptr<const PatientSummary> summary;
};

class Wallet final : public Session {
 public:
  static constexpr Wording folder_is = "The patient's data directory"_t;
  static constexpr Wording asks_passphrase = "the passphrase of your keys: "_t;

  // Errors: no wallet there, another passphrase, another process that does not leave.
  [[nodiscard]] static Result<std::unique_ptr<Wallet>> open(const std::filesystem::path& folder, Passphrase passphrase, Language language);

  [[nodiscard]] Result<void> enter() override;
  void leave() override {
    med_.leave();
    tables_.reset();
  }

  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  [[nodiscard]] std::filesystem::path received() const { return folder_ / "received"; }
  [[nodiscard]] const sup::Genesis& genesis() const { return chains_.genesis(); }
  [[nodiscard]] const NetworkId& net() const { return net_; }
  [[nodiscard]] const roles::patient::PatientSelf& self() const { return self_; }
  [[nodiscard]] ChainReader& chains() { return chains_; }
  [[nodiscard]] MedReader& med() { return med_; }
  [[nodiscard]] const MedReader& med() const { return med_; }
  [[nodiscard]] RecordsClient& hospitals() { return hospitals_; }
  [[nodiscard]] Post& post() { return post_; }
  [[nodiscard]] DirectoryCache& directory() { return directory_; }  // whole directories, which only `patient directory` fetches
  [[nodiscard]] std::string display_name(const Identity& who) const override;  // from wallet_names.h
  [[nodiscard]] Rng& rng() { return random_; }
  [[nodiscard]] const Passphrase& passphrase() const { return passphrase_; }
  // REQUIRES: the folder is taken (enter()). Errors: she has not registered.
  [[nodiscard]] Result<const PatientAccount*> account();
  [[nodiscard]] Result<roles::Card> card() const;
  // Makes her card with this keeper of her mail, once for a relay: those who have it compare it with what they are shown.
  [[nodiscard]] Result<void> make_card(const Identity& relay);

  // REQUIRES: the folder is taken (enter()).
  [[nodiscard]] const roles::Tables& tables() const { return *tables_; }
  [[nodiscard]] TableFolder::Work work() const { return tables_->work(); }
  // Begins a step over the tables. What it writes is on disk when commit() returns.
  [[nodiscard]] roles::WriteSet step() const { return roles::WriteSet(*tables_); }
  [[nodiscard]] Result<void> commit(const roles::WriteSet& step);
  // Changes with every commit that writes anything, whichever process makes it.
  [[nodiscard]] WalletVersion version() const;
  // Says whether the version differs from `seen`, which it then replaces.
  [[nodiscard]] bool has_changed(WalletVersion& seen) const;
  // Notes that the mailbox was read to its end. The version stays.
  [[nodiscard]] Result<void> note_mail_read();

  // Finds a hospital that is or was a member, in either case of its name. Errors: there is none, and the message names
  // the members.
  [[nodiscard]] Result<Identity> hospital(const std::string& name) const;
  // Returns a hospital or doctor as she knows them already, or as SUP has them, if it does.
  [[nodiscard]] Result<std::optional<roles::Party>> find_party(const Identity& who);
  // Does the same. Errors: SUP has no such account.
  [[nodiscard]] Result<roles::Party> party(const Identity& who);

  ShownSummary shown;
  RoundMemory last_round;
  bool is_first_round = true;  // of sync since the wallet was opened; one that ends after the first page does not count
  bool is_round_short = false;  // a screen waits for it, so look_at_records() leaves a long list to later rounds
  Time names_asked;  // when refresh_names() last asked
  Time readings_tried{};  // when renew_readings() last went through all records
  Time consents_troubled;  // when look_after_consents() last failed
  Time calls_offered;  // when the holders were last asked to complete a change of slot
  Time slot_compared;  // when follow_other_devices() last found all well
  Time backup_fetched;  // when it last looked for a keyslot or a code that another device has announced

 private:
  Wallet(std::filesystem::path folder, Passphrase passphrase, Language language, ChainReader chains);

  std::filesystem::path folder_;
  Passphrase passphrase_;
  SystemRandom random_;
  ChainReader chains_;
  MedReader med_{folder_, chains_};
  DirectoryCache directory_{folder_, chains_.genesis().authority.parameters.signing};
  NetworkId net_;
  roles::patient::PatientSelf self_;
  RecordsClient hospitals_;
  Post post_;
  std::optional<PatientAccount> account_;
  std::unique_ptr<TableFolder> tables_;
};

// Returns "h2" of a hospital's identity, as commands take and show it, with its key's version when that is not the
// first.
[[nodiscard]] std::string short_name(const Identity& identity);
// "1.2"
[[nodiscard]] std::string to_string(const RecordPlace& place);
// "h2:1.2"
[[nodiscard]] std::string to_string(const roles::patient::RecordName& name);

// Reads places of records of one hospital: "1.2,1.3", each perhaps with its name, "h2:1.2". Errors: what is no place,
// or is another hospital's.
[[nodiscard]] Result<std::vector<RecordPlace>> parse_places(const Identity& hospital, const std::string& text);
// Finds one of her records: "h2:1.2", or "1.2" if only one hospital has such a one.
[[nodiscard]] Result<roles::patient::HeldRecord> find_record(const Wallet& wallet, const std::string& text);

// A record as people name it on the command line: "1.2", "h2:1.2". Several have commas between them.
struct ChosenRecord {
  std::string hospital;  // empty: the text names none
  RecordPlace place;

  friend bool operator==(const ChosenRecord&, const ChosenRecord&) = default;
};

// Reads one or more records. White space and the case of letters do not matter. Errors: the part that names no record.
[[nodiscard]] tl::expected<std::vector<ChosenRecord>, std::string> parse_records(std::string_view text);

// What a wallet has on MED: its records, and under its account calls of the EMR index.

// Sees where each record stands now. What is final stays so, and is not looked for again.
[[nodiscard]] Result<void> look_at_records(Wallet& wallet);

// Hands all calls that wait to a node of MED. Which node does not matter, since what is final is looked up.
[[nodiscard]] Result<void> submit_calls(Wallet& wallet);

// Reads what stands in her index under a key after the newest anchored block.
[[nodiscard]] Result<std::optional<Bytes>> stored_on_med(Wallet& wallet, const Bytes& key);

}  // namespace caduceus
