#include "core/door/own_certificate.h"

#include <chrono>

#include "core/door/der.h"
#include "core/door/member_name.h"

namespace caduceus {
namespace door {
namespace {

constexpr std::string_view certificate_purpose = "certificate";
constexpr std::uint64_t last_second = 253'402'300'799;  // of the year 9999
constexpr auto ed25519 = before_signature.substr(0, 7);
// These extensions say what a certificate that the authority issued says: no CA, digitalSignature, serverAuth and clientAuth.
constexpr auto for_connections =
    "\x30\x0c\x06\x03\x55\x1d\x13\x01\x01\xff\x04\x02\x30\x00"
    "\x30\x0e\x06\x03\x55\x1d\x0f\x01\x01\xff\x04\x04\x03\x02\x07\x80"
    "\x30\x1d\x06\x03\x55\x1d\x25\x04\x16\x30\x14\x06\x08\x2b\x06\x01\x05\x05\x07\x03\x01\x06\x08\x2b\x06\x01\x05\x05\x07\x03\x02"sv;

// REQUIRES: the parts have less than 64 KiB.
Bytes element(Byte tag, std::initializer_list<ByteView> parts) {
  const Bytes content = joined(parts);
  const std::size_t size = content.size();
  const ByteArray<3> length{static_cast<Byte>(size > 0xff ? 0x82 : 0x81), static_cast<Byte>(size > 0xff ? size >> 8U : size),
                            static_cast<Byte>(size)};
  return joined({{&tag, 1}, size < 0x80 ? ByteView(length).last(1) : ByteView(length).first(size > 0xff ? 3 : 2), content});
}

Bytes time_element(Time time) {
  const std::uint64_t seconds = std::min(time.value() / 1000, last_second);
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(static_cast<int>(seconds / 86'400)))};
  const auto year = static_cast<unsigned>(static_cast<int>(date.year())), of_day = static_cast<unsigned>(seconds % 86'400);
  Bytes text;
  for (const unsigned pair : {year / 100, year % 100, static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), of_day / 3600,
                              of_day / 60 % 60, of_day % 60}) {
    for (const unsigned digit : {pair / 10, pair % 10}) text.push_back(static_cast<Byte>('0' + digit));
  }
  const bool is_short = year < 2050;
  return element(is_short ? utc_time : generalized_time, {ByteView(text).subspan(is_short ? 2 : 0), as_bytes("Z")});
}

Bytes validity_of(const Certificate& own) { return element(sequence_of, {time_element(own.from), time_element(own.until)}); }

// Returns what the member's identity key signs.
Bytes vouched_for(const Certificate& own) { return joined({own.key, validity_of(own), as_bytes(own.name)}); }

// Returns what the Ed25519 key signs. REQUIRES: the word is a Signature.
Bytes signed_part_of(const Certificate& own) {
  const Bytes name = element(octets, {element(sequence_of, {element(uri, {as_bytes(own.name)})})});
  const Bytes all = element(sequence_of, {element(sequence_of, {as_bytes(critical_name), name}), as_bytes(for_connections),
                                          element(sequence_of, {as_bytes(members_word), element(octets, {own.word})})});
  const Bytes member = element(sequence_of, {as_bytes(any_member)});
  return element(sequence_of, {as_bytes(version_3), element(integer, {as_bytes("@"), ByteView(own.word).last(15)}), as_bytes(ed25519),
                               member, validity_of(own), member, as_bytes(before_key), own.key, element(extensions, {all})});
}

}  // namespace

Checked<VerificationKey> maker_of(const Certificate& certificate, ByteView ppub) {
  TRY(Identity member, parse_member_name(certificate.name));
  const auto word = decode<Signature>(certificate.word);
  const auto master = decode<G1>(ppub);
  if (!word || !master) return reject(Reject::certificate_signature);
  VerificationKey maker{std::move(member), word->public_point};
  // Writing it again leaves no room for another extension, another use of the key, or a second name.
  if (certificate.signed_part != signed_part_of(certificate) || !certificate.verifies(certificate.signed_part, certificate.signature) ||
      !verify(*master, maker, certificate_purpose, vouched_for(certificate), *word)) {
    return reject(Reject::certificate_signature);
  }
  return maker;
}

Checked<void> check_trusted(const Certificate& certificate, const Trust& trust, Time now) {
  if (!certificate.is_own) return check_issued(certificate, trust.authority, now);
  if (now < certificate.from || now >= certificate.until + 1000) return reject(Reject::session_certificate);
  TRY_VOID(maker_of(certificate, trust.ppub));
  return {};
}

}  // namespace door

Bytes own_certificate(const SecretBytes& tls_key, const G1& ppub, const SigningKey& member, const Validity& validity, Rng& rng) {
  door::Certificate own;
  own.name = door::member_name(member.identity);
  own.key = door::public_key(tls_key);
  own.from = validity.from;
  own.until = validity.until;
  own.word = encode(sign(ppub, member, door::certificate_purpose, door::vouched_for(own), rng));
  const Bytes part = door::signed_part_of(own);
  return door::element(door::sequence_of, {part, as_bytes(door::before_signature), door::sign(tls_key, part)});
}

}  // namespace caduceus
