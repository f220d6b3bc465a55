#include "test/sim/stand_in_committee.h"

#include <cstring>
#include <numeric>

namespace caduceus::sim {
namespace {

std::uint64_t mix(std::uint64_t h) {
  h ^= h >> 32;
  h *= 0xd6e8feb86659fd93U;
  return h ^ h >> 32;
}

void add(SignaturePart& sum, const SignaturePart& part) {
  for (std::size_t i = 0; i < sum.point.size(); ++i) sum.point[i] = static_cast<Byte>(sum.point[i] ^ part.point[i]);
}

}  // namespace

SignaturePart StandInKey::sign(ByteView statement) const {
  std::uint64_t h = mix(number_ + 1);
  while (!statement.empty()) {
    std::uint64_t word = 0;
    const std::size_t taken = std::min(statement.size(), sizeof word);
    std::memcpy(&word, statement.data(), taken);
    h = mix(h ^ word);
    statement = statement.subspan(taken);
  }
  SignaturePart part{};
  std::memcpy(&part.point[1], &h, sizeof h);  // the first byte stays 0, with which no list begins
  return part;
}

StandInCommittee::StandInCommittee(std::uint16_t size) : keys_(size) { std::iota(keys_.begin(), keys_.end(), 0U); }

Checked<void> StandInCommittee::verify(std::span<const Claim> claims) const {
  for (const Claim& claim : claims) {
    SignaturePart expected{};
    for (const SignedStatement& one : claim.statements) {
      for (std::size_t place = 0; place < keys_.size(); ++place) {
        if (one.signers.contains(place)) add(expected, StandInKey(keys_[place]).sign(one.statement));
      }
    }
    if (claim.sum != expected) return reject(Reject::multi_signature_invalid);
  }
  return {};
}

Checked<SignaturePart> StandInCommittee::sum(std::span<const SignaturePart> parts) const {
  SignaturePart result{};
  for (const SignaturePart& part : parts) add(result, part);
  return result;
}

EncodedG2 stand_in_public_key(std::size_t number) {
  EncodedG2 key;
  std::memcpy(key.bytes.data(), &number, sizeof number);
  return key;
}

std::size_t stand_in_number(const EncodedG2& key) {
  std::size_t number = 0;
  std::memcpy(&number, key.bytes.data(), sizeof number);
  return number;
}

Checked<std::shared_ptr<const Committee>> stand_in_committee_of(std::span<const Seat> seats, EpochNumber epoch) {
  std::vector<std::size_t> keys;
  for (const Seat& seat : seats) keys.push_back(stand_in_number(seat.key));
  return std::make_shared<const StandInCommittee>(std::move(keys), epoch);
}

}  // namespace caduceus::sim
