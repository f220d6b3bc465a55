# The simulator: whole clusters on simulated time, network and disks. caduceus-lab runs it; nothing of it is in `caduceus`.
caduceus_unit(simulators sim both_attackers.cpp both_cluster.cpp both_node.cpp med_cluster.cpp med_node.cpp roles_cheats.cpp
  roles_checker.cpp roles_cluster.cpp roles_custody.cpp roles_custody_checker.cpp roles_doctor.cpp roles_doctor_emergency.cpp
  roles_errand.cpp roles_hospital.cpp roles_hospital_disk.cpp roles_hospital_runtime.cpp roles_node.cpp roles_patient.cpp
  roles_patient_watch.cpp roles_vault.cpp roles_world.cpp setup.cpp sim_ledger.cpp stand_in_committee.cpp sup_checker.cpp sup_cluster.cpp
  sup_members.cpp sup_node.cpp sup_node_lies.cpp sup_scenarios.cpp)
add_library(sim STATIC ${simulators})
target_link_libraries(sim PUBLIC sup med records doctor_roles patient_roles selfish sup_world caduceus_flags)
target_include_directories(sim PUBLIC ${CMAKE_SOURCE_DIR})

# Consensus in the simulator: random clusters keep agreement and go on; every planted bug is found.
add_test(NAME sim.sup.seeds COMMAND caduceus-lab sim sup --seeds 300)
# Seeds that found something. Everybody who could give a snapshot had started again since the last commit: docs/protocol.md §8.
add_test(NAME sim.sup.snapshot_after_restarts COMMAND caduceus-lab sim sup --seed 7007750 --members off)
# Large blocks came two in a round, and then it was the turn of a hospital that had left: fetching began again, for ever.
add_test(NAME sim.sup.fetches_large_blocks_though_one_is_off COMMAND caduceus-lab sim sup --seed 1018936 --members off)
add_test(NAME sim.sup.lists_of_signatures COMMAND caduceus-lab sim sup --seeds 20 --steps 1000 --format 3 --signatures list)
add_test(NAME sim.sup.real_ledger COMMAND caduceus-lab sim sup --seeds 60 --ledger real)
add_test(NAME sim.sup.members COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -P ${CMAKE_CURRENT_SOURCE_DIR}/members_test.cmake)
add_test(NAME sim.sup.the_same_seed_gives_the_same_run
  COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -D CHAIN=sup -P ${CMAKE_CURRENT_SOURCE_DIR}/same_seed_test.cmake)
set_tests_properties(sim.sup.seeds sim.sup.members sim.sup.snapshot_after_restarts sim.sup.real_ledger sim.sup.the_same_seed_gives_the_same_run PROPERTIES TIMEOUT 600)
add_test(NAME sim.sup.catches_up_by_blocks COMMAND caduceus-lab sim catch-up --blocks 100000)
add_test(NAME sim.sup.catches_up_by_a_snapshot COMMAND caduceus-lab sim catch-up --blocks 100000 --prune)
# ./dev coverage leaves out what has this label.
set_tests_properties(sim.sup.catches_up_by_blocks sim.sup.catches_up_by_a_snapshot PROPERTIES TIMEOUT 600 LABELS long)
# All scenarios of four rounds are a long run: `caduceus-lab sim twins`, docs/testing.md.
add_test(NAME sim.twins.three_rounds COMMAND caduceus-lab sim twins --rounds 3 --depth 2)
add_test(NAME sim.twins.three_rounds_at_depth_3 COMMAND caduceus-lab sim twins --rounds 3 --sample 19)
add_test(NAME sim.twins.four_rounds COMMAND caduceus-lab sim twins --rounds 4 --sample 149)
add_test(NAME sim.twins.finds.double-vote COMMAND caduceus-lab sim twins --rounds 2 --plant double-vote)
set_tests_properties(sim.twins.three_rounds sim.twins.four_rounds PROPERTIES TIMEOUT 600 LABELS long)
set_tests_properties(sim.twins.finds.double-vote PROPERTIES TIMEOUT 600 PASS_REGULAR_EXPRESSION "voted twice|two blocks committed")
set(epoch_plants suffix-with-body commit-past-the-end vote-in-the-old-epoch join-without-ready begin-before-the-end-is-durable)
set(sup_plants double-vote commit-non-consecutive vote-after-timeout forget-vote-on-crash forget-block-on-crash skip-leader-check timeout-without-vote
               no-timeout-repeat fake-high-view ignore-late-votes restore-without-wait repeat-without-tc timeout-without-entry blocks-without-certificate
               order-after-timeout order-before-disk commit-by-few-orders propose-below-fence ${epoch_plants})
foreach(plant IN LISTS sup_plants)
  set(where "")
  if(plant STREQUAL commit-non-consecutive)
    # It takes two certificates that only some know of: once in a hundred of these, hardly ever elsewhere.
    set(where "--replicas;4;--depth;2;--format;2;--faults;loss,delay,partition,crash,torn,twins,lying")
  endif()
  if(plant STREQUAL restore-without-wait)
    set(where "--faults;loss,delay,crash,restored")
  endif()
  if(plant STREQUAL timeout-without-entry)
    set(where "--replicas;4;--steps;1000;--faults;loss,delay,partition,leaving")
  endif()
  if(plant STREQUAL blocks-without-certificate)
    set(where "--replicas;4;--steps;1000;--faults;loss,partition,large")
  endif()
  if(plant IN_LIST epoch_plants)
    set(where "--replicas;4;--ledger;counting;--signatures;stand-in;--faults;delay,crash,down,lying,members")
  endif()
  add_test(NAME sim.sup.finds.${plant}
    COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -D CHAIN=sup -D PLANT=${plant} "-DWHERE=${where}" -P ${CMAKE_CURRENT_SOURCE_DIR}/plant_test.cmake)
  set_tests_properties(sim.sup.finds.${plant} PROPERTIES TIMEOUT 600)
endforeach()

# MED in the simulator, the same way.
add_test(NAME sim.med.seeds COMMAND caduceus-lab sim med --seeds 200)
add_test(NAME sim.med.the_same_seed_gives_the_same_run
  COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -D CHAIN=med -P ${CMAKE_CURRENT_SOURCE_DIR}/same_seed_test.cmake)
set_tests_properties(sim.med.seeds sim.med.the_same_seed_gives_the_same_run PROPERTIES TIMEOUT 900)
set(med_plants keep-losing-branch forget-block-on-crash forget-bundles believe-any-record)
foreach(plant IN LISTS med_plants)
  add_test(NAME sim.med.finds.${plant}
    COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -D CHAIN=med -D PLANT=${plant} -P ${CMAKE_CURRENT_SOURCE_DIR}/plant_test.cmake)
  set_tests_properties(sim.med.finds.${plant} PROPERTIES TIMEOUT 600)
endforeach()

# Both together.
add_test(NAME sim.both.seeds COMMAND caduceus-lab sim both --seeds 60)
add_test(NAME sim.both.comes_back_from_a_thousand_blocks COMMAND caduceus-lab sim both --cut-off 1000 --faults none --seeds 2)
# Among these a hospital, started anew, once forgot what stands above the anchor, and the three that were left never voted together.
add_test(NAME sim.both.crashes COMMAND caduceus-lab sim both --seeds 100 --faults crash,partition)
add_test(NAME sim.both.flood COMMAND caduceus-lab sim both --seeds 6 --minutes 3 --faults flood,lying,partition)
add_test(NAME sim.both.the_same_seed_gives_the_same_run
  COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -D CHAIN=both -P ${CMAKE_CURRENT_SOURCE_DIR}/same_seed_test.cmake)
set_tests_properties(sim.both.seeds sim.both.crashes sim.both.comes_back_from_a_thousand_blocks sim.both.flood sim.both.the_same_seed_gives_the_same_run PROPERTIES TIMEOUT 900)
set(both_plants vote-blindly greedy-pool deaf forgetful nameless)
foreach(plant IN LISTS both_plants)
  set(where "")
  if(plant STREQUAL greedy-pool)
    set(where "--faults;flood;--minutes;3")
  elseif(plant STREQUAL forgetful)
    set(where "--faults;crash,outage")
  elseif(plant STREQUAL nameless)
    set(where "--faults;crash,partition")
  endif()
  add_test(NAME sim.both.finds.${plant}
    COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -D CHAIN=both -D PLANT=${plant} "-DWHERE=${where}" -P ${CMAKE_CURRENT_SOURCE_DIR}/plant_test.cmake)
  set_tests_properties(sim.both.finds.${plant} PROPERTIES TIMEOUT 600)
endforeach()

# What a selfish miner earns among real nodes is what docs/measurements.md's model says, within four standard errors.
add_test(NAME sim.selfish.without_sup COMMAND caduceus-lab sim selfish --rules none --attack eyal-sirer --miners-first 5 --blocks 300 --games 8)
add_test(NAME sim.selfish.fresh_work COMMAND caduceus-lab sim selfish --hospitals-first 4 --blocks 100 --games 6)
set_tests_properties(sim.selfish.without_sup sim.selfish.fresh_work PROPERTIES TIMEOUT 900)

# Patients, doctors and hospitals in the simulator.
add_test(NAME sim.roles.seeds COMMAND caduceus-lab sim roles --seeds 200)
add_test(NAME sim.roles.the_same_seed_gives_the_same_run
  COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -D CHAIN=roles -P ${CMAKE_CURRENT_SOURCE_DIR}/same_seed_test.cmake)
set_tests_properties(sim.roles.seeds sim.roles.the_same_seed_gives_the_same_run PROPERTIES TIMEOUT 900)
set(roles_plants answer-before-sync forget-use skip-expiry skip-log accept-other-doctor drop-letter-on-crash forget-revocation check-out-of-turn
                 forget-slot-mark skip-sup forget-reading lose-delivery keep-first-keyslot drop-grant take-before-sync hide-access)
# These take minutes to find, so the seed that has found them goes first.
set(likely_answer-before-sync 18)
set(likely_skip-sup 119)
foreach(plant IN LISTS roles_plants)
  set(where "")
  # Days as short as the others' hardly ever have what these need: a crash between two instructions, a theft while a request is on its way.
  if(plant STREQUAL answer-before-sync OR plant STREQUAL take-before-sync)
    set(where "--steps;400;--faults;delay,crash")
  elseif(plant STREQUAL accept-other-doctor OR plant STREQUAL check-out-of-turn)
    set(where "--steps;400;--faults;delay,cheats")
  elseif(plant STREQUAL keep-first-keyslot)
    # Who got no answer enrols again.
    set(where "--steps;400;--faults;loss,crash")
  endif()
  add_test(NAME sim.roles.finds.${plant}
    COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -D CHAIN=roles -D PLANT=${plant} -D SEEDS=200 -DLIKELY=${likely_${plant}}
            "-DWHERE=${where}" -P ${CMAKE_CURRENT_SOURCE_DIR}/plant_test.cmake)
  set_tests_properties(sim.roles.finds.${plant} PROPERTIES TIMEOUT 600)
endforeach()

# The same hospitals with the master secrets. An opening costs seconds, so a plant gets only the people that it needs.
add_test(NAME sim.roles.custody.seeds COMMAND caduceus-lab sim roles --custody --seeds 3)
# A write of its shares was torn, the hospital was expelled, and the copy that the write had left stayed for ever.
add_test(NAME sim.roles.custody.the_expelled_keep_no_copy COMMAND caduceus-lab sim roles --custody --openers 0 --seed 6)
set_tests_properties(sim.roles.custody.seeds sim.roles.custody.the_expelled_keep_no_copy PROPERTIES TIMEOUT 600)
set(custody_plants receipt-before-share keep-old-share erase-share-early repeat-nonce blind-before-sync)
foreach(plant IN LISTS custody_plants)
  set(where "--steps;50;--newcomers;0;--openers;0;--faults;none")
  if(plant STREQUAL repeat-nonce)
    # A newcomer asks again who was given a wrong part.
    set(where "--steps;1;--newcomers;6;--openers;0;--faults;cheats")
  elseif(plant STREQUAL blind-before-sync)
    set(where "--steps;1;--newcomers;0;--openers;1;--faults;none")
  endif()
  add_test(NAME sim.roles.finds.${plant}
    COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -D CHAIN=roles -D PLANT=${plant} -D SEEDS=20
            "-DWHERE=--custody;--hospitals;4;--jobs;1;${where}" -P ${CMAKE_CURRENT_SOURCE_DIR}/plant_test.cmake)
  set_tests_properties(sim.roles.finds.${plant} PROPERTIES TIMEOUT 600)
endforeach()

add_test(NAME caduceus.knows_nothing_of_the_laboratory
  COMMAND ${CMAKE_COMMAND} -D CADUCEUS=$<TARGET_FILE:caduceus> -D LAB=$<TARGET_FILE:caduceus-lab>
          "-DPLANTS=${sup_plants};${med_plants};${both_plants};${roles_plants};${custody_plants}" -P ${CMAKE_CURRENT_SOURCE_DIR}/product_test.cmake)
