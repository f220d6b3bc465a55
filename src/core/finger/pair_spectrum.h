// Turns minutiae into numbers that need no alignment: Fourier coefficients of the set of all near pairs of minutiae.
// Shifting or turning the finger changes none of them.
#pragma once

#include "core/finger/minutiae.h"

namespace caduceus::finger {

// Spectrum has one number for each bit of a code.
using Spectrum = WipedVector<float>;

// Returns a vector of length 1, or zeros if no two minutiae are near each other.
[[nodiscard]] Spectrum spectrum_of(const Minutiae& minutiae);

// Returns the cosine of the angle between two spectra: 1 for the same touch, about 0 for different fingers.
[[nodiscard]] float similarity(const Spectrum& a, const Spectrum& b);

}  // namespace caduceus::finger
