// A hospital's connection to the records port of its own node.
#pragma once

#include "client/network/node_client.h"

namespace caduceus {

struct OwnNode {
  using Exchange = std::function<Result<roles::RecordResponse>(roles::RecordRequest)>;

  OwnNode(Exchange through, Identity self) : hospital(std::move(self)), exchange(std::move(through)) {}
  // REQUIRES: the client has the hospital's own credentials, and outlives this.
  OwnNode(RecordsClient& client, const Identity& self)
      : OwnNode([&client, self](roles::RecordRequest request) { return client.exchange(self, std::move(request)); }, self) {}

  Identity hospital;
  Exchange exchange;
};

template <class Answer>
[[nodiscard]] Result<Answer> decoded_answer(const Result<Bytes>& message) {
  if (!message) return tl::unexpected(message.error());
  return decode<Answer>(*message).map_error([](Reject why) { return Failure::of(why); });
}

}  // namespace caduceus
