// Makes a patient's summary as hospitals anywhere read it: a document by HL7's International Patient Summary (IPS 2.0)
// in FHIR R4. Each line is there in words, and with the whole resource that it is of.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "core/clinical/show/presentation.h"
#include "host/fhir/references.h"

namespace caduceus::fhir {

// Copies resources out of several records of one patient into one bundle. Each comes with all that it refers to in its
// record, and all of them are about one Patient.
class ResourceCopies {
 public:
  // `bundle` returns a record's FHIR, as JSON. REQUIRES: the rng outlives the copies.
  ResourceCopies(std::function<std::string(std::size_t source)> bundle, Rng& rng);

  // Takes the Patient at this place as her whom all is about. Of one that R4's schema refuses, her name and day of birth
  // are taken; without any, neither is known. REQUIRES: nothing else was taken.
  void take_patient(std::size_t source, std::size_t entry);
  // Gives a name and a birth date for the case that no Patient is taken.
  void name_patient(clinical::Person person) { person_ = std::move(person); }
  // Takes the resource at this place, and returns the fullUrl of its copy. Nothing: R4's schema refuses it, or it names
  // her by an identifier that her Patient does not have.
  std::optional<std::string> take(std::size_t source, std::size_t entry);

  struct Copy {
    std::string full_url;  // "urn:uuid:…"
    std::string text;
    std::optional<std::size_t> source;  // nothing: she was made here
  };
  // Returns the copies, the Patient first, each under its own fullUrl and id. What a reference means that leads out of
  // its record is not known, and it becomes a text.
  [[nodiscard]] std::vector<Copy> finish() &&;

 private:
  // The resources of a record, each at its place in the bundle. What is no resource has no type.
  struct Record {
    std::vector<Accepted> resources;
    References references;
    std::set<std::string> hers;  // references to a Patient who is not in the bundle
  };
  struct Taken {
    std::size_t source, entry;
    std::string full_url;
  };

  Record& record(std::size_t source);
  [[nodiscard]] static Record read(std::string_view bundle);
  [[nodiscard]] bool names_her(const Resource& resource);
  [[nodiscard]] std::optional<std::string> renamed(std::size_t source, const Accepted& from, const std::string& reference);
  [[nodiscard]] Copy copy(const Taken& taken);
  [[nodiscard]] Copy copy_of_patient();

  std::function<std::string(std::size_t)> bundle_;
  Rng& rng_;
  std::map<std::size_t, Record> records_;
  std::string patient_url_;
  std::optional<Taken> patient_;
  clinical::Person person_;
  std::vector<Taken> taken_;  // in the order in which they were met
  std::map<std::string, std::optional<std::string>> urls_;  // by fullUrl and text: several records have the same doctor
};

// Returns a text as it stands between XHTML's tags. What others wrote stays text.
[[nodiscard]] std::string in_xhtml(const std::string& text);

// Returns a new "urn:uuid:…".
[[nodiscard]] std::string new_uuid(Rng& rng);

// A record that a summary was made of.
struct IpsRecord {
  std::string name;      // "h2:1.2"
  std::string doctor;    // who wrote it
  std::string hospital;  // that keeps it
  std::string written;   // as R4 writes an instant
  std::string media_type{};
  std::uint64_t size = 0;
};

struct IpsInput {
  const clinical::Chart& chart;
  std::function<std::string(std::size_t source)> bundle;  // a record's FHIR, as JSON
  std::function<IpsRecord(std::size_t source)> record;
  std::string made;  // as R4 writes an instant
  // The IPS carries the records' documents as long as it stays below this size. With 0 it only names them, and needs neither function.
  std::size_t most_bytes = 0;
  std::function<std::string(std::size_t source)> file{};  // the bytes of a record that is a file; empty if they are not available
  std::function<std::string(std::string_view title, std::string_view media_type)> file_name{};  // one that is safe to save
};

struct Ips {
  std::string text;  // R4's schema takes it
  // Entries of the chart that are in it in words alone, since the schema refuses their resources.
  std::vector<const clinical::Entry*> in_words;
  clinical::Texts lacking{};  // describes each record or document that it only names
};

// The document is in the chart's language. REQUIRES: the chart was made of these records.
[[nodiscard]] Ips ips_of(const IpsInput& input, Rng& rng);

}  // namespace caduceus::fhir
