# A hospital's listener for HL7 v2 (docs/connect/hl7v2.md).
caduceus_library(mllp
  HEADERS acknowledgement.h framer.h listener.h receiver.h
  SOURCES acknowledgement.cpp framer.cpp listener.cpp receiver.cpp
  USES formats hospital_client http intake
  PRIVATE_USES Boost::headers OpenSSL::SSL)

caduceus_test(mllp SOURCES acknowledgement_test.cpp framer_test.cpp receiver_test.cpp USES mllp attacks)
