# Seeded walks through the web apps in Chromium (docs/reference/testing.md). The scripts are TypeScript, which tsx runs.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(tsx ${CMAKE_SOURCE_DIR}/web/node_modules/.bin/tsx)
set(walks ${tsx} ${here}/main.ts ${CMAKE_BINARY_DIR} --shrink-minutes 0)

caduceus_check(walks.model COMMAND ${tsx} --test ${here}/model.test.ts)
caduceus_check(walks.seeds SLICE web SEEDED COMMAND ${walks} --seed @SEED@ --walks 6)
caduceus_check(walks.seeds.full SLICE full SEEDED COMMAND ${walks} --seed @SEED@ --walks 60)
set_tests_properties(walks.seeds walks.seeds.full PROPERTIES FIXTURES_REQUIRED network)
