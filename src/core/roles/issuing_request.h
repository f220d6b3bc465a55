// Defines the messages of an enrolment by k hospitals (docs/protocol.md §12). The hospital that invited is the *front*:
// it stands between the newcomer and the holders.
//
//   desk       KeepToken   →  front
//   newcomer   AskIssuers  →  front
//              AskKeys     →  front   sup::Admit  →  SUP
//                                     AskNonces   →  all holders
//                                     AskKeyPart  →  the first k that have answered
#pragma once

#include "core/base/refusal.h"
#include "core/sup/genesis.h"
#include "core/threshold/issuing.h"

namespace caduceus::roles {

// A frame of a caller without a certificate is a NewcomerRequest after this byte. No BackupRequest begins with it.
constexpr Byte newcomer_mark = 16;
constexpr std::size_t most_newcomer_request = 1024;  // bytes of a frame

// AskIssuers is anybody's. It is answered by IssuingNetwork.
struct AskIssuers {
  static auto fields(auto& /*self*/) { return std::tie(); }
};
struct IssuingNetwork {
  NetworkId net{};
  sup::Authority authority;

  static auto fields(auto& self) { return std::tie(self.net, self.authority); }
};

// AskKeys is answered by IssuedParts.
struct AskKeys {
  SecretKey token;
  RegistrationRequest registration;
  std::uint64_t round = 0;  // of the sharing in which the liars have their numbers
  List<threshold::HolderNumber, threshold::most_holders> liars{};

  static auto fields(auto& self) { return std::tie(self.token, self.registration, self.round, self.liars); }
};
struct IssuedParts {
  threshold::IssuingSecrets secrets;
  threshold::NonceCommitments quorum;
  List<threshold::KeyPart, threshold::most_holders, 1> parts;  // in the order of the quorum

  static auto fields(auto& self) { return std::tie(self.secrets, self.quorum, self.parts); }
};

using NewcomerRequest = std::variant<AskIssuers, AskKeys>;
using NewcomerAnswer = std::variant<Refusal, IssuingNetwork, IssuedParts>;

// KeepToken is the hospital's own. The token is on disk before a HolderAnswer has the Time at which it expires.
struct KeepToken {
  Bytes32 name{};  // token_name() of the secret
  Identity newcomer;

  static auto fields(auto& self) { return std::tie(self.name, self.newcomer); }
};

// AskNonces is the front's first round. The HolderAnswer has a threshold::NonceCommitment.
struct AskNonces {
  std::uint64_t round = 0;  // of the sharing
  threshold::Admission admission;
  RegistrationRequest registration;

  static auto fields(auto& self) { return std::tie(self.round, self.admission, self.registration); }
};

// AskKeyPart is the front's second round. The HolderAnswer has a threshold::KeyPart.
struct AskKeyPart {
  Identity subject;
  threshold::NonceCommitments quorum;

  static auto fields(auto& self) { return std::tie(self.subject, self.quorum); }
};

// AdmitHospital is the hospital's own: its node gives its word for a new hospital, since SUP takes no such word from a
// client. The HolderAnswer has the sup::Committed.
struct AdmitHospital {
  Identity hospital;
  Bytes32 seal{};

  static auto fields(auto& self) { return std::tie(self.hospital, self.seal); }
};

// IssuerRequest is the message of an AskIssuer.
using IssuerRequest = std::variant<KeepToken, AskNonces, AskKeyPart, AdmitHospital>;

}  // namespace caduceus::roles
