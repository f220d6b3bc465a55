// Enrols a newcomer: it makes its keys, and has the authority issue its part of them (docs/protocol.md §2), or k
// hospitals (§12). The certificate that the token pins says which.
//
// What the newcomer made is on disk before it asks, and what it was given is on disk before enrol() returns. Wherever it
// stops in between, the same call goes on: the authority answers the same request as it did before.
// The hospitals issue another L each time, so the keystore is written last, and only what was written with it counts.
#pragma once

#include "client/consortium/member.h"
#include "client/consortium/speaker.h"

namespace caduceus {

enum class Enrolment { none, begun, done };
// Says how far somebody has enrolled in a folder.
[[nodiscard]] Enrolment enrolment_in(const MemberFolder& folder);

// Enrols the token's identity in the folder, or goes on with that, or opens its keys if it is done. A passphrase that is
// new is the folder's from now on. Errors: another identity's enrolment in the folder; another passphrase than it began
// with; an authority or hospital that does not answer, refuses, or issues wrong keys; a new hospital that waits for the
// members.
[[nodiscard]] Result<MemberSecrets> enrol(const EnrolmentToken& token, const MemberFolder& folder, const SecretBytes& passphrase,
                                          const Speaker& speaker);

}  // namespace caduceus
