caduceus_library(chain
  HEADERS bls_committee.h commit.h committee.h committee_chain.h consensus_key.h list_committee.h mblock_header.h med_body.h med_parameters.h med_transaction.h
          quorum_certificate.h record_prover.h revocation.h seat.h sup_block.h sup_body.h sup_signing.h sup_transaction.h work.h
  SOURCES bls_committee.cpp commit.cpp committee.cpp committee_chain.cpp consensus_key.cpp list_committee.cpp mblock_header.cpp med_body.cpp med_parameters.cpp
          med_transaction.cpp quorum_certificate.cpp record_prover.cpp revocation.cpp seat.cpp sup_block.cpp sup_body.cpp sup_signing.cpp
          sup_transaction.cpp work.cpp
  USES trie)

caduceus_test(chain
  TOGETHER bls_committee_test.cpp committee_chain_test.cpp list_committee_test.cpp med_body_test.cpp revocation_test.cpp sup_signing_test.cpp work_test.cpp
  SOURCES sup_transaction_test.cpp
  USES attacks sup_world nlohmann_json::nlohmann_json)
