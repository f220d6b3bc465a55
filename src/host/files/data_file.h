// Names a file of patient data together with the key that encrypts it, if there is one. The readers of formats take a DataFile instead of a
// path, so that a user's plain file and an encrypted one are read alike (data_file_io.h).
#pragma once

#include <filesystem>
#include <memory>
#include <utility>

#include "core/base/secret.h"

namespace caduceus {

// A DataFile does not own the file on the disk. Its copies share the key, and the last of them wipes it.
class DataFile {
 public:
  DataFile() = default;
  // Names a plain file.
  DataFile(const std::filesystem::path& plain) : DataFile(plain, nullptr) {}
  // Names a file that is written under this key, and that is read as a plain file unless it was. Without a key it is plain.
  DataFile(const std::filesystem::path& file, const SecretKey* secret)
      : path_(file), location_(file), key_(secret == nullptr ? nullptr : std::make_shared<const SecretKey>(secret->copy())) {}
  // Names a file that is always encrypted, under a fresh key that exists only in memory. What a crash leaves of it cannot be read.
  [[nodiscard]] static DataFile temporary(const std::filesystem::path& file);

  // Returns the same file under another path(). The disk never sees that name.
  [[nodiscard]] DataFile named(std::filesystem::path name) const;
  // Returns a file with the same key and path() at another location.
  [[nodiscard]] DataFile at(std::filesystem::path file) const;

  // Returns the name that messages and titles show, and whose ending helps to tell the media type.
  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  // Returns where the bytes are stored.
  [[nodiscard]] const std::filesystem::path& location() const { return location_; }
  [[nodiscard]] const SecretKey* key() const { return key_.get(); }
  [[nodiscard]] bool is_temporary() const { return is_temporary_; }
  // Returns true if this names no file.
  [[nodiscard]] bool empty() const { return location_.empty(); }

  friend bool operator==(const DataFile& one, const DataFile& other) { return one.location_ == other.location_; }

 private:
  std::filesystem::path path_, location_;
  std::shared_ptr<const SecretKey> key_;
  bool is_temporary_ = false;
};

}  // namespace caduceus
