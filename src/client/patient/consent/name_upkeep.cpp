#include "client/patient/consent/name_upkeep.h"

#include <algorithm>
#include <map>

#include "client/patient/consent/consent_upkeep.h"
#include "client/patient/consent/patient_proposal.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/records/record_readings.h"
#include "client/patient/session/own_entry.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/account/patient_succession.h"
#include "core/roles/patient/consent/shared_records.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/records/record_queue.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct SentNameList {
  Bytes32 request{};  // its hash
  Time compared{};  // HospitalCursor::asked at that time. A restore may have lost the list, so each comparison calls for it again.
  bool is_acknowledged = false;

  static auto fields(auto& self, auto visit) { return visit(self.request, self.compared, self.is_acknowledged); }
};
constexpr roles::Table<pat::NameListKey, SentNameList> sent_name_lists{roles::patient_table::sent_name_lists};
// Has the hash of the inputs from which the lists were last made.
constexpr roles::Table<Byte, Bytes32> judged_for_names{roles::patient_table::judged_for_names};

Result<void> send_name_list(Wallet& wallet, const pat::NameListKey& key, const roles::SetHiddenNames& request) {
  const auto answer = wallet.hospitals().ask(key.hospital, request);
  roles::WriteSet step = wallet.step();
  step.put(sent_name_lists, key, SentNameList{sha256(encode(request)), pat::cursor_at(step, key.hospital).asked, answer.has_value()});
  TRY_VOID(wallet.commit(step));
  if (!answer) return tl::unexpected(answer.error());
  return {};
}

// Makes the next list, if there is one, and waits until the hospital has it. A list that is too long fails, too.
bool replace_name_list(Wallet& wallet, const pat::NameListKey& key, const pat::NameListUpdate& update) {
  roles::WriteSet step = wallet.step();
  if (!pat::update_name_list(step, key, update, wall_clock(), wallet.rng())) return false;
  const auto request = pat::name_list_request(step, key);
  if (!request || (!step.writes().empty() && !wallet.commit(step))) return false;
  std::vector<Message> unconfirmed;
  return tell_sharing_choices(wallet, {key.hospital}, unconfirmed) && send_name_list(wallet, key, *request);
}

bool is_following_at(std::span<const pat::GrantView> given, const Identity& hospital) {
  return std::ranges::any_of(given, [&](const pat::GrantView& one) { return one.hospital() == hospital && one.topics() != 0; });
}

bool has_unloaded_hospital(const roles::WriteSet& step) { return !unloaded_warning(step, Language::english).empty(); }

// Returns the lists that open grants and emergencies can need. A grant whose terms this device lacks may follow, so its hospital is skipped.
std::set<pat::NameListKey> lists_in_use(const roles::WriteSet& step, std::span<const pat::GrantView> open) {
  std::set<pat::NameListKey> all;
  for (const Identity& hospital : pat::visited(step)) {
    const pat::NameListKey emergencies{{}, hospital};
    if (pat::tells_for_emergencies(step, hospital) || step.get(pat::name_lists, emergencies)) all.insert(emergencies);
    if (std::ranges::any_of(open, [&](const pat::GrantView& one) { return one.hospital() == hospital && one.lacks_terms(); })) continue;
    for (const pat::GrantView& grant : open) {
      const pat::NameListKey key{grant.reader(), hospital};
      if (grant.hospital() == hospital && (grant.topics() != 0 || step.get(pat::name_lists, key))) all.insert(key);
    }
  }
  return all;
}

bool has_several_hospitals(const roles::WriteSet& step) {
  const std::vector<Identity> linked = pat::visited(step);
  const auto is_other = [&](const Identity& one) { return std::ranges::count(linked, one) == 0; };
  return linked.size() > 1 || std::ranges::any_of(pat::hospitals_with_records(step), is_other);
}

bool has_moved_records(const roles::WriteSet& step) {
  return step.has_under(pat::renumbered_records, {}) || step.has_under(pat::earlier_consents, {});
}

Bytes32 name_list_inputs(const roles::WriteSet& step, std::span<const pat::GrantView> open) {
  Bytes32 all = sha256(encode(has_unloaded_hospital(step)));
  for (const pat::GrantView& grant : open) all = hash({all, grant.held.policy.id, encode(grant.lacks_terms())});
  for (const Identity& hospital : pat::visited(step)) all = hash({all, encode(hospital)});
  for (const roles::TableId table : {pat::records_by_hash.id, pat::record_notes.id, pat::held_exclusions.id, pat::reported_coverage.id,
                                     pat::hospital_answers.id, pat::name_lists.id, roles::patient_table::record_readings.id}) {
    step.for_each_bytes(table, {}, {}, [&](ByteView key, ByteView value) {
      all = hash({all, key, value});
      return true;
    });
  }
  return all;
}

// Returns what the hospital's list has to become. Without `judged`, no record is sensitive.
pat::NameListUpdate list_update(const roles::WriteSet& step, const JudgedRecords* judged, const pat::NameListKey& key,
                                std::span<const pat::GrantView> given) {
  pat::NameListUpdate update;
  if (key.reader) {
    update.is_followed = is_following_at(given, key.hospital);
    update.may_tell = pat::answer_at(step, given, key.hospital).value_or(false);
  } else {
    update.is_followed =
        pat::tells_for_emergencies(step, key.hospital) && !pat::is_excluded(step, key.hospital, roles::subject_of(key.hospital));
  }
  // Another device may have begun to follow, by a grant that this one does not know yet.
  update.lacks_records = !update.is_followed || has_unloaded_hospital(step);
  update.is_judged = [judged](const TransactionHash& htxm) { return judged != nullptr && judged->has_read(htxm); };
  return update;
}

clinical::Standings standings_for_list(const roles::WriteSet& step, const JudgedRecords& judged, const pat::NameListKey& key) {
  return key.reader ? judged.for_reader(step, {*key.reader}) : judged.for_emergencies(step);
}

// A patient who has let the other hospitals be told is not asked again about the hospital that has the secret itself.
bool needs_no_question(const roles::WriteSet& step, std::span<const pat::GrantView> given, const Identity& hospital,
                       std::span<const pat::SensitiveName> names) {
  const auto is_told = [&](const pat::GrantView& one) { return pat::answer_at(step, given, one.hospital()) == true; };
  const auto is_from_own_secret = [&](const pat::SensitiveName& one) {
    return one.name.starts_with(clinical::known_allergy_name({}).value) ||
           step.get(pat::records_by_hash, one.source).value().hospital == hospital;
  };
  return !pat::answer_at(step, given, hospital) && std::ranges::any_of(given, is_told) && std::ranges::all_of(names, is_from_own_secret);
}

// The terms of a grant know a record that was left out only by its earlier number. Once it is taken back, it hides its names again.
void take_back_moved_copies(roles::WriteSet& step, const JudgedRecords& judged, std::span<const pat::GrantView> given, Time now) {
  const Identity& reader = given.front().reader();
  std::set<TransactionHash> moved;
  step.for_each_under(pat::renumbered_records, {},
                      [&](const pat::RecordName& /*before*/, const TransactionHash& htxm) { moved.insert(htxm); });
  const pat::EarlierConsent earlier = step.get(pat::earlier_consents, reader).value_or(pat::EarlierConsent{});
  for (const auto& half : earlier.left_out.items)
    step.for_each_under(pat::records_by_hash, half,
                        [&](const TransactionHash& htxm, const pat::RecordName& /*name*/) { moved.insert(htxm); });
  std::vector<TransactionHash> kept = records_kept_from(step, judged, reader);
  const pat::SharedRecords shared = pat::shared_records(step, given);
  std::erase_if(kept, [&](const TransactionHash& htxm) {
    const auto found = shared.find(step.get(pat::records_by_hash, htxm).value());
    return !moved.contains(htxm) || (found != shared.end() && found->second.state == pat::SharedState::chosen);
  });
  for (const pat::GrantView& grant : given) {
    const auto withheld = grant.topics() != 0 ? pat::withheld_by(step, grant) : std::nullopt;
    if (!withheld) continue;
    for (const TransactionHash& htxm : kept) {
      const pat::HeldRecord record = pat::record_at(step, step.get(pat::records_by_hash, htxm).value()).value();
      const RecordPlace& place = record.notice.place;
      if (record.name().hospital != grant.hospital() || withheld->is_old(place) || withheld->names(place)) continue;
      // Without room for the choice, the hospital still holds the record back as history.
      std::ignore = pat::take_back(step, reader, record, now);
    }
  }
}

Result<void> judge_for_name_lists(Wallet& wallet, const std::set<pat::NameListKey>& keys, std::span<const pat::GrantView> open) {
  const auto has_names = [&](const pat::NameListKey& key) {
    return !wallet.step().get(pat::name_lists, key).value_or(pat::NameList{}).names.items.empty();
  };
  const bool needs_chart = has_moved_records(wallet.step()) || std::ranges::any_of(keys, has_names);
  if (!needs_chart && !has_several_hospitals(wallet.step())) return {};
  if (wallet.step().get(judged_for_names, Byte{0}) == name_list_inputs(wallet.step(), open)) return {};
  std::optional<JudgedRecords> judged;
  std::vector<Message> unfetched;  // Such a record keeps its names listed, and the next round tries again.
  if (needs_chart || !pat::hidden_by_patient(wallet.step()).empty() || may_have_labelled_record(wallet)) {
    LongRecords long_records = fetch_long_records(wallet, unfetched);
    judged.emplace(wallet.step(), std::move(long_records), Language::english, wall_clock());
  }
  roles::WriteSet step = wallet.step();
  TRY_VOID(update_name_lists(step, judged ? &*judged : nullptr, wall_clock(), wallet.rng()));
  if (unfetched.empty()) step.put(judged_for_names, Byte{0}, name_list_inputs(step, open));
  return wallet.commit(step);
}

}  // namespace

std::set<Identity> concerned_hospitals(const roles::WriteSet& step, const JudgedRecords& judged, const pat::ConsentChoice& choice) {
  std::set<Identity> all;
  if (judged.sensitive().empty()) return all;
  const auto standings = judged.for_reader(step, choice);
  for (const Identity& hospital : pat::visited(step)) {
    if (!judged.names_to_tell(standings, clinical::JudgedFor::consent, hospital).empty()) all.insert(hospital);
  }
  return all;
}

ConcernedHospitals prepare_hospitals(Wallet& wallet, const JudgedRecords& judged, bool may_tell, pat::ConsentChoice& choice) {
  ConcernedHospitals concerned;
  const std::vector<pat::GrantView> given = pat::open_grants_by_reader(wallet.step(), wall_clock())[choice.reader];
  const auto standings = judged.for_reader(wallet.step(), choice);
  for (const Identity& hospital : std::set(choice.followed)) {
    const pat::NameListKey key{choice.reader, hospital};
    pat::NameListUpdate update = list_update(wallet.step(), &judged, key, given);
    update.names = judged.names_to_tell(standings, clinical::JudgedFor::consent, hospital);
    if (update.names.empty()) {
      // An earlier consent may have left the hospital paused, and the hospital deletes a list soon after its last grant.
      update.lacks_records = has_unloaded_hospital(wallet.step());
      std::ignore = replace_name_list(wallet, key, update);
      continue;
    }
    update.may_tell = true;
    if (may_tell && replace_name_list(wallet, key, update)) {
      concerned.told.insert(hospital);
      continue;
    }
    (may_tell ? concerned.unconfirmed : concerned.untold).insert(hospital);
    choice.followed.erase(hospital);
  }
  return concerned;
}

Result<void> update_name_lists(roles::WriteSet& step, const JudgedRecords* judged, Time now, Rng& rng) {
  auto by_reader = pat::open_grants_by_reader(step, now);
  if (judged != nullptr && has_moved_records(step)) {
    for (const auto& [reader, given] : by_reader) take_back_moved_copies(step, *judged, given, now);
  }
  std::map<std::optional<Identity>, clinical::Standings> standings;
  for (const pat::NameListKey& key : lists_in_use(step, pat::open_grants(step, now))) {
    std::vector<pat::GrantView> given = key.reader ? by_reader[*key.reader] : std::vector<pat::GrantView>();
    if (judged != nullptr)
      std::erase_if(given, [&](const pat::GrantView& one) { return one.hospital() != key.hospital || pat::has_lapsed(step, one); });
    pat::NameListUpdate update = list_update(step, judged, key, given);
    if (update.is_followed && judged != nullptr) {
      if (!standings.contains(key.reader)) standings[key.reader] = standings_for_list(step, *judged, key);
      const auto purpose = key.reader ? clinical::JudgedFor::consent : clinical::JudgedFor::emergency;
      update.names = judged->names_to_tell(standings.at(key.reader), purpose, key.hospital);
      update.may_tell |= key.reader && needs_no_question(step, by_reader[*key.reader], key.hospital, update.names);
    }
    if (const auto updated = pat::update_name_list(step, key, update, now, rng); !updated)
      return tl::unexpected(Failure::of(updated.error()));
  }
  return {};
}

void look_after_name_lists(Wallet& wallet, std::vector<Message>& troubles) {
  if (own_representation(wallet.step()).has_ended(wall_clock()) || pat::is_loading(wallet.step())) return;
  if (!wallet.has_changed(wallet.last_round.names_listed)) return;
  const std::vector<pat::GrantView> open = pat::open_grants(wallet.step(), wall_clock());
  const std::set<pat::NameListKey> keys = lists_in_use(wallet.step(), open);
  if (keys.empty()) return;
  const WalletVersion before = wallet.version();
  if (const auto updated = judge_for_name_lists(wallet, keys, open); !updated) return troubles.push_back(updated.error());
  if (wallet.version() != before) {
    std::set<Identity> hospitals;
    for (const pat::NameListKey& key : keys) hospitals.insert(key.hospital);
    tell_sharing_choices(wallet, hospitals, troubles);
  }
  for (const pat::NameListKey& key : keys) {
    const auto request = pat::name_list_request(wallet.step(), key);
    const SentNameList last = wallet.step().get(sent_name_lists, key).value_or(SentNameList{});
    if (!request || (last.request == sha256(encode(*request)) && last.compared == pat::cursor_at(wallet.step(), key.hospital).asked))
      continue;
    if (const auto sent = send_name_list(wallet, key, *request); !sent && !request->names.items.empty())
      troubles.push_back(Message("{0} has not confirmed your choice, so it is not in effect yet. It will be sent again: {1}"_t,
                                 {wallet.display_name(key.hospital), sent.error()}));
  }
}

bool has_name_list(const roles::WriteSet& step, const pat::NameListKey& key) {
  const auto request = pat::name_list_request(step, key);
  const auto last = step.get(sent_name_lists, key);
  return request && last && last->is_acknowledged && last->request == sha256(encode(*request));
}

}  // namespace caduceus
