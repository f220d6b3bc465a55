// Remembers the rights to read that doctors have shown, which are grants, emergencies and authorship, and says whether each still holds
// (docs/protocol.md §17, "Catalogues"). Signatures and proofs are verified before anything here is called.
#pragma once

#include "core/roles/catalogue_request.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/known_rights.h"

namespace caduceus::roles {

struct RightReader {
  Identity patient{};
  bool is_prompted = false;  // a message has told of a change since the reader's last listing

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.is_prompted); }
};

// A catalogue grant's terms, with what the patient's link adds to them.
struct OpenTerms {
  GrantTerms terms{};
  Withheld withheld{};
  SecretKey fillers{};  // draws the tags that pad a catalogue's pages

  static auto fields(auto& self, auto visit) { return visit(self.terms, self.withheld, self.fillers); }
};
// Errors: those of check_terms() and open_withheld().
[[nodiscard]] Checked<OpenTerms> open_terms(const Policy& policy, const GrantTerms& terms, const AgreedKeys& link);

inline constexpr Table<std::pair<RightId, Identity>, RightReader> right_readers{hospital_table::right_readers};
inline constexpr Table<RightId, OpenTerms> granted_terms{hospital_table::granted_terms};

// Returns nothing for a list grant, and for terms that nobody has shown.
[[nodiscard]] std::optional<OpenTerms> terms_of(const WriteSet& step, const Policy& policy);
[[nodiscard]] std::vector<KnownRight> rights_to(const WriteSet& step, const Identity& patient);
// Returns the rights that this reader has shown, whether or not they still hold.
[[nodiscard]] std::vector<PatientRight> rights_of_reader(const WriteSet& step, const Identity& reader, std::size_t most);
// Errors: grant_revoked, also after the link was replaced; grant_expired, name_replaced, representation_ended; as check_still_shared().
[[nodiscard]] Checked<void> check_in_force(const WriteSet& step, const Policy& policy, Time now);

// Keeps a grant, for no reader yet. `terms` is null for a list grant. Errors: those of check_in_force().
[[nodiscard]] Checked<KnownRight> keep_grant(WriteSet& step, const Policy& policy, const OpenTerms* terms, Time now);
// These let the reader list a right from now on, and log the first listing where the protocol says so.
// Errors: those of check_in_force() and check_reader().
[[nodiscard]] Checked<void> admit_grant(WriteSet& step, const GrantRequest& request, const OpenTerms* terms, Time now);
void admit_emergency(WriteSet& step, const EmergencyRight& right, const VerifiedEmergency& verified, Time now);
void admit_author(WriteSet& step, const Identity& patient, const Licence& licence, Time now);

// Ends the emergencies that were proved under the patient's present link.
void end_emergencies(WriteSet& step, const Identity& patient);

// Looks at a few lists of name tags from the cursor on, and deletes those whose reader has no grant. A list may come a day before its
// grant. Returns the next cursor.
[[nodiscard]] ConsoleCursor sweep_hidden_names(WriteSet& step, const ConsoleCursor& cursor, Time now);

// Says who asks, where and when. The licence is verified, and is from the hospital that the reader's account names.
struct ReaderView {
  Identity hospital{};
  Licence licence{};
  Time now{};
  std::function<std::vector<Bytes32>(const Identity& patient)> keyslots{};  // that MED names
};
// Returns a right that this reader has shown, if it still holds.
// Errors: right_unknown, team_other, emergency_expired, emergency_barred, emergency_marks; those of check_in_force() and check_author().
[[nodiscard]] Checked<KnownRight> right_in_force(const WriteSet& step, const RightId& id, const ReaderView& view);

}  // namespace caduceus::roles
