caduceus_library(chain
  HEADERS committee.h committee_chain.h mblock_header.h med_body.h med_transaction.h quorum_certificate.h revocation.h sup_block.h
          sup_signing.h sup_transaction.h
  SOURCES committee.cpp committee_chain.cpp mblock_header.cpp med_body.cpp med_transaction.cpp quorum_certificate.cpp revocation.cpp
          sup_block.cpp sup_signing.cpp sup_transaction.cpp
  USES trie)

caduceus_test(chain
  SOURCES committee_chain_test.cpp committee_test.cpp mblock_header_test.cpp med_body_test.cpp revocation_test.cpp sup_signing_test.cpp
          sup_transaction_test.cpp
  USES attacks sup_world nlohmann_json::nlohmann_json)
