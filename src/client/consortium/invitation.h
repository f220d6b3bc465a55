// The invitation by which a patient or a doctor starts: one text, as short as a QR code wants it (docs/formats.md,
// "Invitations"). It has the secret of an enrolment token: it works once, and whoever has it first starts in the
// newcomer's name.
#pragma once

#include <filesystem>
#include <string_view>

#include "client/consortium/enrolment.h"
#include "client/consortium/speaker.h"
#include "core/crypto/licence.h"

namespace caduceus {

// The licence of an invited doctor's first device, without what stands elsewhere: both parties are in the invitation,
// and the hospital's public point is on SUP.
struct InvitedLicence {
  Time issued;
  Time expires;
  Scalar challenge;  // of the hospital's signature
  Scalar response;

  static auto fields(auto& self) { return std::tie(self.issued, self.expires, self.challenge, self.response); }
};

struct StartInvitation {
  Identity newcomer;
  Identity hospital;         // that invites, and knows the rest
  Text<1, 255> authority;    // "host:port", as in EnrolmentToken; the same as `records` after the hand-over
  Bytes32 server{};          // SHA-256 of the certificate that is shown there
  SecretKey secret;          // of the enrolment token
  Text<1, 255> records;      // "host:port" of the hospital's records port
  NetworkId net{};           // hash of the genesis that the hospital gives
  std::optional<InvitedLicence> licence;  // a doctor's

  static auto fields(auto& self) {
    return std::tie(self.newcomer, self.hospital, self.authority, self.server, self.secret, self.records, self.net, self.licence);
  }
  // Errors: Reject::invitation_damaged, if the parties are not a hospital and a patient or doctor of its own.
  [[nodiscard]] Checked<void> check() const;

  [[nodiscard]] EnrolmentToken token() const;
  // Puts the licence together. REQUIRES: a doctor is invited; the hospital's public point is the registered one.
  [[nodiscard]] SignedLicence licence_by(const G1& hospitals_point) const;
};

// Returns the text, of letters, digits, - and _.
[[nodiscard]] std::string invitation_text(const StartInvitation& invitation);
// Reads the text, also behind a link that ends in it. White space, line breaks and quotation marks of a copy are passed
// over. Errors: Reject::invitation_damaged, if something is missing or was changed; invitation_version; as decode().
[[nodiscard]] Checked<StartInvitation> read_invitation(std::string_view text);

// Finds the invitation that a person has given: the text, a link, or a file that has either. Errors: there is none, and
// the message says why.
[[nodiscard]] Result<StartInvitation> find_invitation(const std::string& given, const Speaker& speaker);
// Loads the token of a file that `caduceus pkg token` or `caduceus hospital invite` made.
[[nodiscard]] Result<EnrolmentToken> load_token(const std::filesystem::path& path);

}  // namespace caduceus
