// Opens a patient's index of records with her biometrics, and reads records of the open index (docs/protocol.md §7).
#include "client/doctor/doctor_matching.h"
#include "client/doctor/doctor_reading.h"
#include "core/crypto/vault.h"
#include "core/med/emr_index.h"
#include "core/med/state.h"
#include "core/roles/doctor/doctor_grants.h"
#include "core/roles/doctor/doctor_statuses.h"
#include "core/roles/vault_request.h"

namespace caduceus {
namespace {

// Returns what the index has under the account, after the newest anchored block.
Result<med::IndexRecord> index_record(DoctorSession& session, const Identity& account) {
  const std::array key{med::StateKey::storage(med::emr_index_name, med::index_record_key(account.name.value))};
  TRY(const auto values, session.med().states(key));
  const auto& value = values.front();
  if (!value) return session.refused(session.say(Phrase::no_index), Reject::keyslot_unknown);
  auto record = decode<med::IndexRecord>(*value);
  if (!record) return session.refused(session.say(Phrase::no_index), record.error());
  if (!record->slot) return session.refused(session.say(Phrase::no_biometrics), Reject::keyslot_unknown);
  return *std::move(record);
}

// Returns the keyslot that this holder has.
Result<SecretBytes> keyslot_from(DoctorSession& session, const roles::EmergencyCase& opened, const Identity& holder) {
  TRY(const MemberAccount account, session.account_of(holder));
  const auto requester = roles::ask_keyslot(session.self(), opened, holder, session.now(), session.random());
  if (!requester) return session.refused(session.say(Phrase::the_request), requester.error());
  const SealedTo sealed = roles::seal_request(requester->request(), account.sealing_key, session.random());
  TRY(const roles::RecordResponse response, ask_until_committed(session.hospitals(), holder, roles::AskRecords{sealed}));
  const auto* const answer = std::get_if<Answer>(&response);
  if (answer == nullptr) return RecordsClient::unexpected(holder, response);
  auto slot = requester->open_keyslot(session.self().keys, *answer);
  if (!slot) return session.refused(session.say(Phrase::answer_of, {holder.name.value}), slot.error());
  return *std::move(slot);
}

// Opens a keyslot of version 1 or 2, which a holder gives out for a committed request.
Result<OpenedVault> open_by_helpers(DoctorSession& session, const WantedVault& wanted) {
  TRY(roles::EmergencyCase opened, commit_opening(session, wanted, session.random().bytes<32>()));
  TRY(const Bytes32 key_hash, key_hash_of(session, wanted));
  std::string troubles;
  for (const Identity& holder : wanted.watch.ready_first(wanted.slot.holders.items, 1, opened.committed.value().height)) {
    const auto keyslot = keyslot_from(session, opened, holder);
    if (!keyslot) {
      troubles += (troubles.empty() ? "" : "; ") + session.say(keyslot.error());
      continue;
    }
    auto vault = roles::open_vault(session.self(), opened.patient, key_hash, wanted.slot.slot, keyslot->expose(), wanted.scans);
    if (vault) return OpenedVault{std::move(opened), *std::move(vault)};
    troubles += (troubles.empty() ? "" : "; ") +
                session.refused(session.say(Phrase::keyslot_at, {holder.name.value}), vault.error()).value().message;
    if (vault.error() == Reject::biometrics_differ || vault.error() == Reject::template_unusable)
      break;  // every holder has the same keyslot
  }
  return failure(troubles);
}

Bytes entry_key(const Identity& account, const roles::EntryId& id) {
  return med::StateKey::storage(med::emr_index_name, med::index_entry_key(account.name.value, id));
}

// Returns the hospitals that have an entry of their own. Its id follows from the vault key and the hospital, so each
// one that is or was a member is looked up.
Result<std::vector<roles::CaseHospital>> linked_hospitals(DoctorSession& session, const VaultKey& vault, const Identity& account) {
  session.chains().look_for_epochs();
  const CommitteeChain committees = session.chains().committees();
  std::set<Identity> members;
  for (EpochNumber epoch = 0; epoch <= committees.epoch(); ++epoch) {
    for (const Seat& seat : committees.at(epoch).seats) members.insert(seat.hospital);
  }
  std::vector<Bytes> keys;
  for (const Identity& hospital : members) keys.push_back(entry_key(account, roles::hospital_entry_id(vault, hospital)));
  TRY(const auto values, session.med().states(keys));
  const Bytes32 index = decode<Bytes32>(from_hex(account.name.value).value_or(Bytes())).value_or(Bytes32{});
  std::vector<roles::CaseHospital> all;
  auto next = values.begin();
  for (const Identity& hospital : members) {
    const auto& value = *next++;
    const auto sealed = value ? decode<SealedEntry>(*value) : reject(Reject::record_unknown);
    auto entry = sealed ? open_entry(vault, index, *sealed) : tl::unexpected(sealed.error());
    if (!entry) continue;
    roles::CaseHospital& one = all.emplace_back();
    one.hospital = hospital;
    one.token = std::move(entry->token);
  }
  return all;
}

// Returns the entries of all the patient's records. Their ids follow from the vault key; gaps are entries that she deleted.
Result<std::vector<IndexEntry>> index_entries(DoctorSession& session, const VaultKey& vault, const Identity& account, std::uint32_t count) {
  const std::uint32_t at_once = std::clamp<std::uint32_t>(2 * count, 16, 128);
  const auto index_bytes = from_hex(account.name.value);
  const auto index = index_bytes ? decode<Bytes32>(*index_bytes) : reject(Reject::too_short);
  if (!index) return session.refused(session.say(Phrase::no_index), index.error());
  std::vector<IndexEntry> entries;
  std::set<std::pair<Identity, RecordPlace>> seen;
  for (std::uint32_t first = 0, found = 0; found < count && first < roles::most_entries; first += at_once) {
    std::vector<Bytes> keys;
    for (std::uint32_t n = first; n < first + at_once; ++n) keys.push_back(entry_key(account, roles::entry_id(vault, n)));
    TRY(const auto values, session.med().states(keys));
    for (std::uint32_t i = 0; i < at_once; ++i) {
      const auto& value = values[i];
      if (!value) continue;
      ++found;
      const auto sealed = decode<SealedEntry>(*value);
      auto entry = sealed ? open_entry(vault, *index, *sealed) : tl::unexpected(sealed.error());
      if (!entry) {  // the others are worth having without it
        session.tell(session.refused(session.say(Phrase::the_entry, {std::to_string(first + i)}), entry.error()).value().message);
        continue;
      }
      // Two devices of one patient may each have added the record.
      if (seen.emplace(entry->hospital, entry->place).second) entries.push_back(*std::move(entry));
    }
  }
  return entries;
}

// Records of one hospital that are asked for together.
struct Group {
  Identity hospital;
  std::vector<RecordPlace> places;
};

class CaseReader {
 public:
  CaseReader(DoctorSession& session, const roles::EmergencyCase& opened, const std::filesystem::path& out, const PinOptions& pin)
      : session_(session), opened_(opened), out_(out), pin_(pin) {}

  // Takes over only what the case has: nothing else can be asked for.
  std::vector<Group> grouped(const PlacesByHospital& wanted) {
    std::vector<Group> groups;
    for (const auto& [hospital, places] : wanted) {
      Group group{hospital, {}};
      for (const RecordPlace& place : places) {
        if (entry_at(hospital, place) == nullptr) {
          add_missing({hospital, {place}}, session_.refused(name_of(hospital, place), Reject::record_unknown).value().message,
                      name(Reject::record_unknown));
          continue;
        }
        const auto known = session_.step().get(roles::known_statuses, {hospital, entry_at(hospital, place)->htxm});
        if (known && known->status.state == roles::RecordState::withdrawn) {
          reading_.missing.push_back(withdrawn_record(session_, hospital, place));
          continue;
        }
        if (group.places.size() == most_records_at_once) groups.push_back(std::exchange(group, {hospital, {}}));
        group.places.push_back(place);
      }
      if (!group.places.empty()) groups.push_back(std::move(group));
    }
    return groups;
  }

  // Asks for all groups. Returns those that a hospital of release 0.1.0 refused for one of their records, to be asked
  // for one by one.
  Result<std::vector<Group>> read(const std::vector<Group>& groups) {
    std::vector<RecordsRequest> requests;
    std::vector<TransactionHash> htxus;
    std::vector<const Group*> asked;
    std::string not_backed;  // what is wrong with one backing is wrong with the next: a PIN is not tried again
    for (const Group& group : groups) {
      const auto account = session_.account_of(group.hospital);
      if (!account) {
        add_missing(group, session_.say(account.error()), MissingRecord::no_answer);
        continue;
      }
      auto reading = not_backed.empty() ? backed(group) : failure(not_backed);
      if (!reading) {
        not_backed = session_.say(reading.error());
        add_missing(group, not_backed, MissingRecord::not_backed);
        continue;
      }
      TRY(RecordsRequest request, request_of(*reading, *account));
      requests.push_back(std::move(request));
      htxus.push_back(reading->htxu());
      asked.push_back(&group);
    }
    TRY(std::vector<ReceivedRecords> received, ask_hospitals(session_, requests, out_));
    std::vector<Group> refused_for_one;
    roles::WriteSet over = session_.step();
    for (std::size_t i = 0; i < received.size(); ++i) {
      ReceivedRecords& one = received[i];
      if ((one.answer && !one.is_cut) || (one.refusal && !roles::is_passing(*one.refusal))) roles::finish_reading(over, htxus[i]);
      reading_.htxus.push_back(htxus[i]);
      if (one.answer) note(over, *asked[i], htxus[i], one.records);
      if (one.is_refused_as_gone() && asked[i]->places.size() > 1 && refuses_all_for_one(session_, asked[i]->hospital)) {
        refused_for_one.push_back(*asked[i]);
      } else {
        reading_.add(std::move(one));
      }
    }
    TRY_VOID(session_.write(over));
    return refused_for_one;
  }

  // Splits groups into single records, up to a number for each hospital.
  std::vector<Group> alone(const std::vector<Group>& groups) {
    std::vector<Group> single;
    std::map<Identity, std::size_t> count;
    for (const Group& group : groups) {
      for (const RecordPlace& place : group.places) {
        if (++count[group.hospital] <= most_alone) {
          single.push_back({group.hospital, {place}});
        } else {
          add_missing({group.hospital, {place}}, session_.say(Phrase::ask_for_it_alone, {group.hospital.name.value}),
                      MissingRecord::not_asked);
        }
      }
    }
    return single;
  }

  Reading finish() && { return std::move(reading_); }

 private:
  void note(roles::WriteSet& step, const Group& group, const TransactionHash& htxu, const std::vector<FetchedRecord>& records) const {
    const std::uint16_t reason = opened_.terms.reason;
    roles::DoctorAccess access{
        roles::AccessKind::emergency, opened_.patient, group.hospital, {to_hex(htxu)}, {}, reason, {group.places}, {}};
    for (const FetchedRecord& one : records) access.files.items.push_back(one.file);
    roles::note_access(step, session_.now(), access);
  }
  [[nodiscard]] const IndexEntry* entry_at(const Identity& hospital, const RecordPlace& place) const {
    const auto& entries = opened_.entries.items;
    const auto found = std::ranges::find_if(entries, [&](const IndexEntry& one) { return one.hospital == hospital && one.place == place; });
    return found == entries.end() ? nullptr : &*found;
  }
  [[nodiscard]] std::string title_at(const Identity& hospital, const RecordPlace& place) const {
    const IndexEntry* const entry = entry_at(hospital, place);
    return entry == nullptr ? "" : roles::title_of(*entry);
  }
  [[nodiscard]] std::string name_of(const Identity& hospital, const RecordPlace& place) const {
    return session_.say(Phrase::record_of, {to_text(place), hospital.name.value});
  }
  void add_missing(const Group& group, const std::string& why, std::string_view reason) {
    for (const RecordPlace& place : group.places) {
      reading_.missing.push_back({group.hospital, place, title_at(group.hospital, place), why, std::string(reason)});
    }
  }

  // Goes on with a reading of these records that the hospital did not answer; or has a new one backed, and committed on
  // SUP.
  Result<roles::EmergencyReading> backed(const Group& group) {
    const TransactionHash of_case = opened_.htxu();
    auto before = roles::unanswered_reading(session_.step(), of_case, group.hospital, group.places, session_.now());
    if (before) return *std::move(before);
    roles::WriteSet begun = session_.step();
    auto reading = roles::begin_reading(begun, session_.self(), of_case, group.hospital, group.places, session_.now(), session_.random());
    if (!reading) return session_.refused(session_.say(Phrase::the_request), reading.error());
    TRY_VOID(session_.write(begun));
    TRY(const sup::Committed committed, back(session_, reading->terms, pin_));
    static_cast<void>(committed);
    return *std::move(reading);
  }

  Result<RecordsRequest> request_of(const roles::EmergencyReading& reading, const MemberAccount& account) {
    roles::WriteSet asking = session_.step();
    const auto sealed = roles::ask_reading(asking, session_.self(), reading.htxu(), account.sealing_key, session_.now(), session_.random());
    if (!sealed) return session_.refused(session_.say(Phrase::the_request), sealed.error());
    TRY_VOID(session_.write(asking));
    const auto asked =
        std::make_shared<std::optional<roles::AskedReading>>(session_.step().get(roles::doctor_asked_readings, reading.htxu()));
    CHECK(asked->has_value());
    const IdentityKeys& keys = session_.self().keys;
    const Identity& hospital = reading.scope.hospital;
    RecordsRequest request{
        opened_.patient, hospital, *sealed, {}, [asked, &keys](const G1& t_a) { return (*asked)->requester.record_keys(keys, t_a); }};
    for (std::size_t i = 0; i < reading.records.items.size(); ++i) {
      const RecordPlace& place = reading.scope.records.items[i];
      request.wanted.push_back({place, title_at(hospital, place), reading.records.items[i]});
    }
    return request;
  }

  DoctorSession& session_;
  const roles::EmergencyCase& opened_;
  const std::filesystem::path& out_;
  const PinOptions& pin_;
  Reading reading_;
};

}  // namespace

Result<roles::EmergencyCase> open_case(DoctorSession& session, const Identity& patient, std::uint16_t reason,
                                       const std::vector<Template>& scans, const PinOptions& pin, MatchingReport& report) {
  HospitalWatch watch(session.chains());
  const Identity account = med_account(session.self().net, patient);
  // Nothing is asked of SUP for a patient who has no index that could be opened.
  TRY(const med::IndexRecord record, index_record(session, account));

  const WantedVault wanted{patient, account, *record.slot, scans, reason, pin, watch};
  TRY(std::optional<OpenedVault> vault, open_by_matching(session, wanted, report));
  if (!vault) {
    TRY(vault, open_by_helpers(session, wanted));
  }
  roles::EmergencyCase opened = std::move(vault->opened);
  TRY(std::vector<roles::CaseHospital> hospitals, linked_hospitals(session, vault->key, account));
  const std::uint32_t of_records = record.entries - std::min(record.entries, static_cast<std::uint32_t>(hospitals.size()));
  opened.hospitals.value.emplace().items = std::move(hospitals);
  TRY(opened.entries.items, index_entries(session, vault->key, account, of_records));
  roles::WriteSet change = session.step();
  change.put(roles::doctor_cases, opened.htxu(), opened);
  roles::note_access(change, opened.terms.ts3,
                     {roles::AccessKind::opened, patient, opened.terms.hospital, {to_hex(opened.htxu())}, {}, reason, {}, {}});
  TRY_VOID(session.write(change));
  report.unreachable = watch.unreachable(opened.committed.value());
  return opened;
}

Result<Reading> read_case(DoctorSession& session, const roles::EmergencyCase& opened, const PlacesByHospital& wanted,
                          const std::filesystem::path& out, const PinOptions& pin) {
  CaseReader reader(session, opened, out, pin);
  TRY(const std::vector<Group> refused_for_one, reader.read(reader.grouped(wanted)));
  if (!refused_for_one.empty()) {
    TRY(const std::vector<Group> again, reader.read(reader.alone(refused_for_one)));
    static_cast<void>(again);  // of single records none is refused for another
  }
  return std::move(reader).finish();
}

}  // namespace caduceus
