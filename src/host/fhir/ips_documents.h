// Finds the documents among a summary's records, and decides which of them an IPS carries, and in which form (docs/reference/interfaces.md,
// "The International Patient Summary").
#pragma once

#include "host/fhir/ips.h"

namespace caduceus::fhir {

// A record that the chart has not read, a file inside a record, or the sections of a letter.
struct IpsDocument {
  std::size_t source = 0;
  std::string description;  // says what it is, who provided it, and what speaks against it
  std::string title;
  std::string media_type{}, bytes{};  // A record that is a file gets these when it is loaded.
  bool is_current = true;
  bool is_carried = false;
};

// Returns the records that the chart has not read. If the IPS has room for documents, it also returns those inside the other records,
// unless they were replaced, entered in error or marked as another patient's.
[[nodiscard]] std::vector<IpsDocument> ips_documents(const IpsInput& input, const clinical::ChartPresenter& presenter);

// Loads documents, the smallest first, until they would add more than `room` bytes to the IPS. Each becomes a plain text, a PDF, a picture or
// an untyped file with a harmless name, so that no viewer runs it.
void load_ips_documents(const IpsInput& input, std::size_t room, std::vector<IpsDocument>& documents);

}  // namespace caduceus::fhir
