#include "core/roles/hospital/state/due_excerpts.h"

#include <algorithm>

#include "core/roles/hospital/state/inherited_excerpt_rows.h"

namespace caduceus::roles {

void queue_excerpt(WriteSet& step, const Identity& patient, ExcerptQueue queue, const std::optional<RecordPlace>& from) {
  const DueExcerpt before = step.get(due_excerpts, {queue, patient}).value_or(DueExcerpt{0, from});
  step.put(due_excerpts, {queue, patient}, {before.changes + 1, std::min(before.from, from)});
  queue_inherited_excerpts(step, patient);
}

ExcerptDues excerpt_dues(const WriteSet& step, const Identity& patient) {
  return {step.get(due_excerpts, {ExcerptQueue::urgent, patient}), step.get(due_excerpts, {ExcerptQueue::gathered, patient})};
}

void clear_excerpt_dues(WriteSet& step, const Identity& patient, const ExcerptDues& seen) {
  const ExcerptDues present = excerpt_dues(step, patient);
  if (seen.urgent && seen.urgent == present.urgent) step.erase(due_excerpts, {ExcerptQueue::urgent, patient});
  if (seen.gathered && seen.gathered == present.gathered) step.erase(due_excerpts, {ExcerptQueue::gathered, patient});
}

std::size_t count_due_excerpts(const WriteSet& step, std::size_t most) {
  std::size_t rows = 0;
  step.for_each_bytes(due_excerpts.id, {}, {}, [&](ByteView /*key*/, ByteView /*value*/) { return ++rows < most; });
  return rows;
}

}  // namespace caduceus::roles
