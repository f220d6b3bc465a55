// Describes two minutiae by the ridges on the straight way between them. Shifting, turning or scaling a picture changes
// none of these numbers, and stretching the skin changes them less than it changes lengths and angles.
#pragma once

#include "core/finger/minutiae.h"

namespace caduceus::finger {

// "Forward" is the first minutia's heading, carried along the way as the ridges turn.
struct MinutiaPair {
  float length = 0;  // of the way, in local ridge periods
  float along = 0;  // the part of the way that goes forward, in periods
  float across = 0;  // the ridges that the way crosses, with a sign
  float turn = 0;  // of the ridges from end to end, in radians
  float bend = 0;  // the mean turn so far, less half of the whole turn
  float narrowing = 0;  // how much closer the ridges get along the way
  float first_curvature = 0;
  float second_curvature = 0;
  bool is_opposed = false;  // the second minutia heads backward

  // Returns the same pair as seen from its second minutia.
  [[nodiscard]] MinutiaPair reversed() const;
};

// REQUIRES: the two are at different places.
[[nodiscard]] MinutiaPair pair_of(const Minutia& first, const Minutia& second, const Ridges& ridges);

}  // namespace caduceus::finger
