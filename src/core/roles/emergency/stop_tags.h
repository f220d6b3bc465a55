// Defines stop tags, by which a stop that a reader does not get still marks that medicine in the records of any hospital
// (docs/protocol.md §17). The patient's hospitals share a key that the reader lacks, so the reader cannot test a guess against a tag.
#pragma once

#include <set>

#include "core/base/identity.h"
#include "core/base/secret.h"
#include "core/crypto/key_agreement.h"

namespace caduceus::roles {

// The wallet derives the stop key K_S for this use.
constexpr std::string_view stop_key_use = "stop-key";

using StopTag = std::uint64_t;
// `ingredient` is one of clinical::ingredient_keys().
[[nodiscard]] StopTag stop_tag(const SecretKey& key, std::string_view ingredient);

// Names the entry of a medicine that is current, paused or planned. An entry appears once for each key of its ingredients.
struct TaggedMedicine {
  RecordPlace record{};
  std::uint32_t position = 0;  // clinical::Entry::position
  StopTag tag = 0;

  static auto fields(auto& self, auto visit) { return visit(self.record, self.position, self.tag); }
  friend auto operator<=>(const TaggedMedicine&, const TaggedMedicine&) = default;
};

// An entry is possibly outdated if any of its tags is among the `stopped` of any hospital and right of the same patient.
struct StopTags {
  static constexpr std::size_t most_medicines = 16'384, most_stopped = 4096, block = 16;

  List<TaggedMedicine, most_medicines> medicines{};  // of the covered records, ascending
  List<StopTag, most_stopped> stopped{};  // by records that the reader does not get, ascending and with fillers

  static auto fields(auto& self, auto visit) { return visit(self.medicines, self.stopped); }
  friend bool operator==(const StopTags&, const StopTags&) = default;
};

// Fills the tags up to a positive multiple of StopTags::block. A hospital uses the same fillers under every right, so comparing two
// lists does not single them out. REQUIRES: there are at most StopTags::most_stopped.
[[nodiscard]] std::vector<StopTag> with_fillers(std::set<StopTag> tags, const SecretKey& key, const Identity& hospital);

}  // namespace caduceus::roles
