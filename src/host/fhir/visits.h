// Which resources belong to which visit. docs/reference/commands.md, "Import"
#pragma once

#include <optional>
#include <vector>

#include "core/base/result.h"
#include "host/fhir/references.h"

namespace caduceus::fhir {

struct Visit {
  std::optional<std::size_t> encounter;  // none: of a visit that the file does not have, or of none
  std::vector<std::size_t> resources;    // indices, in their order
  std::string date;                      // the encounter's, or the newest of what is in it; empty when nothing has one
};

// People, places and things that a record has because something in it refers to them.
[[nodiscard]] bool is_context(const Resource& resource);

// The oldest first. A resource belongs to the visits that it names. One that names none belongs to those of the
// resources that refer to it, and to that of the resources that it refers to, if they are all of one visit; in steps,
// but never by way of a person, a place, a coverage or another thing that many visits share. What belongs to none is
// together, apart from all visits. The patient is in each, and so is whatever its resources refer to that names no
// visit itself. Reject::fhir_records.
[[nodiscard]] Checked<std::vector<Visit>> visits_of(const std::vector<Accepted>& all, const References& references,
                                                    std::optional<std::size_t> patient);

// Makes one record of resources that are known to be one patient's, with the title and date of a visit.
[[nodiscard]] Emr record_of(const std::vector<Accepted>& all);

}  // namespace caduceus::fhir
