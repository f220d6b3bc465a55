// What all of a hospital's record keeping works with (record_server.h): its keys, its tables and the records' bytes, both chains, workers,
// one disk, and who asked. The event loop owns it; what takes long is computed by the workers, and nothing is answered before the step that
// it rests on is on disk.
//
//   frame → pool: decode → loop: read the tables → pool: compute → loop: a step of the tables → disk: one synced
//     write for many → loop: answer
#pragma once

#include <algorithm>
#include <filesystem>
#include <functional>
#include <map>
#include <mutex>

#include "core/base/number.h"
#include "core/base/rng.h"
#include "core/crypto/primitives/group.h"
#include "core/crypto/registration.h"
#include "core/crypto/vault.h"
#include "core/med/keyslot_news.h"
#include "core/med/node.h"
#include "core/roles/hospital/lifecycle/orders.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "core/roles/messages/envelopes.h"
#include "core/roles/people/staff_actor.h"
#include "core/sup/consensus/rules.h"
#include "core/sup/genesis.h"
#include "core/sup/query.h"
#include "core/sup/state/state.h"
#include "host/hospital/state/held_transport.h"
#include "host/hospital/state/journal.h"
#include "host/hospital/state/long_value_reader.h"
#include "host/hospital/state/record_store.h"
#include "host/runtime/channel.h"
#include "host/runtime/flow_control.h"
#include "host/runtime/runtime.h"
#include "host/runtime/sealed_tables.h"
#include "host/store/store.h"

namespace caduceus {

// What a hospital's record keeping asks of both chains, which its own node holds. REQUIRES: every call is made on the loop.
class ChainAccess {
 public:
  enum class Fate : std::uint8_t { absent, in_block, final };
  struct Heights {
    Height sup;  // newest committed block
    Time sup_time;
    Height med;  // newest block
    Height med_final;  // newest anchored one
    std::optional<sup::Abstention> abstention;  // of its replica of SUP, restored from a backup
  };

  ChainAccess() = default;
  ChainAccess(const ChainAccess&) = delete;
  ChainAccess& operator=(const ChainAccess&) = delete;
  virtual ~ChainAccess() = default;

  // Returns the state after SUP's newest committed block here.
  [[nodiscard]] virtual const sup::SupState& sup() const = 0;
  [[nodiscard]] virtual Heights heights() const = 0;
  // Submits as SUP's clients do (core/sup/query.h): `then` gets Committed once a quorum has it on disk, or why not.
  virtual void submit(SupTransaction transaction, std::function<void(const sup::Reply&)> then) = 0;
  // Signs an encoded sup::CustodyWord by the key of the hospital's seat, and submits it. Without that key `then` gets
  // Reject::seat_signer.
  virtual void speak(Bytes word, std::function<void(const sup::Reply&)> then) = 0;

  // Returns a patient's account on MED, which takes a tenth of a second to compute. Any thread may call it.
  [[nodiscard]] virtual Identity account_of(const NetworkId& net, const Identity& patient) const { return med_account(net, patient); }
  // Errors: those of med::Mempool::add().
  [[nodiscard]] virtual Checked<med::ItemId> publish(med::SignedItem item) = 0;
  // Says where a record is on MED's best branch here.
  [[nodiscard]] virtual Fate fate_of(const TransactionHash& htxm) const = 0;
  // Returns H(Keyslot) that MED names under a patient's account: the one after the newest block here, and the one before it for as long as no
  // final block has the new one. A patient without an index has none.
  [[nodiscard]] virtual std::vector<Bytes32> keyslots_of(const Identity& account) const = 0;
  [[nodiscard]] virtual bool has_final_keyslot(const Identity& account) const { return !keyslots_of(account).empty(); }
  // Returns who has set a keyslot since the last call.
  [[nodiscard]] virtual med::KeyslotNews take_keyslot_news() { return {}; }
  // Says where a call under this one's account and number is, which may be another call.
  [[nodiscard]] virtual Fate fate_of_number(const Call& call) const = 0;
  // Does med::Mempool::missing_calls() on the best branch here.
  [[nodiscard]] virtual Checked<std::vector<med::SignedCall>> missing_calls(std::span<const med::SignedCall> calls) const = 0;
  // Tells whether MED will never have what this signer signs under this slot: it is used, its epoch is over, or the signer retired.
  [[nodiscard]] virtual bool is_spent(const Identity& signer, const Slot& slot) const = 0;
  // Returns the newest slot of an epoch from this one on that the signer used on the device, on MED's best branch here.
  [[nodiscard]] virtual std::optional<Slot> newest_slot(const Identity& signer, std::uint8_t device, Epoch from) const = 0;
};

// What would open the answers that a hospital gave (docs/protocol.md §6, R14), for as long as it is needed. For 120 s the same request has
// the same answer, after a crash, too, so its `a` is in the tables: under a mask, made of a key of the minute that the request is of. A
// minute's key is destroyed when none of its requests is taken any more. It lies in a column that is small, so that this costs little;
// whatever the store's files still have of `a` is noise from then on, also to who has all other keys.
// Any thread may call it, if any thread may call its Rng. A store that fails halts the node (system.h).
class AnswerMasks {
 public:
  // The keys are sealed under `sealing`. Store and rng outlive it.
  AnswerMasks(store::Store& store, store::Column column, SecretKey sealing, Rng& rng)
      : store_(store), column_(column), sealing_(std::move(sealing)), rng_(rng) {}

  // Of a GrantMemory or EmergencyMemory: this request's `a`, where it is there, as it is to be kept. The key is on disk then.
  void mask(auto& memory, const Bytes32& request, Time time) {
    if (Secret<Scalar>* const a = a_of(memory, request)) a->expose() += mask_of(request, time, true)->expose();
  }
  // As it was. Without its key, which no journal has, the request gets a fresh secret.
  void unmask(auto& memory, const Bytes32& request, Time time) {
    Secret<Scalar>* const a = a_of(memory, request);
    if (a == nullptr) return;
    const auto mask = mask_of(request, time, false);
    a->expose() -= mask ? mask->expose() : Scalar::random(rng_);
  }

  // Those of minutes that are over. It takes long.
  void destroy_old(Time now);

 private:
  static Secret<Scalar>* a_of(auto& memory, const Bytes32& request) {
    auto& answered = memory.answered.items;
    const auto found = std::ranges::find_if(answered, [&](const auto& one) { return one.request == request; });
    return found == answered.end() ? nullptr : &found->a;
  }
  // Nothing: there is no key of its minute, and none is to be made.
  [[nodiscard]] std::optional<Secret<Scalar>> mask_of(const Bytes32& request, Time time, bool makes_key);

  store::Store& store_;
  store::Column column_;
  SecretKey sealing_;
  Rng& rng_;
  std::mutex mutex_;
  std::map<std::uint64_t, SecretKey> keys_;  // by minute, of those that were used
};

namespace roles {
struct HeldShares;
}

struct HospitalKeys {
  IdentityKeys keys;
  SealingKey sealing;
  SecretKey tables;  // under which the tables are sealed
  SecretKey records;  // under which the records' keys are
};

// Says who is at the other end of a connection.
struct ConnectedCaller {
  Identity identity;
  std::optional<CallerKey> key;  // as Transport::key_of()
  bool is_registered = false;  // its certificate was found to be signed under the L on SUP, which never changes
  std::optional<Identity> sponsor{};  // the hospital that admitted the caller; none if the authority did
};

// A request that is to be answered, once. Its turn, if it has one, ends with the answer.
struct RecordCall {
  PeerId peer;
  Identity caller;
  std::uint64_t number = 0;
  std::size_t size = 0;  // that its sender is charged with until then
  Bytes turn;
  const roles::RequestRow* row = nullptr;
  std::shared_ptr<ConnectedCaller> connection{};
  std::shared_ptr<const roles::Visit> link{};  // the caller's, if the row asks for a linked patient
  Durability needs = Durability::local;  // with less, it is refused instead of answered
};

// Counts answers since the start. A request is unavailable if the same one may be served later.
struct AnswerCounts {
  std::uint64_t served = 0, refused = 0, unavailable = 0;
};

class RecordContext {
 public:
  static constexpr auto columns = RecordStore::columns;
  static constexpr store::Column tables_column{2};

  // What a thread of the pool has of its own.
  struct Worker {
    Worker(Rng& rng, const NetworkId& net, const SystemParameters& parameters)
        : random(rng), verifier(net, parameters, cached_identities) {}
    static constexpr std::size_t cached_identities = 1U << 12U;
    Rng& random;
    med::SignatureVerifier verifier;
  };

  // The runtime writes to this store. All outlive it. Failure: as RecordStore::open().
  [[nodiscard]] static Result<std::unique_ptr<RecordContext>> open(Runtime& runtime, const sup::Genesis& genesis, HospitalKeys keys,
                                                                   store::Store& store, store::BlobStore& blobs, ChainAccess& chains);

  // REQUIRES: the journal is that of the store, and outlives this object.
  void use_journal(Journal& journal) { journal_ = &journal; }
  // Names the hospital's data directory, which lies on the store's disk.
  void use_folder(std::filesystem::path folder) { folder_ = std::move(folder); }
  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  // Says whether the disk takes more. A full one would halt the node, and the hospital's replica of SUP with it.
  [[nodiscard]] bool has_room();
  [[nodiscard]] bool is_journal_full() const;
  // Returns what a request is told if its answer cannot be made so durable.
  [[nodiscard]] Reject refusal_for_lack_of(Durability needs) const;
  void start(Transport& transport);
  // No job begins any more, and nothing is called: what works here may go.
  void stop() { runtime_.stop(); }

  [[nodiscard]] const Identity& self() const { return keys_.keys.signing.identity; }
  [[nodiscard]] const HospitalKeys& keys() const { return keys_; }
  [[nodiscard]] const sup::Genesis& genesis() const { return genesis_; }
  [[nodiscard]] const NetworkId& net() const { return net_; }
  [[nodiscard]] const G1& ppub() const { return genesis_.authority.parameters.signing; }
  [[nodiscard]] ChainAccess& chains() { return chains_; }
  [[nodiscard]] RecordStore& records() { return records_; }
  [[nodiscard]] LongValueReader& long_values() { return long_values_; }
  [[nodiscard]] AnswerMasks& answer_masks() { return answer_masks_; }
  [[nodiscard]] Journal& journal() { return *journal_; }
  // Its frames, like answers, wait for the journal.
  [[nodiscard]] Transport& transport() { return *held_transport_; }
  [[nodiscard]] Time now() const { return runtime_.now(); }
  [[nodiscard]] Rng& random() { return runtime_.random(); }
  // Says whether the newest committed Sblock here is recent enough to act on (docs/protocol.md §6).
  [[nodiscard]] bool is_sup_current() const { return distance(now(), chains_.heights().sup_time) <= request_window; }
  // Calls `then` once, after the pause; without a pause, in a later turn of the loop.
  void after(std::chrono::milliseconds pause, Runtime::Then then) { runtime_.after(pause, std::move(then)); }

  // A step that sees all that was written here, on disk or not.
  [[nodiscard]] roles::WriteSet step() const { return roles::WriteSet(tables_); }
  // Lets a worker read the tables as they are on disk at one moment. `read` has to be brief, since the destruction of a key waits for it.
  // Failure: as Store::snapshot().
  [[nodiscard]] Result<void> read_snapshot(const std::function<void(const roles::WriteSet&)>& read) const;
  // The tables are as after this step from now on; `then` comes when it is on disk, and all before it.
  template <class Then>
  void write(const roles::WriteSet& step, Then then) {
    if (watcher_) watcher_(step);
    if (!step.writes().empty()) ++changes_;
    const store::Batch batch = tables_.commit(step);
    runtime_.write(batch, [this, steps = tables_.committed(), then = Shared(std::move(then))] {
      tables_.written(steps);
      (*then)();
    });
  }
  // Counts the steps that have changed the tables since the start.
  [[nodiscard]] std::uint64_t changes() const { return changes_; }
  // Has this called with every step that is written from now on.
  void watch_steps(std::function<void(const roles::WriteSet&)> watcher) { watcher_ = std::move(watcher); }
  [[nodiscard]] std::size_t workers() const { return workers_.size(); }
  // All that is written; on any thread. Failure: as Store::checkpoint().
  [[nodiscard]] Result<void> checkpoint(const std::filesystem::path& folder) { return store_.checkpoint(folder); }
  // compute(Worker&) on a worker, then(what it returned) on the loop.
  template <class Compute, class Then>
  void work(Compute compute, Then then) {
    runtime_.work([this, compute = Shared(std::move(compute)), then = Shared(std::move(then))](std::size_t worker) -> Runtime::Then {
      auto found = Shared((*compute)(*workers_[worker]));
      return [this, then, found] {
        if (after_job_) after_job_();
        (*then)(std::move(*found));
      };
    });
  }
  // Does the same on a worker of low priority, for what may take seconds. `compute` gets no argument.
  template <class Compute, class Then>
  void work_slowly(SlowLane lane, Compute compute, Then then) {
    runtime_.work_slowly(
        lane, [this, compute = Shared(std::move(compute)), then = Shared(std::move(then))](std::size_t /*worker*/) -> Runtime::Then {
          return [this, then, found = Shared((*compute)())] {
            if (after_job_) after_job_();
            (*then)(std::move(*found));
          };
        });
  }
  // Has this called on the loop before the `then` of every job.
  void after_each_job(std::function<void()> hook) { after_job_ = std::move(hook); }
  // What is about one thing comes one after the other; the turn ends with the answer.
  template <class Task>
  void run_exclusive(RecordCall call, const Bytes& about, Task task) {
    call.turn = about;
    turns_.begin(about, [call = std::move(call), task = Shared(std::move(task))]() mutable { (*task)(std::move(call)); });
  }
  // Ends a call's turn without an answer, so that the returned call can take another one.
  [[nodiscard]] RecordCall end_turn(RecordCall call) {
    turns_.end(std::exchange(call.turn, {}));
    return call;
  }

  // What a caller sent and was not answered is bounded, on all its connections and over the next ones: then nothing more is read from it.
  // Returns what it is charged with.
  [[nodiscard]] std::size_t received(const Identity& caller, std::size_t bytes);
  void connected(const Identity& caller, PeerId peer) { unanswered_.connected(caller, peer, *transport_); }
  void disconnected(const Identity& caller, PeerId peer) { unanswered_.disconnected(caller, peer); }
  // It will have no answer.
  void drop(const Identity& caller, std::size_t charge) { unanswered_.done(caller, charge, *transport_); }
  void answer(const RecordCall& call, roles::RecordResponse response);
  void refuse(const RecordCall& call, Reject reason) { answer(call, Refusal::of(reason)); }
  // Answers once the step, and all before it, are on disk.
  void commit(const RecordCall& call, const roles::WriteSet& step, roles::RecordResponse response);
  // Does the same with a response that `make` then computes on a worker.
  void commit_then(const RecordCall& call, const roles::WriteSet& step, std::function<Checked<roles::RecordResponse>(Rng&)> make);
  // Sets what the call's answer needs. Errors: Reject::hospital_busy or sup_behind, if that is out of reach.
  [[nodiscard]] Checked<void> require(RecordCall& call, Durability needs);

  [[nodiscard]] roles::RequestContext request_context(roles::WriteSet& step, const Identity& caller);
  // Runs a request's plain handler, and commits what it returns.
  template <class Request>
  [[nodiscard]] Checked<void> serve_plainly(const RecordCall& call, const Request& request) {
    roles::WriteSet changes = step();
    TRY(auto found, roles::handle(request_context(changes, call.caller), request));
    return commit_plainly(call, changes, roles::response_with(std::move(found)));
  }
  [[nodiscard]] const AnswerCounts& answer_counts() const { return answer_counts_; }

  // The result is for one step: it looks each account up once.
  [[nodiscard]] roles::OrderContext order_context();
  // Writes what roles::settle_orders_of() changes.
  void settle_orders(const Identity& who);

  // Says whether a member of staff still has the account under which they acted.
  using AccountCheck = std::function<bool(const roles::StaffActor&)>;
  void check_accounts_by(AccountCheck check) { account_check_ = std::move(check); }
  [[nodiscard]] bool is_current_account(const roles::StaffActor& actor) const {
    return actor.account.value.empty() || !account_check_ || account_check_(actor);
  }

  // A doctor's or hospital's registered key. Reject::account_unknown.
  [[nodiscard]] Checked<VerificationKey> key_of(const Identity& identity);
  [[nodiscard]] Checked<roles::Party> party_of(const Identity& identity);
  [[nodiscard]] sup::Seated seated() const;
  // Returns the hospital that a doctor's account names. Errors: Reject::caller_other, doctor_revoked.
  [[nodiscard]] Checked<Identity> employer_of(const Identity& doctor) const;
  [[nodiscard]] bool is_seated(const Identity& hospital) const;
  // A patient's visit, once it is active: decoding one takes as long as a pairing, so those used last are kept. Reject::visit_unknown.
  [[nodiscard]] Checked<std::shared_ptr<const roles::Visit>> visit_of(const Identity& patient);
  void visit_changed(const Identity& patient) { visits_.erase(patient); }
  void visits_changed() { visits_.clear(); }

  // Returns the hospital's shares of the sharing in force (core/roles/hospital/members/hospital_shares.h), which any thread may
  // read. Errors: Reject::custody_none, share_missing.
  [[nodiscard]] Checked<std::shared_ptr<const roles::HeldShares>> shares() const;
  void hold(std::shared_ptr<const roles::HeldShares> shares) { shares_ = std::move(shares); }

  // The whole bytes of a record that is not long, on any thread. Reject::record_erased, record_damaged, hospital_busy.
  [[nodiscard]] Checked<RecordBody> read_whole(const Bytes32& body, const TransactionHash& htxm, const Blob<0, 65'536>& proof) const;

 private:
  RecordContext(Runtime& runtime, const sup::Genesis& genesis, HospitalKeys keys, store::Store& store, ChainAccess& chains,
                RecordStore records);

  [[nodiscard]] Checked<void> commit_plainly(RecordCall call, const roles::WriteSet& step, roles::RecordResponse response);

  // Shared lets a std::function hold what cannot be copied. There are two hundred such types, and a std::shared_ptr<T>
  // costs the compiler fifty functions for each.
  template <class T>
  class Shared {
   public:
    explicit Shared(T value) : held_(static_cast<void*>(new T(std::move(value))), &destroy) {}
    T& operator*() const { return *static_cast<T*>(held_.get()); }

   private:
    static void destroy(void* value) { delete static_cast<T*>(value); }  // NOLINT(cppcoreguidelines-owning-memory)
    std::shared_ptr<void> held_;
  };

  static constexpr std::size_t most_kept = 4096;  // visits, parties
  static constexpr std::size_t request_charge = 64U << 10U;  // beside its bytes
  static constexpr std::size_t most_unanswered = 8U << 20U;  // of one caller: a hundred small requests

  Runtime& runtime_;
  const sup::Genesis& genesis_;
  NetworkId net_;
  sup::SeatRules seat_rules_ = genesis_.seat_rules();
  std::filesystem::path folder_;
  bool had_room_ = true;
  HospitalKeys keys_;
  ChainAccess& chains_;
  store::Store& store_;
  RecordStore records_;
  LongValueReader long_values_{runtime_, records_};
  SealedTables tables_;
  std::function<void(const roles::WriteSet&)> watcher_;
  std::function<void()> after_job_;
  AccountCheck account_check_;
  AnswerMasks answer_masks_;
  Journal no_journal_;
  Journal* journal_ = &no_journal_;
  Transport* transport_ = nullptr;
  std::optional<HeldTransport> held_transport_;
  KeyedQueue turns_;
  AnswerCounts answer_counts_;
  std::uint64_t changes_ = 0;
  FlowControl<Identity> unanswered_{most_unanswered};
  std::map<Identity, std::shared_ptr<const roles::Visit>> visits_;
  std::map<Identity, roles::Party> parties_;  // an account never changes (R3)
  std::shared_ptr<const roles::HeldShares> shares_;
  std::vector<std::unique_ptr<Worker>> workers_;
};

// Names a turn (RecordContext::run_exclusive()): what is about a patient's visit, or about a policy, is done one after the other.
[[nodiscard]] Bytes about_patient(const Identity& patient);
[[nodiscard]] Bytes about_policy(const Identity& patient, const Bytes32& policy);

}  // namespace caduceus
