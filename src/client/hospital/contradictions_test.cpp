#include "client/hospital/contradictions.h"

#include <gtest/gtest.h>

#include "core/sup/state_entries.h"

namespace caduceus {
namespace {

struct contradictions : testing::Test {
  contradictions() {
    for (const char* name : {"h1", "h2", "h3"}) genesis.hospitals.items.push_back({{Role::hospital, {name}, 1}, {G2::generator(), {}}});
  }
  // As SUP would, whose state has these records.
  Result<std::vector<Contradiction>> find() {
    return find_contradictions(
        genesis.committees(),
        [this](std::span<const sup::AskProof> questions) -> Result<std::vector<Proven>> {
          std::vector<Proven> answers;
          for (const sup::AskProof& question : questions) {
            const auto found = state.find(question.key.value);
            answers.push_back({found == state.end() ? std::nullopt : std::optional(found->second), Height(9), {}, {}});
          }
          return answers;
        },
        Language::english);
  }

  sup::Genesis genesis;
  std::map<Bytes, Bytes> state;
};

TEST_F(contradictions, are_named_with_the_hospital_and_the_view) {
  EXPECT_TRUE(find()->empty());
  state[sup::StateKey::evidence(2)] = encode(Equivocation{View(17), {1}, {}, {2}, {}});
  EXPECT_EQ(*find(), (std::vector<Contradiction>{{"h3", View(17)}}));
}

TEST_F(contradictions, are_not_read_out_of_another_record) {
  state[sup::StateKey::evidence(0)] = {1, 2, 3};
  EXPECT_FALSE(find());
}

}  // namespace
}  // namespace caduceus
