# The paper's scheme, as it stands, and what it falls to. Nothing but test/ and bench/ may use it.
caduceus_units(published_units published adversary.cpp gentry_ramzan.cpp multi_signature.cpp taka.cpp)
add_library(published STATIC ${published_units})
target_sources(published PUBLIC FILE_SET HEADERS BASE_DIRS ${CMAKE_SOURCE_DIR} FILES adversary.h gentry_ramzan.h multi_signature.h taka.h)
target_link_libraries(published PUBLIC crypto caduceus_flags)

caduceus_test(published TOGETHER gentry_ramzan_test.cpp multi_signature_test.cpp taka_test.cpp USES published)
