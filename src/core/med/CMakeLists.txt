caduceus_library(med
  HEADERS anchored_client.h chain.h emr_index.h header_tree.h keyslot_news.h light_client.h mempool.h message.h node.h pow.h query.h receipt.h signing.h
          state.h strangers.h sync.h
  SOURCES anchored_client.cpp chain.cpp emr_index.cpp header_tree.cpp keyslot_news.cpp light_client.cpp mempool.cpp node.cpp node_messages.cpp pow.cpp
          receipt.cpp signing.cpp state.cpp strangers.cpp sync.cpp
  USES chain
  PRIVATE_USES Boost::headers ${CRYPTOPP})

caduceus_test(med
  SOURCES anchored_client_test.cpp chain_test.cpp emr_index_test.cpp header_tree_property_test.cpp header_tree_test.cpp
          keyslot_news_test.cpp light_client_test.cpp mempool_test.cpp node_items_test.cpp node_sup_test.cpp node_test.cpp pow_test.cpp receipt_test.cpp
          signing_test.cpp state_test.cpp strangers_test.cpp sync_test.cpp
  USES med attacks sup_world nlohmann_json::nlohmann_json)
