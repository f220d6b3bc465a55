caduceus_library(explorer
  HEADERS chain_view.h explorer.h med_pages.h overview.h priority.h rate_limits.h relay.h sup_pages.h wallet_door.h
  SOURCES chain_view.cpp explorer.cpp med_pages.cpp overview.cpp rate_limits.cpp relay.cpp sup_pages.cpp wallet_door.cpp
  USES http med_node sup_node operation Boost::headers nlohmann_json::nlohmann_json)

caduceus_test(explorer
  TOGETHER chain_pages_test.cpp explorer_test.cpp rate_limits_test.cpp
  USES explorer consortium sim)
