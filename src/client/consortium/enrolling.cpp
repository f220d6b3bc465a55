#include "client/consortium/enrolling.h"

#include "client/consortium/authority_client.h"

namespace caduceus {
namespace {

// Pending is what the newcomer makes itself.
struct Pending {
  sup::Authority authority;  // the authority that the keys are for
  PendingRegistration registration;
  TlsKey tls;
  std::optional<SealingKey> sealing;
  std::optional<BlsKey> consensus;

  static auto fields(auto& self) { return std::tie(self.authority, self.registration, self.tls, self.sealing, self.consensus); }
};

Pending make_keys(const Identity& identity, const sup::Authority& authority) {
  SystemRandom random;
  Pending made;
  made.authority = authority;
  made.registration = begin_registration(authority.parameters.signing, identity, random);
  made.tls = TlsKey::of(make_tls_key());
  if (identity.role != Role::miner) made.sealing = SealingKey::random(identity, random);
  if (identity.role == Role::hospital) made.consensus = BlsKey::random(random);
  return made;
}

// Returns the keys that this enrolment began with, or new ones.
Result<Pending> keys_for(const EnrolmentToken& token, const MemberFolder& folder, const sup::Authority& authority,
                         const SecretBytes& passphrase, const Speaker& speaker) {
  if (std::filesystem::exists(folder.pending())) {
    TRY(Pending pending, open_file<Pending>(folder.pending(), passphrase));
    const Identity& begun = pending.registration.request.identity;
    if (begun != token.identity || pending.authority != authority) {
      return speaker.fail(Phrase::other_enrolment_begun, {folder.path().string(), to_string(begun), to_string(token.identity)});
    }
    return pending;
  }
  Pending pending = make_keys(token.identity, authority);
  TRY_VOID(make_folder(folder.path()));
  TRY_VOID(seal_file(folder.pending(), pending, passphrase));
  return pending;
}

Result<MemberSecrets> ask_for_keys(const EnrolmentToken& token, Pending pending, AuthorityClient& client, const Speaker& speaker) {
  TRY(Bytes certificate_request, certificate_request(pending.tls.bytes()));
  TRY(Enrolled enrolled, client.ask(EnrolmentRequest{token.secret.copy(), pending.registration.request, {std::move(certificate_request)}}));

  auto keys = accept_keys(pending.authority.parameters, pending.registration, enrolled.keys);
  if (!keys) return speaker.refuse(Phrase::wrong_keys_issued, keys.error());
  SystemRandom random;
  MemberSecrets secrets{{}, *std::move(keys), std::move(pending.tls), std::move(pending.sealing), std::move(pending.consensus)};
  Member& known = secrets.known;
  known.identity = token.identity;
  known.hospital = token.hospital;
  known.authority = pending.authority;
  known.certificate = enrolled.certificate;
  known.public_point = secrets.keys.signing.public_point;
  if (secrets.sealing) known.sealing = publish(*secrets.sealing, random);
  if (secrets.consensus) known.consensus = ConsensusKey::of(*secrets.consensus);
  known.sign(secrets.keys.signing, random);
  TRY_VOID(check(secrets.credentials()));
  if (const auto is_right = known.check(); !is_right) return speaker.refuse(Phrase::authoritys_answer, is_right.error());
  return secrets;
}

Result<MemberSecrets> get_keys(const EnrolmentToken& token, const MemberFolder& folder, const SecretBytes& passphrase,
                               const Speaker& speaker) {
  TRY(AuthorityClient client, AuthorityClient::connect(token.address.value, token.server));
  TRY(const sup::Authority authority, client.ask(AskAuthority{}));
  if (const auto is_right = authority.check(); !is_right) return speaker.refuse(Phrase::authoritys_parameters, is_right.error());
  TRY(Pending pending, keys_for(token, folder, authority, passphrase, speaker));
  TRY(MemberSecrets secrets, ask_for_keys(token, std::move(pending), client, speaker));
  TRY_VOID(seal_file(folder.keystore(), secrets, passphrase));
  return secrets;
}

}  // namespace

Enrolment enrolment_in(const MemberFolder& folder) {
  const bool has_keys = std::filesystem::exists(folder.keystore()), is_pending = std::filesystem::exists(folder.pending());
  if (has_keys && std::filesystem::exists(folder.known()) && !is_pending) return Enrolment::done;
  return has_keys || is_pending ? Enrolment::begun : Enrolment::none;
}

Result<MemberSecrets> enrol(const EnrolmentToken& token, const MemberFolder& folder, const SecretBytes& passphrase,
                            const Speaker& speaker) {
  const bool is_done = enrolment_in(folder) == Enrolment::done;
  const bool has_keys = std::filesystem::exists(folder.keystore());
  TRY(MemberSecrets secrets, has_keys ? folder.open(passphrase) : get_keys(token, folder, passphrase, speaker));
  if (secrets.known.identity != token.identity) {
    return speaker.fail(Phrase::other_has_enrolled, {to_string(secrets.known.identity), folder.path().string()});
  }
  if (is_done) return secrets;
  TRY_VOID(write_durably(folder.known(), encode(secrets.known), IfExists::replace));
  std::error_code ignored;  // what is left of it does no harm: the next call takes it away
  std::filesystem::remove(folder.pending(), ignored);
  return secrets;
}

}  // namespace caduceus
