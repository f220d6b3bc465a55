// Defines a hospital's privacy notice, and the two front desk requests for it (docs/protocol.md §2, "Directories").
#pragma once

#include "core/roles/directory.h"

namespace caduceus::roles {

inline constexpr std::size_t longest_privacy_notice = 32'768;  // bytes in each language
// A notice is plain text. It is empty until the hospital publishes one.
using PrivacyNotice = Bilingual<longest_privacy_notice>;

// The hospital's own. Answered by Done once the notice is on disk.
struct SetPrivacyNotice {
  PrivacyNotice notice;

  static auto fields(auto& self, auto visit) { return visit(self.notice); }
};

// Any member's. Answered by the PrivacyNotice.
struct AskPrivacyNotice {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

}  // namespace caduceus::roles
