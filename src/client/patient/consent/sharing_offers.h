// Finds what the readers of open consents lack, so that the patient can decide about it (docs/protocol.md §17, "The wallet").
#pragma once

#include "client/patient/consent/patient_proposal.h"

namespace caduceus {

enum class OfferKind : std::uint8_t {
  held_back,
  update,  // a correction, a stop or a new allergy that no grant brings to the reader
  hospital,  // where a consent that follows does not
  large,  // a later record that is too long for the wallet to look into
  renewal,  // of a consent that ended with earlier keys; it has no grant and no hospital
  expired,  // likewise, of one that kept a doctor up to date and has lately run out
  older_terms,  // to give an open consent again with terms of version 2; it has no hospital
  other_hospitals,  // to tell the paused hospitals of a reader what to look for
  repeats,  // to take back later records that the reader has, and that give away a sensitive one
};

struct SharingOffer {
  Bytes32 id{};
  OfferKind kind = OfferKind::held_back;
  roles::patient::PolicyId grant{};  // of the consent that would be extended
  Identity reader{};
  Identity hospital{};
  std::set<RecordPlace> records{};
  std::set<RecordPlace> history{};  // those of the records that are held back as history, or correct such a record
  clinical::Topics topics = 0;  // that the grant follows
  std::set<Identity> paused{};  // the hospitals that `other_hospitals` is about
};
[[nodiscard]] std::vector<SharingOffer> sharing_offers(const roles::WriteSet& step, Time now);
// Later records are offered again. Paused hospitals stay so.
void decline_offer(roles::WriteSet& step, const SharingOffer& offer, Time now);
// Makes the choice that ends a reader's notice of waiting history, wherever no offer has such history any more
// (docs/protocol.md §17, "Waiting history"). Returns the hospitals that have to be told.
[[nodiscard]] std::set<Identity> note_answered_history(roles::WriteSet& step, Time now);
// Notes whether the patient wants this grant's consent to follow at a hospital. If not, that is never offered.
void note_following_wish(roles::WriteSet& step, const roles::patient::HeldGrant& grant, const Identity& hospital, bool is_wanted);
// Lets a wallet with new keys offer the old one's consents again, and leave out the same records. It can be repeated.
void carry_over_consents(roles::WriteSet& step, const roles::WriteSet& old, Time now);

}  // namespace caduceus
