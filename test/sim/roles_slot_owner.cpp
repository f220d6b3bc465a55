#include "test/sim/roles_slot_owner.h"

#include "core/roles/patient/patient_letters.h"
#include "core/roles/patient/patient_matching.h"
#include "test/sim/roles_cluster.h"
#include "test/sim/roles_custody.h"

namespace caduceus::sim {

namespace pat = roles::patient;

namespace {

Template drawn_template(std::size_t usable, SeededRng& rng) {
  Template made{};
  rng.fill(made.value.expose());
  std::fill_n(made.usable.begin(), usable / 8, Byte{0xff});
  return made;
}

}  // namespace

SlotOwnerNode::SlotOwnerNode(RolesCluster& cluster, std::size_t number)
    : ErrandNode(cluster, number),
      person_(cluster.world().patient(0)),
      card_(cluster.world().card(0)),
      self_{cluster.world().ppub(), person_.member.keys, person_.member.sealing},
      account_{cluster.world().net(), person_.known.account},
      eye_(drawn_template(Template::least_usable, cluster.kernel().rng())) {}

Template SlotOwnerNode::scan(bool is_hers) const {
  SeededRng& rng = cluster_.kernel().rng();
  Template made = drawn_template(threshold::least_compared, rng);
  if (is_hers) made.value = RolesWorld::rescan(eye_, rng).value;
  return made;
}

std::optional<med::SetSlot> SlotOwnerNode::named_slot() const {
  const auto record = cluster_.ledger().get(med::index_record_key(account_.key.identity.name.value));
  return record ? decode<med::IndexRecord>(*record).value().slot : std::nullopt;
}

VaultKey SlotOwnerNode::vault_key() const { return pat::vault_of(step()).value().key; }

bool SlotOwnerNode::may_begin() const { return cluster_.custody().checker().in_force() != nullptr; }

std::string SlotOwnerNode::what_waits() const {
  if (!named_slot()) return "her slot";
  const auto mail = cluster_.hospital_of(card_.relay).tables().get(roles::mail_accounts, identity());
  return mail && mail->count > 0 ? "her mail" : "";
}

pat::SlotSetting SlotOwnerNode::setting() const {
  pat::SlotSetting setting{{}, card_.relay};
  for (const Seat& seat : cluster_.ledger().seated().seats) setting.members.push_back(seat.hospital);
  return setting;
}

void SlotOwnerNode::go_on() {
  if (named_slot()) return collect(card_.relay, [this] { end(); });
  const auto vault = pat::vault_of(step());
  if (!vault) return make_slot();
  if (vault->is_held) return name_slot();
  std::vector<Identity> places = pat::places_for_slot(*vault, setting());
  std::ranges::reverse(places);
  leave_slot(std::move(places), {}, false);
}

void SlotOwnerNode::make_slot() {
  roles::WriteSet made = step();
  const G1& holders_key = cluster_.custody().checker().in_force()->vault().public_key();
  CHECK(pat::enrol_by_matching(made, self_, holders_key, {&eye_, 1}, {card_.relay}, cluster_.kernel().rng()).has_value());
  write(made, [this] { go_on(); });
}

void SlotOwnerNode::leave_slot(std::vector<Identity> places, std::vector<Identity> keepers, bool with_bytes) {
  if (places.empty() || keepers.size() >= setting().least_keepers()) {
    roles::WriteSet kept = step();
    static_cast<void>(pat::slot_is_kept(kept, setting(), std::move(keepers), false, now()));  // with too few she tries again
    return write(kept, [this] { end(); });
  }
  roles::KeepSlot keep{card_, pat::vault_of(step())->slot.matching, {}};
  if (with_bytes) keep.slot = step().get(pat::own_slots, Byte{0}).value();
  ask(places.back(), roles::about_slot(keep), [this, places, keepers, with_bytes](const roles::RecordResponse* response) mutable {
    if (!with_bytes && is_refused(response, Reject::keyslot_unknown)) return leave_slot(std::move(places), std::move(keepers), true);
    if (answer_in<roles::Done>(response) != nullptr) keepers.push_back(places.back());
    places.pop_back();
    leave_slot(std::move(places), std::move(keepers), false);
  });
}

void SlotOwnerNode::name_slot() {
  roles::WriteSet made = step();
  CHECK(pat::add_calls(made, account_, 0, {}, 1, cluster_.kernel().rng()).has_value());
  write(made, [this] {
    consult([this, calls = pat::calls_to_submit(step())] { cluster_.ledger().submit(calls.at(0)); }, [this](bool /*is_heard*/) { end(); });
  });
}

void SlotOwnerNode::read(const roles::Envelope& envelope) {
  const auto letter = roles::open_letter(self_.sealing, envelope).value();
  roles::WriteSet taken = step();
  const auto outcome = pat::receive(taken, self_, cluster_.world().party_of(letter.from), letter, now(), cluster_.kernel().rng());
  cluster_.read_a_letter(outcome ? std::nullopt : std::optional(outcome.error()));
  if (outcome) return write(taken);
  if (outcome.error() == Reject::access_log) cluster_.checker().log_refused(letter.from);
}

}  // namespace caduceus::sim
