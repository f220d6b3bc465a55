#include "client/patient/session/own_entry.h"

#include "core/base/shown_text.h"
#include "core/roles/patient/records/late_records.h"
#include "core/roles/patient/session/patient_tables.h"

namespace caduceus {
namespace {

struct HeldEntry {
  std::optional<roles::PatientName> name;
  Time asked;
  Time shown;  // when the statement was decided that the wallet held after that
  bool was_answered = false;

  static auto fields(auto& self, auto visit) { return visit(self.name, self.asked, self.shown, self.was_answered); }
};

constexpr roles::Table<Identity, HeldEntry> held_entries{roles::patient_table::held_entries};  // by hospital
constexpr roles::Table<Byte, roles::SignedRepresentation> held_statement{roles::patient_table::held_statement};  // one, under 0
// Has the latest statement that each hospital has signed, even if a restore has taken it from that hospital.
constexpr roles::Table<Identity, roles::SignedRepresentation> hospital_statements{roles::patient_table::hospital_statements};

Time decided_in(const std::optional<roles::SignedRepresentation>& statement) {
  return statement ? statement->representation.decided : Time(0);
}

Result<roles::OwnEntry> verified_entry(Wallet& wallet, const Identity& hospital, const roles::AskOwnEntry& ask) {
  TRY(roles::OwnEntry entry, wallet.hospitals().ask(hospital, ask));
  if (!entry.statement) return entry;
  TRY(const roles::Party signer, wallet.party(hospital));
  const auto verified = roles::verify(wallet.self().ppub, signer.key, wallet.self().identity(), *entry.statement, wall_clock());
  if (!verified) return tl::unexpected(Failure::of(verified.error()));
  return entry;
}

Result<roles::OwnEntry> entry_after_statements(Wallet& wallet, const Identity& hospital) {
  std::vector<roles::SignedRepresentation> statements;
  wallet.step().for_each_under(hospital_statements, {},
                               [&](const Identity& /*signer*/, roles::SignedRepresentation one) { statements.push_back(std::move(one)); });
  TRY(roles::OwnEntry entry, verified_entry(wallet, hospital, {}));
  for (const roles::SignedRepresentation& one : statements) {
    if (one.representation.decided <= decided_in(entry.statement)) continue;
    // A refusal of one hospital's statement must not keep the others from being shown.
    if (auto later = verified_entry(wallet, hospital, {one})) entry = *std::move(later);
  }
  return entry;
}

void keep_statement(roles::WriteSet& step, const Identity& hospital, const Identity& mailbox_host, const roles::OwnEntry& entry) {
  auto kept = step.get(hospital_statements, hospital);
  if (entry.statement && decided_in(entry.statement) > decided_in(kept)) {
    kept = entry.statement;
    step.put(hospital_statements, hospital, *kept);
  }
  const Time own = own_representation(step).decided;
  const bool is_newest_without_host = decided_in(kept) > own && !roles::patient::visit_at(step, mailbox_host);
  if (decided_in(kept) == own || (hospital != mailbox_host && !is_newest_without_host)) return;
  if (!kept) return step.erase(held_statement, Byte{0});
  step.put(held_statement, Byte{0}, *kept);
}

bool is_entry_due(const roles::WriteSet& step, const Identity& hospital) {
  constexpr std::uint64_t minute = 60'000;
  const HeldEntry held = step.get(held_entries, hospital).value_or(HeldEntry{});
  return held.shown != own_representation(step).decided || distance(held.asked, wall_clock()) >= (held.was_answered ? 10 * minute : minute);
}

}  // namespace

Result<void> fetch_own_entry(Wallet& wallet, const Identity& hospital) {
  TRY(const roles::Card card, wallet.card());
  const auto entry = entry_after_statements(wallet, hospital);
  roles::WriteSet step = wallet.step();
  if (entry) keep_statement(step, hospital, card.relay, *entry);
  const auto known_as = entry ? entry->name : step.get(held_entries, hospital).value_or(HeldEntry{}).name;
  step.put(held_entries, hospital, HeldEntry{known_as, wall_clock(), own_representation(step).decided, entry.has_value()});
  TRY_VOID(wallet.commit(step));
  return entry ? Result<void>() : tl::unexpected(entry.error());
}

void refresh_own_entries(Wallet& wallet, bool is_forced, const Result<void>& mail) {
  const bool knows_end = own_representation(wallet.step()).has_ended(wall_clock());
  const bool is_news = !mail && mail.error().has_cause(Reject::representation_ended) && !knows_end;
  const std::vector<Identity> hospitals = roles::patient::visited(wallet.step());
  // The second pass shows the first hospitals what a later one has said.
  for (const bool asks_all : {is_forced || is_news, false}) {
    for (const Identity& hospital : hospitals) {
      // The comparison of records has just reported a hospital that is down, which is not waited for twice. After the end nothing is
      // compared, and the other hospitals still have to hear of it.
      if (!is_news && !knows_end && !wallet.hospitals().is_reached(hospital)) continue;
      if (asks_all || is_entry_due(wallet.step(), hospital)) static_cast<void>(fetch_own_entry(wallet, hospital));
    }
  }
}

std::vector<roles::PatientName> registered_names(const roles::WriteSet& step) {
  std::vector<roles::PatientName> names;
  for (const bool has_date : {true, false}) {
    step.for_each_under(held_entries, {}, [&](const Identity& /*hospital*/, const HeldEntry& entry) {
      if (entry.name && entry.name->born.value.empty() != has_date) names.push_back(*entry.name);
    });
  }
  return names;
}

roles::Representation own_representation(const roles::WriteSet& step) {
  const auto statement = step.get(held_statement, Byte{0});
  return statement ? statement->representation : roles::Representation{};
}

roles::Representation representation_at(const roles::WriteSet& step, const Identity& hospital) {
  const roles::Representation own = own_representation(step);
  const auto stated = step.get(hospital_statements, hospital);
  return stated && !own.has_ended(wall_clock()) ? stated->representation : own;
}

bool has_statements(const roles::WriteSet& step) { return step.has_under(hospital_statements, {}); }

bool ask_if_representation_ended(Wallet& wallet) {
  for (const Identity& hospital : roles::patient::visited(wallet.step())) {
    const roles::Representation known = own_representation(wallet.step());
    if (known.holders.items.empty() || known.has_ended(wall_clock())) break;
    static_cast<void>(fetch_own_entry(wallet, hospital));
  }
  return own_representation(wallet.step()).has_ended(wall_clock());
}

bool may_be_parents_wallet(const roles::WriteSet& step) {
  return own_representation(step).ends_at_majority || std::ranges::any_of(registered_names(step), [](const roles::PatientName& one) {
           return wall_clock() < roles::day_of_majority(one.born.value, 18).value_or(Time(0));
         });
}

OwnEntryOutput say_own_entry(const Wallet& wallet, Report& report) {
  OwnEntryOutput output{{}, {}, representative_output(own_representation(wallet.step()), wall_clock())};
  if (const auto names = registered_names(wallet.step()); !names.empty()) {
    output.name = one_line(names.front().known_as.value);
    output.born = one_line(names.front().born.value);
    report.say(wallet.say("registered name"_t), output.name);
  }
  if (output.representative) report.say(in_words(wallet.language(), *output.representative));
  const roles::WriteSet step = wallet.step();
  for (const Identity& hospital : roles::patient::visited(step)) {
    if (output.representative || !step.get(roles::patient::hold_news, hospital).value_or(roles::HoldNews{}).is_unconfirmed) continue;
    if (!output.unconfirmed_at) output.unconfirmed_at.emplace();
    output.unconfirmed_at->push_back(short_name(hospital));
    report.say(wallet.say(
        "Show your ID at the front desk of {0}, and use its code. That confirms this account as yours, and brings any confidential records. If anybody else has had these keys, replace them first."_t,
        {wallet.display_name(hospital)}));
  }
  return output;
}

}  // namespace caduceus
