# What holds for all values, tried on many (RapidCheck).
caduceus_test(properties
  TOGETHER aggregation_test.cpp pairing_test.cpp signer_set_test.cpp wire_forms_test.cpp
  SOURCES sharing_test.cpp
  USES attacks)
