// Lets a hospital's excerpt stand in for its catalogue and its urgent records while that hospital does not answer an emergency
// (docs/protocol.md §7, "Excerpts"). For each right that needs_excerpt():
//
//   ask_excerpt() for each holder → take_excerpt() with their replies, or take_holders_refusal() → excerpt_record() for each read
//
// A record that only an excerpt has given has Standing::expected, so the hospital's catalogue confirms or ends it later.
#pragma once

#include <set>

#include "core/roles/doctor/records/case_records.h"

namespace caduceus::roles::agent {

struct CaseExcerpt {
  std::uint64_t number = 0;  // of the newest change that was taken
  bool has_content = false;  // that change was no withdrawal
  Time as_of{};
  std::uint32_t left_out = 0;  // records that are urgent, or may be
  Many<RecordPlace> given{};  // ascending: the records that excerpts have named, and that the hospital had not listed
  std::optional<Refusal> refusal{};  // by which a holder has suspended the right

  static auto fields(auto& self, auto visit) {
    return visit(self.number, self.has_content, self.as_of, self.left_out, self.given, self.refusal);
  }
};
// Returns an empty one if no holder has answered since the hospital last did.
[[nodiscard]] CaseExcerpt excerpt_of(const WriteSet& view, const RightKey& right);

// Says whether the right is an emergency whose hospital is gone, silent, or unable to answer for now.
[[nodiscard]] bool needs_excerpt(const Right& right);

// Errors: excerpt_unknown if the case has no keys for that hospital's excerpt; those of ask_keyslot().
[[nodiscard]] Checked<AskExcerpt> ask_excerpt(const WriteSet& view, const DoctorSelf& self, const Right& right, const Identity& holder,
                                              Time now, Rng& rng);

// A holder's reply, after its verification.
struct OpenedExcerpt {
  std::uint64_t number = 0;  // 0 if the holder has nothing newer
  std::optional<Excerpt> content{};  // none after a withdrawal
  Time as_of{};
};
// `signers` are the keys of the hospital and its successors.
// Errors: excerpt_unknown for a change of another address; signature_…, and those of open_excerpt().
[[nodiscard]] Checked<OpenedExcerpt> open_reply(const WriteSet& view, const G1& ppub, const Right& right,
                                                std::span<const VerificationKey> signers, const ExcerptReply& reply);
// Takes the change with the highest number, unless the case has a later one.
void take_excerpt(WriteSet& step, const RightKey& key, std::vector<OpenedExcerpt> replies, Time now);
// Suspends the right until its hospital answers, if the refusal says that the patient has ended this access. Returns whether it does.
bool take_holders_refusal(WriteSet& step, const RightKey& key, const Refusal& refusal);
// Takes back all that only excerpts have given.
void drop_excerpt(WriteSet& step, const RightKey& key);
// Forgets the excerpt if the hospital has listed all of its records, or the right has ended.
void forget_needless_excerpt(WriteSet& step, const Right& right);

// Returns nothing unless the case has an excerpt with that record.
[[nodiscard]] std::optional<ExcerptRecord> excerpt_record(const WriteSet& view, const RightKey& right, const TransactionHash& htxm);
// Returns the htxM's of all such records, without decoding one.
[[nodiscard]] std::set<TransactionHash> records_in_excerpt(const WriteSet& view, const RightKey& right);

}  // namespace caduceus::roles::agent
