caduceus_library(med_node
  HEADERS light_node.h light_store.h med_check.h med_node.h med_server.h med_service.h med_store.h
  SOURCES light_node.cpp light_store.cpp med_check.cpp med_node.cpp med_server.cpp med_service.cpp med_store.cpp
  USES runtime Boost::headers)

caduceus_test(med_node
  SOURCES light_node_test.cpp light_store_test.cpp med_abuse_test.cpp med_answers_test.cpp med_server_test.cpp med_store_test.cpp
  USES med_node consortium faulty_disk sim OpenSSL::SSL OpenSSL::Crypto)
