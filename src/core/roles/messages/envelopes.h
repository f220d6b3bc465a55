// Turns the requests of request_list.h and their answers into the bytes of a hospital's records port, and back (docs/reference/formats.md,
// "Records"). Released programs wrap many of them in envelopes, which no other code needs to know.
#pragma once

#include <memory>

#include "core/base/large_variant.h"
#include "core/base/refusal.h"
#include "core/roles/messages/request_list.h"

namespace caduceus::roles {

constexpr std::size_t most_record_request = 2U << 20U;  // bytes of a frame
constexpr std::size_t most_whole_answer = 4U << 20U;  // bytes of an Answer
constexpr std::size_t most_record_response = 5U << 20U;  // bytes of a frame
constexpr std::size_t most_number_request = 1U << 20U;  // bytes of a request about record numbers

// Holds any request in its encoding. Copies share the bytes, which are wiped in the end, since some requests contain keys.
class RecordRequest {
 public:
  RecordRequest() = default;
  template <IsRequest Request>
  RecordRequest(const Request& request) : RecordRequest(row_of<Request>, encode_secret(request).expose()) {}

  // Returns the request that the bytes of all its IntakeParts make up. Errors: Reject::unknown_value, program_outdated.
  [[nodiscard]] static Checked<RecordRequest> from_parts(ByteView whole);
  // Returns what has to be sent, in order: this request, or its IntakeParts. Errors: Reject::too_long.
  [[nodiscard]] Checked<std::vector<RecordRequest>> parts(Rng& rng) const;

  // Returns null for a request in a known envelope that this release does not know.
  [[nodiscard]] const RequestRow* row() const { return row_; }
  template <IsRequest Request>
  [[nodiscard]] bool is() const {
    return row_ == row_of<Request>;
  }
  // Decodes the request, which may take long. Errors: Reject::unknown_value if it is another one; as decode().
  template <IsRequest Request>
  [[nodiscard]] Checked<Request> as() const {
    return is<Request>() ? decode<Request>(body().expose()) : reject(Reject::unknown_value);
  }

  // A request is the last thing in its frame. Reading it decodes only the envelope.
  [[nodiscard]] ByteView bytes() const { return bytes_->expose(); }
  [[nodiscard]] Checked<void> read_from(Reader& reader);

 private:
  RecordRequest(const RequestRow* row, ByteView body);
  [[nodiscard]] SecretBytes body() const;

  const RequestRow* row_ = nullptr;
  std::shared_ptr<const SecretBytes> bytes_;
};

// Returns the request that asks whether a hospital is up, and how far its replica of SUP has come. Its answer is a ProtocolNumber.
[[nodiscard]] constexpr AskPart protocol_probe() { return {{}, UINT32_MAX, UINT32_MAX}; }
[[nodiscard]] bool is_protocol_probe(const RecordRequest& request);

// These three carry an encoded answer. The request's envelope decides which one is used.
struct HolderAnswer {
  Blob<0, 1U << 20U> message;
  static auto fields(auto& self, auto visit) { return visit(self.message); }
};
struct ConsoleAnswer {
  std::optional<Blob<0, 5'000'000>> message;  // none: the node is still indexing, and the client asks again
  static auto fields(auto& self, auto visit) { return visit(self.message); }
};
struct EncodedAnswer {
  static constexpr std::size_t most_bytes = 4U << 20U;

  Blob<0, most_bytes> message;
  static auto fields(auto& self, auto visit) { return visit(self.message); }
};

// The answers that have a number of their own. Any other is encoded, so a new request adds nothing here. RecordList and PatientNames
// answer no request any more, and only keep the later numbers in place.
struct RecordResponseKinds {
  using Variant = std::variant<Refusal, Done, MailList, Reply, Ack, Uploaded, Delivered, Answer, StreamedAnswer, Part, Backing,
                               sup::Committed, Accesses, RecordStatus, ErasureReceipt, LogList, DisputeList, Checkpoint, RecordList,
                               PatientNames, NetworkFiles, HandedPart, HolderAnswer, ProtocolNumber, SignedStatuses, History, Register,
                               EndedRights, Renewals, Directories, ConsoleAnswer, ReplicaPage, ChannelList, Notified, SuccessorToken,
                               ErrorReports, DocumentProgress, CatalogueReply, EncodedAnswer>;
};
using RecordResponse = LargeVariant<RecordResponseKinds>;
template <class T>
constexpr bool has_own_number = alternative_index<T, RecordResponse::Variant> < std::variant_size_v<RecordResponse::Variant>;
// Says whether the answers to this envelope's requests are sent under their own numbers, where they have one.
constexpr bool keeps_numbers(RequestEnvelope envelope) {
  return envelope == RequestEnvelope::none || envelope == RequestEnvelope::vault || envelope == RequestEnvelope::links;
}

// The hospital's side: the first makes a response of any answer, and the second gives it the form that the request's envelope demands.
template <class T>
[[nodiscard]] RecordResponse response_with(T answer) {
  if constexpr (has_own_number<T>) {
    return answer;
  } else {
    return EncodedAnswer{{encode(answer)}};
  }
}
[[nodiscard]] RecordResponse as_sent(RequestEnvelope envelope, RecordResponse response);
[[nodiscard]] inline RecordResponse still_indexing() { return ConsoleAnswer{}; }

// The client's side.

// Says whether the request has to be sent again, because the node is still indexing. Only an administrator's own node is believed in that,
// since another hospital could keep a client asking for ever.
[[nodiscard]] bool must_ask_again(const RecordRequest& request, const RecordResponse& response);
// Returns the encoded answer in a response, or null if it has none.
[[nodiscard]] const Bytes* carried_bytes(const RecordResponse& response);

template <class T, RequestEnvelope Envelope>
struct AnswerReader {
  static std::optional<T> take(RecordResponse& response) {
    if constexpr (has_own_number<T> && keeps_numbers(Envelope)) {
      T* const answer = std::get_if<T>(&response);
      return answer != nullptr ? std::optional<T>(std::move(*answer)) : std::nullopt;
    } else {
      const Bytes* const bytes = carried_bytes(response);
      Checked<T> answer = bytes != nullptr ? decode<T>(*bytes) : reject(Reject::reply_kind);
      return answer ? std::optional<T>(std::in_place, *std::move(answer)) : std::nullopt;
    }
  }
};
template <class A, class B, RequestEnvelope Envelope>
struct AnswerReader<std::variant<A, B>, Envelope> {
  static std::optional<std::variant<A, B>> take(RecordResponse& response) {
    if (auto first = AnswerReader<A, Envelope>::take(response)) return *std::move(first);
    return AnswerReader<B, Envelope>::take(response);
  }
};
// Returns nothing for a refusal, and for any response that does not answer this request.
template <IsRequest Request>
[[nodiscard]] std::optional<AnswerTo<Request>> answer_to(RecordResponse response) {
  return AnswerReader<AnswerTo<Request>, row_of<Request>->envelope>::take(response);
}

// A request and its response have the same number, which the client chooses.
struct NumberedRequest {
  std::uint64_t number = 0;
  RecordRequest request;
  static auto fields(auto& self, auto visit) { return visit(self.number, self.request); }
};
struct NumberedResponse {
  std::uint64_t number = 0;
  RecordResponse response;
  static auto fields(auto& self, auto visit) { return visit(self.number, self.response); }
};

}  // namespace caduceus::roles

template <>
struct caduceus::Codec<caduceus::roles::RecordRequest> {
  static void write(auto& writer, const roles::RecordRequest& request) { writer.append(request.bytes()); }
  static Checked<void> read(Reader& reader, roles::RecordRequest& request) { return request.read_from(reader); }
};

extern template class caduceus::LargeVariant<caduceus::roles::RecordResponseKinds>;
extern template struct caduceus::Codec<caduceus::roles::RecordResponse::Variant>;
