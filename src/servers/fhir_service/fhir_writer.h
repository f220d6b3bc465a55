// Writes what other programs post, as `doctor write` does (client/doctor/writing/doctor_writing.h), and asks patients.
#pragma once

#include <deque>

#include "core/roles/doctor/records/patient_names.h"
#include "servers/fhir_service/fhir_reader.h"
#include "servers/fhir_service/record_resources.h"

namespace caduceus {

// Finds the one patient whom the resources are about: by a reference to a Patient here, by the patient's identifier in
// this network, or by a number that came with earlier records. A name never says it, since two patients may share one.
// Errors: none of these is there, or they name several.
[[nodiscard]] FhirResult<Identity> whose_records(const FhirChart& chart, const std::vector<BundleEntry>& entries);

// Finds the patient by "Patient/4f…", as a file's X-Security-Context has it.
[[nodiscard]] FhirResult<Identity> whose_file(const FhirChart& chart, const std::string& reference);

// A batch or transaction that has done its writing. Each call answers one more read, so an emergency can come in between.
struct PendingBatch {
  bool is_transaction = false;
  std::vector<std::string> answers;  // one for each entry
  std::deque<std::pair<std::size_t, std::string>> reads;  // the open ones: the entry's index, and its URL
};

// Answers a POST: a bundle, a resource, or a file. What was posted before is not written again. Errors: nothing was
// written, and why; FhirChart::needs_hospitals: it is to be called again with the same `batch`.
[[nodiscard]] FhirResult<HttpResponse> write_fhir(DoctorSession& session, const FhirRequest& request, PendingBatch& batch);

// Asks a patient for consent: the posted Consent is proposed. The answer says where hers will be. A question that waits
// for her already is not asked again. Errors: it does not say whom, or which hospital's records.
[[nodiscard]] FhirResult<HttpResponse> ask_by_fhir(DoctorSession& session, const FhirRequest& request, std::string_view consent);

// What became of a resource that was posted.
struct PostedResource {
  unsigned status = 201;  // 200: it was there already, 202: signed, and waits for the hospital
  std::optional<ServedResource> made;
  std::vector<FhirRefusal> issues;
  std::vector<FhirRefusal> warnings{};  // of what was written all the same
  bool may_be_shown = true;  // false: a condition found it, and the token may not read
};
// Writes the entries that have a resource. Returns one answer an entry, in their order. `is_all_or_nothing`: one that
// is refused refuses all. `bundle` is the text that they are in; empty for a single resource.
[[nodiscard]] FhirResult<std::vector<PostedResource>> write_entries(DoctorSession& session, const FhirRequest& request,
                                                                    std::string_view bundle, const std::vector<BundleEntry>& entries,
                                                                    bool is_all_or_nothing);
// Writes a file of this patient's. Returns its record's id, and whether it is new.
struct PostedFile {
  std::string id;
  unsigned status = 201;
};
[[nodiscard]] FhirResult<PostedFile> write_file(DoctorSession& session, const FhirRequest& request, const DataFile& file,
                                                const std::string& whose, const std::string& charset);

}  // namespace caduceus
