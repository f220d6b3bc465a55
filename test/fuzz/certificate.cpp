#include "host/net/certificate.h"

#include "core/base/check.h"
#include "core/door/own_certificate.h"
#include "test/fuzz/target.h"

namespace caduceus::fuzz {

// What anybody may hand the PKG or a node: a certificate whose name is asked for, or a request for one.
FUZZ_TARGET(certificate) {
  static const Validity validity{Time(1'000'000'000'000), Time(4'000'000'000'000)};
  static const TlsAuthority authority = make_tls_authority(validity);
  const auto subject = subject_of(input);
  if (subject) CHECK(parse_certificate_name(certificate_name(*subject)) == *subject);
  if (!subject) CHECK(subject.error() == Reject::certificate_encoding || subject.error() == Reject::certificate_name);
  // A session reads certificates without OpenSSL. Where both find a name, it is the same.
  const auto read = door::read_certificate(input);
  if (read && subject && !read->name.empty()) CHECK(read->name == certificate_name(*subject));
  if (read) CHECK(!door::check_trusted(*read, {authority.certificate, encode(G1::generator())}, read->from));
  const auto issued = issue_certificate(authority, input, Pkg{}, validity);
  if (issued) CHECK(subject_of(*issued) == Subject(Pkg{}));
  accepted = subject.has_value() || issued.has_value();
}

}  // namespace caduceus::fuzz
