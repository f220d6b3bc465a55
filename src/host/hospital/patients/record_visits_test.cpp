// A patient whom the desk re-admits, and the records of a hospital that closes, at a hospital's records port.
#include "host/hospital/patients/record_visits.h"

#include "test/node/records_world.h"

namespace caduceus {
namespace {

class record_readmission : public RecordsWorld {
 protected:
  [[nodiscard]] roles::Readmit order() const { return {patient(), patient(), {"passport shown"}}; }
  // What she was told of the batch: title and place of each record.
  [[nodiscard]] std::vector<roles::RecordNotice> told_of(std::uint32_t batch) {
    std::vector<roles::RecordNotice> found;
    for (roles::RecordNotice& one : letters_of<roles::RecordNotice>()) {
      if (one.place.batch == batch) found.push_back(std::move(one));
    }
    return found;
  }
};

TEST_F(record_readmission, of_a_patient_without_her_keys_gives_her_all_records_anew) {
  visit();
  deliver({text(1), text(2)});
  EXPECT_EQ(refusal(doctor().identity(), order()), name_of(Reject::caller_other));
  EXPECT_EQ(refusal(patient(), order()), name_of(Reject::readmission)) << "she orders nothing but another name";
  EXPECT_EQ(refusal(hospital().identity(), roles::Readmit{patient(), doctor().identity(), {"no patient"}}), name_of(Reject::readmission));
  const roles::Readmit mistyped{{Role::patient, {"stranger"}, 1}, patient(), {"two typed ids"}};
  EXPECT_EQ(refusal(hospital().identity(), mistyped), name_of(Reject::readmission));
  EXPECT_TRUE(get<roles::Accesses>(patient(), roles::AskAccesses{}).is_all);

  get<roles::Done>(hospital().identity(), order());
  get<roles::Done>(hospital().identity(), order());  // The clerk's program may ask twice.
  EXPECT_EQ(get<roles::RecordStatus>(hospital().identity(), roles::AskRecordStatus{}).records, 3U);
  ASSERT_TRUE(until([&] { return told_of(2).size() == 1; }));
  const auto words = told_of(2).front().emr->value;
  EXPECT_NE(std::string(words.begin(), words.end()).find("passport shown"), std::string::npos);
  // An older copy of her wallet hears that it is to begin anew.
  EXPECT_EQ(refusal(patient(), roles::AskAccesses{}), name_of(Reject::visit_unknown));

  restart();
  visit();
  ASSERT_TRUE(until([&] { return told_of(3).size() == 3; }));
  EXPECT_EQ(refusal(patient(), roles::AskOwn{{1, 1}, {}}), name_of(Reject::record_unknown));
  const GrantRequester requester = request(grant(policy({{3, 1}}), 3), {{3, 1}});
  const auto bodies = requester.open(get<Answer>(guest().identity(), sealed(requester.request())));
  ASSERT_TRUE(bodies);
  const ByteView emr = bodies->front().emr.expose();
  EXPECT_EQ(std::string(emr.begin(), emr.end()), text(1));

  // R7 holds again, over a crash as well.
  restart();
  const auto other =
      Initiator::begin(patient_->member.keys.signing.verification_key(), hospital().keys.signing.verification_key(), world().rng);
  EXPECT_EQ(refusal(patient(), roles::Meet{card(), other->hello()}), name_of(Reject::agreement_pinned));
}

TEST_F(record_readmission, to_another_name_by_her_own_order_needs_the_wish_of_that_name) {
  visit();
  deliver({text(1)});
  const Identity renamed{Role::patient, {"0a11"}, 1}, stranger{Role::patient, {"0b22"}, 1};
  const Signature signature = roles::sign_replacement(ppub(), patient_->member.keys.signing, hospital().identity(), renamed, world().rng);
  const roles::Readmit own{renamed, patient(), {std::string(roles::own_order)}, {signature}};
  EXPECT_EQ(refusal(patient(), own), name_of(Reject::readmission));
  EXPECT_EQ(refusal(stranger, own), name_of(Reject::caller_other));
  get<roles::Done>(renamed, roles::Readmit{renamed, stranger, own.reason});
  EXPECT_EQ(refusal(patient(), own), name_of(Reject::readmission)) << "the new name wants somebody else's records";
  get<roles::Done>(renamed, own);
  EXPECT_EQ(get<roles::RecordStatus>(hospital().identity(), roles::AskRecordStatus{}).records, 1U) << "a wish orders nothing";
  get<roles::Done>(patient(), own);
  EXPECT_EQ(get<roles::RecordStatus>(hospital().identity(), roles::AskRecordStatus{}).records, 2U) << "with its notice";
}

TEST_F(record_readmission, leaves_the_pinned_agreement_until_she_confirms_another) {
  visit();
  deliver({text(1)});
  get<roles::Done>(hospital().identity(), order());
  const auto begun =
      Initiator::begin(patient_->member.keys.signing.verification_key(), hospital().keys.signing.verification_key(), world().rng);
  const Reply reply = get<Reply>(patient(), roles::Meet{card(), begun->hello()});
  restart();
  EXPECT_EQ(get<Reply>(patient(), roles::Meet{card(), begun->hello()}), reply);
  get<roles::StreamedAnswer>(patient(), roles::AskOwn{{1, 1}, {}});
  const Signature of_nothing = sign(ppub(), patient_->member.keys.signing, "nothing", {}, world().rng);
  EXPECT_EQ(refusal(patient(), roles::ConfirmMeeting{{{}, of_nothing}}), name_of(Reject::agreement_mac));
}

TEST_F(record_readmission, and_lists_are_the_desks_own) {
  visit();
  EXPECT_EQ(refusal(patient(), roles::SearchRecords{}), name_of(Reject::caller_other));
  EXPECT_EQ(refusal(patient(), roles::DisputedRecords{{1}, {}}), name_of(Reject::request_unknown));
}

using record_handover = record_readmission;

TEST_F(record_handover, gives_the_desk_each_record_in_the_order_of_its_parts) {
  visit();
  const std::string large(roles::HandedPart::most_bytes + 1000, 'x');
  deliver({large});
  const Identity self = hospital().identity();
  EXPECT_EQ(refusal(world().hospital(1).identity(), roles::AskToHandOver{}), name_of(Reject::caller_other));
  const auto first = get<roles::HandedPart>(self, roles::AskToHandOver{});
  const TransactionHash htxm = hash_of(first.record.terms);
  EXPECT_EQ(first.record.patient, patient());
  EXPECT_EQ(first.size, large.size());
  EXPECT_EQ(refusal(self, roles::AskToHandOver{htxm, 5}), name_of(Reject::upload_place));
  auto whole = get<roles::HandedPart>(self, roles::AskToHandOver{htxm, 0});
  Bytes& bytes = whole.bytes.value;
  std::ranges::copy(get<roles::HandedPart>(self, roles::AskToHandOver{htxm, bytes.size()}).bytes.value, std::back_inserter(bytes));
  EXPECT_EQ(record_hash(whole.salt, bytes), first.record.terms.record);
  EXPECT_EQ(refusal(self, roles::AskToHandOver{htxm, {}}), name_of(Reject::record_unknown));

  const std::vector<roles::LogEntry> entries = log();
  ASSERT_EQ(entries.size(), 1U);
  EXPECT_EQ(entries[0].patient, patient());
  EXPECT_EQ(std::get<roles::HandedOver>(entries[0].request).htxm, htxm);
  EXPECT_TRUE(get<roles::Accesses>(patient(), roles::AskAccesses{}).entries.items.empty()) << "earlier wallets could not decode it";
}

TEST_F(record_handover, is_taken_once_and_only_of_a_hospital_that_the_desk_has_named) {
  const Identity closing = world().hospital(1).identity();
  const roles::Upload upload{{1}, {2}, 3, 0, {{'e', 'm', 'r'}}};
  const RecordTerms terms{guest().identity(), closing, record_hash(upload.salt, upload.bytes.value), Time(5)};
  const roles::HandOver handed{upload.id, {patient(), terms, {"old"}, {"text/plain"}, {}, {}}};
  EXPECT_EQ(refusal(closing, upload), name_of(Reject::handover_unwanted));
  EXPECT_EQ(refusal(closing, handed), name_of(Reject::handover_unwanted));
  EXPECT_EQ(refusal(closing, roles::TakeOver{closing}), name_of(Reject::caller_other));
  get<roles::Done>(hospital().identity(), roles::TakeOver{closing});
  EXPECT_EQ(refusal(closing, handed), name_of(Reject::upload_unknown));
  get<roles::Uploaded>(closing, upload);
  EXPECT_EQ(refusal(doctor().identity(), handed), name_of(Reject::caller_other));
  EXPECT_EQ(refusal(hospital().identity(), handed), name_of(Reject::caller_other)) << "no quorum has named it";
  roles::HandOver other = handed;
  other.record.terms.record = {3};
  EXPECT_EQ(refusal(closing, other), name_of(Reject::record_hash));
  get<roles::Done>(closing, handed);
  restart();
  get<roles::Done>(closing, handed);

  visit();
  ASSERT_TRUE(until([&] { return !told_of(1).empty(); }));
  const roles::RecordNotice told = told_of(1).front();
  EXPECT_EQ(told.terms, terms);
  EXPECT_EQ(told.batch_size, 1U);
  ASSERT_TRUE(told.emr);
  EXPECT_EQ(told.emr->value, upload.bytes.value);
}

}  // namespace
}  // namespace caduceus
