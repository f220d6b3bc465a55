// Defines the messages inside an AskIntake, by which a hospital stores what its own systems send (docs/protocol.md §5,
// "Intake"). The node knows nothing of FHIR: it keeps rows for its client, and writes them atomically with the records.
#pragma once

#include "core/roles/letter.h"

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

using IntakeRequest = std::variant<FindIntakeRows, ReadIntakeRecord, WriteIntake, ListIntakeSources>;

}  // namespace caduceus::roles
