caduceus_library(network_client
  HEADERS chain_reader.h consensus_keys.h custody_reader.h joining.h light_session.h med_peers.h med_reader.h network_file.h node_client.h node_folder.h receipt_file.h
          records_client.h registering.h sup_client.h sup_peers.h sup_reader.h
  SOURCES chain_reader.cpp consensus_keys.cpp joining.cpp light_session.cpp med_peers.cpp med_reader.cpp network_file.cpp node_client.cpp
          node_folder.cpp receipt_file.cpp records_client.cpp registering.cpp sup_client.cpp sup_peers.cpp sup_reader.cpp
  USES member_client med_node sup_node Boost::headers nlohmann_json::nlohmann_json)
