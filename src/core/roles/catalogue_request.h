// Defines what is sealed in an AskCatalogue and its CatalogueReply (docs/protocol.md §17, "Catalogues").
//
//   reader     CatalogueRequester::begin(…, queries)        → AskCatalogue{sealed()}
//   hospital   open_catalogue_request(), verify(), then seal_catalogue_answer()
//   reader     open(reply.answer)                           → CatalogueAnswer
#pragma once

#include "core/base/refusal.h"
#include "core/clinical/select/rank.h"
#include "core/crypto/catalogue_grant.h"
#include "core/roles/emergency/emergency_right.h"
#include "core/roles/emergency/stop_tags.h"
#include "core/roles/letter.h"
#include "core/roles/people/patient_name.h"
#include "core/roles/people/patient_standing.h"
#include "core/roles/records/error_report.h"
#include "core/roles/records/hospital_condition.h"
#include "core/roles/records/lost_period.h"
#include "core/roles/records/record_hold.h"

namespace caduceus::roles {

using RightId = Bytes32;
[[nodiscard]] RightId grant_right_id(const Identity& patient, const Bytes32& policy);
// `htxu` is that of the reader's own unlock request.
[[nodiscard]] RightId emergency_right_id(const Identity& patient, const Bytes32& htxu);
[[nodiscard]] RightId author_right_id(const Identity& patient, const Identity& author);

struct GrantRight {
  GrantRequest request{};  // show_grant()
  std::optional<GrantTerms> terms{};  // of a catalogue grant

  static auto fields(auto& self, auto visit) { return visit(self.request, self.terms); }
};
struct AuthorRight {
  Identity patient{};

  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};
using ShownRight = std::variant<GrantRight, EmergencyRight, AuthorRight>;
[[nodiscard]] RightId right_id(const ShownRight& right, const Identity& reader);

// The default is the beginning.
struct CatalogueCursor {
  std::uint64_t change = 0;
  Bytes32 hash{};

  static auto fields(auto& self, auto visit) { return visit(self.change, self.hash); }
  friend bool operator==(const CatalogueCursor&, const CatalogueCursor&) = default;
};

struct CatalogueQuery {
  static constexpr std::size_t most_missing = 1024;

  RightId right{};
  CatalogueCursor cursor{};
  std::optional<ShownRight> shown{};
  List<TransactionHash, most_missing> missing{};  // that a catalogue from the beginning lacked
  std::uint16_t page_size = UINT16_MAX;  // the most items that the reader wants, without their earlier versions

  static auto fields(auto& self, auto visit) { return visit(self.right, self.cursor, self.shown, self.missing, self.page_size); }
};

// Limits the encoded queries of a request together, and likewise the results of an answer. Any one query fits.
constexpr std::size_t most_catalogue_bytes = 1'040'000;

struct CatalogueRequest {
  static constexpr std::size_t most_queries = 1024;
  static constexpr std::size_t most_shown = 32;  // grants and emergencies; authorship costs nothing to verify

  Identity hospital{};
  Time time{};
  SignedLicence licence{};
  G1 reply_key{};
  List<CatalogueQuery, most_queries> queries{};
  bool wants_stamps = false;
  Signature signature{};

  [[nodiscard]] const Identity& reader() const { return licence.licence.doctor; }
  // A reader asks for stop tags by a last query for a reserved right. Every hospital refuses that query, whether or not it has tags.
  [[nodiscard]] bool wants_stop_tags() const;
  static auto fields(auto& self, auto visit) {
    return visit(self.hospital, self.time, self.licence, self.reply_key, self.queries, self.wants_stamps, self.signature);
  }
  // Errors: too_long above most_shown; right_unknown if a shown right has another id, request_licence if it has another licence.
  [[nodiscard]] Checked<void> check() const;
};
// Returns how many of the first queries fit one request, together with the one that asks for stop tags.
[[nodiscard]] std::size_t queries_that_fit(std::span<const CatalogueQuery> queries);

// The first four have the numbers of RecordState.
enum class ItemState : std::uint8_t { current = 1, corrected, withdrawn, withdrawal, erased, gone };
constexpr bool is_known(ItemState state) { return state >= ItemState::current && state <= ItemState::gone; }
[[nodiscard]] constexpr ItemState item_state(RecordState state) { return static_cast<ItemState>(state); }

struct CatalogueItem {
  static constexpr std::size_t most_earlier = 1024, most_outdated = 50'000;
  // Among `outdated`, it says that only the record's deadline released it. No entry has this position, so earlier agents ignore it.
  static constexpr std::uint32_t released_by_deadline = UINT32_MAX - 1;

  RecordPlace place{};
  ItemState state = ItemState::current;
  std::optional<RecordTerms> terms{};  // unless it is gone
  List<TransactionHash, most_earlier> earlier{};  // its earlier versions, the newest first
  std::optional<TransactionHash> corrected_by{};  // the newest version, if that is covered
  // The rest describes a record that may be fetched.
  Text<0, 256> title{};
  Text<0, 128> media_type{};
  std::uint64_t size = 0;
  clinical::Rank rank = clinical::Rank::other;
  List<std::uint32_t, most_outdated> outdated{};  // clinical::Entry::position
  List<Text<1, 64>, 64> keywords{};  // in an emergency
  bool is_hidden = false;  // in any state: its erasure is pending
  bool is_damaged = false;  // the hospital cannot read it
  OpenReports reports{};
  HoldMark hold{};

  static auto fields(auto& self, auto visit) {
    return visit(self.place, self.state, self.terms, self.earlier, self.corrected_by, self.title, self.media_type, self.size, self.rank,
                 self.outdated, self.keywords, self.is_hidden, self.is_damaged, self.reports, self.hold);
  }
  // Errors: catalogue_page.
  [[nodiscard]] Checked<void> check() const;
  friend bool operator==(const CatalogueItem&, const CatalogueItem&) = default;
};

// Returns the tag of an entry that a record outside the catalogue may have ended. `policy` is H(policy).
[[nodiscard]] std::uint16_t outdated_tag(const Bytes32& policy, std::string_view handle);

// Names a right together with all that its catalogue says.
using CatalogueStamp = std::uint64_t;

// A page may be empty although more follow, if other queries have used up the answer.
struct CataloguePage {
  static constexpr std::size_t most_items = 4096, most_tags = 65'536;

  bool is_from_beginning = false;  // the query's cursor was the beginning, or is not in the hospital's chain
  List<CatalogueItem, most_items> items{};
  List<std::optional<SecretKey>, most_items> tokens{};  // τ_j beside each item; empty unless the reader unlocked the index
  CatalogueCursor cursor{};
  bool has_more = false;
  List<TransactionHash, CatalogueQuery::most_missing> lost{};  // among the query's missing ones; the others are gone
  List<std::uint16_t, most_tags> outdated_tags{};  // missing only from a page that is empty although more follow
  std::uint32_t unreadable = 0;  // records that are held back only because they cannot be parsed
  std::uint32_t waiting = 0;  // the records of later pages
  std::uint32_t urgent_waiting = 0;  // those of them with an urgent rank
  CatalogueStamp stamp = 0;  // on the last page
  // Only an emergency is told these two.
  std::optional<PatientName> registered{};
  std::uint16_t settled_names = 0;  // how many earlier names the hospital knows; 0 if records wait under one
  RegisterNote note{};  // for every right, unless an emergency is excluded here
  HoldGaps hold_gaps{};  // of a grant
  // These are not encoded with the page: they follow the answer, and only if the request wants them. A page without them changes none.
  std::optional<StopTags> stop_tags{};

  static auto fields(auto& self, auto visit) {
    return visit(self.is_from_beginning, self.items, self.tokens, self.cursor, self.has_more, self.lost, self.outdated_tags,
                 self.unreadable, self.waiting, self.urgent_waiting, self.stamp, self.registered, self.settled_names, self.note,
                 self.hold_gaps);
  }
  // Errors: catalogue_page.
  [[nodiscard]] Checked<void> check() const;
};
using CatalogueResult = std::variant<Refusal, CataloguePage>;

struct CatalogueAnswer {
  static constexpr std::size_t most_stamps = 65'536;

  Time time{};  // the hospital's
  List<CatalogueResult, CatalogueRequest::most_queries> results{};  // in the order of the queries
  // If they were wanted: those of the reader's rights in force, ascending. A right whose last page had none of them needs a query.
  List<CatalogueStamp, most_stamps> stamps{};
  HospitalCondition condition{};
  Tail<LostPeriods> lost_periods{};  // if there are any

  static auto fields(auto& self, auto visit) { return visit(self.time, self.results, self.stamps, self.condition, self.lost_periods); }
};

// Keeps the reader's side of one request, in memory only. Its secret goes with it (R14).
class CatalogueRequester {
 public:
  // Errors: too_short if nothing is asked; too_long unless all queries fit; those of CatalogueRequest::check().
  [[nodiscard]] static Checked<CatalogueRequester> begin(const G1& ppub, const SigningKey& reader, const SignedLicence& licence,
                                                         const Party& hospital, std::vector<CatalogueQuery> queries, Time now, Rng& rng,
                                                         bool wants_stamps = false, bool wants_stop_tags = false);

  [[nodiscard]] const CatalogueRequest& request() const { return request_; }
  [[nodiscard]] const SealedTo& sealed() const { return sealed_; }
  // Returns one result for each query that begin() was given. Errors: sealed_invalid, signature_…, catalogue_page, and those of decode().
  [[nodiscard]] Checked<CatalogueAnswer> open(const G1& ppub, const SealedTo& answer) const;

 private:
  CatalogueRequest request_;
  SealedTo sealed_;
  VerificationKey hospital_;
  SealingKey reply_;
};

// Errors: those of open_sealed() and decode().
[[nodiscard]] Checked<CatalogueRequest> open_catalogue_request(const SealingKey& hospital, const SealedTo& sealed);
// Verifies all but the queries. Errors: grant_not_for_us, signature_…, and those of check_standing().
[[nodiscard]] Checked<void> verify(const G1& ppub, const Identity& self, const CatalogueRequest& request, const HospitalView& view);
// Signs the answer together with H(request). REQUIRES: results and stamps have at most most_catalogue_bytes.
[[nodiscard]] SealedTo seal_catalogue_answer(const G1& ppub, const SigningKey& hospital, const CatalogueRequest& request,
                                             const CatalogueAnswer& answer, Rng& rng);

}  // namespace caduceus::roles
