// A member that has enrolled (docs/protocol.md §2), and its folder:
//
//   DIR/pending.keystore  what the newcomer made, until it has its keys
//   DIR/member.keystore   all its secrets, under a passphrase
//   DIR/account.keystore  a patient's account (PatientAccount), under the same passphrase
//   DIR/account.signed    the holders' signature of a doctor's or hospital's account, where they have issued its keys
//   DIR/member            public, for whoever has to do with it: a consortium that it founds, the hospital that hires it
#pragma once

#include "client/consortium/enrolment.h"
#include "client/consortium/sealed_file.h"
#include "host/net/certificate.h"

namespace caduceus {

// Returns by what the certificates of this authority's members are judged.
[[nodiscard]] Trust trust_in(const sup::Authority& authority);

// What everybody may know of a member. The member signs it: nobody can put another key beside an enrolled name.
struct Member {
  Identity identity;
  Identity hospital;  // a doctor's; anybody else's is itself
  sup::Authority authority;
  Blob<1, 4096> certificate;
  G1 public_point;                          // L
  std::optional<SealingPublicKey> sealing;  // E: all but a miner have one
  std::optional<ConsensusKey> consensus;  // a hospital's
  Signature signature;                      // certificateless, purpose "member", over all that is above

  static auto fields(auto& self) {
    return std::tie(self.identity, self.hospital, self.authority, self.certificate, self.public_point, self.sealing, self.consensus,
                    self.signature);
  }
  void sign(const SigningKey& key, Rng& rng);
  // Checks that all keys and names belong together. Errors: member_keys (not those of its role, or of somebody else),
  // certificate_…, parameters_inconsistent, possession_…, signature_….
  [[nodiscard]] Checked<void> check() const;
};

struct MemberSecrets {
  Member known;
  IdentityKeys keys;
  TlsKey tls;
  std::optional<SealingKey> sealing;
  std::optional<BlsKey> consensus;  // a hospital's first, until it has rotated

  static auto fields(auto& self) { return std::tie(self.known, self.keys, self.tls, self.sealing, self.consensus); }
  // Returns the key under which the member's tables are sealed (host/runtime/sealed_tables.h).
  [[nodiscard]] SecretKey table_key() const;
  [[nodiscard]] TlsCredentials credentials() const { return {tls.bytes(), known.certificate.value, trust_in(known.authority)}; }
};

class MemberFolder {
 public:
  explicit MemberFolder(std::filesystem::path folder) : folder_(std::move(folder)) {}

  [[nodiscard]] const std::filesystem::path& path() const { return folder_; }
  [[nodiscard]] std::filesystem::path pending() const { return folder_ / "pending.keystore"; }
  [[nodiscard]] std::filesystem::path keystore() const { return folder_ / "member.keystore"; }
  [[nodiscard]] std::filesystem::path account() const { return folder_ / "account.keystore"; }
  [[nodiscard]] std::filesystem::path account_signature() const { return folder_ / "account.signed"; }
  [[nodiscard]] std::filesystem::path known() const { return folder_ / "member"; }

  // Errors: nobody has enrolled here; another passphrase.
  [[nodiscard]] Result<MemberSecrets> open(const SecretBytes& passphrase) const;
  // Opens a patient's account on this network. Errors: she has not registered, or on another network.
  [[nodiscard]] Result<PatientAccount> open_account(const NetworkId& net, const SecretBytes& passphrase) const;
  // Seals all keystores under another passphrase. After a crash some open by the old one and some by the new one, and
  // the same call goes on. Errors: neither passphrase opens a keystore; the new one is empty.
  [[nodiscard]] Result<void> change_passphrase(const SecretBytes& old, const SecretBytes& replacement) const;
  // Seals the keystore again without the consensus key. Errors: as open().
  [[nodiscard]] Result<void> destroy_consensus_key(const SecretBytes& passphrase) const;

 private:
  std::filesystem::path folder_;
};

// Loads a member's public file. Errors: there is none, or it does not check().
[[nodiscard]] Result<Member> load_member(const std::filesystem::path& path);

// Returns what the hospitals of a consortium compare over the phone: SHA-256 of a hospital's name and keys, in groups
// of four digits.
[[nodiscard]] std::string fingerprint_of(const sup::Hospital& hospital);
[[nodiscard]] std::string in_groups(const std::string& digits);

}  // namespace caduceus
