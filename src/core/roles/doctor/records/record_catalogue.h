// Keeps the doctor's rights, and one row for each record that a right covers (docs/protocol.md §17, "The reader's rows").
// catalogue_refresh.h brings them up to date, and chart_basis.h says what they allow now. Both tables are caches:
// rebuild_catalogue() and the hospitals restore them.
#pragma once

#include "core/chain/med_body.h"
#include "core/roles/catalogue_request.h"
#include "core/roles/doctor/records/doctor_grants.h"
#include "core/roles/doctor/records/paging.h"

namespace caduceus::roles {
struct WrittenRecord;
}  // namespace caduceus::roles

namespace caduceus::roles::agent {

template <class T>
using Many = List<T, 1U << 24U>;

enum class RightKind : std::uint8_t { grant = 1, emergency, authorship };
constexpr bool is_known(RightKind kind) { return kind >= RightKind::grant && kind <= RightKind::authorship; }

// Says what came of the last attempt to list a right's records.
enum class Contact : std::uint8_t { none = 1, unfinished, complete, failed };
constexpr bool is_known(Contact contact) { return contact >= Contact::none && contact <= Contact::failed; }

// Says how much of an emergency's index has been read. `searched`: MED has entries that the search has not found.
enum class IndexState : std::uint8_t { whole, awaited, searched };
constexpr bool is_known(IndexState state) { return state <= IndexState::searched; }

struct RightKey {
  Identity patient{};
  Identity hospital{};
  RightId id{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.id); }
  friend auto operator<=>(const RightKey&, const RightKey&) = default;
};

struct GrantFacts {
  GrantId id{};
  std::uint32_t uses = 0;
  std::uint16_t topics = 0;  // that it follows
  bool is_team = false;
  std::optional<ByteArray<16>> consent{};  // of a catalogue grant
  Many<Identity> hospitals{};  // of all grants of that consent

  static auto fields(auto& self, auto visit) { return visit(self.id, self.uses, self.topics, self.is_team, self.consent, self.hospitals); }
};

// Holds how far a right's catalogue has been read.
struct Listing {
  Contact contact = Contact::none;
  std::optional<Refusal> refusal{};
  Time as_of{};  // of the last complete answer, and before that of the last page; 0: there was none
  bool was_complete = false;
  CatalogueCursor cursor{};
  bool is_shown = false;  // the hospital remembers the right
  bool is_older = false;  // the hospital gives no catalogue for it: older_hospitals.h
  bool has_restarted = false;  // the hospital may have lost an update, so marks and tags are only added
  bool expects_records = false;  // some rows may have Standing::expected
  Many<std::pair<RecordPlace, TransactionHash>> missing{};  // the undecided ones first, and then the lost ones
  std::uint64_t undecided = 0;
  Many<std::uint16_t> outdated_tags{};  // ascending
  std::uint64_t items = 0;  // that have arrived
  std::uint64_t waiting = 0;  // the records of later pages
  bool waits_for_urgent = false;
  bool is_suspended = false;  // the patient has died, is leaving or has ended the emergency; no copy is shown until a page comes again
  std::uint16_t settled_names = 0;
  std::uint32_t unreadable = 0;
  CatalogueStamp stamp = 0;
  RegisterNote note{};
  Time noted{};  // when that last changed
  HoldGaps hold_gaps{};

  [[nodiscard]] bool is_loading() const { return contact == Contact::unfinished && waiting > 0; }
  // Counts the records that further queries can be expected to list.
  [[nodiscard]] std::uint64_t coming() const { return is_loading() ? waiting : 0; }
  static auto fields(auto& self, auto visit) {
    return visit(self.contact, self.refusal, self.as_of, self.was_complete, self.cursor, self.is_shown, self.is_older, self.has_restarted,
                 self.expects_records, self.missing, self.undecided, self.outdated_tags, self.unreadable, self.items, self.waiting,
                 self.waits_for_urgent, self.stamp, self.settled_names, self.is_suspended, self.note, self.noted, self.hold_gaps);
  }
};

struct Right {
  RightKey key{};
  RightKind kind = RightKind::grant;
  Bytes32 subject{};  // H(policy), or htxU; for an author at another hospital, the hash of their own
  Time from{};
  Time until{UINT64_MAX};
  GrantFacts grant{};
  bool has_ended = false;  // before its time
  bool is_pruned = false;  // prune() has seen that it is over
  bool is_used = false;  // the hospital has logged a read under it
  bool has_news = false;  // its rows have changed since their copies were last fetched or deleted
  std::optional<Identity> successor{};  // stores the records, since the hospital has closed
  Listing listing{};
  bool has_unverified = false;  // a copy was not final on MED
  bool is_giver_known = false;  // the hospital has said whether a representative gave the grant
  std::optional<std::uint64_t> newer{};  // the listed records that an emergency's index lacks, if all of it was read
  IndexState index = IndexState::whole;

  // Says whether it stands for what the doctor wrote in an emergency at another hospital.
  [[nodiscard]] bool is_outside_authorship() const { return kind == RightKind::authorship && subject != Bytes32{}; }
  // Says whether its records are fetched only when the doctor asks for them.
  [[nodiscard]] bool has_cost() const {
    return kind == RightKind::emergency || (kind == RightKind::grant && grant.topics == 0 && !grant.is_team);
  }
  // Says whether it needs no query while the hospital repeats its stamp.
  [[nodiscard]] bool is_settled() const {
    return kind != RightKind::emergency && listing.contact == Contact::complete && listing.is_shown && !listing.expects_records &&
           listing.missing.items.empty();
  }
  // Says whether it is a grant that has ended only with the patient's keys or their representation, which a hospital can withdraw.
  [[nodiscard]] bool may_resume(Time now) const {
    return kind == RightKind::grant && has_ended && now < until && listing.refusal &&
           (listing.refusal->reason.value == name(Reject::name_replaced) ||
            listing.refusal->reason.value == name(Reject::representation_ended));
  }
  [[nodiscard]] bool is_over(Time now) const { return has_ended || until <= now; }
  [[nodiscard]] bool is_in_force(Time now) const { return !is_over(now) && (kind != RightKind::grant || from <= now); }
  static auto fields(auto& self, auto visit) {
    return visit(self.key, self.kind, self.subject, self.from, self.until, self.grant, self.has_ended, self.is_pruned, self.is_used,
                 self.has_news, self.successor, self.listing, self.has_unverified, self.is_giver_known, self.newer, self.index);
  }
};

enum class Standing : std::uint8_t {
  indexed = 1,  // Only the patient's emergency index has named it so far.
  expected,  // A grant, a delivery, an excerpt or an earlier listing has named it.
  listed,
  lost,
  omitted,  // The patient named it, and the hospital does not. It is a gap, and no copy is shown.
  gone,
};
constexpr bool is_known(Standing standing) { return standing >= Standing::indexed && standing <= Standing::gone; }

// Says how one right covers one record.
struct Cover {
  RightId right{};
  Standing standing = Standing::expected;
  std::optional<std::uint32_t> position{};  // among the chosen records, if a read spends a use
  bool is_chosen = false;
  bool was_missed = false;  // a read named it, and did not bring it
  Many<std::uint32_t> outdated{};  // as CatalogueItem::outdated, ascending
  LoadOrder order{};
  bool is_hidden = false;  // its erasure is pending
  bool is_damaged = false;  // its hospital cannot read it
  bool was_tried = false;  // an emergency has asked for it in vain, and may ask again

  static auto fields(auto& self, auto visit) {
    return visit(self.right, self.standing, self.position, self.is_chosen, self.was_missed, self.outdated, self.order, self.is_hidden,
                 self.is_damaged, self.was_tried);
  }
};

struct Copy {
  RightId right{};  // that brought it
  FetchedFile file{};

  static auto fields(auto& self, auto visit) { return visit(self.right, self.file); }
};

struct RowKey {
  Identity patient{};
  Identity hospital{};
  RecordPlace place{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.place); }
};

struct Row {
  RowKey key{};
  Time since{};  // when the agent learnt of it
  std::optional<TransactionHash> htxm{};
  std::optional<ItemState> state{};  // never `gone`, which concerns one right
  std::optional<Identity> writer{};
  Time written{};
  Many<TransactionHash> earlier{};  // its earlier versions, the newest first
  std::optional<TransactionHash> corrected_by{};
  Text<0, 8192> title{};
  Many<Text<1, 64>> keywords{};  // from an emergency
  bool is_fhir = false;
  std::uint64_t size = 0;
  bool was_granted = false;
  bool is_inherited = false;  // it was written at a hospital that has gone
  Many<Cover> covers{};
  Many<Copy> copies{};  // the newest first
  std::uint64_t change = 0;  // the Progress::version of its last news
  OpenReports reports{};
  HoldMark hold{};

  [[nodiscard]] bool has_ended() const { return state && state != ItemState::current && state != ItemState::withdrawal; }
  // Says whether the record reached the patient only because its deadline came, so that nobody may have discussed it.
  [[nodiscard]] bool is_released_by_deadline() const;
  // Takes a hospital's word. A record that has ended never becomes current again.
  void take_state(ItemState stated);
  // Returns null if that right has never covered the record.
  [[nodiscard]] const Cover* find(const RightId& right) const;
  // Adds the cover if there is none.
  Cover& cover(const RightId& right);

  static auto fields(auto& self, auto visit) {
    return visit(self.key, self.since, self.htxm, self.state, self.writer, self.written, self.earlier, self.corrected_by, self.title,
                 self.keywords, self.is_fhir, self.size, self.was_granted, self.covers, self.copies, self.change, self.reports, self.hold,
                 self.is_inherited);
  }
};

struct Progress {
  std::uint64_t version = 0;  // grows with every change that a page would show
  std::uint64_t erased = 0;  // records
  bool has_stale_copies = false;
  Time pruned{};
  std::uint64_t revoked = 0;  // grants

  static auto fields(auto& self, auto visit) { return visit(self.version, self.erased, self.has_stale_copies, self.pruned, self.revoked); }
};

inline constexpr Table<RightKey, Right> reader_rights{doctor_table::reader_rights};
inline constexpr Table<RowKey, Row> reader_rows{doctor_table::reader_rows};
inline constexpr Table<Byte, Progress> reader_progress{doctor_table::reader_progress};  // one, under 0
// When each hospital last confirmed all settled rights by their stamps.
inline constexpr Table<Identity, Time> confirmed_stamps{doctor_table::confirmed_stamps};
// What each hospital last said that it may have lost.
inline constexpr Table<Identity, LostPeriods> hospital_losses{doctor_table::hospital_losses};
inline constexpr Table<Identity, HospitalCondition> hospital_conditions{doctor_table::hospital_conditions};
// The version of each patient's last news.
inline constexpr Table<Identity, std::uint64_t> chart_versions{doctor_table::chart_versions};
// By patient and hospital: when the last of the pruned grants expired, or was found to have ended.
inline constexpr Table<std::pair<Identity, Identity>, Time> ended_consents{doctor_table::ended_consents};

[[nodiscard]] RightKey key_of(const Policy& policy);
// No patient means all.
[[nodiscard]] std::vector<Right> rights_of(const WriteSet& view, const std::optional<Identity>& patient);
void put_right(WriteSet& step, const Right& right);
// Returns when the right's rows were last known to be current.
[[nodiscard]] Time confirmed_at(const WriteSet& view, const Right& right);
// Returns all of the patient's rows at the right's hospital, by number.
[[nodiscard]] std::vector<Row> rows_beside(const WriteSet& view, const RightKey& right);
// Returns the stored row, or else a new one.
[[nodiscard]] Row row_at(const WriteSet& view, const RightKey& right, const RecordPlace& place, Time now);
// Stores a row if it has changed, and counts the change as news if a reader of the chart would notice it.
void put_row(WriteSet& step, Row row);
[[nodiscard]] Progress progress_of(const WriteSet& view);
// Notes that some copies may no longer be covered by a right, so many of them because their records were erased.
void note_stale_copies(WriteSet& step, std::uint64_t erased);
// Returns the next version. With a patient, it also marks that chart as changed.
std::uint64_t count_change(WriteSet& step, const std::optional<Identity>& patient = {});
// Takes the periods of a catalogue answer. New ones change every chart with a right at that hospital.
void note_lost_periods(WriteSet& step, const Identity& hospital, const LostPeriods& periods);
// Notes the condition of a catalogue answer, which is no news of any patient.
void note_condition(WriteSet& step, const Identity& hospital, const HospitalCondition& condition);

// Each of these adds a right, unless it is known.
void add_grant(WriteSet& step, const ReceivedGrant& grant);
RightKey add_authorship(WriteSet& step, const Licence& author, const Identity& patient);
// Gives the row its cover if it is among these records, which the patient has chosen for that grant.
void cover_if_chosen(Row& row, const Right& grant, std::span<const RecordPlace> chosen);

// Adds the row of a delivered record. `state` is none if the record may have been replaced unnoticed.
void add_written(WriteSet& step, const Licence& author, const Identity& patient, const TransactionHash& htxm, const WrittenRecord& record,
                 std::optional<ItemState> state);
// Returns what the author knows of a record, without a key.
[[nodiscard]] Row written_row(const WriteSet& view, const Identity& patient, const TransactionHash& htxm, const WrittenRecord& record);
// Notes a read that the hospital has answered: the files that it brought, and the records that it did not.
void note_read(WriteSet& step, const RightKey& key, std::span<const FetchedFile> files, std::span<const RecordPlace> missed, Time now);

void end_right(WriteSet& step, const RightKey& key);
// Takes back the end of a grant that its hospital serves again. The caller stores the right.
void resume_grant(WriteSet& step, Right& right);
// Forgets the expired rights, and the titles, keywords and copies that no right covers any more.
void prune(WriteSet& step, Time now);

}  // namespace caduceus::roles::agent
