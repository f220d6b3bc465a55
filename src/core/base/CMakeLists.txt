caduceus_library(base
  HEADERS bytes.h check.h codec.h encoded.h identity.h number.h refusal.h reject.h result.h rng.h secret.h shown_text.h tail.h
  SOURCES bytes.cpp check.cpp declassify.cpp identity.cpp refusal.cpp reject.cpp result.cpp secret.cpp shown_text.cpp
  SEPARATE rng.cpp
  USES tl::expected)

caduceus_test(base TOGETHER bytes_test.cpp codec_test.cpp identity_test.cpp rng_test.cpp USES base)
