// Adds catalogue grants to the parties of sharing.h.
#pragma once

#include "core/crypto/catalogue_grant.h"
#include "test/sharing.h"

namespace caduceus {

struct CatalogueSharing : Sharing {
  const Identity& storing = hospital.signing.identity;
  const Withheld unticked{RecordPlace{1, 7}, {{{{1, 3}, record_digest(as_bytes("record 1.3"))}}}};

  [[nodiscard]] CatalogueGrant catalogue_grant(std::uint16_t topics = 0, const std::optional<Identity>& team = {}) {
    const GrantTerms terms = must(seal_terms({{}, {{{1, 2}, {1, 5}}}, topics, team}, unticked, patient_side.keys(), rng));
    return must(make_catalogue_grant(catalogue_policy(policy(), terms), terms, patient_side, factors(terms.chosen.items)));
  }
  [[nodiscard]] GrantRequest shown(const Grant& given) { return must(show_grant(ppub, doctor.signing, licence, given, now, rng)); }
};

}  // namespace caduceus
