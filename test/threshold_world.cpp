#include "test/threshold_world.h"

namespace caduceus::threshold {
namespace {

constexpr Bytes32 the_net{7};

// Tells the job that follows secrets that these values of core/crypto go on the wire.
void sent(auto&... values) { (declassify(ByteView(reinterpret_cast<const Byte*>(&values), sizeof values)), ...); }

}  // namespace

RoundSetup::RoundSetup(const std::optional<SharedSecret>& previous, HolderNumber k, HolderNumber n, Rng& rng)
    : terms{the_net, previous ? previous->name : SecretName::vault, previous ? previous->round + 1 : 1, k, {}, previous} {
  for (HolderNumber j = 1; j <= n; ++j) {
    keys.push_back({j, Secret<Scalar>(Scalar::random(rng))});
    terms.recipients.items.push_back({hospital_at(j), published(keys.back().value.expose() * G1::generator())});
  }
}

Scalar Held::pooled(const Numbers& holders) const {
  Scalar total;
  for (const HolderNumber j : holders) total += lagrange(holders, j) * of(j).value.expose();
  return total;
}

Dealt::Dealt(const Held* previous, const Numbers& dealers, HolderNumber k, HolderNumber n, Rng& rng)
    : RoundSetup(previous ? std::optional(previous->secret) : std::nullopt, k, n, rng) {
  DealRound round(terms);
  for (const HolderNumber j : dealers) {
    deals.push_back(make_deal(terms, previous ? previous->of(j) : keys[j - 1U], rng));
    CHECK(round.add(deals.back()));
  }
  round.end_deals();
  CHECK(round.complaints(keys.front(), rng).empty());
  secret = round.end_complaints().value();
  for (const RoundKey& key : keys) shares.push_back(round.share(key).value());
}

HandedOver::HandedOver(HolderNumber k, HolderNumber n, Rng& rng) : master(MasterSecrets::random(rng)) {
  BlsKey accounts = BlsKey::random(rng);
  issuers = {the_net, SystemParameters::of(master), accounts.public_key, {}};
  sent(issuers.parameters, issuers.accounts_key);
  issuers.secrets =
      held_by_authority(issuers.parameters, issuers.accounts_key, published(accounts.secret.expose() * G1::generator())).value();
  for (const auto* whole : {&master.signing, &master.agreement, &master.aggregate, &accounts.secret}) {
    SharedSecret& secret = issuers.secrets[dealt.size()];
    Held authority{secret, {}};
    authority.shares.push_back({1, whole->copy()});
    secret = dealt.emplace_back(&authority, Numbers{1}, k, n, rng).secret;
  }
}

IssuingShares HandedOver::shares(HolderNumber holder) const {
  IssuingShares own;
  for (std::size_t i = 0; i < own.size(); ++i) own[i] = {holder, dealt[i].of(holder).value.copy()};
  return own;
}

Newcomer::Newcomer(const HandedOver& world, const Identity& identity, const Identity& account, const Numbers& holders, Rng& rng)
    : pending(begin_registration(world.issuers.parameters.signing, identity, rng)) {
  sent(pending.request.commitment, pending.request.challenge, pending.request.response);
  admission = {identity, pending.request.commitment, account};
  for (const HolderNumber j : holders) {
    sessions.push_back(begin_issuing(world.issuers, world.shares(j), admission, pending.request, rng).value());
    quorum.items.push_back(sessions.back().commitment);
  }
}

MemberKeys Newcomer::finish(const HandedOver& world, Rng& rng) {
  for (IssuingSession& session : sessions) {
    parts.push_back(issue_part(world.issuers, world.shares(session.commitment.holder), session, quorum, rng).value());
    sent(parts.back().sealed.ephemeral);
  }
  return combine_key_parts(world.issuers, admission, pending, quorum, parts).value();
}

Template random_template(std::size_t usable, Rng& rng) {
  return rescanned({Secret<TemplateBits>(rng.bytes<Template::bits / 8>()), {}}, usable, 0);
}

Template rescanned(const Template& enrolled, std::size_t usable, std::size_t wrong) {
  Template scan{enrolled.value.copy(), {}};
  std::fill_n(scan.usable.begin(), usable / 8, Byte{0xff});
  while (wrong-- > 0) scan.value.expose()[wrong / 8] ^= static_cast<Byte>(1U << wrong % 8);
  return scan;
}

Vaulted::Vaulted(std::size_t fingers, std::size_t usable, Rng& rng)
    : world(2, 4, rng),
      newcomer(world, the_patient, her_account, {1, 3}, rng),
      patient(newcomer.finish(world, rng)),
      holders(nullptr, {1, 2, 4}, 2, 4, rng),
      vault(rng.bytes<32>()) {
  while (templates.size() < fingers) templates.push_back(random_template(usable, rng));
  slot = make_slot(world.issuers.parameters.signing, patient.keys.signing, holders.secret.public_key(), vault, templates, rng).value();
  loaded = load(slot).value();
}

Checked<LoadedSlot> Vaulted::load(const MatchingSlot& other) const {
  return load_slot(world.issuers.parameters.signing, patient.keys.signing.verification_key(), other);
}

PendingGuess Vaulted::guess(std::size_t wrong, Rng& rng) const {
  return make_guess(loaded, the_doctor, std::array{rescanned(templates.front(), least_compared, wrong)}, rng).value();
}

LockSlot Vaulted::locked_by(std::initializer_list<const Scan*> scans, Rng& rng, Locks locks) const {
  for (const Scan* const scan : scans) CHECK(locks.put(make_lock(the_patient, holders.secret.public_key(), *scan, rng)).has_value());
  return make_slot(world.issuers.parameters.signing, patient.keys.signing, holders.secret.public_key(), vault, std::move(locks), rng);
}

Checked<LoadedSlot> Vaulted::load(const LockSlot& other, const LockName& lock) const {
  TRY_VOID(verify_capsule(world.issuers.parameters.signing, patient.keys.signing.verification_key(), other));
  return load_lock(world.issuers.parameters.signing, patient.keys.signing.verification_key(), other, lock);
}

Compared::Compared(const Held& held, const Numbers& holders, const LoadedSlot& slot, const PendingGuess& pending, Rng& rng)
    : request{pending.guess, prove_scan(slot, pending, rng)}, comparison(Comparison::of(held.secret, slot, pending.guess).value()) {
  std::vector<ComparisonSession> sessions;
  for (const HolderNumber j : holders) {
    CommittedOpening committed = committed_for(pending.guess, slot.lock);
    sessions.push_back(begin_comparison(held.secret, held.of(j), slot, committed, request, rng).value());
    blindings.items.push_back(sessions.back().blinding);
    blinded.push_back(comparison.verify(sessions.back().blinding).value());
  }
  for (ComparisonSession& session : sessions) {
    parts.push_back(finish_comparison(held.of(session.row.holder), session, blindings, rng).value());
    answered.push_back(comparison.verify(parts.back(), blinded).value());
  }
  outcome = comparison.open_vault(slot, pending.reply_secret, answered);
}

}  // namespace caduceus::threshold
