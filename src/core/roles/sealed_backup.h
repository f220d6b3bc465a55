// Seals backups under a recovery code (docs/protocol.md, "Recovery"). What a patient must not lose lies under keys that
// follow from her code, at hospitals that can neither read it nor learn from it whose it is. These are asked about it
// by who shows no certificate.
#pragma once

#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "core/base/codec.h"
#include "core/base/refusal.h"
#include "core/base/secret.h"
#include "core/crypto/multi_signature.h"

namespace caduceus::roles {

// RecoveryCode is 128 random bits that a patient keeps on paper. Who has them opens her sealed backup.
//
//   000G-40R4-0M30-E209-185G-R38E-1WHQ
using RecoveryCode = Secret<ByteArray<16>>;

// Writes a code as seven groups of four characters, of which the last two check the others.
[[nodiscard]] SecretBytes text_of(const RecoveryCode& code);

// What is wrong with a code that somebody typed.
struct Mistyped {
  std::size_t characters = 0;  // that it has; a code has 28
  // The group to look at, from 1 on, if one character is wrong. Otherwise several are, or two changed places.
  std::optional<std::size_t> group;
};
// Reads a code as people write it: in either case, with any blanks and hyphens, O for 0, and I or L for 1.
[[nodiscard]] tl::expected<RecoveryCode, Mistyped> read_code(ByteView text);

// What a QR code has, and what who recovers her wallet may type: the code, and addresses of hospitals, "h1.example:7013".
struct RecoveryText {
  SecretBytes code;
  std::vector<std::string> addresses;  // whatever has a colon
};
[[nodiscard]] SecretBytes text_of(const RecoveryCode& code, const std::vector<std::string>& addresses);
[[nodiscard]] RecoveryText read_recovery_text(ByteView text);

// All that follows from a code.
struct BackupKeys {
  SecretKey sealing;     // of the backup
  SecretKey passphrase;  // of what is in it, a member's backup (client/consortium/member_backup.h)
  BlsKey owner;          // whoever signs by it may replace the backup

  [[nodiscard]] static BackupKeys of(const RecoveryCode& code);
  // Returns the name under which hospitals keep the backup.
  [[nodiscard]] Bytes32 locator() const;
};

struct SealedBackup {
  // A backup has one of the sizes least, 2·least, 4·least, …, most: its size tells little of what is in it.
  static constexpr std::size_t least = 32U << 10U;
  static constexpr std::size_t most = 256U << 10U;

  Encoded<G2, G2::encoded_size> owner;
  std::uint64_t number = 0;  // above that of every backup before it
  Blob<least, most> sealed;
  Encoded<G1, G1::encoded_size> signature;  // the owner's

  static auto fields(auto& self, auto visit) { return visit(self.owner, self.number, self.sealed, self.signature); }
  // Errors: Reject::not_canonical, of another size.
  [[nodiscard]] Checked<void> check() const;
  [[nodiscard]] Bytes32 locator() const;
  friend bool operator==(const SealedBackup&, const SealedBackup&) = default;
};
// What a backup can have in it.
constexpr std::size_t most_backup_content = SealedBackup::most - 64;

// Errors: Reject::too_long.
[[nodiscard]] Checked<SealedBackup> seal_backup(const BackupKeys& keys, std::uint64_t number, ByteView content, Rng& rng);
// Opens what was sealed by these keys under this number, whoever gave it. No content at all: the code is not used any
// more. Errors: Reject::sealed_invalid, not_canonical.
[[nodiscard]] Checked<SecretBytes> open_backup(const BackupKeys& keys, const SealedBackup& backup);
// Verifies that the owner signed it, for who cannot open it. Takes a pairing.
// Errors: Reject::multi_signature_invalid, point_….
[[nodiscard]] Checked<void> verify(const SealedBackup& backup);

// Anybody's who knows the locator. Answered by FoundBackup.
struct AskBackup {
  Bytes32 locator{};
  static auto fields(auto& self, auto visit) { return visit(self.locator); }
};
// The owner's: keep this one in the place of the one before. On disk before it is answered by BackupKept.
struct KeepBackup {
  SealedBackup backup;
  static auto fields(auto& self, auto visit) { return visit(self.backup); }
};
using BackupRequest = std::variant<AskBackup, KeepBackup>;

struct BackupKept {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
struct FoundBackup {
  std::optional<SealedBackup> backup;
  List<Text<1, 255>, 1024> elsewhere;  // records ports of the other hospitals, "host:port"
  static auto fields(auto& self, auto visit) { return visit(self.backup, self.elsewhere); }
};
using BackupAnswer = std::variant<Refusal, BackupKept, FoundBackup>;

constexpr std::size_t most_backup_request = SealedBackup::most + 1024;  // bytes of a frame
constexpr std::size_t most_backup_answer = 1U << 20U;

}  // namespace caduceus::roles
