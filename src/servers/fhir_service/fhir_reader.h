// Answers what only reads: single resources, searches, all of a patient, and her summary.
#pragma once

#include "client/doctor/chart/doctor_chart.h"
#include "client/doctor/session/doctor_session.h"
#include "servers/fhir_service/agent_resources.h"
#include "servers/fhir_service/fhir_request.h"

namespace caduceus {

// The records that a request may read, with their bytes: fetched from their hospitals when somebody asks for them
// first.
class FhirChart {
 public:
  // Says that a request can be answered only by who may ask hospitals. It is no answer for anybody.
  static constexpr unsigned needs_hospitals = 0;
  // A request `by_pages` is repeated after each page of a long history, so that an emergency can come in between.
  enum class Asks : std::uint8_t { nobody, by_pages };

  // REQUIRES: session and request outlive the chart; the session's folder is taken.
  FhirChart(DoctorSession& session, const FhirRequest& request, Asks asks);
  FhirChart(const FhirChart&) = delete;
  FhirChart& operator=(const FhirChart&) = delete;
  ~FhirChart() = default;

  // Narrows the view to these patients, and lists their records. Until then the view has no record.
  void look_at(const PatientScope& patients);
  [[nodiscard]] const AgentView& view() const { return view_; }
  [[nodiscard]] const ReadableRecord* find(const std::string& id) const;
  // Returns the patient with this id. Nothing: none of known_patients() has it.
  [[nodiscard]] std::optional<Identity> patient(const std::string& id) const { return patient_with_id(view_, id); }

  // Asks the hospitals what is new in the charts in view, so that a read has every write that was acknowledged before it. A search's
  // later pages do not ask again. It spends no use of a grant. Errors: needs_hospitals.
  [[nodiscard]] FhirResult<void> refresh();
  // Refreshes the charts in view, and fetches the missing record with this id, or else all. All that a grant gives comes at
  // once: that is one use. What cannot be had is among the issues. Errors: needs_hospitals.
  [[nodiscard]] FhirResult<void> bring(const std::string& id = {});
  // Returns a record's bytes. Errors: they are not here, and why; somebody changed them.
  [[nodiscard]] FhirResult<SecretBytes> bytes_of(const ReadableRecord& record) const;

  // Returns the chart of the patient's records that may be read.
  [[nodiscard]] std::shared_ptr<const DoctorChart> chart_of(const std::string& patient) const;
  enum class Versions : std::uint8_t { newest, all };
  // Returns the resources in her current records that are here, each once. References to an older version lead to the newest.
  // Versions::all has a resource once for each record that holds it, with its references as they were written.
  // Versions::newest leaves out what other entries have ended or contradict, and adds that and missing records to the issues.
  [[nodiscard]] std::vector<ServedResource> resources(const std::string& patient, Versions versions = Versions::newest);
  // Returns a Patient for each patient in view.
  [[nodiscard]] std::vector<ServedResource> patients() const;

  // Returns what has to be said beside the answer, as issues of an OperationOutcome.
  [[nodiscard]] const FhirJson& issues() const { return issues_; }

 private:
  void look_anew();

  DoctorSession& session_;
  const FhirRequest& request_;
  Asks asks_;
  roles::WriteSet tables_;
  TokenTerms scope_;
  AgentView view_;
  std::multimap<std::string, std::size_t> by_patient_;  // positions in the view's records
  FhirJson issues_ = FhirJson::array();
  std::map<std::string, FhirRefusal> missing_;  // by the record's id
};

// Answers a GET. Errors: nothing is there, or it may not be read; FhirChart::needs_hospitals.
[[nodiscard]] FhirResult<HttpResponse> read_fhir(DoctorSession& session, const FhirRequest& request, FhirChart::Asks asks);

// Returns a resource with its version, or 304 for who has this one.
[[nodiscard]] HttpResponse resource_response(const FhirRequest& request, unsigned status, const ServedResource& resource);

// Returns a record as it is: a Binary for who wants a resource, or its bytes.
[[nodiscard]] FhirResult<HttpResponse> binary_response(const FhirRequest& request, const FhirChart& chart, const ReadableRecord& record);

// Returns her summary as a document by HL7's International Patient Summary. Errors: FhirChart::needs_hospitals.
[[nodiscard]] FhirResult<HttpResponse> summary_response(DoctorSession& session, FhirChart& chart, const std::string& patient);

}  // namespace caduceus
