// Reads all of a patient's records at this hospital, with what they say of each other and what the patient has excluded.
// A long file comes from its *outline*: a cache of its analysed beginning, with many records in a row. The records after
// the outline are read one by one, so storing a record never touches it.
#pragma once

#include <map>
#include <set>

#include "core/chain/sup_signing.h"
#include "core/clinical/select/record_facts.h"
#include "core/crypto/catalogue_grant.h"
#include "core/roles/hospital/records/damaged_records.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/records/record_hold.h"
#include "core/roles/records/record_origin.h"
#include "core/threshold/proof.h"

namespace caduceus::roles {

// A row goes when its record gets another number. A move keeps that of an erased record (consent/erased_stops.h).
inline constexpr Table<std::pair<Identity, RecordPlace>, clinical::RecordFacts> record_facts{hospital_table::record_facts};
// Returns the number by which facts name a record.
[[nodiscard]] constexpr std::uint64_t fact_number(const RecordPlace& place) { return std::uint64_t{place.batch} << 32U | place.index; }
[[nodiscard]] constexpr RecordPlace place_of_fact(std::uint64_t number) {
  return {static_cast<std::uint32_t>(number >> 32U), static_cast<std::uint32_t>(number)};
}

// Has the batches that a move or a succession has filled. Such a batch has no other record.
inline constexpr Table<std::pair<Identity, std::uint32_t>, Byte> moved_batches{hospital_table::moved_batches};
// Says whether a record has got its number at this hospital by a move or a succession.
[[nodiscard]] bool was_moved(const WriteSet& step, const Identity& hospital, const HeldRecord& record);

enum class Medium : std::uint8_t { fhir, text, picture, other };
constexpr bool is_known(Medium medium) { return medium <= Medium::other; }

// Has what deciding about a record needs of its HeldRecord and of other tables. It has no secret.
struct FileRecord {
  RecordPlace place{};
  TransactionHash htxm{};
  RecordTerms terms{};
  Bytes32 body{};
  Text<0, 256> title{};
  Medium medium = Medium::other;
  std::uint64_t size = 0;
  bool is_erased = false;
  bool is_hidden = false;
  bool is_notice = false;  // the hospital's own
  bool is_imported = false;
  std::optional<RecordDigest> digest{};
  std::optional<TransactionHash> replaces{};
  bool withdraws = false;
  clinical::RankedEntry keywords{};
  std::uint32_t derivation = clinical::derivation_version;
  // These follow from the rest of the file, and are not stored.
  RecordState state = RecordState::current;
  std::optional<Time> excluded_since{};  // from emergencies, by the patient's own choice
  bool is_hidden_as_repeat = false;  // from emergencies, by the wallet
  bool is_shown_in_emergencies = false;  // by the patient's tick
  bool is_moved = false;  // as RecordCircumstances::is_moved
  std::optional<RecordDamage> damage{};
  RecordHold hold{};

  // Says whether the record would still hold, but nobody gets it because of an erasure. An erased upload does not count, since its patient
  // may have withdrawn it.
  [[nodiscard]] bool may_be_erased_stop() const {
    return state == RecordState::current && (is_hidden || (is_erased && origin_of(terms.doctor) != RecordOrigin::patient));
  }

  static auto fields(auto& self, auto visit) {
    return visit(self.place, self.htxm, self.terms, self.body, self.title, self.medium, self.size, self.is_erased, self.is_hidden,
                 self.is_notice, self.is_imported, self.digest, self.replaces, self.withdraws, self.keywords, self.derivation);
  }
};

class PatientFile {
 public:
  enum class Facts : std::uint8_t {
    read,  // possibly without `offers` and `seeks`, which only an analysis needs
    whole,
    skipped,
  };

  PatientFile(const WriteSet& step, Identity hospital, const Identity& patient, Facts wanted = Facts::read);

  [[nodiscard]] const Identity& hospital() const { return hospital_; }
  [[nodiscard]] const Identity& patient() const { return patient_; }
  [[nodiscard]] const std::vector<FileRecord>& records() const { return records_; }  // by number
  [[nodiscard]] const Revisions& revisions() const { return revisions_; }
  // Returns null for a record that awaits its analysis. REQUIRES: the facts were read.
  [[nodiscard]] const clinical::RecordFacts* facts(std::size_t i) const { return facts_.at(i) ? &*facts_[i] : nullptr; }

  // Finds a record by its fact_number().
  [[nodiscard]] std::optional<std::size_t> index_of(std::uint64_t number) const;
  // Finds the record that this one corrects or withdraws.
  [[nodiscard]] std::optional<std::size_t> replaced_by(const FileRecord& record) const;
  // REQUIRES: the file has this record.
  [[nodiscard]] const FileRecord& at(const RecordPlace& place) const { return records_[index_of(fact_number(place)).value()]; }

  [[nodiscard]] bool has_choices() const { return !choices_.empty(); }
  [[nodiscard]] bool is_set(const Bytes32& subject) const { return choices_.contains(subject); }
  [[nodiscard]] std::optional<Time> set_since(const Bytes32& subject) const;
  // Returns the positions of the entries that the patient's wallet has marked as possibly outdated.
  [[nodiscard]] std::set<std::uint32_t> outdated_entries(const FileRecord& record) const;

 private:
  void apply_erasures(const WriteSet& step, const Identity& patient);
  void find_states();
  void exclude_copies();
  void find_exclusions();

  Identity hospital_, patient_;
  std::vector<FileRecord> records_;
  std::vector<std::optional<clinical::RecordFacts>> facts_;
  Revisions revisions_;
  std::map<TransactionHash, std::optional<std::size_t>> replaced_;
  std::map<Bytes32, Time> choices_;
};

[[nodiscard]] std::set<TransactionHash> erasures_of(const WriteSet& step, const Identity& patient);

constexpr std::size_t outline_row_records = 32;

[[nodiscard]] bool has_outline(const WriteSet& step, const Identity& patient);
// Says whether the records after the outline would fill a row.
[[nodiscard]] bool outgrows_outline(const WriteSet& step, const Identity& patient);

enum class OutlineState : std::uint8_t { complete, growing, awaits_analysis };
// Adds a bounded number of full rows to the outline. A file that fills no row awaits no analysis.
[[nodiscard]] OutlineState extend_outline(WriteSet& step, const Identity& patient);
// Has to be called when a stored record is erased, hidden or moved. A new record always has the highest number.
void drop_outline(WriteSet& step, const Identity& patient);
// Does that if a release that keeps no outline has erased one of its records.
void drop_stale_outline(WriteSet& step, const Identity& patient);

}  // namespace caduceus::roles
