caduceus_library(finger
  HEADERS dice.h finger_code.h finger_kind.h flow.h framing.h invented_finger.h minutia_pair.h minutiae.h pair_spectrum.h picture.h plane.h
          quality.h ridge_period.h ridges.h wave.h
  SOURCES finger_code.cpp flow.cpp framing.cpp invented_finger.cpp minutia_pair.cpp minutiae.cpp pair_spectrum.cpp picture.cpp plane.cpp
          quality.cpp ridge_period.cpp ridges.cpp wave.cpp
  USES base)
target_compile_options(finger PRIVATE -fno-math-errno)  # lets square roots and rounding be single instructions

caduceus_test(finger SOURCES finger_code_test.cpp USES finger)
