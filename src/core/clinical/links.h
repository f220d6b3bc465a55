// Follows the references that give an entry its context, within a record and across the records of one hospital.
#pragma once

#include "core/clinical/chart.h"

namespace caduceus::clinical {

// Returns a resource's links. Those to resources of the same record are resolved.
[[nodiscard]] std::vector<Link> links_of(const Resources& record, const Resource& from, const Formatter& format);

// Points each link to the newest version of its resource. A name that several resources have names none.
// REQUIRES: versions are reconciled.
void resolve_links(Chart& chart);

// Returns the entry that the first resolved link of this role leads to.
[[nodiscard]] std::optional<std::size_t> linked(const Entry& entry, Link::Role role);

// Returns an Identifier as "system|value", or else as "|assigner/value", which counts within one hospital. Empty without a value.
[[nodiscard]] std::string issued_identifier(const Value& identifier);

}  // namespace caduceus::clinical
