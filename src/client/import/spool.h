// Sorts more data than fits into memory by key, in a file that cannot outlive the process.
#pragma once

#include <string>
#include <vector>

#include "host/runtime/system.h"
#include "host/store/durable_file.h"

namespace caduceus::importing {

// Opens a new file that has no name, so that its space is freed however the process ends.
[[nodiscard]] Result<FileDescriptor> open_unnamed_file(const std::filesystem::path& directory);

// Fails if writing this many bytes would leave little space. A node halts on a full disk.
[[nodiscard]] Result<void> check_room(const std::filesystem::path& directory, std::uint64_t bytes);

// An append-only multimap with 8 MiB of memory: a hash table whose chains are in an unnamed file. Keys are hashed and
// values encrypted under a key that exists only in memory. A lookup reads its bucket's chain, so many long lists do not
// belong in one spool with keys that are looked up often.
class Spool {
 public:
  struct Item {
    std::uint64_t rank = 0;
    std::uint64_t offset = 0;
    std::uint64_t size = 0;
    friend auto operator<=>(const Item&, const Item&) = default;
  };
  using Fields = std::vector<std::string>;

  [[nodiscard]] static Result<Spool> create(const std::filesystem::path& directory);

  // The rank is not encrypted. Failure: as check_room().
  [[nodiscard]] Result<void> add(std::string_view key, std::uint64_t rank = 0, std::initializer_list<std::string_view> fields = {});
  // Adds an item without fields if the key has none, and says whether it did.
  [[nodiscard]] Result<bool> mark(std::string_view key);
  // Returns a key's newest items, sorted by rank and then from the oldest.
  [[nodiscard]] Result<std::vector<Item>> find(std::string_view key, std::size_t most = SIZE_MAX) const;
  [[nodiscard]] Result<Fields> read(const Item& item) const;

 private:
  using KeyDigest = std::array<std::uint64_t, 2>;
  struct Header {
    KeyDigest key{};
    std::uint64_t previous = 0;  // the offset of the bucket's previous item, which follows its header; 0 for none
    std::uint64_t rank = 0;
    std::uint64_t size = 0;
  };

  Spool(std::filesystem::path directory, FileDescriptor file);
  [[nodiscard]] KeyDigest digest_of(std::string_view key) const;
  [[nodiscard]] Result<void> read_at(std::uint64_t offset, void* into, std::size_t size) const;

  std::filesystem::path directory_;
  FileDescriptor file_;
  SecretKey key_{SystemRandom().bytes<32>()};
  SecretKey salt_{SystemRandom().bytes<32>()};
  std::vector<std::uint64_t> buckets_;
  std::uint64_t size_ = 0;
  std::uint64_t checked_size_ = 0;  // the disk had room for a file of this size
};

}  // namespace caduceus::importing
