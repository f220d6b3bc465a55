#include "client/doctor/older_hospital_client.h"

#include "client/doctor/fetched_records.h"
#include "core/roles/doctor/doctor_cases.h"
#include "core/roles/doctor/older_hospitals.h"

namespace caduceus {
namespace {

class OlderHospital {
 public:
  using Right = roles::agent::Right;
  using RightKind = roles::agent::RightKind;

  OlderHospital(DoctorSession& session, RecordsClient& client, roles::WriteSet& step, Identity hospital)
      : session_(session), client_(client), step_(step), hospital_(std::move(hospital)) {}

  Result<void> ask(std::span<const Right> rights, const ListingOptions& options) {
    TRY(const bool is_known, client_.has_protocol_3(hospital_));
    std::map<Identity, std::vector<Right>> by_patient;
    for (const Right& right : rights) {
      if (right.kind == RightKind::emergency && options.watch != nullptr) TRY_VOID(ask_list(right, is_known));
      if (!options.is_background || is_due(right)) by_patient[right.key.patient].push_back(right);
      subjects_.emplace(right.key.patient, right.kind == RightKind::grant ? right.subject : Bytes32{});
    }
    if (is_known) {
      for (const auto& [patient, some] : by_patient) TRY_VOID(ask_statuses(some));
      TRY_VOID(ask_endings(rights));
    }
    for (const Right& right : rights) roles::agent::note_older_answer(step_, right.key, std::nullopt);
    return {};
  }

 private:
  [[nodiscard]] bool is_due(const Right& right) const {
    constexpr std::uint64_t a_day = 86'400'000;  // ms
    if (right.kind == RightKind::authorship) return right.listing.as_of == Time(0);
    return right.kind == RightKind::grant && distance(right.listing.as_of, session_.now()) > a_day;
  }

  Result<void> ask_list(const Right& right, bool is_known) {
    auto opened = step_.get(roles::doctor_cases, right.subject);
    const roles::CaseHospital* const linked = opened ? opened->find(hospital_) : nullptr;
    if (linked == nullptr) return {};
    if (!is_known) {
      std::ranges::find(opened->hospitals.value->items, hospital_, &roles::CaseHospital::hospital)->state = roles::ListState::older_release;
      step_.put(roles::doctor_cases, right.subject, *opened);
      return {};
    }
    if (distance(right.from, session_.now()) > emergency_life) return session_.fail(Phrase::list_expired);
    TRY(const MemberAccount account, session_.account_of(hospital_));
    const auto requester = roles::ask_keyslot(session_.self(), *opened, hospital_, session_.now(), session_.random());
    if (!requester) return session_.refused(Phrase::the_request, requester.error());
    const roles::AskEmergencyList request{roles::seal_request(requester->request(), account.sealing_key, session_.random()),
                                          roles::list_proof(linked->token, requester->request())};
    TRY(const roles::RecordResponse response, ask_until_committed(client_, hospital_, request));
    const auto* const answer = std::get_if<Answer>(&response);
    if (answer == nullptr) return RecordsClient::unexpected(hospital_, response);
    const auto plain = requester->open_keyslot(session_.self().keys, *answer);
    auto list = plain ? decode<roles::EmergencyList>(plain->expose()) : reject(plain.error());
    if (!list) return failure("{0}: {1}", {to_string(hospital_), Failure::of(list.error())});
    roles::agent::take_emergency_list(step_, right.key, *std::move(list), session_.now());
    return {};
  }

  // REQUIRES: the rights are for one patient.
  Result<void> ask_statuses(std::span<const Right> rights) {
    const Identity& patient = rights.front().key.patient;
    const std::vector<TransactionHash> asked = roles::agent::records_to_confirm(step_, rights);
    std::vector<roles::StatedStatus> stated;
    for (std::span rest(asked); !rest.empty();) {
      const auto some = rest.first(std::min(rest.size(), most_records_at_once));
      rest = rest.subspan(some.size());
      TRY(const auto said, client_.ask<roles::SignedStatuses>(hospital_, roles::AskStatuses{patient, {{some.begin(), some.end()}}}));
      TRY(const MemberAccount account, session_.account_of(hospital_));
      const auto is_good = said.patient == patient ? verify(session_.self().ppub, account.key, said) : reject(Reject::letter_parties);
      if (!is_good) return session_.refused(session_.say(Phrase::answer_of, {hospital_.name.value}), is_good.error());
      stated.insert(stated.end(), said.records.items.begin(), said.records.items.end());
    }
    roles::agent::take_statuses(step_, rights.front().key, stated, asked);
    // A restored hospital may know of a record only that it was erased.
    for (const TransactionHash& htxm : asked) subjects_.emplace(patient, htxm);
    for (const roles::StatedStatus& one : stated) subjects_.erase({patient, hash_of(one.terms)});
    for (const Right& right : rights) {
      if (right.kind != RightKind::emergency) roles::agent::note_older_answer(step_, right.key, session_.now());
    }
    return {};
  }

  Result<void> ask_endings(std::span<const Right> rights) {
    for (auto next = subjects_.begin(); next != subjects_.end();) {
      roles::AskEnded request;
      while (next != subjects_.end() && request.rights.items.size() < roles::AskEnded::most) request.rights.items.push_back(*next++);
      TRY(const auto ended, client_.ask<roles::EndedRights>(hospital_, request));
      std::vector<Right> concerned;
      std::ranges::copy_if(rights, std::back_inserter(concerned), [&](const Right& one) {
        return request.rights.items.front().first <= one.key.patient && one.key.patient <= request.rights.items.back().first;
      });
      roles::agent::take_endings(step_, concerned, ended);
    }
    return {};
  }

  DoctorSession& session_;
  RecordsClient& client_;
  roles::WriteSet& step_;
  Identity hospital_;
  std::set<std::pair<Identity, Bytes32>> subjects_;  // of AskEnded
};

}  // namespace

Result<void> ask_older_hospital(DoctorSession& session, roles::WriteSet& step, std::span<const roles::agent::Right> rights,
                                const ListingOptions& options) {
  const Identity& hospital = rights.front().key.hospital;
  if (options.watch == nullptr) return OlderHospital(session, session.hospitals(), step, hospital).ask(rights, options);
  return OlderHospital(session, options.watch->lease(hospital).client, step, hospital).ask(rights, options);
}

}  // namespace caduceus
