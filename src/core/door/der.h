// Has the parts of DER that reading and writing certificates share. Only sources of this folder include this header.
#pragma once

#include "core/base/codec.h"

namespace caduceus::door {

using namespace std::string_view_literals;

// These are tags.
inline constexpr Byte integer = 0x02, octets = 0x04, utc_time = 0x17, generalized_time = 0x18, sequence_of = 0x30, uri = 0x86,
                      extensions = 0xa3;
// These stand before a key or a signature (RFC 8410), or are always the same.
inline constexpr auto before_key = "\x30\x2a\x30\x05\x06\x03\x2b\x65\x70\x03\x21\x00"sv;
inline constexpr auto before_signature = "\x30\x05\x06\x03\x2b\x65\x70\x03\x41\x00"sv;
inline constexpr auto version_3 = "\xa0\x03\x02\x01\x02"sv;
inline constexpr auto critical_name = "\x06\x03\x55\x1d\x11\x01\x01\xff"sv;  // subjectAltName
// Is the content of the issuer's and the subject's name in a member's own certificate.
inline constexpr auto any_member = "\x31\x18\x30\x16\x06\x03\x55\x04\x03\x0c\x0f" "Caduceus member"sv;
// Names the extension with a member's signature: 2.25.62195239435254797379184805742429536127.
inline constexpr auto members_word = "\x06\x13\x69\xdd\xca\xaf\x83\xc3\x9f\x82\xa5\x99\x98\xae\xd1\x89\xa9\xa9\x8b\xfe\x7f"sv;

inline Bytes joined(std::initializer_list<ByteView> parts) {
  Writer all;
  for (const ByteView part : parts) all.append(part);
  return all.take();
}

}  // namespace caduceus::door
