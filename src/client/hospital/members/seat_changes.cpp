#include "client/hospital/members/seat_changes.h"

#include <thread>

#include "client/consortium/enrolling.h"
#include "client/hospital/session/staff_logging.h"
#include "client/network/consensus_keys.h"
#include "client/operation/operation.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

Result<std::optional<sup::AdmissionRecord>> admission_on_sup(Desk& desk, const Identity& hospital, Height at_least) {
  TRY(const Proven proven, desk.sup().client().prove({sup::SnapshotTrie::state, {sup::StateKey::admission(hospital)}}, at_least));
  if (!proven.value) return std::nullopt;
  auto record = decode<sup::AdmissionRecord>(*proven.value);
  if (!record) return failure("the members' approvals"_t, record.error());
  return *std::move(record);
}

roles::RecordRequest request_to_say(const sup::CustodyWord& word) {
  if (const auto* const admit = std::get_if<sup::Admit>(&word)) return roles::AdmitHospital{admit->subject, admit->seal};
  if (const auto* const vote = std::get_if<sup::SettingVote>(&word)) return *vote;
  return std::get<sup::SuccessionVote>(word);
}

}  // namespace

Result<CommitteeChain> newest_committees(Desk& desk) {
  TRY_VOID(desk.sup().client().catch_up());
  return desk.committees();
}

Result<Identity> member_named(const CommitteeChain& committees, const std::string& name) {
  std::string all;
  for (const Seat& seat : committees.newest().seats) {
    if (seat.hospital.name.value == trimmed_id(name)) return seat.hospital;
    all += (all.empty() ? "" : ", ") + seat.hospital.name.value;
  }
  return failure("there is no hospital {0} here: choose from {1}"_t, {name, all});
}

std::optional<Message> seat_warning(const Desk& desk, const CommitteeChain& committees) {
  const Roster& roster = committees.newest();
  if (seated_key(ConsensusKeys(desk.folder().path(), desk.member()).all(), roster, desk.self()) != nullptr) return std::nullopt;
  if (roster.place_of(desk.self()))
    return Message(
        "this hospital lacks its consensus key and cannot vote: was it restored from a backup made before a key rotation? The others can replace the key: caduceus hospital apply"_t);
  return Message(committees.departure_of(desk.self()) != nullptr
                     ? "this hospital has left the consortium, or was expelled: it can come back only under another name"_t
                     : "this hospital is not a voting member of the consortium yet: see caduceus hospital apply"_t);
}

Result<void> say_on_sup(Desk& desk, const CommitteeChain& committees, const SeatChange& change, bool withdraws) {
  const std::vector<HeldKey> keys = ConsensusKeys(desk.folder().path(), desk.member()).all();
  const HeldKey* const seated = seated_key(keys, committees.newest(), desk.self());
  if (seated == nullptr) return failure(seat_warning(desk, committees).value_or(Message()));
  const auto word = sign_seat_change(committees.at(0).name, change, desk.self(), seated->key, wall_clock(), withdraws);
  TRY(const auto outcome, submit_change(desk, desk.sup().client(), word));
  if (const auto* const refusal = std::get_if<Refusal>(&outcome)) {
    return failure("{0}: {1}"_t, {"SUP refused it"_t, Message::of(*refusal)});
  }
  // What is read next is not older than the word.
  TRY_VOID(desk.sup().client().prove({sup::SnapshotTrie::state, {sup::StateKey::tip()}}, std::get<sup::Committed>(outcome).height));
  return {};
}

Result<Height> say_through_node(Desk& desk, const CommitteeChain& committees, const sup::CustodyWord& word) {
  const std::vector<HeldKey> keys = ConsensusKeys(desk.folder().path(), desk.member()).all();
  const HeldKey* const seated = seated_key(keys, committees.newest(), desk.self());
  if (seated == nullptr) return failure(seat_warning(desk, committees).value_or(Message()));
  const CustodyTerms terms{desk.self(), EncodedG2::of(seated->key.public_key), {encode(word)}};
  // All three requests have the same envelope and answer.
  TRY(const sup::Committed committed,
      RecordsClient::answer_to<sup::SettingVote>(desk.self(), submit_change(desk, request_to_say(word), hash_of(terms))));
  return committed.height;
}

Result<std::optional<CommitteeChain>> wait_for_epoch(Desk& desk, const std::function<bool(const CommitteeChain&)>& is_there) {
  constexpr int looks = 240;
  for (int i = 0; i < looks; ++i) {
    TRY(CommitteeChain committees, newest_committees(desk));
    if (is_there(committees)) return committees;
    std::this_thread::sleep_for(std::chrono::milliseconds(250));
  }
  return std::nullopt;
}

Result<std::optional<Reported<MemberVote>>> admit_to_keys(Desk& desk, const CommitteeChain& committees, const std::string& name,
                                                          const std::string& fingerprint) {
  const Identity hospital{Role::hospital, {name}, 1};
  if (!decode<Identity>(encode(hospital))) return std::nullopt;
  TRY(auto record, admission_on_sup(desk, hospital, Height(0)));
  if (!record) return std::nullopt;
  if (fingerprint != admission_fingerprint(record->seal)) {
    if (record->is_made) return std::nullopt;
    return failure(
        "the fingerprint does not match the application: check it again. If it still differs, the application has been altered and you must not approve it"_t);
  }
  if (!record->is_made && std::ranges::count(record->admitters.items, desk.self()) == 0) {
    TRY(const Height height, say_through_node(desk, committees, sup::Admit{hospital, record->seal}));
    TRY(const auto after, admission_on_sup(desk, hospital, height));
    record = after.value_or(*record);
  }
  std::vector<std::string> approvers;
  for (const Identity& one : record->admitters.items) approvers.push_back(one.name.value);
  const std::size_t needed = committees.newest().committee->quorum();
  Reported report(MemberVote{name, approvers, needed, record->is_made});
  report.say(record->is_made
                 ? desk.say("{0} is approved to receive its keys: its operator can now repeat caduceus hospital join, or caduceus enrol."_t,
                            {name})
                 : desk.say("{0} has applied. Approved so far by {1}; {2} approvals are needed."_t,
                            {name, ShownValue(approvers).text(), std::to_string(needed)}));
  return report;
}

}  // namespace caduceus
