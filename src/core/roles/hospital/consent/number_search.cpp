// Answers a doctor who searches for a patient by medical record number (docs/protocol.md §4, "Medical record numbers").
// An answer reveals who has joined, so every search is logged, and answers about patients outside the care team are limited.
#include "core/roles/hospital/audit/staff_log.h"
#include "core/roles/hospital/consent/team_grants.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

constexpr std::size_t most_disclosed_numbers = 60;     // to one doctor
constexpr std::uint64_t disclosure_window = 3'600'000;  // ms

using SearchDigest = ByteArray<8>;
using DisclosedNumbers = List<std::pair<SearchDigest, Time>, most_disclosed_numbers>;
constexpr Table<Identity, DisclosedNumbers> disclosed_numbers{hospital_table::disclosed_numbers};  // by doctor

// Leaves only numbers of declared systems, so that no id finds anybody. A number without a system counts where a member has it.
StatedPerson searched_person(const NumberTable& table, const SearchByNumber& search) {
  StatedPerson person{search.person.names, search.person.born, declared_numbers(search.person.numbers, table.systems()), {}};
  if (!search.is_any_system || search.person.numbers.items.empty()) return person;
  MedicalRecordNumbers tried, held;
  for (const std::string& system : table.systems()) {
    const MedicalRecordNumber number{{clinical::spellings_of(system).front()}, search.person.numbers.items.front().value};
    const auto has_joined = [&](const Identity& one) { return table.held_by(one).has_joined(); };
    (std::ranges::any_of(table.holders_of({{number}}), has_joined) ? held : tried).items.push_back(number);
  }
  person.numbers = held.items.empty() ? tried : held;
  return person;
}

// Stands for the numbers in the log, which must not name somebody who has not joined.
SearchDigest search_digest(const WriteSet& step, const MedicalRecordNumbers& numbers) {
  const Bytes32 whole = number_digest(step, encode(numbers));
  SearchDigest digest{};
  std::copy_n(whole.begin(), digest.size(), digest.begin());
  return digest;
}

// Returns false if the doctor has reached the limit. Numbers of non-members are then refused too, or the refusal would reveal a member.
bool count_disclosure(const RequestContext& context, const SearchDigest& digest, NumberVerdict verdict) {
  DisclosedNumbers recent = context.step.get(disclosed_numbers, context.caller).value_or(DisclosedNumbers{});
  std::erase_if(recent.items, [&](const auto& one) { return distance(one.second, context.now) >= disclosure_window; });
  if (std::ranges::any_of(recent.items, [&](const auto& one) { return one.first == digest; })) return true;
  if (recent.items.size() == most_disclosed_numbers) return false;
  if (verdict == NumberVerdict::not_member || verdict == NumberVerdict::no_known_system) return true;
  recent.items.emplace_back(digest, context.now);
  context.step.put(disclosed_numbers, context.caller, recent);
  return true;
}

std::string search_outcome(const std::optional<NumberMatch>& match) {
  if (!match) return "limit";
  if (match->member) return "found";
  return is_conflict(match->verdict) ? "conflict" : "nobody";
}

}  // namespace

Checked<NumberSearchResult> handle(const RequestContext& context, const SearchByNumber& request) {
  WriteSet& step = context.step;
  prepare_number_table(step, context.rng);
  const StatedPerson person = searched_person(NumberTable(step), request);
  const SearchDigest digest = search_digest(step, person.numbers);
  std::optional<NumberMatch> match = match_person(step, person.person());
  const bool is_in_care = match->member && !team_grants_of(step, match->member->patient, context.now).items.empty();
  if (!is_in_care && !count_disclosure(context, digest, match->verdict)) match.reset();

  StaffEvent event{.time = context.now,
                   .id = decode<std::uint64_t>(context.rng.bytes<8>()).value(),
                   .actor = {.account = {context.caller.name.value}, .role = StaffRole::doctor, .channel = StaffChannel::portal},
                   .kind = StaffKind::view,
                   .action = {"find-by-number"},
                   .outcome = match ? StaffOutcome::done : StaffOutcome::refused,
                   .details = {"result=" + search_outcome(match) + " number-hash=" + to_hex(digest)}};
  if (match && match->member) event.patients.items.push_back(match->member->patient);
  log_staff_event(step, std::move(event));
  return NumberSearchResult{std::move(match)};
}

Checked<TeamHolders> handle(const RequestContext& context, const AskTeamHolders& request) {
  TeamHolders found;
  for (const Identity& one : NumberTable(context.step).holders_in_any_system(request.number.value)) {
    if (!team_grants_of(context.step, one, context.now).items.empty()) found.items.push_back(one);
  }
  return found;
}

}  // namespace caduceus::roles
