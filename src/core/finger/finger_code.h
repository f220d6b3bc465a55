// Turns touches of a finger into a code. Two codes of one finger differ in at most `tolerance` bits, and codes of two
// fingers in about half of them: docs/reference/fingerprints.md. The time that this takes depends on the pictures.
#pragma once

#include <span>
#include <tl/expected.hpp>

#include "core/finger/finger_kind.h"
#include "core/finger/pair_spectrum.h"
#include "core/finger/picture.h"

namespace caduceus::finger {

// Touch is what is kept of one picture. It can be copied, and wipes its memory.
struct Touch {
  Spectrum spectrum;
};

// Reads a picture at any resolution and angle.
// Errors: not_a_picture (the pixels do not fit the size), too_large, too_small, faint, partial, smudged.
[[nodiscard]] tl::expected<Touch, Problem> read_touch(const Picture& picture);

struct Misfit {
  std::size_t touch = 0;  // an index into the given touches
  Problem problem = Problem::other_finger;
};

enum class Use : std::uint8_t { enrol, open };

using Code = Secret<ByteArray<code_bits / 8>>;

// Combines touches of one finger: four to enrol, two or three to open. REQUIRES: at least one touch.
// Errors, at enrolment only: same_touch, other_finger.
[[nodiscard]] tl::expected<Code, Misfit> code_of(std::span<const Touch> touches, Use use);

// Counts the bits in which two codes differ.
[[nodiscard]] std::size_t wrong_bits(const Code& a, const Code& b);

}  // namespace caduceus::finger
