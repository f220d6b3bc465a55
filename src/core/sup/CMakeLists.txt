caduceus_library(sup
  HEADERS admission.h anchoring.h block_tree.h body_check.h commit_search.h custody.h custody_round.h custody_rules.h custody_words.h
          epoch_gossip.h fetch.h genesis.h held_key.h ledger.h mempool.h message.h observations.h pacemaker.h query.h quorum.h state_entries.h replica.h rules.h safety.h seating.h snapshot.h
          state.h state_sync.h sup_ledger.h timing.h transition.h unverified_votes.h verifier.h
  SOURCES admission.cpp anchoring.cpp block_tree.cpp body_check.cpp commit_search.cpp custody_round.cpp custody_rules.cpp
          epoch_gossip.cpp fetch.cpp genesis.cpp held_key.cpp mempool.cpp message.cpp observations.cpp pacemaker.cpp query.cpp quorum.cpp state_entries.cpp replica.cpp replica_certificates.cpp replica_fetch.cpp rules.cpp
          safety.cpp seating.cpp snapshot.cpp state.cpp state_sync.cpp sup_ledger.cpp transition.cpp unverified_votes.cpp verifier.cpp
  USES chain threshold)

caduceus_test(sup
  TOGETHER anchoring_test.cpp commit_search_test.cpp genesis_test.cpp mempool_test.cpp observations_test.cpp replica_abstention_test.cpp replica_order_test.cpp replica_snapshot_test.cpp replica_test.cpp restored_test.cpp rules_test.cpp snapshot_test.cpp seating_test.cpp sup_ledger_test.cpp synced_writes_test.cpp transition_test.cpp
          unverified_votes_test.cpp verifier_test.cpp
  USES sup sup_world sim nlohmann_json::nlohmann_json)
