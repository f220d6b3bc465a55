// Proposes which of the patient's records answer a consent request (core/clinical/proposal.h), and applies the patient's
// own choice. Nothing of a proposal leaves the wallet.
#pragma once

#include "client/patient/patient_summary.h"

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
  CADUCEUS_KEYS(ProposedRecord, record, hospital, title, date, contents, fits, proposed, sensitive, unread, note, updated_by, problems,
                dangers, topics);
};

// Lists the current records that may answer the request, the newest first. A request for one hospital has no topics, so
// nothing is proposed for it. Without a request, all are listed and none is proposed.
[[nodiscard]] std::vector<ProposedRecord> proposal_for(const roles::WriteSet& step,
                                                       const std::optional<roles::patient::HeldQuestion>& request, LongRecords long_records,
                                                       Language language, Time now);

// Each text names records, with commas between them.
struct RecordChoice {
  std::string records;  // empty: those that are proposed
  std::string add;
  std::string without;
  bool may_lack_updates = false;
};
// Errors: a record is unknown; none is chosen; a record is chosen without one that updates it.
[[nodiscard]] Result<std::vector<roles::patient::RecordName>> chosen_records(Wallet& wallet, const roles::patient::HeldQuestion& request,
                                                                             const RecordChoice& choice,
                                                                             std::vector<std::string>& troubles);

void add_proposal(std::vector<Operation<Wallet>>& table);

}  // namespace caduceus
