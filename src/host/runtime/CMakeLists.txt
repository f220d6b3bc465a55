caduceus_library(runtime
  HEADERS channel.h door_sessions.h epoch_files.h flow_control.h member_peers.h node_clock.h runtime.h sealed_tables.h stored_value.h
          system.h
  SOURCES door_sessions.cpp epoch_files.cpp flow_control.cpp member_peers.cpp node_clock.cpp runtime.cpp sealed_tables.cpp stored_value.cpp
          system.cpp wall_clock.cpp
  USES roles door net store Boost::headers)

caduceus_test(runtime
  SOURCES door_sessions_test.cpp epoch_files_test.cpp flow_control_test.cpp sealed_tables_test.cpp system_test.cpp
  USES runtime consortium faulty_disk)
