caduceus_library(trie
  HEADERS merkle_log.h merkle_range.h merkle_tree.h patricia_trie.h rlp.h trie_node.h trie_proof.h trie_rebase.h trie_update.h trie_walk.h
  SOURCES merkle_tree.cpp patricia_trie.cpp rlp.cpp trie_node.cpp trie_proof.cpp trie_rebase.cpp trie_update.cpp trie_walk.cpp
          merkle_log.cpp merkle_range.cpp
  USES crypto)

caduceus_test(trie
  SOURCES merkle_tree_test.cpp patricia_trie_test.cpp rlp_test.cpp trie_node_test.cpp trie_proof_test.cpp vectors_trie_test.cpp
          merkle_log_test.cpp
  USES trie vectors nlohmann_json::nlohmann_json)
