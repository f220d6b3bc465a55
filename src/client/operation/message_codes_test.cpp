#include "client/operation/message_codes.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "client/words/message_trace.h"
#include "client/words/refusals.h"

namespace caduceus {
namespace {

TEST(message_codes, lead_from_a_warning_to_its_cause_in_both_languages) {
  for (const Language language : {Language::english, Language::chinese}) {
    const MessageTrace trace;
    const std::string cause = in_words(language, Failure("{0} refused: {1}", {"h1", Failure::of(Reject::grant_unknown)}));
    const std::string warning = in_words(language, Failure(say(language, Phrase::mail_not_fetched, {cause})));
    const nlohmann::json messages = with_message_codes({{"troubles", nlohmann::json::array({warning})}}).at("messages");
    EXPECT_EQ(messages.size(), 3U);
    EXPECT_EQ(messages.at(warning).at("code"), "mail_not_fetched");
    EXPECT_EQ(messages.at(warning).at("values").at(0), cause);
    EXPECT_EQ(messages.at(cause).at("code"), "{0} refused: {1}");
    EXPECT_EQ(messages.at(messages.at(cause).at("values").at(1).get<std::string>()).at("code"), "grant_unknown");
  }
}

TEST(message_codes, are_found_in_joined_texts) {
  const MessageTrace trace;
  const std::string first = say(Language::english, Phrase::recovery_nowhere), second = in_words(Language::english, Reject::merkle_root);
  const std::string between = " " + say(Language::english, Phrase::no) + "rth: ", joined = first + between + second;
  const nlohmann::json messages = progress_event(joined).at("messages");
  EXPECT_EQ(messages.at(joined).at("values"), nlohmann::json::array({first, between, second}));
  EXPECT_EQ(messages.at(second).at("kind"), "check");
}

TEST(message_codes, are_given_only_for_errors_of_this_call) {
  const std::string earlier = say(Language::english, Phrase::revocation_waits);
  const MessageTrace trace;
  const nlohmann::json answer{{"error", earlier}, {"title", say(Language::english, Phrase::no_grants)}};
  EXPECT_EQ(with_message_codes(answer), answer);
}

}  // namespace
}  // namespace caduceus
