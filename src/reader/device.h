// Finds fingerprint readers and captures pictures from them through libfprint.
#pragma once

#include <functional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "reader/messages.h"

namespace caduceus::reader {

// Shows the person how to repeat a touch that the reader refused.
using Advise = std::function<void(const Message&)>;

struct Device {
  std::string name;
  std::string driver;
  bool gives_pictures = false;
  bool needs_swipe = false;
  // Waits until a finger has touched the reader and left it. Returns a binary PGM with dark ridges on a light ground.
  // Refused touches are repeated within the same time limit. The reader is claimed only during the call.
  // Errors: no_finger, no_permission, no_pictures, no_reader, reader_busy, reader_failed.
  std::function<tl::expected<std::string, Error>(unsigned seconds, const Advise&)> capture;
};

[[nodiscard]] std::vector<Device> connected_devices();

}  // namespace caduceus::reader
