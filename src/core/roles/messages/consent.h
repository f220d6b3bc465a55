// Defines the requests by which doctors read records, and patients control what they share: grants, catalogues, care teams and health
// links (docs/protocol.md §6, §17 and "Health links").
#pragma once

#include "core/crypto/catalogue_grant.h"
#include "core/roles/health_link.h"
#include "core/roles/messages/patients.h"
#include "core/roles/name_tags.h"

namespace caduceus::roles {

// Reads records under a grant or in an emergency. It holds an AccessRequest, encrypted to the hospital's key for the use "req". A long
// answer is streamed.
struct AskRecords {
  SealedTo request;
  static auto fields(auto& self, auto visit) { return visit(self.request); }
};
using WholeOrStreamed = std::variant<Answer, StreamedAnswer>;
constexpr std::string_view request_use = "req";

// Lists what the caller's rights cover (§17). It holds an encrypted CatalogueRequest (core/roles/catalogue_request.h).
struct AskCatalogue {
  SealedTo request;
  static auto fields(auto& self, auto visit) { return visit(self.request); }
};
struct CatalogueReply {
  SealedTo answer;
  static auto fields(auto& self, auto visit) { return visit(self.answer); }
};

// Reads records that the caller has written. It holds an encrypted AuthorRequest (core/roles/author_request.h).
struct AskAuthored {
  SealedTo request;
  static auto fields(auto& self, auto visit) { return visit(self.request); }
};

// Ends a grant at the hospital that stores its records.
struct RevokeGrant {
  Identity patient;
  Identity hospital;
  Bytes32 policy{};  // H(policy)
  Time time;
  Signature signature;  // the patient's, "revoke-grant", over the fields before it
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.policy, self.time, self.signature); }
};
[[nodiscard]] RevokeGrant sign_revocation(const G1& ppub, const SigningKey& patient, const Identity& hospital, const Bytes32& policy,
                                          Time now, Rng& rng);
// Errors: Reject::letter_parties, signature_….
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& patient, const RevokeGrant& revocation);

enum class HeldBackReason : std::uint8_t {
  labelled = 1,
  hidden_problem,
  excluded,
  withheld,  // has the number or the bytes of a record that the patient withheld
  updates_withheld,
  corrects_unshared,
  uploaded,
  unreadable,
  history,
};
constexpr bool is_known(HeldBackReason reason) { return reason >= HeldBackReason::labelled && reason <= HeldBackReason::history; }

struct HeldBackRecord {
  RecordPlace place{};
  HeldBackReason reason = HeldBackReason::labelled;

  static auto fields(auto& self, auto visit) { return visit(self.place, self.reason); }
  friend bool operator==(const HeldBackRecord&, const HeldBackRecord&) = default;
};
struct HeldBack {
  static constexpr std::size_t most = 131'072;

  std::optional<GrantTerms> terms{};  // if the question had none; check_terms() authenticates them
  List<HeldBackRecord, most> records{};  // ascending
  List<RecordPlace, most> added{};  // covered although not chosen, ascending

  static auto fields(auto& self, auto visit) { return visit(self.terms, self.records, self.added); }
};

// Says which records a catalogue grant holds back or adds, and has the hospital keep its terms. It is refused with right_unknown if
// neither side has them.
struct AskHeldBack {
  Policy policy{};
  std::optional<GrantTerms> terms{};

  static auto fields(auto& self, auto visit) { return visit(self.policy, self.terms); }
};

// Replaces the tags of the names that this hospital holds back from one reader, or from emergencies. A list with a lower number than the
// stored one changes nothing. More than most_name_lists are refused with too_long.
struct SetHiddenNames {
  std::optional<Identity> reader{};  // the doctor, or the care team's hospital; none: emergencies
  std::uint32_t number = 0;  // from 1 on
  TaggedNames names{};

  static auto fields(auto& self, auto visit) { return visit(self.reader, self.number, self.names); }
};

// Gives the hospital the key with which it makes the caller's stop tags (core/roles/emergency/stop_tags.h).
struct SetStopKey {
  Wiped<Bytes32> key{};  // K_S
  bool is_everywhere = false;  // all linked hospitals have acknowledged it; a later request cannot take that back

  static auto fields(auto& self, auto visit) { return visit(self.key, self.is_everywhere); }
};

constexpr std::size_t most_team_grants = 256;  // of one patient at the team's hospital
using PolicyHashes = List<Bytes32, most_team_grants>;

// Leaves a grant with the hospital of a care team, or revokes some. The answer names the patient's grants that it holds afterwards.
struct KeepTeamGrant {
  std::optional<SealedTo> grant{};
  PolicyHashes revoked{};

  static auto fields(auto& self, auto visit) { return visit(self.grant, self.revoked); }
};

struct TeamGrants {
  std::optional<Card> card{};  // if the patient has a team grant here
  List<SealedTo, most_team_grants> grants{};
  bool is_all = true;
  Tail<PolicyHashes> revoked{};  // among those that the reader knows

  static auto fields(auto& self, auto visit) { return visit(self.card, self.grants, self.is_all, self.revoked); }
};

// Returns one patient's grants to this hospital's care team that are not among `known`, if the caller's licence is this hospital's.
struct AskTeamGrants {
  SignedLicence licence{};
  Identity patient{};
  PolicyHashes known{};

  static auto fields(auto& self, auto visit) { return visit(self.licence, self.patient, self.known); }
};

struct TeamPatient {
  Identity patient{};
  Text<0, 256> name{};  // in the hospital's register, or else as the wallet stated it
  Text<0, 10> born{};
  Time until{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.name, self.born, self.until); }
};
struct TeamPatients {
  static constexpr std::size_t most = 4096;

  List<TeamPatient, most> patients{};
  bool is_all = true;

  static auto fields(auto& self, auto visit) { return visit(self.patients, self.is_all); }
};

// Lists the patients whose grant to this hospital's care team is in force, if the caller's licence is this hospital's. It gives no key.
struct AskTeamPatients {
  SignedLicence licence{};
  std::optional<Identity> after{};

  static auto fields(auto& self, auto visit) { return visit(self.licence, self.after); }
};

// Finds the member who has a record number, with the checks of name and birth date that feeds get, and logs the search.
struct SearchByNumber {
  StatedPerson person{};
  bool is_any_system = false;  // the numbers name no system, and are tried in each declared one
  static auto fields(auto& self, auto visit) { return visit(self.person, self.is_any_system); }
};
struct NumberSearchResult {
  std::optional<NumberMatch> match{};  // none: the doctor has reached the hourly limit
  static auto fields(auto& self, auto visit) { return visit(self.match); }
};

// Returns those patients of the care team who have a record number, in any declared system. It reveals nobody else, so it is not logged.
struct AskTeamHolders {
  Text<1, 256> number{};
  static auto fields(auto& self, auto visit) { return visit(self.number); }
};
using TeamHolders = List<Identity, 16>;  // one for each system

// Returns the marks for a read request at `ts3` to a colleague to whom an emergency was handed, in the order of the records.
struct AskMarks {
  SignedLicence licence{};
  Identity patient{};
  Bytes32 htxu{};  // of the colleague's unlock request
  RecordPlaces records{};
  Time ts3{};

  static auto fields(auto& self, auto visit) { return visit(self.licence, self.patient, self.htxu, self.records, self.ts3); }
};
using ReadMarks = List<Bytes32, most_records_at_once, 1>;

// Returns the signed statuses of those of these records that the hospital has given to the caller.
struct AskStatuses {
  Identity patient;
  List<TransactionHash, most_records_at_once, 1> records;
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.records); }
};

// Says which of the caller's grants are revoked, and which records are erased. It uses no grant, and is not logged.
struct AskEnded {
  static constexpr std::size_t most = 256;

  // Each is a patient with H(policy), or with zeros to ask about erased records alone.
  List<std::pair<Identity, Bytes32>, most, 1> rights;

  static auto fields(auto& self, auto visit) { return visit(self.rights); }
};
struct EndedRights {
  static constexpr std::size_t most_erased = 65'536;

  List<Bytes32, AskEnded::most> revoked;  // H(policy)
  List<Bytes32, most_erased> erased;  // htxM's of those patients' records that the doctor has read or written

  static auto fields(auto& self, auto visit) { return visit(self.revoked, self.erased); }
};

// Uploads a part of the encrypted file of a health link. Parts come in order, and may be repeated. The last one opens the link.
struct PutLink {
  static constexpr std::size_t part_bytes = 384U << 10U;

  LinkHandle handle{};
  Bytes32 proof{};
  Time expires{};
  std::uint32_t size = 0, offset = 0;
  Blob<1, part_bytes> part{};

  static auto fields(auto& self, auto visit) { return visit(self.handle, self.proof, self.expires, self.size, self.offset, self.part); }
};

// Revokes some of the caller's health links, and lists all. The answer waits until the revocations would outlast a restore.
struct ListLinks {
  List<LinkHandle, most_listed_links> revoke{};

  static auto fields(auto& self, auto visit) { return visit(self.revoke); }
};

// Checks the passcode that a recipient has given the public gateway, and counts the attempt.
struct OpenLink {
  LinkHandle handle{};
  std::optional<Bytes32> proof{};  // A request without a passcode uses no attempt.
  Text<1, LinkUse::longest_recipient> recipient{};

  static auto fields(auto& self, auto visit) { return visit(self.handle, self.proof, self.recipient); }
};
struct LinkVerdict {
  bool is_accepted = false;
  std::uint8_t attempts_left = 0;
  bool has_newer_records = false;  // at this hospital; only with the right passcode

  static auto fields(auto& self, auto visit) { return visit(self.is_accepted, self.attempts_left, self.has_newer_records); }
};

// Returns a link's encrypted file to the public gateway, after an accepted OpenLink.
struct FetchLink {
  LinkHandle handle{};

  static auto fields(auto& self, auto visit) { return visit(self.handle); }
};
struct LinkFile {
  bool is_whole = false;
  Blob<0, longest_link_file> sealed{};

  static auto fields(auto& self, auto visit) { return visit(self.is_whole, self.sealed); }
};

}  // namespace caduceus::roles
