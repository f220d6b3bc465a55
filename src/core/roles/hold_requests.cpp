#include "core/roles/hold_requests.h"

#include "core/base/signed_part.h"

namespace caduceus::roles {
namespace {

constexpr std::string_view opaque_purpose = "opaque-access";

}  // namespace

OpaqueLog sign_opaque_log(const G1& ppub, const SigningKey& hospital, OpaqueLog page, Rng& rng) {
  for (auto& [opaque, disclosed] : page.entries.items) {
    opaque.signature = sign(ppub, hospital, opaque_purpose, signed_part(opaque), rng);
    if (disclosed) disclosed->logged = sign_entry(ppub, hospital, disclosed->logged.entry, rng);
  }
  return page;
}

Checked<void> verify_opaque_log(const G1& ppub, const VerificationKey& hospital, const Identity& patient, const LogHead& asked,
                                const OpaqueLog& page) {
  LogHead head = !page.entries.items.empty() && page.entries.items.front().first.previous == asked ? asked : LogHead{};
  for (const auto& [opaque, disclosed] : page.entries.items) {
    if (opaque.patient != patient || opaque.previous != head) return reject(Reject::access_log);
    if (disclosed && entry_hash(disclosed->logged.entry) != opaque.entry) return reject(Reject::access_log);
    TRY_VOID(verify(ppub, hospital, opaque_purpose, signed_part(opaque), opaque.signature));
    head = opaque.head();
  }
  return {};
}

}  // namespace caduceus::roles
