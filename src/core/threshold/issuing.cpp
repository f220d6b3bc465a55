#include "core/threshold/issuing.h"

#include "core/chain/sup_transaction.h"
#include "core/crypto/multi_signature.h"

namespace caduceus::threshold {
namespace {

constexpr std::string_view key_part_use = "key-part";

// Product names a holder's products in G1 in the order in which they are sent. Only a patient gets the last two.
enum Product : std::uint8_t { of_agreement, of_k0, of_k1, of_statement, of_account_k0, of_account_k1 };
constexpr std::array<SecretName, 6> secret_of_product{SecretName::agreement, SecretName::aggregate, SecretName::aggregate,
                                                      SecretName::accounts,  SecretName::aggregate, SecretName::aggregate};

constexpr std::size_t index_of(SecretName secret) { return static_cast<std::size_t>(secret); }
bool is_of_patient(const Admission& admission) { return admission.identity.role == Role::patient; }
std::size_t product_count(const Admission& admission) { return is_of_patient(admission) ? 6 : 4; }

// OpenKeyPart is the content of a KeyPart. Each share in it has been multiplied by λ, so parts add up as they are.
struct OpenKeyPart {
  Secret<Scalar> response;
  Secret<G2> agreement_g2;
  LinearProof<3> proof;
  WipedVector<G1> products;  // follow the fields, without a count

  static auto fields(auto& self, auto visit) { return visit(self.response, self.agreement_g2, self.proof); }
};

// Issuance is what the holders and the newcomer each derive from the admission and the nonce commitments.
struct Issuance {
  Bytes32 id{};
  std::vector<HolderNumber> holders;
  G1 public_point;  // L
  Scalar factor;    // f
  Bytes statement;  // of the account

  [[nodiscard]] Scalar binding_factor(HolderNumber holder) const {
    return hash_to_scalar(ScalarHash::h2, {as_bytes("binding"), id, encode(holder)});
  }
  [[nodiscard]] G1 nonce(const NonceCommitment& one) const { return one.hiding + binding_factor(one.holder) * one.binding; }
};

Bytes statement_of_account(const Bytes32& net, const Admission& admission, const G1& public_point) {
  if (is_of_patient(admission))
    return patient_account_statement(net, {admission.account, patient_key_hash(admission.identity, public_point), {}});
  return account_statement(net, {admission.identity, EncodedG1::of(public_point), {}, {}, {}, admission.account, {}});
}

Checked<Issuance> issuance_of(const Issuers& issuers, const Admission& admission, const NonceCommitments& quorum) {
  Issuance issuance{digest("issuance", issuers.net, issuers.secrets, admission, quorum), holders_of(quorum.items), {}, {}, {}};
  for (const SharedSecret& secret : issuers.secrets) TRY_VOID(secret.check_quorum(issuance.holders));
  G1 point = admission.commitment;
  for (const NonceCommitment& one : quorum.items) point += issuance.nonce(one);
  TRY(issuance.public_point, not_identity(normalised(point)));
  issuance.factor = identity_factor(admission.identity, issuers.parameters.signing, issuance.public_point);
  issuance.statement = statement_of_account(issuers.net, admission, issuance.public_point);
  return issuance;
}

std::vector<G1> product_bases(const Admission& admission, const Issuance& issuance) {
  const Bytes id = encode(admission.identity);
  std::vector<G1> bases{hash_to_g1(PointHash::key_agreement, {id}), hash_to_g1(PointHash::signature0, {id}),
                        hash_to_g1(PointHash::signature1, {id}), hash_to_g1(PointHash::bls_message, {issuance.statement})};
  if (is_of_patient(admission)) {
    for (const PointHash which : {PointHash::signature0, PointHash::signature1})
      bases.push_back(hash_to_g1(which, {encode(admission.account)}));
  }
  return bases;
}

G1 weighted_share_key(const Issuers& issuers, const Issuance& issuance, SecretName secret, HolderNumber holder) {
  return lagrange(issuance.holders, holder) * committed_share(issuers.secrets[index_of(secret)].commitments.items, holder);
}

// States that each product has the logarithm of its share key. The witnesses are the shares of all secrets but s_sig.
Relation<3> products_relation(const Issuers& issuers, const Issuance& issuance, HolderNumber holder, std::span<const G1> bases,
                              std::span<const G1> products) {
  Relation<3> relation{digest(key_part_use, issuance.id, holder), {}};
  const auto add = [&](const G1& image, SecretName secret, const G1& base) {
    relation.equations.push_back({image, {}});
    relation.equations.back().bases[index_of(secret) - 1] = base;
  };
  for (const SecretName secret : {SecretName::agreement, SecretName::aggregate, SecretName::accounts}) {
    add(weighted_share_key(issuers, issuance, secret, holder), secret, G1::generator());
  }
  for (std::size_t i = 0; i < bases.size(); ++i) add(products[i], secret_of_product[i], bases[i]);
  return relation;
}

Checked<OpenKeyPart> open_key_part(const Admission& admission, const PendingRegistration& pending, const KeyPart& part) {
  const auto bytes = open_sealed({admission.identity, pending.secret_value.copy(), admission.commitment}, key_part_use, part.sealed);
  if (!bytes) return reject(Reject::key_part_invalid);
  Reader reader(bytes->expose());
  OpenKeyPart opened;
  opened.products.resize(product_count(admission));
  const auto take = [&](auto& value) { return read(reader, value).has_value(); };
  if (!take(opened) || !std::ranges::all_of(opened.products, take) || reader.left() != 0) return reject(Reject::key_part_invalid);
  return opened;
}

}  // namespace

Checked<void> Admission::check() const {
  const bool fits = (identity.role == Role::patient && account.role == Role::patient_med) ||
                    (identity.role == Role::hospital && account == identity) ||
                    ((identity.role == Role::doctor || identity.role == Role::miner) && account.role == Role::hospital);
  if (!fits) return reject(Reject::transaction_parties);
  return {};
}

Checked<IssuingSession> begin_issuing(const Issuers& issuers, const IssuingShares& shares, const Admission& committed,
                                      const RegistrationRequest& request, Rng& rng) {
  TRY_VOID(committed.check());
  if (request.identity != committed.identity) return reject(Reject::token_identity);
  if (request.commitment != committed.commitment) return reject(Reject::token_used);
  TRY_VOID(verify_request(issuers.parameters.signing, request));
  const KeyShare& signing = shares[index_of(SecretName::signing)];
  SecretScalars nonces = hedged_nonces(digest("admission", committed), {&signing.value.expose(), 1}, 2, rng);
  const NonceCommitment commitment{signing.holder, published(nonces[0] * G1::generator()), published(nonces[1] * G1::generator())};
  return IssuingSession{committed, commitment, OneTimeScalars(std::move(nonces))};
}

Checked<KeyPart> issue_part(const Issuers& issuers, const IssuingShares& shares, IssuingSession& session, const NonceCommitments& quorum,
                            Rng& rng) {
  TRY(const SecretScalars nonces, session.nonces.take());
  if (std::ranges::count(quorum.items, session.commitment) == 0) return reject(Reject::nonce_unknown);
  const Admission& admission = session.admission;
  const HolderNumber holder = session.commitment.holder;
  TRY(const Issuance issuance, issuance_of(issuers, admission, quorum));
  SecretScalars weighted(shares.size(), lagrange(issuance.holders, holder));
  for (std::size_t i = 0; i < shares.size(); ++i) weighted[i] *= shares[i].value.expose();

  OpenKeyPart part;
  part.response.expose() =
      nonces[0] + issuance.binding_factor(holder) * nonces[1] + issuance.factor * weighted[index_of(SecretName::signing)];
  part.agreement_g2.expose() = weighted[index_of(SecretName::agreement)] * hash_to_g2({encode(admission.identity)});
  const std::vector<G1> bases = product_bases(admission, issuance);
  for (std::size_t i = 0; i < bases.size(); ++i) part.products.push_back(weighted[index_of(secret_of_product[i])] * bases[i]);
  part.proof = products_relation(issuers, issuance, holder, bases, part.products).prove({weighted.begin() + 1, weighted.end()}, rng);

  SecretWriter writer;
  write(writer, part);
  for (const G1& product : part.products) write(writer, product);
  return KeyPart{holder, seal_to(admission.identity, admission.commitment, key_part_use, writer.take().expose(), rng)};
}

Checked<MemberKeys> combine_key_parts(const Issuers& issuers, const Admission& admission, const PendingRegistration& pending,
                                      const NonceCommitments& quorum, std::span<const KeyPart> parts) {
  TRY(const Issuance issuance, issuance_of(issuers, admission, quorum));
  if (parts.size() < issuance.holders.size()) return reject(Reject::holders_too_few);
  if (holders_of(parts) != issuance.holders) return reject(Reject::holder_unknown);
  OpenKeyPart total;
  total.products.resize(product_count(admission));
  for (const KeyPart& part : parts) {
    TRY(const OpenKeyPart opened, open_key_part(admission, pending, part));
    total.response.expose() += opened.response.expose();
    total.agreement_g2.expose() += opened.agreement_g2.expose();
    for (std::size_t i = 0; i < total.products.size(); ++i) total.products[i] += opened.products[i];
  }
  const auto product = [&](Product which) { return Secret<G1>(total.products[which]); };
  auto keys = accept_keys(issuers.parameters, pending,
                          {admission.identity, issuance.public_point, std::move(total.response), product(of_agreement),
                           std::move(total.agreement_g2), product(of_k0), product(of_k1)});
  const G1 signature = published(total.products[of_statement]);
  if (!keys || !verify_part(AffineG2(issuers.accounts_key), issuance.statement, signature)) return reject(Reject::key_part_invalid);
  MemberKeys member{*std::move(keys), signature, std::nullopt};
  if (is_of_patient(admission)) {
    member.account_key = AggregateKey{admission.account, product(of_account_k0), product(of_account_k1)};
    if (!verify_aggregate_key(issuers.parameters, *member.account_key)) return reject(Reject::key_part_invalid);
  }
  return member;
}

Checked<void> check_key_part(const Issuers& issuers, const Admission& admission, const PendingRegistration& pending,
                             const NonceCommitments& quorum, const KeyPart& part) {
  TRY(const Issuance issuance, issuance_of(issuers, admission, quorum));
  const auto commitment = std::ranges::find(quorum.items, part.holder, &NonceCommitment::holder);
  if (commitment == quorum.items.end()) return reject(Reject::holder_unknown);
  TRY(const OpenKeyPart opened, open_key_part(admission, pending, part));
  const auto key = [&](SecretName secret) { return weighted_share_key(issuers, issuance, secret, part.holder); };
  if (!declassify(opened.response.expose() * G1::generator() == issuance.nonce(*commitment) + issuance.factor * key(SecretName::signing)) ||
      !declassify(pairing(G1::generator(), opened.agreement_g2.expose()) ==
                  pairing(key(SecretName::agreement), hash_to_g2({encode(admission.identity)})))) {
    return reject(Reject::key_part_invalid);
  }
  return products_relation(issuers, issuance, part.holder, product_bases(admission, issuance), opened.products)
      .verify(opened.proof, Reject::key_part_invalid);
}

}  // namespace caduceus::threshold
