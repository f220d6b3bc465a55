// Makes a page of places from a node before protocol 4, which takes a question for each record (MedReader of chain_reader.h).
#include <algorithm>

#include "client/network/chain_reader.h"

namespace caduceus {

Result<med::Places> MedReader::ask_places_singly(Node& node, std::span<const TransactionHash> records) {
  constexpr std::size_t at_once = 128;
  const std::size_t count = std::min(records.size(), at_once);
  std::vector<med::ClientRequest> requests(count + 1);
  for (std::size_t i = 0; i < count; ++i) requests[i].request = med::AskPlace{records[i]};
  requests.back().request = med::Question(med::AskAnchor{Height(UINT64_MAX)});
  TRY(std::vector<med::ClientResponse> answers, ask_all(node, requests));
  med::Places shown;
  shown.places.items.resize(count);
  for (std::size_t i = 0; i < count; ++i) {
    if (auto* const place = std::get_if<med::Place>(&answers[i].response)) shown.places.items[i] = std::move(*place);
  }
  if (auto* const newest = std::get_if<CommitProof>(std::get_if<med::Reply>(&answers.back().response)))
    shown.certificate = std::move(*newest);
  return shown;
}

}  // namespace caduceus
