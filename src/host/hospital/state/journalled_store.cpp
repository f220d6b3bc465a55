#include "host/hospital/state/journalled_store.h"

#include "host/hospital/state/record_store.h"
#include "host/runtime/stored_value.h"
#include "host/store/rocks_store.h"

namespace caduceus {
namespace {

constexpr store::Column unjournalled_column = RecordStore::Columns::meta;
constexpr std::string_view journal_state_key = "journal";

Bytes outbox_key(std::uint64_t number) {
  Writer writer;
  writer.append(as_bytes("outbox"));
  writer.append(big_endian(number));
  return writer.take();
}

// Fills in the records' keys, and leaves out those that have been erased since.
Result<void> add_record_keys(const store::Store& records, JournalBatch& batch) {
  for (JournalChange& change : std::exchange(batch.changes.items, {})) {
    if (change.value && change.blob()) {
      TRY(auto key, records.get(RecordStore::Columns::records, change.key.value));
      if (!key) continue;
      change.value->value = *std::move(key);
    }
    batch.changes.items.push_back(std::move(change));
  }
  return {};
}

}  // namespace

Result<JournalState> read_journal_state(const store::Store& records) {
  TRY(const auto state, find_record<JournalState>(records, unjournalled_column, as_bytes(journal_state_key), "journal state"));
  return state.value_or(JournalState());
}

Result<bool> is_in_outbox(const store::Store& records, const JournalBatch& batch) {
  TRY(const auto own, find_record<JournalBatch>(records, unjournalled_column, outbox_key(batch.number), "outbox"));
  return own && own->tag == batch.tag;
}

Result<std::unique_ptr<JournalledStore>> JournalledStore::open(store::Store& inner, Rng& rng) {
  TRY(const JournalState state, read_journal_state(inner));
  return std::unique_ptr<JournalledStore>(new JournalledStore(inner, rng, state));
}

Result<std::unique_ptr<JournalledStore>> JournalledStore::open(const std::filesystem::path& folder) {
  static SystemRandom random;
  TRY(auto inner, store::open_rocks_store(folder, RecordStore::columns));
  TRY(auto opened, open(*inner, random));
  opened->owned_ = std::move(inner);
  return opened;
}

JournalState JournalledStore::state() const {
  const std::scoped_lock lock(mutex_);
  return state_;
}

Result<void> JournalledStore::turn(bool on, Time now) {
  const std::scoped_lock lock(saving_);
  if (saved_.is_on == on) return {};
  // Each entry has a batch, so the entries after the head are no more than the batches in the outbox.
  const std::uint64_t last = std::max(saved_.written, saved_.head.number + (saved_.written - saved_.shipped));
  const std::uint64_t end = on ? last : last + 1;
  return save({}, [&](JournalState& state) { state = {on, now, {}, {end, {}}, end, end, {now}}; });
}

Result<void> JournalledStore::attach(ByteView bytes) {
  if (!state().is_on) return {};
  JournalBatch journalled;
  journalled.attachment.value.assign(bytes.begin(), bytes.end());
  return enqueue({}, std::move(journalled));
}

Result<std::vector<JournalBatch>> JournalledStore::outbox(std::size_t bytes) const {
  const JournalState now = state();
  std::vector<JournalBatch> batches;
  std::size_t size = 0;
  for (std::uint64_t number = now.shipped + 1; number <= now.written && size < bytes; ++number) {
    TRY(auto row, inner_.get(unjournalled_column, outbox_key(number)));
    const Bytes encoded = std::move(row).value_or(Bytes());
    size += encoded.size();
    TRY(batches.emplace_back(), record<JournalBatch>(encoded, "outbox"));
    TRY_VOID(add_record_keys(inner_, batches.back()));
  }
  return batches;
}

void JournalledStore::confirm(const JournalHead& head, std::uint64_t last_batch, Time time) {
  const std::scoped_lock lock(mutex_);
  state_.head = head;
  state_.shipped = last_batch;
  state_.note_time(time);
}

Result<void> JournalledStore::bind(const Bytes32& destination, Time since) {
  const std::scoped_lock lock(saving_);
  return save({}, [&](JournalState& state) {
    state.destination = destination;
    state.since = since;
  });
}

Result<void> JournalledStore::apply(store::Batch changes, const JournalHead& head, std::uint64_t last_batch, Time time) {
  const std::scoped_lock lock(saving_);
  return save(std::move(changes), [&](JournalState& state) {
    state.head = head;
    state.shipped = last_batch;
    state.written = std::max(state.written, last_batch);
    state.note_time(time);
  });
}

Result<void> JournalledStore::begin_after(const JournalHead& head, Time now, Time latest) {
  const std::scoped_lock lock(saving_);
  return save({}, [&](JournalState& state) {
    state.head = head;
    state.since = now;
    state.note_time(latest);
  });
}

Result<void> JournalledStore::write_batch(const store::Batch& batch) {
  if (!state().is_on) return inner_.write(batch);
  JournalBatch journalled;
  batch.for_each([&](const store::Batch::Entry& entry) {
    if (entry.column == unjournalled_column) return;
    CHECK(entry.change != store::Batch::Change::erase_range);
    JournalChange& change = journalled.changes.items.emplace_back();
    change.column = static_cast<std::uint8_t>(entry.column);
    change.key.value.assign(entry.key.begin(), entry.key.end());
    if (entry.change == store::Batch::Change::erase) return;
    change.value.emplace();
    if (!change.blob()) change.value->value.assign(entry.value.begin(), entry.value.end());
  });
  return journalled.changes.items.empty() ? inner_.write(batch) : enqueue(batch, std::move(journalled));
}

// The copy gets the newest head, so that pruning drops all that it can.
Result<void> JournalledStore::copy_to(const std::filesystem::path& folder) {
  const std::scoped_lock lock(saving_);
  if (saved_.head != state().head) TRY_VOID(save({}, [](JournalState& /*unchanged*/) {}));
  return inner_.checkpoint(folder);
}

Result<void> JournalledStore::enqueue(store::Batch local, JournalBatch journalled) {
  const std::scoped_lock lock(saving_);
  journalled.number = saved_.written + 1;
  rng_.fill(journalled.tag);
  local.put(unjournalled_column, outbox_key(journalled.number), encode(journalled));
  return save(std::move(local), [&](JournalState& state) { state.written = journalled.number; });
}

Result<void> JournalledStore::save(store::Batch batch, const std::function<void(JournalState&)>& change) {
  JournalState next = state();
  change(next);
  for (std::uint64_t number = saved_.shipped + 1; number <= std::min(next.shipped, saved_.written); ++number) {
    batch.erase(unjournalled_column, outbox_key(number));
  }
  batch.put(unjournalled_column, as_bytes(journal_state_key), encode(next));
  TRY_VOID(inner_.write(batch));
  saved_ = next;
  const std::scoped_lock lock(mutex_);
  change(state_);  // confirm() may have come meanwhile
  return {};
}

}  // namespace caduceus
