// Declares the rows of the excerpts that this hospital keeps current as a successor, so that any topic can say that one has to be
// looked at again (docs/protocol.md §7, "Excerpts"). restore/inherited_excerpts.h has the rules.
#pragma once

#include "core/roles/excerpt.h"
#include "core/roles/hospital/state/tables.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

struct InheritedExcerpt {
  ExcerptKeys keys{};
  std::uint64_t checked = 0;  // the number of the change that was last compared with the records here

  static auto fields(auto& self, auto visit) { return visit(self.keys, self.checked); }
};

inline constexpr Table<ExcerptName, InheritedExcerpt> inherited_excerpts{hospital_table::inherited_excerpts};
inline constexpr Table<ExcerptName, Byte> due_inherited_excerpts{hospital_table::due_inherited_excerpts};

[[nodiscard]] inline std::vector<ExcerptName> inherited_excerpts_of(const WriteSet& step, const Identity& patient) {
  std::vector<ExcerptName> names;
  step.for_each_under(inherited_excerpts, encode(patient),
                      [&](ExcerptName name, const InheritedExcerpt& /*row*/) { names.push_back(std::move(name)); });
  return names;
}

inline void queue_inherited_excerpts(WriteSet& step, const Identity& patient) {
  for (const ExcerptName& name : inherited_excerpts_of(step, patient)) step.put(due_inherited_excerpts, name, Byte{1});
}

}  // namespace caduceus::roles
