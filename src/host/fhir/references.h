// Says what references mean among the resources of a file, and by them whose each resource is.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "host/fhir/bundle.h"
#include "host/fhir/resource.h"

namespace caduceus::fhir {

struct Accepted {
  Resource resource;
  std::string full_url;  // may be empty
  std::size_t entry;     // its place in the bundle
  bool is_refused = false;  // it stands for one that was refused, so that references to it are understood
};

[[nodiscard]] inline bool is_medicine_type(std::string_view type) { return type == "Medication" || type == "Substance"; }
// Returns which medicine, person, place or device a resource stands for, however its JSON is laid out.
[[nodiscard]] std::string meaning_of(std::string_view resource);
// Says why a resource that refers to a medicine by a name of several is refused.
[[nodiscard]] Message ambiguous_medicine(const std::string& reference);

class References {
 public:
  // False when another one has its fullUrl, or its type and id at the same address, already: then it is not added.
  bool add(const Accepted& accepted, std::size_t index);
  // The index of the one that is meant: by its fullUrl, or by Type/id. An absolute reference means nothing at another
  // address; a relative one means, first of all, one at the address of `from`, the fullUrl of the resource that refers.
  [[nodiscard]] std::optional<std::size_t> find(const std::string& reference, const std::string& from = {}) const;
  // Returns ambiguous_medicine() if a resource refers to a name that was added for different medicines, and else nothing.
  [[nodiscard]] Message doubt_about(const Accepted& from) const;

 private:
  struct Named {
    std::size_t index;
    bool has_address;  // its fullUrl is http
    std::string medicine;  // the meaning_of() one, and else empty
    bool is_ambiguous = false;
  };
  [[nodiscard]] const Named* named(const std::string& reference, const std::string& from) const;

  std::map<std::string, Named, std::less<>> by_url_, by_name_;
};

// A reference without its version, and with the address of `from`, the fullUrl of the resource that refers, when it has
// none.
[[nodiscard]] std::string absolute(std::string_view reference, std::string_view from);

// Says whose the resources of a file are: a record is one patient's alone.
// The patient of a file is the first Patient whom something in it is about, or else the first Patient, or else whom the
// first resource names that is about somebody. Another Patient with an identifier of hers is she, too.
class Patients {
 public:
  // Somebody whom `recognise` knows comes before these. REQUIRES: the resources and references outlive it.
  Patients(const std::vector<Accepted>& all, const References& references, const Recognise& recognise = {});

  [[nodiscard]] std::optional<std::size_t> patient() const { return patient_; }  // its index; it may be a refused one
  // Why a resource is not hers, for people; empty when it is, or is nobody's.
  [[nodiscard]] Message why_not_hers(std::size_t index) const;

 private:
  enum class Whose : std::uint8_t { hers, anothers, unclear, nobodys };
  [[nodiscard]] std::optional<std::size_t> found(const PatientLink& link, const Accepted& from) const;
  void prefer_recognised(const Recognise& recognise);
  [[nodiscard]] bool is_she(std::size_t index) const;
  [[nodiscard]] Whose whose(const PatientLink& link, const Accepted& from) const;

  const std::vector<Accepted>& all_;
  const References& references_;
  std::map<std::string, std::size_t> by_identifier_;  // of Patients
  std::optional<std::size_t> patient_;
  PatientLink named_;  // when there is no Patient
  std::map<std::pair<std::string, std::string>, bool> is_recognised_;  // by reference and identifier, of links that lead out of the file
};

// Whether two Patients, of two bundles in one file, are one person: by their id at one address, or by an identifier.
[[nodiscard]] bool is_one_person(const Accepted& one, const Accepted& other);

}  // namespace caduceus::fhir
