caduceus_library(consortium_commands
  HEADERS authority.h pkg.h
  SOURCES authority.cpp consortium.cpp enrol.cpp pkg.cpp pkg_hand_over.cpp pkg_serve.cpp register.cpp
  SEPARATE pkg_token.cpp
  USES node_commands Boost::headers nlohmann_json::nlohmann_json)
