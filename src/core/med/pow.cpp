#include "core/med/pow.h"

#include <cryptopp/sha.h>

#include <algorithm>
#include <boost/multiprecision/cpp_int.hpp>

namespace caduceus::med {
namespace {

using ShaState = std::array<std::uint32_t, 8>;
using ShaBlock = std::array<std::uint32_t, 16>;  // a block of SHA-256, as words

constexpr std::size_t nonce_place = 4 + 8 + 3 * 32 + 8 + 32;  // version, height, three hashes, time, target
constexpr std::size_t first_block = nonce_place / 64;          // all blocks before it are the same for all nonces
constexpr std::size_t first_word = nonce_place % 64 / 4;
static_assert(nonce_place % 4 == 0 && first_word + 1 < ShaBlock().size());

void compress(ShaState& state, const ShaBlock& block) { CryptoPP::SHA256::Transform(state.data(), block.data()); }

ShaState initial_state() {
  ShaState state;
  CryptoPP::SHA256::InitState(state.data());
  return state;
}

// Pads as FIPS 180-4, §5.1.1, says: the message, a one bit, zeros, and the message's length in bits.
std::vector<ShaBlock> padded(ByteView message) {
  std::vector<ShaBlock> blocks((message.size() + 9 + 63) / 64);
  const auto put = [&](std::size_t at, Byte byte) { blocks[at / 64][at % 64 / 4] |= std::uint32_t{byte} << (24 - 8 * (at % 4)); };
  for (std::size_t i = 0; i < message.size(); ++i) put(i, message[i]);
  put(message.size(), 0x80);
  blocks.back()[15] = static_cast<std::uint32_t>(8 * message.size());
  return blocks;
}

ShaState words_of(const Bytes32& bytes) {
  ShaState words{};
  for (std::size_t i = 0; i < bytes.size(); ++i) words[i / 4] = words[i / 4] << 8 | bytes[i];
  return words;
}

using boost::multiprecision::int256_t;
using boost::multiprecision::uint1024_t;

constexpr unsigned radix = 1U << 16U;

// Exponent is that of a factor between targets, in powers of 2 and 2^-16 of them: 2^(whole + fraction / 2^16), with
// fraction < 2^16.
struct Exponent {
  int whole = 0;
  std::uint64_t fraction = 0;
};

Exponent exponent(const int256_t& late, std::uint64_t half_life) {
  const int256_t scaled = late * radix / half_life;  // towards 0
  int256_t whole = scaled / radix;
  int256_t fraction = scaled % radix;  // has the sign of `scaled`
  if (fraction < 0) {
    --whole;
    fraction += radix;
  }
  // Beyond ±300, a target is 1 or the easiest one, whatever it was before: it has 256 bits, with the factor 273.
  return {static_cast<int>(std::clamp<int256_t>(whole, -300, 300)), static_cast<std::uint64_t>(fraction)};
}

// Returns 2^16 · 2^(fraction / 2^16), by a cubic polynomial.
std::uint64_t factor(std::uint64_t fraction) {
  const std::uint64_t sum = 195'766'423'245'049U * fraction + 971'821'376U * fraction * fraction + 5127U * fraction * fraction * fraction;
  return ((sum + (std::uint64_t{1} << 47U)) >> 48U) + radix;
}

uint1024_t number(const Bytes32& bytes) {
  uint1024_t number;
  boost::multiprecision::import_bits(number, bytes.begin(), bytes.end());
  return number;
}

// Returns `from` · 2^(late / half-life), within its limits. `late` is in ms.
Bytes32 moved_target(const MedParameters& parameters, const Bytes32& from, const int256_t& late) {
  const auto [whole, fraction] = exponent(late, parameters.half_life);
  uint1024_t target = number(from) * factor(fraction);
  if (whole < 0) {
    target >>= static_cast<unsigned>(-whole);
  } else {
    target <<= static_cast<unsigned>(whole);
  }
  target >>= 16;
  target = std::clamp(target, uint1024_t(1), number(parameters.easiest_target));

  Bytes bytes;
  boost::multiprecision::export_bits(target, std::back_inserter(bytes), 8);
  Bytes32 out{};
  std::ranges::copy_backward(bytes, out.end());
  return out;
}

}  // namespace

std::optional<std::uint64_t> search(const MblockHeader& header, std::uint64_t first, std::uint64_t count) {
  std::vector<ShaBlock> blocks = padded(encode(header));
  ShaState midstate = initial_state();
  for (std::size_t i = 0; i < first_block; ++i) compress(midstate, blocks[i]);
  blocks.erase(blocks.begin(), blocks.begin() + first_block);

  const ShaState target = words_of(header.target);
  const ShaState initial = initial_state();
  // The block of the outer hash has the words of the inner hash, and then what pads 32 bytes.
  ShaBlock second = padded(Bytes(32)).front();
  for (std::uint64_t i = 0; i < count; ++i) {
    const std::uint64_t nonce = first + i;
    blocks.front()[first_word] = static_cast<std::uint32_t>(nonce >> 32U);
    blocks.front()[first_word + 1] = static_cast<std::uint32_t>(nonce);
    ShaState inner = midstate;
    for (const ShaBlock& block : blocks) compress(inner, block);
    std::ranges::copy(inner, second.begin());
    ShaState outer = initial;
    compress(outer, second);
    if (outer <= target) return nonce;
  }
  return std::nullopt;
}

Bytes32 next_target(const MedParameters& parameters, const MblockHeader& genesis, const MblockHeader& parent, Time before) {
  const int256_t time = parent.time.value(), interval = parameters.interval;
  if (genesis.version == static_cast<std::uint32_t>(MedRules::absolute_asert))
    return moved_target(parameters, genesis.target, time - genesis.time.value() - interval * parent.height.value());
  if (parent.height == genesis.height) return genesis.target;
  return moved_target(parameters, parent.target, time - before.value() - interval);
}

}  // namespace caduceus::med
