#include "core/base/large_variant.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

struct SampleKinds {
  using Variant = std::variant<std::uint32_t, Text<0, 64>, bool>;
};
using SampleMessage = LargeVariant<SampleKinds>;

static_assert(!std::is_constructible_v<SampleMessage, std::uint16_t>, "no conversion chooses an alternative");

TEST(large_variant, holds_the_alternative_that_it_was_given) {
  const Text<0, 64> text{"a text that is too long for a string's own buffer"};
  SampleMessage message = text;
  const SampleMessage copy = message;
  message = true;
  EXPECT_EQ(std::get<1>(copy), text);
  EXPECT_TRUE(std::get<bool>(message));
  EXPECT_EQ(std::get<0>(SampleMessage(7U)), 7U);
}

TEST(large_variant, has_the_encoding_of_the_plain_variant) {
  const Text<0, 64> text{"text"};
  const Bytes plain = encode(SampleKinds::Variant(text));
  EXPECT_EQ(encode(SampleMessage(text)), plain);
  EXPECT_EQ(std::get<1>(decode<SampleMessage>(plain).value()), text);
  EXPECT_EQ(decode<SampleMessage>(Bytes{3}).error(), Reject::unknown_value);
}

}  // namespace
}  // namespace caduceus
