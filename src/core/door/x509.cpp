#include "core/door/x509.h"

#include <charconv>
#include <chrono>

#include "core/base/check.h"
#include "core/door/der.h"

namespace caduceus::door {
namespace {

constexpr std::array all_roles = {Role::hospital, Role::doctor, Role::patient, Role::patient_med, Role::miner};

constexpr auto before_seed = "\x30\x2e\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20"sv;

// Der is a cursor over elements. After a fault all cursors of one certificate give nothing, and `is_good` is false.
struct Der {
  ByteView rest;
  bool& is_good;

  ByteView take(std::size_t size) {
    is_good = is_good && size <= rest.size();
    const ByteView taken = rest.first(is_good ? size : 0);
    rest = rest.subspan(taken.size());
    return taken;
  }
  std::size_t number(std::size_t size) {
    std::size_t value = 0;
    for (const Byte one : take(size)) value = value << 8U | one;
    return value;
  }
  void expect(std::string_view bytes) { is_good = as_text(take(bytes.size())) == bytes; }
  void expect_end() const { is_good = is_good && rest.empty(); }
  // Takes an element, and returns a cursor over its content.
  Der enter(Byte tag) {
    is_good = number(1) == tag;
    std::size_t size = number(1);
    is_good = is_good && size != 0x80 && size <= 0x82;
    if (size > 0x80) size = number(size - 0x80);
    return {take(size), is_good};
  }
};

// Reads "261225120000Z", which has four digits for years from 2050 on.
Time read_time(Der& from) {
  const bool is_short = !from.rest.empty() && from.rest.front() == utc_time;
  Der text = from.enter(is_short ? utc_time : generalized_time);
  const auto digits = [&](std::size_t count) {
    unsigned value = 0;
    for (const Byte one : text.take(count)) {
      from.is_good = from.is_good && one >= '0' && one <= '9';
      value = 10 * value + (one & 0x0fU);
    }
    return value;
  };
  unsigned year = digits(is_short ? 2 : 4);
  if (is_short) year += year < 50 ? 2000 : 1900;
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(year)), std::chrono::month(digits(2)),
                                         std::chrono::day(digits(2))};
  from.is_good = from.is_good && year >= 1970 && date.ok();
  if (!from.is_good) return {};
  auto seconds = static_cast<std::uint64_t>(std::chrono::sys_days(date).time_since_epoch().count());
  for (const unsigned parts : {24U, 60U, 60U}) seconds = seconds * parts + digits(2);
  text.expect("Z");
  return Time(1000 * seconds);
}

void read_extensions(Der all, Certificate& into) {
  while (all.is_good && !all.rest.empty()) {
    Der one = all.enter(sequence_of);
    if (as_text(one.rest).starts_with(members_word)) {
      one.expect(members_word);
      into.word = joined({one.enter(octets).rest});
    } else if (into.name.empty() && as_text(one.rest).starts_with(critical_name)) {
      one.expect(critical_name);
      Der names = one.enter(octets).enter(sequence_of);
      into.name = as_text(names.enter(uri).rest);
      names.expect_end();
    }
  }
}

Ed25519Key key_in(const SecretBytes& key) {
  CHECK(key.size() > before_seed.size());
  return Ed25519Key(key.expose().subspan(before_seed.size()));
}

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

std::string member_name(const Identity& member) {
  return "caduceus:" + std::string(name(member.role)) + ":" + member.name.value + ":" + std::to_string(member.version);
}

Checked<Identity> parse_member_name(std::string_view text) {
  const std::size_t role_at = text.find(':') + 1;
  const std::size_t name_at = text.find(':', role_at) + 1;
  const std::size_t version_at = text.find(':', name_at) + 1;
  if (role_at == 0 || name_at == 0 || version_at == 0) return reject(Reject::certificate_name);
  const std::string_view role = text.substr(role_at, name_at - 1 - role_at);
  const auto known = std::ranges::find(all_roles, role, [](Role one) { return name(one); });
  if (known == all_roles.end()) return reject(Reject::certificate_name);

  Identity identity{*known, {std::string(text.substr(name_at, version_at - 1 - name_at))}, 0};
  std::from_chars(text.data() + version_at, text.data() + text.size(), identity.version);
  // Decoding the identity checks all rules of names. A text that the identity does not give again was another one.
  if (!decode<Identity>(encode(identity)) || member_name(identity) != text) return reject(Reject::certificate_name);
  return identity;
}

Checked<Certificate> read_certificate(ByteView der) {
  Certificate read;
  bool is_good = true;
  Der file{der, is_good};
  Der whole = file.enter(sequence_of);
  file.expect_end();
  const ByteView from_signed = whole.rest;
  Der fields = whole.enter(sequence_of);
  read.signed_part = joined({from_signed.first(from_signed.size() - whole.rest.size())});
  whole.expect(before_signature);
  std::ranges::copy(whole.take(read.signature.size()), read.signature.begin());
  whole.expect_end();

  fields.expect(version_3);
  for (const Byte passed : {integer, sequence_of}) fields.enter(passed);  // serial number, algorithm
  read.is_own = as_text(fields.enter(sequence_of).rest) == any_member;
  Der validity = fields.enter(sequence_of);
  read.from = read_time(validity);
  read.until = read_time(validity);
  fields.enter(sequence_of);  // the subject
  fields.expect(before_key);
  std::ranges::copy(fields.take(read.key.size()), read.key.begin());
  read_extensions(fields.enter(extensions).enter(sequence_of), read);
  if (!is_good) return reject(Reject::certificate_encoding);
  return read;
}

Checked<void> check_issued(const Certificate& certificate, ByteView authority, Time now) {
  TRY(const Certificate issuer, read_certificate(authority));
  const bool is_in_time = std::max(certificate.from, issuer.from) <= now && now < std::min(certificate.until, issuer.until) + 1000;
  if (certificate.name.empty() || !is_in_time || !issuer.verifies(certificate.signed_part, certificate.signature)) {
    return reject(Reject::session_certificate);
  }
  return {};
}

SecretBytes private_key(const SecretKey& seed) {
  SecretBytes key(as_bytes(before_seed));
  key.append(seed.expose());
  return key;
}

Bytes32 public_key(const SecretBytes& key) { return key_in(key).public_key(); }

Ed25519Signature sign(const SecretBytes& key, ByteView message) { return key_in(key).sign(message); }

Bytes request_certificate(const SecretBytes& key) {
  // It has version 1, no subject and no attributes.
  const Bytes asked = joined({as_bytes("\x30\x33\x02\x01\x00\x30\x00"sv), as_bytes(before_key), public_key(key), as_bytes("\xa0\x00"sv)});
  return joined({as_bytes("\x30\x7f"sv), asked, as_bytes(before_signature), sign(key, asked)});
}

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

}  // namespace caduceus::door

namespace caduceus {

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
