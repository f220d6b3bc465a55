// How a command of a doctor or a patient reads both chains, and finds hospitals: they have no node. Out of their folder:
//
//   DIR/member.keystore             who they are (member.h)
//   DIR/genesis, DIR/network.json   what is trusted, and where to ask (network.h)
//   DIR/epochs/                     the committees since genesis (host/runtime/epoch_files.h)
//   DIR/light.json, DIR/light/      a light client of MED (light_session.h)
#pragma once

#include "client/consortium/member.h"
#include "client/network/network_file.h"
#include "client/network/sup_reader.h"

namespace caduceus {

class LightSession;

class ChainReader {
 public:
  // Puts genesis and network file into the folder of who enrolled there, and makes the light client. Done again, with a network file in which
  // others listen: that one counts. Failure: nobody enrolled there, with another authority, the genesis of another consortium.
  [[nodiscard]] static Result<sup::Genesis> init(const std::filesystem::path& folder, const std::filesystem::path& genesis,
                                                 const std::filesystem::path& network);
  // Does the same with what was read before.
  [[nodiscard]] static Result<void> init(const std::filesystem::path& folder, const sup::Genesis& genesis, const Network& network);
  // Nothing is connected yet. Failure: not init()ed, another passphrase.
  [[nodiscard]] static Result<ChainReader> open(const std::filesystem::path& folder, const SecretBytes& passphrase);

  [[nodiscard]] const sup::Genesis& genesis() const { return genesis_; }
  // These three are as the folder has them now, and ask nobody. Any thread may call them.
  [[nodiscard]] CommitteeChain committees() const;
  [[nodiscard]] Network network() const { return network_.of(committees(), member_.known.identity); }
  [[nodiscard]] std::vector<Identity> hospitals() const;  // the members
  // Finds a hospital that is a member or was one, and asks nobody.
  [[nodiscard]] std::optional<Identity> hospital_named(const std::string& name) const;
  // Asks SUP whether the members have changed: if the hospital of this name is not known, or else if that was not done lately.
  // Nothing happens if nobody answers.
  void look_for_epochs(const std::string& name = "");
  // Returns where a member's records port listens. Failure: the hospital has gone, or nobody says where it is.
  [[nodiscard]] Result<std::string> records_of(const Identity& hospital);
  [[nodiscard]] const MemberSecrets& member() const { return member_; }
  [[nodiscard]] SupReader& sup() { return sup_; }
  // Connects with the first call, and is then where the nodes are. No other process of this folder has it at the same time. Failure: as
  // LightSession::open() and sync().
  [[nodiscard]] Result<LightSession*> med();
  // The next med() connects anew, and is where the nodes are then: for who waits for a block.
  void leave_med() { med_.reset(); }

 private:
  ChainReader(std::filesystem::path folder, sup::Genesis genesis, Network network, MemberSecrets member, SupReader sup)
      : folder_(std::move(folder)),
        genesis_(std::move(genesis)),
        network_(std::move(network)),
        member_(std::move(member)),
        sup_(std::move(sup)),
        opened_(sup_.client().committees()) {}

  std::filesystem::path folder_;
  sup::Genesis genesis_;
  Network network_;
  MemberSecrets member_;
  SupReader sup_;
  CommitteeChain opened_;  // as the folder had them at first
  Time looked_;
  std::shared_ptr<LightSession> med_;  // shared with nobody: it only knows how to delete what is declared here
};

}  // namespace caduceus
