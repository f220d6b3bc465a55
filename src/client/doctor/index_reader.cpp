#include "client/doctor/index_reader.h"

#include "core/med/emr_index.h"
#include "core/med/state.h"
#include "core/roles/doctor/paging.h"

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

}  // namespace

IndexReader::IndexReader(DoctorSession& session, const VaultKey& vault, const Identity& account, std::uint32_t count)
    : session_(session),
      vault_(vault),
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

Result<std::vector<IndexEntry>> IndexReader::read_next() {
  std::vector<roles::CaseHospital> none;
  return read({}, none, next_ + roles::agent::first_page);
}

bool IndexReader::is_at_end() const { return found_ >= count_ || next_ >= std::max(med::IndexLimits::entries, 4 * count_); }

bool IndexReader::seems_whole() const { return is_at_end() || last_found_ < next_ / 4; }

Result<std::vector<IndexEntry>> IndexReader::read(std::span<const Identity> hospitals, std::vector<roles::CaseHospital>& linked,
                                                  std::uint32_t end) {
  const std::uint32_t first = next_;
  std::vector<Bytes> keys;
  for (const Identity& hospital : hospitals) keys.push_back(key_of(roles::hospital_entry_id(vault_, hospital)));
  while (next_ < end) keys.push_back(key_of(roles::entry_id(vault_, next_++)));
  TRY(const auto values, session_.med().states(keys));
  std::vector<IndexEntry> records;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const auto& value = values[i];
    if (!value) continue;
    ++found_;
    auto entry = decode<SealedEntry>(*value).and_then([&](const SealedEntry& sealed) { return open_entry(vault_, index_, sealed); });
    if (i < hospitals.size()) {
      take_hospital(hospitals[i], std::move(entry), linked);
      continue;
    }
    last_found_ = first + i - hospitals.size();
    if (entry) {
      records.push_back(*std::move(entry));
    } else {  // The others are worth having without it.
      session_.tell(session_.refused(session_.say(Phrase::the_entry, {std::to_string(last_found_)}), entry.error()).value().message);
    }
  }
  return records;
}

void IndexReader::take_hospital(const Identity& hospital, Checked<IndexEntry> entry, std::vector<roles::CaseHospital>& linked) {
  const auto says = [&](std::string_view keyword) {
    return std::ranges::any_of(entry->keywords.items, [&](const auto& one) { return one.value == keyword; });
  };
  const bool has_token = entry && !says(roles::no_token_keyword);
  names_all_hospitals_ = names_all_hospitals_.value_or(true) && has_token && says(roles::all_hospitals_keyword);
  if (!has_token) return;
  linked.emplace_back().hospital = hospital;
  linked.back().token = std::move(entry->token);
}

Bytes IndexReader::key_of(const roles::EntryId& id) const {
  return med::StateKey::storage(med::emr_index_name, med::index_entry_key(account_, id));
}

}  // namespace caduceus
