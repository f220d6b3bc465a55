#include "host/runtime/epoch_files.h"

#include <gtest/gtest.h>

#include "test/sup_world.h"
#include "test/temporary_folder.h"

namespace caduceus {
namespace {

struct epoch_files : testing::Test {
  TemporaryFolder folder;
  TestEpochs epochs{{7}};
  const std::filesystem::path files = folder.path() / "epochs";

  [[nodiscard]] EpochEnds loaded() const { return load_epochs(folder.path(), epochs.genesis).value().answer({0}); }
};

TEST_F(epoch_files, a_folder_grows_with_the_chain_and_never_shrinks) {
  ASSERT_TRUE(keep_epochs(folder.path(), epochs.chain));
  EXPECT_EQ(loaded(), EpochEnds());
  epochs.end(epochs.rotate(3), Height(5));
  const CommitteeChain shorter = epochs.chain;
  ASSERT_TRUE(keep_epochs(folder.path(), shorter));
  EXPECT_EQ(loaded(), shorter.answer({0}));
  epochs.end_three();
  ASSERT_TRUE(keep_epochs(folder.path(), epochs.chain));
  ASSERT_TRUE(keep_epochs(folder.path(), shorter));
  EXPECT_EQ(loaded(), epochs.chain.answer({0}));
  EXPECT_EQ(load_epochs(folder.path(), shorter).value().epoch(), 4U);
}

TEST_F(epoch_files, a_file_that_is_lost_is_written_again) {
  epochs.end_three();
  ASSERT_TRUE(keep_epochs(folder.path(), epochs.chain));
  std::filesystem::remove(files / "2");
  EXPECT_EQ(loaded().newest, 1U);
  ASSERT_TRUE(keep_epochs(folder.path(), epochs.chain));
  EXPECT_EQ(loaded(), epochs.chain.answer({0}));
}

TEST_F(epoch_files, a_file_that_is_cut_or_of_another_epoch_is_named) {
  epochs.end_three();
  ASSERT_TRUE(keep_epochs(folder.path(), epochs.chain));
  const auto is_named = [&](const std::filesystem::path& file) {
    const auto chain = load_epochs(folder.path(), epochs.genesis);
    return !chain && chain.error().message.find(file.string()) != std::string::npos;
  };
  std::filesystem::rename(files / "3", files / "2");
  EXPECT_TRUE(is_named(files / "2"));
  std::filesystem::resize_file(files / "1", 40);
  EXPECT_TRUE(is_named(files / "1"));
}

TEST_F(epoch_files, an_empty_path_has_nothing_and_keeps_nothing) {
  epochs.end_three();
  EXPECT_TRUE(keep_epochs({}, epochs.chain));
  EXPECT_EQ(load_epochs({}, epochs.genesis).value().epoch(), 0U);
}

}  // namespace
}  // namespace caduceus
