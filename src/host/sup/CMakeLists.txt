caduceus_library(sup_node
  HEADERS remembering_committee.h sup_check.h sup_node.h sup_replay.h sup_server.h sup_service.h sup_store.h verification_queue.h
  SOURCES remembering_committee.cpp sup_check.cpp sup_node.cpp sup_node_epochs.cpp sup_replay.cpp sup_server.cpp sup_service.cpp
          sup_store.cpp verification_queue.cpp
  USES runtime Boost::headers)

caduceus_test(sup_node
  SOURCES remembering_committee_test.cpp sup_abuse_test.cpp sup_check_test.cpp sup_server_test.cpp sup_store_test.cpp
          verification_queue_test.cpp
  USES sup_node consortium faulty_disk sim OpenSSL::SSL OpenSSL::Crypto)
