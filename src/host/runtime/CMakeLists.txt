caduceus_library(runtime
  HEADERS asio_runtime.h channel.h disk_writer.h door_sessions.h epoch_files.h fair_queue.h flow_control.h halt.h keyed_queue.h member_peers.h node_clock.h runtime.h sealed_tables.h
          stored_value.h system_random.h timer.h trie_nodes.h wall_clock.h worker_pool.h
  SOURCES asio_runtime.cpp disk_writer.cpp epoch_files.cpp fair_queue.cpp flow_control.cpp halt.cpp keyed_queue.cpp member_peers.cpp node_clock.cpp sealed_tables.cpp
          system_random.cpp timer.cpp trie_nodes.cpp wall_clock.cpp worker_pool.cpp door_sessions.cpp folder_lock.cpp
  USES roles door net store Boost::headers)

caduceus_test(runtime
  TOGETHER door_sessions_test.cpp epoch_files_test.cpp fair_queue_test.cpp flow_control_test.cpp system_random_test.cpp
  SOURCES sealed_tables_test.cpp
  USES runtime consortium faulty_disk)
