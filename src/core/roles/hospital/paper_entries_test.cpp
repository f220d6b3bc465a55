#include "core/roles/hospital/paper_entries.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/handed_patients.h"
#include "core/roles/hospital/hospital_numbers.h"
#include "core/roles/hospital/hospital_readmission.h"
#include "core/roles/hospital/hospital_standings.h"
#include "core/roles/hospital/hospital_succession.h"
#include "core/roles/hospital/number_table.h"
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
    EXPECT_TRUE(
        keep_visit(view, std::move(visit), moving, new_factors(hospital_side.factors(), next_batch(view, keys), moving.size()), now));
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
  [[nodiscard]] std::size_t cards_needed() const { return list_paper_patients(view, {PaperState::needs_card}).patients.items.size(); }

  WriteSet view{tables};
  OrderContext context{hospital.signing.identity, now, [](const StaffActor& /*one*/) { return true; },
                       [](const Identity& /*who*/) { return false; }};
  const StaffActor colin = clerk("colin"), mei = clerk("mei");
  const Identity ann = patient.signing.identity;
  const PatientName nora{{"Nora Vik"}, {"1901-05-14"}};
  const MedicalRecordNumber number{{"urn:example:mrn"}, {"8008"}};
  Identity keys;  // of the last attempt
};

TEST_F(PaperOrders, NeedASecondAccountAndNeverMature) {
  for (const EnrolOnPaper& change : {new_person(), EnrolOnPaper{ann, {"passport"}}}) {
    const OrderId id = place(change).id;
    context.now = context.now + readmission_wait;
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
  EXPECT_EQ(check_not_replaced(view, on_paper, AskAccesses{}, now), reject(Reject::patient_on_paper));
  const OrderId spare = approved({on_paper, {"card lost"}});
  keys = somebody();
  const Order phone = place(InvitePatient{keys, on_paper, {"passport"}, now + order_life});
  EXPECT_FALSE(phone.may_wait || needs_notice(view, phone));
  EXPECT_TRUE(approve_order(view, context, {mei, phone.id}));
  link();
  EXPECT_FALSE(paper_state_of(view, keys) || paper_state_of(view, on_paper));
  EXPECT_EQ(attempt(colin, spare), reject(Reject::order_closed)) << "it would take the records from the phone";
}

TEST_F(PaperOrders, ACardThatARestoreHasLostCanBeMadeAgain) {
  const Identity backed_up = enrol({ann, {"passport"}});
  replace_name(view, backed_up, somebody(), now, false);
  EXPECT_EQ(cards_needed(), 1U);
  EXPECT_TRUE(view.has_under(records_by_place, encode(enrol({backed_up, {"passport"}}))));
  EXPECT_EQ(cards_needed(), 0U);
}

TEST_F(PaperOrders, ASuccessorListsThePatientAsNeedingACard) {
  const HandedPatient handed = handed_patient(view, enrol(new_person()), false, now);
  WriteSet successor(tables);
  EXPECT_TRUE(take_handed_patient(successor, employer.signing.identity, handed, now, rng));
  EXPECT_EQ(list_paper_patients(successor, {PaperState::needs_card}).patients.items.at(0).name, nora);
  EXPECT_TRUE(record_death(successor, {handed.patient, {std::string(Death::undated)}}, now));
  EXPECT_TRUE(list_paper_patients(successor, {PaperState::needs_card}).patients.items.empty());
}

TEST_F(PaperOrders, APageCostsTheSameAmongTenTimesAsMany) {
  const auto reads_after = [&](int more) {
    step([&](WriteSet& writes) {
      for (int i = 0; i < more; ++i) set_paper_state(writes, somebody(), i % 2 == 0 ? PaperState::has_card : PaperState::needs_card);
    });
    const CountingTables counted(tables);
    EXPECT_TRUE(list_paper_patients(WriteSet(counted), {PaperState::needs_card}).next);
    return counted.reads();
  };
  const auto few = reads_after(200);
  EXPECT_LE(reads_after(1800), few);
}

}  // namespace
}  // namespace caduceus::roles
