// Defines the messages inside an AskIntake, by which a hospital stores what its own systems send (docs/protocol.md §5,
// "Intake"). The node knows nothing of FHIR: it keeps rows for its client, and writes them atomically with the records.
#pragma once

#include "core/roles/letter.h"
#include "core/roles/number_request.h"
#include "core/roles/record_hold.h"

namespace caduceus::roles {

constexpr std::size_t most_intake_message = 96U << 20U;  // bytes, in any number of parts
constexpr std::size_t most_intake_answer = 3U << 20U;    // bytes, after which an answer takes no further row
constexpr std::size_t most_intake_note = 1U << 20U;      // bytes
using IntakeNote = Blob<0, most_intake_note>;

// A piece of an encoded IntakeRequest. Each piece but the last is answered with no bytes.
struct IntakePart {
  static constexpr std::size_t most_bytes = 1U << 20U;

  ByteArray<16> id{};
  std::uint32_t offset = 0;
  bool is_last = true;
  Blob<1, most_bytes> bytes{};

  static auto fields(auto& self, auto visit) { return visit(self.id, self.offset, self.is_last, self.bytes); }
};

// Answered by FoundIntakeRows, for as many of the first keys as fit.
struct FindIntakeRows {
  static constexpr std::size_t most = 2048;

  List<Bytes32, most, 1> keys{};
  static auto fields(auto& self, auto visit) { return visit(self.keys); }
};
struct FiledRecord {
  Identity patient{};  // the present identity
  Text<0, 256> title{};
  std::uint64_t size = 0;
  bool is_moving = false;  // to new keys of the patient; until then it cannot be corrected

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.title, self.size, self.is_moving); }
};
struct FoundIntakeRow {
  std::uint64_t revision = 0;  // 0: there is no such row
  IntakeNote note{};
  std::optional<FiledRecord> record{};  // none if it was withdrawn or erased

  static auto fields(auto& self, auto visit) { return visit(self.revision, self.note, self.record); }
};
using FoundIntakeRows = List<FoundIntakeRow, FindIntakeRows::most, 1>;

// Answered by up to most_intake_answer bytes of a row's record, or by Reject::intake_conflict.
struct ReadIntakeRecord {
  Bytes32 key{};
  std::uint64_t revision = 0;
  std::uint64_t offset = 0;

  static auto fields(auto& self, auto visit) { return visit(self.key, self.revision, self.offset); }
};

// It corrects or withdraws the record that its row had.
struct NewIntakeRecord {
  static constexpr std::size_t most_bytes = 1U << 20U;

  Identity patient{};
  Text<0, 256> title{};
  Text<1, 128> media_type{};
  List<Text<1, 64>, 64> keywords{};
  bool withdraws = false;
  Blob<0, most_bytes> bytes{};
  std::optional<ByteArray<16>> upload{};  // a whole Upload, instead of the bytes

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.title, self.media_type, self.keywords, self.withdraws, self.bytes, self.upload);
  }
};
struct IntakeChange {
  Bytes32 key{};
  std::uint64_t revision = 0;  // as it was found
  IntakeNote note{};
  std::optional<NewIntakeRecord> record{};

  static auto fields(auto& self, auto visit) { return visit(self.key, self.revision, self.note, self.record); }
};

// Counts the entries of one source by their outcome.
struct IntakeCounts {
  Text<1, 64> source{};
  std::uint64_t written = 0, repeated = 0, not_member = 0, refused = 0;
  Time last{};  // by the node's clock

  static auto fields(auto& self, auto visit) {
    return visit(self.source, self.written, self.repeated, self.not_member, self.refused, self.last);
  }
};

// Makes all changes or none. Answered with no bytes once they are on disk, with all that was found before them.
// Only `hospital import` sends it by itself.
struct WriteIntake {
  static constexpr std::size_t most = 500'000;

  IntakeCounts counts{};  // to add
  List<IntakeChange, most> changes{};

  static auto fields(auto& self, auto visit) { return visit(self.counts, self.changes); }
};

// Answered by IntakeSources.
struct ListIntakeSources {
  static constexpr std::size_t most = 4096;
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
using IntakeSources = List<IntakeCounts, ListIntakeSources::most>;

// An entry of a sender's journal. It has nothing of the patient or the content.
struct FeedEvent {
  static constexpr std::size_t longest_code = 64, longest_item = 128;
  static constexpr std::size_t most_alike = 100;  // with one kind and code
  enum class Kind : std::uint8_t { refused, unresolved, warning };

  Kind kind = Kind::refused;
  Text<0, longest_code> code{};
  Text<0, longest_item> item{};  // a message's type and control id, or a resource's type and id
  Time time{};                   // by the node's clock

  static auto fields(auto& self, auto visit) { return visit(self.kind, self.code, self.item, self.time); }
};
constexpr bool is_known(FeedEvent::Kind kind) { return kind <= FeedEvent::Kind::warning; }
constexpr std::size_t most_feed_events = 8192;
using FeedEvents = List<FeedEvent, most_feed_events>;

// Is answered like its WriteIntake.
struct WriteFeed {
  WriteIntake write{};
  bool is_import = true;  // its records are history, and show nothing about the live feed
  std::uint64_t unresolved = 0;
  FeedEvents events{};

  static auto fields(auto& self, auto visit) { return visit(self.write, self.is_import, self.unresolved, self.events); }
};

// What is known of a sender beside its IntakeCounts.
struct FeedState {
  std::uint64_t unresolved = 0;
  Time heard{};                            // its last live message, or else when its limit was set
  std::optional<std::uint32_t> minutes{};  // of silence that raise the alert; 0: never

  [[nodiscard]] bool is_silent(Time now) const { return minutes.value_or(0) > 0 && now > heard + std::uint64_t{*minutes} * 60'000; }
  static auto fields(auto& self, auto visit) { return visit(self.unresolved, self.heard, self.minutes); }
};
struct Feed {
  IntakeCounts counts{};
  FeedState state{};

  static auto fields(auto& self, auto visit) { return visit(self.counts, self.state); }
};

struct ListFeeds {
  using Answer = List<Feed, ListIntakeSources::most>;
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

struct ListFeedEvents {
  using Answer = FeedEvents;

  Text<1, 64> source{};
  static auto fields(auto& self, auto visit) { return visit(self.source); }
};

// Sets the limit of a sender, which need not have sent anything.
struct WatchFeed {
  using Answer = Feed;

  Text<1, 64> source{};
  std::uint32_t minutes = 0;

  static auto fields(auto& self, auto visit) { return visit(self.source, self.minutes); }
};

// All that may be kept of somebody whose numbers found no member.
struct Unmatched {
  List<Bytes32, most_record_numbers> numbers{};  // keyed hashes
  std::optional<Identity> likely_member{};

  static auto fields(auto& self, auto visit) { return visit(self.numbers, self.likely_member); }
};
// Asks whether such people may be members all the same. Each comes with the earlier answer about them, if there is one.
struct CheckUnmatched {
  static constexpr std::size_t most = 256;
  using Answer = List<Unmatched, most>;

  List<std::pair<StatedPerson, Unmatched>, most> people{};
  static auto fields(auto& self, auto visit) { return visit(self.people); }
};

// Lists a member's FHIR records from the hospital's systems with their sizes, but for those that are known to be imported.
// An import finds what release 3e897c2 stored in this way. The cursor is empty at the beginning and at the end.
struct ListSystemRecords {
  using Cursor = Blob<0, 256>;
  using Answer = std::pair<List<std::pair<TransactionHash, std::uint64_t>, 1024>, Cursor>;

  Identity patient{};
  Cursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.cursor); }
};
// Is answered like ReadIntakeRecord, for such a record.
struct ReadSystemRecord {
  TransactionHash record{};
  std::uint64_t offset = 0;

  static auto fields(auto& self, auto visit) { return visit(self.record, self.offset); }
};

// Asks what would become of a restricted record with this birth date.
struct AskRestrictedFate {
  using Answer = RestrictedFate;

  Identity patient{};
  Text<0, 10> born{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.born); }
};

using FeedQuestion = std::variant<ListFeeds, ListFeedEvents, WatchFeed, CheckUnmatched, ListSystemRecords, AskRestrictedFate>;
using IntakeRequest =
    std::variant<FindIntakeRows, ReadIntakeRecord, WriteIntake, ListIntakeSources, WriteFeed, FeedQuestion, ReadSystemRecord>;

}  // namespace caduceus::roles
