#include "core/roles/hospital/patients/paper_entries.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/lifecycle/desk_code_use.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/orders.h"
#include "core/roles/hospital/lifecycle/senders.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/patients/succession_limits.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "core/roles/hospital/restore/handed_patients.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/messages/audit.h"
#include "test/counting_tables.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct PaperOrders : testing::Test, HospitalTables {
  PaperOrders() {
    deliver(1);
    view.put(identifier_systems, Byte{0}, IdentifierSystems{{{"urn:example:mrn"}}});
    prepare_number_table(view, rng);
    EXPECT_TRUE(name_patient(view, {ann, {{"Ann Lee"}, {"1900-03-02"}}}, now));
  }

  static StaffActor clerk(const std::string& login) { return {{login}, StaffRole::clerk, StaffChannel::portal}; }
  Identity somebody() { return {Role::patient, {to_hex(rng.bytes<10>())}, 1}; }
  EnrolOnPaper new_person() { return {somebody(), {"passport"}, nora, {{number}}}; }
  Order place(const OrderedChange& change) {
    return must(place_order(view, context, {colin, change, SecretKey(rng.bytes<32>())})).order.value();
  }
  OrderId approved(const EnrolOnPaper& change) { return must(approve_order(view, context, {mei, place(change).id})).order.value().id; }
  Checked<void> attempt(const StaffActor& by, OrderId id) {
    keys = somebody();
    TRY(const auto outcome, attempt_paper_order(view, context, {by, id, keys, SecretKey(rng.bytes<32>()), context.now + order_life}));
    EXPECT_TRUE(outcome.numbers);
    return {};
  }
  // These two do what the node does for the messages of a link.
  void spend() {
    DeskCode code = desk_code_of_newcomer(view, keys).value();
    if (const auto order = must(check_desk_code(view, code, keys, {}, now)))
      put_readmission(view, order->before, {keys, order->reason, now + order_life, {}});
    spend_desk_code(view, context.hospital, std::move(code), keys, now);
  }
  void link() {
    spend();
    Visit visit{card(), copy(hospital_side)};
    visit.card.patient.identity = keys;
    const auto moving = records_to_move(view, visit, now);
    EXPECT_TRUE(keep_visit(view, hospital.signing.identity, std::move(visit), moving,
                           new_factors(hospital_side.factors(), next_batch(view, keys), moving.size()), now));
  }
  Checked<void> finish(OrderId id, const Identity& printed) {
    TRY_VOID(finish_paper_order(view, context, {colin, id, printed}));
    return {};
  }
  Identity enrol(const EnrolOnPaper& change) {
    const OrderId id = approved(change);
    EXPECT_TRUE(attempt(colin, id));
    link();
    EXPECT_TRUE(finish(id, keys));
    return keys;
  }
  std::vector<PaperPatient> listed(WriteSet& in, PaperState state) const {
    return list_paper_patients(in, {state}, [&](const Identity& /*account*/) { return is_final; }, context.now).patients.items;
  }
  std::size_t cards_needed() { return listed(view, PaperState::needs_card).size(); }
  // Does something in a copy of the tables, of which only the journal of endings is left afterwards.
  void lose(const std::function<void()>& work) {
    tables.apply(view);
    work();
    const EndingsJournal journal(ppub, hospital.signing, SecretKey(Bytes32{1}));
    const auto entries = journal.next_entries(view, rng).value().entries.items;
    std::destroy_at(&view);
    std::construct_at(&view, tables);
    for (const sup::EncryptedEnding& entry : entries) journal.take(view, entry, now);
  }

  WriteSet view{tables};
  OrderContext context{hospital.signing.identity, now, [](const StaffActor& /*one*/) { return true; },
                       [](const Identity& /*who*/) { return false; }};
  const StaffActor colin = clerk("colin"), mei = clerk("mei");
  const Identity ann = patient.signing.identity;
  const PatientName nora{{"Nora Vik"}, {"1901-05-14"}};
  const MedicalRecordNumber number{{"urn:example:mrn"}, {"8008"}};
  Identity keys;  // of the last attempt
  bool is_final = false;
};

TEST_F(PaperOrders, NeedASecondAccountAndNeverMature) {
  for (const EnrolOnPaper& change : {new_person(), EnrolOnPaper{ann, {"passport"}}}) {
    const OrderId id = place(change).id;
    context.now = context.now + (order_life / 2);
    EXPECT_EQ(attempt(colin, id), reject(Reject::order_pending));
    EXPECT_EQ(approve_order(view, context, {colin, id}).error(), Reject::order_own);
    EXPECT_TRUE(approve_order(view, context, {mei, id}));
    EXPECT_EQ(attempt(clerk("third"), id), reject(Reject::caller_other));
    EXPECT_TRUE(attempt(mei, id));
    EXPECT_TRUE(cancel_order(view, context, {colin, id}));
    EXPECT_TRUE(desk_code_of_newcomer(view, keys).value().is_cancelled);
  }
  EXPECT_FALSE(paper_state_of(view, ann));
}

TEST_F(PaperOrders, AnAttemptThatStopsAtAnyStepLeavesOneEntry) {
  for (const EnrolOnPaper& change : {new_person(), EnrolOnPaper{ann, {"passport"}, {}, {{{number.system, {"A"}}}}}}) {
    const OrderId id = approved(change);
    Identity earlier;
    for (const int steps : {0, 1, 0, 2, 0, 1, 2, 2}) {
      earlier = keys;
      ASSERT_TRUE(attempt(colin, id));
      if (steps == 1) spend();
      if (steps == 2) link();
      EXPECT_LE(cards_needed(), 1U);
    }
    EXPECT_EQ(cards_needed(), 1U);
    EXPECT_EQ(finish(id, earlier), reject(Reject::card_cancelled));
    EXPECT_TRUE(finish(id, keys) && finish(id, keys));
    EXPECT_EQ(cards_needed(), 0U);
    EXPECT_EQ(NumberTable(view).holders_of(change.numbers), std::set{keys});
    EXPECT_EQ(view.has_under(records_by_place, encode(keys)), !change.name);
    EXPECT_EQ(attempt(colin, id), reject(Reject::order_closed));
  }
}

TEST_F(PaperOrders, TheKeysGetNothingAndAPhoneNeedsApproval) {
  const Identity on_paper = enrol(new_person());
  EXPECT_EQ(check_keys(view, *row_of<AskAccesses>, on_paper, now), reject(Reject::patient_on_paper));
  const OrderId spare = approved({on_paper, {"card lost"}});
  keys = somebody();
  const Order phone = place(InvitePatient{keys, on_paper, {"passport"}, now + order_life});
  EXPECT_FALSE(needs_notice(view, phone));
  EXPECT_TRUE(approve_order(view, context, {mei, phone.id}));
  link();
  EXPECT_FALSE(paper_state_of(view, keys) || paper_state_of(view, on_paper));
  EXPECT_EQ(attempt(colin, spare), reject(Reject::order_closed)) << "it would take the records from the phone";
}

TEST_F(PaperOrders, ACardThatARestoreHasLostCanBeMadeAgain) {
  const Identity backed_up = enrol({ann, {"passport"}});
  replace_name(view, hospital.signing.identity, backed_up, somebody(), now, false);
  EXPECT_EQ(cards_needed(), 1U);
  EXPECT_TRUE(view.has_under(records_by_place, encode(enrol({backed_up, {"passport"}}))));
  EXPECT_EQ(cards_needed(), 0U);
}

TEST_F(PaperOrders, ACardIsListedWhileMedStalls) {
  view.put(med_accounts, enrol(new_person()), somebody());
  EXPECT_EQ(listed(view, PaperState::unconfirmed).at(0).state, PaperState::has_card) << "a block takes minutes";
  for (const std::uint64_t stall : {day_length / 24, 8 * day_length}) {
    context.now = now + stall;
    EXPECT_EQ(listed(view, PaperState::unconfirmed).at(0).state, PaperState::unconfirmed);
  }
  is_final = true;
  EXPECT_EQ(listed(view, PaperState::unconfirmed).at(0).state, PaperState::has_card);
  EXPECT_TRUE(listed(view, PaperState::unconfirmed).empty());
  EXPECT_EQ(check_keys(view, *row_of<AskAccesses>, keys, now), reject(Reject::patient_on_paper));
}

TEST_F(PaperOrders, ALostEnrolmentIsListedOnceUntilItIsRepeated) {
  lose([&] { enrol({enrol(new_person()), {"card lost"}}); });
  const auto lost = listed(view, PaperState::lost);
  ASSERT_EQ(lost.size(), 1U);
  EXPECT_EQ(std::tuple(lost[0].patient, lost[0].born, lost[0].since), std::tuple(keys, nora.born, now));
  EXPECT_TRUE(decode<PaperPatient>(encode(lost[0])));
  EXPECT_EQ(check_keys(view, *row_of<AskAccesses>, keys, now), reject(Reject::patient_on_paper));
  const OrderId id = approved({keys, {"passport"}, nora});
  EXPECT_EQ(listed(view, PaperState::lost).size(), 1U);
  EXPECT_TRUE(attempt(colin, id));
  EXPECT_TRUE(listed(view, PaperState::lost).empty());
  EXPECT_EQ(cards_needed(), 1U);
}

TEST_F(PaperOrders, ALostEnrolmentCanBeRemoved) {
  lose([&] { enrol(new_person()); });
  const OrderId id = place(RemovePatient{keys}).id;
  EXPECT_EQ(listed(view, PaperState::lost).size(), 1U);
  EXPECT_TRUE(approve_order(view, context, {mei, id}));
  EXPECT_TRUE(listed(view, PaperState::lost).empty());
}

TEST_F(PaperOrders, ARestoreListsWhoHasMovedFromTheAppToPaperSince) {
  const Identity backed_up = enrol(new_person());
  lose([&] { enrol({enrol({ann, {"passport"}}), {"card lost"}}); });
  EXPECT_EQ(paper_state_of(view, backed_up), PaperState::unconfirmed);
  EXPECT_TRUE(listed(view, PaperState::lost).empty());
  EXPECT_EQ(listed(view, PaperState::needs_card).at(0).patient, ann);
  EXPECT_TRUE(view.has_under(records_by_place, encode(enrol({ann, {"passport"}}))));
  EXPECT_EQ(cards_needed(), 0U);
}

TEST_F(PaperOrders, ASuccessorListsThePatientAsNeedingACard) {
  const HandedPatient handed = handed_patient(view, hospital.signing.identity, enrol(new_person()), false, now);
  WriteSet successor(tables);
  EXPECT_TRUE(take_handed_patient(successor, employer.signing.identity, handed, now, rng));
  EXPECT_EQ(listed(successor, PaperState::needs_card).at(0).known_as.value, nora.known_as.value);
  EXPECT_TRUE(record_death(successor, {handed.patient, {std::string(Death::undated)}}, now));
  EXPECT_TRUE(listed(successor, PaperState::needs_card).empty());
}

TEST_F(PaperOrders, APageCostsTheSameAmongTenTimesAsMany) {
  const auto reads_after = [&](int more) {
    step([&](WriteSet& writes) {
      for (int i = 0; i < more; ++i) set_paper_state(writes, somebody(), i % 2 == 0 ? PaperState::has_card : PaperState::needs_card);
    });
    const CountingTables counted(tables);
    WriteSet reading(counted);
    EXPECT_TRUE(list_paper_patients(reading, {PaperState::needs_card}, {}, now).next);
    return counted.reads();
  };
  const auto few = reads_after(200);
  EXPECT_LE(reads_after(1800), few);
}

}  // namespace
}  // namespace caduceus::roles
