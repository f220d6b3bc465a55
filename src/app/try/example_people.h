// Invented people in an example network, and what happens to them: two patients, three doctors, visits, a request that
// waits for an answer, and a fingerprint and a card for emergencies. Names and records are invented too (records.*.json, year.*.json).
#pragma once

#include "app/start_page.h"
#include "app/try/example_network.h"
#include "client/words/messages.h"

namespace caduceus {

class ExamplePeople {
 public:
  // REQUIRES: the network runs, and outlives the people.
  ExamplePeople(ExampleNetwork& network, Language language);
  ~ExamplePeople();
  ExamplePeople(const ExamplePeople&) = delete;
  ExamplePeople& operator=(const ExamplePeople&) = delete;

  // Invites everybody, has the doctors write their records, and has the second patient share a year of care with the visitor's doctor.
  [[nodiscard]] Result<void> settle();
  // Connects the first patient to h1's feeds, and returns the start page's session. REQUIRES: the pages of with_pages() are open.
  [[nodiscard]] Result<std::unique_ptr<DemoSession>> open_demo();
  // Plays the story up to where a visitor takes over: the doctor has asked, and the patient's fingerprint and card work.
  // REQUIRES: the pages of with_pages() are open.
  [[nodiscard]] Result<void> live();

  // Somebody whose pages are worth looking at.
  struct Person {
    std::string folder;  // in the network
    std::string party;  // "patient", "doctor"
    std::string name;  // for people
  };
  [[nodiscard]] std::vector<Person> with_pages() const;
  // Returns what people call a hospital or a doctor (names.json).
  [[nodiscard]] std::string name_of(const std::string& folder) const;

 private:
  [[nodiscard]] Result<void> invite(const std::string& folder);
  [[nodiscard]] Result<void> publish_names(const std::string& hospital);
  [[nodiscard]] Result<void> write(const std::string& doctor, const std::string& patient);
  [[nodiscard]] Result<void> share_year();
  [[nodiscard]] Result<void> ask_for_consent();
  [[nodiscard]] Result<void> declare_record_numbers();
  [[nodiscard]] Result<void> prepare_for_emergencies();
  [[nodiscard]] Result<std::string> phone_link(const std::string& identity);
  // Run an operation of the patient, and of the doctor, whose web apps are open.
  [[nodiscard]] Result<nlohmann::json> as_patient(const std::string& operation, const nlohmann::json& input);
  [[nodiscard]] Result<nlohmann::json> as_doctor(const std::string& operation, const nlohmann::json& input);
  [[nodiscard]] std::string card(const std::string& patient) const { return (network_.path(patient) / "card").string(); }

  ExampleNetwork& network_;
  Language language_;
  std::unique_ptr<const nlohmann::json> all_;
};

}  // namespace caduceus
