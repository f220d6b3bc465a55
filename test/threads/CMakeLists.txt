# What a node shares between its threads, apart from the rest of the node: ThreadSanitizer's job in CI builds this program in seconds.
set(runtime ${CMAKE_SOURCE_DIR}/src/host/runtime)
caduceus_test(threads
  TOGETHER disk_writer_test.cpp worker_pool_test.cpp ${runtime}/disk_writer.cpp ${runtime}/halt.cpp ${runtime}/worker_pool.cpp
  USES store Boost::headers)
