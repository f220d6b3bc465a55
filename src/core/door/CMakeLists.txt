caduceus_library(door
  HEADERS session.h trust.h x509.h
  SOURCES der.h session.cpp x509.cpp
  USES crypto
  PRIVATE_USES ${SODIUM})

caduceus_test(door SOURCES session_test.cpp x509_test.cpp USES door nlohmann_json::nlohmann_json)
