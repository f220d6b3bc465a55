#include "core/roles/messages/envelopes.h"

namespace caduceus::roles {
namespace {

enum class Carrier : Byte { holder, console, encoded };

// An envelope is the outer request with this number. It holds a blob with the inner request's number and fields.
struct EnvelopeFormat {
  RequestEnvelope envelope;
  Byte number;
  std::size_t most_bytes;
  Carrier carrier;

  // An envelope that holds only one request omits that request's number.
  [[nodiscard]] bool has_numbers() const { return envelope != RequestEnvelope::intake_part && envelope != RequestEnvelope::endpoints; }
};
constexpr std::array<EnvelopeFormat, 12> envelope_formats{{
    {RequestEnvelope::issuer, 35, 1U << 16U, Carrier::holder},
    {RequestEnvelope::vault, 36, 1U << 20U, Carrier::holder},
    {RequestEnvelope::console, 53, 32'768, Carrier::console},
    {RequestEnvelope::front_desk, 57, 66'000, Carrier::holder},
    {RequestEnvelope::numbers, 63, most_number_request, Carrier::console},
    {RequestEnvelope::intake_part, 64, 1'100'000, Carrier::console},
    {RequestEnvelope::consent, 67, 1'100'000, Carrier::encoded},
    {RequestEnvelope::orders, 68, 1U << 16U, Carrier::console},
    {RequestEnvelope::new_keys, 69, 32'768, Carrier::encoded},
    {RequestEnvelope::endpoints, 71, 4U << 20U, Carrier::encoded},
    {RequestEnvelope::transfer, 73, 512U << 10U, Carrier::encoded},  // The first field, an identity, stands before the blob.
    {RequestEnvelope::links, 74, 400U << 10U, Carrier::encoded},
}};
// The envelope `feeds` is the request of this number in `intake`, whose requests travel in IntakeParts.
constexpr Byte feeds_in_intake = 5;

// The numbers of deleted requests. They are never used again, so that a program which still sends one is told to upgrade.
constexpr std::array<std::pair<RequestEnvelope, Byte>, 5> deleted_requests{{{RequestEnvelope::none, 22},
                                                                            {RequestEnvelope::none, 28},
                                                                            {RequestEnvelope::none, 30},
                                                                            {RequestEnvelope::none, 38},
                                                                            {RequestEnvelope::intake, 3}}};

constexpr Reject why_unknown(RequestEnvelope envelope, Byte number) {
  return std::ranges::count(deleted_requests, std::pair(envelope, number)) > 0 ? Reject::program_outdated : Reject::unknown_value;
}

bool travels_in_parts(RequestEnvelope envelope) { return envelope == RequestEnvelope::intake || envelope == RequestEnvelope::feeds; }

// REQUIRES: it is not `none`.
const EnvelopeFormat& format_of(RequestEnvelope envelope) {
  return *std::ranges::find(envelope_formats, travels_in_parts(envelope) ? RequestEnvelope::intake_part : envelope,
                            &EnvelopeFormat::envelope);
}

#define CADUCEUS_ROW_OF(Request, ...) row_of<Request>,
constexpr std::array request_rows{CADUCEUS_REQUESTS(CADUCEUS_ROW_OF)};
#undef CADUCEUS_ROW_OF

constexpr const RequestRow* find_row(RequestEnvelope envelope, Byte number) {
  for (const RequestRow* const row : request_rows) {
    if (row->envelope == envelope && row->number == number) return row;
  }
  return nullptr;
}

// Returns null unless this outer request is an envelope.
constexpr const EnvelopeFormat* find_format(Byte number) {
  for (const EnvelopeFormat& format : envelope_formats) {
    if (format.number == number) return &format;
  }
  return nullptr;
}

constexpr bool has_a_free_number(const RequestRow* row) {
  if (why_unknown(row->envelope, row->number) == Reject::program_outdated) return false;
  if (row->envelope == RequestEnvelope::none && find_format(row->number) != nullptr) return false;
  return find_row(row->envelope, row->number) == row && (row->envelope != RequestEnvelope::intake || row->number != feeds_in_intake);
}
static_assert(std::ranges::all_of(request_rows, has_a_free_number), "A request in request_list.h has a number that is taken.");

bool is_still_indexing(const RecordResponse& response) {
  const auto* const answer = std::get_if<ConsoleAnswer>(&response);
  return answer != nullptr && !answer->message;
}

// Takes the fields that stand before an envelope's blob off the front of these bytes, and returns them.
Checked<ByteView> take_outer_fields(RequestEnvelope envelope, ByteView& bytes) {
  Reader reader(bytes);
  Identity from;
  if (envelope == RequestEnvelope::transfer) TRY_VOID(read(reader, from));
  const ByteView taken = bytes.first(bytes.size() - reader.left());
  bytes = bytes.last(reader.left());
  return taken;
}

}  // namespace

RecordRequest::RecordRequest(const RequestRow* row, ByteView body) : row_(row) {
  SecretWriter writer;
  if (row->envelope == RequestEnvelope::none || travels_in_parts(row->envelope)) {
    if (row->envelope == RequestEnvelope::feeds) write(writer, feeds_in_intake);
    write(writer, row->number);
  } else {
    const EnvelopeFormat& format = format_of(row->envelope);
    write(writer, format.number);
    writer.append(take_outer_fields(row->envelope, body).value_or(ByteView()));
    write_length(writer, body.size() + (format.has_numbers() ? 1 : 0));
    if (format.has_numbers()) write(writer, row->number);
  }
  writer.append(body);
  bytes_ = std::make_shared<SecretBytes>(writer.take());
}

SecretBytes RecordRequest::body() const {
  ByteView rest = bytes().subspan(row_->envelope == RequestEnvelope::feeds ? 2 : 1);
  if (row_->envelope == RequestEnvelope::none || travels_in_parts(row_->envelope)) return SecretBytes(rest);
  SecretBytes fields(take_outer_fields(row_->envelope, rest).value_or(ByteView()));
  fields.append(rest.subspan(sizeof(std::uint32_t) + (format_of(row_->envelope).has_numbers() ? 1 : 0)));
  return fields;
}

Checked<void> RecordRequest::read_from(Reader& reader) {
  TRY(const ByteView all, reader.take(std::max<std::size_t>(reader.left(), 1)));
  bytes_ = std::make_shared<SecretBytes>(all);
  const EnvelopeFormat* const format = find_format(all.front());
  if (format == nullptr) {
    row_ = find_row(RequestEnvelope::none, all.front());
    return row_ != nullptr ? Checked<void>() : reject(why_unknown(RequestEnvelope::none, all.front()));
  }
  ByteView rest = all.subspan(1);
  TRY_VOID(take_outer_fields(format->envelope, rest));
  Reader blob(rest);
  TRY(const std::size_t length, read_length(blob, 1, format->most_bytes));
  TRY(const ByteView inner, blob.take(length));
  row_ = find_row(format->envelope, format->has_numbers() ? inner.front() : 0);
  return blob.left() == 0 ? Checked<void>() : reject(Reject::trailing_bytes);
}

Checked<RecordRequest> RecordRequest::from_parts(ByteView whole) {
  RecordRequest request;
  if (!whole.empty()) request.row_ = find_row(RequestEnvelope::intake, whole[0]);
  if (whole.size() > 1 && whole[0] == feeds_in_intake) request.row_ = find_row(RequestEnvelope::feeds, whole[1]);
  if (request.row_ == nullptr) return reject(whole.empty() ? Reject::unknown_value : why_unknown(RequestEnvelope::intake, whole[0]));
  request.bytes_ = std::make_shared<SecretBytes>(whole);
  return request;
}

Checked<std::vector<RecordRequest>> RecordRequest::parts(Rng& rng) const {
  if (!travels_in_parts(row_->envelope)) return std::vector{*this};
  if (bytes().size() > most_intake_message) return reject(Reject::too_long);
  std::vector<RecordRequest> all;
  for (IntakePart part{rng.bytes<16>(), 0, false}; !part.is_last; part.offset += static_cast<std::uint32_t>(IntakePart::most_bytes)) {
    const ByteView piece = bytes().subspan(part.offset, std::min(IntakePart::most_bytes, bytes().size() - part.offset));
    part.bytes.value.assign(piece.begin(), piece.end());
    part.is_last = part.offset + piece.size() == bytes().size();
    all.emplace_back(part);
  }
  return all;
}

bool is_protocol_probe(const RecordRequest& request) {
  return std::ranges::equal(request.bytes(), RecordRequest(protocol_probe()).bytes());
}

RecordResponse as_sent(RequestEnvelope envelope, RecordResponse response) {
  auto* const encoded = std::get_if<EncodedAnswer>(&response);
  const bool is_final = std::holds_alternative<Refusal>(response) || is_still_indexing(response) || envelope == RequestEnvelope::none;
  if (is_final || (encoded == nullptr && keeps_numbers(envelope))) return response;
  Bytes bytes = encoded != nullptr ? std::move(encoded->message.value) : encode(response);
  if (encoded == nullptr) bytes.erase(bytes.begin());  // the answer's own number
  if (format_of(envelope).carrier == Carrier::holder) return HolderAnswer{{std::move(bytes)}};
  if (format_of(envelope).carrier == Carrier::console) return ConsoleAnswer{decltype(ConsoleAnswer::message)::value_type{std::move(bytes)}};
  return EncodedAnswer{{std::move(bytes)}};
}

bool must_ask_again(const RecordRequest& request, const RecordResponse& response) {
  return request.row()->envelope == RequestEnvelope::console && is_still_indexing(response);
}

const Bytes* carried_bytes(const RecordResponse& response) {
  if (const auto* const answer = std::get_if<HolderAnswer>(&response)) return &answer->message.value;
  if (const auto* const answer = std::get_if<EncodedAnswer>(&response)) return &answer->message.value;
  const auto* const answer = std::get_if<ConsoleAnswer>(&response);
  return answer != nullptr && answer->message ? &answer->message->value : nullptr;
}

}  // namespace caduceus::roles

template class caduceus::LargeVariant<caduceus::roles::RecordResponseKinds>;
template struct caduceus::Codec<caduceus::roles::RecordResponse::Variant>;
