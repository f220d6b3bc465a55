// Steps four holders of the vault's key, two of which open a slot, without threads or sockets. Each has the real records
// service over tables in memory; a test makes SUP's blocks and says what MED names.
#pragma once

#include <gtest/gtest.h>

#include "core/crypto/vault.h"
#include "core/roles/doctor/emergency/vault_opening.h"
#include "core/roles/hospital/lifecycle/senders.h"
#include "core/roles/hospital/members/hospital_shares.h"
#include "core/sup/state/transition.h"
#include "host/hospital/audit/record_admin.h"
#include "host/hospital/emergency/keyslot_changes.h"
#include "host/hospital/emergency/lookups.h"
#include "host/hospital/emergency/record_vault.h"
#include "host/hospital/records/long_value_mover.h"
#include "test/node/consortium.h"
#include "test/released_envelopes.h"
#include "test/store/blob_store_world.h"
#include "test/store/faulty_disk.h"
#include "test/store/memory_store.h"
#include "test/threshold_world.h"

namespace caduceus {

// SharedChains is both chains as every holder sees them.
struct SharedChains final : ChainAccess {
  std::shared_ptr<const sup::SupState> state = sup::SupState::genesis({});
  Height height;
  Time now{1'800'000'000'000};
  std::vector<Bytes32> named;  // her slots on MED
  Identity account;            // hers
  Fate fate = Fate::absent;  // of every record
  mutable std::size_t fates_asked = 0;
  std::size_t published = 0;
  Reject pools_answer = Reject::pool_known;
  bool are_slots_over = false;

  [[nodiscard]] const sup::SupState& sup() const override { return *state; }
  [[nodiscard]] Heights heights() const override { return {height, now, {}, {}, {}}; }
  void submit(SupTransaction /*transaction*/, std::function<void(const sup::Reply&)> /*then*/) override { CHECK(false); }
  void speak(Bytes /*word*/, std::function<void(const sup::Reply&)> /*then*/) override { CHECK(false); }
  [[nodiscard]] Identity account_of(const NetworkId& /*net*/, const Identity& /*patient*/) const override { return account; }
  [[nodiscard]] Checked<med::ItemId> publish(med::SignedItem /*item*/) override {
    ++published;
    return reject(pools_answer);
  }
  [[nodiscard]] Fate fate_of(const TransactionHash& /*htxm*/) const override {
    ++fates_asked;
    return fate;
  }
  [[nodiscard]] Fate fate_of_number(const Call& /*call*/) const override { return fate; }
  [[nodiscard]] Checked<std::vector<med::SignedCall>> missing_calls(std::span<const med::SignedCall> calls) const override {
    return std::vector(calls.begin(), calls.end());
  }
  [[nodiscard]] std::vector<Bytes32> keyslots_of(const Identity& /*account*/) const override { return named; }
  [[nodiscard]] bool is_spent(const Identity& /*signer*/, const Slot& /*slot*/) const override {
    return are_slots_over || fate == Fate::final;
  }
  [[nodiscard]] std::optional<Slot> newest_slot(const Identity&, std::uint8_t, Epoch) const override { return std::nullopt; }
};

// SteppedHolder is its own runtime and transport.
class SteppedHolder final : Runtime, Transport {
 public:
  SteppedHolder(const sup::Genesis& genesis, const SupWorld::Member& member, SharedChains& chains, Rng& rng, store::MakeBlobPlace place)
      : genesis_(genesis), member_(member), chains_(chains), rng_(rng), place_(place()) {
    restart();
  }

  bool is_disk_stalled = false;
  std::optional<std::uint64_t> most_retired;  // with it, long values move from the next restart on
  store::BeforeOpening before_opening;
  std::shared_ptr<const roles::HeldShares> shares;

  // Loses what is not on disk.
  void restart() {
    vault_.reset();
    letters_.reset();
    context_.reset();
    jobs_.clear();
    writes_.clear();
    timers_.clear();
    is_disk_stalled = false;
    const auto copy = []<class T>(const T& secrets) { return decode<T>(encode_secret(secrets).expose()).value(); };
    HospitalKeys keys{copy(member_.keys), copy(member_.sealing), SecretKey(Bytes32{1}), SecretKey(Bytes32{2})};
    context_ = RecordContext::open(*this, genesis_, std::move(keys), store_, *blobs_, chains_).value();
    context_->start(*this);
    letters_.emplace(*context_, peers_);
    vault_.emplace(*context_, *letters_);
    vault_->slots.watch();
    vault_->calls.watch();
    if (most_retired) mover_.emplace(*context_, *most_retired).start();
  }
  // Returns nothing if no answer leaves.
  std::optional<roles::RecordResponse> ask(const Identity& caller, const roles::RecordRequest& request) {
    context_->hold(shares);
    if (!roles::is_for_kind_of(*request.row(), caller, identity())) return Refusal::of(Reject::caller_other);
    const auto serve = [&, call = call_of(caller, request.row())](const auto& one, auto&... services) {
      const auto offer = [&](auto& service) {
        if constexpr (requires { service.on(call, one); }) service.on(call, one);
      };
      (offer(services), ...);
    };
    std::visit(
        [&](const auto& one) {
          auto& [endings, slots, comparisons, calls, lookups, logs] = *vault_;
          serve(one, slots, comparisons, calls, lookups, logs);
        },
        roles::one_of<roles::VaultRequest>(request).value());
    run();
    return std::exchange(answer_, std::nullopt);
  }
  template <class Request>
  roles::RecordResponse ask_mail(const Identity& caller, const Request& request) {
    letters_->on(call_of(caller, roles::row_of<Request>), request);
    run();
    return std::exchange(answer_, std::nullopt).value();
  }
  // Does all that is due, or so many jobs of it.
  void run(std::size_t most = SIZE_MAX) {
    for (; most > 0; --most) {
      while (!timers_.empty() && timers_.begin()->first <= now()) jobs_.push_back(std::move(timers_.extract(timers_.begin()).mapped()));
      while (!is_disk_stalled && !writes_.empty()) jobs_.push_back(next_of(writes_));
      if (jobs_.empty()) return;
      next_of(jobs_)();
    }
  }
  [[nodiscard]] const Identity& identity() const { return member_.identity(); }
  [[nodiscard]] RecordContext& context() { return *context_; }
  [[nodiscard]] store::BlobStore& blobs() { return *blobs_; }
  [[nodiscard]] const store::BlobPlace& blob_place() const { return *place_; }
  [[nodiscard]] std::uint64_t log_size() {
    roles::WriteSet step = context_->step();
    return roles::AccessLog(step).head().number;
  }
  [[nodiscard]] std::uint64_t letters() const { return letters_->waiting(); }

 private:
  struct Vault {
    Vault(RecordContext& context, RecordLetters& letters)
        : endings(context),
          slots(context, endings),
          comparisons(context, slots, letters),
          calls(context),
          lookups(context, letters),
          logs(context, letters) {}

    RecordEndings endings;
    RecordSlots slots;
    RecordComparisons comparisons;
    RecordCalls calls;
    RecordLookups lookups;
    RecordAdmin logs;
  };

  RecordCall call_of(const Identity& caller, const roles::RequestRow* row) {
    return {PeerId(9), caller, 0, context_->received(caller, 0), {}, row, std::make_shared<ConnectedCaller>(ConnectedCaller{caller, {}})};
  }
  static Then next_of(std::deque<Then>& queue) {
    Then next = std::move(queue.front());
    queue.pop_front();
    return next;
  }

  [[nodiscard]] std::size_t workers() const override { return 1; }
  void work(Job job) override {
    jobs_.emplace_back([job = std::move(job)] { job(0)(); });
  }
  void write(const store::Batch& batch, Then then) override {
    writes_.emplace_back([this, batch, then = std::move(then)] {
      CHECK(store_.write(batch).has_value());
      then();
    });
  }
  void after(std::chrono::milliseconds pause, Then then) override {
    timers_.emplace(now() + static_cast<std::uint64_t>(pause.count()), std::move(then));
  }
  void stop() override {}
  [[nodiscard]] Time now() const override { return chains_.now; }
  [[nodiscard]] Rng& random() override { return rng_; }

  void send(PeerId /*peer*/, Frame frame) override {
    answer_ = decode<roles::NumberedResponse>(ByteView(*frame).subspan(1)).value().response;
  }
  void pause(PeerId /*peer*/) override {}
  void resume(PeerId /*peer*/) override {}
  [[nodiscard]] bool is_connected(PeerId /*peer*/) override { return true; }
  void disconnect(PeerId /*peer*/) override {}
  void ban(PeerId /*peer*/, std::chrono::milliseconds /*duration*/) override {}

  const sup::Genesis& genesis_;
  const SupWorld::Member& member_;
  SharedChains& chains_;
  Rng& rng_;
  store::MemoryStore store_{RecordContext::columns.size()};
  std::unique_ptr<store::BlobPlace> place_;
  std::unique_ptr<store::BlobStore> blobs_ = std::make_unique<store::WatchedBlobs>(place_->open().value(), before_opening);
  std::vector<Identity> peers_;
  std::deque<Then> jobs_;
  std::deque<Then> writes_;
  std::multimap<Time, Then> timers_;
  std::optional<roles::RecordResponse> answer_;
  std::unique_ptr<RecordContext> context_;
  std::optional<RecordLetters> letters_;
  std::optional<Vault> vault_;
  std::optional<LongValueMover> mover_;
};

class VaultWorld : public testing::Test {
 protected:
  using Guess = roles::VaultOpening::CommittedGuess;

  // Doctor is a doctor of the world with his licence.
  struct Doctor {
    const SupWorld::Member& member;
    SignedLicence licence;
    [[nodiscard]] const Identity& identity() const { return member.identity(); }
  };

  explicit VaultWorld(store::MakeBlobPlace place = &store::FolderOfBlobs::make) {
    world().move_to(consortium_.genesis.network());
    patient_.emplace(world().enrol_patient());
    chains_.account = patient_->known.account.identity;
    for (const SupTransaction& one : world().registrations()) commit(one);
    commit(world().registration(patient_->known));
    for (std::size_t i = 0; i < 4; ++i) holders_.emplace_back(consortium_.genesis, world().hospital(i), chains_, rng(), place);
    hand_out(dealt_);
    slot_ = make_slot();
    chains_.named = {roles::hash_of_slot(slot_)};
  }

  void commit(const SupTransaction& transaction) {
    sup::Transition next(*chains_.state, {{}, chains_.height, chains_.now}, consortium_.genesis.anchoring);
    EXPECT_TRUE(next.apply(transaction));
    chains_.state = next.state();
    chains_.height = chains_.height + 1;
  }
  // Puts this sharing of the vault's key in force.
  void hand_out(const threshold::Held& held) {
    custody_ = {held.secret.round, 0, {}, {{1, 2, 3, 4}}, {}};
    custody_.secrets.fill(held.secret);
    for (const SteppedHolder& holder : holders_) custody_.holders.items.push_back(holder.identity());
    for (threshold::HolderNumber j = 1; j <= 4; ++j)
      holder(j).shares = std::make_shared<const roles::HeldShares>(roles::HeldShares{custody_, {}, {j, held.of(j).value.copy()}});
  }
  [[nodiscard]] roles::EncodedSlot make_slot(const std::optional<G1>& key = std::nullopt) {
    const G1 holders_key = key.value_or(custody_.vault().public_key());
    return {encode(threshold::make_slot(ppub(), patient_->member.keys.signing, holders_key, key_, {&iris_, 1}, rng()).value())};
  }
  // Leaves a slot as her wallet does. The holder keeps her mail itself, so that its letters arrive.
  std::string leave(threshold::HolderNumber j, const roles::EncodedSlot& slot) {
    const roles::Card card = roles::make_card(ppub(), patient_->member.keys.signing, patient_->member.sealing, holder(j).identity(), rng());
    return refusal(j, patient(), roles::KeepSlot{card, roles::hash_of_slot(slot), slot});
  }

  // Doctor i works for the hospital that is holder i + 1.
  [[nodiscard]] Doctor doctor(std::size_t i) {
    const SupWorld::Member& member = world().doctor(i);
    const Licence terms{member.hospital, member.identity(), 0, Time(chains_.now.value() - 1), chains_.now + 86'400'000};
    return {member, issue_licence(ppub(), world().hospital(i).keys.signing, terms, rng()).value()};
  }
  [[nodiscard]] roles::DoctorSelf self_of(const Doctor& who) {
    return {consortium_.genesis.network(), ppub(), who.member.keys, who.member.sealing, who.licence};
  }
  // Makes a guess with so many wrong bits of 1,024, of which 199 open. Nothing is committed.
  [[nodiscard]] Guess guess(const Doctor& who, std::size_t wrong = 150) {
    Guess made{slot_, threshold::reload_slot(patient(), decode<threshold::MatchingSlot>(slot_.value).value()), {}, {}, {}};
    const std::array scans{threshold::rescanned(iris_, threshold::least_compared, wrong)};
    made.pending = threshold::make_guess(made.slot, who.identity(), scans, rng()).value();
    made.proof = threshold::prove_scan(made.slot, made.pending, rng());
    return made;
  }
  // Commits a further tx_ur with this guess.
  void commit(const Doctor& who, Guess& made) {
    chains_.now = chains_.now + 1;
    const Bytes32 hur = threshold::opening_hash(patient(), made.pending.guess);
    const EmergencyTerms terms{EmergencyKind::open, who.identity(), who.member.hospital, hur, {}, 1, chains_.now};
    commit(world().sign(terms, who.member, world().hospital(custody_.number_of(who.member.hospital) - 1U)));
    made.htxu = hash_of(terms);
  }
  [[nodiscard]] Guess committed_guess(const Doctor& who, std::size_t wrong = 150) {
    Guess made = guess(who, wrong);
    commit(who, made);
    return made;
  }

  // Returns the name of the holder's refusal, which is empty if it answers.
  std::string refusal(threshold::HolderNumber j, const Identity& caller, const roles::RecordRequest& request) {
    const auto response = holder(j).ask(caller, request);
    if (!response) return "silence";
    const auto* const refused = std::get_if<Refusal>(&*response);
    return refused == nullptr ? "" : refused->reason.value;
  }

  [[nodiscard]] SteppedHolder& holder(threshold::HolderNumber j) { return holders_.at(j - 1U); }
  [[nodiscard]] SupWorld& world() { return consortium_.world; }
  [[nodiscard]] Rng& rng() { return world().rng; }
  [[nodiscard]] const G1& ppub() const { return consortium_.genesis.authority.parameters.signing; }
  [[nodiscard]] const Identity& patient() const { return patient_->identity(); }

  Consortium consortium_{7, 4};
  SharedChains chains_;
  std::optional<SupWorld::Person> patient_;
  std::deque<SteppedHolder> holders_;
  threshold::Dealt dealt_{nullptr, {1, 2}, 2, 4, rng()};
  sup::Custody custody_;
  VaultKey key_{Bytes32{42}};
  Template iris_ = threshold::random_template(Template::least_usable, rng());
  roles::EncodedSlot slot_;
};

}  // namespace caduceus
