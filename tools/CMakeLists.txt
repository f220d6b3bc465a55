# The rules of the house (tools/house_check.mjs) are a test like any other, and so is that the check can fail.
add_test(NAME house.rules COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/house_check.mjs --build ${CMAKE_BINARY_DIR})
add_test(NAME house.check_can_fail COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/house_check.mjs --self-test)
# What code and docs cite of the specification stands there.
add_test(NAME house.citations COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/citation_check.mjs)
add_test(NAME house.citations_can_fail COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/citation_check.mjs --self-test)
# Files, pages and headings that docs and comments name are there.
add_test(NAME house.paths COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/path_check.mjs)
add_test(NAME house.paths_can_fail COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/path_check.mjs --self-test)
set_tests_properties(house.rules house.check_can_fail house.citations house.citations_can_fail house.paths house.paths_can_fail PROPERTIES LABELS house TIMEOUT 60)
# What the pages say of records, and that they say it in both languages.
file(GLOB web_tests CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/web/test/*.test.mjs)
add_test(NAME web.parts COMMAND ${NODE} --test ${web_tests})
set_tests_properties(web.parts PROPERTIES LABELS web TIMEOUT 300)
add_test(NAME house.catalogue COMMAND ${NODE} --test ${CMAKE_CURRENT_SOURCE_DIR}/catalogue.test.mjs)
add_test(NAME house.tidy_list COMMAND ${NODE} --test ${CMAKE_CURRENT_SOURCE_DIR}/tidy.test.mjs)
set_tests_properties(house.catalogue house.tidy_list PROPERTIES LABELS house TIMEOUT 60)
