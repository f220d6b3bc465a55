// caduceus patient accesses: who read what, as hospitals and SUP say (docs/protocol.md §7).
#include <nlohmann/json.hpp>
#include <set>

#include "client/patient/access_words.h"
#include "client/patient/patient_operations.h"
#include "client/patient/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/roles/patient/patient_slot_upkeep.h"

namespace caduceus {
namespace {

using namespace roles;
namespace pat = roles::patient;
using nlohmann::json;

constexpr std::size_t shown_digits = 8;  // of a request's hash: enough for caduceus patient dispute

struct AccessesInput : ListInput {
  std::optional<std::uint64_t> newest;

  void declare(const Command& command) {
    ListInput::declare(command);
    command.add_option("--newest", newest, "at most so many, the newest first").positive();
  }
};

// Lists whoever may have given something of hers out: hospitals that she visited, and those that hold her keyslot. Any
// member may have helped to open a slot of version 3, since a doctor can bring it.
std::set<Identity> keepers(Wallet& wallet) {
  const WriteSet step = wallet.step();
  const auto visited = pat::visited(step);
  std::set<Identity> all(visited.begin(), visited.end());
  const auto vault = pat::vault_of(step);
  if (!vault) return all;
  if (!vault->slot.keyslot) wallet.chains().look_for_epochs();
  const std::vector<Identity> holders = vault->slot.keyslot ? vault->holders.items : wallet.chains().hospitals();
  all.insert(holders.begin(), holders.end());
  return all;
}

// Reads her chain of a hospital's access log, on from where she has it.
Result<void> read_log(Wallet& wallet, const Identity& hospital) {
  TRY(const Party party, wallet.party(hospital));
  const bool is_only_holder = pat::has_matching_slot(wallet.step()) && !pat::visit_at(wallet.step(), hospital);
  for (std::uint64_t after = pat::ask_log_after(wallet.step(), hospital);;) {
    RecordRequest request = is_only_holder ? RecordRequest(about_slot(AskOpenings{after})) : AskAccesses{after};
    TRY(const Accesses page, wallet.hospitals().ask<Accesses>(hospital, std::move(request)));
    WriteSet step = wallet.step();
    for (const SignedLogEntry& entry : page.entries.items) {
      const auto taken = pat::take_entry(step, wallet.self(), party.key, entry);
      if (!taken) return wallet.refused(Phrase::log_refused, taken.error());
    }
    TRY_VOID(wallet.commit(step));
    if (page.is_all) return {};
    const std::uint64_t read = page.entries.items.empty() ? after : page.entries.items.back().entry.of_patient;
    if (read <= after) return wallet.refused(Phrase::log_refused, Reject::access_log);
    after = read;
  }
}

std::string kind_of(const pat::Access& access) {
  if (!access.emergency) return "consented";
  return *access.emergency == EmergencyKind::open ? "opened" : "read";
}

json to_json(const WriteSet& step, const pat::Access& access, const Asker& asker, const std::string& sentence) {
  std::vector<std::string> records;
  for (const pat::RecordName& name : access.records) records.push_back(to_string(name));
  json shown{{"time", access.time.value()},
             {"sentence", sentence},
             {"doctor", short_name(access.doctor)},
             {"doctor_of", short_name(asker.employer)},
             {"signed", asker.is_signed},
             {"hospital", short_name(access.hospital)},
             {"kind", kind_of(access)},
             {"records", records},
             {"titles", titles_of(step, access)},
             {"reason", access.reason},
             {"purpose", access.purpose},
             {"on_sup", access.is_on_sup},
             {"in_log", access.is_in_log},
             {"disputed", access.is_disputed},
             {"concern", name_of(access.concern)}};
  if (access.grant) shown["grant"] = to_hex(*access.grant);
  if (access.htxu) shown["htxu"] = to_hex(*access.htxu);
  return shown;
}

json disputes_json(const WriteSet& step) {
  json all = json::array();
  for (const pat::HeldDispute& dispute : pat::disputes_of(step)) {
    all.push_back({{"dispute", to_hex(dispute.hash())},
                   {"htxu", to_hex(dispute.transaction.terms.htxu)},
                   {"hospital", short_name(dispute.hospital)},
                   {"words", dispute.words.value},
                   {"reply", dispute.reply ? json(dispute.reply->value) : json()},
                   {"answered", dispute.is_answered}});
  }
  return all;
}

// Asks every hospital that may have given something out, and SUP. Returns what could not be asked.
std::vector<std::string> ask_everybody(Wallet& wallet) {
  std::vector<std::string> troubles;
  for (const Identity& hospital : keepers(wallet)) {
    if (const auto read = read_log(wallet, hospital); !read) troubles.push_back(short_name(hospital) + ": " + wallet.say(read.error()));
  }
  if (const auto looked = hold_accesses_against_sup(wallet); !looked) troubles.push_back("SUP: " + wallet.say(looked.error()));
  return troubles;
}

Result<Report> accesses(Wallet& wallet, const AccessesInput& input) {
  std::vector<std::string> troubles;
  if (!input.is_offline) troubles = ask_everybody(wallet);
  const bool is_complete = !input.is_offline && troubles.empty();

  const WriteSet step = wallet.step();
  const Askers askers(step);
  std::vector<pat::Access> shown = pat::accesses_of(step);
  if (input.newest) {
    std::ranges::reverse(shown);
    shown.resize(std::min<std::size_t>(shown.size(), *input.newest));
  }
  json all = json::array();
  std::vector<Shown> lines;
  for (const pat::Access& access : shown) {
    const Asker asker = askers.of(access);
    std::string sentence = access_in_words(wallet.language(), step, access, asker);
    all.push_back(to_json(step, access, asker, sentence));
    if (access.htxu) sentence += " [" + to_hex(*access.htxu).substr(0, shown_digits) + "]";
    lines.push_back({"", to_text(access.time), std::move(sentence)});
  }
  for (const pat::HeldDispute& dispute : pat::disputes_of(step)) {
    if (!dispute.reply) continue;
    const std::string request = to_hex(dispute.transaction.terms.htxu).substr(0, shown_digits);
    lines.push_back({"", request, wallet.say(Phrase::answered, {one_line(dispute.reply->value)})});
  }

  Report report{{"accesses", "", std::move(all)}, {"disputes", "", disputes_json(step)}, {"complete", "", is_complete}};
  for (Shown& line : lines) report.add(std::move(line));
  if (input.is_offline) {
    add_freshness(wallet, look_first(wallet, true), report);
  } else {
    report.add({"", wallet.say(Phrase::complete), wallet.say(is_complete ? Phrase::yes : Phrase::no)});
  }
  report.troubles = std::move(troubles);
  return report;
}

}  // namespace

void add_accesses(std::vector<Operation<Wallet>>& table) {
  table.push_back(
      operation("accesses", "who read what, when and why: hospitals' logs, held against SUP", "patient accesses --dir pat-a", accesses));
}

}  // namespace caduceus
