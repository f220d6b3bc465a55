#include "core/threshold/dealing.h"

namespace caduceus::threshold {
namespace {

Scalar share_pad(const Deal& deal, HolderNumber holder, const G1& agreed) {
  return hash_to_scalar(ScalarHash::h0, {as_bytes("deal-share"), deal.terms, encode(deal.dealer), encode(holder), deal.ephemeral.encode(),
                                         encode_secret(agreed).expose()});
}

Checked<Secret<Scalar>> own_share_in(const Deal& deal, const RoundKey& key) {
  const Secret<G1> agreed(key.value.expose() * deal.ephemeral);
  return deal.open_share(key.holder, agreed.expose());
}

Relation<1> complaint_relation(const Deal& deal, const Complaint& complaint, const G1& round_key) {
  return {digest("complaint", deal.id(), complaint.holder), {{round_key, {G1::generator()}}, {complaint.agreed, {deal.ephemeral}}}};
}

Relation<1> receipt_relation(const DealTerms& terms, HolderNumber holder, const G1& share_key) {
  return {digest("share-receipt", terms.id(), holder), {{share_key, {G1::generator()}}}};
}

}  // namespace

Checked<void> DealTerms::check() const {
  if (threshold == 0 || threshold > recipients.items.size() || recipients.items.size() > most_holders) return reject(Reject::deal_terms);
  const bool follows = previous ? previous->name == name && previous->round < round : name == SecretName::vault;
  if (!follows) return reject(Reject::deal_terms);
  for (const Recipient& recipient : recipients.items) {
    const auto is_same = [&](const Recipient& other) { return other.hospital.name == recipient.hospital.name; };
    if (recipient.hospital.role != Role::hospital || std::ranges::count_if(recipients.items, is_same) != 1)
      return reject(Reject::holder_unknown);
  }
  return {};
}

Bytes32 DealTerms::id() const { return digest("deal-terms", *this); }
Bytes32 Deal::id() const { return digest("deal", terms, dealer, commitments, ephemeral, shares); }

Checked<Secret<Scalar>> Deal::open_share(HolderNumber holder, const G1& agreed) const {
  if (holder == 0 || holder > shares.items.size()) return reject(Reject::holder_unknown);
  Secret<Scalar> share(shares.items[holder - 1U] - share_pad(*this, holder, agreed));
  if (!declassify(share.expose() * G1::generator() == committed_share(commitments.items, holder))) return reject(Reject::deal_share);
  return share;
}

Deal make_deal(const DealTerms& terms, const KeyShare& own, Rng& rng) {
  CHECK(terms.check());
  const std::size_t k = terms.threshold;
  // The logarithms are the k coefficients, the ephemeral secret, and the secret that shows who deals.
  SecretScalars logarithms = random_scalars(k + 1, rng);
  logarithms.push_back(own.value.expose());
  if (terms.previous) logarithms[0] = own.value.expose();

  Deal deal{terms.id(), own.holder, {}, published(logarithms[k] * G1::generator()), {}, {}};
  for (std::size_t i = 0; i < k; ++i) deal.commitments.items.push_back(published(logarithms[i] * G1::generator()));
  HolderNumber holder = 0;
  for (const Recipient& recipient : terms.recipients.items) {
    ++holder;
    Secret<Scalar> share;
    for (std::size_t i = k; i-- > 0;) (share.expose() *= Scalar(holder)) += logarithms[i];
    const Secret<G1> agreed(logarithms[k] * recipient.round_key);
    deal.shares.items.push_back(published(share.expose() + share_pad(deal, holder, agreed.expose())));
  }
  deal.proof = prove_logarithms(deal.id(), logarithms, rng);
  return deal;
}

Complaint make_complaint(const Deal& deal, const RoundKey& key, Rng& rng) {
  const Scalar& secret = key.value.expose();
  Complaint complaint{deal.dealer, key.holder, published(secret * deal.ephemeral), {}};
  complaint.proof = complaint_relation(deal, complaint, secret * G1::generator()).prove({secret}, rng);
  return complaint;
}

ShareReceipt make_receipt(const DealTerms& terms, const KeyShare& share, Rng& rng) {
  const Scalar& secret = share.value.expose();
  return {share.holder, receipt_relation(terms, share.holder, secret * G1::generator()).prove({secret}, rng)};
}

Checked<void> verify_receipt(const DealTerms& terms, const SharedSecret& made, const ShareReceipt& receipt) {
  TRY(const G1 key, made.share_key(receipt.holder));
  return receipt_relation(terms, receipt.holder, key).verify(receipt.proof, Reject::deal_share);
}

DealRound::DealRound(DealTerms terms) : terms_(std::move(terms)) { CHECK(terms_.check()); }

Checked<G1> DealRound::round_key(HolderNumber holder) const {
  if (holder == 0 || holder > terms_.recipients.items.size()) return reject(Reject::holder_unknown);
  return terms_.recipients.items[holder - 1U].round_key;
}

Checked<void> DealRound::add(const Deal& deal) {
  if (!takes_deals_ || deal.terms != terms_.id() || deal.commitments.items.size() != terms_.threshold ||
      deal.shares.items.size() != terms_.recipients.items.size()) {
    return reject(Reject::deal_terms);
  }
  TRY(const G1 dealer_key, terms_.previous ? terms_.previous->share_key(deal.dealer) : round_key(deal.dealer));
  if (std::ranges::count(deals_, deal.dealer, &Deal::dealer) != 0) return reject(Reject::holder_unknown);
  if (terms_.previous && deal.commitments.items.front() != dealer_key) return reject(Reject::deal_secret);
  std::vector<G1> points = deal.commitments.items;
  points.push_back(deal.ephemeral);
  points.push_back(dealer_key);
  TRY_VOID(verify_logarithms(deal.id(), points, deal.proof, Reject::deal_proof));
  deals_.push_back(deal);
  return {};
}

std::vector<Complaint> DealRound::complaints(const RoundKey& key, Rng& rng) const {
  // A right key under a wrong number would complain of every deal, and so show all of its shares.
  CHECK(declassify(round_key(key.holder) == key.value.expose() * G1::generator()));
  std::vector<Complaint> found;
  for (const Deal& deal : deals_) {
    if (!own_share_in(deal, key)) found.push_back(make_complaint(deal, key, rng));
  }
  return found;
}

Checked<void> DealRound::add(const Complaint& complaint) {
  if (takes_deals_ || result_) return reject(Reject::deal_terms);
  const auto deal = std::ranges::find(deals_, complaint.dealer, &Deal::dealer);
  if (deal == deals_.end()) return reject(Reject::holder_unknown);
  TRY(const G1 key, round_key(complaint.holder));
  TRY_VOID(complaint_relation(*deal, complaint, key).verify(complaint.proof, Reject::complaint_proof));
  if (deal->open_share(complaint.holder, complaint.agreed)) return reject(Reject::complaint_false);
  deals_.erase(deal);
  return {};
}

std::vector<Scalar> DealRound::deal_factors() const {
  std::vector<Scalar> factors(deals_.size(), Scalar(1));
  if (!terms_.previous) return factors;
  std::vector<HolderNumber> dealers(deals_.size());
  std::ranges::transform(deals_, dealers.begin(), &Deal::dealer);
  for (std::size_t i = 0; i < dealers.size(); ++i) factors[i] = lagrange(dealers, dealers[i]);
  return factors;
}

Checked<SharedSecret> DealRound::end_complaints() {
  if (takes_deals_) return reject(Reject::deal_terms);
  if (deals_.size() < (terms_.previous ? terms_.previous->commitments.items.size() : terms_.threshold))
    return reject(Reject::holders_too_few);
  const std::vector<Scalar> factors = deal_factors();
  SharedSecret secret{terms_.name, terms_.round, static_cast<HolderNumber>(terms_.recipients.items.size()), {}};
  std::vector<G1> column(deals_.size());
  for (std::size_t i = 0; i < terms_.threshold; ++i) {
    std::ranges::transform(deals_, column.begin(), [i](const Deal& deal) { return deal.commitments.items[i]; });
    TRY(const G1 commitment, not_identity(public_combination(factors, column)));
    secret.commitments.items.push_back(normalised(commitment));
  }
  result_ = secret;
  return secret;
}

Checked<KeyShare> DealRound::share(const RoundKey& key) const {
  if (!result_) return reject(Reject::deal_terms);
  const std::vector<Scalar> factors = deal_factors();
  KeyShare total{key.holder, {}};
  for (std::size_t i = 0; i < deals_.size(); ++i) {
    TRY(const Secret<Scalar> part, own_share_in(deals_[i], key));
    total.value.expose() += factors[i] * part.expose();
  }
  return total;
}

Checked<void> DealRound::add(const ShareReceipt& receipt) {
  if (!result_) return reject(Reject::deal_terms);
  if (std::ranges::count(confirmed_, receipt.holder) != 0) return reject(Reject::holder_unknown);
  TRY_VOID(verify_receipt(terms_, *result_, receipt));
  confirmed_.push_back(receipt.holder);
  return {};
}

bool DealRound::is_in_force() const {
  return confirmed_.size() >= std::min(2 * std::size_t{terms_.threshold} - 1, terms_.recipients.items.size());
}

}  // namespace caduceus::threshold
