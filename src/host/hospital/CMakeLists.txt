caduceus_library(hospital
  HEADERS hospital_node.h
  SOURCES hospital_node.cpp
  USES med_node records sup_node)

caduceus_test(hospital SOURCES hospital_node_test.cpp USES hospital consortium faulty_disk sim)
