# The rules of the house (tools/house_check.mjs) are a test like any other, and so is that the check can fail.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
caduceus_check(house.rules COMMAND ${NODE} ${here}/house_check.mjs --build ${CMAKE_BINARY_DIR})
caduceus_check(house.check_can_fail COMMAND ${NODE} ${here}/house_check.mjs --self-test)
# What code and docs cite of the specification stands there.
caduceus_check(house.citations COMMAND ${NODE} ${here}/citation_check.mjs)
caduceus_check(house.citations_can_fail COMMAND ${NODE} ${here}/citation_check.mjs --self-test)
# Files, pages and headings that docs and comments name are there.
caduceus_check(house.paths COMMAND ${NODE} ${here}/path_check.mjs)
caduceus_check(house.paths_can_fail COMMAND ${NODE} ${here}/path_check.mjs --self-test)
caduceus_check(house.evaluation COMMAND ${NODE} ${here}/evaluation.mjs --check)
caduceus_check(house.catalogue COMMAND ${NODE} --test ${here}/catalogue.test.mjs)
caduceus_check(house.tidy_list COMMAND ${NODE} --test ${here}/tidy.test.mjs)
caduceus_check(house.compile_alone COMMAND ${NODE} --test ${here}/compile_alone.test.mjs)
caduceus_check(house.build_progress COMMAND ${NODE} --test ${here}/build.test.mjs)
caduceus_check(house.test_runner COMMAND ${NODE} --test ${here}/dev/test_runner.test.mjs)
set_tests_properties(house.test_runner PROPERTIES ENVIRONMENT MEASURED=${measured})
get_directory_property(house_tests TESTS)
set_tests_properties(${house_tests} PROPERTIES LABELS house)

# What the pages say of records, and that they say it in both languages.
file(GLOB web_tests CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/web/test/*.test.mjs)
caduceus_check(web.parts COMMAND ${NODE} --test ${web_tests})
set_tests_properties(web.parts PROPERTIES LABELS web)
caduceus_check(devnet.patience COMMAND ${NODE} --test ${here}/devnet/patience.test.mjs ${here}/devnet/size.test.mjs)
caduceus_check(vectors SLICE vectors COMMAND ${CMAKE_SOURCE_DIR}/dev vectors)

add_subdirectory(dev)
