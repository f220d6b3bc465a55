// Defines the messages inside an AskOrders, by which staff place, approve and cancel orders at their hospital's node
// (docs/protocol.md §4, "Orders").
#pragma once

#include "core/roles/front_desk.h"
#include "core/roles/number_request.h"
#include "core/roles/record_request.h"
#include "core/roles/staff_actor.h"

namespace caduceus::roles {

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
  bool may_wait = false;  // it takes effect at `due` without approval
  bool is_restored = false;  // it comes from a backup
  std::optional<Identity> namesake{};  // a linked patient whose results the number may take
  std::optional<PatientName> known_as{};  // when the order was made
  Bytes32 basis{};  // order_basis() at that time
  std::optional<std::uint64_t> notice{};  // the number of the patient's notice
  std::optional<RecordPlace> notice_place{};
  std::optional<Time> due{};  // when a re-admission works without approval, or an approved erasure becomes final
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

struct PlaceOrder {
  using Answer = OrderOutcome;

  StaffActor by;
  OrderedChange change;
  SecretKey code{};  // desk_code_key() of an InvitePatient

  static auto fields(auto& self, auto visit) { return visit(self.by, self.change, self.code); }
};

struct ApproveOrder {
  using Answer = OrderOutcome;

  StaffActor by;
  OrderId id = 0;
  bool has_seen_objection = false;

  static auto fields(auto& self, auto visit) { return visit(self.by, self.id, self.has_seen_objection); }
};

struct CancelOrder {
  using Answer = OrderOutcome;

  StaffActor by;
  OrderId id = 0;

  static auto fields(auto& self, auto visit) { return visit(self.by, self.id); }
};

// The answer says whom the invitation was for.
struct CancelInvitation {
  using Answer = Identity;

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

struct ListOrders {
  using Answer = OrderPage;

  std::optional<OrderList> list{};  // none: only the order `first`
  OrderId first = 0;

  static auto fields(auto& self, auto visit) { return visit(self.list, self.first); }
};

// From the maker or the approver of an approved EnrolOnPaper.
struct BeginPaperAttempt {
  using Answer = OrderOutcome;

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

struct FinishPaperOrder {
  using Answer = OrderOutcome;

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

struct ListPaperPatients {
  using Answer = PaperPage;

  std::optional<PaperState> state{};  // none: only the patient `first`
  std::optional<Identity> first{};

  static auto fields(auto& self, auto visit) { return visit(self.state, self.first); }
};

using OrderRequest = std::variant<PlaceOrder, ApproveOrder, CancelOrder, CancelInvitation, ListOrders, BeginPaperAttempt, FinishPaperOrder,
                                  ListPaperPatients>;

}  // namespace caduceus::roles
