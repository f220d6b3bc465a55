// Lets the patient choose which hospitals a consent includes and where it follows, and says where it cannot (docs/protocol.md §17, "The wallet").
#pragma once

#include "client/patient/consent/patient_proposal.h"

namespace caduceus {

// Returns the topics that are followed unless the patient names some. A summary and a care team's consent include new documents.
[[nodiscard]] clinical::Topics usual_topics(const ProposalScope& scope);

// What a page needs to offer following.
struct FollowingOptions {
  std::vector<std::string> topics{};  // by default; none: the request's period has an end
  std::vector<std::string> hospitals{};  // that may be named
  std::vector<std::string> usual{}, usual_if_chosen{};  // followed by default: if no record there is chosen, and if one is
  std::vector<std::string> upgraded{};  // all linked hospitals and all known doctors
  std::vector<std::string> warnings{};  // always empty
  std::optional<std::string> only_at{};  // the hospital that the request is for; the others can only mark entries
  bool has_secrets = false;  // some record is sensitive, so a hospital may be concerned by some choice
  std::vector<std::string> concerned{};  // that could repeat what a sensitive record hides, unless they are told what to look for
  CADUCEUS_KEYS(FollowingOptions, topics, hospitals, usual, usual_if_chosen, upgraded, warnings, only_at, has_secrets, concerned);
};
// `choice` has the records for which the concerned hospitals are wanted.
[[nodiscard]] FollowingOptions following_options(const roles::WriteSet& step, const JudgedRecords& judged, const ProposalScope& scope,
                                                 const std::vector<ProposedRecord>& offered, const roles::patient::ConsentChoice& choice);
// Returns the sensitive records, for this reader, at the hospitals that the scope leaves out.
[[nodiscard]] roles::patient::RecordNames sensitive_elsewhere(const roles::WriteSet& step, const JudgedRecords& judged,
                                                              const ProposalScope& scope);

// Errors: a hospital is unknown, or not linked.
[[nodiscard]] Result<std::set<Identity>> linked_hospitals(const Wallet& wallet, const std::vector<std::string>& names);
// Makes the choice include the named hospitals, or else the usual ones. "none" names none. REQUIRES: its records are chosen.
[[nodiscard]] Result<void> include_hospitals(const Wallet& wallet, const std::vector<std::string>& names,
                                             roles::patient::ConsentChoice& choice);
// Makes the choice follow at those of its included hospitals that are in the scope. `are_named` says whether the patient named them.
[[nodiscard]] Result<void> follow_in_scope(const ProposalScope& scope, bool are_named, roles::patient::ConsentChoice& choice);
// Says in what the grants will fall short of the choice.
[[nodiscard]] std::vector<Message> shortfalls_of(const Wallet& wallet, const roles::patient::ConsentChoice& choice);

}  // namespace caduceus
