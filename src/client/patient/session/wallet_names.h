// Keeps the names that a wallet shows: all hospitals', and those of the doctors in its own history (docs/protocol.md §2,
// "Directories"). They are in its encrypted tables, since they say who treats the patient.
#pragma once

#include "client/patient/session/wallet.h"
#include "core/roles/people/directory_excerpt.h"

namespace caduceus {

struct HeldDoctorName {
  Identity employer;
  Identity source{};  // the hospital that was asked last
  Time asked{};       // not kept up for the mailbox host
  Time issued{};      // of the directory that `listed` is from
  std::optional<roles::ListedDoctor> listed{};

  static auto fields(auto& self, auto visit) { return visit(self.employer, self.source, self.asked, self.issued, self.listed); }
};
void keep_doctor_name(roles::WriteSet& step, const Identity& doctor, const HeldDoctorName& held, Rng& rng);

// Returns the employer of a record's author, if that is not the hospital for which the record was signed: they wrote in an emergency.
[[nodiscard]] std::optional<Identity> outside_employer(const roles::WriteSet& step, const RecordTerms& record);

// Says which of the reachable hospitals to ask about which doctors. Each knows already that they deal with the patient.
[[nodiscard]] std::map<Identity, std::vector<roles::WantedName>> names_to_ask(const roles::WriteSet& step, const Identity& host,
                                                                              const std::set<Identity>& reachable, Time now);

// Fetches the names that are missing or have changed, from hospitals that have answered lately. Without news it asks at most
// every ten seconds. What fails is done the next time.
void refresh_names(Wallet& wallet, bool has_news);
// Asks a fallback for the names of doctors who have just written through it.
void fetch_names_from_fallback(Wallet& wallet, const Identity& fallback);

// Says whether the employer's directory lists the doctor as dismissed. If the held entry does, it is fetched again first.
[[nodiscard]] bool is_listed_as_dismissed(Wallet& wallet, const Identity& employer, const Identity& doctor);

// Returns the held names, as directories that list no other doctors.
[[nodiscard]] KnownNames held_names(const roles::WriteSet& step);
// Copies the names from the wallet whose keys are replaced.
void carry_over_names(roles::WriteSet& step, const roles::WriteSet& old, Rng& rng);

}  // namespace caduceus
