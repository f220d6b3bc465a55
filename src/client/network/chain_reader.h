// How a command of a doctor or a patient reads both chains, and finds hospitals: they have no node. Out of their folder:
//
//   DIR/member.keystore             who they are (member.h)
//   DIR/genesis, DIR/network.json   what is trusted, and where to ask (network_file.h)
//   DIR/epochs/                     the committees since genesis (host/runtime/epoch_files.h)
//   DIR/light.json, DIR/light/      the client of `caduceus light` (light_session.h)
#pragma once

#include "client/consortium/member.h"
#include "client/network/address_book.h"
#include "client/network/network_file.h"
#include "client/network/sup_client.h"
#include "core/med/anchored_client.h"

namespace caduceus {

class ChainReader {
 public:
  // Puts genesis and network file into the folder of who enrolled there, and makes the light client. Done again, with a network file in which
  // others listen: that one counts. Failure: nobody enrolled there, with another authority, the genesis of another consortium.
  [[nodiscard]] static Result<sup::Genesis> init(const std::filesystem::path& folder, const std::filesystem::path& genesis,
                                                 const std::filesystem::path& network);
  // Does the same with what was read before.
  [[nodiscard]] static Result<void> init(const std::filesystem::path& folder, const sup::Genesis& genesis, const Network& network);
  // Nothing is connected yet. Failure: not init()ed, another passphrase.
  [[nodiscard]] static Result<ChainReader> open(const std::filesystem::path& folder, const Passphrase& passphrase);
  [[nodiscard]] static Result<ChainReader> open(const std::filesystem::path& folder, MemberSecrets member);

  [[nodiscard]] const sup::Genesis& genesis() const { return genesis_; }
  // These three are as the folder has them now, and ask nobody. Any thread may call them.
  [[nodiscard]] CommitteeChain committees() const { return addresses_->committees(); }
  [[nodiscard]] Network network() const { return addresses_->network(); }
  [[nodiscard]] std::vector<Identity> hospitals() const;  // the members
  // Finds a hospital that is a member or was one, and asks nobody.
  [[nodiscard]] std::optional<Identity> hospital_named(const std::string& name) const;
  // Asks SUP whether the members have changed: if the hospital of this name is not known, or else if that was not done lately.
  // Nothing happens if nobody answers.
  void look_for_epochs(const std::string& name = "");
  // Returns where a member's records port listens. Failure: the hospital has gone, or nobody says where it is.
  [[nodiscard]] Result<std::string> records_of(const Identity& hospital);
  [[nodiscard]] const MemberSecrets& member() const { return member_; }
  [[nodiscard]] AddressBook& addresses() const { return *addresses_; }
  [[nodiscard]] SupReader& sup() { return sup_; }
  // Names the member's own hospital, which is asked first about both chains.
  void set_home(const Identity& hospital);
  [[nodiscard]] const std::optional<Identity>& home() const { return home_; }

 private:
  ChainReader(sup::Genesis genesis, std::unique_ptr<AddressBook> addresses, MemberSecrets member, SupReader sup)
      : genesis_(std::move(genesis)), addresses_(std::move(addresses)), member_(std::move(member)), sup_(std::move(sup)) {}

  sup::Genesis genesis_;
  std::unique_ptr<AddressBook> addresses_;
  MemberSecrets member_;
  SupReader sup_;
  Time looked_;
  std::optional<Identity> home_;
};

// Reads MED by a client that begins at SUP's anchor (core/med/anchored_client.h). It asks up to f + 1 hospitals, so that
// one of them is honest, and asks no more who has lied.
//
//   DIR/anchor    the header of the newest block whose state was read
//   DIR/stalled   its time, if MED stood still at that reading (med_stall.h)
class MedReader {
 public:
  // Nothing is connected yet. REQUIRES: `chains` outlives the reader.
  MedReader(const std::filesystem::path& folder, const ChainReader& chains) : folder_(folder), chains_(chains) {}

  // Finds the blocks that have these records, in their order. A page of med::AskPlaces::most records takes one round trip
  // and one signature check; earlier levels take more. Finality is proved. Errors: nobody answers.
  //
  // A doctor names the `keeper` that gave the records, which is asked first: if it proves them final, no other hospital
  // learns what was read. A block that is not final is then one hospital's word, and otherwise that of f + 1.
  [[nodiscard]] Result<std::vector<std::optional<med::Place>>> find(std::span<const TransactionHash> records,
                                                                    const std::optional<Identity>& keeper = {});
  // Reads what stands under a key after the newest anchored block. Errors: nobody shows it.
  [[nodiscard]] Result<std::optional<Bytes>> state(const Bytes& key);

  // Reads the state after an anchor that SUP had two minutes ago at the earliest, or else the newest that f + 1 hospitals
  // show. Later keys may be read after a later anchor. It waits for no hospital that it does not need, and outside a browser
  // takes a few round trips however much is asked. Errors: nobody shows it.
  [[nodiscard]] Result<std::vector<std::optional<Bytes>>> states(std::span<const Bytes> keys);
  // Begins to connect to a hospital that will be asked, and does not wait.
  void connect_ahead(const Identity& hospital);

  // Return what a receipt needs, as AnchoredClient does. Errors: nobody shows it.
  [[nodiscard]] Result<CommitProof> certificate_above(Height height);
  [[nodiscard]] Result<std::vector<MblockHeader>> headers(const MblockHeader& from, const CommitProof& to);
  // Returns a final record's place, a certificate and the one path between them. Errors: nobody shows them.
  [[nodiscard]] Result<med::Places> short_proof(const TransactionHash& htxm);
  // Hands calls to the first hospital that answers, all at once. Returns its refusals.
  [[nodiscard]] Result<std::vector<Refusal>> submit(std::span<const med::SignedCall> calls);

  // Ends the connections, and forgets who was silent. The next reading is where the nodes are then.
  void leave();
  // Returns since when MED stood still when its state was last read, if it did. It asks nobody.
  [[nodiscard]] std::optional<Time> stalled_since() const;
  // Says who has lied, and how.
  [[nodiscard]] const std::vector<Failure>& lies() const { return lies_; }

 private:
  struct Node {
    PeerAddress where;
    std::optional<NodeClient> client;
    bool is_silent = false, has_lied = false;
  };
  // Asker is an AnchoredClient::Ask for one node.
  struct Asker {
    MedReader& reader;
    Node& node;
    Result<med::Response> operator()(const med::Request& request) const { return reader.ask(node, request); }
  };
  // Step returns whether the next hospital is to be asked, too.
  using Step = std::function<Result<bool>(const Asker&)>;
  using Task = std::function<Result<void>(std::size_t, const med::AnchoredClient::Ask&)>;
  // Begins with the members of today. Who has lied stays a liar.
  void begin();
  [[nodiscard]] std::size_t faults() const { return client_->committees().newest().committee->faults(); }
  // Does the step with f + 1 hospitals at most, not counting those with which it fails. Errors: it fails with all.
  [[nodiscard]] Result<void> ask_around(const Step& step);
  [[nodiscard]] Result<med::Response> ask(Node& node, const med::Request& request);
  [[nodiscard]] Result<std::vector<med::ClientResponse>> ask_all(Node& node, const std::vector<med::ClientRequest>& requests);
  [[nodiscard]] NodeClient& client_of(Node& node) const;
  [[nodiscard]] Result<void> connect(Node& node);
  // Returns a node's unchecked answer about the first records. REQUIRES: there is at least one.
  [[nodiscard]] Result<med::Places> ask_places(Node& node, std::span<const TransactionHash> records);
  // Does AnchoredClient::places(). Without paths, the headers of different stretches are loaded together.
  [[nodiscard]] Result<std::vector<std::optional<med::Place>>> check_places(const Asker& node, std::span<const TransactionHash> records,
                                                                            med::Places shown);
  // Returns the checked places of all these records at one node.
  [[nodiscard]] Result<std::vector<std::optional<med::Place>>> places_at(const Asker& node, std::span<const TransactionHash> records);
  // Reads the state after the node's anchor in one round trip. Returns fewer values than keys if the node cannot do that.
  [[nodiscard]] Result<std::vector<std::optional<Bytes>>> states_at_once(const Asker& node, std::span<const Bytes> keys);
  [[nodiscard]] Result<std::vector<std::optional<Bytes>>> states_in_steps(std::span<const Bytes> keys);
  [[nodiscard]] bool is_anchor_fresh() const;
  // Runs tasks 0 to count − 1, with their requests under way together.
  [[nodiscard]] Result<void> run_together(Node& node, std::size_t count, const Task& task);
  void prefer(const std::optional<Identity>& hospital);
  [[nodiscard]] Result<void> keep_anchor(Height before) const;

  std::filesystem::path folder_;
  const ChainReader& chains_;
  std::vector<Node> nodes_;
  std::optional<med::AnchoredClient> client_;
  bool has_advanced_ = false;
  std::vector<Failure> lies_;
  SilentHosts silent_;  // prefer() leaves these last
};

}  // namespace caduceus
