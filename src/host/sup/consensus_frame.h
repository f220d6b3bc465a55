// Reads what a frame of consensus tells before it is verified: enough to put it in its place, or to leave it out.
#pragma once

#include <concepts>

#include "core/sup/message.h"

namespace caduceus {

template <class T, class... All>
consteval std::size_t place_in(const std::variant<All...>* /*variant*/) {
  std::size_t place = 0;
  static_cast<void>(((std::same_as<T, All> || (++place, false)) || ...));
  return place;
}
// Is the byte by which a frame says which message it has.
template <class T>
constexpr std::size_t kind_of = place_in<T>(static_cast<const sup::Message*>(nullptr));

struct Glimpse {
  std::size_t kind = std::variant_npos;
  std::optional<View> view;       // of a proposal or a TIMEOUT; of a certificate, the view that it leads into
  std::optional<sup::Vote> vote;   // the vote itself, or the one in a TIMEOUT
  std::optional<sup::Vote> order;  // what an Order says

  // Returns the epoch of the message, if it has a view.
  [[nodiscard]] std::optional<EpochNumber> epoch() const {
    if (view) return epoch_of(*view);
    if (vote || order) return epoch_of((vote ? vote : order)->view);
    return std::nullopt;
  }
};

// Reads no block's body, which takes long. What cannot be read is left to who verifies the frame.
[[nodiscard]] Glimpse glimpse(ByteView frame);

}  // namespace caduceus
