// A doctor's folder, open. What an operation does there is on disk when it says so, and one process is in it at a time.
//
//   what chain_reader.h says
//   DIR/licence      the hospital's word that the doctor works for it
//   DIR/rocksdb/     what the agent keeps, sealed
//   DIR/received/    encrypted copies of records, for pages and FHIR
//   DIR/unsent/      encrypted records that wait for a hospital
#pragma once

#include <atomic>
#include <deque>

#include "client/directory/directory_cache.h"
#include "client/doctor/session/chart_cache.h"
#include "client/doctor/session/pin_keys.h"
#include "client/network/chain_reader.h"
#include "client/network/node_client.h"
#include "client/network/post.h"
#include "client/operation/operation.h"
#include "core/roles/doctor/session/doctor.h"
#include "host/runtime/sealed_tables.h"
#include "host/runtime/system.h"

namespace caduceus {

class IndexReader;
struct PreparedUnlock;

class DoctorSession final : public Session {
 public:
  static constexpr Wording folder_is = "The doctor's data directory"_t;
  static constexpr Wording asks_passphrase = "the passphrase of your keys: "_t;

  // Failure: `doctor init` was not run, the passphrase is another one, or another process is in the folder.
  [[nodiscard]] static Result<std::unique_ptr<DoctorSession>> open(const std::filesystem::path& folder, const SecretBytes& passphrase,
                                                                   Language language);
  // Makes a session of keys that are already open, and leaves the folder to the first enter(). Keys for reading have no passphrase.
  [[nodiscard]] static Result<std::unique_ptr<DoctorSession>> with_keys(const std::filesystem::path& folder, MemberSecrets member,
                                                                        const SecretBytes& passphrase, Language language);

  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  [[nodiscard]] ChainReader& chains() { return chains_; }
  [[nodiscard]] MedReader& med() { return med_; }
  [[nodiscard]] RecordsClient& hospitals() { return hospitals_; }
  [[nodiscard]] DirectoryCache& directory() { return directory_; }
  [[nodiscard]] std::string display_name(const Identity& who) const override { return directory_.names()->display_name(who, language()); }
  [[nodiscard]] const roles::DoctorSelf& self() const { return *self_; }
  // Works under this licence from now on. What self() has returned stays valid, since another thread may be using it.
  void use_licence(SignedLicence licence);
  // Returns the key of the copies in DIR/received, the records in DIR/unsent, and the records that a page uploads.
  [[nodiscard]] const SecretKey& copies_key() const { return copies_key_; }
  [[nodiscard]] Rng& random() { return random_; }
  [[nodiscard]] Time now() const { return wall_clock(); }

  [[nodiscard]] const SecretBytes& passphrase() const { return passphrase_; }
  // Failure: the session has only the keys for reading (reading_access.h), and would make an invalid signature.
  [[nodiscard]] Result<void> check_may_sign() const;

  // REQUIRES: the folder is taken (enter()).
  [[nodiscard]] const roles::Tables& tables() const { return *tables_; }
  // Begins a step over the tables. What it writes is on disk when write() returns.
  [[nodiscard]] roles::WriteSet step() const { return roles::WriteSet(*tables_); }
  [[nodiscard]] Result<void> write(const roles::WriteSet& step) { return tables_->write(step); }
  // Beside what every session does, drops what is of no use any more: old requests with their secrets, and cases of
  // yesterday.
  [[nodiscard]] Result<void> enter() override;
  void leave() override {
    med_.leave();
    tables_.reset();
  }

  // Finds a hospital by the name that commands take, "h2". Failure: genesis names no such hospital.
  [[nodiscard]] Result<Identity> hospital_named(const std::string& name);
  // Checks a record that `keeper` gave against its terms on MED: it was written there, or at a hospital that has closed
  // and left its records to that one. Errors: Reject::record_hash.
  [[nodiscard]] Checked<void> check_record(const Bytes32& record, const Identity& keeper, const RecordTerms& on_chain);
  // Reads an account on SUP by a proof. It is asked for once and then kept, since its keys are for ever. Failure: there is
  // none.
  [[nodiscard]] Result<MemberAccount> account_of(const Identity& identity);

  struct Posted {
    std::map<Identity, Reject> unreachable;  // see PostedMail
    std::vector<Message> troubles;  // about messages that only a fallback has
  };
  // Does Post::send(). Failure: nobody has taken some message; the others are sent.
  [[nodiscard]] Result<void> post(Posted* outcome = nullptr, const Identity* only = nullptr);
  struct Collected {
    std::size_t letters = 0;
    Identity host{};  // the doctor's hospital, or else the fallback that has answered
    std::vector<Message> troubles{};
  };
  // Collects and reads the mail, as Post::collect(). A letter that is refused is told of (tell()), dropped, and not counted.
  [[nodiscard]] Result<Collected> collect(Polling polling = Polling::when_due);

  // These two make an emergency access quicker, and never reach the disk. Only the network's thread uses them.
  [[nodiscard]] std::shared_ptr<PreparedUnlock>& prepared_unlock() { return prepared_unlock_; }
  [[nodiscard]] PinKeys& pin_keys() { return pin_keys_; }

  ChartCache charts;
  PersonCache persons;
  OpenCharts open_charts;
  Time rights_asked;  // when a round of sync last refreshed the charts, and asked for renewals
  Time thoroughly_asked;
  std::map<Identity, Time> late_since;  // see late_hospitals()
  std::map<TransactionHash, std::shared_ptr<IndexReader>> unread_indexes;  // by htxU; only the network's thread uses them

 private:
  DoctorSession(std::filesystem::path folder, const SecretBytes& passphrase, Language language, ChainReader chains, SignedLicence licence);
  // Adds to the step what a letter changes. Returns whether it was taken.
  [[nodiscard]] bool read(roles::WriteSet& change, const roles::NumberedEnvelope& envelope);

  std::filesystem::path folder_;
  SecretBytes passphrase_;
  ChainReader chains_;
  MedReader med_{folder_, chains_};
  DirectoryCache directory_{folder_, chains_.genesis().authority.parameters.signing};
  SecretKey copies_key_;
  RecordsClient hospitals_;
  std::map<Identity, MemberAccount> accounts_;  // that were used since the session began
  std::map<Identity, std::vector<Identity>> successors_;  // of the hospitals whose records came from another one
  SystemRandom random_;
  Post post_;
  std::deque<SignedLicence> licences_;
  std::deque<roles::DoctorSelf> selves_;  // one for each licence
  std::atomic<const roles::DoctorSelf*> self_ = nullptr;  // the newest
  std::unique_ptr<TableFolder> tables_;
  std::shared_ptr<PreparedUnlock> prepared_unlock_;
  PinKeys pin_keys_;
};

// "1.2"
[[nodiscard]] std::string to_text(const RecordPlace& place);
// "1.1,1.2", in any order. Failure: not of this form.
[[nodiscard]] Result<std::vector<RecordPlace>> parse_places(const std::string& text);

}  // namespace caduceus
