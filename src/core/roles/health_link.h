// Defines what wallets and the public gateway ask about SMART Health Links (docs/protocol.md, "Health links"). The hospital
// stores a link's encrypted file, and never gets its key.
#pragma once

#include "core/base/codec.h"
#include "core/base/number.h"

namespace caduceus::roles {

constexpr std::size_t longest_link_file = (4U << 20U) - 1024;  // bytes
constexpr std::uint64_t most_link_days = 90, link_day = 86'400'000;
constexpr std::size_t most_open_links = 10, most_listed_links = 100, most_link_uses = 100;
constexpr std::uint8_t link_attempts = 10;

// The hospital stores these two hashes, from which nobody can make the link's address.
using LinkHandle = Bytes32;
[[nodiscard]] LinkHandle link_handle(std::string_view id);
// Ignores spaces and dashes in the passcode.
[[nodiscard]] Bytes32 passcode_proof(std::string_view id, std::string_view passcode);

// Returns the encoded header of every link's JWE, which is the associated data of its file.
[[nodiscard]] std::string link_file_header();
// Turns the result of seal() into a JWE in compact serialization. REQUIRES: it has at least a nonce and a tag.
[[nodiscard]] std::string compact_jwe(ByteView sealed);

enum class LinkState : Byte { open, paused, expired, revoked, locked, ended };
constexpr bool is_known(LinkState state) { return state <= LinkState::ended; }
constexpr bool is_over(LinkState state) { return state > LinkState::paused; }

struct LinkUse {
  static constexpr std::size_t longest_recipient = 128;

  Time time{};
  Text<1, longest_recipient> recipient{};  // as they have named themselves

  static auto fields(auto& self, auto visit) { return visit(self.time, self.recipient); }
};
struct LinkStatus {
  LinkHandle handle{};
  Time made{}, expires{};
  LinkState state = LinkState::open;
  std::uint8_t wrong_passcodes = 0;
  List<LinkUse, most_link_uses> uses{};

  static auto fields(auto& self, auto visit) {
    return visit(self.handle, self.made, self.expires, self.state, self.wrong_passcodes, self.uses);
  }
};
using LinkStatuses = List<LinkStatus, 2 * most_listed_links>;

// A patient's. Parts come in order, and may be repeated. The last one opens the link. Answered by Done.
struct PutLink {
  static constexpr std::size_t part_bytes = 384U << 10U;

  LinkHandle handle{};
  Bytes32 proof{};
  Time expires{};
  std::uint32_t size = 0, offset = 0;
  Blob<1, part_bytes> part{};

  static auto fields(auto& self, auto visit) { return visit(self.handle, self.proof, self.expires, self.size, self.offset, self.part); }
};
// A patient's. Answered by LinkStatuses, once the revocations would outlast a restore.
struct ListLinks {
  List<LinkHandle, most_listed_links> revoke{};

  static auto fields(auto& self, auto visit) { return visit(self.revoke); }
};
// The gateway's. Answered by LinkVerdict, once the attempt is on disk.
struct OpenLink {
  LinkHandle handle{};
  std::optional<Bytes32> proof{};  // A request without a passcode uses no attempt.
  Text<1, LinkUse::longest_recipient> recipient{};

  static auto fields(auto& self, auto visit) { return visit(self.handle, self.proof, self.recipient); }
};
struct LinkVerdict {
  bool is_accepted = false;
  std::uint8_t attempts_left = 0;
  bool has_newer_records = false;  // at this hospital; only with the right passcode

  static auto fields(auto& self, auto visit) { return visit(self.is_accepted, self.attempts_left, self.has_newer_records); }
};
// The gateway's, after an accepted OpenLink. Answered by LinkFile.
struct FetchLink {
  LinkHandle handle{};

  static auto fields(auto& self, auto visit) { return visit(self.handle); }
};
struct LinkFile {
  bool is_whole = false;
  Blob<0, longest_link_file> sealed{};

  static auto fields(auto& self, auto visit) { return visit(self.is_whole, self.sealed); }
};

// Travels in an AskLinks.
using LinkQuestion = std::variant<PutLink, ListLinks, OpenLink, FetchLink>;

}  // namespace caduceus::roles
