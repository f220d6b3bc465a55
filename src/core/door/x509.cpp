#include "core/door/x509.h"

#include <chrono>

#include "core/base/check.h"
#include "core/door/der.h"

namespace caduceus::door {
namespace {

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

}  // namespace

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

}  // namespace caduceus::door
