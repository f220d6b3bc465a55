#include "core/roles/hospital/records/key_holders.h"

#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

struct KeyHolderRow {
  KeyHolder holder = KeyHolder::unknown;
  std::optional<Time> listed{};

  static auto fields(auto& self, auto visit) { return visit(self.holder, self.listed); }
  friend bool operator==(const KeyHolderRow&, const KeyHolderRow&) = default;
};
constexpr Table<Identity, KeyHolderRow> key_holders{hospital_table::key_holders};
constexpr Table<Byte, ConsoleCursor> next_key_holder{hospital_table::next_key_holder};

KeyHolderRow key_holder_row(const WriteSet& step, const Identity& patient) {
  return step.get(key_holders, patient).value_or(KeyHolderRow{});
}

// Says whether the wallet is a child's, or nothing if only a registered birth date could tell.
std::optional<bool> judge_wallet(const WriteSet& step, const Identity& patient, Time now) {
  const auto stated = step.get(representations, patient);
  if (stated && stated->ends_at_majority) return true;
  const auto person = step.get(names_of_patients, patient);
  if (!person || person->born.value.empty()) return std::nullopt;
  if (stated && stated->appointment()) return is_younger_than(adult_age, person, now);
  // A withdrawal says that the keys are the patient's own, which a small child's are not.
  const bool is_own =
      key_holder_row(step, patient).holder == KeyHolder::patient || (stated && !is_younger_than(own_phone_age, person, stated->decided));
  return is_younger_than(is_own ? own_phone_age : adult_age, person, now);
}

// Says whether a record is confidential although the wallet is known to be neither a child's nor in doubt. A birth date that was
// recorded while the record moved between keys or hospitals can leave it so.
bool has_stranded_hold(const WriteSet& step, const Identity& patient, Time now) {
  if (std::ranges::none_of(holds_of(step, patient), [](const auto& one) { return one.second.mark.is_confidential; })) return false;
  return key_holder_of(step, patient, now) < KeyHolder::family && !birth_date_awaited(step, patient);
}

bool needs_confirmation(const WriteSet& step, const Identity& patient, KeyHolder holder, Time now) {
  const Representation stated = step.get(representations, patient).value_or(Representation{});
  const bool has_grown_up = holder == KeyHolder::taken_over || (holder == KeyHolder::family && !is_childs_wallet(step, patient, now));
  if (!stated.has_ended(now) && (stated.appointment() || !has_grown_up)) return false;
  // Nobody is to call in a person who has died or left, or whose keys nobody has.
  return !step.get(replaced_patients, patient) && !patient_standing(step, patient).has_died_or_leaves() && !paper_state_of(step, patient);
}

}  // namespace

bool is_childs_wallet(const WriteSet& step, const Identity& patient, Time now) {
  const auto is_childs = judge_wallet(step, patient, now);
  return is_childs ? *is_childs : birth_date_awaited(step, patient).has_value();
}

KeyHolder key_holder_of(const WriteSet& step, const Identity& patient, Time now) {
  const bool is_childs = judge_wallet(step, patient, now).value_or(false);
  return std::max(key_holder_row(step, patient).holder, is_childs ? KeyHolder::family : KeyHolder::unknown);
}

bool has_unconfirmed_keys(const WriteSet& step, const Identity& patient) { return key_holder_row(step, patient).listed.has_value(); }

RestrictedFate fate_of_restricted(const WriteSet& step, const Identity& patient, const Text<0, 10>& born, Time now) {
  if (const auto is_childs = judge_wallet(step, patient, now))
    return *is_childs ? RestrictedFate::kept_from_parents : RestrictedFate::delivered;
  const auto majority = day_of_majority(born.value, adult_age);
  return majority && *majority <= now && !birth_date_awaited(step, patient) ? RestrictedFate::delivered
                                                                            : RestrictedFate::kept_for_birth_date;
}

std::optional<Time> birth_date_awaited(const WriteSet& step, const Identity& patient) { return step.get(unknown_ages, patient); }

void await_birth_date(WriteSet& step, const Identity& patient, Time since) {
  step.put(unknown_ages, patient, std::min(since, birth_date_awaited(step, patient).value_or(since)));
}

void review_unknown_age(WriteSet& step, const Identity& patient, Time now) {
  const auto since = birth_date_awaited(step, patient);
  if (!since || !judge_wallet(step, patient, now).has_value()) return;
  step.erase(unknown_ages, patient);
  const KeyHolder holder = key_holder_of(step, patient, *since);
  set_key_holder(step, patient, holder, now);
  if (holder < KeyHolder::family) lift_confidentiality(step, patient, now);
}

void review_key_holder(WriteSet& step, const Identity& patient, Time now) {
  review_unknown_age(step, patient, now);
  set_key_holder(step, patient, key_holder_of(step, patient, now), now);
}

void sweep_key_holders(WriteSet& step, Time now) {
  constexpr std::size_t at_once = 512;
  const ConsoleCursor first = step.get(next_key_holder, Byte{0}).value_or(ConsoleCursor{});
  ConsoleCursor next;
  std::vector<Identity> patients;
  step.for_each_bytes(visits.id, {}, first.value, [&](ByteView key, ByteView /*visit*/) {
    if (patients.size() == at_once) {
      next.value = Bytes(key.begin(), key.end());
      return false;
    }
    patients.push_back(decode<Identity>(key).value());
    return true;
  });
  for (const Identity& patient : patients) {
    review_key_holder(step, patient, now);
    if (has_stranded_hold(step, patient, now)) set_key_holder(step, patient, KeyHolder::family, now);
  }
  if (next.value != first.value) step.put(next_key_holder, Byte{0}, next);
}

void pass_key_holder_on(WriteSet& step, const Identity& before, const Identity& successor, bool is_desks_order, Time now) {
  KeyHolder holder = has_representation_ended(step, before, now) ? KeyHolder::taken_over : key_holder_of(step, before, now);
  if (const auto since = birth_date_awaited(step, before)) {
    await_birth_date(step, successor, *since);
    step.erase(unknown_ages, before);
  }
  // Without a birth date, the clerk was not asked whose phone it is.
  if (is_desks_order && (!birth_date_awaited(step, successor) || judge_wallet(step, successor, now).has_value()))
    holder = KeyHolder::patient;
  // A move discloses none of the records that the successor has already.
  if (step.has_under(records_by_place, encode(successor))) holder = std::max(holder, key_holder_row(step, successor).holder);
  set_key_holder(step, successor, holder, now);
  review_key_holder(step, successor, now);  // A small child's wallet is the family's, whoever was re-admitted.
}

void inherit_key_holder(WriteSet& step, const Identity& patient, KeyHolder holder, Time now) {
  const KeyHolder own = key_holder_of(step, patient, now);
  // A teenager whom this front desk has seen need not wait for majority.
  if (holder >= KeyHolder::family)
    set_key_holder(step, patient, own == KeyHolder::patient ? KeyHolder::taken_over : std::max(own, holder), now);
}

bool confirm_keys(WriteSet& step, const Identity& patient, Time now) {
  review_key_holder(step, patient, now);
  if (!has_unconfirmed_keys(step, patient) || has_representation_ended(step, patient, now)) return false;
  set_key_holder(step, patient, KeyHolder::patient, now);
  return true;
}

Checked<RestrictedFate> handle(const RequestContext& context, const AskRestrictedFate& request) {
  return fate_of_restricted(context.step, request.patient, request.born, context.now);
}

bool is_younger_than(unsigned age, const std::optional<PatientName>& person, Time now) {
  return person && now < day_of_majority(person->born.value, age).value_or(Time(0));
}

void set_key_holder(WriteSet& step, const Identity& patient, KeyHolder holder, Time now) {
  const KeyHolderRow before = key_holder_row(step, patient);
  KeyHolderRow row{holder};
  if (needs_confirmation(step, patient, holder, now)) row.listed = before.listed.value_or(now);
  if (row == before) return;
  step.put(key_holders, patient, row);
  if (before.listed) step.erase(unconfirmed_keys, {~before.listed->value(), patient});
  if (row.listed) step.put(unconfirmed_keys, {~row.listed->value(), patient}, Byte{1});
}

}  // namespace caduceus::roles
