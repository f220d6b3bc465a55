#include "core/roles/catalogue_request.h"

#include "core/base/signed_part.h"
#include "core/crypto/primitives/hash.h"

namespace caduceus::roles {
namespace {

// Each is the purpose of a signature, and the use under which that message is sealed.
constexpr std::string_view catalogue_purpose = "catalogue";
constexpr std::string_view catalogue_page_purpose = "catalogue-page";

RightId stop_tags_right() { return hash({as_bytes("stop tags")}); }

// Returns the licence in the query's right, if it shows one that has to be verified.
const SignedLicence* shown_licence(const CatalogueQuery& query) {
  if (!query.shown) return nullptr;
  if (const auto* const grant = std::get_if<GrantRight>(&*query.shown)) return &grant->request.licence;
  const auto* const emergency = std::get_if<EmergencyRight>(&*query.shown);
  return emergency != nullptr ? &emergency->request.licence : nullptr;
}

Bytes32 page_statement(const CatalogueRequest& request, ByteView answer) {
  Bytes32 statement = hash({hash({encode(request)}), answer});
  declassify(statement);  // a hash says nothing of the page's tokens
  return statement;
}

// The tags follow the lost periods, which therefore cannot be omitted.
void append_stop_tags(SecretBytes& body, const CatalogueAnswer& answer) {
  if (!answer.lost_periods.value) body.append(encode(LostPeriods{}));
  for (const CatalogueResult& result : answer.results.items) {
    if (const auto* const page = std::get_if<CataloguePage>(&result)) body.append(encode(page->stop_tags));
  }
}

Checked<void> read_stop_tags(Reader& reader, CatalogueAnswer& answer) {
  if (answer.lost_periods.value && answer.lost_periods.value->items.empty()) answer.lost_periods = {};
  if (reader.left() == 0) return {};
  for (CatalogueResult& result : answer.results.items) {
    if (auto* const page = std::get_if<CataloguePage>(&result)) TRY_VOID(caduceus::read(reader, page->stop_tags));
  }
  return {};
}

}  // namespace

RightId grant_right_id(const Identity& patient, const Bytes32& policy) { return hash({as_bytes("grant right"), encode(patient), policy}); }

RightId emergency_right_id(const Identity& patient, const Bytes32& htxu) {
  return hash({as_bytes("emergency right"), encode(patient), htxu});
}

RightId author_right_id(const Identity& patient, const Identity& author) {
  return hash({as_bytes("author right"), encode(patient), encode(author)});
}

RightId right_id(const ShownRight& right, const Identity& reader) {
  if (const auto* const grant = std::get_if<GrantRight>(&right)) {
    return grant_right_id(grant->request.policy.patient, policy_hash(grant->request.policy));
  }
  if (const auto* const emergency = std::get_if<EmergencyRight>(&right)) {
    return emergency_right_id(emergency->request.scope.patient, emergency->request.htxu);
  }
  return author_right_id(std::get<AuthorRight>(right).patient, reader);
}

bool CatalogueRequest::wants_stop_tags() const { return !queries.items.empty() && queries.items.back().right == stop_tags_right(); }

Checked<void> CatalogueRequest::check() const {
  std::size_t shown = 0;
  for (const CatalogueQuery& query : queries.items) {
    if (query.shown && right_id(*query.shown, reader()) != query.right) return reject(Reject::right_unknown);
    const SignedLicence* const inner = shown_licence(query);
    if (inner == nullptr) continue;
    if (++shown > most_shown) return reject(Reject::too_long);
    if (encode(*inner) != encode(licence)) return reject(Reject::request_licence);
  }
  return {};
}

std::size_t queries_that_fit(std::span<const CatalogueQuery> queries) {
  std::size_t count = 0;
  std::size_t bytes = 0;
  std::size_t shown = 0;
  for (const CatalogueQuery& query : queries) {
    bytes += encode(query).size();
    if (shown_licence(query) != nullptr) ++shown;
    if (count + 1 == CatalogueRequest::most_queries || bytes > most_catalogue_bytes || shown > CatalogueRequest::most_shown) break;
    ++count;
  }
  return count;
}

Checked<void> CatalogueItem::check() const {
  if (terms.has_value() == (state == ItemState::gone) || place == catalogue_place) return reject(Reject::catalogue_page);
  return {};
}

std::uint16_t outdated_tag(const Bytes32& policy, std::string_view handle) {
  const Bytes32 digest = hash({as_bytes("outdated"), policy, as_bytes(handle)});
  return static_cast<std::uint16_t>(digest[0] << 8U | digest[1]);
}

Checked<void> CataloguePage::check() const {
  if (!tokens.items.empty() && tokens.items.size() != items.items.size()) return reject(Reject::catalogue_page);
  return {};
}

Checked<CatalogueRequester> CatalogueRequester::begin(const G1& ppub, const SigningKey& reader, const SignedLicence& licence,
                                                      const Party& hospital, std::vector<CatalogueQuery> queries, Time now, Rng& rng,
                                                      bool wants_stamps, bool wants_stop_tags) {
  if (queries.empty() && !wants_stamps) return reject(Reject::too_short);
  if (queries_that_fit(queries) < queries.size()) return reject(Reject::too_long);
  if (licence.licence.doctor != reader.identity) return reject(Reject::request_licence);
  if (wants_stop_tags && !queries.empty()) queries.push_back({stop_tags_right()});
  CatalogueRequester requester;
  requester.hospital_ = hospital.key;
  requester.reply_ = SealingKey::random(reader.identity, rng);
  CatalogueRequest& request = requester.request_;
  request = {hospital.key.identity, now, licence, normalised(requester.reply_.public_key), {std::move(queries)}, wants_stamps, {}};
  TRY_VOID(request.check());
  request.signature = sign(ppub, reader, catalogue_purpose, signed_part(request), rng);
  requester.sealed_ = seal_to(request.hospital, hospital.sealing, catalogue_purpose, encode(request), rng);
  return requester;
}

Checked<CatalogueAnswer> CatalogueRequester::open(const G1& ppub, const SealedTo& answer) const {
  TRY(const SecretBytes plain, open_sealed(reply_, catalogue_page_purpose, answer));
  Reader reader(plain.expose());
  Signature signature;
  TRY_VOID(caduceus::read(reader, signature));
  const ByteView body = plain.expose().last(reader.left());
  TRY_VOID(caduceus::verify(ppub, hospital_, catalogue_page_purpose, page_statement(request_, body), signature));
  CatalogueAnswer opened;
  TRY_VOID(caduceus::read(reader, opened));
  if (opened.results.items.size() != request_.queries.items.size()) return reject(Reject::catalogue_page);
  if (request_.wants_stop_tags()) {
    TRY_VOID(read_stop_tags(reader, opened));
    opened.results.items.pop_back();
  }
  if (reader.left() > 0) return reject(Reject::trailing_bytes);
  return opened;
}

Checked<CatalogueRequest> open_catalogue_request(const SealingKey& hospital, const SealedTo& sealed) {
  TRY(const SecretBytes plain, open_sealed(hospital, catalogue_purpose, sealed));
  return decode<CatalogueRequest>(plain.expose());
}

Checked<void> verify(const G1& ppub, const Identity& self, const CatalogueRequest& request, const HospitalView& view) {
  if (request.hospital != self) return reject(Reject::grant_not_for_us);
  TRY_VOID(not_identity(request.reply_key));
  TRY_VOID(check_standing(ppub, request.licence, request.time, view));
  return caduceus::verify(ppub, view.doctor, catalogue_purpose, signed_part(request), request.signature);
}

SealedTo seal_catalogue_answer(const G1& ppub, const SigningKey& hospital, const CatalogueRequest& request, const CatalogueAnswer& answer,
                               Rng& rng) {
  SecretBytes body = encode_secret(answer);
  if (request.wants_stop_tags()) append_stop_tags(body, answer);
  SecretBytes plain = encode_secret(sign(ppub, hospital, catalogue_page_purpose, page_statement(request, body.expose()), rng));
  plain.append(body.expose());
  return seal_to(request.reader(), request.reply_key, catalogue_page_purpose, plain.expose(), rng);
}

}  // namespace caduceus::roles
