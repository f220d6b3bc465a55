#include "test/sim/staff_hospital.h"

#include "core/roles/hospital/emergency/hospital_backing.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/hospital_publishing.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "core/roles/hospital/restore/progress.h"
#include "core/roles/hospital/state/name_changes.h"
#include "test/sim/staff_steps.h"

namespace caduceus::sim::staff {
namespace {

using roles::WriteSet;

constexpr const char* number_system = "urn:example:mrn";

roles::MedicalRecordNumber record_number(Id number) { return {{number_system}, {std::to_string(100 + number)}}; }
SecretKey code_of(Id order) { return SecretKey(Bytes32{static_cast<Byte>(order)}); }

roles::PatientName name_of(Id person) {
  constexpr std::array names{"Ann Lee", "Ben Okafor", "Chloe Varga"};
  return {{names.at(person)}, {std::to_string(1950 + (10 * person)) + "-03-02"}};
}

roles::StaffActor actor_of(Id account) {
  const auto role = login_of(account) == officer ? roles::StaffRole::privacy_officer : roles::StaffRole::clerk;
  return {{std::to_string(login_of(account))}, role, roles::StaffChannel::portal, {}, account};
}

constexpr Id here = 0;  // among the hospitals
const Identity& self() { return people().hospital(here); }
const Identity& the_doctor() { return people().doctor(here); }

}  // namespace

Hospital::Hospital(const Model& model, std::uint64_t seed, std::string_view bug) : model_(model), rng_(seed), bug_(bug) {
  sup_.put(sup::StateKey::level(), encode(sup::endings_level));
  for (Id patient = 0; patient < patient_count; ++patient) {
    CHECK(link(patient));
    store_record(patient);
  }
  WriteSet step(*disk_);
  roles::IdentifierSystems systems;
  systems.items.push_back({number_system});
  step.put(roles::identifier_systems, Byte{0}, systems);
  roles::prepare_number_table(step, rng_);
  for (Id patient = 0; patient < patient_count; ++patient) {
    CHECK(roles::name_patient(step, {identity_of(patient), name_of(patient)}, now()).has_value());
    CHECK(roles::bind_number(step, identity_of(patient), record_number(patient), now()).outcome == roles::NumberOutcome::done);
  }
  roles::DoctorBackings pin;
  pin.key = G2::generator();
  step.put(roles::doctor_backings, the_doctor(), pin);
  disk_->apply(step);
  back_up();
}

Time Hospital::now() const { return time_at(model_.now); }

roles::OrderContext Hospital::context() const {
  return {self(), now(),
          [this](const roles::StaffActor& one) { return bug_ == "keep-removed-account" || !model_.removed.contains(one.account_id); },
          [](const Identity& who) { return who == the_doctor(); }};
}

bool Hospital::write_if(bool is_accepted, const WriteSet& step) {
  if (is_accepted) disk_->apply(step);
  return is_accepted;
}

Holdings Hospital::holdings() const {
  const WriteSet view(*disk_);
  Holdings found;
  for (Id r = 0; r < records_.size(); ++r) {
    const auto held = view.get(roles::held_records, records_[r]);
    if (!held) continue;
    found.holders[r] = wallet_of(held->patient);
    if (held->is_erased) found.destroyed.insert(r);
    if (roles::is_hidden(view, records_[r])) found.hidden.insert(r);
  }
  for (Id number = 0; number < number_count; ++number) {
    const roles::PatientName name = name_of(patient_of(number));
    const clinical::Person stated{{name.known_as.value}, name.born.value, {}, roles::identifiers_of({{record_number(number)}}), {}};
    if (const auto member = roles::match_person(view, stated).member) found.receivers[number] = wallet_of(member->patient);
  }
  for (Id wallet = 0; wallet < wallet_count; ++wallet) {
    const Identity patient = identity_of(wallet);
    if (!view.has_under(roles::visits, encode(patient))) continue;
    Id person = 0;
    while (person < stranger && view.get(roles::names_of_patients, patient) != name_of(person)) ++person;
    found.entries[wallet] = {person, encode(view.get(roles::representations, patient))};
  }
  found.has_pin = view.get(roles::doctor_backings, the_doctor()).value().key.has_value();
  return found;
}

bool Hospital::serves(Id wallet) const {
  const WriteSet view(*disk_);
  return !view.get(roles::replaced_patients, identity_of(wallet)) &&
         pass_gate(view, here, roles::row_of<roles::AskOwnOrder>, identity_of(wallet), now()).has_value();
}

std::set<std::pair<Id, std::uint64_t>> Hospital::waiting_notices() const {
  const WriteSet view(*disk_);
  std::set<std::pair<Id, std::uint64_t>> all;
  view.for_each_under(roles::notices, {}, [&](std::uint64_t /*number*/, const roles::Notice& notice) {
    const auto* const record = std::get_if<roles::NewRecord>(&notice.what);
    const auto held = record != nullptr ? view.get(roles::held_records, record->htxm) : std::nullopt;
    if (held && held->terms.doctor == roles::desk()) all.emplace(wallet_of(notice.patient), distance(held->terms.written, start) / hour);
    return true;
  });
  return all;
}

void Hospital::run_timers() {
  using enum roles::OrderList;
  WriteSet step(*disk_);
  roles::forget_expired_invitations(step, now());
  roles::forget_expired_numbers(step, now());
  roles::OrderContext present = context();
  for (const roles::OrderList list : {pending, codes, erasures, closed}) std::ignore = roles::list_orders(step, present, {list});
  if (bug_ == "erase-early") present.now = now() + (24 * hour);
  for (const roles::EraseRecord& due : roles::due_erasures(step, present))
    std::ignore = roles::complete_erasure(step, roles::sign_erasure(people().ppub, people().signing(here), due.htxm, now(), "", rng_));
  disk_->apply(step);
}

void Hospital::send_mail() {
  WriteSet step(*disk_);
  WriteSet(*disk_).for_each_under(roles::notices, {}, [&](std::uint64_t number, const roles::Notice& /*notice*/) {
    step.erase(roles::notices, number);
    return true;
  });
  disk_->apply(step);
}

void Hospital::write_journal() {
  WriteSet step(*disk_);
  do {
    journal_endings(step, sup_, people().ppub, people().signing(here), now(), rng_);
  } while (step.has_under(roles::queued_endings, {}));
  roles::set_restored(step, false);
  disk_->apply(step);
}

void Hospital::store_record(Id wallet) {
  WriteSet step(*disk_);
  const Identity patient = identity_of(wallet);
  const roles::IncomingRecord record{new_body(rng_), now(), {"Result"}, {"text/plain"}, {}};
  const RecordPlace place{roles::next_batch(step, patient), 1};
  roles::store_batch(step, {patient, the_doctor(), self()}, std::span(&record, 1),
                     roles::new_factors(people().links[here][wallet].factors(), place.batch, 1));
  records_.push_back(step.get(roles::records_by_place, {patient, place}).value());
  disk_->apply(step);
}

void Hospital::back_up() { backup_ = copy_of(*disk_); }

void Hospital::restore() {
  disk_ = copy_of(*backup_);
  WriteSet step(*disk_);
  if (bug_ != "revive-orders") roles::after_restore(step, {}, now());
  disk_->apply(step);
  write_journal();
}

roles::OrderedChange Hospital::change_of(const Order& order) const {
  const Identity patient = identity_of(order.subject);
  std::optional<roles::Appointment> appointment;
  if (order.appoints) appointment = roles::Appointment{{{"Dana Roy"}, roles::Relationship::carer}};
  switch (order.kind) {
    case Kind::erase: return roles::EraseRecord{records_.at(*order.record), {"Misfiled"}};
    case Kind::rename: return roles::NamePatient{patient, name_of(*order.name)};
    case Kind::bind: return roles::BindNumber{patient, record_number(*order.number)};
    case Kind::unbind: return roles::UnbindNumber{patient, record_number(*order.number)};
    case Kind::represent: return roles::SetRepresentative{patient, appointment};
    case Kind::doctor: return roles::InviteDoctor{{Role::doctor, {"dr-new"}, 1}};
    case Kind::pin: return roles::ResetPinKey{the_doctor()};
    case Kind::invite: break;
  }
  roles::InvitePatient invitation{identity_of(*order.newcomer), patient, {"Passport"}, now() + roles::order_life, appointment};
  if (order.name) invitation.name = name_of(*order.name);
  if (order.number) invitation.numbers.items = {record_number(*order.number)};
  return invitation;
}

Hospital::Placed Hospital::place_newest_order() {
  const Id number = model_.orders.size() - 1;
  const Order& order = model_.orders.back();
  roles::PlaceOrder request{actor_of(order.by), change_of(order), code_of(number)};
  const bool skips_approval = (bug_ == "bind-alone" && order.kind == Kind::bind) ||
                              (bug_ == "rename-alone" && order.kind == Kind::rename) ||
                              (bug_ == "readmit-alone" && order.kind == Kind::invite);
  if (skips_approval && login_of(order.by) != officer) request.by.role = roles::StaffRole::unassigned;
  WriteSet step(*disk_);
  auto placed = roles::place_order(step, context(), request);
  if (!placed) return Placed::refused;
  if (placed->order && roles::needs_notice(step, *placed->order)) {
    roles::give_order_notice(step, context(), *placed->order, new_body(rng_));
    if (bug_ == "lose-order-notice") step.erase(roles::notices, *placed->order->notice);
  }
  disk_->apply(step);
  if (!placed->numbers || (placed->order && placed->order->made != now())) return Placed::refused;
  if (!placed->order) return Placed::at_once;
  order_ids_[number] = placed->order->id;
  return Placed::pending;
}

bool Hospital::approve(Id order, Id account, bool has_seen_objection) {
  roles::ApproveOrder request{actor_of(account), order_ids_[order], has_seen_objection};
  if (bug_ == "approve-own-order") request.by.account.value += ' ';
  WriteSet step(*disk_);
  const auto outcome = roles::approve_order(step, context(), request);
  return write_if(outcome.has_value(), step) && outcome->numbers;
}

bool Hospital::cancel(Id order, Id account) {
  WriteSet step(*disk_);
  if (const auto newcomer = model_.orders[order].newcomer; newcomer && rng_.below(2) == 0)
    return write_if(roles::cancel_invitation(step, context(), {actor_of(account), identity_of(*newcomer)}).has_value(), step);
  const auto outcome = roles::cancel_order(step, context(), {actor_of(account), order_ids_[order]});
  if (bug_ != "forget-undo") write_if(outcome.has_value(), step);
  return outcome && outcome->order->state == roles::OrderState::cancelled;
}

bool Hospital::object(Id order) {
  WriteSet step(*disk_);
  const bool is_taken = roles::object_to_order(step, identity_of(model_.orders[order].subject), order_ids_[order], now()).has_value();
  return bug_ == "ignore-objection" ? is_taken : write_if(is_taken, step);
}

bool Hospital::spend_code(Id order, Id wallet) {
  WriteSet step(*disk_);
  return write_if(use_desk_code(step, here, code_of(order), wallet, now(), rng_), step);
}

bool Hospital::replace_keys(Id before, Id wallet) {
  WriteSet step(*disk_);
  return write_if(serves(before) && order_new_keys(step, here, before, wallet, now(), rng_), step);
}

bool Hospital::needs_code(Id wallet) const {
  const WriteSet view(*disk_);
  const Identity patient = identity_of(wallet);
  const auto code = roles::desk_code_of_newcomer(view, patient);
  return code && code->used_by != patient && view.get(roles::replaced_patients, code->patient) != patient;
}

bool Hospital::link(Id wallet) {
  WriteSet step(*disk_);
  return write_if(!needs_code(wallet) && link_wallet(step, here, wallet, now()), step);
}

}  // namespace caduceus::sim::staff
