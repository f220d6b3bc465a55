caduceus_library(node_commands
  HEADERS chain_peers.h chain_snapshot.h med_query.h member_options.h query_options.h serve.h sup_member.h sup_query.h
  SOURCES chain_move.cpp chain_peers.cpp chain_snapshot.cpp chain_verify.cpp light.cpp med.cpp med_query.cpp
          query_options.cpp serve.cpp sup.cpp sup_member.cpp sup_query.cpp verify_receipt.cpp
  USES app network_client Boost::headers nlohmann_json::nlohmann_json)
