add_subdirectory(selfish)

caduceus_units(of_sup bench_sup sup/abuse.cpp sup/cluster.cpp sup/crowd.cpp sup/door.cpp sup/liar.cpp sup/load.cpp sup/order.cpp
  sup/real.cpp sup/sup.cpp)
caduceus_units(of_stores bench_stores chain.cpp store.cpp store_many.cpp)

# Links blst, OpenSSL and Crypto++ itself: floors are their primitives, called bare.
caduceus_library(bench
  SEPARATE ${of_sup} ${of_stores} med_sync.cpp published_rows.cpp run.cpp share/caller.cpp
  SOURCES aggregate_rows.cpp biometrics.cpp comparison_rows.cpp crypto.cpp floor_aggregate.cpp floor_hashes.cpp
          floor_openssl.cpp floor_pairing.cpp floor_recipe.cpp floor_signature.cpp measure.cpp med.cpp
          med_block.cpp net.cpp processes.cpp share/consented.cpp share/devnet.cpp share/emergency.cpp
          share/folders.cpp share/hospitals.cpp share/patient.cpp share/share.cpp share/soak.cpp
          share/throughput.cpp sharing_rows.cpp signature_rows.cpp
  USES commands consortium published selfish sup_world
  PRIVATE_USES blst Boost::headers OpenSSL::Crypto ${CRYPTOPP} nlohmann_json::nlohmann_json)
target_sources(bench PUBLIC FILE_SET bench TYPE HEADERS BASE_DIRS ${CMAKE_SOURCE_DIR}
  FILES biometrics.h chain.h crypto.h floor.h measure.h med.h med_rows.h net.h processes.h recipe.h rows.h run.h
        share/caller.h share/devnet.h share/folders.h share/hospitals.h share/patient.h share/rows.h share/share.h store.h store_many.h sup/abuse.h sup/cluster.h sup/counted_committee.h sup/crowd.h sup/door.h sup/liar.h sup/load.h sup/order.h sup/real.h sup/sup.h wall.h)
target_compile_definitions(bench PRIVATE
  CADUCEUS_PATIENT="${CMAKE_SOURCE_DIR}/tools/node_modules/cql-exec-fhir/test/fixtures/r4/Luna60_McCullough561_6662f0ca-b617-4e02-8f55-7275e9f49aa0.json")
