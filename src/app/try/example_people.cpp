#include "app/try/example_people.h"

#include <nlohmann/json.hpp>
#include <thread>

#include "core/clinical/text/dates.h"
#include "core/finger/invented_finger.h"
#include "host/picture/picture_file.h"
#include "host/runtime/system.h"
#include "host/store/public_file.h"

extern "C" {
extern const char caduceus_records_en[], caduceus_records_en_end[], caduceus_records_zh[], caduceus_records_zh_end[];
extern const char caduceus_year_en[], caduceus_year_en_end[], caduceus_year_zh[], caduceus_year_zh_end[];
extern const char caduceus_names[], caduceus_names_end[];
}

namespace caduceus {
namespace {

using nlohmann::json;

// The patient and the doctor whom a visitor plays.
constexpr const char* heroine = "rosa";
constexpr const char* emergency_doctor = "dr-okafor";
// The patient with a generated year of care (test/care/demo.ts), which that doctor may read from the start.
constexpr const char* second_patient = "ines";

// Their medical record numbers at h1.
constexpr const char* record_number = "7007";
constexpr const char* second_record_number = "5120";

// The heroine enrols her finger with the first touches. The later ones are what a doctor scans in an emergency.
constexpr unsigned enrolled_touches = 4, all_touches = 6;

constexpr clinical::Seconds examples_written = 1'798'329'600;  // 2026-12-27

// Makes each date that begins a string as old today as it was when the examples were written. Dates that were over a year old,
// such as a birth date, stay.
void make_dates_current(json& value, clinical::Seconds now) {
  constexpr std::size_t date_length = 10;
  if (value.is_structured()) {
    for (json& child : value) make_dates_current(child, now);
  }
  if (!value.is_string()) return;
  auto& text = value.get_ref<std::string&>();
  const std::string start = text.substr(0, date_length);
  const auto day = clinical::seconds_of(start);
  if (day && clinical::day_at(*day) == start && *day > examples_written - 365 * clinical::one_day)
    text = clinical::day_at(*day + now - examples_written) + text.substr(date_length);
}

json records_in(Language language) {
  const bool is_chinese = language == Language::chinese;
  json all =
      is_chinese ? json::parse(caduceus_records_zh, caduceus_records_zh_end) : json::parse(caduceus_records_en, caduceus_records_en_end);
  const json year = is_chinese ? json::parse(caduceus_year_zh, caduceus_year_zh_end) : json::parse(caduceus_year_en, caduceus_year_en_end);
  for (const auto& [key, more] : year.items()) all.at(key).insert(all.at(key).end(), more.begin(), more.end());
  const auto now = static_cast<clinical::Seconds>(wall_clock().value() / 1000);
  make_dates_current(all, now);
  return all;
}

// Returns the options that publish the name of a hospital or doctor, with their values.
json profile_of(const std::string& folder) { return json::parse(caduceus_names, caduceus_names_end).at(folder); }

std::vector<std::string> with_profile(std::vector<std::string> command, const std::string& folder) {
  const json profile = profile_of(folder);
  for (const auto& [option, value] : profile.items()) command.insert(command.end(), {"--" + option, value.get<std::string>()});
  return command;
}

const json& find(const json& list, std::string_view folder) {
  return *std::ranges::find(list, folder, [](const json& one) { return one.at("folder").get<std::string>(); });
}

std::vector<std::string_view> folders_of(const json& list) {
  std::vector<std::string_view> all;
  for (const json& one : list) all.emplace_back(one.at("folder").get_ref<const std::string&>());
  return all;
}

// Where the pictures of touches `first` to `last` of the heroine's finger are kept in a folder.
std::vector<std::filesystem::path> touch_files(const std::filesystem::path& folder, unsigned first, unsigned last) {
  std::vector<std::filesystem::path> files;
  for (unsigned touch = first; touch <= last; ++touch) files.push_back(folder / ("right-index-" + std::to_string(touch) + ".png"));
  return files;
}

// Draws touches of an invented finger into a folder, and returns their paths.
Result<json> draw_touches(const std::filesystem::path& folder, unsigned first, unsigned last) {
  TRY_VOID(make_folder(folder));
  json paths = json::array();
  unsigned touch = first;
  for (const std::filesystem::path& file : touch_files(folder, first, last)) {
    TRY_VOID(write_durably(file, to_png(finger::draw_touch(1, touch++)).expose(), IfExists::replace));
    paths.push_back(file.string());
  }
  return paths;
}

}  // namespace

ExamplePeople::ExamplePeople(ExampleNetwork& network, Language language)
    : network_(network), language_(language), all_(std::make_unique<const json>(records_in(language))) {}
ExamplePeople::~ExamplePeople() = default;

std::vector<ExamplePeople::Person> ExamplePeople::with_pages() const {
  return {{heroine, "patient", find(all_->at("patients"), heroine).at("known_as").get<std::string>()},
          {emergency_doctor, "doctor", name_of(emergency_doctor)}};
}

std::string ExamplePeople::name_of(const std::string& folder) const {
  const json profile = profile_of(folder);
  const std::string option = profile.contains("name") ? "name" : "full-name";
  return profile.at(language_ == Language::chinese ? option + "-zh" : option).get<std::string>();
}

Result<void> ExamplePeople::publish_names(const std::string& hospital) {
  TRY_VOID(network_.run(hospital, with_profile({"hospital", "profile"}, hospital)));
  for (const json& doctor : all_->at("doctors")) {
    const auto folder = doctor.at("folder").get<std::string>();
    if (doctor.at("hospital") == hospital)
      TRY_VOID(network_.run(hospital, with_profile({"hospital", "name-doctor", "--doctor", folder}, folder)));
  }
  return {};
}

Result<void> ExamplePeople::invite(const std::string& folder) {
  const json& doctors = all_->at("doctors");
  const auto doctor = std::ranges::find(doctors, folder, [](const json& one) { return one.at("folder").get<std::string>(); });
  if (doctor != doctors.end()) return network_.invite(folder, "doctor", doctor->at("hospital").get<std::string>(), {"--name", folder});
  const json& patient = find(all_->at("patients"), folder);
  TRY_VOID(network_.invite(folder, "patient", "h1",
                           {"--known-as", patient.at("known_as").get<std::string>(), "--born", patient.at("born").get<std::string>(),
                            "--number", folder == heroine ? record_number : second_record_number, "--yes"}));
  for (const char* const hospital : {"h2", "h4"}) TRY_VOID(network_.run(folder, {"patient", "visit", "--hospital", hospital}));
  return {};
}

// Her files stay in the folder, so that they can be dropped on a page.
Result<void> ExamplePeople::write(const std::string& doctor, const std::string& patient) {
  const std::filesystem::path files = network_.path("files") / patient;
  TRY_VOID(make_folder(network_.path("files")));
  TRY_VOID(make_folder(files));
  std::vector<std::string> command{"doctor", "write", "--patient", card(patient)};
  const std::size_t without_files = command.size();
  for (const json& record : all_->at("records")) {
    if (record.at("doctor") != doctor || record.at("patient") != patient) continue;
    const std::filesystem::path file = files / record.at("file").get<std::string>();
    const std::string text = record.contains("text") ? record.at("text").get<std::string>() : record.at("bundle").dump(2);
    TRY_VOID(write_durably(file, as_bytes(text), IfExists::replace));
    command.push_back(file.string());
  }
  if (command.size() > without_files) TRY_VOID(network_.run(doctor, std::move(command)));
  return {};
}

// The doctor also reads the records, so that the only unread consent which a visitor meets is the one that they give.
Result<void> ExamplePeople::share_year() {
  const auto purpose = find(all_->at("patients"), second_patient).at("purpose").get<std::string>();
  TRY(const json asked, network_.run(emergency_doctor, {"doctor", "ask", "--patient", card(second_patient), "--topics", "all", "--purpose",
                                                        purpose, "--hours", "8760"}));
  TRY_VOID(network_.run(second_patient, {"patient", "sync"}));
  TRY_VOID(network_.run(emergency_doctor, {"doctor", "sync"}));
  TRY_VOID(network_.run(second_patient, {"patient", "sync"}));
  TRY(const json given, network_.run(second_patient, {"patient", "grant", asked.at("question").get<std::string>(), "--follow"}));
  TRY_VOID(network_.run(emergency_doctor, {"doctor", "sync"}));
  for (const json& one : given.at("grants")) {
    const auto grant = one.at("grant").get<std::string>();
    TRY_VOID(network_.run(emergency_doctor, {"doctor", "fetch", "--grant", grant, "--out", (network_.path("files") / grant).string()}));
  }
  return {};
}

Result<void> ExamplePeople::settle() {
  TRY_VOID(network_.once("record-number", [&] { return declare_record_numbers(); }));
  std::vector<std::string_view> everybody = folders_of(all_->at("doctors"));
  for (const std::string_view patient : folders_of(all_->at("patients"))) everybody.push_back(patient);
  TRY_VOID(ExampleNetwork::for_each(
      everybody, [&](const std::string& folder) { return network_.once("invited-" + folder, [&] { return invite(folder); }); }));
  TRY_VOID(ExampleNetwork::for_each(ExampleNetwork::hospitals, [&](const std::string& hospital) {
    return network_.once("named-" + hospital, [&] { return publish_names(hospital); });
  }));
  TRY_VOID(ExampleNetwork::for_each(folders_of(all_->at("doctors")), [&](const std::string& doctor) -> Result<void> {
    TRY_VOID(network_.once("written-" + doctor, [&] { return write(doctor, heroine); }));
    return network_.once("year-written-" + doctor, [&] { return write(doctor, second_patient); });
  }));
  return network_.once("year-shared", [&] { return share_year(); });
}

Result<void> ExamplePeople::declare_record_numbers() {
  // The feeds need a declared system. "(others)" lets an EHR that is tried against a doctor's agent keep its own identifiers.
  TRY_VOID(network_.run("h1", {"hospital", "identifiers", "--system", "https://h1.example/mrn|H1|(others)"}));
  return {};
}

// The phone becomes a second device, by the recovery code: web/src/wallet/demo_entrance.ts. If a visitor has replaced or ended the
// patient's keys in an earlier run, the link opens the app with what the visitor's browser has kept.
Result<std::string> ExamplePeople::phone_link(const std::string& identity) {
  const std::string app = network_.gateway() + "/wallet/";
  if (const auto synced = as_patient("sync", json::object()); !synced) {
    const auto says = [&](Reject reason) { return synced.error().message.find(name(reason)) != std::string::npos; };
    if (says(Reject::name_replaced) || says(Reject::representation_ended)) return app;
    return tl::unexpected(synced.error());
  }
  TRY(const json recovery, as_patient("recovery", json::object()));
  const json phone{{"identity", identity}, {"code", recovery.at("qr")}};
  return app + "#demo=" + to_hex(as_bytes(phone.dump()));
}

Result<std::unique_ptr<DemoSession>> ExamplePeople::open_demo() {
  TRY(const json status, as_patient("status", {{"offline", true}}));
  const auto identity = status.at("identity").get<std::string>();
  TRY(std::string phone, phone_link(identity));
  TRY(std::string token, network_.fhir_token());
  const json& person = find(all_->at("patients"), heroine);
  DemoFacts facts{.patient_name = person.at("known_as").get<std::string>(),
                  .patient_born = person.at("born").get<std::string>(),
                  .patient_number = record_number,
                  .doctor_name = name_of(emergency_doctor),
                  .hospital_name = name_of("h1"),
                  .phone = std::move(phone),
                  .chains = network_.gateway() + "/chain",
                  .fhir = network_.fhir(),
                  .fhir_token = std::move(token),
                  .mllp_port = network_.mllp_port()};
  DemoFiles files{network_.path(emergency_doctor) / "page-link", network_.path("h1") / "page-link",
                  network_.path("emergency") / "emergency-card.txt",
                  touch_files(network_.path("emergency"), enrolled_touches + 1, all_touches)};
  return std::make_unique<DemoSession>(language_, std::move(facts), std::move(files));
}

Result<json> ExamplePeople::as_patient(const std::string& operation, const json& input) {
  return network_.operate(heroine, "patient/" + operation, input);
}

Result<json> ExamplePeople::as_doctor(const std::string& operation, const json& input) {
  return network_.operate(emergency_doctor, "doctor/" + operation, input);
}

// The request waits for the visitor's answer. Only one record fits its topic, so the doctor's chart shows what consent leaves out.
Result<void> ExamplePeople::ask_for_consent() {
  const json& asked = all_->at("asked");
  TRY(const std::string patient, network_.upload(emergency_doctor, card(heroine)));
  TRY_VOID(as_doctor("meet", {{"patient", patient}, {"name", find(all_->at("patients"), heroine).at("known_as")}}));
  TRY_VOID(as_doctor("ask", {{"patient", patient},
                             {"topics", json::array({"procedures"})},
                             {"purpose", asked.at("purpose")},
                             {"words", asked.at("words")},
                             {"hours", 72},
                             {"uses", 3}}));
  // The first message between two people waits for their key agreement, which takes a turn of each.
  TRY_VOID(as_patient("sync", json::object()));
  TRY_VOID(as_doctor("sync", json::object()));
  TRY_VOID(as_patient("sync", json::object()));
  return {};
}

Result<void> ExamplePeople::prepare_for_emergencies() {
  const std::filesystem::path folder = network_.path("emergency");
  const json& person = find(all_->at("patients"), heroine);
  // The finger comes first: enrolling it waits for MED only if there is an index to rewrite.
  TRY(const json enrolled, draw_touches(network_.path("files") / "enrolled-finger", 1, enrolled_touches));
  TRY_VOID(as_patient("biometrics-enrol", {{"scan", enrolled}, {"finger", "right-index"}}));
  TRY(const json made, as_patient("emergency-card", {{"patience", 0}}));
  TRY_VOID(as_patient("emergency-lookup", {{"name", person.at("known_as")}, {"born", person.at("born")}}));
  TRY_VOID(draw_touches(folder, enrolled_touches + 1, all_touches));
  TRY_VOID(write_durably(folder / "emergency-card.txt", as_bytes(made.at("code").get<std::string>()), IfExists::replace));
  // The card's keyslot ends an access under the finger's earlier one when it becomes final (R20), so a visitor has to wait for that.
  // Waiting inside an operation would block the patient's web app.
  while (!ChildProcess::is_interrupted()) {
    TRY(const json status, as_patient("status", {{"offline", true}}));
    if (!status.at("locks_pending").get<bool>()) return {};
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
  }
  return failure("interrupted");
}

Result<void> ExamplePeople::live() {
  TRY_VOID(network_.once("asked", [&] { return ask_for_consent(); }));
  return network_.once("emergency", [&] { return prepare_for_emergencies(); });
}

}  // namespace caduceus
