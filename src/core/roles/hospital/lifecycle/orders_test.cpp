// Tests what one clerk can do alone, by one step or several, and how orders end.
#include "core/roles/hospital/lifecycle/orders.h"

#include <gtest/gtest.h>

#include "core/clinical/text/dates.h"
#include "core/roles/hospital/lifecycle/desk_code_use.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/order_texts.h"
#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/mail/notifications.h"
#include "core/roles/hospital/members/hospital_enrolment.h"
#include "core/roles/hospital/patients/invitations.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "test/counting_tables.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct OrdersTest : testing::Test, HospitalTables {
  OrdersTest() {
    deliver(1);
    view.put(identifier_systems, Byte{0}, IdentifierSystems{{{"urn:example:mrn"}}});
    prepare_number_table(view, rng);
    EXPECT_TRUE(name_patient(view, {ann, anns_name}, now));
    EXPECT_TRUE(bind_number(view, ann, mrn("A"), now));
  }

  static MedicalRecordNumber mrn(const std::string& value) { return {{"urn:example:mrn"}, {value}}; }
  static StaffActor clerk(const std::string& login) { return {{login}, StaffRole::clerk, StaffChannel::portal}; }
  Identity somebody() { return {Role::patient, {to_hex(rng.bytes<10>())}, 1}; }
  InvitePatient again(const Identity& meant) { return {somebody(), meant, {"passport"}, context.now + order_life}; }
  InvitePatient first(const PatientName& person, const std::string& number = "") {
    const Identity newcomer = somebody();
    InvitePatient made{newcomer, newcomer, {}, context.now + order_life, {}, person};
    if (!number.empty()) made.numbers.items.push_back(mrn(number));
    return made;
  }
  // Returns 0 if the change was made at once.
  OrderId place(const StaffActor& by, const OrderedChange& change) {
    OrderOutcome outcome = must(place_order(view, context, {by, change, SecretKey(rng.bytes<32>())}));
    EXPECT_TRUE(outcome.numbers);
    if (!outcome.order) return 0;
    if (needs_notice(view, *outcome.order)) {
      give_order_notice(view, context, *outcome.order, {rng.bytes<32>(), rng.bytes<32>(), 100});
      EXPECT_EQ(view.get(announced_notices, *outcome.order->notice), NotificationKind::order);
      view.erase(notices, *outcome.order->notice);
    }
    return outcome.order->id;
  }
  bool waits(const OrderedChange& change) { return place(colin, change) != 0; }
  Checked<void> approve(const StaffActor& by, OrderId id, bool has_seen_objection = false) {
    TRY_VOID(approve_order(view, context, {by, id, has_seen_objection}));
    return {};
  }
  Order shown(OrderId id) { return list_orders(view, context, {std::nullopt, id}).orders.items.at(0).first; }
  Checked<void> usable(const InvitePatient& code) {
    settle_orders_of(view, context, code.newcomer);
    TRY_VOID(check_desk_code(view, desk_code_of_newcomer(view, code.newcomer).value(), code.newcomer, {}, context.now));
    return {};
  }
  void pass(std::uint64_t time) { context.now = context.now + time; }
  [[nodiscard]] EraseRecord erasure() const { return {view.get(records_by_place, {ann, RecordPlace{1, 1}}).value(), {"court order"}}; }

  // Returns the records whose erasure a restore of these tables lists, after it has read the endings that `view` has queued.
  std::vector<TransactionHash> listed_after_restore(WriteSet& restored) {
    const EndingsJournal journal(ppub, hospital.signing, SecretKey(Bytes32{1}));
    cancel_restored_orders(restored, context.now);
    const sup::AppendEndings word = journal.next_entries(view, rng).value();
    for (const sup::EncryptedEnding& entry : word.entries.items) journal.take(restored, entry, context.now);
    return listed_in(restored);
  }
  std::vector<TransactionHash> listed_in(WriteSet& step) const {
    const auto page = list_cancelled_erasures(step, {}, context.now);
    std::vector<TransactionHash> found;
    std::ranges::transform(page.rows.items, std::back_inserter(found), &CancelledErasure::htxm);
    return found;
  }

  WriteSet view{tables};
  std::string removed = "nobody";
  OrderContext context{hospital.signing.identity, now, [this](const StaffActor& one) { return one.account.value != removed; },
                       [](const Identity& /*who*/) { return false; }};
  const StaffActor colin = clerk("colin"), mei = clerk("mei");
  const Identity ann = patient.signing.identity, locum{Role::doctor, {"locum"}, 1};
  const PatientName anns_name{{"Ann Lee"}, {"1900-03-02"}}, toms_name{{"Tom Roe"}, {"1901-07-08"}};
  const PatientName infant{{"Kit Poe"}, {clinical::day_at(static_cast<clinical::Seconds>(now.value() / 1000))}};
  const Appointment parent{{{"Mary Poe"}, Relationship::parent}, day_of_majority(infant.born.value, 18), true};
};

TEST_F(OrdersTest, OnlyAnotherClerkOrTheOperatorApproves) {
  const InvitePatient code = again(ann);
  const OrderId id = place(colin, code);
  EXPECT_EQ(place(colin, code), id);
  StaffActor recreated = colin;
  recreated.account_id = 7;
  EXPECT_EQ(approve(colin, id), reject(Reject::order_own));
  EXPECT_EQ(approve(recreated, id), reject(Reject::order_own));
  EXPECT_EQ(approve({{"olga"}, StaffRole::privacy_officer}, id), reject(Reject::caller_other));
  EXPECT_EQ(usable(code), reject(Reject::order_pending));
  EXPECT_TRUE(approve({}, id));
  EXPECT_TRUE(usable(code));
}

TEST_F(OrdersTest, AnAccountsCodeIsRefusedWithoutItsOrder) {
  const InvitePatient code = again(ann);
  const OrderId id = place(colin, code);
  view.erase(Table<std::pair<Identity, OrderId>, Byte>{hospital_table::orders_by_person}, {code.newcomer, id});
  EXPECT_EQ(usable(code), reject(Reject::token_expired));
  const InvitePatient own = again(ann);
  EXPECT_TRUE(keep_desk_code(view, context.hospital, {SecretKey(rng.bytes<32>()), own.newcomer, ann, own.reason, own.expires}, now));
  EXPECT_TRUE(usable(own)) << "the command line's codes have no order";
}

TEST_F(OrdersTest, NoCodeWorksByWaiting) {
  const InvitePatient code = again(ann);
  const OrderId id = place(colin, code);
  EXPECT_FALSE(shown(id).due);
  pass(order_life - 1);
  EXPECT_EQ(usable(code), reject(Reject::order_pending));
  pass(1);
  EXPECT_EQ(usable(code), reject(Reject::token_expired));
  EXPECT_EQ(shown(id).state, OrderState::expired);
}

TEST_F(OrdersTest, AWaitThatAnEarlierReleaseBeganGivesNothing) {
  const InvitePatient code = again(ann);
  Order order = shown(place(colin, code));
  order.may_wait = true;
  order.due = now + 1;
  view.put(Table<OrderId, Order>{hospital_table::orders}, order.id, order);
  pass(order_life - 1);
  EXPECT_EQ(usable(code), reject(Reject::order_pending));
  EXPECT_TRUE(approve(mei, order.id));
  EXPECT_TRUE(usable(code));
}

TEST_F(OrdersTest, TheApproverMustSeeAnObjectionAlsoToAnEarlierOrder) {
  const InvitePatient code = again(ann), next = again(ann);
  const OrderId id = place(colin, code);
  EXPECT_EQ(object_to_order(view, somebody(), id, now), reject(Reject::order_unknown));
  EXPECT_TRUE(object_to_order(view, ann, id, now));
  pass(1000);
  EXPECT_EQ(usable(code), reject(Reject::order_pending));
  const OrderId repeated = place(colin, next);
  EXPECT_EQ(usable(next), reject(Reject::order_pending));
  EXPECT_EQ(approve(mei, repeated), reject(Reject::order_objected));
  EXPECT_TRUE(shown(repeated).objected == now && object_to_order(view, ann, repeated, context.now));
  EXPECT_EQ(shown(repeated).objected, context.now);
  EXPECT_TRUE(approve(mei, repeated, true));
  EXPECT_TRUE(usable(next));
  spend_desk_code(view, context.hospital, desk_code_of_newcomer(view, next.newcomer).value(), next.newcomer, context.now);
  EXPECT_EQ(shown(repeated).state, OrderState::done);
  pass_entry_on(view, ann, next.newcomer, true, context.now);
  EXPECT_FALSE(shown(place(colin, again(next.newcomer))).objected) << "the old phone does not speak for the new one";
}

TEST_F(OrdersTest, AReadmissionsRepresentativeIsRecordedOnlyByTheApproval) {
  InvitePatient with_carer = again(ann);
  with_carer.appointment = parent;
  const OrderId id = place(colin, with_carer);
  EXPECT_FALSE(view.get(representations, with_carer.newcomer));
  EXPECT_TRUE(approve(mei, id));
  EXPECT_TRUE(view.get(representations, with_carer.newcomer));
}

TEST_F(OrdersTest, ANumberMovesOnlyByTwoApprovals) {
  const InvitePatient tom = first(toms_name, "T");
  EXPECT_FALSE(waits(tom) || waits(BindNumber{ann, mrn("B")}));
  const OrderId removal = place(colin, UnbindNumber{ann, mrn("A")});
  EXPECT_TRUE(NumberTable(view).held_by(ann).has(mrn("A")));
  EXPECT_TRUE(approve(mei, removal));
  EXPECT_TRUE(waits(first(infant, "A")));
  const OrderId binding = place(colin, BindNumber{tom.patient, mrn("A")});
  EXPECT_TRUE(NumberTable(view).holders_of({{mrn("A")}}).empty());
  EXPECT_TRUE(approve(mei, binding));
  EXPECT_TRUE(NumberTable(view).held_by(tom.patient).has(mrn("A")));
}

TEST_F(OrdersTest, ANumberForANamesakeWaitsInEverySequence) {
  const InvitePatient plain = first(anns_name), numbered = first(toms_name, "T");
  EXPECT_FALSE(waits(plain) || waits(numbered));
  for (const auto& change :
       std::array<OrderedChange, 3>{first(anns_name, "N"), BindNumber{plain.patient, mrn("N")}, NamePatient{numbered.patient, anns_name}}) {
    const Order order = shown(place(colin, change));
    EXPECT_TRUE(order.notice && order.told() == ann);
    EXPECT_EQ(order_notice(view, order).find("urn:example"), std::string::npos);
  }
  EXPECT_TRUE(waits(first({anns_name.known_as, {}}, "N")));
}

TEST_F(OrdersTest, NewKeysDoNotEvadeTheRuleForNamesakes) {
  const InvitePatient tom = first(toms_name);
  place(colin, tom);
  view.put(replaced_patients, ann, somebody());
  EXPECT_TRUE(waits(first(anns_name, "N")));
  pass_entry_on(view, ann, tom.patient, true, now);
  EXPECT_EQ(view.get(names_of_patients, tom.patient), anns_name);
}

TEST_F(OrdersTest, AReadmissionsNewNumberNeedsApprovalAndGoesToNobodyElse) {
  InvitePatient code = again(ann);
  code.numbers.items.push_back(mrn("N"));
  const OrderId id = place(colin, code);
  EXPECT_TRUE(NumberTable(view).holders_of(code.numbers).empty());
  EXPECT_EQ(usable(code), reject(Reject::order_pending));
  EXPECT_TRUE(approve(mei, id));
  EXPECT_TRUE(NumberTable(view).holders_of(code.numbers).contains(code.newcomer));
  const InvitePatient tom = first(toms_name);
  place(colin, tom);
  spend_desk_code(view, context.hospital, desk_code_of_newcomer(view, tom.newcomer).value(), code.newcomer, context.now);
  EXPECT_TRUE(NumberTable(view).holders_of(code.numbers).empty());
}

TEST_F(OrdersTest, AMemberWithoutABirthDateIsANamesakeByNameAlone) {
  ASSERT_TRUE(name_patient(view, {ann, {anns_name.known_as, {}}}, now));
  EXPECT_EQ(shown(place(colin, first({{"LEE Ann Mary"}, anns_name.born}, "N"))).told(), ann);
  EXPECT_FALSE(waits(first({{"Ann Poe"}, anns_name.born}, "P")));
  // These ids are shorter, so they fill the first page.
  for (int i = 0; i < 1100; ++i) set_registered_name(view, {Role::patient, {std::to_string(i)}, 1}, PatientName{{"X"}, {}});
  while (!build_search_index(view, rng)) {
  }
  EXPECT_EQ(shown(place(colin, first(anns_name, "N"))).told(), ann);
}

TEST_F(OrdersTest, NearNamesakesAreListedWithOrWithoutABirthDate) {
  for (const PatientName& person :
       {PatientName{{"Rosa Lindqvist"}, {"1908-01-31"}}, PatientName{{"Walter Grün"}, {"1902-02-02"}}, PatientName{{"Mina Torres"}, {}}})
    place(colin, first(person));
  while (!build_search_index(view, rng)) {
  }
  const auto found = [&](const std::string& name, const std::string& born) {
    const auto page = must(handle({view, context.hospital, context.hospital, now, rng}, ListNamesakes{{{name}, {born}}}));
    std::string names;
    for (const NamePatient& one : page.rows.items) names += one.name.known_as.value;
    return names;
  };
  EXPECT_EQ(found("Rosa Lindquist", "1908-01-31"), "Rosa Lindqvist");
  EXPECT_EQ(found("Walter Gruen", "1902-02-02"), "Walter Grün");
  EXPECT_EQ(found("LINDQVIST, Rosa", ""), "Rosa Lindqvist");
  EXPECT_EQ(found("Mina Torres", "1905-05-05"), "Mina Torres");
  EXPECT_EQ(found("Mina Torres", ""), "Mina Torres");
  EXPECT_EQ(found("Rosa Lindqvist", "1908-01-30"), "");
  EXPECT_EQ(found("Greta Lindqvist", "1908-01-31"), "") << "a twin";
  EXPECT_EQ(found("Mina Berg", "1905-05-05"), "");
}

TEST_F(OrdersTest, ANumberKeepsTheWordOrderUnderWhichItWasChecked) {
  const PatientName variant{{"Ann Quux"}, anns_name.born}, reversed{{"Quux Ann"}, anns_name.born};
  const InvitePatient wallet = first(variant), next = first(variant), numbered = first(reversed, "N");
  EXPECT_FALSE(waits(wallet) || waits(next) || waits(numbered));
  spend_desk_code(view, context.hospital, desk_code_of_newcomer(view, numbered.newcomer).value(), wallet.patient, now);
  EXPECT_EQ(view.get(names_of_patients, wallet.patient), reversed);
  pass_entry_on(view, wallet.patient, next.patient, false, now);
  EXPECT_EQ(view.get(names_of_patients, next.patient), reversed);
}

TEST_F(OrdersTest, APendingCodeDoesNotOutlastItsOrder) {
  const InvitePatient pending = again(ann), other = first(anns_name);
  const OrderId id = place(colin, pending);
  place(colin, other);
  const Bytes32 locator = desk_code_locator(desk_code_of_newcomer(view, pending.newcomer).value().key);
  spend_desk_code(view, context.hospital, desk_code_of_newcomer(view, other.newcomer).value(), pending.newcomer, now);
  EXPECT_EQ(shown(id).state, OrderState::cancelled);
  EXPECT_FALSE(check_desk_code(view, view.get(desk_codes, locator).value(), pending.newcomer, {}, now));
}

TEST_F(OrdersTest, ACancelledInvitationLeavesNobody) {
  InvitePatient child = first(infant, "K");
  child.appointment = parent;
  const InvitePatient tom = first(toms_name), repeated = again(tom.patient), returning = again(ann), journalled = first(toms_name);
  for (const InvitePatient& one : {child, tom, repeated, returning, journalled}) place(colin, one);
  for (const InvitePatient& one : {child, tom, returning}) EXPECT_TRUE(cancel_invitation(view, context, {colin, one.newcomer}));
  EXPECT_FALSE(is_in_register(view, child.patient));
  EXPECT_TRUE(view.get(representations, child.patient)) << "a parent who has enrolled must not pass for the child";
  EXPECT_EQ(view.get(names_of_patients, ann), anns_name);
  EXPECT_EQ(view.get(names_of_patients, tom.patient), toms_name) << "the newer code still works";
  EXPECT_TRUE(cancel_invitation(view, context, {colin, repeated.newcomer}));
  EXPECT_FALSE(is_in_register(view, tom.patient));
  apply_cancellation(view, {journalled.newcomer, now});
  EXPECT_FALSE(is_in_register(view, journalled.patient));
}

TEST_F(OrdersTest, AColleaguesInvitationKeepsItsNumber) {
  const InvitePatient own = first(infant, "K"), tom = first(toms_name, "T");
  EXPECT_FALSE(waits(own) || waits(again(own.patient)) || waits(UnbindNumber{own.patient}));
  EXPECT_EQ(place(mei, tom), 0U);
  EXPECT_TRUE(cancel_invitation(view, context, {colin, tom.newcomer}));
  EXPECT_EQ(usable(tom), reject(Reject::token_expired));
  EXPECT_EQ(view.get(names_of_patients, tom.patient), toms_name) << "feeds check the number against it";
  EXPECT_TRUE(waits(first(toms_name, "T")));
  EXPECT_TRUE(waits(again(tom.patient)));
  EXPECT_TRUE(waits(UnbindNumber{tom.patient}));
  EXPECT_TRUE(waits(NamePatient{tom.patient, infant}));
}

TEST_F(OrdersTest, OnlyAChildsFirstRepresentativeNeedsNoApproval) {
  InvitePatient child = first(infant);
  child.appointment = parent;
  EXPECT_FALSE(waits(child));
  EXPECT_TRUE(waits(NamePatient{child.patient, toms_name}));
  EXPECT_TRUE(waits(SetRepresentative{ann, parent}));
  EXPECT_TRUE(approve(mei, place(colin, NamePatient{ann, infant})));
  EXPECT_TRUE(waits(SetRepresentative{ann, Appointment{parent.who, now + 1000, true}}));
  EXPECT_FALSE(waits(SetRepresentative{ann, parent}));
  EXPECT_TRUE(waits(SetRepresentative{ann}) && waits(SetRepresentative{ann, {}, true}));
  EXPECT_FALSE(has_representation_ended(view, ann, now + 1000));
}

TEST_F(OrdersTest, OrdersDoNotCombine) {
  const InvitePatient code = again(ann);
  const OrderId readmission = place(colin, code), removal = place(colin, UnbindNumber{ann});
  EXPECT_FALSE(waits(BindNumber{ann, mrn("B")}));
  EXPECT_EQ(approve(mei, removal), reject(Reject::order_closed));
  EXPECT_TRUE(approve(mei, place(colin, NamePatient{ann, toms_name})));
  EXPECT_EQ(usable(code), reject(Reject::token_expired));
  EXPECT_EQ(shown(readmission).state, OrderState::outdated);
}

TEST_F(OrdersTest, ALinkNoticesThatTheAccountWasRemovedAfterTheCodesUse) {
  const InvitePatient code = again(ann);
  const Identity user = somebody();
  EXPECT_TRUE(approve(mei, place(colin, code)));
  put_readmission(view, ann, {user, {"passport"}, now + order_life, {}});
  spend_desk_code(view, context.hospital, desk_code_of_newcomer(view, code.newcomer).value(), user, now);
  settle_orders_of(view, context, user);
  EXPECT_TRUE(view.get(readmissions, ann));
  removed = "colin";
  settle_orders_of(view, context, user);
  EXPECT_FALSE(view.get(readmissions, ann));
}

TEST_F(OrdersTest, RemovingAnAccountEndsItsOrdersAndCodes) {
  const InvitePatient tom = first(toms_name), spent = again(ann);
  place(colin, tom);
  const std::array ids{place(colin, spent), place(colin, InviteDoctor{locum}), place(colin, erasure())};
  for (const OrderId id : ids) EXPECT_TRUE(approve(mei, id));
  put_readmission(view, ann, {spent.newcomer, {"passport"}, now + order_life, {}});
  spend_desk_code(view, context.hospital, desk_code_of_newcomer(view, spent.newcomer).value(), spent.newcomer, now);
  removed = "colin";
  EXPECT_EQ(usable(tom), reject(Reject::token_expired));
  for (const OrderId id : ids) EXPECT_EQ(shown(id).state, OrderState::cancelled);
  EXPECT_FALSE(view.get(readmissions, ann) || is_hidden(view, erasure().htxm));
  EXPECT_TRUE(is_uninvited(view, locum));
  note_invited_again(view, locum);
  apply_cancellation(view, {locum, now});
  EXPECT_TRUE(!is_uninvited(view, locum) && was_cancelled_since(view, locum, now));
}

TEST_F(OrdersTest, AnErasureNeedsApprovalAndSevenDays) {
  const EraseRecord change = erasure();
  const OrderId unapproved = place(colin, change);
  EXPECT_TRUE(is_hidden(view, change.htxm));
  pass(order_life);
  EXPECT_TRUE(due_erasures(view, context).empty());
  EXPECT_EQ(shown(unapproved).state, OrderState::expired);
  const OrderId id = place(colin, change);
  EXPECT_TRUE(approve(mei, id));
  pass(order_life - 1);
  EXPECT_TRUE(due_erasures(view, context).empty());
  pass(1);
  EXPECT_EQ(due_erasures(view, context).at(0).htxm, change.htxm);
  EXPECT_FALSE(cancel_order(view, context, {mei, id}));
}

TEST_F(OrdersTest, TheOperatorsErasureNeedsNoApprovalAndCanBeUndone) {
  const EraseRecord change = erasure();
  const Order undone = shown(place({}, change));
  EXPECT_TRUE(undone.state == OrderState::approved && is_hidden(view, change.htxm));
  EXPECT_TRUE(order_notice(view, undone).starts_with("The hospital's operator has requested"));
  pass(order_life - 1);
  EXPECT_TRUE(due_erasures(view, context).empty());
  EXPECT_TRUE(cancel_order(view, context, {colin, undone.id}));
  EXPECT_FALSE(is_hidden(view, change.htxm));
  place({}, change);
  pass(order_life);
  EXPECT_EQ(due_erasures(view, context).at(0).htxm, change.htxm);
}

TEST_F(OrdersTest, AnErasureOutlastsOtherOrdersAndNewKeys) {
  const EraseRecord change = erasure();
  const OrderId id = place(colin, change);
  EXPECT_TRUE(approve(mei, place(colin, NamePatient{ann, toms_name})));
  EXPECT_TRUE(approve(mei, place(colin, SetRepresentative{ann, parent})));
  record_move(view, {ann, somebody()}, now);
  EXPECT_EQ(shown(id).state, OrderState::pending);
  EXPECT_TRUE(is_hidden(view, change.htxm));
  EXPECT_TRUE(approve(mei, id));
  pass(order_life);
  EXPECT_EQ(due_erasures(view, context).at(0).htxm, change.htxm);
}

TEST_F(OrdersTest, AnObjectionTakesAnErasuresApprovalAway) {
  const OrderId id = place({{"old"}, StaffRole::unassigned}, erasure());
  EXPECT_EQ(shown(id).state, OrderState::approved);
  const Identity renewed = somebody();
  record_move(view, {ann, renewed}, now);
  EXPECT_EQ(open_orders_of(view, renewed).at(0).id, id);
  EXPECT_TRUE(object_to_order(view, renewed, id, now));
  pass(order_life);
  EXPECT_TRUE(due_erasures(view, context).empty());
}

TEST_F(OrdersTest, ARestoreRevivesNothing) {
  const InvitePatient code = again(ann), tom = first(toms_name, "T");
  place(colin, code);
  place(colin, tom);
  EXPECT_TRUE(approve(mei, place(colin, erasure())));
  cancel_restored_orders(view, now);
  EXPECT_EQ(usable(code), reject(Reject::token_expired));
  EXPECT_FALSE(is_hidden(view, erasure().htxm));
  EXPECT_TRUE(usable(tom));
  EXPECT_FALSE(check_desk_code(view, desk_code_of_newcomer(view, tom.newcomer).value(), somebody(), {}, context.now));
  EXPECT_TRUE(waits(again(tom.patient)));
}

TEST_F(OrdersTest, ARestoreListsAnErasureThatItCancelsUntilItIsOrderedAgain) {
  const EraseRecord change = erasure();
  for (const StaffActor& by : {colin, StaffActor{}}) {
    place(by, change);
    EXPECT_TRUE(listed_in(view).empty());
    const std::uint64_t queued = position_in_journal(view).queued;
    cancel_restored_orders(view, context.now);
    EXPECT_EQ(position_in_journal(view).queued, queued) << "a second restore would take it for an undo";
    pass(closed_order_stay - 1);
    EXPECT_EQ(listed_in(view), std::vector{change.htxm});
  }
  pass(1);
  EXPECT_TRUE(listed_in(view).empty());
}

TEST_F(OrdersTest, ARestoreListsAnErasureFromTheJournalUnlessItWasUndoneOrCarriedOut) {
  const EraseRecord change = erasure();
  MemoryTables before_order;
  before_order.apply(view);
  const OrderId id = place({}, change);
  MemoryTables with_order;
  with_order.apply(view);
  const auto expect_listed = [&](const std::vector<TransactionHash>& records) {
    for (const MemoryTables* const backup : {&before_order, &with_order}) {
      WriteSet restored(*backup);
      EXPECT_EQ(listed_after_restore(restored), records);
    }
  };
  expect_listed({change.htxm});
  EXPECT_TRUE(cancel_order(view, context, {mei, id}));
  expect_listed({});
  place({}, change);
  expect_listed({change.htxm});
  queue_ending(view, RecordErased{change.htxm, now});
  expect_listed({});
}

TEST_F(OrdersTest, AnAccountHasOnlySoManyPendingOrders) {
  OrderId last = 0;
  for (std::uint32_t i = 0; i < most_pending_orders; ++i) last = place(colin, ResetPinKey{{Role::doctor, somebody().name, 1}});
  EXPECT_EQ(place_order(view, context, {colin, erasure()}).error(), Reject::order_limit);
  EXPECT_FALSE(waits(first(toms_name)));
  EXPECT_TRUE(approve(mei, last));
  EXPECT_TRUE(waits(erasure()));
}

TEST_F(OrdersTest, WorkDoesNotGrowWithOtherOrders) {
  const auto reads_after = [&](std::size_t more) {
    for (std::size_t i = 0; i < more; ++i) place(clerk(std::to_string(i)), ResetPinKey{{Role::doctor, somebody().name, 1}});
    MemoryTables stored;
    stored.apply(view);
    const CountingTables counter(stored);
    WriteSet counted(counter);
    EXPECT_EQ(list_orders(counted, context, {OrderList::pending}).orders.items.size(), OrderPage::most);
    EXPECT_TRUE(place_order(counted, context, {colin, ResetPinKey{locum}}));
    return counter.reads();
  };
  const std::size_t few = reads_after(100);
  EXPECT_LE(reads_after(900), few + 1);
}

}  // namespace
}  // namespace caduceus::roles
