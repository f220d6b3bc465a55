#include "client/hospital/new_hospitals.h"

#include "client/consortium/front_client.h"
#include "client/hospital/seat_changes.h"
#include "core/sup/custody.h"

namespace caduceus {
namespace {

Result<std::optional<sup::AdmissionRecord>> admission_on_sup(Desk& desk, const Identity& hospital, Height at_least) {
  TRY(const Proven proven, desk.sup().client().prove({sup::SnapshotTrie::state, {sup::StateKey::admission(hospital)}}, at_least));
  if (!proven.value) return std::nullopt;
  auto record = decode<sup::AdmissionRecord>(*proven.value);
  if (!record) return desk.refused(Phrase::seat_approvals, record.error());
  return *std::move(record);
}

// Returns the height of the block that has the word.
Result<Height> say_admitted(Desk& desk, const CommitteeChain& committees, const roles::AdmitHospital& word) {
  if (const auto warning = seat_warning(desk, committees)) return failure(*warning);
  TRY(const auto response, desk.records().exchange(desk.self(), roles::AskIssuer{{encode(roles::IssuerRequest(word))}}));
  const auto* const said = std::get_if<roles::HolderAnswer>(&response);
  const auto committed = said != nullptr ? decode<sup::Committed>(said->message.value) : reject(Reject::reply_kind);
  if (!committed) return RecordsClient::unexpected(desk.self(), response);
  return committed->height;
}

}  // namespace

Result<std::optional<Report>> admit_to_keys(Desk& desk, const CommitteeChain& committees, const std::string& name,
                                            const std::string& fingerprint) {
  const Identity hospital{Role::hospital, {name}, 1};
  if (!decode<Identity>(encode(hospital))) return std::nullopt;
  TRY(auto record, admission_on_sup(desk, hospital, Height(0)));
  if (!record) return std::nullopt;
  if (fingerprint != admission_fingerprint(record->seal)) {
    if (record->is_made) return std::nullopt;
    return desk.fail(Phrase::seat_other_fingerprint);
  }
  if (!record->is_made && std::ranges::count(record->admitters.items, desk.self()) == 0) {
    TRY(const Height height, say_admitted(desk, committees, {hospital, record->seal}));
    TRY(const auto after, admission_on_sup(desk, hospital, height));
    record = after.value_or(*record);
  }
  std::vector<std::string> approvers;
  for (const Identity& one : record->admitters.items) approvers.push_back(one.name.value);
  const std::size_t needed = committees.newest().committee->quorum();
  Report report{{"hospital", "", name}, {"approvers", "", approvers}, {"quorum", "", needed}, {"done", "", record->is_made}};
  return report.say(record->is_made ? desk.say(Phrase::seat_gets_keys, {name})
                                    : desk.say(Phrase::seat_join_stands, {name, ShownValue(approvers).text(), std::to_string(needed)}));
}

}  // namespace caduceus
