caduceus_library(door
  HEADERS member_name.h own_certificate.h session.h trust.h x509.h
  SOURCES der.h member_name.cpp own_certificate.cpp session.cpp x509.cpp
  USES crypto
  PRIVATE_USES ${SODIUM})

caduceus_test(door TOGETHER own_certificate_test.cpp session_test.cpp USES door nlohmann_json::nlohmann_json)
