// Defines the tags by which a patient tells a hospital which names to look for in its records, without telling the names (docs/protocol.md
// §17). The hospital has the key, so its operator can confirm a guess. No reader ever sees a tag.
#pragma once

#include "core/crypto/key_agreement.h"

namespace caduceus::roles {

using NameTag = ByteArray<16>;

// Returns K_N, from the keys of the patient's link with the hospital.
[[nodiscard]] SecretKey name_tag_key(const AgreedKeys& link);

enum class NameTagKind : std::uint8_t {
  words = 1,  // a diagnosis, a reason or a substance, written as a run of words (core/clinical/read/mentions.h)
  ingredient,  // one of the ingredient_keys() of a medicine
};
[[nodiscard]] NameTag name_tag(const SecretKey& key, NameTagKind kind, std::string_view name);

struct TaggedName {
  NameTag tag{};
  std::optional<RecordPlace> after{};  // The tag applies to the records beyond this number, or else to all.

  [[nodiscard]] bool applies_to(const RecordPlace& place) const { return !after || *after < place; }
  static auto fields(auto& self, auto visit) { return visit(self.tag, self.after); }
  friend bool operator==(const TaggedName&, const TaggedName&) = default;
};

constexpr std::size_t most_name_tags = 4096;  // in one list
constexpr std::size_t name_tag_block = 32;  // A wallet pads each list to a multiple of this.
constexpr std::size_t most_name_lists = 256;  // of one patient at a hospital
using TaggedNames = List<TaggedName, most_name_tags>;

}  // namespace caduceus::roles
