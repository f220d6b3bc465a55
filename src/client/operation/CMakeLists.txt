caduceus_library(operation
  HEADERS chosen_id.h command.h json_input.h operation.h record_content.h report.h session.h
  SOURCES command.cpp json_input.cpp report.cpp
  USES words nlohmann_json::nlohmann_json)
