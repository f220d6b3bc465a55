#include "host/files/data_file.h"

#include <unistd.h>

#include "core/base/check.h"

namespace caduceus {

DataFile DataFile::temporary(const std::filesystem::path& file) {
  SecretKey fresh;
  CHECK(::getentropy(fresh.expose().data(), fresh.expose().size()) == 0);
  DataFile made(file, &fresh);
  made.is_temporary_ = true;
  return made;
}

DataFile DataFile::named(std::filesystem::path name) const {
  DataFile same = *this;
  same.path_ = std::move(name);
  return same;
}

DataFile DataFile::at(std::filesystem::path file) const {
  DataFile other = *this;
  other.location_ = std::move(file);
  return other;
}

}  // namespace caduceus
