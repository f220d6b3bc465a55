// Runs a session between a browser and one port of a server, through a hospital's door that neither of them trusts
// (docs/protocol.md §11). It gives both what mutual TLS gives programs, by the same certificates.
//
//   ClientHandshake::hello()   →  Hello
//                                 Welcome  ←  welcome()
//   ClientHandshake::finish()  →  Sealed      Session::open_proof()
//   Session::seal()            ⇄  Sealed      Session::open()
#pragma once

#include "core/base/refusal.h"
#include "core/base/rng.h"
#include "core/door/trust.h"
#include "core/door/x509.h"

namespace caduceus::door {

inline constexpr Byte session_version = 1;
inline constexpr std::size_t most_request = 512U << 10U;  // bytes of a Request; the longest one has a sealed backup
inline constexpr std::size_t most_answer = 5U << 20U;
using SessionId = ByteArray<16>;

struct Hello {
  Byte version = session_version;
  Text<0, 128> meant;  // the name in the server's certificate, if the client knows it
  Bytes32 share{};     // X25519, for this session alone
  static auto fields(auto& self, auto visit) { return visit(self.version, self.meant, self.share); }
};
// Proof shows who one end of this session is.
struct Proof {
  Blob<1, 4096> certificate;
  Ed25519Signature signature{};
  static auto fields(auto& self, auto visit) { return visit(self.certificate, self.signature); }
};
struct Welcome {
  Bytes32 share{};
  Proof server;
  static auto fields(auto& self, auto visit) { return visit(self.share, self.server); }
};
struct Sealed {
  SessionId session{};
  bool is_from_server = false;
  std::uint32_t number = 0;  // counts the sender's frames
  Blob<1, most_answer> bytes;
  static auto fields(auto& self, auto visit) { return visit(self.session, self.is_from_server, self.number, self.bytes); }
};
using Request = std::variant<Hello, Sealed>;
// Nobody vouches for a Refusal: it ends a session, as the door can do at any time.
using Answer = std::variant<Welcome, Sealed, Refusal>;

// Relayed has what passes between a door and a server. A request and its answer have the same number.
struct Relayed {
  std::uint64_t number = 0;
  ByteArray<8> network{};  // stands for the browser's network, for limits on who shows no certificate
  Blob<1, most_answer> frame;
  static auto fields(auto& self, auto visit) { return visit(self.number, self.network, self.frame); }
};

// Credentials refer to what one end shows.
struct Credentials {
  const SecretBytes& key;
  const Bytes& certificate;
};

// Session is one end of a session whose keys are agreed.
class Session {
 public:
  Session(const Bytes32& transcript, const SecretKey& agreed, bool is_server);

  [[nodiscard]] SessionId id() const;
  [[nodiscard]] Sealed seal(ByteView frame);
  // Opens the other end's next frame. A refused frame changes nothing. Errors: Reject::session_mixed, session_reflected,
  // session_replayed, session_reordered; as open_stream().
  [[nodiscard]] Checked<SecretBytes> open(const Sealed& frame);
  // Opens the client's first frame. Returns the name in its certificate, or nothing if it shows none. The session is of
  // no use after an error. Errors: as open() and check_trusted(); Reject::session_signature.
  [[nodiscard]] Checked<std::optional<std::string>> open_proof(const Sealed& frame, const Trust& trust, Time now);
  // Returns the certificate that open_proof() accepted, or no bytes.
  [[nodiscard]] const Bytes& client_certificate() const { return client_certificate_; }

 private:
  Bytes client_certificate_;
  Bytes32 transcript_;
  bool is_server_;
  SecretKey sending_, receiving_;
  std::uint32_t sent_ = 0, received_ = 0;
};

// Meant says whom a client wants: a name in a certificate that it trusts, or a certificate by its hash. With neither, anybody will do.
struct Meant {
  std::string name;
  Trust trust;
  std::optional<Bytes32> fingerprint;
};

class ClientHandshake {
 public:
  ClientHandshake(Meant meant, Rng& rng);

  [[nodiscard]] const Hello& hello() const { return hello_; }
  // Checks the server. Returns the session and its first frame, which says who the client is, if that is anybody. Errors:
  // Reject::session_server, session_signature, point_is_identity; as read_certificate() and check_trusted().
  [[nodiscard]] Checked<std::pair<Session, Sealed>> finish(const Welcome& welcome, const std::optional<Credentials>& self, Time now) const;

 private:
  Meant meant_;
  SecretKey secret_;
  Hello hello_;
};

// Answers a Hello. Errors: Reject::session_version, session_server, point_is_identity.
[[nodiscard]] Checked<std::pair<Session, Welcome>> welcome(const Hello& hello, const Credentials& self, Rng& rng);

// A Batch has frames for several servers, each with the name by which the door knows it: a browser waits for one request at
// a time. The door answers with their frames in this order, and with no bytes where it has none.
inline constexpr std::string_view batch_name = "several";
inline constexpr std::size_t most_in_batch = 128;
using Batch = List<std::pair<Text<1, 512>, Blob<1, most_request>>, most_in_batch, 1>;
using BatchAnswers = List<Blob<0, most_answer>, most_in_batch>;

}  // namespace caduceus::door
