find_library(ROCKSDB rocksdb REQUIRED)
find_package(CURL 7.85 REQUIRED)
find_package(pugixml REQUIRED)

caduceus_library(store
  HEADERS blob_store.h durable_file.h large_file.h memory_store.h passphrase.h public_file.h rocks_store.h s3_answer.h s3_blob_store.h
          s3_client.h store.h
  SOURCES batch_number.cpp batch_number.h durable_file.cpp file_blob_store.cpp keystore_file.cpp large_file.cpp memory_store.cpp
          passphrase.cpp rocks_store.cpp s3_answer.cpp s3_blob_store.cpp s3_client.cpp store.cpp
  USES base
  PRIVATE_USES ${ROCKSDB} CURL::libcurl pugixml::pugixml OpenSSL::Crypto)

caduceus_test(store
  SOURCES batch_number_test.cpp checkpoint_test.cpp durable_file_test.cpp file_blob_store_test.cpp passphrase_test.cpp rocks_store_test.cpp
          s3_blob_store_test.cpp store_test.cpp ${CMAKE_SOURCE_DIR}/test/store/blob_store_cases.cpp
          ${CMAKE_SOURCE_DIR}/test/store/s3_mock.cpp
  USES faulty_disk ${ROCKSDB} OpenSSL::SSL OpenSSL::Crypto)
