// Decides which changes bring a patient's excerpts up to date, and remembers what the hospital has published (docs/protocol.md §7,
// "Excerpts"). The host does the slow steps on a worker:
//
//   loop: excerpt_task()  →  worker: plan_excerpts(), read the records, make_changes()  →  loop: complete_task()
#pragma once

#include "core/roles/hospital/emergency/excerpt_selection.h"
#include "core/roles/hospital/state/due_excerpts.h"
#include "core/roles/hospital/state/excerpt_list.h"

namespace caduceus::roles {

struct OwnExcerpt {
  Bytes32 slot{};  // H(Keyslot)
  Bytes32 address{};
  Bytes32 digest{};  // of its draft
  std::uint64_t number = 0;

  static auto fields(auto& self, auto visit) { return visit(self.slot, self.address, self.digest, self.number); }
};
struct OwnExcerpts {
  static constexpr std::size_t most = 8;

  List<OwnExcerpt, most> excerpts{};
  std::uint64_t newest = 0;  // the number of the last change for this patient, which may be a withdrawal

  static auto fields(auto& self, auto visit) { return visit(self.excerpts, self.newest); }
};
inline constexpr Table<Identity, OwnExcerpts> own_excerpts{hospital_table::own_excerpts};
inline constexpr Table<Bytes32, Identity> patients_by_excerpt{hospital_table::patients_by_excerpt};  // by address
inline constexpr Table<Identity, Identity> patients_by_account{hospital_table::patients_by_account};  // on MED
// While this row exists, holders may have changes above its number that a restore or an older disk has taken from these tables.
inline constexpr Table<Byte, std::uint64_t> unchecked_excerpts{hospital_table::unchecked_excerpts};

// Says which keyslots MED names under a patient's account.
struct NamedKeyslots {
  std::vector<Bytes32> slots{};
  bool has_final = false;
};

struct ExcerptTask {
  Identity hospital{}, patient{};
  ExcerptDues dues{};
  OwnExcerpts own{};
  std::vector<Bytes32> slots{};  // that should have an excerpt
  std::set<Bytes32> doubted{};  // addresses at which holders may have something else than `own` says
  bool is_comparison = false;  // The whole file counts, whatever the queues say.

  [[nodiscard]] bool has_no_excerpt() const { return slots.empty() && own.excerpts.items.empty(); }
  // Says whether the excerpts are for exactly the keyslots that should have one.
  [[nodiscard]] bool has_its_slots() const;
};
[[nodiscard]] ExcerptTask excerpt_task(const WriteSet& step, const Identity& hospital, const Identity& patient, const NamedKeyslots& named);

// What a plan does about records that await their analysis.
enum class Unanalysed : std::uint8_t {
  await,
  skip,  // They came after the analysis.
  count,  // There is no time for an analysis, so they count as left out.
};

struct ExcerptPlan {
  struct Written {
    Bytes32 slot{};
    ExcerptKeys keys{};
  };

  bool awaits_analysis = false;  // then it says nothing else
  ExcerptDraft draft{};  // if anything is written, the caller adds the records' salts and bytes
  Bytes32 digest{};
  std::vector<Written> written{};
  std::vector<Bytes32> withdrawn{};  // addresses

  [[nodiscard]] bool changes_list() const { return !written.empty() || !withdrawn.empty(); }
};
// REQUIRES: `step` is no older than the task.
[[nodiscard]] ExcerptPlan plan_excerpts(const WriteSet& step, const ExcerptTask& task, Unanalysed unanalysed,
                                        const std::set<TransactionHash>& unreadable = {});

// Returns the written excerpts and then the withdrawals, numbered from `first` on and not yet signed.
[[nodiscard]] std::vector<ListedChange> make_changes(const ExcerptTask& task, const ExcerptPlan& plan, std::uint64_t first, Rng& rng);

// Stores the plan's signed changes, and takes the patient out of the queues. Returns false, and writes nothing, if an urgent change has
// come since the task began, because the plan may then have a record that is excluded by now.
[[nodiscard]] bool complete_task(WriteSet& step, const ExcerptTask& task, const ExcerptPlan& plan, std::vector<ListedChange> changes);

// Takes a verified change of the hospital's own list that a holder has. If the tables had lost it, the patient is queued. Returns true
// if the address is nobody's here, so that the caller has to withdraw it.
[[nodiscard]] bool take_back_change(WriteSet& step, const ListedChange& listed);

}  // namespace caduceus::roles
