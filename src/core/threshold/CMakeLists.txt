caduceus_library(threshold
  HEADERS dealing.h issuing.h products.h proof.h shared_secret.h
  SOURCES dealing.cpp issuing.cpp products.cpp proof.cpp shared_secret.cpp
  USES crypto
  PRIVATE_USES chain)
