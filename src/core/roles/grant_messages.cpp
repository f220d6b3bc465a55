#include "core/roles/grant_messages.h"

#include "core/crypto/primitives/hash.h"

namespace caduceus::roles {
namespace {

constexpr std::string_view team_grant_use = "team-grant";

Bytes32 catalogue_grant_parties(const Identity& patient, const Identity& doctor) {
  return hash({as_bytes("catalogue grant"), encode(patient), encode(doctor)});
}

}  // namespace

SealedCatalogueGrant seal_grant(const Identity& patient, const Identity& doctor, const AgreedKeys& keys,
                                const CatalogueGrantContent& content, Rng& rng) {
  return {{seal(keys.to_initiator, catalogue_grant_parties(patient, doctor), encode_secret(content).expose(), rng)}};
}

Checked<CatalogueGrantContent> open_grant(const Identity& patient, const Identity& doctor, const AgreedKeys& keys,
                                          const SealedCatalogueGrant& sealed) {
  TRY(const SecretBytes plain, open(keys.to_initiator, catalogue_grant_parties(patient, doctor), sealed.sealed.value));
  TRY(CatalogueGrantContent content, decode<CatalogueGrantContent>(plain.expose()));
  const Policy& policy = content.grant.grant.policy;
  if (policy.patient != patient || policy.doctor != doctor || content.grant.terms.team) return reject(Reject::grant_not_for_us);
  return content;
}

SealedTo seal_team_grant(const Party& recipient, const CatalogueGrantContent& content, Rng& rng) {
  return seal_to(recipient.key.identity, recipient.sealing, team_grant_use, encode_secret(content).expose(), rng);
}

Checked<CatalogueGrantContent> open_team_grant(const SealingKey& self, const Identity& patient, const Identity& team,
                                               const SealedTo& sealed) {
  TRY(const SecretBytes plain, open_sealed(self, team_grant_use, sealed));
  TRY(CatalogueGrantContent content, decode<CatalogueGrantContent>(plain.expose()));
  if (content.grant.grant.policy.patient != patient) return reject(Reject::grant_not_for_us);
  if (content.grant.terms.team != team) return reject(Reject::team_other);
  return content;
}

Bytes32 taken_back_subject(const Identity& reader, const TransactionHash& first_version) {
  return hash({as_bytes("taken back"), encode(reader), first_version});
}

Bytes32 taken_back_subject(const Identity& reader, const RecordDigest& digest) {
  return hash({as_bytes("taken back"), encode(reader), digest});
}

Bytes32 released_subject(const Bytes32& policy, const TransactionHash& htxm) { return hash({as_bytes("released"), policy, htxm}); }

Bytes32 history_answered_subject(const Identity& reader, const TransactionHash& last) {
  return hash({as_bytes("history answered"), encode(reader), last});
}

Bytes32 excluded_content_subject(const RecordDigest& digest) { return hash({as_bytes("excluded content"), digest}); }

Bytes32 names_due_subject(const Identity& hospital, const Identity& reader, std::uint32_t number) {
  return hash({as_bytes("names due"), encode(hospital), encode(reader), encode(number)});
}

Bytes32 hidden_as_repeat_subject(const TransactionHash& first_version) { return hash({as_bytes("hidden as repeat"), first_version}); }

Bytes32 shown_in_emergencies_subject(const TransactionHash& first_version) {
  return hash({as_bytes("shown in emergencies"), first_version});
}

Bytes32 outdated_subject(const TransactionHash& htxm) { return hash({as_bytes("outdated"), htxm}); }

Bytes32 outdated_subject(const TransactionHash& htxm, std::uint32_t position) {
  return hash({as_bytes("outdated"), htxm, encode(position)});
}

}  // namespace caduceus::roles
