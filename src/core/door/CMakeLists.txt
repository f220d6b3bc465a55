caduceus_library(door
  HEADERS session.h x509.h
  SOURCES session.cpp x509.cpp
  USES crypto
  PRIVATE_USES ${SODIUM})

caduceus_test(door SOURCES session_test.cpp USES door nlohmann_json::nlohmann_json)
