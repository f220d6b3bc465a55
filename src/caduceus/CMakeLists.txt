# The C++ library (docs/paper/library.md) is one archive of the objects that the program links, too. It leaves out rng.cpp, so that a user's
# program cannot draw keys from the seeded generator. Our warnings and other flags do not reach its users.
add_library(caduceus_crypto STATIC EXCLUDE_FROM_ALL
  "$<FILTER:$<TARGET_OBJECTS:base>,EXCLUDE,/rng[.]cpp>" $<TARGET_OBJECTS:crypto> $<TARGET_OBJECTS:blst>
  ../host/runtime/system_random.cpp ../host/runtime/wall_clock.cpp)
add_library(Caduceus::crypto ALIAS caduceus_crypto)
target_compile_features(caduceus_crypto PUBLIC cxx_std_20)
target_include_directories(caduceus_crypto PUBLIC $<BUILD_INTERFACE:${CMAKE_SOURCE_DIR}/src>)
target_link_libraries(caduceus_crypto PRIVATE ${crypto_dependencies})
