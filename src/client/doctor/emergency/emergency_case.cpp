#include "client/doctor/emergency/emergency_case.h"

#include <future>

#include "client/doctor/emergency/doctor_matching.h"
#include "client/doctor/emergency/emergency_handover.h"
#include "client/doctor/emergency/index_reader.h"
#include "client/doctor/emergency/prepared_unlock.h"
#include "client/doctor/records/case_lists.h"
#include "client/doctor/records/case_upkeep.h"
#include "client/doctor/session/readable_records.h"
#include "core/crypto/vault.h"
#include "core/roles/doctor/chart/chart_basis.h"
#include "core/roles/doctor/records/case_excerpts.h"
#include "core/roles/doctor/records/catalogue_refresh.h"
#include "core/roles/doctor/records/doctor_grants.h"
#include "core/roles/emergency/vault_slots.h"

namespace caduceus {
namespace {

// Returns the keyslot that this holder has.
Result<SecretBytes> keyslot_from(DoctorSession& session, const roles::EmergencyCase& opened, const Identity& holder) {
  TRY(const MemberAccount account, session.account_of(holder));
  const auto requester = roles::ask_keyslot(session.self(), opened, holder, session.now(), session.random());
  if (!requester) return failure("the request"_t, requester.error());
  const SealedTo sealed = roles::seal_request(requester->request(), account.sealing_key, session.random());
  TRY(const roles::RecordResponse response, ask_until_committed(session.hospitals(), holder, roles::AskRecords{sealed}));
  const auto* const answer = std::get_if<Answer>(&response);
  if (answer == nullptr) return RecordsClient::unexpected(holder, response);
  auto slot = requester->open_keyslot(session.self().keys, *answer);
  if (!slot) return failure(Message("the answer of {0}"_t, {holder.name.value}), slot.error());
  return *std::move(slot);
}

// Opens a keyslot of version 1 or 2, which a holder gives out for a committed request.
Result<OpenedVault> open_by_helpers(DoctorSession& session, const WantedVault& wanted, const KnownVault& known) {
  TRY(roles::EmergencyCase opened, commit_opening(session, wanted, known, session.random().bytes<32>()));
  Message troubles;
  for (const Identity& holder : wanted.watch.ready_first(known.slot.holders.items, 1, opened.committed.value().height)) {
    const auto keyslot = keyslot_from(session, opened, holder);
    if (!keyslot) {
      troubles += (troubles.empty() ? "" : "; ") + keyslot.error();
      continue;
    }
    auto vault =
        roles::open_vault(session.self(), opened.patient, known.key_hash, known.slot.slot, keyslot->expose(), wanted.scan.templates);
    if (vault) return OpenedVault{std::move(opened), *std::move(vault)};
    troubles += (troubles.empty() ? "" : "; ") + Message::refused(Message("the keyslot at {0}"_t, {holder.name.value}), vault.error());
    if (vault.error() == Reject::biometrics_differ || vault.error() == Reject::template_unusable)
      break;  // every holder has the same keyslot
  }
  return failure(troubles);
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

  // Reads those of the records that an excerpt has, which needs no endorsement. Returns the others.
  Result<PlacesByHospital> read_from_excerpts(PlacesByHospital wanted) {
    for (auto& [hospital, places] : wanted) TRY_VOID(read_from_excerpt(hospital, places));
    return wanted;
  }

  // Turns to the excerpts of the hospitals that have fallen silent since they listed their records.
  Result<void> fall_back_on_excerpts() {
    PlacesByHospital unanswered;
    for (const MissingRecord& one : reading_.missing) {
      if (one.reason == MissingRecord::no_answer) unanswered[one.hospital].push_back(one.place);
    }
    std::erase_if(unanswered, [&](const auto& one) { return has_failed(one.first); });
    if (unanswered.empty()) return {};
    roles::WriteSet step = session_.step();
    for (const auto& [hospital, places] : unanswered) roles::agent::note_failure(step, right_at(hospital));
    TRY_VOID(session_.write(step));
    TRY_VOID(refresh_case_excerpts(session_, opened_));
    TRY_VOID(read_from_excerpts(std::move(unanswered)));
    std::set<std::pair<Identity, RecordPlace>> here;
    for (const FetchedRecord& one : reading_.records) here.emplace(one.hospital, one.file.place);
    std::erase_if(reading_.missing, [&](const MissingRecord& one) { return here.contains({one.hospital, one.place}); });
    return {};
  }

  // Takes over only what the case has: nothing else can be asked for. Returns the groups of each page.
  std::vector<std::vector<Group>> paged(const PlacesByHospital& wanted) {
    static_assert(roles::agent::largest_page % most_marked_records == 0);
    std::vector<std::vector<Group>> pages;
    for (const auto& [hospital, places] : wanted) {
      std::size_t taken = 0;
      for (const RecordPlace& place : places) {
        if (!may_ask(hospital, place)) continue;
        const std::size_t page = taken / roles::agent::largest_page;
        if (page == pages.size()) pages.emplace_back();
        if (taken++ % most_marked_records == 0) pages[page].push_back({hospital, {}});
        std::vector<RecordPlace>& group = pages[page].back().places;
        group.insert(std::ranges::upper_bound(group, place), place);
      }
    }
    return pages;
  }

  // Leaves out the groups of a hospital that has been silent, or for which an endorsement was refused.
  void drop_hopeless(std::vector<Group>& groups) {
    std::map<Identity, MissingRecord> failed;
    for (const MissingRecord& one : reading_.missing) {
      if (one.reason == MissingRecord::no_answer || one.reason == MissingRecord::not_backed) failed.try_emplace(one.hospital, one);
    }
    std::erase_if(groups, [&](const Group& group) {
      const auto found = failed.find(group.hospital);
      if (found != failed.end()) add_missing(group, found->second.why, found->second.reason);
      return found != failed.end();
    });
  }

  // Asks for all groups.
  Result<void> read(const std::vector<Group>& groups) {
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
        add_missing(group, reading.error(), MissingRecord::not_backed);
        continue;
      }
      const auto account = session_.account_of(group.hospital);
      if (!account) {
        add_missing(group, account.error(), MissingRecord::no_answer);
        continue;
      }
      TRY(RecordsRequest request, request_of(*reading, *account));
      requests.push_back(std::move(request));
      htxus.push_back(reading->htxu());
      asked.push_back(&group);
    }
    TRY(std::vector<ReceivedRecords> received, keepers.ask(requests, out_));
    roles::WriteSet over = session_.step();
    for (std::size_t i = 0; i < received.size(); ++i) {
      ReceivedRecords& one = received[i];
      if ((one.answer && !one.is_cut) || (one.refusal && !roles::is_passing(*one.refusal))) roles::finish_reading(over, htxus[i]);
      reading_.htxus.push_back(htxus[i]);
      note(over, *asked[i], htxus[i], one);
      reading_.add(std::move(one));
    }
    return session_.write(over);
  }

  // An emergency gets a withdrawn or damaged record as one that is not there, and only the catalogue says why.
  // After a complete read, a catalogue that is younger than `fresh_for` ms is not asked for again.
  Result<Reading> finish(std::uint64_t fresh_for) && {
    std::vector<roles::agent::Right> rights = roles::agent::rights_of(session_.step(), opened_.patient);
    std::erase_if(rights, [&](const roles::agent::Right& one) {
      const bool is_known = reading_.missing.empty() && !one.listing.is_older &&
                            (one.listing.is_loading() || distance(one.listing.as_of, session_.now()) < fresh_for);
      if (!answered_.contains(one.key)) return true;
      // The catalogue of a hospital that is back replaces its excerpt.
      if (one.listing.contact == roles::agent::Contact::failed) return !roles::agent::excerpt_of(session_.step(), one.key).has_content;
      return is_known;
    });
    // The chart names a hospital that does not answer.
    TRY_VOID(list_rights(session_, std::move(rights), {.extent = roles::agent::Extent::page}));
    TRY_VOID(delete_barred_copies(session_, opened_));
    roles::WriteSet step = session_.step();
    for (MissingRecord& one : reading_.missing) {
      note_missing(step, one);
      if (is_withdrawn(one.hospital, one.place) && roles::agent::case_record(session_.step(), right_at(one.hospital), one.place))
        one = withdrawn_record(session_, one.hospital, one.place);
    }
    if (!step.writes().empty()) TRY_VOID(session_.write(step));
    return std::move(reading_);
  }

 private:
  // Removes the records that it has read from `places`.
  Result<void> read_from_excerpt(const Identity& hospital, std::vector<RecordPlace>& places) {
    const roles::agent::RightKey right = right_at(hospital);
    if (roles::agent::records_in_excerpt(session_.step(), right).empty()) return {};
    TRY_VOID(check_may_read(session_));
    RecordsRequest request{opened_.patient, hospital, {}, {}, {}};
    std::vector<roles::ExcerptRecord> records;
    Group group{hospital, {}};
    std::erase_if(places, [&](const RecordPlace& place) {
      const roles::agent::Row row = roles::agent::row_at(session_.step(), right, place, {});
      const roles::agent::Cover* const cover = row.find(right_);
      const bool is_current =
          row.htxm && !row.has_ended() && cover != nullptr && !cover->is_hidden && cover->standing < roles::agent::Standing::omitted;
      auto record = is_current ? roles::agent::excerpt_record(session_.step(), right, *row.htxm) : std::nullopt;
      if (!record) return false;
      records.push_back(*std::move(record));
      request.wanted.push_back({place, title_at(hospital, place), row.htxm});
      group.places.push_back(place);
      return true;
    });
    if (records.empty()) return {};
    TRY(ReceivedRecords received, receive_from_excerpt(session_, request, records, out_));
    roles::WriteSet step = session_.step();
    roles::agent::note_read(step, right, received.files(), received.missed_places(), session_.now());
    std::ranges::sort(group.places);
    for (std::span<const RecordPlace> rest = group.places; !rest.empty();) {
      const auto some = rest.first(std::min(rest.size(), most_records_at_once));
      rest = rest.subspan(some.size());
      note_access(step, {hospital, {some.begin(), some.end()}}, opened_.htxu());
    }
    reading_.add(std::move(received));
    return session_.write(step);
  }
  [[nodiscard]] bool has_failed(const Identity& hospital) const {
    const auto right = session_.step().get(roles::agent::reader_rights, right_at(hospital));
    return !right || right->listing.contact == roles::agent::Contact::failed;
  }
  void note_missing(roles::WriteSet& step, MissingRecord& one) const {
    roles::agent::Row row = roles::agent::row_at(step, right_at(one.hospital), one.place, {});
    if (row.find(right_) == nullptr) return;
    if (row.cover(right_).is_damaged) {
      one.why = Message::refused(name_of(one.hospital, one.place), Reject::record_damaged);
      one.reason = name(Reject::record_damaged);
    }
    if (!std::exchange(row.cover(right_).was_tried, true)) roles::agent::put_row(step, std::move(row));
  }
  void note(roles::WriteSet& step, const Group& group, const TransactionHash& htxu, const ReceivedRecords& received) {
    const roles::agent::RightKey right = right_at(group.hospital);
    if ((received.answer && !received.is_cut) || received.is_refused_as_gone()) answered_.insert(right);
    // A new keyslot or a report ends the emergency at every hospital, which only their catalogues can confirm.
    if (received.is_refused_as(Reject::emergency_marks) || received.is_refused_as(Reject::emergency_barred)) {
      for (const roles::agent::Right& one : roles::agent::rights_of_case(step, opened_)) answered_.insert(one.key);
    }
    if (!received.answer) return;
    roles::agent::note_read(step, right, received.files(), received.missed_places(), session_.now());
    note_access(step, group, htxu);
  }
  void note_access(roles::WriteSet& step, const Group& group, const TransactionHash& htxu) const {
    roles::note_access(
        step, session_.now(),
        {roles::AccessKind::emergency, opened_.patient, group.hospital, {to_hex(htxu)}, {}, opened_.terms.reason, {group.places}, {}});
  }
  [[nodiscard]] roles::agent::RightKey right_at(const Identity& hospital) const { return {opened_.patient, hospital, right_}; }
  [[nodiscard]] bool is_withdrawn(const Identity& hospital, const RecordPlace& place) const {
    return roles::agent::row_at(session_.step(), right_at(hospital), place, {}).state == roles::ItemState::withdrawn;
  }
  bool may_ask(const Identity& hospital, const RecordPlace& place) {
    const bool is_hidden = roles::agent::row_at(session_.step(), right_at(hospital), place, {}).cover(right_).is_hidden;
    if (is_hidden || !roles::agent::case_record(session_.step(), right_at(hospital), place)) {
      const Reject why = is_hidden ? Reject::record_hidden : Reject::record_unknown;
      add_missing({hospital, {place}}, Message::refused(name_of(hospital, place), why), name(why));
      return false;
    }
    if (!is_withdrawn(hospital, place)) return true;
    reading_.missing.push_back(withdrawn_record(session_, hospital, place));
    return false;
  }
  [[nodiscard]] std::string title_at(const Identity& hospital, const RecordPlace& place) const {
    const auto record = roles::agent::case_record(session_.step(), right_at(hospital), place);
    return record ? record->title() : "";
  }
  [[nodiscard]] std::string name_of(const Identity& hospital, const RecordPlace& place) const {
    return session_.say("record {0} of {1}"_t, {to_text(place), hospital.name.value});
  }
  void add_missing(const Group& group, const Message& why, std::string_view reason) {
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
    if (!reading) return failure("the request"_t, reading.error());
    TRY_VOID(session_.write(begun));
    return *std::move(reading);
  }

  Result<RecordsRequest> request_of(const roles::EmergencyReading& reading, const MemberAccount& account) {
    roles::WriteSet asking = session_.step();
    const auto sealed = roles::ask_reading(asking, session_.self(), reading.htxu(), account.sealing_key, session_.now(), session_.random());
    if (!sealed) return failure("the request"_t, sealed.error());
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
  roles::RightId right_ = roles::emergency_right_id(opened_.patient, opened_.htxu());
  Reading reading_;
  std::set<roles::agent::RightKey> answered_;
};

constexpr std::uint64_t just_listed = 3000;  // ms
// The first page follows the unlock's listing, however slow the link is. The doctor sees it first, and the agent's next round lists again.
constexpr std::uint64_t listed_by_unlock = 30'000;  // ms

Result<Reading> read_wanted(DoctorSession& session, const roles::EmergencyCase& opened, const PlacesByHospital& wanted,
                            const std::filesystem::path& out, const PinOptions& pin, std::uint64_t fresh_for) {
  session.tell("asking the hospitals for the records"_t);
  CaseReader reader(session, opened, out, pin);
  TRY(const PlacesByHospital others, reader.read_from_excerpts(wanted));
  for (std::vector<Group>& page : reader.paged(others)) {
    reader.drop_hopeless(page);
    TRY_VOID(reader.read(page));
  }
  TRY_VOID(reader.fall_back_on_excerpts());
  return std::move(reader).finish(fresh_for);
}

// Holds one hospital's part of an emergency's summary.
struct CaseShare {
  roles::agent::Right right{};
  std::vector<CaseEntry> page{};
  std::uint64_t loaded = 0;
  std::uint64_t wanted = 0;
  bool is_from_excerpt = false;  // so the page does not have to wait for the hospital

  [[nodiscard]] bool is_silent() const { return right.listing.contact == roles::agent::Contact::failed && !is_from_excerpt; }
};

// While a silent hospital's excerpt has unread records, the page has only those.
void prefer_excerpt(const roles::WriteSet& view, CaseShare& share) {
  if (!share.is_silent()) return;
  const std::set<TransactionHash> here = roles::agent::records_in_excerpt(view, share.right.key);
  const auto is_elsewhere = [&](const CaseEntry& one) { return !here.contains(one.entry.htxm); };
  share.is_from_excerpt = !std::ranges::all_of(share.page, is_elsewhere);
  if (share.is_from_excerpt) std::erase_if(share.page, is_elsewhere);
}

std::map<Identity, CaseShare> next_shares(const DoctorSession& session, const roles::EmergencyCase& opened) {
  std::map<Identity, CaseShare> shares;
  for (const roles::agent::Right& right : roles::agent::rights_of_case(session.step(), opened)) {
    if (right.is_in_force(session.now())) shares[right.key.hospital].right = right;
  }
  for (CaseEntry& one : case_entries(session, opened)) {
    if (one.has_ended() || one.was_missed || !one.is_for_summary()) continue;
    CaseShare& share = shares[one.entry.hospital];
    if (one.is_read) {
      ++share.loaded;
    } else if (one.is_fhir.has_value() || !share.right.listing.is_loading()) {
      share.page.push_back(std::move(one));
    }
  }
  bool has_more = session.unread_indexes.contains(opened.htxu());
  for (auto& [hospital, share] : shares) {
    share.wanted = share.page.size() + share.right.listing.coming();
    prefer_excerpt(session.step(), share);
    roles::agent::keep_next_page(share.page, share.loaded);
    has_more = has_more || (!share.is_silent() && share.wanted > share.page.size());
  }
  // Only the last page waits for a hospital that has not answered.
  if (has_more) std::erase_if(shares, [](const auto& one) { return one.second.is_silent(); });
  return shares;
}

// The rest of the index can then add only what a hospital has lost, and hospitals without an entry of their own.
bool has_all_catalogues(std::span<const roles::agent::Right> rights) {
  return std::ranges::all_of(rights, [](const roles::agent::Right& one) {
    return one.listing.is_shown && !one.listing.is_older && one.listing.contact != roles::agent::Contact::failed;
  });
}

Result<OpenedVault> unlock_vault(DoctorSession& session, const WantedVault& wanted, const KnownVault& known, MatchingReport& report) {
  TRY(std::optional<OpenedVault> vault, open_by_matching(session, wanted, known, report));
  if (vault) return *std::move(vault);
  return open_by_helpers(session, wanted, known);
}

struct UnlockedIndex {
  roles::EmergencyCase opened;
  IndexReader index;
  Bytes32 slot{};  // H(Keyslot)
};

// Unlocks this keyslot, and reads the first page of its index.
Result<UnlockedIndex> unlock_index(DoctorSession& session, const WantedVault& wanted, const KnownVault& known, MatchingReport& report) {
  TRY(OpenedVault vault, unlock_vault(session, wanted, known, report));
  IndexReader index(session, std::move(vault.key), vault.opened.account, known.entries);
  TRY_VOID(index.read_first(vault.opened));
  // The wallet deletes the entries of a replaced keyslot, so its index would look like that of a patient without records.
  if (index.named_slot().value_or(known.slot.slot) != known.slot.slot)
    return failure("the patient changed their emergency card or fingerprints during this unlock: open the records again"_t);
  return UnlockedIndex{std::move(vault.opened), std::move(index), known.slot.slot};
}

// A change of the patient's locks may become final after the preparation or in the middle of an unlock, which then starts over with the new keyslot.
Result<UnlockedIndex> unlock_present_index(DoctorSession& session, const WantedVault& wanted, MatchingReport& report) {
  const auto prepared = prepared_for(session, wanted.patient);
  // The connection for the index is made while the guess is committed and compared.
  if (prepared) session.med().connect_ahead(session.self().hospital());
  // Nothing is committed for a patient who has no index that could be opened.
  TRY(const KnownVault known, prepared ? prepared->vault : find_vault(session, wanted.patient));
  auto unlocked = unlock_index(session, wanted, known, report);
  if (unlocked) return unlocked;
  const auto newer = find_vault(session, wanted.patient, &known);
  if (!newer || newer->slot.slot == known.slot.slot) return unlocked;
  session.prepared_unlock().reset();
  return unlock_index(session, wanted, *newer, report);
}

}  // namespace

Result<roles::EmergencyCase> open_case(DoctorSession& session, const WantedVault& wanted, MatchingReport& report) {
  // A prepared unlock can be over before a distant hospital has answered the watch, which would make it seem unreachable.
  const auto answers_due = std::chrono::steady_clock::now() + std::chrono::seconds(1);
  TRY(UnlockedIndex unlocked, unlock_present_index(session, wanted, report));
  session.prepared_unlock().reset();
  roles::EmergencyCase opened = std::move(unlocked.opened);
  IndexReader& index = unlocked.index;
  roles::WriteSet change = session.step();
  change.put(roles::doctor_cases, opened.htxu(), opened);
  change.put(roles::agent::case_keys, roles::agent::right_id_of(opened),
             roles::agent::CaseKeys{unlocked.slot, {index.awaited_entries(opened)}});
  roles::agent::add_emergency(change, opened, index.seems_whole());
  roles::note_access(
      change, opened.terms.ts3,
      {roles::AccessKind::opened, opened.patient, opened.terms.hospital, {to_hex(opened.htxu())}, {}, wanted.reason, {}, {}});
  TRY_VOID(session.write(change));
  std::vector<Identity> storing;
  for (const roles::agent::Right& right : roles::agent::rights_of_case(session.step(), opened)) storing.push_back(right.key.hospital);
  wanted.watch.wait_for(storing, answers_due);
  const ListingOptions options{
      .unreachable = wanted.watch.unreachable(opened.committed.value()), .watch = &wanted.watch, .extent = wanted.extent};
  // An app loads pages, and leaves the notice to its next round. A command has no rounds.
  auto notice = wanted.extent == roles::agent::Extent::everything ? HomeNotice::of(session, opened) : std::nullopt;
  std::future<void> sent;
  if (notice) sent = std::async(std::launch::async, [&, home = opened.terms.hospital] { notice->send(wanted.watch.lease(home).client); });
  TRY(report.unlisted, list_case(session, opened, options));
  if (notice) {
    sent.get();
    TRY_VOID(notice->finish(session));
  }
  TRY_VOID(keep_rest_of_index(session, opened, std::move(index)));
  const bool has_list = std::ranges::count(opened.linked(), roles::ListState::answered, &roles::CaseHospital::state) > 0;
  if (wanted.extent == roles::agent::Extent::everything || !has_list) TRY_VOID(read_rest_of_index(session, opened.htxu()));
  return opened;
}

Result<Reading> read_case(DoctorSession& session, const roles::EmergencyCase& opened, const PlacesByHospital& wanted,
                          const std::filesystem::path& out, const PinOptions& pin) {
  return read_wanted(session, opened, wanted, out, pin, just_listed);
}

Result<Reading> read_case_page(DoctorSession& session, const roles::EmergencyCase& opened, const std::filesystem::path& out,
                               const PinOptions& pin, PageProgress& progress) {
  const ListingOptions one_page{.extent = roles::agent::Extent::page};
  // The unlock has listed the first page.
  std::vector<roles::agent::Right> rights = roles::agent::rights_of_case(session.step(), opened);
  const bool is_first = std::ranges::none_of(rights, &roles::agent::Right::is_used);
  std::erase_if(rights, [](const roles::agent::Right& one) { return !one.is_used || !one.listing.is_loading(); });
  TRY_VOID(list_rights(session, std::move(rights), one_page));
  const bool follows_unlock = is_first && distance(opened.terms.ts3, session.now()) < listed_by_unlock;
  if (!follows_unlock) TRY_VOID(refresh_case_excerpts(session, opened));
  // The doctor's own hospital endorses every read. While it cannot be reached, only urgent records are tried without being asked for.
  const Identity& home = session.self().hospital();
  const auto can_endorse = [&] { return session.hospitals().reach(home).has_value(); };
  const bool awaits_index = !is_first && session.unread_indexes.contains(opened.htxu());
  if (awaits_index && (!has_all_catalogues(roles::agent::rights_of_case(session.step(), opened)) || !can_endorse()))
    TRY_VOID(read_rest_of_index(session, opened.htxu()));
  const std::map<Identity, CaseShare> shares = next_shares(session, opened);
  PlacesByHospital wanted;
  std::vector<roles::agent::Right> idle;  // They have listed only documents so far.
  for (const auto& [hospital, share] : shares) {
    for (const CaseEntry& one : share.page) wanted[hospital].push_back(one.entry.place);
    if (share.page.empty() && share.wanted > 0) idle.push_back(share.right);
  }
  TRY_VOID(list_rights(session, std::move(idle), one_page));
  TRY(Reading reading, read_wanted(session, opened, wanted, out, pin, is_first ? listed_by_unlock : just_listed));
  if (is_first) session.rights_asked = {};
  for (const auto& [hospital, share] : shares) {
    const auto arrived = std::ranges::count(reading.records, hospital, &FetchedRecord::hospital);
    progress.add(share.loaded, share.wanted, share.page.size(), static_cast<std::uint64_t>(arrived));
  }
  if (progress.has_more && !can_endorse())
    progress.has_more = roles::agent::chart_basis(session.step(), home, opened.patient, session.now()).waiting.is_urgent;
  if (session.unread_indexes.contains(opened.htxu())) progress.has_more = true;
  if (reading.records.empty()) TRY_VOID(read_rest_of_index(session, opened.htxu(), one_page.extent));
  return reading;
}

}  // namespace caduceus
