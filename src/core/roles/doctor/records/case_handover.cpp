#include "core/roles/doctor/records/case_handover.h"

#include <set>

#include "core/crypto/primitives/hash.h"
#include "core/roles/doctor/records/patient_names.h"

namespace caduceus::roles {
namespace {

constexpr std::string_view handed_emergency_use = "hand-over", handed_keys_use = "excerpt-keys";

// The keys of hand-overs that have not been accepted, by handover_id().
constexpr Table<Bytes32, HandedKeys> waiting_excerpt_keys{doctor_table::waiting_excerpt_keys};

Bytes32 id_of_handover(const Identity& from, const HandoverChain& chain) { return hash({encode(from), encode(chain)}); }

// The colleague never gets σ_A, so the holders end their access together with the original emergency.
std::optional<HandedKeys> keys_to_hand_over(const WriteSet& view, const EmergencyCase& opened, const CaseOrigin& origin) {
  const auto own = view.get(agent::case_keys, agent::right_id_of(opened));
  if (!own) return std::nullopt;
  HandedKeys handed{opened.patient, origin, own->slot};
  for (const CaseHospital& one : opened.linked()) {
    auto keys = agent::excerpt_keys_of(view, opened, one.hospital);
    if (!keys) continue;
    keys->token = handover_token(keys->token, origin.chain.original, origin.chain.colleagues.items.back());
    handed.excerpts.items.emplace_back(one.hospital, *std::move(keys));
  }
  for (const agent::AwaitedEntry& one : own->awaited.items) handed.awaited.items.emplace_back(one.hospital, one.id);
  return handed;
}

void keep_handed_keys(WriteSet& step, const EmergencyCase& opened, const Bytes32& handover, HandedKeys handed) {
  agent::CaseKeys keys{.slot = handed.slot, .is_shown_at_home = true, .handover = handover, .excerpts = std::move(handed.excerpts)};
  for (const auto& [hospital, id] : handed.awaited.items) keys.awaited.items.push_back({hospital, id});
  step.put(agent::case_keys, agent::right_id_of(opened), keys);
}

Checked<void> check_handed_to(const DoctorSelf& self, const Party& from, const CaseOrigin& origin, Time now) {
  if (from.relay != self.hospital() || origin.chain.colleagues.items.back() != self.identity()) return reject(Reject::handover_other);
  return now < origin.until ? Checked<void>() : reject(Reject::emergency_expired);
}

ByteArray<16> handover_receipt_id(const HandedEmergency& handed) {
  ByteArray<16> id{};
  std::copy_n(handover_id(handed).begin(), id.size(), id.begin());
  return id;
}

template <class K, class V>
void erase_handovers_if(WriteSet& step, const Table<K, V>& table, const auto& has_ended) {
  std::vector<K> ended;
  step.for_each_under(table, {}, [&](const K& id, const V& one) {
    if (has_ended(one)) ended.push_back(id);
  });
  for (const K& id : ended) step.erase(table, id);
}

}  // namespace

Bytes32 handover_id(const HandedEmergency& handed) { return id_of_handover(handed.from.key.identity, handed.origin.chain); }

Checked<HandedEmergency> hand_over(WriteSet& step, const DoctorSelf& self, const EmergencyCase& opened, const Party& colleague, Time now,
                                   Rng& rng) {
  const Identity& to = colleague.key.identity;
  if (to.role != Role::doctor || to == self.identity() || colleague.relay != opened.terms.hospital) return reject(Reject::handover_other);
  if (now >= opened.until()) return reject(Reject::emergency_expired);
  const Party from{self.keys.signing.verification_key(), self.sealing.public_key, self.hospital()};
  HandedEmergency handed{from, opened.patient, {shown_name(step, opened.patient).value_or("")}, opened.terms.reason};
  handed.origin = opened.origin.value.value_or(CaseOrigin{{opened.htxu(), opened.nonce}, opened.until()});
  HandoverChain& chain = handed.origin.chain;
  if (chain.colleagues.items.size() == HandoverChain::most) return reject(Reject::handover_limit);
  chain.colleagues.items.push_back(to);

  std::set<Identity> hospitals;
  for (const CaseHospital& one : opened.linked()) hospitals.insert(one.hospital);
  for (const agent::Right& right : agent::rights_of_case(step, opened)) hospitals.insert(right.key.hospital);
  for (const Identity& hospital : hospitals) {
    const CaseHospital* const linked = opened.find(hospital);
    handed.hospitals.items.emplace_back(hospital,
                                        linked != nullptr ? handover_token(linked->token, chain.original, to) : SecretKey(rng.bytes<32>()));
    if (linked == nullptr || !linked->has_unmoved()) continue;
    if (!handed.unmoved.value) handed.unmoved.value.emplace();
    handed.unmoved.value->items.push_back(hospital);
  }
  if (const auto keys = keys_to_hand_over(step, opened, handed.origin)) {
    const SealedExcerptKeys sealed_keys{seal_to(to, colleague.sealing, handed_keys_use, encode_secret(*keys).expose(), rng)};
    send_letter(step, self, colleague, sealed_keys, now, rng);
  }
  const SealedHandover sealed{seal_to(to, colleague.sealing, handed_emergency_use, encode_secret(handed).expose(), rng)};
  send_letter(step, self, colleague, sealed, now, rng);
  if (const auto id = handover_receipt_id(handed); !step.get(sent_handovers, id))
    step.put(sent_handovers, id, {opened.patient, colleague, opened.until()});
  return handed;
}

Checked<void> take_handover(WriteSet& step, const DoctorSelf& self, const Party& from, const Letter& letter, Time now) {
  TRY_VOID(verify(self.ppub, from.key, letter));
  TRY(const SecretBytes plain, open_sealed(self.sealing, handed_emergency_use, std::get<SealedHandover>(letter.content).sealed));
  TRY(HandedEmergency handed, decode<HandedEmergency>(plain.expose()));
  const HandoverChain& chain = handed.origin.chain;
  if (handed.from.key.identity != letter.from || handed.patient.role != Role::patient) return reject(Reject::letter_parties);
  TRY_VOID(check_handed_to(self, from, handed.origin, now));
  handed.from = from;
  handed.origin.until = std::min(handed.origin.until, now + case_life);
  const auto is_same = [&](const EmergencyCase& one) { return one.origin.value && one.origin.value->chain == chain; };
  if (std::ranges::none_of(open_cases(step), is_same)) step.put(waiting_handovers, handover_id(handed), handed);
  return {};
}

Checked<void> take_handed_keys(WriteSet& step, const DoctorSelf& self, const Party& from, const Letter& letter, Time now) {
  TRY_VOID(verify(self.ppub, from.key, letter));
  TRY(const SecretBytes plain, open_sealed(self.sealing, handed_keys_use, std::get<SealedExcerptKeys>(letter.content).sealed));
  TRY(HandedKeys handed, decode<HandedKeys>(plain.expose()));
  TRY_VOID(check_handed_to(self, from, handed.origin, now));
  handed.origin.until = std::min(handed.origin.until, now + case_life);
  const Bytes32 id = id_of_handover(letter.from, handed.origin.chain);
  for (const EmergencyCase& opened : open_cases(step)) {
    const auto known = step.get(agent::case_keys, agent::right_id_of(opened));
    if (!known || known->handover != id) continue;
    if (opened.patient != handed.patient) return reject(Reject::letter_parties);
    keep_handed_keys(step, opened, id, std::move(handed));
    return {};
  }
  step.put(waiting_excerpt_keys, id, handed);
  return {};
}

std::vector<HandedEmergency> sweep_handovers(WriteSet& step, Time now) {
  erase_handovers_if(step, waiting_excerpt_keys, [&](const HandedKeys& one) { return one.origin.until <= now; });
  erase_handovers_if(step, sent_handovers, [&](const SentHandover& one) { return one.until <= now; });
  erase_handovers_if(step, waiting_handovers, [&](const HandedEmergency& one) { return one.origin.until <= now; });
  std::vector<HandedEmergency> waiting;
  step.for_each_under(waiting_handovers, {}, [&](const Bytes32& /*id*/, HandedEmergency one) { waiting.push_back(std::move(one)); });
  return waiting;
}

EmergencyCase begin_handed_case(WriteSet& step, const DoctorSelf& self, const HandedEmergency& handed, Time now, Rng& rng) {
  EmergencyCase opened = begin_opening(step, self, handed.patient, med_account(self.net, handed.patient), handed.reason, now, rng);
  opened.origin.value = handed.origin;
  std::vector<CaseHospital>& hospitals = opened.hospitals.value.emplace().items;
  for (const auto& [hospital, token] : handed.hospitals.items) {
    hospitals.emplace_back().hospital = hospital;
    hospitals.back().token = token.copy();
    if (handed.unmoved.value && std::ranges::count(handed.unmoved.value->items, hospital) > 0) hospitals.back().set_unmoved();
  }
  return opened;
}

void keep_handed_case(WriteSet& step, const DoctorSelf& self, const HandedEmergency& handed, const EmergencyCase& opened, Rng& rng) {
  const Bytes32 id = handover_id(handed);
  auto keys = step.get(waiting_excerpt_keys, id);
  keep_handed_keys(step, opened, id, keys && keys->patient == handed.patient ? *std::move(keys) : HandedKeys{});
  step.erase(waiting_excerpt_keys, id);
  step.erase(waiting_handovers, id);
  step.put(doctor_cases, opened.htxu(), opened);
  agent::add_emergency(step, opened, false);
  note_access(step, opened.terms.ts3,
              {AccessKind::opened, opened.patient, opened.terms.hospital, {to_hex(opened.htxu())}, {}, handed.reason, {}, {}});
  if (!handed.patient_name.value.empty() && !shown_name(step, handed.patient))
    step.put(patient_labels, handed.patient, {handed.patient_name, {}, false});
  send_letter(step, self, handed.from, ReferralTaken{handover_receipt_id(handed)}, opened.terms.ts3, rng);
}

Checked<void> take_handover_receipt(WriteSet& step, const DoctorSelf& self, const Letter& letter) {
  const ByteArray<16>& id = std::get<ReferralTaken>(letter.content).question;
  auto sent = step.get(sent_handovers, id);
  if (!sent) return reject(Reject::request_unknown);
  TRY_VOID(verify(self.ppub, sent->colleague.key, letter));
  sent->is_accepted = true;
  step.put(sent_handovers, id, *sent);
  return {};
}

}  // namespace caduceus::roles
