#include "app/command_names.h"

#include <algorithm>
#include <array>
#include <sstream>

namespace caduceus {
namespace {

struct TaskRow {
  std::string_view parent;
  Wording heading;
  std::string_view commands;
};

constexpr Wording for_web_apps = "For the web apps"_t;

constexpr auto task_rows = std::to_array<TaskRow>({
    {"", "Getting started"_t, "try"},
    {"", "Patients and doctors"_t, "patient doctor emr verify"},
    {"", "Hospitals and the consortium"_t, "hospital consortium pkg enrol register"},
    {"", "Chains and nodes"_t, "sup med miner light chain"},
    {"", "Reference and tools"_t, "verify-wallet manual completion api"},
    {"patient", "Getting started"_t, "start serve visit use-code check-code status sync directory privacy-notice init"},
    {"patient", "Reading records"_t, "records summary results show read receipt export health-link"},
    {"patient", "Corrections and your own documents"_t, "error document"},
    {"patient", "heading\4Consent"_t, "requests proposal grant deny grants shared extend take-back offers decline-offer revoke"},
    {"patient", "Access history"_t, "accesses staff-activity object dispute lift-bar"},
    {"patient", "Notifications"_t, "notifications notify"},
    {"patient", "Emergency access"_t, "emergency biometrics publish exclude include exclusions name"},
    {"patient", "Backup and recovery"_t, "devices recovery recover backup restore change-passphrase replace-keys"},
    {"patient", "Leaving"_t, "leave close-account"},
    {"doctor", "Getting started"_t, "start serve status sync directory init"},
    {"doctor", "Patients and consent"_t, "patients find meet ask grants fetch"},
    {"doctor", "Reading records"_t, "chart results timeline show refresh"},
    {"doctor", "Writing records"_t, "note allergy prescribe stop resolve check write written correct withdraw held release"},
    {"doctor", "Emergency access"_t, "emergency pin linked"},
    {"doctor", "Connecting other systems"_t, "token"},
    {"doctor", "Backup and recovery"_t, "backup restore change-passphrase"},
    {"hospital", "Running the node"_t, "found init serve status profile privacy-notice publish-privacy-notice identifiers accept-clock"},
    {"hospital", "Front desk"_t, "invite invitations cancel-invitation patients namesakes name-patient represent finger readmit directory"},
    {"hospital", "Approvals"_t, "orders approve cancel-order"},
    {"hospital", "Patients without a smartphone"_t, "enrol-on-paper paper-card paper-done paper-patients"},
    {"hospital", "Leaving and death"_t, "record-death remove-patient"},
    {"hospital", "Medical record numbers"_t, "numbers bind-number unbind-number refused-merges dismiss-merge missing-care settle-care"},
    {"hospital", "Doctors and staff"_t, "doctors hire renew name-doctor revoke reinstate reset-pin clerk lost-key"},
    {"hospital", "Records and error reports"_t, "records held import erase error-reports answer-report"},
    {"hospital", "Logs and reviews"_t, "log staff-log audit emergencies review disputes answer"},
    {"hospital", "Connecting other systems"_t, "token feeds watch-feed follow"},
    {"hospital", "Backup and recovery"_t, "backup backup-key restore report-loss reject-erasures restore-shares resume recover-records"},
    {"hospital", "Consortium membership"_t, "members join apply admit hand-over expel rotate rules shares take-over close"},
    {"patient", for_web_apps, "seen"},
    {"patient error", for_web_apps, "seen"},
    {"patient document", for_web_apps, "pick"},
    {"doctor", for_web_apps, "draft finger seen"},
    {"hospital", for_web_apps, "logged-doctors"},
    {"hospital finger", for_web_apps, "touch"},
    {"sup", "Running the node"_t, "init serve"},
    {"sup", "Queries and transactions"_t, "status block proof submit"},
    {"med", "Running the node"_t, "init serve mine"},
    {"med", "Queries and transactions"_t, "status block proof tx"},
});

struct AliasRow {
  std::string_view released, standard;
};

// A command is named by its path. An option has its alias in every command that takes it.
constexpr auto alias_rows = std::to_array<AliasRow>({
    {"pkg", "authority"},
    {"patient visit", "link"},
    {"doctor ask", "request"},
    {"doctor meet", "add-patient"},
    {"doctor emergency open", "unlock"},
    {"doctor emergency cases", "accesses"},
    {"doctor token make", "create"},
    {"hospital token make", "create"},
    {"hospital log", "audit-log"},
    {"hospital revoke", "dismiss"},
    {"--case", "--access"},
    {"--door", "--gateway"},
    {"--door-certificate", "--gateway-certificate"},
    {"--door-key", "--gateway-key"},
    {"--door-url", "--gateway-url"},
    {"--for-good", "--permanently"},
    {"--pages", "--web"},
    {"--pages-certificate", "--web-certificate"},
    {"--pages-key", "--web-key"},
    {"--patience", "--wait-seconds"},
    {"--pkg", "--authority"},
    {"--question", "--request"},
    {"--relay", "--mailbox"},
    {"--words", "--message"},
});

std::string standard_name(std::string_view released) {
  const auto* const found = std::ranges::find(alias_rows, released, &AliasRow::released);
  return found == alias_rows.end() ? "" : std::string(found->standard);
}

std::vector<std::string> split_names(std::string_view text, char separator) {
  std::vector<std::string> names;
  std::istringstream stream{std::string(text)};
  for (std::string name; std::getline(stream, name, separator);) names.push_back(name);
  return names;
}

}  // namespace

std::vector<TaskGroup> task_groups(const CommandDescription& parent, const std::string& path) {
  std::vector<TaskGroup> groups;
  std::vector<Command> rest = parent.commands;
  for (const TaskRow& row : task_rows) {
    if (row.parent != path) continue;
    groups.push_back({row.heading, {}, row.heading == for_web_apps});
    for (const std::string& name : split_names(row.commands, ' ')) {
      const auto found = std::ranges::find(rest, name, [](const Command& one) { return one.description().name; });
      if (found == rest.end()) continue;
      groups.back().commands.push_back(*found);
      rest.erase(found);
    }
  }
  groups.insert(std::ranges::find_if(groups, &TaskGroup::is_hidden), TaskGroup{"Commands"_t, std::move(rest)});
  std::erase_if(groups, [](const TaskGroup& group) { return group.commands.empty(); });
  return groups;
}

std::string command_path(const std::string& parent, const std::string& name) { return parent.empty() ? name : parent + " " + name; }

std::string command_alias(const std::string& path) { return standard_name(path); }

std::vector<std::string> option_names(const OptionDescription& option) {
  std::vector<std::string> names;
  for (const std::string& name : split_names(option.names, ',')) {
    if (!name.starts_with('-')) continue;
    if (const std::string alias = standard_name(name); !alias.empty()) names.push_back(alias);
    names.push_back(name);
  }
  return names;
}

std::string positional_name(const OptionDescription& option) {
  for (const std::string& name : split_names(option.names, ',')) {
    if (!name.starts_with('-')) return name;
  }
  return "";
}

}  // namespace caduceus
