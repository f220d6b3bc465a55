// Holds the rules of a request for all hospitals that doctors and patients share (docs/protocol.md §6, "Consent requests").
#pragma once

#include "core/clinical/read/topics.h"
#include "core/roles/letter.h"

namespace caduceus::roles {

[[nodiscard]] inline clinical::Scope clinical_scope(const RequestScope& scope) { return {scope.topics, scope.from.value, scope.to.value}; }

inline constexpr std::string_view referral_purpose = "referral";

// Returns what a Referrer signs.
[[nodiscard]] inline Bytes referral_statement(const Identity& patient, const Identity& colleague, Time time,
                                              const ScopedQuestion& request) {
  Writer writer;
  write(writer, patient);
  write(writer, colleague);
  write(writer, time);
  write(writer, request.question);
  write(writer, request.scope);
  return writer.take();
}

// Verifies that the doctor with this key passed the request on to the colleague. Errors: letter_parties, signature_….
[[nodiscard]] inline Checked<void> verify_referrer(const G1& ppub, const VerificationKey& key, const Identity& patient,
                                                   const Identity& colleague, const ScopedQuestion& request) {
  const auto& referrer = request.referrer;
  if (!referrer || referrer->doctor != key.identity || key.identity.role != Role::doctor) return reject(Reject::letter_parties);
  return verify(ppub, key, referral_purpose, referral_statement(patient, colleague, referrer->time, request), referrer->signature);
}

}  // namespace caduceus::roles
