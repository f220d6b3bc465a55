// Admits a request to the FHIR service, and takes it apart. Who may ask, for what, and with how much is decided before
// its body comes, so that nobody without a token makes anything grow here.
#pragma once

#include <filesystem>
#include <mutex>

#include "client/doctor/session/access_tokens.h"
#include "client/words/messages.h"
#include "core/base/rng.h"
#include "host/files/data_file.h"
#include "servers/fhir_service/fhir_answer.h"
#include "servers/fhir_service/fhir_search.h"

namespace caduceus {

// The requests of a token that are under way. It has one place for each.
class TokenPlaces {
 public:
  explicit TokenPlaces(std::size_t most) : most_(most) {}
  // Returns a place until it is dropped. Nothing: all are taken. REQUIRES: this outlives the places.
  [[nodiscard]] std::shared_ptr<void> take(const Bytes32& token);

 private:
  std::size_t most_;
  std::mutex mutex_;
  std::map<Bytes32, std::size_t> taken_;
};

// A body that comes: a temporary file that goes with its request.
struct PostedBody : SentFile {
  using SentFile::SentFile;
  PostedBody(const PostedBody&) = delete;
  PostedBody& operator=(const PostedBody&) = delete;
  ~PostedBody();

  std::shared_ptr<void> place;
};
// Begins a file in this folder. People will read its name, which the disk does not see. Returns nothing if the disk takes none.
[[nodiscard]] std::shared_ptr<PostedBody> begin_body(const std::filesystem::path& folder, std::string_view name, Rng& rng);

// Returns the token of "Authorization: Bearer …"; empty: there is none.
[[nodiscard]] std::string_view bearer_of(const HttpRequest& request);

// What is posted, as far as its header tells.
enum class Posted : std::uint8_t { form, json, file };
// Errors: 415.
[[nodiscard]] FhirResult<Posted> what_is_posted(const HttpRequest& request, std::string_view path, Language language);

// Returns "document", with an ending for those types that the first bytes of a file do not tell.
[[nodiscard]] std::string default_file_name(std::string_view media_type);
// Returns the name that a file was sent under, or else the default.
[[nodiscard]] std::string sent_name(const HttpRequest& request);

// A request as the FHIR service understands it, once its token is known.
struct FhirRequest {
  std::string method;
  std::vector<std::string> path;  // below the service's address: {"Patient", "4f…", "$everything"}
  FhirParameters parameters;
  std::string base;  // the service's address: "https://agent.h1.example:8443/fhir/R4"
  Language language = Language::english;
  AccessToken token;
  bool is_strict = false;  // Prefer: handling=strict
  bool wants_no_body = false;  // Prefer: return=minimal
  bool wants_outcome = false;  // Prefer: return=OperationOutcome
  bool wants_bytes = false;  // a Binary as what it is, and not as a resource
  std::string known_versions;  // If-None-Match
  std::string security_context;  // X-Security-Context: whose a file is that is posted
  DataFile body;  // what is posted
  bool is_file = false;  // it is no JSON
  std::string if_none_exist;
  bool has_version_precondition = false;  // If-Match, If-None-Match or If-Unmodified-Since
  std::string charset;  // of Content-Type

  // Returns the value of the first parameter of this name; empty: there is none.
  [[nodiscard]] std::string parameter(std::string_view name) const;
};

// Takes "a=1&b=2" apart, as it stands in an address or a form.
[[nodiscard]] FhirParameters parameters_in(std::string_view query);

// Takes apart what a request says beside its token and its body. `path` is below the service's address.
[[nodiscard]] FhirRequest read_request(const HttpRequest& request, std::string_view path, std::string base, Language language);

// Refuses a write with a precondition that is not honoured, which includes If-None-Exist unless it creates one resource.
[[nodiscard]] FhirResult<void> check_preconditions(const FhirRequest& request, bool creates_one);
[[nodiscard]] FhirRefusal precondition_refusal(Language language);

// Whether the answer may be JSON. Who takes XML and JSON alike gets JSON.
[[nodiscard]] bool takes_json(const HttpRequest& request);

}  // namespace caduceus
