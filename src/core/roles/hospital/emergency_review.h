// Groups emergency requests into emergencies, and keeps their reviews (docs/protocol.md §7, "Review"). A verdict belongs
// to the requests that the reviewer saw, so whatever the doctor does afterwards is reviewed again.
#pragma once

#include "core/roles/hospital/audit_index.h"
#include "core/roles/lookup.h"
#include "core/roles/staff_activity.h"

namespace caduceus::roles {

// In the order of precedence: an emergency has the highest of its requests'.
enum class ReviewState : Byte { justified, unreviewed, investigate };
constexpr bool is_known(ReviewState state) { return state <= ReviewState::investigate; }

// One tx_ur: a lookup, an opening or a reading.
struct EmergencyAct {
  Bytes32 htxu{};
  Time time;
  AuditKind kind = AuditKind::opened;
  bool is_logged = false;  // by this hospital; otherwise only SUP shows it, without the patient
  List<Identity, Candidates::most> patients{};  // only a lookup has several
  AuditedRecords records{};
  std::uint32_t records_elsewhere = 0;
  ReviewState state = ReviewState::unreviewed;
  std::optional<std::uint16_t> reason{};  // read from SUP for each answer
  bool is_disputed = false;

  static auto fields(auto& self, auto visit) {
    return visit(self.htxu, self.time, self.kind, self.is_logged, self.patients, self.records, self.records_elsewhere, self.state,
                 self.reason, self.is_disputed);
  }
};

struct EmergencyReview {
  bool is_justified = false;
  Text<1, 256> reviewer;
  Text<0, 1024> note{};
  Time time{};  // the node sets it

  static auto fields(auto& self, auto visit) { return visit(self.is_justified, self.reviewer, self.note, self.time); }
};

struct EmergencyEpisode {
  static constexpr std::size_t most_acts = 256, most_reviews = 64;  // so that one fits into an answer

  Identity doctor;
  Identity hospital;  // the doctor's
  List<EmergencyAct, most_acts, 1> acts;  // the oldest first
  List<EmergencyReview, most_reviews> reviews{};  // only in answers: the latest, the oldest first

  static auto fields(auto& self, auto visit) { return visit(self.doctor, self.hospital, self.acts, self.reviews); }
  [[nodiscard]] const Bytes32& id() const { return acts.items.front().htxu; }
  [[nodiscard]] Time began() const { return acts.items.front().time; }
  [[nodiscard]] ReviewState state() const;
  // Returns whose index or records this hospital was asked for, or else whom the lookups found.
  [[nodiscard]] std::vector<Identity> patients() const;
};

// Adds a request, or what is new about one, in any order. Regroups the doctor's emergencies around its time.
void note_emergency_act(WriteSet& step, const Identity& doctor, const Identity& hospital, const EmergencyAct& act);

// Marks a request of this time as disputed, and opens its review again. Returns false if it is not listed here, or is marked.
bool note_disputed(WriteSet& step, const Identity& doctor, const Bytes32& htxu, Time time);

struct ListEmergencies {
  using Row = EmergencyEpisode;

  AuditFilter filter{};  // an emergency is in the period in which it began
  bool only_open = false;  // leaves out the justified ones
  std::uint64_t most = UINT64_MAX;  // emergencies of a page
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.filter, self.only_open, self.most, self.cursor); }
};
// Returns the newest first. Reads only the period, and with only_open no justified emergency.
[[nodiscard]] ConsolePage<EmergencyEpisode> list_emergencies(const WriteSet& step, const ListEmergencies& list);

// Keeps a doctor's local case number, and returns the one in force. The staff log has each change.
// REQUIRES: the request is this doctor's.
[[nodiscard]] CaseNumber set_case_number(WriteSet& step, const Identity& doctor, const SetCaseNumber& order, Time now);

struct AskCaseNumbers {
  using Row = std::pair<Bytes32, CaseNumber>;
  static constexpr std::size_t most = 512;

  List<Bytes32, most> htxus{};

  static auto fields(auto& self, auto visit) { return visit(self.htxus); }
};
[[nodiscard]] ConsolePage<AskCaseNumbers::Row> case_numbers_of(const WriteSet& step, const AskCaseNumbers& ask);

// Returns the one emergency whose id begins so.
[[nodiscard]] std::optional<EmergencyEpisode> find_episode(const WriteSet& step, ByteView id);

struct ReviewEmergency {
  Blob<4, 32> id;  // or its beginning
  std::optional<std::uint32_t> acts_seen;
  EmergencyReview review;

  static auto fields(auto& self, auto visit) { return visit(self.id, self.acts_seen, self.review); }
};
enum class ReviewOutcome : Byte { kept, no_such_emergency, has_changed };
constexpr bool is_known(ReviewOutcome outcome) { return outcome <= ReviewOutcome::has_changed; }
// Adds a review; earlier ones stay. REQUIRES: `number` is higher than that of any earlier review.
[[nodiscard]] ReviewOutcome review_emergency(WriteSet& step, ReviewEmergency order, std::uint64_t number, Time now);

}  // namespace caduceus::roles
