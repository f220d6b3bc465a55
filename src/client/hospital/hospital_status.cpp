// caduceus hospital status, audit: what a hospital's node keeps, where it is on both chains, what needs attention, and
// whether its access log holds.
#include <nlohmann/json.hpp>

#include "client/hospital/contradictions.h"
#include "client/hospital/desk_operations.h"
#include "client/hospital/hospital_audit.h"
#include "client/hospital/pages_certificate.h"
#include "client/hospital/record_search.h"
#include "client/hospital/seat_changes.h"
#include "client/hospital/warnings.h"
#include "host/runtime/wall_clock.h"

namespace caduceus {
namespace {

// Finds the licence in force that ends first.
std::optional<Licence> next_to_end(const KeptLicences& kept, Time now) {
  std::optional<Licence> next;
  for (const auto& [doctor, licences] : kept.doctors) {
    for (const auto& [device, one] : licences) {
      if (one.licence.expires > now && (!next || one.licence.expires < next->expires)) next = one.licence;
    }
  }
  return next;
}

// Asks the hospital's own node of SUP for proofs that a hospital contradicted itself. A node that has committed nothing
// yet has none.
Result<std::vector<Contradiction>> contradictions_by(const Desk& desk, Height newest) {
  if (newest == Height(0)) return std::vector<Contradiction>();
  const std::string& name = desk.self().name.value;
  TRY(SupClient sup, SupClient::make(desk.genesis(), desk.member().credentials(), {name + "=" + desk.network().hospitals.at(name).sup},
                                     desk.folder().path()));
  return find_contradictions(
      CommitteeChain(sup.committees()), [&](std::span<const sup::AskProof> questions) { return sup.prove(questions, Height(0)); },
      desk.language());
}

// Adds who contradicted himself. In JSON it is null when that is unknown: the other figures are of use nevertheless.
void add_contradictions(const Desk& desk, const Result<std::vector<Contradiction>>& found, Report& report) {
  if (!found) {
    report.add({"contradictions", "", nullptr});
    report.troubles.push_back(desk.say(Phrase::contradictions_unknown, {desk.say(found.error())}));
    return;
  }
  nlohmann::json list = nlohmann::json::array();
  for (const Contradiction& one : *found) {
    list.push_back({{"hospital", one.hospital}, {"view", one.view.value()}});
    report.say(desk.say(Phrase::has_contradicted, {one.hospital, std::to_string(one.view.value())}));
  }
  report.add({"contradictions", "", std::move(list)});
}

// Adds a time for which a restored hospital waits. People do not read that it waits for nothing.
void add_wait(const Desk& desk, const std::string& key, Phrase label, Time until, Report& report) {
  report.add({key, until == Time{} ? "" : desk.say(label), until});
}

Result<Report> status(Desk& desk, const NoInput& /*input*/) {
  TRY(const auto node, desk.ask<roles::RecordStatus>(roles::AskRecordStatus{}));
  TRY(const HospitalConfig config, desk.folder().config(desk.language()));
  const auto label = [&](Phrase phrase) { return desk.say(phrase); };
  HospitalState state{wall_clock(), node, kept_licences(desk.folder().licences(), desk.self()), BackupDisks(desk.folder().path()).last()};
  std::error_code unknown;
  if (const auto space = std::filesystem::space(desk.folder().path(), unknown); !unknown) state.free_bytes = space.available;
  std::vector<std::string> warnings = warnings_of(state, desk.language());
  if (std::filesystem::exists(desk.folder().restored(), unknown)) {
    warnings.insert(warnings.begin(), desk.say(Phrase::warn_not_started, {desk.network().hospitals.at(desk.self().name.value).records}));
  }
  TRY(const CommitteeChain committees, desk.committees());
  if (auto one = seat_warning(desk, committees)) warnings.insert(warnings.begin(), *std::move(one));
  if (auto one = certificate_warning(desk.folder().path(), desk.language())) warnings.push_back(*std::move(one));

  Report report{{"identity", label(Phrase::hospital), to_string(desk.self())},
                {"patients", label(Phrase::patients_here), node.patients},
                {"records", label(Phrase::records_here), node.records},
                {"bytes", label(Phrase::bytes_of_these), node.bytes},
                {"unpublished", label(Phrase::not_final_yet), node.unpublished},
                {"letters", label(Phrase::letters_that_wait), node.letters},
                {"log", label(Phrase::entries_of_log), node.log.number},
                {"sup", label(Phrase::newest_sblock), node.sup.value()},
                {"sup_time", label(Phrase::its_time), node.sup_time},
                {"med", label(Phrase::newest_mblock), node.med.value()},
                {"med_final", label(Phrase::newest_final_mblock), node.med_final.value()}};
  add_wait(desk, "publishes_again", Phrase::publishes_again, node.publishes_again, report);
  add_wait(desk, "votes_again", Phrase::votes_again, node.votes_again, report);
  report.add({"another_votes", "", node.is_another_seen});
  report.add({"blobs", label(Phrase::bytes_are_in), to_string(config.blobs, desk.folder().blobs())});
  const std::optional<Time> made = state.backup ? state.backup->made : std::nullopt;
  report.add({"last_backup", made ? label(Phrase::newest_backup) : "", made});
  if (const auto licence = next_to_end(state.licences, state.now)) {
    report.add({"next_licence", "", to_string(licence->doctor)});
    report.add({"", label(Phrase::next_licence), plain_name(licence->doctor)});
    report.add({"next_licence_expires", label(Phrase::next_licence_ends), licence->expires});
  }
  report.add({"warnings", "", warnings});
  for (const std::string& one : warnings) report.say("! " + one);
  add_contradictions(desk, contradictions_by(desk, node.sup), report);
  return report;
}

Result<Report> audit(Desk& desk, const NoInput& /*input*/) {
  TRY(const auto entries, whole_log(desk, 0));
  TRY(const Audited audited, audit_log(desk, entries));
  return Report{{"ok", "", true},
                {"", "", desk.say(Phrase::log_is_well)},
                {"entries", desk.say(Phrase::entries_of_log), entries.size()},
                {"consented", desk.say(Phrase::given_with_consent), audited.consented},
                {"emergencies", desk.say(Phrase::given_in_emergency), audited.emergencies}};
}

}  // namespace

void add_hospital_status(std::vector<Operation<Desk>>& table) {
  table.push_back(
      operation("status", "what its node keeps, where it is on both chains, and what needs attention", "hospital status --dir h1", status));
  table.push_back(operation("audit", "check its access log, against SUP too", "hospital audit --dir h1", audit));
}

}  // namespace caduceus
