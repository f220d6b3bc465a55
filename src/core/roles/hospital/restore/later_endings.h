// Judges what a hospital that was broken into has ended since its backup (docs/protocol.md §14, "After a break-in"). An ending up
// to the trusted block applies. A later one may be the thief's or a patient's, so it withholds its record or patient until the
// successor's operator accepts or rejects it.
#pragma once

#include <set>

#include "core/roles/hospital/restore/endings_journal.h"
#include "core/roles/messages/restore.h"

namespace caduceus::roles {

enum class EndingVerdict : Byte { open, accepted, rejected };
enum class DoubtedChange : Byte { erasure, new_keys, representation_ended, exclusion };

class LaterEndings {
 public:
  using Subject = std::variant<TransactionHash, Identity>;
  struct Change {
    Bytes32 id{};  // of an erasure, the record's htxM
    DoubtedChange kind{};
    Time time{};  // 0 if SUP has none
    std::optional<Identity> new_name{};
  };
  using Decide = std::function<EndingVerdict(const Change&)>;

  // `tables` is a step over the backup. REQUIRES: it and the old hospital's journal outlive this.
  LaterEndings(WriteSet& tables, const EndingsJournal& journal, Time trusted, Decide decide)
      : tables_(tables), journal_(journal), trusted_(trusted), decide_(std::move(decide)) {}

  // Takes the journal's next entry. Before level 4 SUP noted no time, and such an entry is not trusted.
  void take(const sup::EncryptedEnding& entry, std::optional<Time> committed, Time now);
  // Looks at an entry that an unproven backup already has. A later move may have mixed two people's records, so it cannot be
  // undone: they stay behind unless it is accepted.
  void review(const sup::EncryptedEnding& entry, std::optional<Time> committed);
  [[nodiscard]] std::uint64_t next_position() const { return position_in_journal(tables_).read; }
  // Follows the last entry. An erasure that was pending in the backup needs a decision, too.
  void finish();
  // Judges a retirement that a member has by the old hospital's notice, as a later move. REQUIRES: finish() was called.
  void doubt(const NoticedRetirement& retired);

  [[nodiscard]] bool is_erased(const TransactionHash& htxm) const { return erased_.contains(htxm); }
  [[nodiscard]] bool withholds(const TransactionHash& htxm) const { return open_.contains(htxm); }
  [[nodiscard]] bool withholds(const Identity& holder) const;
  [[nodiscard]] const std::multimap<Subject, Change>& open() const { return open_; }
  // Returns the records that the backup lacks because of an erasure after the trusted block.
  [[nodiscard]] const std::set<TransactionHash>& destroyed() const { return destroyed_; }
  // Returns the names whose moves were all rejected, and that the trusted state has not moved. Their retirements are to be withdrawn.
  [[nodiscard]] std::vector<Identity> returning() const;

 private:
  [[nodiscard]] bool is_accepted(const Subject& subject, const Change& change);
  [[nodiscard]] bool is_accepted(const Ending& ending, Time time);
  [[nodiscard]] Identity trusted_name(Identity patient) const;

  WriteSet& tables_;
  const EndingsJournal& journal_;
  Time trusted_;
  Decide decide_;
  std::multimap<Subject, Change> open_;
  std::set<TransactionHash> erased_, destroyed_;
  std::set<Identity> moved_to_;
  std::set<Identity> moved_later_;  // The backup has these names' moves, although they came after the trusted block.
  std::set<Identity> rejected_, not_rejected_;  // The names that have a move with such a verdict.
  std::set<Bytes32> opened_;  // the ids in `open_`
};

}  // namespace caduceus::roles
