// Turns minutiae into numbers that need no alignment: samples of the Fourier transform of the set of their near pairs.
// Two spectra are as similar as the share of pairs that they have in common.
#pragma once

#include "core/finger/minutiae.h"

namespace caduceus::finger {

// Spectrum has one number for each bit of a code.
using Spectrum = WipedVector<float>;

// Returns a spectrum that is somewhat longer for a better touch, which then counts for more in a sum.
[[nodiscard]] Spectrum spectrum_of(const Minutiae& minutiae, const Ridges& ridges);

// Returns the cosine of the angle between two spectra: 1 for the same touch, about 0 for different fingers.
[[nodiscard]] float similarity(const Spectrum& a, const Spectrum& b);

}  // namespace caduceus::finger
