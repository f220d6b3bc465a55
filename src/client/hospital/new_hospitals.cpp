#include "client/hospital/new_hospitals.h"

#include "client/consortium/front_client.h"
#include "client/hospital/seat_changes.h"
#include "client/network/consensus_keys.h"
#include "core/sup/custody_words.h"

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
Result<Height> say_admitted(Desk& desk, const CommitteeChain& committees, const sup::Admit& word) {
  const std::vector<HeldKey> keys = ConsensusKeys(desk.folder().path(), desk.member()).all();
  const HeldKey* const seated = seated_key(keys, committees.newest(), desk.self());
  if (seated == nullptr) return failure(seat_warning(desk, committees).value_or(""));
  TRY(const auto outcome,
      desk.sup().client().submit(sign_custody_word(committees.at(0).name, encode(sup::CustodyWord(word)), desk.self(), seated->key)));
  if (const auto* const committed = std::get_if<sup::Committed>(&outcome)) return committed->height;
  return desk.fail(Phrase::refused_in_words, {desk.say(Phrase::sup_refused_it), in_words(desk.language(), std::get<Refusal>(outcome))});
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
