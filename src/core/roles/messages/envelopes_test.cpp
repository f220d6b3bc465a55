#include "core/roles/messages/envelopes.h"

#include <gtest/gtest.h>

namespace caduceus::roles {
namespace {

TEST(RequestEnvelopes, NoOtherHospitalCanKeepAClientAsking) {
  EXPECT_TRUE(must_ask_again(AskRevision{}, still_indexing()));
  EXPECT_FALSE(must_ask_again(AskRevision{}, as_sent(RequestEnvelope::console, response_with(std::uint64_t{7}))));
  EXPECT_FALSE(must_ask_again(Collect{}, still_indexing()));
  EXPECT_FALSE(answer_to<Collect>(still_indexing()));
}

TEST(RequestEnvelopes, AnUnknownRequestDecodesOnlyInsideAnEnvelope) {
  Bytes bytes = encode(RecordRequest(AskOwnOrder{}));
  EXPECT_EQ(decode<RecordRequest>(bytes).value().row(), row_of<AskOwnOrder>);
  bytes.at(5) = 255;  // the number after the envelope's own and its length
  EXPECT_EQ(decode<RecordRequest>(bytes).value().row(), nullptr);
  bytes.at(0) = 255;
  EXPECT_FALSE(decode<RecordRequest>(bytes));
}

TEST(RequestEnvelopes, ADeletedRequestShowsThatItsSenderIsTooOld) {
  for (const Byte number : Bytes{22, 28, 30, 38}) EXPECT_EQ(decode<RecordRequest>(Bytes{number}).error(), Reject::program_outdated);
  EXPECT_EQ(RecordRequest::from_parts(Bytes{3}).error(), Reject::program_outdated);
  EXPECT_EQ(decode<RecordRequest>(Bytes{255}).error(), Reject::unknown_value);
}

TEST(RequestEnvelopes, ALongRequestIsTheSameAfterItsParts) {
  IntakeChange change;
  change.record.emplace().bytes.value.assign(IntakePart::most_bytes, 7);
  change.record->patient = {Role::patient, {"ann"}, 1};
  change.record->media_type.value = "text/plain";
  const RecordRequest whole = WriteIntake{{{"ehr"}}, {{change}}};
  SeededRng rng(1);
  const std::vector<RecordRequest> parts = whole.parts(rng).value();
  ASSERT_EQ(parts.size(), 2U);
  Bytes joined;
  for (const RecordRequest& one : parts) std::ranges::copy(one.as<IntakePart>().value().bytes.value, std::back_inserter(joined));
  EXPECT_TRUE(RecordRequest::from_parts(joined).value().is<WriteIntake>());
  EXPECT_EQ(joined, encode(whole));
}

}  // namespace
}  // namespace caduceus::roles
