// Who guesses passphrases, at one computer and at many, and whom that must not keep out.
#include "servers/http/house_people.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

class SignInLimitsTest : public testing::Test {
 protected:
  // Gives a wrong passphrase, and says whether it was tried.
  bool guess(const std::string& address, const std::string& person) {
    if (limits.wait(address, person, now) > seconds(0)) return false;
    limits.failed(address, person, now);
    return true;
  }
  // Returns how many wrong passphrases can be given at once.
  std::size_t guesses(const std::string& address, const std::string& person) {
    std::size_t count = 0;
    while (count < 1'000 && guess(address, person)) ++count;
    return count;
  }

  SignInLimits limits;
  SignInLimits::Clock::time_point now{std::chrono::hours(1)};
};

TEST_F(SignInLimitsTest, a_person_is_guessed_ten_times_and_then_once_a_minute) {
  EXPECT_EQ(guesses("10.0.0.1", "dr-lee"), 10U);
  EXPECT_EQ(guesses("10.0.0.2", "dr-lee"), 0U);
  EXPECT_EQ(limits.wait("10.0.0.2", "dr-lee", now), seconds(60));
  now += seconds(60);
  EXPECT_EQ(guesses("10.0.0.2", "dr-lee"), 1U);
  now += minutes(10);
  EXPECT_EQ(guesses("10.0.0.2", "dr-lee"), 10U);
}

TEST_F(SignInLimitsTest, an_address_has_300_guesses_whomever_it_names_and_then_three_a_minute) {
  const auto guesses_of_network = [&] {
    std::size_t count = 0;
    while (count < 1'000 && guess("2001:db8:1:2::" + std::to_string(count + 1), std::to_string(count))) ++count;
    return count;
  };
  EXPECT_EQ(guesses_of_network(), 300U);
  EXPECT_EQ(guesses("2001:db8:1:3::1", "dr-lee"), 10U);
  now += minutes(1);
  EXPECT_EQ(guesses_of_network(), 3U);
}

TEST_F(SignInLimitsTest, nobody_is_kept_out_where_he_has_signed_in_before) {
  limits.succeeded("10.0.0.7");
  EXPECT_EQ(guesses("10.0.0.1", "dr-lee"), 10U);
  EXPECT_EQ(guesses("10.0.0.8", "dr-lee"), 0U);
  EXPECT_EQ(limits.wait("10.0.0.7", "dr-lee", now), seconds(0));
}

TEST_F(SignInLimitsTest, a_colleague_cannot_keep_a_doctor_out_at_another_staff_computer) {
  limits.succeeded("10.0.0.1");
  EXPECT_EQ(guesses("10.0.0.1", "dr-lee"), 10U);
  limits.succeeded("10.0.0.7");
  EXPECT_EQ(guesses("10.0.0.2", "dr-lee"), 10U);
  EXPECT_EQ(limits.wait("10.0.0.7", "dr-lee", now), seconds(0));
}

}  // namespace
}  // namespace caduceus
