caduceus_library(words
  HEADERS chain_phrases.h columns.h common_messages.h custody_phrases.h desk_phrases.h doctor_phrases.h hospital_phrases.h house_phrases.h
          invitation_phrases.h node_phrases.h member_phrases.h page_phrases.h patient_phrases.h phrases.h recovery_phrases.h refusals.h
          try_phrases.h vault_phrases.h writing_phrases.h
  SOURCES columns.cpp failure_words.cpp phrases.cpp refusal_words.cpp refusals.cpp
  USES base nlohmann_json::nlohmann_json)
