caduceus_library(explorer
  HEADERS chain_pages.h chain_view.h explorer.h link_gateway.h rate_limits.h wallet_door.h
  SOURCES chain_pages.cpp chain_view.cpp explorer.cpp link_gateway.cpp rate_limits.cpp wallet_door.cpp
  USES http med_node sup_node operation roles Boost::headers nlohmann_json::nlohmann_json)

caduceus_test(explorer SOURCES chain_pages_test.cpp explorer_test.cpp USES explorer consortium sim)
