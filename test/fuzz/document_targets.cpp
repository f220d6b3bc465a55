// Fuzzes the readers of CDA and DICOM.
#include <algorithm>

#include "core/base/check.h"
#include "core/base/shown_text.h"
#include "core/clinical/original.h"
#include "host/formats/cda.h"
#include "host/formats/dicom.h"
#include "test/fuzz/target.h"

namespace caduceus::fuzz {
namespace {

FUZZ_TARGET(cda) {
  const bool is_recognised = formats::is_cda(as_text(input));
  const auto derived = formats::read_cda(as_text(input));
  accepted = is_recognised && derived;
  if (!derived) return;
  const auto record = formats::derived_record(*derived, input, formats::cda_media_type);
  if (!record) return;
  const auto original = clinical::original_in(as_text(std::get<Bytes>(record->content)));
  CHECK(original && std::ranges::equal(original->bytes, input));
  CHECK(std::ranges::all_of(record->keywords, [](const std::string& word) { return word.size() <= 64; }));
}

FUZZ_TARGET(dicom) {
  const auto heading = formats::read_dicom(as_text(input));
  accepted = heading.has_value();
  if (!accepted) return;
  CHECK(!heading->title.empty() && heading->title == one_line(heading->title));
  CHECK(heading->date.empty() || clinical::seconds_of(heading->date));
}

}  // namespace
}  // namespace caduceus::fuzz
