// A test that reads the wrong side of a result must stop, or it could pass on whatever bytes lie there (cmake/expected.cmake).
#include "core/base/result.h"

#include <gtest/gtest.h>

#include <csignal>
#include <string>
#include <utility>

namespace caduceus {
namespace {

TEST(result, the_value_of_an_error_aborts) {
  const testing::KilledBySignal aborted(SIGABRT);
  Checked<std::string> refused = reject(Reject::code_mistyped);
  EXPECT_EXIT((void)*refused, aborted, "");
  EXPECT_EXIT((void)*std::as_const(refused), aborted, "");
  EXPECT_EXIT((void)*Checked<int>(reject(Reject::code_mistyped)), aborted, "");
  EXPECT_EXIT((void)refused->size(), aborted, "");
  EXPECT_EXIT((void)std::as_const(refused)->size(), aborted, "");
  EXPECT_EQ(refused.error(), Reject::code_mistyped);
}

TEST(result, the_error_of_a_value_aborts) {
  const testing::KilledBySignal aborted(SIGABRT);
  Checked<int> accepted = 1;
  EXPECT_EXIT((void)accepted.error(), aborted, "");
  EXPECT_EXIT((void)std::as_const(accepted).error(), aborted, "");
  EXPECT_EXIT((void)Checked<void>().error(), aborted, "");
  EXPECT_EQ(*accepted, 1);
}

}  // namespace
}  // namespace caduceus
