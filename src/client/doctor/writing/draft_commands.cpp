// caduceus doctor draft save, draft list: keeps what a doctor has typed and not yet signed. It is encrypted with the rest
// of the agent's tables, and any computer can continue it.
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/patients/card_input.h"
#include "client/doctor/patients/renamed_patients.h"
#include "client/doctor/session/readable_records.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/session/doctor_tables.h"

namespace caduceus {
namespace {

constexpr std::size_t longest_draft = 512U << 10U;
constexpr std::size_t longest_name = 16;
using DraftKey = std::pair<Identity, Text<1, longest_name>>;  // patient and name
constexpr roles::Table<DraftKey, Blob<1, longest_draft>> doctor_drafts{roles::doctor_table::doctor_drafts};

struct DraftRow {
  std::string patient;
  std::string form;
  std::string text;
  CADUCEUS_KEYS(DraftRow, patient, form, text);
};
struct DraftRows {
  std::vector<DraftRow> drafts;
  CADUCEUS_KEYS(DraftRows, drafts);
};

struct DraftInput : OfflineInput {
  CardInput patient;
  std::string form;
  std::string author;
  std::string text;

  void declare(const Command& command) {
    patient.declare(command);
    command.add_option("--form", form, "The draft's name among this patient's drafts"_t).required();
    command.add_option("--author", author, "Refuse the draft unless you are the doctor with this id"_t);
    command.add_option("--text", text, "The draft's contents; omit this to delete the draft"_t);
    OfflineInput::declare(command);
  }
};

Result<Reported<NoOutput>> save_draft(DoctorSession& session, const DraftInput& input) {
  if (input.text.size() > longest_draft) return failure("{0} can have at most {1} bytes"_t, {"--text", std::to_string(longest_draft)});
  if (input.form.empty()) return failure("{0} must not be empty"_t, {"--form"});
  if (input.form.size() > longest_name) return failure("{0} can have at most {1} bytes"_t, {"--form", std::to_string(longest_name)});
  // A tab that is still open sends its drafts with the cookie of whoever has signed in since.
  if (!input.author.empty() && input.author != to_string(session.self().identity()))
    return failure("this draft belongs to another doctor"_t);
  TRY(const Identity patient, input.patient.read_identity(session));
  const DraftKey key{patient, {input.form}};
  roles::WriteSet step = session.step();
  const roles::NameHistory history = name_history_of(step, patient);
  for (const Identity& earlier : history.earlier.items) step.erase(doctor_drafts, {earlier, key.second});
  input.text.empty() ? step.erase(doctor_drafts, key) : step.put(doctor_drafts, key, {Bytes(input.text.begin(), input.text.end())});
  TRY_VOID(session.write(step));
  return {};
}

Result<Reported<DraftRows>> list_drafts(DoctorSession& session, const OfflineInput& /*input*/) {
  TRY_VOID(check_may_read(session));
  Reported<DraftRows> report;
  std::vector<Identity> patients;
  session.step().for_each_under(doctor_drafts, {}, [&](const DraftKey& key, const auto& text) {
    patients.push_back(key.first);
    report.output.drafts.push_back({{}, key.second.value, std::string(as_text(text.value))});
  });
  for (std::size_t i = 0; i < patients.size(); ++i) {
    DraftRow& row = report.output.drafts[i];
    row.patient = to_string(chart_name_of(session.step(), patients[i], session.now()));
    report.say(row.patient + " " + row.form, one_line(row.text));
  }
  if (report.output.drafts.empty()) report.say(session.say("nothing"_t));
  return report;
}

}  // namespace

void add_drafts(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "draft save", "Save or delete a draft"_t,
                            "doctor draft save --dir dr-lee --patient card --form note", save_draft));
  table.push_back(operation(Effect::reads, "draft list", "List your unsigned drafts"_t, "doctor draft list --dir dr-lee", list_drafts));
}

}  // namespace caduceus
