caduceus_library(finger
  HEADERS finger_code.h finger_kind.h invented_finger.h minutiae.h pair_spectrum.h picture.h plane.h ridge_period.h ridges.h wave.h
  SOURCES finger_code.cpp invented_finger.cpp minutiae.cpp pair_spectrum.cpp picture.cpp plane.cpp ridge_period.cpp ridges.cpp wave.cpp
  USES base)
