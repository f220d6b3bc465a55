// Tests what the module relies on of wasi-libc's allocator, within the module's limit of memory.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <random>

namespace {

std::size_t pages_in_use() { return __builtin_wasm_memory_size(0); }

TEST(heap, blocks_are_aligned_and_keep_their_bytes) {
  struct Held {
    unsigned char* memory = nullptr;
    std::size_t size = 0;
    unsigned char mark = 0;
  };
  std::vector<Held> all(500);
  std::mt19937 random(1);
  for (int step = 0; step < 100'000; ++step) {
    Held& one = all[random() % all.size()];
    const std::size_t size = random() % (std::size_t{2} << (random() % 17));
    const bool is_moved = step % 4 == 0;
    if (is_moved) one.memory = static_cast<unsigned char*>(std::realloc(one.memory, size));
    const std::size_t kept = is_moved ? std::min(size, one.size) : one.size;
    ASSERT_TRUE(kept == 0 || (one.memory[0] == one.mark && std::memcmp(one.memory, one.memory + 1, kept - 1) == 0)) << step;
    if (!is_moved) {
      std::free(one.memory);
      one.memory = static_cast<unsigned char*>(std::malloc(size));
    }
    ASSERT_TRUE(one.memory != nullptr && reinterpret_cast<std::uintptr_t>(one.memory) % 16 == 0);
    one.size = size;
    one.mark = static_cast<unsigned char>(step);
    std::memset(one.memory, one.mark, size);
  }
  for (const Held& one : all) std::free(one.memory);
}

TEST(heap, neighbours_that_are_given_back_make_room_for_a_larger_block) {
  std::vector<void*> parts(1024);
  std::free(std::malloc(65 << 20));
  const std::size_t before = pages_in_use();
  for (void*& part : parts) part = std::malloc(64 << 10);
  std::ranges::shuffle(parts, std::mt19937(1));
  for (void* part : parts) std::free(part);
  std::free(std::malloc(65 << 20));
  EXPECT_EQ(pages_in_use(), before);
}

TEST(heap, what_cannot_be_had_is_refused) {
  EXPECT_EQ(std::malloc(SIZE_MAX), nullptr);
  EXPECT_EQ(std::calloc(0x10001, 0x10000), nullptr);
  EXPECT_EQ(std::malloc(1 << 30), nullptr);  // the module's memory ends there
}

}  // namespace
