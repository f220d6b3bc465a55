// Steps four hospitals with the real records service on one simulated clock, without threads or sockets. The first stores a patient's
// records, so the second and third hold its excerpts. A test makes SUP's blocks and says what MED names. It injects a bug as the
// simulators do, through what a service is given: its disk, its chains and its peers' answers.
#pragma once

#include <gtest/gtest.h>

#include <deque>
#include <nlohmann/json.hpp>
#include <set>

#include "core/roles/emergency/index_entries.h"
#include "core/sup/state/transition.h"
#include "host/hospital/record_server.h"
#include "test/node/consortium.h"
#include "test/store/blob_store_world.h"
#include "test/store/memory_store.h"

namespace caduceus {

class ExcerptWorld : public testing::Test {
 protected:
  static constexpr std::uint64_t one_second = 1000, one_day = 86'400'000;
  static constexpr std::size_t members = 4;

  class Node final : Runtime, Transport, ChainAccess {
   public:
    Node(ExcerptWorld& all, std::size_t place) : all_(all), place_(place), member_(all.world().hospital(place)) {}

    // These four inject bugs.
    std::shared_ptr<const sup::SupState> believed_sup;
    std::optional<std::vector<Bytes32>> believed_keyslots;
    std::set<roles::TableId> lost_tables;
    std::function<void(roles::ListedChange&)> alter_change;  // in each answer to a holder

    std::optional<Time> newest_sblock;  // of a node that is catching up
    med::KeyslotNews keyslot_news;
    std::size_t writes = 0;  // that changed anything
    std::size_t changes_sent = 0;

    void start() {
      ++life_;
      std::vector<Identity> others;
      for (std::size_t peer = 1; peer < members; ++peer) others.push_back(other(PeerId(peer)).identity());
      const auto copy = []<class T>(const T& secrets) { return decode<T>(encode_secret(secrets).expose()).value(); };
      HospitalKeys keys{copy(member_.keys), copy(member_.sealing), table_key(), SecretKey(Bytes32{2})};
      server_ = RecordServer::open(*this, all_.consortium_.genesis, std::move(keys), others, store_, *blobs_, *this,
                                   {.publish_every = std::chrono::seconds(2)})
                    .value();
      server_->start(*this);
    }
    void connect() {
      for (std::size_t peer = 1; peer < members; ++peer) {
        Node& node = other(PeerId(peer));
        if (!node.server_) continue;
        node.server_->on_up(node.peer_of(*this), Caller(identity()));
        server_->on_up(PeerId(peer), Caller(node.identity()));
      }
    }
    void crash() {
      ++life_;
      server_.reset();
      for (std::size_t peer = 1; peer < members; ++peer) {
        if (Node& node = other(PeerId(peer)); node.server_) node.server_->on_down(node.peer_of(*this));
      }
    }
    void restart() {
      start();
      connect();
    }

    // Time passes only while the answer has to wait.
    roles::RecordResponse ask(const Identity& caller, const roles::RecordRequest& request) {
      const PeerId client(++last_client_);
      server_->on_up(client, Caller(caller));
      server_->on_frame(client, *frame_of(Channel::request, roles::NumberedRequest{1, request}));
      const Time limit = now() + (30 * one_second);
      while (!answer_) CHECK(all_.step(limit));
      server_->on_down(client);
      return *std::exchange(answer_, std::nullopt);
    }

    // Gives the tables as they are on disk. REQUIRES: the node is down if `use` changes them.
    void use_tables(const std::function<void(roles::WriteSet&)>& use) {
      SealedTables tables(store_, RecordContext::tables_column, table_key(), all_.rng());
      roles::WriteSet step(tables);
      use(step);
      CHECK(tables.write(step).has_value());
    }
    [[nodiscard]] const Identity& identity() const { return member_.identity(); }
    [[nodiscard]] const SupWorld::Member& member() const { return member_; }
    [[nodiscard]] store::BlobStore& blobs() { return *blobs_; }

   private:
    static SecretKey table_key() { return SecretKey(Bytes32{1}); }
    [[nodiscard]] Node& other(PeerId peer) { return all_.nodes_.at((place_ + peer.value()) % members); }
    [[nodiscard]] PeerId peer_of(const Node& node) const { return PeerId((node.place_ + members - place_) % members); }

    [[nodiscard]] std::size_t workers() const override { return 1; }
    void work(Job job) override {
      after({}, [job = std::move(job)] { job(0)(); });
    }
    void write(const store::Batch& batch, Then then) override {
      store::Batch given;
      batch.for_each([&](const store::Batch::Entry& entry) {
        if (lost_tables.contains(entry.key.front())) return;
        entry.change == store::Batch::Change::erase ? given.erase(entry.column, entry.key)
                                                    : given.put(entry.column, entry.key, entry.value);
      });
      writes += given.empty() ? 0U : 1U;
      after({}, [this, given, then = std::move(then)] {
        CHECK(store_.write(given).has_value());
        then();
      });
    }
    void after(std::chrono::milliseconds pause, Then then) override {
      all_.due_.emplace(now() + static_cast<std::uint64_t>(pause.count()), [this, life = life_, then = std::move(then)] {
        if (life == life_) then();
      });
    }
    void stop() override {}
    [[nodiscard]] Time now() const override { return all_.now_; }
    [[nodiscard]] Rng& random() override { return all_.rng(); }

    void send(PeerId peer, Frame frame) override {
      if (static_cast<Channel>(frame->front()) == Channel::answer) {
        auto said = decode<roles::NumberedResponse>(ByteView(*frame).subspan(1)).value();
        if (peer.value() >= members) {
          answer_ = std::move(said.response);
          return;
        }
        if (auto page = roles::answer_to<roles::AskExcerptChanges>(said.response)) {
          changes_sent += page->changes.items.size();
          if (alter_change) std::ranges::for_each(page->changes.items, alter_change);
          said.response = roles::as_sent(roles::RequestEnvelope::consent, roles::response_with(*page));
          frame = frame_of(Channel::answer, said);
        }
      }
      Node& node = other(peer);
      if (node.server_) node.after({}, [&node, from = node.peer_of(*this), frame] { node.server_->on_frame(from, *frame); });
    }
    void pause(PeerId /*peer*/) override {}
    void resume(PeerId /*peer*/) override {}
    [[nodiscard]] bool is_connected(PeerId peer) override { return peer.value() >= members || other(peer).server_ != nullptr; }
    void disconnect(PeerId /*peer*/) override {}
    void ban(PeerId /*peer*/, std::chrono::milliseconds /*duration*/) override { ADD_FAILURE() << "a hospital bans an honest caller"; }

    [[nodiscard]] const sup::SupState& sup() const override { return believed_sup ? *believed_sup : *all_.sup_; }
    [[nodiscard]] Heights heights() const override { return {all_.height_, newest_sblock.value_or(now()), all_.height_, all_.height_, {}}; }
    void submit(SupTransaction /*transaction*/, std::function<void(const sup::Reply&)> /*then*/) override {}
    void speak(Bytes /*word*/, std::function<void(const sup::Reply&)> /*then*/) override {}
    [[nodiscard]] Identity account_of(const NetworkId& /*net*/, const Identity& /*patient*/) const override {
      return all_.patient_->known.account.identity;
    }
    [[nodiscard]] Checked<med::ItemId> publish(med::SignedItem /*item*/) override { return reject(Reject::pool_known); }
    [[nodiscard]] Fate fate_of(const TransactionHash& /*htxm*/) const override { return Fate::in_block; }
    [[nodiscard]] Fate fate_of_number(const Call& /*call*/) const override { return Fate::absent; }
    [[nodiscard]] Checked<std::vector<med::SignedCall>> missing_calls(std::span<const med::SignedCall> /*calls*/) const override {
      return reject(Reject::pool_full);
    }
    [[nodiscard]] std::vector<Bytes32> keyslots_of(const Identity& /*account*/) const override {
      return believed_keyslots.value_or(std::vector{all_.slot_});
    }
    [[nodiscard]] med::KeyslotNews take_keyslot_news() override { return std::exchange(keyslot_news, {}); }
    [[nodiscard]] bool is_spent(const Identity& /*signer*/, const Slot& /*slot*/) const override { return false; }
    [[nodiscard]] std::optional<Slot> newest_slot(const Identity& /*signer*/, std::uint8_t /*device*/, Epoch /*from*/) const override {
      return std::nullopt;
    }

    ExcerptWorld& all_;
    std::size_t place_;
    const SupWorld::Member& member_;
    std::uint64_t life_ = 0, last_client_ = members;
    store::MemoryStore store_{RecordContext::columns.size()};
    store::FolderOfBlobs place_of_blobs_;
    std::unique_ptr<store::BlobStore> blobs_ = place_of_blobs_.open().value();
    std::optional<roles::RecordResponse> answer_;
    std::unique_ptr<RecordServer> server_;
  };

  // Has what a doctor knows after unlocking the patient's index.
  struct Unlock {
    const SupWorld::Member* doctor = nullptr;
    Bytes32 nonce{};
    TransactionHash htxu{};
    roles::ExcerptKeys keys{};
    std::optional<roles::HandoverChain> handover{};
  };

  ExcerptWorld() {
    world().move_to(consortium_.genesis.network());
    patient_.emplace(world().enrol_patient());
    for (const SupTransaction& one : world().registrations()) commit(one);
    commit(world().registration(patient_->known));
    for (std::size_t place = 0; place < members; ++place) nodes_.emplace_back(*this, place);
    for (Node& node : nodes_) node.restart();
    link();
  }

  // Makes the next thing happen, unless it is due after `limit`.
  bool step(Time limit) {
    if (due_.empty() || due_.begin()->first > limit) return false;
    auto next = due_.extract(due_.begin());
    now_ = std::max(now_, next.key());
    next.mapped()();
    return true;
  }
  void pass(std::uint64_t ms) {
    const Time limit = now_ + ms;
    while (step(limit)) {
    }
    now_ = limit;
  }
  // Leaves time for an excerpt to be made and fetched.
  void settle() { pass(8 * one_second); }

  [[nodiscard]] std::shared_ptr<const sup::SupState> sup_after(const SupTransaction& transaction) const {
    sup::Transition next(*sup_, {{}, height_, now_}, consortium_.genesis.anchoring);
    EXPECT_TRUE(next.apply(transaction));
    return next.state();
  }
  void commit(const SupTransaction& transaction) {
    sup_ = sup_after(transaction);
    height_ = height_ + 1;
  }
  void put_on_sup(Bytes key, Bytes value) {
    TrieDraft draft(sup_->state());
    draft.put(std::move(key), std::move(value));
    SupRoots roots = sup_->roots;
    PatriciaTrie trie = draft.updated();
    roots.state = trie.root();
    sup_ = std::make_shared<const sup::SupState>(roots, std::move(trie), sup_->revocations());
    height_ = height_ + 1;
  }
  void unseat(const SeatChange& change) {
    put_on_sup(sup::StateKey::change_into(++epoch_), encode(sup::ChangeRecord{{height_, now_}, change}));
    put_on_sup(sup::StateKey::departure(change.hospital), encode(change));
  }

  static std::string refusal_in(const roles::RecordResponse& response) {
    const auto* const refusal = std::get_if<Refusal>(&response);
    return refusal == nullptr ? "" : refusal->reason.value;
  }
  template <roles::IsRequest Request>
  static roles::AnswerTo<Request> get(Node& node, const Identity& caller, const Request& request) {
    const roles::RecordResponse response = node.ask(caller, request);
    EXPECT_EQ(refusal_in(response), "");
    return roles::answer_to<Request>(response).value();
  }
  static roles::ExcerptStatus status_of(Node& node) { return get(node, node.identity(), roles::AskExcerptStatus{}); }

  [[nodiscard]] roles::Card card() {
    return roles::make_card(ppub(), patient_->member.keys.signing, patient_->member.sealing, h(1).identity(), rng());
  }
  [[nodiscard]] Initiator link_at(Node& node) {
    const SigningKey& own = patient_->member.keys.signing;
    Initiator link = Initiator::begin(own.verification_key(), node.member().keys.signing.verification_key(), rng()).value();
    const auto confirm = link.receive(ppub(), patient_->member.keys, get(node, patient(), roles::Meet{card(), link.hello()}), rng());
    EXPECT_TRUE(link.receive(get(node, patient(), roles::ConfirmMeeting{confirm.value()})));
    return link;
  }
  void link() { link_.emplace(link_at(h(1))); }

  [[nodiscard]] const SupWorld::Member& employer_of(const SupWorld::Member& doctor) const {
    return std::ranges::find(nodes_, doctor.hospital, &Node::identity)->member();
  }
  [[nodiscard]] SignedLicence licence(const SupWorld::Member& doctor) {
    const Licence terms{doctor.hospital, doctor.identity(), 0, Time(now_.value() - one_day), now_ + one_day};
    return issue_licence(ppub(), employer_of(doctor).keys.signing, terms, rng()).value();
  }
  // Has the first hospital's doctor record an allergy, and returns its htxM.
  TransactionHash record_allergy(const std::string& substance, std::size_t note_size = 1) {
    const std::string text = R"({"resourceType":"AllergyIntolerance","code":{"text":")" + substance + R"("},"note":[{"text":")" +
                             std::string(note_size, 'n') + R"("}]})";
    const SupWorld::Member& author = world().doctor(0);
    const auto upload = rng().bytes<16>();
    const Bytes32 salt = rng().bytes<32>();
    get(h(1), author.identity(), roles::Upload{upload, salt, text.size(), 0, {{text.begin(), text.end()}}});
    const Slot slot{Epoch(now_.value() / consortium_.genesis.med.epoch_length), static_cast<std::uint16_t>(16 * used_slots_++)};
    roles::Deliver delivery;
    delivery.patient = patient();
    delivery.licence = licence(author);
    delivery.records.items.push_back({upload, {"Allergy to " + substance}, {"application/fhir+json"}});
    delivery.group = med::sign_group(h(1).identity(), author.identity(), {{record_hash(salt, as_bytes(text)), now_}},
                                     {slot, UnusedString::assume_unused(slot_string(consortium_.genesis.network(), slot))},
                                     author.keys.aggregate, rng());
    get(h(1), author.identity(), delivery);
    return record_hashes(h(1).identity(), delivery.group.group).front();
  }
  roles::RecordResponse exclude(Node& node, const Bytes32& subject) {
    return node.ask(patient(), roles::sign_exclusion(ppub(), patient_->member.keys.signing, node.identity(), {subject, true, now_}, rng()));
  }

  [[nodiscard]] roles::ExcerptKeys keys() const { return roles::excerpt_keys(roles::list_token(link_->factors(), slot_)); }
  // Returns an unlock with its tx_ur, which SUP has not seen.
  [[nodiscard]] std::pair<Unlock, SupTransaction> draft_unlock(const SupWorld::Member& doctor, const Bytes32& nonce) {
    const Bytes32 hur = emergency_hash(EmergencyKind::open, {patient(), {}, {}, nonce});
    const EmergencyTerms terms{EmergencyKind::open, doctor.identity(), doctor.hospital, hur, {}, 1, now_};
    return {Unlock{&doctor, nonce, hash_of(terms), keys()}, world().sign(terms, doctor, employer_of(doctor))};
  }
  [[nodiscard]] Unlock unlock(const SupWorld::Member& doctor, const std::optional<Bytes32>& nonce = std::nullopt) {
    auto [made, transaction] = draft_unlock(doctor, nonce.value_or(rng().bytes<32>()));
    commit(transaction);
    return std::move(made);
  }
  [[nodiscard]] Unlock hand_over(const Unlock& original, const SupWorld::Member& colleague) {
    Unlock handed = unlock(colleague);
    handed.handover = roles::HandoverChain{original.htxu, original.nonce, {{colleague.identity()}}};
    handed.keys = {original.keys.key.copy(), roles::handover_token(original.keys.token, *handed.handover)};
    return handed;
  }

  [[nodiscard]] roles::AskExcerpt question(const Node& holder, const Unlock& by, std::uint64_t known = 0) {
    const EmergencyScope scope{patient(), holder.identity(), {}, by.nonce};
    const EmergencyRequest request =
        EmergencyRequester::begin(ppub(), by.doctor->keys, licence(*by.doctor), EmergencyKind::open, scope, by.htxu, {}, now_, rng())
            ->request();
    return {h(1).identity(), roles::excerpt_locator(by.keys.key), known, {request, roles::list_proof(by.keys.token, request), by.handover}};
  }
  // Returns the substances in the records that a holder gives, in order and with commas, or "withdrawn", or the refusal.
  [[nodiscard]] std::string read(Node& holder, const Unlock& by) {
    const roles::RecordResponse response = holder.ask(by.doctor->identity(), question(holder, by));
    const auto reply = roles::answer_to<roles::AskExcerpt>(response);
    if (!reply) return refusal_in(response);
    if (reply->change.value().is_withdrawal()) return "withdrawn";
    const roles::Excerpt excerpt = roles::open_excerpt(patient(), by.keys.key, *reply->change).value();
    std::set<std::string> substances;
    for (const roles::ExcerptRecord& record : excerpt.records.items)
      substances.insert(nlohmann::json::parse(record.emr.value).at("code").at("text").get<std::string>());
    std::string all;
    for (const std::string& one : substances) all += (all.empty() ? "" : ", ") + one;
    return all;
  }

  [[nodiscard]] Node& h(std::size_t number) { return nodes_.at(number - 1); }
  // These two work for the fourth hospital.
  [[nodiscard]] const SupWorld::Member& reader() { return world().doctor(3); }
  [[nodiscard]] const SupWorld::Member& colleague() { return world().doctor(7); }
  [[nodiscard]] SupWorld& world() { return consortium_.world; }
  [[nodiscard]] Rng& rng() { return world().rng; }
  [[nodiscard]] const G1& ppub() const { return consortium_.genesis.authority.parameters.signing; }
  [[nodiscard]] const Identity& patient() const { return patient_->identity(); }

  Consortium consortium_{11, members, 2};
  std::optional<SupWorld::Person> patient_;
  std::shared_ptr<const sup::SupState> sup_ = sup::SupState::genesis({});
  Height height_;
  Time now_{1'800'000'000'000};
  Bytes32 slot_ = hash({as_bytes("the first card")});  // the keyslot that MED names

 private:
  EpochNumber epoch_ = 0;
  std::uint64_t used_slots_ = 0;
  std::optional<Initiator> link_;
  std::multimap<Time, std::function<void()>> due_;
  std::deque<Node> nodes_;
};

}  // namespace caduceus
