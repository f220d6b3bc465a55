#include "core/roles/doctor/case_handover.h"

#include <set>

#include "core/crypto/hash.h"
#include "core/roles/doctor/patient_names.h"
#include "core/roles/doctor/record_catalogue.h"

namespace caduceus::roles {
namespace {

constexpr std::string_view handed_emergency_use = "hand-over";

}  // namespace

Bytes32 handover_id(const HandedEmergency& handed) { return hash({encode(handed.from), encode(handed.origin.chain)}); }

Checked<HandedEmergency> hand_over(WriteSet& step, const DoctorSelf& self, const EmergencyCase& opened, const Party& colleague, Time now,
                                   Rng& rng) {
  const Identity& to = colleague.key.identity;
  if (to.role != Role::doctor || to == self.identity() || colleague.relay != opened.terms.hospital) return reject(Reject::handover_other);
  if (now >= opened.until()) return reject(Reject::emergency_expired);
  HandedEmergency handed{self.identity(), opened.patient, {shown_name(step, opened.patient).value_or("")}, opened.terms.reason};
  handed.origin = opened.origin.value.value_or(CaseOrigin{{opened.htxu(), opened.nonce}, opened.until()});
  HandoverChain& chain = handed.origin.chain;
  if (chain.colleagues.items.size() == HandoverChain::most) return reject(Reject::handover_limit);
  chain.colleagues.items.push_back(to);

  std::set<Identity> hospitals;
  for (const CaseHospital& one : opened.linked()) hospitals.insert(one.hospital);
  for (const IndexEntry& entry : opened.entries.items) hospitals.insert(entry.hospital);
  for (const Identity& hospital : hospitals) {
    const CaseHospital* const linked = opened.find(hospital);
    handed.hospitals.items.emplace_back(hospital,
                                        linked != nullptr ? handover_token(linked->token, chain.original, to) : SecretKey(rng.bytes<32>()));
  }
  const SealedHandover sealed{seal_to(to, colleague.sealing, handed_emergency_use, encode_secret(handed).expose(), rng)};
  send_letter(step, self, colleague, sealed, now, rng);
  return handed;
}

Checked<void> take_handover(WriteSet& step, const DoctorSelf& self, const Party& from, const Letter& letter, Time now) {
  TRY_VOID(verify(self.ppub, from.key, letter));
  TRY(const SecretBytes plain, open_sealed(self.sealing, handed_emergency_use, std::get<SealedHandover>(letter.content).sealed));
  TRY(HandedEmergency handed, decode<HandedEmergency>(plain.expose()));
  const HandoverChain& chain = handed.origin.chain;
  if (handed.from != letter.from || handed.patient.role != Role::patient) return reject(Reject::letter_parties);
  if (from.relay != self.hospital() || chain.colleagues.items.back() != self.identity()) return reject(Reject::handover_other);
  if (now >= handed.origin.until) return reject(Reject::emergency_expired);
  handed.origin.until = std::min(handed.origin.until, now + case_life);
  const auto is_same = [&](const EmergencyCase& one) { return one.origin.value && one.origin.value->chain == chain; };
  if (std::ranges::none_of(open_cases(step), is_same)) step.put(waiting_handovers, handover_id(handed), handed);
  return {};
}

std::vector<HandedEmergency> sweep_handovers(WriteSet& step, Time now) {
  std::vector<HandedEmergency> waiting;
  std::vector<Bytes32> ended;
  step.for_each_under(waiting_handovers, {}, [&](const Bytes32& id, HandedEmergency one) {
    now < one.origin.until ? waiting.push_back(std::move(one)) : ended.push_back(id);
    return true;
  });
  for (const Bytes32& id : ended) step.erase(waiting_handovers, id);
  return waiting;
}

EmergencyCase begin_handed_case(WriteSet& step, const DoctorSelf& self, const HandedEmergency& handed, Time now, Rng& rng) {
  EmergencyCase opened = begin_opening(step, self, handed.patient, med_account(self.net, handed.patient), handed.reason, now, rng);
  opened.origin.value = handed.origin;
  std::vector<CaseHospital>& hospitals = opened.hospitals.value.emplace().items;
  for (const auto& [hospital, token] : handed.hospitals.items) {
    hospitals.emplace_back().hospital = hospital;
    hospitals.back().token = token.copy();
  }
  return opened;
}

void keep_handed_case(WriteSet& step, const HandedEmergency& handed, const EmergencyCase& opened) {
  step.erase(waiting_handovers, handover_id(handed));
  step.put(doctor_cases, opened.htxu(), opened);
  agent::add_emergency(step, opened);
  note_access(step, opened.terms.ts3,
              {AccessKind::opened, opened.patient, opened.terms.hospital, {to_hex(opened.htxu())}, {}, handed.reason, {}, {}});
  if (!handed.patient_name.value.empty() && !shown_name(step, handed.patient))
    step.put(patient_labels, handed.patient, {handed.patient_name, {}, false});
}

}  // namespace caduceus::roles
