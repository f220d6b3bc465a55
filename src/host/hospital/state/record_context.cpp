
#include "host/hospital/state/record_context.h"

#include <iostream>

#include "core/crypto/answer.h"
#include "core/crypto/primitives/aead.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/members/hospital_shares.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "core/sup/state/succession.h"
#include "host/hospital/state/blob_guard.h"
#include "host/runtime/stored_value.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

constexpr std::uint64_t minute = 60'000;  // ms
constexpr std::string_view prefix = "answers";

Bytes place_of(std::uint64_t number) {
  Writer writer;
  writer.append(as_bytes(prefix));
  writer.append(big_endian(number));
  return writer.take();
}

void check(const Result<void>& done) {
  if (!done) halt(done.error().message);
}

// What a delivery was about to make its own, or an order to erase, when the node was killed, or when the blobs' service did not answer,
// goes as the records open.
Result<RecordStore> open_records(SealedTables& tables, store::Store& store, store::BlobStore& blobs, SecretKey record_key, Rng& rng) {
  roles::WriteSet step(tables);
  std::set<RecordId> in_doubt, on_order;
  step.for_each_under(roles::bodies_in_doubt, {}, [&](const Bytes32& body, Byte doubt) {
    in_doubt.insert(body);
    if (doubt == roles::Doubt::erasure) on_order.insert(body);
  });
  // Every blob is noted in the tables before it is stored or erased, so only a restore leaves unknown ones.
  TRY(RecordStore records, roles::position_in_journal(step).is_restored
                               ? RecordStore::open(store, blobs, std::move(record_key), rng, in_doubt, RecordStore::Orphans::erase)
                               : RecordStore::open(store, blobs, std::move(record_key), rng, {}, RecordStore::Orphans::ignore));
  for (const RecordId& body : on_order) TRY_VOID(records.destroy_key(body));  // of their keys no file may have a trace
  // What the service does not delete now stays in doubt until the next start.
  for (const RecordId& body : in_doubt) {
    if (are_blobs_awaited(blobs) || !or_busy(records.discard(body))) break;
    step.erase(roles::bodies_in_doubt, body);
  }
  if (!step.writes().empty()) TRY_VOID(tables.write(step));
  return records;
}

}  // namespace

std::optional<Secret<Scalar>> AnswerMasks::mask_of(const Bytes32& request, Time time, bool makes_key) {
  const std::uint64_t number = time.value() / minute;
  const std::lock_guard lock(mutex_);
  auto key = keys_.find(number);
  if (key == keys_.end()) {
    const Bytes place = place_of(number);
    SecretKey found;
    if (const auto sealed = must_read(store_.get(column_, place))) {
      const auto opened = open(sealing_, place, *sealed);
      if (!opened || opened->size() != found.expose().size()) halt("the key of a minute's answers is not what was written there");
      std::ranges::copy(opened->expose(), found.expose().begin());
    } else {
      if (!makes_key) return std::nullopt;
      rng_.fill(found.expose());
      store::Batch batch;
      batch.put(column_, place, seal(sealing_, place, found.expose(), rng_));
      check(store_.write(batch));
    }
    key = keys_.emplace(number, std::move(found)).first;
  }
  return Secret<Scalar>(hash_to_scalar(ScalarHash::h0, {as_bytes("cover"), key->second.expose(), request}));
}

void AnswerMasks::destroy_old(Time now) {
  const auto is_over = [&](std::uint64_t number) { return (number + 1) * minute + request_window < now.value(); };
  {
    const std::lock_guard lock(mutex_);
    std::erase_if(keys_, [&](const auto& one) { return is_over(one.first); });
  }
  std::vector<Bytes> old;
  check(store_.for_each_from(column_, as_bytes(prefix), [&](ByteView place, ByteView /*sealed*/) {
    if (!as_text(place).starts_with(prefix)) return false;
    const auto number = decode<std::uint64_t>(place.subspan(prefix.size()));
    if (!number || !is_over(*number)) return false;
    old.emplace_back(place.begin(), place.end());
    return true;
  }));
  for (const Bytes& place : old) check(store_.destroy(column_, place));
}

Result<std::unique_ptr<RecordContext>> RecordContext::open(Runtime& runtime, const sup::Genesis& genesis, HospitalKeys keys,
                                                           store::Store& store, store::BlobStore& blobs, ChainAccess& chains) {
  SealedTables tables(store, tables_column, keys.tables.copy(), runtime.random());
  TRY(RecordStore records, open_records(tables, store, blobs, keys.records.copy(), runtime.random()));
  return std::unique_ptr<RecordContext>(new RecordContext(runtime, genesis, std::move(keys), store, chains, std::move(records)));
}

RecordContext::RecordContext(Runtime& runtime, const sup::Genesis& genesis, HospitalKeys keys, store::Store& store, ChainAccess& chains,
                             RecordStore records)
    : runtime_(runtime),
      genesis_(genesis),
      net_(genesis.network()),
      keys_(std::move(keys)),
      chains_(chains),
      store_(store),
      records_(std::move(records)),
      tables_(store, tables_column, keys_.tables.copy(), runtime.random()),
      answer_masks_(store, RecordStore::Columns::meta, keys_.tables.copy(), runtime.random()),
      turns_(runtime) {
  for (std::size_t i = 0; i < runtime.workers(); ++i) {
    workers_.push_back(std::make_unique<Worker>(runtime.random(), net_, genesis.authority.parameters));
  }
}

Result<void> RecordContext::read_snapshot(const std::function<void(const roles::WriteSet&)>& read) const {
  TRY(const auto snapshot, store_.snapshot());
  // Constant tables never write to their store.
  const SealedTables tables(const_cast<store::Store&>(*snapshot), tables_column, keys_.tables.copy(), runtime_.random());
  read(roles::WriteSet(tables));
  return {};
}

void RecordContext::start(Transport& transport) {
  transport_ = &transport;
  held_transport_.emplace(
      transport, [this](Runtime::Then send) { journal_->when_durable([send = std::move(send)](Durability /*reached*/) { send(); }); });
}

bool RecordContext::has_room() {
  constexpr std::uintmax_t least_free = 1U << 30U;  // bytes
  std::error_code unknown;
  const auto disk = std::filesystem::space(folder_, unknown);
  const bool is_enough = unknown || disk.available >= least_free;
  if (std::exchange(had_room_, is_enough) && !is_enough)
    std::clog << "records: less than 1 GiB of the disk is free: no messages or records are accepted until space is freed\n";
  return is_enough;
}

bool RecordContext::is_journal_full() const {
  return journal_->attainable() < Durability::journalled && store::is_disk_full(journal_->trouble());
}

Reject RecordContext::refusal_for_lack_of(Durability needs) const {
  if (needs != Durability::journalled) return Reject::sup_behind;
  return is_journal_full() ? Reject::disk_full : Reject::hospital_busy;
}

Checked<void> RecordContext::require(RecordCall& call, Durability needs) {
  call.needs = needs;
  return journal_->attainable() >= needs ? Checked<void>() : reject(refusal_for_lack_of(needs));
}

std::size_t RecordContext::received(const Identity& caller, std::size_t bytes) {
  unanswered_.add(caller, bytes + request_charge, *transport_);
  return bytes + request_charge;
}

void RecordContext::answer(const RecordCall& call, roles::RecordResponse response) {
  if (const auto* const refusal = std::get_if<Refusal>(&response)) {
    const std::string& reason = refusal->reason.value;
    ++(reason == name(Reject::hospital_busy) || reason == name(Reject::sup_behind) ? answer_counts_.unavailable : answer_counts_.refused);
  } else {
    ++answer_counts_.served;
  }
  const auto frame = [number = call.number](roles::RecordResponse one) {
    return frame_of(Channel::answer, roles::NumberedResponse{number, std::move(one)});
  };
  if (call.row != nullptr) response = roles::as_sent(call.row->envelope, std::move(response));
  journal_->when_durable([this, call, frame, answered = frame(std::move(response))](Durability reached) {
    unanswered_.done(call.caller, call.size, *transport_);
    transport_->send(call.peer, reached >= call.needs ? answered : frame(Refusal::of(refusal_for_lack_of(call.needs))));
  });
  if (!call.turn.empty()) turns_.end(call.turn);
}

void RecordContext::commit(const RecordCall& call, const roles::WriteSet& step, roles::RecordResponse response) {
  write(step, [this, call, response = std::move(response)]() mutable { answer(call, std::move(response)); });
}

void RecordContext::commit_then(const RecordCall& call, const roles::WriteSet& step,
                                std::function<Checked<roles::RecordResponse>(Rng&)> make) {
  write(step, [this, call, make = std::move(make)]() mutable {
    work([compute = std::move(make)](Worker& own) { return compute(own.random); },
         [this, call](Checked<roles::RecordResponse> made) { made ? answer(call, *std::move(made)) : refuse(call, made.error()); });
  });
}

Checked<void> RecordContext::commit_plainly(RecordCall call, const roles::WriteSet& step, roles::RecordResponse response) {
  if (call.row->waits_for(roles::wait_for::named_outage_to_write) && !step.writes().empty()) TRY_VOID(require(call, Durability::declared));
  commit(call, step, std::move(response));
  return {};
}

roles::RequestContext RecordContext::request_context(roles::WriteSet& step, const Identity& caller) {
  const sup::SupState& state = chains_.sup();
  return {step,
          self(),
          caller,
          now(),
          random(),
          {[&state](Height since, const roles::SupFacts::Visit& visit) { state.for_each_emergency(since, visit); },
           [&state](const TransactionHash& htxu) { return state.emergency(htxu); },
           [&state](const Identity& who) { return state.account(who).has_value(); },
           [&state](const TransactionHash& first, const auto& visit) { state.for_each_dispute(first, visit); },
           [&state](const Identity& keeper, const Identity& gone) { return sup::may_recover(TrieDraft(state.state()), keeper, gone); }}};
}

roles::OrderContext RecordContext::order_context() {
  auto is_current = [this, known = std::map<Bytes, bool>()](const roles::StaffActor& actor) mutable {
    const auto [entry, is_new] = known.try_emplace(encode(actor));
    if (is_new) entry->second = is_current_account(actor);
    return entry->second;
  };
  return {self(), now(), std::move(is_current), [this](const Identity& who) { return chains().sup().account(who).has_value(); }};
}

void RecordContext::settle_orders(const Identity& who) {
  roles::WriteSet changes = step();
  if (roles::position_in_journal(changes).is_restored) return;  // SUP may not have a new doctor's account yet
  roles::settle_orders_of(changes, order_context(), who);
  if (!changes.writes().empty()) write(changes, [] {});
}

sup::Seated RecordContext::seated() const { return sup::seated_in(TrieDraft(chains_.sup().state()), seat_rules_); }

bool RecordContext::is_seated(const Identity& hospital) const { return seated().seat_of(hospital) != nullptr; }

Checked<VerificationKey> RecordContext::key_of(const Identity& identity) {
  TRY(roles::Party party, party_of(identity));
  return std::move(party.key);
}

Checked<roles::Party> RecordContext::party_of(const Identity& identity) {
  if (const auto found = parties_.find(identity); found != parties_.end()) return found->second;
  const auto account = chains_.sup().account(identity);
  if (!account) return reject(Reject::account_unknown);
  const auto key = account->public_point.value(), sealing = account->sealing_key.value();
  CHECK(key && sealing);  // They were verified when the account was opened.
  if (parties_.size() >= most_kept) parties_.clear();
  return parties_.emplace(identity, roles::Party{{identity, *key}, *sealing, account->hospital}).first->second;
}

Checked<Identity> RecordContext::employer_of(const Identity& doctor) const {
  const auto account = chains_.sup().account(doctor);
  if (doctor.role != Role::doctor || !account) return reject(Reject::caller_other);
  if (chains_.sup().is_revoked(account->hospital, doctor)) return reject(Reject::doctor_revoked);
  return account->hospital;
}

Checked<std::shared_ptr<const roles::Visit>> RecordContext::visit_of(const Identity& patient) {
  if (const auto found = visits_.find(patient); found != visits_.end()) return found->second;
  if (step().get(roles::ended_agreements, patient)) return reject(Reject::visit_unknown);
  TRY(roles::Visit visit, roles::active_visit_of(step(), patient));
  if (visits_.size() >= most_kept) visits_.clear();
  return visits_.emplace(patient, std::make_shared<const roles::Visit>(std::move(visit))).first->second;
}

Checked<std::shared_ptr<const roles::HeldShares>> RecordContext::shares() const {
  if (shares_) return shares_;
  return reject(chains_.sup().state().get(sup::StateKey::custody()) ? Reject::share_missing : Reject::custody_none);
}

Checked<RecordBody> RecordContext::read_whole(const Bytes32& body, const TransactionHash& htxm, const Blob<0, 65'536>& proof) const {
  TRY(auto reader, or_busy(records_.read(body, htxm)));
  if (!reader) return reject(Reject::record_erased);
  RecordBody whole{{reader->salt(), htxm, proof}, SecretBytes(reader->size())};
  for (ByteSpan rest = whole.emr.expose(); !rest.empty();) {
    TRY(const ByteView chunk, or_busy(reader->next()));
    std::ranges::copy(chunk, rest.begin());
    rest = rest.subspan(chunk.size());
  }
  return whole;
}

Bytes about_patient(const Identity& patient) { return encode(std::pair(Byte{1}, patient)); }
Bytes about_policy(const Identity& patient, const Bytes32& policy) { return encode(std::pair(std::pair(Byte{2}, patient), policy)); }

}  // namespace caduceus
