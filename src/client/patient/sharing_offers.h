// Finds what the readers of open consents lack, so that the patient can decide about it (docs/protocol.md §17, "The wallet").
#pragma once

#include "client/patient/patient_proposal.h"

namespace caduceus {

enum class OfferKind : std::uint8_t {
  held_back,
  update,  // a correction, a stop or a new allergy that no grant brings to the reader
  hospital,  // where a consent that follows does not
};

struct SharingOffer {
  OfferKind kind = OfferKind::held_back;
  roles::patient::HeldGrant grant{};  // of the consent that would be extended
  Identity reader{};
  Identity hospital{};
  std::set<RecordPlace> records{};
};
[[nodiscard]] std::vector<SharingOffer> sharing_offers(const roles::WriteSet& step, Time now);
// Later records are offered again.
void decline_offer(roles::WriteSet& step, const SharingOffer& offer);
// Notes whether the patient wants this grant's consent to follow at a hospital. If not, that is never offered.
void note_following_wish(roles::WriteSet& step, const roles::patient::HeldGrant& grant, const Identity& hospital, bool is_wanted);

void add_offers(std::vector<Operation<Wallet>>& table);

}  // namespace caduceus
