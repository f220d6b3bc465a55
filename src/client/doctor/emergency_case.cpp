// Opens a patient's index of records with her biometrics, and reads records of the open index (docs/protocol.md §7).
#include "client/doctor/case_lists.h"
#include "client/doctor/doctor_matching.h"
#include "client/doctor/doctor_reading.h"
#include "client/doctor/emergency_handover.h"
#include "core/crypto/vault.h"
#include "core/med/emr_index.h"
#include "core/med/state.h"
#include "core/roles/doctor/doctor_grants.h"
#include "core/roles/vault_request.h"

namespace caduceus {
namespace {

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
Result<OpenedVault> open_by_helpers(DoctorSession& session, const WantedVault& wanted, const KnownVault& known) {
  TRY(roles::EmergencyCase opened, commit_opening(session, wanted, known, session.random().bytes<32>()));
  std::string troubles;
  for (const Identity& holder : wanted.watch.ready_first(known.slot.holders.items, 1, opened.committed.value().height)) {
    const auto keyslot = keyslot_from(session, opened, holder);
    if (!keyslot) {
      troubles += (troubles.empty() ? "" : "; ") + session.say(keyslot.error());
      continue;
    }
    auto vault =
        roles::open_vault(session.self(), opened.patient, known.key_hash, known.slot.slot, keyslot->expose(), wanted.scan.templates);
    if (vault) return OpenedVault{std::move(opened), *std::move(vault)};
    troubles += (troubles.empty() ? "" : "; ") +
                session.refused(session.say(Phrase::keyslot_at, {holder.name.value}), vault.error()).value().message;
    if (vault.error() == Reject::biometrics_differ || vault.error() == Reject::template_unusable)
      break;  // every holder has the same keyslot
  }
  return failure(troubles);
}

// Reads an index into a case, mostly in one round trip. The ids of its entries follow from the vault key.
class IndexReader {
 public:
  IndexReader(DoctorSession& session, const VaultKey& vault, roles::EmergencyCase& opened)
      : session_(session), vault_(vault), opened_(opened), index_(decode<Bytes32>(from_hex(opened.account.name.value).value()).value()) {}

  // Looks up the entry of each hospital that is or was a member, and those of records until there are `count` in all. Gaps
  // are entries that the patient deleted.
  Result<void> read(std::uint32_t count) {
    constexpr std::uint32_t spare = 16, at_once = 128;
    std::vector<Identity> hospitals = members_ever();
    std::vector<roles::CaseHospital>& linked = opened_.hospitals.value.emplace().items;
    static_assert(roles::most_entries >= med::IndexLimits::extended_entries);
    // Entries under an earlier vault key count too, and are never found.
    const std::uint32_t end = std::max(med::IndexLimits::entries, 4 * count);
    for (std::uint32_t next = 0, found = 0; found < count && next < end; hospitals.clear()) {
      const std::uint32_t first = next;
      std::vector<Bytes> keys;
      for (const Identity& hospital : hospitals) keys.push_back(key_of(roles::hospital_entry_id(vault_, hospital)));
      while (keys.size() < at_once && next < 2 * first + count + spare) keys.push_back(key_of(roles::entry_id(vault_, next++)));
      TRY(const auto values, session_.med().states(keys));
      for (std::size_t i = 0; i < values.size(); ++i) {
        const auto& value = values[i];
        if (!value) continue;
        ++found;
        auto entry = decode<SealedEntry>(*value).and_then([&](const SealedEntry& sealed) { return open_entry(vault_, index_, sealed); });
        if (i >= hospitals.size()) {
          add_record(first + i - hospitals.size(), std::move(entry));
        } else if (entry) {
          linked.emplace_back().hospital = hospitals[i];
          linked.back().token = std::move(entry->token);
        }
      }
    }
    return {};
  }

 private:
  [[nodiscard]] Bytes key_of(const roles::EntryId& id) const {
    return med::StateKey::storage(med::emr_index_name, med::index_entry_key(opened_.account.name.value, id));
  }

  // The proof of the patient's account has brought the committees up to date.
  [[nodiscard]] std::vector<Identity> members_ever() const {
    const CommitteeChain committees = session_.chains().committees();
    std::set<Identity> members;
    for (EpochNumber epoch = 0; epoch <= committees.epoch(); ++epoch) {
      for (const Seat& seat : committees.at(epoch).seats) members.insert(seat.hospital);
    }
    return {members.begin(), members.end()};
  }

  void add_record(std::size_t number, Checked<IndexEntry> entry) {
    // The others are worth having without it.
    if (!entry)
      return session_.tell(session_.refused(session_.say(Phrase::the_entry, {std::to_string(number)}), entry.error()).value().message);
    // Two devices of one patient may each have added the record.
    if (seen_.emplace(entry->hospital, entry->place).second) opened_.entries.items.push_back(*std::move(entry));
  }

  DoctorSession& session_;
  const VaultKey& vault_;
  roles::EmergencyCase& opened_;
  Bytes32 index_;
  std::set<std::pair<Identity, RecordPlace>> seen_;
};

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
    CaseStatuses statuses = statuses_in_case(session_, opened_);
    std::vector<Group> groups;
    for (const auto& [hospital, places] : wanted) {
      Group group{hospital, {}};
      for (const RecordPlace& place : places) {
        if (entry_at(hospital, place) == nullptr) {
          add_missing({hospital, {place}}, session_.refused(name_of(hospital, place), Reject::record_unknown).value().message,
                      name(Reject::record_unknown));
          continue;
        }
        if (statuses[{hospital, entry_at(hospital, place)->htxm}] == clinical::RecordStatus::withdrawn) {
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
    std::set<Identity> hospitals;
    for (const Group& group : groups) hospitals.insert(group.hospital);
    Keepers keepers(session_, {hospitals.begin(), hospitals.end()});
    const std::vector<Result<roles::EmergencyReading>> readings = backed(groups);
    for (std::size_t i = 0; i < groups.size(); ++i) {
      const Group& group = groups[i];
      const auto& reading = readings[i];
      if (!reading) {
        add_missing(group, session_.say(reading.error()), MissingRecord::not_backed);
        continue;
      }
      const auto account = session_.account_of(group.hospital);
      if (!account) {
        add_missing(group, session_.say(account.error()), MissingRecord::no_answer);
        continue;
      }
      TRY(RecordsRequest request, request_of(*reading, *account));
      requests.push_back(std::move(request));
      htxus.push_back(reading->htxu());
      asked.push_back(&group);
    }
    TRY(std::vector<ReceivedRecords> received, keepers.ask(requests, out_));
    std::vector<Group> refused_for_one;
    roles::WriteSet over = session_.step();
    for (std::size_t i = 0; i < received.size(); ++i) {
      ReceivedRecords& one = received[i];
      if ((one.answer && !one.is_cut) || (one.refusal && !roles::is_passing(*one.refusal))) roles::finish_reading(over, htxus[i]);
      reading_.htxus.push_back(htxus[i]);
      note(over, *asked[i], htxus[i], one);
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

  // An emergency gets a withdrawn record as one that is not there, and only the catalogue says why.
  Result<Reading> finish() && {
    std::vector<roles::agent::Right> rights = roles::agent::rights_of(session_.step(), opened_.patient);
    std::erase_if(rights, [&](const roles::agent::Right& one) {
      constexpr std::uint64_t just_listed = 3000;  // ms
      const bool is_known = reading_.missing.empty() && !one.listing.is_older && distance(one.listing.as_of, session_.now()) < just_listed;
      return is_known || !answered_.contains(one.key) || one.listing.contact == roles::agent::Contact::failed;
    });
    TRY_VOID(list_rights(session_, std::move(rights)));  // The chart names a hospital that does not answer.
    CaseStatuses statuses = reading_.missing.empty() ? CaseStatuses() : statuses_in_case(session_, opened_);
    for (MissingRecord& one : reading_.missing) {
      const IndexEntry* const entry = entry_at(one.hospital, one.place);
      if (entry != nullptr && statuses[{one.hospital, entry->htxm}] == clinical::RecordStatus::withdrawn)
        one = withdrawn_record(session_, one.hospital, one.place);
    }
    return std::move(reading_);
  }

 private:
  void note(roles::WriteSet& step, const Group& group, const TransactionHash& htxu, const ReceivedRecords& received) {
    const roles::agent::RightKey right{opened_.patient, group.hospital, roles::emergency_right_id(opened_.patient, opened_.htxu())};
    if ((received.answer && !received.is_cut) || received.is_refused_as_gone()) answered_.insert(right);
    if (!received.answer) return;
    roles::agent::note_read(step, right, received.files(), received.missed_places(), session_.now());
    roles::note_access(
        step, session_.now(),
        {roles::AccessKind::emergency, opened_.patient, group.hospital, {to_hex(htxu)}, {}, opened_.terms.reason, {group.places}, {}});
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
  std::vector<Result<roles::EmergencyReading>> backed(const std::vector<Group>& groups) {
    std::vector<Result<roles::EmergencyReading>> readings;
    std::vector<EmergencyTerms> unbacked;
    std::vector<std::size_t> places;  // of these among the readings
    for (const Group& group : groups) {
      const auto before = roles::unanswered_reading(session_.step(), opened_.htxu(), group.hospital, group.places, session_.now());
      readings.push_back(before ? *before : begin(group));
      if (before || !readings.back()) continue;
      unbacked.push_back(readings.back()->terms);
      places.push_back(readings.size() - 1);
    }
    const auto outcomes = back_all(session_, unbacked, pin_);
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      if (!outcomes[i]) readings[places[i]] = tl::unexpected(outcomes[i].error());
    }
    return readings;
  }

  Result<roles::EmergencyReading> begin(const Group& group) {
    const TransactionHash of_case = opened_.htxu();
    const Time now = session_.now();
    TRY(const std::vector<Bytes32> marks, handed_marks(session_, opened_, group.hospital, group.places, now));
    roles::WriteSet begun = session_.step();
    auto reading = roles::begin_reading(begun, session_.self(), of_case, group.hospital, group.places, now, session_.random(), marks);
    if (!reading) return session_.refused(session_.say(Phrase::the_request), reading.error());
    TRY_VOID(session_.write(begun));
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
  std::set<roles::agent::RightKey> answered_;
};

}  // namespace

Result<roles::EmergencyCase> open_case(DoctorSession& session, const WantedVault& wanted, MatchingReport& report) {
  // Nothing is committed for a patient who has no index that could be opened.
  TRY(const KnownVault known, find_vault(session, wanted.patient));
  TRY(std::optional<OpenedVault> vault, open_by_matching(session, wanted, known, report));
  if (!vault) {
    TRY(vault, open_by_helpers(session, wanted, known));
  }
  roles::EmergencyCase opened = std::move(vault->opened);
  TRY_VOID(IndexReader(session, vault->key, opened).read(known.entries));
  roles::WriteSet change = session.step();
  change.put(roles::doctor_cases, opened.htxu(), opened);
  roles::agent::add_emergency(change, opened);
  roles::note_access(
      change, opened.terms.ts3,
      {roles::AccessKind::opened, opened.patient, opened.terms.hospital, {to_hex(opened.htxu())}, {}, wanted.reason, {}, {}});
  TRY_VOID(session.write(change));
  return opened;
}

Result<Reading> read_case(DoctorSession& session, const roles::EmergencyCase& opened, const PlacesByHospital& wanted,
                          const std::filesystem::path& out, const PinOptions& pin) {
  session.tell(session.say(Phrase::records_are_asked_for));
  CaseReader reader(session, opened, out, pin);
  TRY(const std::vector<Group> refused_for_one, reader.read(reader.grouped(wanted)));
  if (!refused_for_one.empty()) {
    TRY(const std::vector<Group> again, reader.read(reader.alone(refused_for_one)));
    static_cast<void>(again);  // of single records none is refused for another
  }
  return std::move(reader).finish();
}

}  // namespace caduceus
