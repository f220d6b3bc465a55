// Keeps each resource and document of a source under its name, "Type/id", and in its record. versions.h decides what is kept.
#pragma once

#include "client/intake/record_drafts.h"
#include "client/intake/subject.h"
#include "core/clinical/read/security_labels.h"

namespace caduceus::intake {

// A resource's meta.lastUpdated, in seconds, and its numeric meta.versionId. 0: it has none.
struct Stamp {
  std::uint64_t updated = 0, version = 0;

  [[nodiscard]] bool is_before(const Stamp& other) const;
  static auto fields(auto& self, auto visit) { return visit(self.updated, self.version); }
};

// The row of a name (docs/reference/formats.md, "Intake").
struct Known {
  static constexpr std::size_t most_text = 900'000, most_aliases = 16, most_users = 64;
  enum class State : std::uint8_t { absent, current, deleted, superseded };

  State state = State::absent;
  Bytes32 digest{}, essence{}, subject{}, medicines{};
  Stamp stamp{};
  std::optional<Bytes32> record{};
  bool is_whole = false;  // it is its record, and not one resource in it
  List<Bytes32, most_aliases> aliases{};
  Blob<0, most_text> json{};          // of a shared resource, or of a Patient's registered numbers
  bool is_disputed = false;           // its id has come for another patient or medicine since
  List<Bytes32, most_users> users{};  // of a medicine or a Binary: records that refer to it
  bool has_other_users = false;

  static auto fields(auto& self, auto visit) {
    return visit(self.state, self.digest, self.essence, self.subject, self.medicines, self.stamp, self.record, self.is_whole, self.aliases,
                 self.json, self.is_disputed, self.users, self.has_other_users);
  }
};
constexpr bool is_known(Known::State state) { return state <= Known::State::superseded; }

struct Version {
  std::string name{};
  const Subject* subject = nullptr;  // outlives the filing; null for a shared resource
  Bytes32 digest{};                  // of the content
  Bytes32 essence{};                 // of what no correction changes unless it comes under a trusted id
  Stamp stamp{};
  std::vector<std::string> aliases{};  // other names, which need not be unique: "Type?system|value"
  fhir::Accepted resource{};           // or else
  const fhir::Emr* whole = nullptr;    // which outlives the filing
  IntakeAction action = IntakeAction::write;
  bool encloses = false;  // its attachments have documents that are read
  std::string replaces{};              // the name of another document
  bool withdraws = false;  // it says that the document is cancelled or in error
  bool keeps_earlier = false;  // the record that it would correct stays beside it, until this one is corrected or withdrawn
  std::set<std::string> threads{};  // the orders and documents that its original or its attachments begin or continue
  clinical::SecurityLabels other_labels{};  // of its attachments, or inherited
  bool is_further_measurement = false;  // under a standing order
  bool may_share_name = false;  // another export or bundle may have given its id to something else
  bool is_found_by_condition = false;  // and not by its id

  [[nodiscard]] clinical::SecurityLabels labels() const;
};

class Filing {
 public:
  Filing(NodeRows& rows, const IntakeSource& source) : rows_(rows), source_(source), drafts_(rows, source.base) {}

  [[nodiscard]] const IntakeSource& source() const { return source_; }
  // Reads the rows of names and aliases, and those of their records, with few round trips.
  void prefetch(std::span<const std::string> names, std::span<const std::string> aliases = {});
  [[nodiscard]] Known known(const std::string& name) { return rows_.get<Known>(rows_.key_of(name)); }
  // Returns the current names that have this alias.
  [[nodiscard]] std::vector<std::string> names_of(const std::string& alias);
  // Says whether a name's latest version is about this member, or like a null subject about nobody.
  [[nodiscard]] bool is_about(const std::string& name, const Subject* subject);
  // Says whether a name was filed under this member's number while that was bound to somebody else.
  [[nodiscard]] bool is_misfiled(const std::string& name, const Subject& subject) {
    return known(name).subject == subject.digest && !is_about(name, &subject);
  }
  // Says whether a name is about the member whom somebody unresolved is likely to be.
  [[nodiscard]] bool is_likely_about(const std::string& name, const Subject& subject) {
    return subject.likely_member && owner_of(name, known(name)) == subject.likely_member;
  }
  // Adds what this source has said about the Patient with the person's id.
  [[nodiscard]] StatedSubject completed(clinical::Person person);

  // REQUIRES: it is about a member or nobody; shared resources come before those that refer to them.
  [[nodiscard]] IntakeOutcome write(Version version, bool is_repeat);
  [[nodiscard]] IntakeOutcome remove(const std::string& name, Known::State state = Known::State::deleted);
  // Says whether references to a known Patient or medicine are refused, or the moving and deleting of anything else by its id.
  void set_disputed(const std::string& name, bool is_disputed);
  // Says whether a name has a record of this member that is neither erased, withdrawn nor waiting for new keys.
  [[nodiscard]] bool can_correct(const std::string& name, const Subject& subject);
  // Returns a name's record, if it has one. Its bytes are empty unless it is a whole record that fits into memory.
  [[nodiscard]] std::optional<fhir::Emr> read_whole(const std::string& name);
  // Returns the record that has a name, without this call's changes to its resources. REQUIRES: can_correct().
  [[nodiscard]] fhir::Emr read_record(const std::string& name) { return drafts_.read_whole(*known(name).record); }
  // Says whether a document has the record of an earlier version beside it.
  [[nodiscard]] bool keeps_earlier(const std::string& name);
  // REQUIRES: can_correct(), and a name that is a whole record. A repeat of what was sent stays a repeat.
  void correct_whole(const std::string& name, fhir::Emr record) {
    drafts_.put_whole(*known(name).record, &(corrections_[name] = std::move(record)));
  }
  // The security labels of what refers to a Binary are kept for all its versions.
  [[nodiscard]] Bytes32 labels_key(const std::string& name, const Subject& subject) const {
    return rows_.key_of("labels " + to_hex(subject.digest) + name);
  }
  void keep_labels(const std::string& name, const Subject& subject, const std::string& labels);
  [[nodiscard]] std::string labels_for(const std::string& name, const Subject& subject);
  // Corrects a file's record so that it has these labels, if there are any. Returns false if it cannot.
  [[nodiscard]] bool label(const std::string& name, const Subject& subject);
  // Groups the new resources by patient and encounter, and passes all records to the rows.
  void finish();

 private:
  struct Unplaced {
    std::size_t order = 0;
    const Subject* subject = nullptr;
    fhir::Accepted resource{};
    bool encloses = false;
  };

  void keep(const std::string& name, const Known& row) { rows_.put(rows_.key_of(name), row); }
  [[nodiscard]] std::optional<Identity> owner_of(const std::string& name, const Known& row);
  [[nodiscard]] bool is_moving(const std::optional<Bytes32>& record);
  [[nodiscard]] IntakeOutcome wait_for_move() const;
  [[nodiscard]] Bytes32 medicines_of(const Version& version, IntakeOutcome& outcome);
  void warn_if_kept(const Version& version, IntakeOutcome& outcome);
  void keep_aliases(const Version& version, Known& row);
  void take_out(const std::string& name, Known& row);
  void keep_beside(const std::string& name, Known& row);
  void withdraw_kept(const std::string& name);
  void supersede(const Version& version, Known& row);
  void store_shared(const Version& version, Known& row, IntakeOutcome& outcome);
  void store(Version& version, Known& row);
  void place(Unplaced& one, const Bytes32& record);
  void follow_attachments();
  void place_wrappers();
  [[nodiscard]] std::set<std::string> held_apart() const;
  void place_by_encounter(std::vector<Unplaced>& of_patient);
  [[nodiscard]] std::string shared_text(const std::string& name, const Bytes32& record);

  NodeRows& rows_;
  const IntakeSource& source_;
  RecordDrafts drafts_;
  std::map<std::string, Unplaced> unplaced_;
  std::map<std::string, fhir::Emr> corrections_;
  std::set<Bytes32> revised_;  // records in which a resource has a new version that is no withdrawal
  std::map<std::pair<Identity, std::string>, roles::RestrictedFate> fates_;  // by patient and stated birth date
  std::size_t arrivals_ = 0;
  std::map<std::string, Bytes32> referrers_;  // for each name, the record of a corrected resource that refers to it
};

}  // namespace caduceus::intake
