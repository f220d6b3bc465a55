// Writes and reads the name in a certificate, which takes no OpenSSL.
#include "core/door/x509.h"
#include "host/net/certificate.h"

namespace caduceus {
namespace {

constexpr std::string_view pkg_name = "caduceus:pkg";

}  // namespace

std::string certificate_name(const Subject& subject) {
  const auto* identity = std::get_if<Identity>(&subject);
  return identity == nullptr ? std::string(pkg_name) : door::member_name(*identity);
}

Checked<Subject> parse_certificate_name(std::string_view text) {
  if (text == pkg_name) return Subject(Pkg{});
  TRY(Identity identity, door::parse_member_name(text));
  return Subject(std::move(identity));
}

}  // namespace caduceus
