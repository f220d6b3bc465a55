# Generated lives on real processes (docs/reference/testing.md). The scripts are TypeScript, which tsx runs.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(tsx ${CMAKE_SOURCE_DIR}/web/node_modules/.bin/tsx)
set(lives ${tsx} ${here}/main.ts ${CMAKE_BINARY_DIR})

caduceus_check(lives.model COMMAND ${tsx} --test ${here}/checks.test.ts ${here}/events.test.ts ${here}/shrink.test.ts)

# Preset quick is not optimised, so its lives are short. ./dev sim shortens a failure of theirs.
foreach(seed 1 2)
  caduceus_check(lives.seed_${seed} COMMAND ${lives} --seed ${seed} --lives 1 --events 14 --shrink-minutes 0)
endforeach()

caduceus_check(lives.known_faults SLICE lives COMMAND ${lives} --examples)
caduceus_check(lives.regressions SLICE lives COMMAND ${lives} --regressions)
caduceus_check(lives.outages SLICE lives SEEDED COMMAND ${lives} --outages --seed @SEED@ --lives 6)
caduceus_check(lives.outages.full SLICE full SEEDED COMMAND ${lives} --outages --seed @SEED@ --lives 60)
caduceus_check(lives.secrets SLICE lives SEEDED COMMAND ${lives} --secrets --seed @SEED@ --lives 6)
caduceus_check(lives.secrets.full SLICE full SEEDED COMMAND ${lives} --secrets --seed @SEED@ --lives 60)
caduceus_check(lives.twins SLICE lives SEEDED COMMAND ${lives} --twins --seed @SEED@ --lives 6 --shrink-minutes 0)
caduceus_check(lives.twins.full SLICE full SEEDED COMMAND ${lives} --twins --seed @SEED@ --lives 60 --shrink-minutes 0)
caduceus_check(lives.seeds SLICE lives SEEDED COMMAND ${lives} --seed @SEED@ --lives 6)
caduceus_check(lives.seeds.full SLICE full SEEDED COMMAND ${lives} --seed @SEED@ --lives 30)
set_tests_properties(lives.known_faults lives.regressions lives.outages lives.outages.full lives.secrets lives.secrets.full
  lives.twins lives.twins.full lives.seeds lives.seeds.full ${heavy})
