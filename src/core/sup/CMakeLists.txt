caduceus_library(sup
  HEADERS anchoring.h block_tree.h catching_up.h custody.h genesis.h ledger.h mempool.h message.h observations.h pacemaker.h query.h
          quorum.h replica.h rules.h seating.h state.h state_entries.h succession.h sup_ledger.h transition.h verifier.h
          clock_guard.h emergency_range.h endings.h progress.h levels.h resumption.h tls_keys.h dealing_cache.h settings.h vote_routing.h fetched_dealing.h
          anchored_blocks.h
  SOURCES anchoring.cpp block_tree.cpp catching_up.cpp custody.cpp genesis.cpp mempool.cpp message.cpp observations.cpp query.cpp quorum.cpp
          replica.cpp replica_certificates.cpp rules.cpp seating.cpp state.cpp state_entries.cpp succession.cpp sup_ledger.cpp transition.cpp verifier.cpp
          clock_guard.cpp emergency_range.cpp endings.cpp progress.cpp levels.cpp replica_resumption.cpp tls_keys.cpp settings.cpp vote_routing.cpp
          fetched_dealing.cpp anchored_blocks.cpp
  USES chain threshold)

caduceus_test(sup
  SOURCES anchoring_test.cpp emergency_range_test.cpp genesis_test.cpp mempool_test.cpp observations_test.cpp query_test.cpp quorum_test.cpp
          replica_abstention_test.cpp replica_order_test.cpp replica_snapshot_test.cpp replica_test.cpp rules_test.cpp seating_test.cpp
          state_test.cpp sup_ledger_test.cpp transition_test.cpp verifier_test.cpp clock_guard_test.cpp replica_resumption_test.cpp
  USES sup sup_world sim nlohmann_json::nlohmann_json)
