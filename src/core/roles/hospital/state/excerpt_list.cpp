#include "core/roles/hospital/state/excerpt_list.h"

#include <algorithm>

namespace caduceus::roles {
namespace {

void erase_change(WriteSet& step, const Identity& hospital, const Bytes32& address, ExcerptListHead& head) {
  const auto entry = step.get(excerpt_entries, {hospital, address});
  if (!entry) return;
  erase_long(step, excerpt_changes, {hospital, entry->number});
  step.erase(excerpt_entries, {hospital, address});
  head.excerpts -= entry->is_withdrawal() ? 0U : 1U;
  head.bytes -= entry->size;
}

}  // namespace

ExcerptListHead excerpt_list_of(const WriteSet& step, const Identity& hospital) {
  return step.get(excerpt_lists, hospital).value_or(ExcerptListHead{});
}

std::uint64_t next_excerpt_number(const WriteSet& step, const Identity& hospital, Time now) {
  return std::max(excerpt_list_of(step, hospital).newest + 1, now.value());
}

bool is_new_change(const WriteSet& step, const ExcerptChange& change) {
  const auto entry = step.get(excerpt_entries, {change.hospital, change.address});
  if (entry && entry->number >= change.number) return false;
  return !step.has_under(excerpt_changes, encode(std::pair(change.hospital, change.number)));
}

bool store_change(WriteSet& step, ListedChange listed) {
  if (!is_new_change(step, listed.change)) return false;
  const Identity hospital = listed.change.hospital;
  const ExcerptEntry entry{listed.change.number, listed.token, static_cast<std::uint32_t>(listed.change.sealed.value.size())};
  ExcerptListHead head = excerpt_list_of(step, hospital);
  erase_change(step, hospital, listed.change.address, head);
  head.newest = std::max(head.newest, entry.number);
  head.excerpts += entry.is_withdrawal() ? 0U : 1U;
  head.bytes += entry.size;
  step.put(excerpt_lists, hospital, head);
  step.put(excerpt_entries, {hospital, listed.change.address}, entry);
  put_long(step, excerpt_changes, {hospital, entry.number}, std::move(listed));
  return true;
}

std::vector<StoredChange> changes_after(const WriteSet& step, const Identity& hospital, std::uint64_t after) {
  // Each change costs the event loop the decoding of a point.
  constexpr std::size_t most_changes = 128;
  std::vector<StoredChange> page;
  if (after >= excerpt_list_of(step, hospital).newest) return page;
  std::size_t bytes = 0;
  step.for_each_from(excerpt_changes, encode(hospital), encode(std::pair(hospital, after + 1)), [&](const auto& /*key*/, StoredChange row) {
    bytes += row.value ? encode(*row.value).size() : row.blob.size;
    if (bytes > ExcerptChanges::most_bytes) return false;
    page.push_back(std::move(row));
    return page.size() < most_changes;
  });
  return page;
}

void forget_change(WriteSet& step, const Identity& hospital, const Bytes32& address) {
  const auto entry = step.get(excerpt_entries, {hospital, address});
  if (!entry) return;
  ExcerptListHead head = excerpt_list_of(step, hospital);
  erase_change(step, hospital, address, head);
  head.cursor = std::min(head.cursor, entry->number - 1);
  step.put(excerpt_lists, hospital, head);
}

bool drop_excerpt_list(WriteSet& step, const Identity& hospital, std::size_t most) {
  std::vector<Bytes32> addresses;
  step.for_each_under(excerpt_entries, encode(hospital), [&](const std::pair<Identity, Bytes32>& key, const ExcerptEntry& /*entry*/) {
    addresses.push_back(key.second);
    return addresses.size() < most;
  });
  ExcerptListHead head = excerpt_list_of(step, hospital);
  for (const Bytes32& address : addresses) erase_change(step, hospital, address, head);
  // A hospital that becomes a holder again before all is gone has to fetch from the beginning.
  head.cursor = 0;
  head.as_of = {};
  const bool is_gone = addresses.size() < most;
  is_gone ? step.erase(excerpt_lists, hospital) : step.put(excerpt_lists, hospital, head);
  return is_gone;
}

}  // namespace caduceus::roles
