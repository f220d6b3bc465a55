// Defines the requests that change who a patient is to the hospital: re-admission, leaving, death, and the orders that one clerk may not
// carry out alone (docs/protocol.md §4).
#pragma once

#include "core/roles/messages/emergency.h"
#include "core/roles/messages/patients.h"
#include "core/roles/people/directory.h"
#include "core/roles/people/staff_actor.h"

namespace caduceus::roles {

// Gives a patient's records to new keys, or lets the same name link again (§4). The front desk orders this for a patient who has lost the
// keys. A patient who still has them can order it as `before`, and so replaces keys that were stolen.
struct Readmit {
  Identity patient;
  Identity before;
  Text<1, 256> reason;
  Tail<Signature> signature{};  // of a patient's own order: by the keys of `before`, "replace-keys", over (hospital, patient, before)
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.before, self.reason, self.signature); }
};
[[nodiscard]] Signature sign_replacement(const G1& ppub, const SigningKey& before, const Identity& hospital, const Identity& patient,
                                         Rng& rng);
// Checks the signature of a patient's own order. Errors: Reject::caller_other if it has none, signature_….
[[nodiscard]] Checked<void> verify_replacement(const G1& ppub, const VerificationKey& before, const Identity& hospital,
                                               const Readmit& order);
// The reason of an order that the patient's own keys give. Its text is stored, so it cannot change.
constexpr std::string_view own_order = "She asked for it herself, by her keys. / 患者本人凭密钥申请。";

// Leaves a hospital or closes the account, or undoes that. The answer may show a later decision instead.
struct Leave {
  static constexpr std::string_view purpose = "leave";

  Identity patient{};
  Identity hospital{};
  LeaveChoice choice{};
  Signature signature{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.choice, self.signature); }
};

// Says whether these patients have left or died. Patients can only ask about themselves.
struct AskStandings {
  static constexpr std::size_t most = 96;

  List<Identity, most> patients{};

  static auto fields(auto& self, auto visit) { return visit(self.patients); }
};
using PatientStandings = List<PatientStanding, AskStandings::most>;

// These two are changes that only an order makes.
struct RecordDeath {
  Identity patient{};
  Text<0, 10> day{};  // as Death::day; empty withdraws the death

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.day); }
};
struct RemovePatient {
  Identity patient{};
  bool leaves = true;

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.leaves); }
};

// The first five members are those of KeepDeskCode.
struct InvitePatient {
  Identity newcomer;
  Identity patient;
  Text<0, 256> reason{};
  Time expires{};
  std::optional<Appointment> appointment{};
  std::optional<PatientName> name{};  // of a first invitation
  MedicalRecordNumbers numbers{};

  static auto fields(auto& self, auto visit) {
    return visit(self.newcomer, self.patient, self.reason, self.expires, self.appointment, self.name, self.numbers);
  }
};

// The approver's desk makes the invitation, so no token or licence exists before the approval.
struct InviteDoctor {
  Identity doctor;
  std::uint64_t days = 365;
  DoctorProfile profile{};
  std::optional<Profession> profession{};

  static auto fields(auto& self, auto visit) { return visit(self.doctor, self.days, self.profile, self.profession); }
};

// Gives a person's entry and records to keys that the desk makes and destroys. The node updates both identities at each attempt.
struct EnrolOnPaper {
  Identity patient;  // for a new person, a random one that is never registered, or that of a lost entry
  Text<1, 256> reason{};
  std::optional<PatientName> name{};  // of a new person
  MedicalRecordNumbers numbers{};
  std::optional<Identity> keys{};  // of the last attempt

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.reason, self.name, self.numbers, self.keys); }
};

using OrderedChange = std::variant<InvitePatient, NamePatient, BindNumber, UnbindNumber, SetRepresentative, InviteDoctor, ResetPinKey,
                                   EraseRecord, EnrolOnPaper, RecordDeath, RemovePatient>;

// Rises with the time at which the order was made, so a restored node gives none out twice.
using OrderId = std::uint64_t;

// An approved order waits for its code to be used, or for an erasure's seven days.
enum class OrderState : Byte { pending, approved, done, cancelled, expired, outdated };
constexpr bool is_known(OrderState state) { return state <= OrderState::outdated; }

struct Order {
  OrderId id = 0;
  StaffActor by;
  OrderedChange change;
  Identity subject;  // the patient or doctor
  Time made{}, expires{};
  OrderState state = OrderState::pending;
  bool needs_approval = true;  // an invitation that needs none is kept only to end with its account
  bool may_wait = false;  // unused, and set only in orders that release 0.4.0 has stored
  bool is_restored = false;  // it comes from a backup
  std::optional<Identity> namesake{};  // a linked patient whose results the number may take
  std::optional<PatientName> known_as{};  // when the order was made
  Bytes32 basis{};  // order_basis() at that time
  std::optional<std::uint64_t> notice{};  // the number of the patient's notice
  std::optional<RecordPlace> notice_place{};
  std::optional<Time> due{};  // when an approved erasure becomes final; it means nothing in other orders
  std::optional<Time> objected{};
  std::optional<StaffActor> decided_by{};

  static auto fields(auto& self, auto visit) {
    return visit(self.id, self.by, self.change, self.subject, self.made, self.expires, self.state, self.needs_approval, self.may_wait,
                 self.is_restored, self.namesake, self.known_as, self.basis, self.notice, self.notice_place, self.due, self.objected,
                 self.decided_by);
  }
  // Returns who gets the notice, and can object.
  [[nodiscard]] const Identity& told() const { return namesake ? *namesake : subject; }
  [[nodiscard]] bool is_open() const { return state <= OrderState::approved; }
  [[nodiscard]] bool may_be_approved_by(const StaffActor& actor) const {
    return actor.acts_alone() || (actor.role == StaffRole::clerk && actor.account != by.account);
  }
};

struct OrderOutcome {
  std::optional<Order> order{};  // none: the change needed no approval
  NumberChange numbers{};  // unless this is done, nothing has changed

  static auto fields(auto& self, auto visit) { return visit(self.order, self.numbers); }
};

// Makes a harmless change at once, and keeps any other as an order that waits for approval.
struct PlaceOrder {
  StaffActor by;
  OrderedChange change;
  SecretKey code{};  // desk_code_key() of an InvitePatient

  static auto fields(auto& self, auto visit) { return visit(self.by, self.change, self.code); }
};

// Approves another clerk's order.
struct ApproveOrder {
  StaffActor by;
  OrderId id = 0;
  bool has_seen_objection = false;

  static auto fields(auto& self, auto visit) { return visit(self.by, self.id, self.has_seen_objection); }
};

// Cancels an open order.
struct CancelOrder {
  StaffActor by;
  OrderId id = 0;

  static auto fields(auto& self, auto visit) { return visit(self.by, self.id); }
};

// Cancels an invitation, whoever made it. The answer says whom it was for.
struct CancelInvitation {
  StaffActor by;
  Identity newcomer;

  static auto fields(auto& self, auto visit) { return visit(self.by, self.newcomer); }
};

// Each order is in one of these lists. `codes` and `erasures` have the approved ones.
enum class OrderList : Byte { pending, codes, erasures, closed };
constexpr bool is_known(OrderList list) { return list <= OrderList::closed; }

struct OrderPage {
  static constexpr std::size_t most = 64;

  // With an erasure comes the record's title, which the order does not store.
  List<std::pair<Order, Text<0, 256>>, most> orders{};
  OrderId next = 0;  // 0 after the last page

  static auto fields(auto& self, auto visit) { return visit(self.orders, self.next); }
};

// Returns a page of one list of orders.
struct ListOrders {
  std::optional<OrderList> list{};  // none: only the order `first`
  OrderId first = 0;

  static auto fields(auto& self, auto visit) { return visit(self.list, self.first); }
};

struct CancelledErasure {
  TransactionHash htxm{};
  Time ordered{};
  Time cancelled{};

  static auto fields(auto& self, auto visit) { return visit(self.htxm, self.ordered, self.cancelled); }
};

// Lists the erasures that a restore has cancelled, and that nobody has ordered again.
struct ListCancelledErasures {
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.cursor); }
};

// Begins to carry out an approved enrolment on paper. Only its maker or its approver may.
struct BeginPaperAttempt {
  StaffActor by;
  OrderId id = 0;
  Identity keys{};
  SecretKey code{};  // desk_code_key() of their token
  Time expires{};

  static auto fields(auto& self, auto visit) { return visit(self.by, self.id, self.keys, self.code, self.expires); }
};

// A card is `unconfirmed` until a final block of MED names its keyslot. A restore has `lost` the whole entry.
enum class PaperState : Byte { needs_card, has_card, unconfirmed, lost };
constexpr bool is_known(PaperState state) { return state <= PaperState::lost; }

// Completes an enrolment on paper, or ends an attempt that has made no card.
struct FinishPaperOrder {
  StaffActor by;
  OrderId id = 0;
  Identity keys{};
  bool has_card = true;

  static auto fields(auto& self, auto visit) { return visit(self.by, self.id, self.keys, self.has_card); }
};

struct PaperPatient {
  Identity patient;
  Text<0, 256> known_as{};
  Text<0, 10> born{};
  PaperState state = PaperState::needs_card;
  Time since{};  // of an unconfirmed card or a lost enrolment
  bool has_exclusions = false;  // from the time with an app

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.known_as, self.born, self.state, self.since, self.has_exclusions);
  }
};

struct PaperPage {
  static constexpr std::size_t most = 64;

  List<PaperPatient, most> patients{};
  std::optional<Identity> next{};

  static auto fields(auto& self, auto visit) { return visit(self.patients, self.next); }
};

// Lists the patients who are enrolled on paper.
struct ListPaperPatients {
  std::optional<PaperState> state{};  // none: only the patient `first`
  std::optional<Identity> first{};

  static auto fields(auto& self, auto visit) { return visit(self.state, self.first); }
};

}  // namespace caduceus::roles
