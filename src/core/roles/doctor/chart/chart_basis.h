// Decides from the rows of record_catalogue.h what a doctor may read of a patient now, and what that chart lacks
// (docs/protocol.md §17, "The reader's rows"). Commands, pages and FHIR all rest on chart_basis().
#pragma once

#include <set>

#include "core/clinical/merge/chart.h"
#include "core/roles/doctor/records/record_catalogue.h"
#include "core/roles/doctor/records/stopped_medicines.h"

namespace caduceus::roles::agent {

enum class FetchCost : std::uint8_t {
  none,
  look,  // The patient's history names the reader as somebody who looked, so the chart has to be open.
  use,
};
struct Supplier {
  FetchCost cost = FetchCost::none;
  RightKey right{};
  std::optional<GrantId> grant{};  // none: authorship

  friend auto operator<=>(const Supplier&, const Supplier&) = default;
};

struct ReadableRow {
  Row row{};  // with only the covers, copies and keywords that count now
  bool is_delivered = true;  // otherwise it has no number yet
  bool is_own = false;
  bool is_unconfirmed = false;  // it is lost or omitted
  bool lacks_correction = false;  // it is corrected, and no later version may be read
  Time as_of{};
  std::optional<Supplier> supplier{};  // the cheapest; an emergency is none, since its reads need an endorsement
  LoadOrder order{};  // the best that a right gives it
  bool is_hidden = false;  // its erasure is pending, so its copies are kept and not shown
  bool is_damaged = false;  // at its hospital
  bool is_unavailable = false;  // an emergency knows of it, and its hospital has not given it
  std::optional<RightId> fixed_grant{};  // the grant whose marks of outdated entries count, if it does not follow

  [[nodiscard]] clinical::RecordStatus status() const;
  // Returns its content as FHIR, unless it is a notice. The caller knows whether its bytes are here, and what they are.
  [[nodiscard]] clinical::Source source() const;
};

struct HospitalBasis {
  Time as_of{UINT64_MAX};  // of its oldest listing that has been complete
  bool is_behind = false;  // a listing has failed, is undecided, or is too old for a grant that follows
  bool is_granted = false;
  bool is_listed_in_emergency = false;
  bool lacks_grant = false;  // a consent names it, and that grant has not arrived
  std::uint16_t topics = 0;  // that are followed
  std::optional<Time> cutoff{};  // records after it are not included (docs/reference/chart.md)
  std::uint32_t unreadable = 0;
  std::optional<Identity> successor{};  // has its records since it closed, and does not serve its grants
  HoldGaps hold_gaps{};  // `has_unseen` only of grants that do not follow
  bool has_waiting_history = false;  // The patient has yet to say whether to share history that came after the consent.
  Time granted{};  // when its newest consent was given
  bool shares_nothing = false;  // all of its grants are empty

  [[nodiscard]] bool has_answered() const { return as_of != Time(UINT64_MAX); }
};

// Counts what further pages would add to a chart.
struct Waiting {
  std::uint64_t records = 0;
  std::uint64_t unlisted = 0;  // those of them that have no row yet
  bool is_urgent = false;  // The chart may lack an allergy, or show a medicine that has ended.
};

struct ChartBasis {
  std::vector<ReadableRow> records{};  // in the order in which they came
  std::map<Identity, HospitalBasis> hospitals{};
  std::map<Identity, Time> ended{};  // the hospitals whose records are missing since a consent ended, at that time or before
  bool lacks_gone = false;  // records that a right in force no longer covers
  bool lacks_team_grant = false;  // the care team has a grant that this agent has not got
  std::optional<Time> restored{};  // set while the hospital has not listed what the doctor wrote after their backup
  std::optional<TransactionHash> emergency{};  // the newest
  std::map<Bytes32, std::vector<std::uint16_t>> outdated_tags{};  // by H(policy), and those of all other rights under zeros
  std::uint64_t version = 0;  // of its last news
  std::map<Identity, RegisterNote> notes{};  // the newest of each hospital that has one
  std::set<Identity> suspended{};  // the hospitals that serve no grant, since a death is recorded or the patient is leaving
  Waiting waiting{};
  std::map<Identity, LostPeriods> lost_periods{};  // of the hospitals that the chart draws on
  std::map<Identity, HospitalCondition> conditions{};
  std::set<StoppedEntry> stopped{};
};

// `home` is the doctor's hospital. The caller checks the licence: check_may_read().
[[nodiscard]] ChartBasis chart_basis(const WriteSet& view, const Identity& home, const Identity& patient, Time now);

// Returns the entries of the chart's lines that a record outside the chart may have updated.
// REQUIRES: the chart's sources are the basis's records, in their order.
[[nodiscard]] std::vector<std::size_t> outdated_entries(const clinical::Chart& chart, const ChartBasis& basis);

}  // namespace caduceus::roles::agent
