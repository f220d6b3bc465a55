#include "client/doctor/emergency/index_reader.h"

#include "client/doctor/records/catalogue_client.h"
#include "core/med/emr_index.h"
#include "core/med/state.h"
#include "core/roles/doctor/records/case_records.h"

namespace caduceus {
namespace {

// The proof of the patient's account has brought the committees up to date.
std::vector<Identity> members_ever(const CommitteeChain& committees) {
  std::set<Identity> members;
  for (EpochNumber epoch = 0; epoch <= committees.epoch(); ++epoch) {
    for (const Seat& seat : committees.at(epoch).seats) members.insert(seat.hospital);
  }
  return {members.begin(), members.end()};
}

void note_index_state(roles::WriteSet& step, const roles::EmergencyCase& opened, const IndexReader& index) {
  using enum roles::agent::IndexState;
  for (roles::agent::Right& right : roles::agent::rights_of_case(step, opened)) {
    right.index = index.has_found_all() ? whole : index.is_at_end() ? searched : awaited;
    roles::agent::put_right(step, right);
  }
  roles::agent::count_change(step);
}

}  // namespace

IndexReader::IndexReader(DoctorSession& session, VaultKey vault, const Identity& account, std::uint32_t count)
    : session_(session),
      vault_(std::move(vault)),
      account_(account.name.value),
      index_(decode<Bytes32>(from_hex(account_).value()).value()),
      count_(count) {}

Result<void> IndexReader::read_first(roles::EmergencyCase& opened) {
  constexpr std::uint32_t spare = 16, page = roles::agent::first_page;
  std::vector<Identity> hospitals = members_ever(session_.chains().committees());
  std::vector<roles::CaseHospital>& linked = opened.hospitals.value.emplace().items;
  for (const std::uint32_t end : {std::min(count_ + spare, page), page}) {
    if (is_at_end() || next_ == end) break;
    TRY(std::vector<IndexEntry> entries, read(std::exchange(hospitals, {}), linked, end));
    std::ranges::move(entries, std::back_inserter(opened.entries.items));
  }
  return {};
}

std::vector<roles::agent::AwaitedEntry> IndexReader::awaited_entries(const roles::EmergencyCase& opened) const {
  std::vector<roles::agent::AwaitedEntry> all;
  for (const Identity& member : session_.chains().hospitals()) {
    if (opened.find(member) != nullptr) continue;
    const ByteArray<16> id = roles::hospital_entry_id(vault_, member);
    all.push_back({member, id, entry_key(vault_, id)});
  }
  return all;
}

Result<std::vector<IndexEntry>> IndexReader::read_next() {
  constexpr std::uint32_t at_once = 1024;
  std::vector<roles::CaseHospital> none;
  return read({}, none, std::min(next_ + std::min(at_once, next_), static_cast<std::uint32_t>(last_found_) + med::IndexLimits::entries));
}

// Entries under an earlier vault key are never found, so a long run of absent ids counts as the end.
bool IndexReader::is_at_end() const { return has_found_all() || next_ >= last_found_ + med::IndexLimits::entries; }

bool IndexReader::seems_whole() const { return is_at_end() || last_found_ < next_ / 4; }

Result<std::vector<IndexEntry>> IndexReader::read(std::span<const Identity> hospitals, std::vector<roles::CaseHospital>& linked,
                                                  std::uint32_t end) {
  const std::uint32_t first = next_;
  std::vector<Bytes> keys;
  for (const Identity& hospital : hospitals) keys.push_back(key_of(roles::hospital_entry_id(vault_, hospital)));
  while (next_ < end) keys.push_back(key_of(roles::entry_id(vault_, next_++)));
  keys.push_back(med::StateKey::storage(med::emr_index_name, med::index_record_key(account_)));
  TRY(auto values, session_.med().states(keys));
  // The wallet may have changed the index during the unlock.
  const auto record = decode<med::IndexRecord>(values.back().value_or(Bytes()));
  if (record && first == 0) count_ = record->entries;
  if (record && record->slot) named_slot_ = record->slot->slot;
  values.pop_back();
  std::vector<IndexEntry> records;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const auto& value = values[i];
    if (!value) continue;
    ++found_;
    auto entry = decode<SealedEntry>(*value).and_then([&](const SealedEntry& sealed) { return open_entry(vault_, index_, sealed); });
    if (i < hospitals.size()) {
      if (entry) linked.push_back(roles::agent::case_hospital(hospitals[i], *std::move(entry)));
      continue;
    }
    last_found_ = first + i - hospitals.size();
    if (entry) {
      records.push_back(*std::move(entry));
    } else {  // The others are worth having without it.
      session_.tell(Message::refused(Message("entry {0} of the index"_t, {std::to_string(last_found_)}), entry.error()));
    }
  }
  return records;
}

Bytes IndexReader::key_of(const roles::EntryId& id) const {
  return med::StateKey::storage(med::emr_index_name, med::index_entry_key(account_, id));
}

Result<void> keep_rest_of_index(DoctorSession& session, const roles::EmergencyCase& opened, IndexReader index) {
  roles::WriteSet step = session.step();
  if (index.is_at_end()) return {};
  note_index_state(step, opened, index);
  session.unread_indexes[opened.htxu()] = std::make_shared<IndexReader>(std::move(index));
  return session.write(step);
}

Result<void> read_rest_of_index(DoctorSession& session, const TransactionHash& htxu, roles::agent::Extent extent) {
  auto kept = session.unread_indexes.extract(htxu);
  roles::WriteSet step = session.step();
  const auto opened = step.get(roles::doctor_cases, htxu);
  if (!kept || !opened) return {};
  constexpr int reads_in_piece = 4;
  IndexReader& index = *kept.mapped();
  for (int reads = 0; !index.is_at_end(); ++reads) {
    if (extent == roles::agent::Extent::page && reads == reads_in_piece) {
      session.unread_indexes.insert(std::move(kept));
      return session.write(step);
    }
    auto entries = index.read_next();
    if (!entries) {
      session.tell(entries.error());
      return session.write(step);
    }
    roles::agent::add_indexed(step, *opened, *entries);
  }
  note_index_state(step, *opened, index);
  TRY_VOID(session.write(step));
  // A further query finds out which of these records a complete catalogue lacks. An unfinished one does so at its end.
  std::vector<roles::agent::Right> rights = roles::agent::rights_of_case(session.step(), *opened);
  std::erase_if(rights, [](const roles::agent::Right& one) {
    return one.listing.contact != roles::agent::Contact::complete || one.listing.is_older || !one.listing.expects_records;
  });
  TRY_VOID(list_rights(session, std::move(rights)));
  return {};
}

Result<void> read_overdue_indexes(DoctorSession& session, roles::agent::Extent extent) {
  constexpr std::uint64_t longest = 30'000;  // ms
  for (const auto& [htxu, index] : std::map(session.unread_indexes)) {
    const auto opened = session.step().get(roles::doctor_cases, htxu);
    if (!opened || distance(opened->terms.ts3, session.now()) > longest) TRY_VOID(read_rest_of_index(session, htxu, extent));
  }
  return {};
}

}  // namespace caduceus
