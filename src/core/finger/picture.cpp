#include "core/finger/picture.h"

#include <string>

namespace caduceus::finger {

SecretBytes to_pgm(const Picture& picture) {
  std::string header = "P5\n";
  if (picture.dpi != 0) header += "# dpi " + std::to_string(picture.dpi) + '\n';
  header += std::to_string(picture.width) + ' ' + std::to_string(picture.height) + "\n255\n";
  SecretBytes file(as_bytes(header));
  file.append(picture.gray.expose());
  return file;
}

}  // namespace caduceus::finger
