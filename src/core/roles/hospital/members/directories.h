// Keeps the newest directory of every hospital at a node, its own among them (docs/protocol.md §2, "Directories").
#pragma once

#include <functional>

#include "core/roles/hospital/state/tables.h"
#include "core/roles/messages/members.h"
#include "core/roles/people/directory_excerpt.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

constexpr Table<Identity, SignedDirectory> directories{hospital_table::directories};
// So that a caller who is up to date costs no directory's decoding.
constexpr Table<Identity, Time> directory_versions{hospital_table::directory_versions};

// What SUP says about a hospital's own doctors.
struct StaffOnSup {
  using Question = std::function<bool(const Identity& doctor)>;

  Time time{};  // of the newest block, at which revocations expire
  Question is_revoked = [](const Identity& /*doctor*/) { return false; };
  Question has_account = [](const Identity& /*doctor*/) { return false; };
};

// Signs and stores the hospital's next directory, unless nothing changes. A revoked doctor is listed with 0, which only a licence in force
// replaces, and no other date is ever lowered. A doctor whose invitation is cancelled is removed, or listed with 0 if they have an account.
// Errors: Reject::too_long; as verify().
[[nodiscard]] Checked<void> update_directory(WriteSet& step, const G1& ppub, const SigningKey& self, const UpdateDirectory& update,
                                             Time now, Rng& rng, const StaffOnSup& on_sup = {});

// Stores a directory if it is newer than the one held. Errors: Reject::too_long; as verify().
[[nodiscard]] Checked<void> take_directory(WriteSet& step, const G1& ppub, const VerificationKey& hospital, const SignedDirectory& one);

[[nodiscard]] AskDirectories held_directories(const WriteSet& step);
// Returns what the caller lacks, and stops once that exceeds 1 MiB.
[[nodiscard]] Directories newer_directories(const WriteSet& step, const AskDirectories& ask);

// Answers from memory. It reads and hashes each version of a directory once.
class DirectoryIndex {
 public:
  [[nodiscard]] DirectoryExcerpts answer(const WriteSet& step, const AskNames& ask);
  // Returns nothing if the employer's directory is not here, or does not list the doctor.
  [[nodiscard]] std::optional<Time> licensed_until(const WriteSet& step, const Identity& employer, const Identity& doctor);

 private:
  struct Indexed {
    explicit Indexed(SignedDirectory one) : whole(std::move(one)), tree(doctors_tree(whole.directory)) {}
    [[nodiscard]] DirectoryExcerpt excerpt() const { return {directory_head(whole.directory, tree), whole.signature}; }

    SignedDirectory whole;
    MerkleTree tree;
  };
  // REQUIRES: this is the stored version.
  const Indexed& at(const WriteSet& step, const Identity& hospital, Time issued);

  std::map<Identity, Indexed> all_;
};

}  // namespace caduceus::roles
