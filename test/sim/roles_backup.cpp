#include "test/sim/roles_backup.h"

#include "core/roles/hospital/records/hospital_publishing.h"
#include "host/hospital/restore/journal_replay.h"
#include "host/hospital/restore/journal_upkeep.h"
#include "test/sim/roles_cluster.h"

namespace caduceus::sim {
namespace {

constexpr std::uint64_t destination_latency = 60;  // ms

JournalTarget target_at(const std::shared_ptr<store::BlobStore>& destination) {
  return {"destination", [destination]() -> Result<std::shared_ptr<store::BlobStore>> { return destination; }};
}

void overwrite_store(store::Store& to, const store::Store& from) {
  store::Batch batch;
  for (std::size_t i = 0; i < RecordContext::columns.size(); ++i) {
    const auto column = static_cast<store::Column>(i);
    const auto erase = [&](ByteView key, ByteView /*value*/) {
      batch.erase(column, key);
      return true;
    };
    const auto put = [&](ByteView key, ByteView value) {
      batch.put(column, key, value);
      return true;
    };
    CHECK(to.for_each_from(column, {}, erase) && from.for_each_from(column, {}, put));
  }
  CHECK(to.write(batch).has_value());
}

}  // namespace

HospitalBackup::HospitalBackup(HospitalNode& hospital, SecretKey table_key)
    : hospital_(hospital),
      table_key_(std::move(table_key)),
      destination_(std::make_shared<HospitalBlobs>(hospital.power_)),
      base_blobs_(hospital.power_),
      runtime_(hospital, destination_latency) {
  reopen();
  CHECK(records_->turn(true, hospital.now()).has_value());
}

Kernel& HospitalBackup::kernel() const { return hospital_.cluster_.kernel(); }

void HospitalBackup::expect(bool holds, const std::string& fault) const {
  if (!holds) hospital_.cluster_.checker().fail(fault);
}

void HospitalBackup::reopen() { records_ = JournalledStore::open(hospital_.store_, kernel().rng()).value(); }

void HospitalBackup::start(RecordServer::Options& options) {
  shipper_.emplace(*records_, hospital_.blobs_, target_at(destination_), table_key_.copy(), kernel().rng());
  journal_.emplace(runtime_, *records_, *shipper_).watch([this] { on_status(); });
  if (!hospital_.has(RolesPlant::answer_before_journal)) options.journal = &*journal_;
  options.on_loss = [this](const roles::LostPeriod& /*period*/, bool is_older_disk) {
    expect(!is_older_disk, "the newest disk is taken for an old snapshot");
  };
  options.scrub.first_pass = std::chrono::seconds(5);
  if (hospital_.has(RolesPlant::ignore_spares)) return;
  for (const HospitalBlobs* spare : {destination_.get(), &base_blobs_})
    options.scrub.spares.emplace_back([spare](const store::BlobId& id) { return spare->open(id); });
}

void HospitalBackup::stop() {
  journal_.reset();
  shipper_.reset();
  reopen();
}

void HospitalBackup::on_status() {
  expect(journal_->status() != Journal::Status::fenced, "the only node is fenced");
  if (journal_->status() == Journal::Status::down) {
    expect(hospital_.cluster_.setup().faults.outage, "the journal is down although its destination works: " + journal_->trouble());
    is_exposed_ = true;
    last_outage_ = hospital_.now();
    if (hospital_.has(RolesPlant::undeclared_outage)) journal_->outage_declared();
    return;
  }
  has_been_up_ = true;
  journal_->when_durable([this](Durability reached) { is_exposed_ = reached != Durability::journalled; });
}

bool HospitalBackup::is_protected() const { return base_ && has_been_up_ && !is_exposed_; }

std::optional<sup::Progress> HospitalBackup::newest_statement() const {
  const TrieDraft state(hospital_.cluster_.ledger().sup().state());
  const std::uint64_t count = sup::progress_count(state, hospital_.identity());
  if (count == 0) return std::nullopt;
  return sup::progress_at(state, hospital_.identity(), count - 1).value().progress;
}

void HospitalBackup::disturb() {
  if (!hospital_.is_running() || destination_->state != HospitalBlobs::State::up) return;
  if (!base_) return make_base();
  switch (kernel().rng().below(8)) {
    case 0: return make_base();
    case 1: return begin_outage();
    case 2: return try_snapshot();
    case 3: return damage_blob();
    default: return risk_loss();
  }
}

// The product's backup never takes a damaged blob. The simulated one waits for the repair.
void HospitalBackup::make_base() {
  if (has_damage()) return;
  auto checkpoint = hospital_.store_.snapshot().value();
  CHECK(prune_journal(JournalEntries(*destination_, table_key_), *checkpoint).has_value());
  if (base_ && hospital_.has(RolesPlant::prune_without_base)) return;
  base_ = std::move(checkpoint);
  base_blobs_.assign(hospital_.blobs_);
}

void HospitalBackup::begin_outage() {
  if (!hospital_.cluster_.setup().faults.outage) return;
  hospital_.cluster_.count_fault("outages");
  destination_->state = kernel().happens(3) ? HospitalBlobs::State::losing_replies : HospitalBlobs::State::down;
  kernel().after(kernel().between(100, kernel().happens(2) ? 4'000 : 120'000), [this] { destination_->state = HospitalBlobs::State::up; });
}

void HospitalBackup::risk_loss() {
  if (!kernel().happens(50)) return;
  hospital_.after(kernel().rng().below(2 * destination_latency), [this] {
    if (is_protected() && !hospital_.cluster_.is_healed()) lose_disk();
  });
}

void HospitalBackup::lose_disk() {
  const auto stated = newest_statement();
  const bool is_known_whole = is_protected() && stated && !stated->is_behind && stated->time > last_outage_;
  may_name_gap_ = may_name_gap_ || !is_known_whole;
  hospital_.cluster_.count_fault(may_name_gap_ ? "losses_that_may_name_a_gap" : "losses_without_gap");
  hospital_.crash_for_a_while();
  destination_->state = HospitalBlobs::State::up;
  overwrite_store(hospital_.store_, *base_);
  hospital_.blobs_.assign(base_blobs_);
  sound_.clear();
  reopen();

  const JournalReplay replay = replay_journal(JournalEntries(*destination_, table_key_), *records_, {}).value();
  if (!hospital_.has(RolesPlant::replay_without_blobs)) restore_blobs();
  expect(replay.is_whole, "the journal does not continue its base");
  SealedTables tables(*records_, RecordContext::tables_column, table_key_.copy(), kernel().rng());
  roles::WriteSet step(tables);
  const bool is_complete = !roles::note_restored_state(step, {replay.time, hospital_.now()}, replay.is_whole);
  const sup::Genesis& genesis = hospital_.cluster_.world().genesis();
  roles::after_restore(step, {.net = genesis.network(), .epoch_length = genesis.med.epoch_length}, hospital_.now(), is_complete);
  CHECK(tables.write(step).has_value());
  if (!is_exposed_) hospital_.cluster_.checker().audit(hospital_, hospital_.tables());
}

void HospitalBackup::restore_blobs() {
  const auto erase = [this](ByteView key, ByteView /*value*/) {
    return records_->get(RecordStore::Columns::records, key).value() || hospital_.blobs_.erase(decode<store::BlobId>(key).value());
  };
  const auto copy = [this](ByteView key, ByteView /*value*/) {
    return store::copy_blob(*destination_, hospital_.blobs_, decode<store::BlobId>(key).value()).has_value();
  };
  CHECK(base_->for_each_from(RecordStore::Columns::records, {}, erase) && records_->for_each_from(RecordStore::Columns::records, {}, copy));
}

// Starts the journal of an earlier copy of the disk beside the running node, and then takes the next copy.
void HospitalBackup::try_snapshot() {
  const auto snapshot = std::exchange(snapshot_, hospital_.store_.snapshot().value());
  const Time taken = std::exchange(snapshot_time_, hospital_.now());
  if (!snapshot || read_journal_state(*snapshot).value().written >= records_->state().shipped) return;
  hospital_.cluster_.count_fault("old_snapshots");
  store::MemoryStore disk(RecordContext::columns.size());
  overwrite_store(disk, *snapshot);
  const auto records = JournalledStore::open(disk, kernel().rng()).value();
  if (hospital_.has(RolesPlant::adopt_newest_entry))
    CHECK(records->apply({}, records_->state().head, records_->state().shipped).has_value());
  JournalShipper second(*records, hospital_.blobs_, target_at(destination_), table_key_.copy(), kernel().rng());
  expect(second.ship([this] { return hospital_.now(); }) == JournalShipper::Outcome::fenced, "an old snapshot is not fenced");

  if (newest_statement().value_or(sup::Progress{}).time <= taken) return;
  const SealedTables tables(disk, RecordContext::tables_column, table_key_.copy(), kernel().rng());
  roles::WriteSet step(tables);
  const TrieDraft state(hospital_.cluster_.ledger().sup().state());
  expect(roles::compare_progress(step, state, hospital_.identity(), taken, hospital_.now()).lost.has_value(),
         "SUP does not expose an old snapshot");
}

// Only a blob with a reachable spare is drawn, so no reader may notice. The model of consent has damage without a spare.
void HospitalBackup::damage_blob() {
  std::vector<store::BlobId> ids;
  hospital_.tables().for_each_under(roles::held_records, {}, [&](const TransactionHash& /*htxm*/, const roles::HeldRecord& one) {
    const bool has_spare =
        base_blobs_.contains(one.body) || (!hospital_.cluster_.setup().faults.outage && destination_->contains(one.body));
    if (has_spare && hospital_.blobs_.contains(one.body) && !is_damaged(one.body)) ids.push_back(one.body);
    return true;
  });
  if (ids.empty()) return;
  hospital_.cluster_.count_fault("damaged_blobs");
  const store::BlobId id = ids[kernel().rng().below(ids.size())];
  Bytes bytes = sound_[id] = store::read_blob(hospital_.blobs_, id, SIZE_MAX).value().value();
  bytes[kernel().rng().below(bytes.size())] ^= 1U;
  if (kernel().happens(3)) bytes.pop_back();
  CHECK(hospital_.blobs_.erase(id).has_value());
  if (!kernel().happens(3)) CHECK(hospital_.blobs_.create_if_absent(id, bytes).has_value());
  // The scrub's next pass would otherwise come in a week.
  hospital_.after(60'000, [this, id] {
    if (is_damaged(id)) hospital_.restart();
  });
}

bool HospitalBackup::is_damaged(const store::BlobId& id) const {
  return sound_.contains(id) && hospital_.store_.get(RecordStore::Columns::records, id).value() &&
         !store::blob_equals(hospital_.blobs_, id, sound_.at(id)).value();
}

bool HospitalBackup::has_damage() const {
  return std::ranges::any_of(sound_, [this](const auto& one) { return is_damaged(one.first); });
}

}  // namespace caduceus::sim
