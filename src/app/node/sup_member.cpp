#include "app/node/sup_member.h"

#include <iostream>
#include <thread>

#include "client/network/consensus_keys.h"
#include "host/runtime/epoch_files.h"
#include "host/runtime/halt.h"

namespace caduceus {
namespace {

// NodeFiles is what a running node reads and writes beside its store.
class NodeFiles {
 public:
  NodeFiles(const std::filesystem::path& folder, const MemberSecrets& secrets, const SecretBytes& passphrase)
      : folder_(folder), self_(secrets.known.identity), keys_(folder, secrets), passphrase_(passphrase.expose()) {}

  [[nodiscard]] std::vector<HeldKey> keys() const { return keys_.all(); }

  void keep(const CommitteeChain& committees) {
    if (const auto kept = keep_epochs(folder_, committees); !kept) halt(kept.error().message);
    const bool had_first = keys_.has_first();
    keys_.destroy_older(committees.newest(), self_);
    if (!had_first || keys_.has_first()) return;
    // The keystore takes a while to seal again.
    sealing_ = std::jthread([this] {
      const auto sealed = MemberFolder(folder_).destroy_consensus_key(passphrase_);
      if (!sealed) std::clog << "the keystore keeps the old consensus key until the next start: " << sealed.error().message << '\n';
    });
  }

 private:
  std::filesystem::path folder_;
  Identity self_;
  ConsensusKeys keys_;
  SecretBytes passphrase_;
  std::jthread sealing_;
};

}  // namespace

SupMember sup_member(const std::filesystem::path& folder, const MemberSecrets& secrets, const SecretBytes& passphrase,
                     CommitteeChain committees, const std::vector<PeerAddress>& peers) {
  const auto files = std::make_shared<NodeFiles>(folder, secrets, passphrase);
  files->keep(committees);  // a crash may have come before an old key was destroyed
  SupMember member{secrets.known.identity,
                   std::move(committees),
                   {},
                   [files] { return files->keys(); },
                   [files](const CommitteeChain& longer) { files->keep(longer); }};
  for (const PeerAddress& peer : peers) member.peers.push_back(peer.identity);
  return member;
}

}  // namespace caduceus
