#include "core/roles/hospital/patients/numbers.h"

#include <algorithm>

#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/missing_care.h"
#include "core/roles/hospital/patients/name_variants.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

constexpr Table<RefusedMerge::Id, RefusedMerge> refused_merges{hospital_table::refused_merges};
constexpr Table<Byte, ConsoleCursor> next_swept_merge{hospital_table::next_swept_merge};
constexpr Table<Bytes32, Byte> unbound_numbers{hospital_table::unbound_numbers};  // by number_digest() of the value
constexpr std::size_t holders_forgotten_at_once = 1000;

// The table is asked first, since decoding a visit takes as long as a pairing.
bool has_linked(const WriteSet& step, const NumberTable& table, const Identity& patient) {
  return table.held_by(patient).has_joined() || active_visit_of(step, patient).has_value();
}

NumberedPatient numbered_patient(const WriteSet& step, const Identity& holder, const HeldNumbers& held) {
  const PatientName known = step.get(names_of_patients, holder).value_or(PatientName{});
  return {present_name(step, holder), {known.known_as.value}, known.born, held.numbers, held.former};
}

NumberMatch judge_against_register(NumberedPatient member, const clinical::Person& seen, const NumberTable& table, bool is_named_by_id) {
  clinical::Person known{{}, member.born.value, {}, identifiers_of(HeldNumbers{member.numbers, member.former}.all()), {}};
  if (!member.name.value.empty()) known.names.push_back(member.name.value);
  clinical::Person stated = seen;
  if (is_named_by_id) known.id = stated.id = member.patient.name.value;
  const clinical::Match match = clinical::compare(known, stated, table.systems());
  if (match == clinical::Match::other_spelling && !has_name_variant(member.name.value, seen.names)) return {NumberVerdict::other_name};
  if (!refuses(match)) return {NumberVerdict::member, std::move(member), match == clinical::Match::other_spelling};
  if (match == clinical::Match::other_birth_date) return {NumberVerdict::other_birth_date};
  return {match == clinical::Match::other_number ? NumberVerdict::other_number : NumberVerdict::other_name};
}

void store_as_joined(WriteSet& step, const Identity& member, HeldNumbers held, Time now) {
  held.cursor = next_number_revision(step, now);
  held.time = now;
  store_numbers(step, member, held);
  review_record_number(step, member, now);
}

void put_number_in_use(HeldNumbers& held, const MedicalRecordNumber& number) {
  std::erase(held.former.items, number);
  if (std::ranges::count(held.numbers.items, number) == 0) held.numbers.items.push_back(number);
}

// An old merge that is repeated retires nothing, and so brings no former number back into use.
HeldNumbers with_merged_numbers(HeldNumbers held, const MedicalRecordNumbers& surviving, const MedicalRecordNumbers& prior) {
  bool retires = false;
  for (const MedicalRecordNumber& one : prior.items) {
    if (std::ranges::count(surviving.items, one) > 0) continue;
    if (std::erase(held.numbers.items, one) > 0) retires = true;
    if (!held.has(one)) held.former.items.push_back(one);
  }
  for (const MedicalRecordNumber& one : surviving.items) {
    if (retires || !held.has(one)) put_number_in_use(held, one);
  }
  return held;
}

// Looks at the next few refused merges, round and round, and forgets those that concern nobody who still has a number.
void sweep_refused_merges(WriteSet& step) {
  constexpr std::size_t at_once = 64;
  const ConsoleCursor first = step.get(next_swept_merge, Byte{0}).value_or(ConsoleCursor{});
  ConsoleCursor next;
  const NumberTable table(step);
  for (const auto& [id, merge] : read_page(step, refused_merges, {}, first, next, at_once)) {
    const auto has_numbers = [&](const Identity& one) { return !table.held_by(present_name(step, one)).all().items.empty(); };
    if (std::ranges::none_of(merge.patients.items, has_numbers) && table.holders_of({{merge.surviving, merge.prior}}).empty())
      step.erase(refused_merges, id);
  }
  if (next.value != first.value) step.put(next_swept_merge, Byte{0}, next);
}

void forget_number_holders(WriteSet& step, const std::vector<Identity>& holders) {
  for (const Identity& one : holders) store_numbers(step, one, {});
  sweep_refused_merges(step);
}

class NumberService {
 public:
  NumberService(WriteSet& step, Time now) : step_(step), table_(step), now_(now) {}

  // `treated` has the people under whose numbers the hospital may have given care so far.
  NumberMatch merge(const MergeNumbers& order, const std::vector<const StatedPerson*>& treated) {
    const MedicalRecordNumbers surviving = declared(order.surviving.numbers), prior = declared(order.prior.numbers);
    if (surviving.items.empty() || prior.items.empty()) return {NumberVerdict::no_known_system};
    std::set<Identity> holders = table_.holders_of(surviving);
    holders.merge(table_.holders_of(prior));
    if (holders.empty()) return {NumberVerdict::not_member};
    NumberMatch match = holders.size() == 1 ? merge_for(*holders.begin(), order, treated) : NumberMatch{NumberVerdict::two_members};
    RefusedMerge row{{}, now_, match.verdict, surviving.items.front(), prior.items.front(), {{holders.begin(), holders.end()}}};
    row.patients.items.resize(std::min(holders.size(), RefusedMerge::most_patients));
    const Bytes32 digest = number_digest(step_, encode(std::pair(surviving, prior)));
    std::copy_n(digest.begin(), row.id.size(), row.id.begin());
    if (is_conflict(match.verdict)) {
      step_.put(refused_merges, row.id, row);
      next_number_revision(step_, now_);
    } else {
      on(DismissMerge{row.id});
    }
    return match;
  }

  [[nodiscard]] JoinedPage on(const ListJoined& ask) const {
    const std::size_t most = std::clamp<std::size_t>(ask.most, 1, JoinedPage::most);
    std::vector<Identity> members = table_.joined_after(ask.cursor, most + 1);
    JoinedPage page{{}, ask.cursor, members.size() <= most};
    if (!page.is_all) members.pop_back();
    for (const Identity& one : members) {
      const HeldNumbers held = table_.held_by(one);
      page.patients.items.push_back({held.cursor, held.time, numbered_patient(step_, one, held)});
      page.cursor = held.cursor;
    }
    return page;
  }

  [[nodiscard]] JoinedPatients on(const FindNumbers& ask) const {
    std::set<Identity> holders = table_.holders_of(ask.numbers);
    if (ask.patient) holders.insert(*ask.patient);
    JoinedPatients found;
    for (const Identity& one : holders) {
      const HeldNumbers held = table_.held_by(one);
      if (!held.all().items.empty() && found.items.size() < JoinedPage::most)
        found.items.push_back({held.cursor, held.time, numbered_patient(step_, one, held)});
    }
    return found;
  }

  NumberChange on(const BindNumber& order) {
    if (!is_in_register(step_, order.patient)) return {NumberOutcome::unregistered};
    const PatientName known = step_.get(names_of_patients, order.patient).value_or(PatientName{});
    if (has_linked(step_, table_, order.patient)) return give(order.patient, order.patient, known, {{order.number}}, std::nullopt);
    const auto code = desk_code_for_patient(step_, order.patient);
    if (!code || code->is_cancelled || code->expires <= now_) return {NumberOutcome::unregistered};
    return give(order.patient, order.patient, known, {{order.number}}, code->expires);
  }

  // A linked patient's number waits under the newcomer, since the present keys may be a thief's.
  NumberChange on(const ReserveNumbers& order) {
    if (order.patient != order.newcomer && !is_in_register(step_, order.patient)) return {NumberOutcome::unregistered};
    const Identity& holder = has_linked(step_, table_, order.patient) ? order.newcomer : order.patient;
    if (has_linked(step_, table_, holder)) return {NumberOutcome::unregistered};
    return give(holder, order.patient, {{order.name.value}, order.born}, order.numbers, order.expires);
  }

  NumberChange on(const UnbindNumber& order) {
    HeldNumbers held = table_.held_by(order.patient);
    const auto is_meant = [&](const MedicalRecordNumber& one) { return !order.number || one == table_.respelt(*order.number); };
    const MedicalRecordNumbers before = held.all();
    for (const MedicalRecordNumber& one : before.items) {
      if (held.has_joined() && is_meant(one)) step_.put(unbound_numbers, number_digest(step_, encode(one.value)), Byte{0});
    }
    if (std::erase_if(held.numbers.items, is_meant) + std::erase_if(held.former.items, is_meant) == 0) return {NumberOutcome::not_bound};
    store_numbers(step_, order.patient, held);
    if (held.all().items.empty()) forget_number_holders(step_, {order.patient});
    review_record_number(step_, order.patient, now_);
    return {NumberOutcome::done, numbered_patient(step_, order.patient, held)};
  }

  [[nodiscard]] RefusedMerges on(const ListRefusedMerges& ask) const {
    RefusedMerges page;
    step_.for_each_from(refused_merges, {}, ask.after.value_or(RefusedMerge::Id{}), [&](const RefusedMerge::Id& id, RefusedMerge merge) {
      if (id != ask.after) page.items.push_back(std::move(merge));
      return page.items.size() < ListRefusedMerges::most;
    });
    for (RefusedMerge& merge : page.items) {
      for (Identity& one : merge.patients.items) one = present_name(step_, one);
    }
    return page;
  }

  bool on(const DismissMerge& order) {
    if (!step_.get(refused_merges, order.id)) return false;
    step_.erase(refused_merges, order.id);
    next_number_revision(step_, now_);
    return true;
  }

  bool on(const ForgetAllNumbers& /*order*/) {
    std::vector<Identity> holders = table_.joined_after(0, holders_forgotten_at_once);
    if (holders.empty()) holders = table_.expired_at(Time(UINT64_MAX), holders_forgotten_at_once);
    forget_number_holders(step_, holders);
    ConsoleCursor more;
    for (const auto& row : read_page(step_, unbound_numbers, {}, {}, more)) step_.erase(unbound_numbers, row.first);
    return holders.empty() && more.value.empty() && !step_.has_under(refused_merges, {});
  }

 private:
  [[nodiscard]] MedicalRecordNumbers declared(const MedicalRecordNumbers& numbers) const {
    return declared_numbers(numbers, table_.systems());
  }

  NumberMatch merge_for(const Identity& holder, const MergeNumbers& order, const std::vector<const StatedPerson*>& treated) {
    const HeldNumbers before = table_.held_by(holder);
    const HeldNumbers merged = with_merged_numbers(before, declared(order.surviving.numbers), declared(order.prior.numbers));
    if (!merged.fits()) return {NumberVerdict::other_number};
    const NumberedPatient member = numbered_patient(step_, before.has_joined() ? holder : invited_as(holder), merged);
    // The prior name is often a placeholder, such as that of an unidentified emergency patient.
    clinical::Person prior = order.prior.person();
    prior.names.clear();
    NumberMatch match = judge_against_register(member, prior, table_, false);
    if (match.member) match = judge_against_register(member, order.surviving.person(), table_, false);
    if (!match.member) return match;
    if (!before.has_joined()) {
      store_numbers(step_, holder, merged);
      return {NumberVerdict::not_member};
    }
    if (encode(merged) != encode(before)) store_as_joined(step_, holder, merged, now_);
    const auto was_unknown = [&](const MedicalRecordNumber& one) { return !before.has(one); };
    const auto lacks_care = [&](const StatedPerson* one) { return std::ranges::any_of(declared(one->numbers).items, was_unknown); };
    if (std::ranges::any_of(treated, lacks_care)) note_care_before_merge(step_, holder, now_);
    return match;
  }

  // Binds numbers to the holder, or reserves them until `expires`. Unused invitations of the same person give way.
  NumberChange give(const Identity& holder, const Identity& patient, const PatientName& known, const MedicalRecordNumbers& numbers,
                    std::optional<Time> expires) {
    const auto is_declared = [&](const MedicalRecordNumber& one) { return !declared({{one}}).items.empty(); };
    if (!std::ranges::all_of(numbers.items, is_declared)) return {NumberOutcome::unknown_system};
    if (known.known_as.value.empty()) return {NumberOutcome::unnamed};
    std::set<Identity> others = table_.holders_of(numbers);
    others.erase(holder);
    others.erase(patient);
    const HeldNumbers before = table_.held_by(holder), patients_own = table_.held_by(patient);
    HeldNumbers held = before;
    for (const MedicalRecordNumber& one : declared(numbers).items) {
      if (holder == patient || !patients_own.has(one)) put_number_in_use(held, one);
    }
    for (const Identity& other : others) {
      const HeldNumbers theirs = table_.held_by(other);
      const Identity owner = invited_as(other);
      const auto their_name = step_.get(names_of_patients, owner);
      const bool is_other_member = theirs.has_joined() || (owner != other && owner != patient);
      if (is_other_member || (their_name && !is_same_person(*their_name, known)))
        return {NumberOutcome::taken, numbered_patient(step_, theirs.has_joined() ? other : owner, theirs)};
    }
    if (!held.fits()) return {NumberOutcome::too_many};
    for (const Identity& other : others) withdraw_invitation(other);
    if (expires) {
      held.time = *expires;
      store_numbers(step_, holder, held);
    } else if (held.numbers != before.numbers) {
      store_as_joined(step_, holder, held, now_);
    }
    return {NumberOutcome::done, numbered_patient(step_, holder, held)};
  }

  // Returns the patient for whom a newcomer's code was made.
  [[nodiscard]] Identity invited_as(const Identity& newcomer) const {
    const auto code = desk_code_of_newcomer(step_, newcomer);
    return code ? code->patient : newcomer;
  }

  void withdraw_invitation(const Identity& invited) {
    store_numbers(step_, invited, {});
    if (step_.has_under(visits, encode(invited))) return;
    cancel_desk_code(step_, invited);
    forget_invited_person(step_, invited);
  }

  WriteSet& step_;
  NumberTable table_;
  Time now_;
};

// Finds a member who has this person's name and birth date, or their number without its leading zeros.
std::optional<Identity> member_resembling(const WriteSet& step, const NumberTable& table, const StatedPerson& person) {
  MedicalRecordNumbers unpadded = person.numbers;
  for (MedicalRecordNumber& one : unpadded.items) {
    std::string& digits = one.value.value;
    digits.erase(0, std::min(digits.find_first_not_of('0'), digits.size() - 1));
  }
  std::set<Identity> found = table.holders_of(unpadded);
  if (ConsoleCursor rest; !person.born.value.empty()) {
    for (const auto& row : read_page(step, patients_by_birth, encode(person.born), {}, rest)) {
      const PatientName known = step.get(names_of_patients, row.first.second).value_or(PatientName{});
      const auto is_same = [&](const auto& stated) { return clinical::is_same_name(known.known_as.value, stated.value); };
      if (known.born == person.born && std::ranges::any_of(person.names.items, is_same)) found.insert(row.first.second);
    }
  }
  const auto member = std::ranges::find_if(found, [&](const Identity& one) { return table.held_by(one).has_joined(); });
  return member == found.end() ? std::nullopt : std::optional(*member);
}

NumberService number_service(const RequestContext& context) {
  prepare_number_table(context.step, context.rng);
  if (!NumberTable(context.step).expired_at(context.now, 1).empty()) forget_expired_numbers(context.step, context.now);
  return {context.step, context.now};
}

}  // namespace

NumberMatch match_person(const WriteSet& step, const clinical::Person& seen) {
  const NumberTable table(step);
  const StatedPerson stated = StatedPerson::of(seen);
  std::set<Identity> members = table.holders_of(stated.numbers);
  std::erase_if(members, [&](const Identity& one) { return !table.held_by(one).has_joined(); });
  bool is_named_by_id = false;
  for (const Identity& named : identities_named_by(seen)) {
    // The entry stays with replaced keys until the new ones have linked here.
    for (const Identity& one : {present_name(step, named), named}) {
      if (!has_linked(step, table, one)) continue;
      members.insert(one);
      is_named_by_id = true;
      break;
    }
  }
  if (members.size() > 1) return {NumberVerdict::two_members};
  if (members.empty())
    return {declared_numbers(stated.numbers, table.systems()).items.empty() ? NumberVerdict::no_known_system : NumberVerdict::not_member};
  const Identity& member = *members.begin();
  NumberMatch match = judge_against_register(numbered_patient(step, member, table.held_by(member)), stated.person(), table, is_named_by_id);
  if (match.member && patient_standing(step, match.member->patient).has_left()) match.verdict = NumberVerdict::left;
  return match;
}

NumberChange bind_number(WriteSet& step, const Identity& patient, const MedicalRecordNumber& number, Time now) {
  return NumberService(step, now).on(BindNumber{patient, number});
}

NumberChange reserve_numbers(WriteSet& step, const ReserveNumbers& order, Time now) { return NumberService(step, now).on(order); }

NumberChange unbind_number(WriteSet& step, const UnbindNumber& order, Time now) { return NumberService(step, now).on(order); }

bool was_unbound(const WriteSet& step, const MedicalRecordNumber& number) {
  return step.get(unbound_numbers, number_digest(step, encode(number.value))).has_value();
}

void pass_numbers_on(WriteSet& step, const Identity& before, const Identity& successor, Time now) {
  const NumberTable table(step);
  const HeldNumbers passed = table.held_by(before);
  if (before == successor || passed.all().items.empty()) return;
  HeldNumbers held = table.held_by(successor);
  for (const MedicalRecordNumber& one : passed.numbers.items) put_number_in_use(held, one);
  for (const MedicalRecordNumber& one : passed.former.items) {
    if (!held.has(one)) held.former.items.push_back(one);
  }
  // New keys must never fail, so the surplus of two full entries goes, former numbers first.
  while (!held.fits()) (held.former.items.empty() ? held.numbers : held.former).items.pop_back();
  store_numbers(step, before, {});
  if (passed.has_joined() || has_linked(step, table, successor)) return store_as_joined(step, successor, std::move(held), now);
  held.time = std::max(held.time, passed.time);
  store_numbers(step, successor, held);
}

void announce_return(WriteSet& step, const Identity& patient, Time now) {
  HeldNumbers held = NumberTable(step).held_by(patient);
  if (held.has_joined()) store_as_joined(step, patient, std::move(held), now);
}

void bind_reserved_numbers(WriteSet& step, const Identity& patient, Time now) {
  HeldNumbers held = NumberTable(step).held_by(patient);
  if (!held.has_joined() && !held.all().items.empty()) store_as_joined(step, patient, std::move(held), now);
}

void prolong_reserved_numbers(WriteSet& step, const Identity& invited, Time expires) {
  HeldNumbers held = NumberTable(step).held_by(invited);
  if (held.has_joined() || held.time >= expires) return;
  held.time = expires;
  store_numbers(step, invited, held);
}

void forget_expired_numbers(WriteSet& step, Time now) {
  forget_number_holders(step, NumberTable(step).expired_at(now, holders_forgotten_at_once));
}

Checked<Done> handle(const RequestContext& context, const NameSystems& request) {
  context.step.put(identifier_systems, Byte{0}, request.systems);
  // The node's rounds reach the patients beyond the first page.
  review_record_numbers(context.step, {}, context.now, context.now);
  return Done{};
}

Checked<Register> handle(const RequestContext& context, const AskRegister& request) {
  const WriteSet& step = context.step;
  Register known{step.get(identifier_systems, Byte{0}).value_or(IdentifierSystems{}), {}};
  if (!request.patient) return known;
  if (context.caller.role == Role::doctor && step.get(replaced_patients, *request.patient)) return reject(Reject::patient_moved);
  if (const auto entry = step.get(names_of_patients, *request.patient)) {
    known.born = entry->born;
    known.name.value = entry->known_as.value;
  }
  known.numbers = NumberTable(step).held_by(*request.patient).all();
  return known;
}

Checked<NumberMatches> handle(const RequestContext& context, const MatchPeople& request) {
  // Every message of a feed asks for matches. These ignore reserved numbers, so expired ones need not be forgotten first.
  prepare_number_table(context.step, context.rng);
  NumberMatches matches;
  matches.items.reserve(request.people.items.size());
  for (const StatedPerson& one : request.people.items) matches.items.push_back(match_person(context.step, one.person()));
  return matches;
}

Checked<UnmatchedPeople> handle(const RequestContext& context, const CheckUnmatched& request) {
  const NumberTable table(context.step);
  UnmatchedPeople all;
  for (const auto& [person, earlier] : request.people.items) {
    Unmatched one = earlier;
    if (std::vector<Bytes32> digests = table.digests_of(person.numbers); !digests.empty()) {
      one = {{std::move(digests)}, member_resembling(context.step, table, person)};
    } else if (auto joined = table.member_by_digest(one.numbers.items)) {
      one.likely_member = std::move(joined);
    }
    if (one.likely_member) one.likely_member = present_name(context.step, *one.likely_member);
    all.items.push_back(std::move(one));
  }
  return all;
}

Checked<NumberMatch> handle(const RequestContext& context, const MergeNumbers& request) {
  return number_service(context).merge(request, {&request.prior, &request.surviving});
}
Checked<NumberMatch> handle(const RequestContext& context, const ChangeNumber& request) {
  return number_service(context).merge(request.numbers, {&request.numbers.prior});
}
Checked<JoinedPage> handle(const RequestContext& context, const ListJoined& request) { return number_service(context).on(request); }
Checked<JoinedPatients> handle(const RequestContext& context, const FindNumbers& request) { return number_service(context).on(request); }
Checked<NumberChange> handle(const RequestContext& context, const BindNumber& request) { return number_service(context).on(request); }
Checked<NumberChange> handle(const RequestContext& context, const ReserveNumbers& request) { return number_service(context).on(request); }
Checked<NumberChange> handle(const RequestContext& context, const UnbindNumber& request) { return number_service(context).on(request); }
Checked<RefusedMerges> handle(const RequestContext& context, const ListRefusedMerges& request) {
  return number_service(context).on(request);
}
Checked<bool> handle(const RequestContext& context, const DismissMerge& request) { return number_service(context).on(request); }
Checked<bool> handle(const RequestContext& context, const ForgetAllNumbers& request) { return number_service(context).on(request); }

}  // namespace caduceus::roles
