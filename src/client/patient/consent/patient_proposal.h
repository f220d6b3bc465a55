// Proposes which of the patient's records answer a consent request (core/clinical/select/proposal.h), and applies the patient's
// own choice. Nothing of a proposal leaves the wallet.
#pragma once

#include "client/patient/consent/judged_records.h"
#include "core/roles/patient/consent/shared_records.h"

namespace caduceus {

struct ProposedRecord {
  std::string record;  // "h1:1.2"
  std::string hospital;
  std::string title;
  std::string date;
  std::string contents;
  bool fits = false;
  bool proposed = false;
  bool sensitive = false;
  bool unread = false;
  std::string note;  // why it is or is not proposed, where that is not obvious
  std::vector<std::string> updated_by;
  std::vector<std::string> problems{}, dangers{};
  std::vector<std::string> topics{};  // as in clinical::topic_keys
  Omittable<std::string> caution{};  // why a proposed record may be sensitive all the same
  Omittable<std::string> instant{};  // the time behind `date`
  bool hidden = false;  // from doctors, by an order to erase it
  bool repeat = false;  // It is sensitive only because it gives away another record.
  bool for_safety = false;  // It names something hidden, and is not sensitive because it has a new allergy or a stop.
  CADUCEUS_KEYS(ProposedRecord, record, hospital, title, date, contents, fits, proposed, sensitive, unread, note, updated_by, problems,
                dangers, topics, caution, instant, hidden, repeat, for_safety);

  // Such a record counts as withheld unless it is chosen.
  [[nodiscard]] bool is_at_stake() const { return proposed || sensitive; }
};

struct ProposalScope {
  std::optional<Identity> reader{};
  std::optional<Identity> hospital{};  // nothing: all
  clinical::Scope wanted{0};  // without topics nothing is proposed
};
[[nodiscard]] ProposalScope proposal_scope(const roles::patient::HeldQuestion& request);

// Lists the current records in the scope's hospitals, the newest first.
[[nodiscard]] std::vector<ProposedRecord> proposal_for(const roles::WriteSet& step, const JudgedRecords& judged,
                                                       const ProposalScope& scope);
// Does the same for a caller that has no other use for the chart.
[[nodiscard]] std::vector<ProposedRecord> proposal_for(const roles::WriteSet& step, const ProposalScope& scope, LongRecords long_records,
                                                       Language language, Time now);
// Returns the records that the patient left out for a doctor or care team, or took back, the newest first. A record that was not
// proposed because it repeats another one is not among them.
[[nodiscard]] std::vector<TransactionHash> records_kept_from(const roles::WriteSet& step, const JudgedRecords& judged,
                                                             const Identity& reader);

void declare_topics(const Command& command, std::vector<std::string>& keys);

// Reads records' names. With a hospital, all are that hospital's.
[[nodiscard]] Result<roles::patient::RecordNames> records_named(const Wallet& wallet, const std::optional<Identity>& hospital,
                                                                const std::string& text);
[[nodiscard]] std::set<std::string> covered_names(const roles::patient::SharedRecords& shared);
// Returns the records that any open grant gives to this doctor or care team.
[[nodiscard]] std::set<std::string> names_shared_with(const roles::WriteSet& step, const Identity& reader);
// Returns the records that update a chosen one, and are not chosen.
[[nodiscard]] std::vector<std::string> lacking_updates(const std::vector<ProposedRecord>& offered, const std::set<std::string>& chosen);
// Names the allergies, alerts and medicines in force that are in a record that fits, and in no chosen one.
void warn_of_omitted_dangers(const Wallet& wallet, const std::vector<ProposedRecord>& offered, const std::set<std::string>& chosen,
                             std::vector<Message>& troubles);

// Each text names records, with commas between them.
struct RecordChoice {
  std::string records;  // empty: those that are proposed; "none"
  std::string add;
  std::string without;
  bool may_lack_updates = false;
  std::string seen;  // as a proposal gave it

  void declare(const Command& command);
};
// Fills in the chosen and the withheld records. `offered` is the proposal, and `shared` what the reader keeps anyway.
// Errors: a record is unknown, or is chosen without one that updates it.
[[nodiscard]] Result<void> choose_records(const Wallet& wallet, const ProposalScope& scope, const std::vector<ProposedRecord>& offered,
                                          const RecordChoice& input, const std::set<std::string>& shared,
                                          roles::patient::ConsentChoice& choice, std::vector<Message>& troubles);

// Fills in which of the chosen records pass only for safety, and which of the withheld ones are mere repeats.
void note_verdicts(const std::vector<ProposedRecord>& offered, roles::patient::ConsentChoice& choice);

// Returns RecordChoice::seen, which names the newest record of each hospital.
[[nodiscard]] std::string seen_text(const roles::WriteSet& step);

// Names the hospitals whose records are not all loaded, since a sensitive record that has not come marks no other record that names
// its diagnosis.
[[nodiscard]] std::string unloaded_warning(const roles::WriteSet& step, Language language);

}  // namespace caduceus
