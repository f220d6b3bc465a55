# The simulator: whole clusters on simulated time, network and disks. caduceus-lab runs it; nothing of it is in `caduceus`.
caduceus_unit(simulators sim both_attackers.cpp both_cluster.cpp both_node.cpp both_upgrade.cpp med_cluster.cpp med_node.cpp roles_cheats.cpp
  roles_backup.cpp roles_checker.cpp roles_cluster.cpp roles_custody.cpp roles_custody_checker.cpp roles_doctor.cpp roles_doctor_emergency.cpp
  roles_errand.cpp roles_hospital.cpp roles_hospital_disk.cpp roles_hospital_runtime.cpp roles_node.cpp roles_patient.cpp
  roles_patient_watch.cpp roles_vault.cpp roles_world.cpp setup.cpp sim_ledger.cpp stand_in_committee.cpp sup_checker.cpp sup_cluster.cpp
  sup_members.cpp sup_mishaps.cpp sup_node.cpp sup_node_lies.cpp sup_scenarios.cpp)
caduceus_unit(consent_model sim_consent consent_parties.cpp consent_story.cpp mail_story.cpp staff_hospital.cpp staff_story.cpp)
add_library(sim STATIC ${simulators} ${consent_model})
target_link_libraries(sim PUBLIC sup med records doctor_roles patient_roles selfish sup_world nlohmann_json::nlohmann_json caduceus_flags)
target_include_directories(sim PUBLIC ${CMAKE_SOURCE_DIR})

set(lab $<TARGET_FILE:caduceus-lab>)
set(here ${CMAKE_CURRENT_SOURCE_DIR})

# The quick tier: a few fixed seeds of each simulator.
caduceus_check(sim.sup.few_seeds COMMAND ${lab} sim sup --seeds 20)
caduceus_check(sim.twins.few_scenarios COMMAND ${lab} sim twins --rounds 2)
caduceus_check(sim.med.few_seeds COMMAND ${lab} sim med --seeds 3)
caduceus_check(sim.both.few_seeds COMMAND ${lab} sim both --seeds 3)
caduceus_check(sim.both.upgrade COMMAND ${lab} sim both --upgrade --seeds 3)
caduceus_check(sim.roles.few_seeds COMMAND ${lab} sim roles --seeds 3)
caduceus_check(sim.roles.custody.few_seeds COMMAND ${lab} sim roles --custody)
caduceus_check(sim.consent.few_seeds COMMAND ${lab} sim consent --seeds 30)
caduceus_check(sim.staff.few_seeds COMMAND ${lab} sim staff --seeds 20)
caduceus_check(sim.mail.few_seeds COMMAND ${lab} sim mail --seeds 100)
caduceus_check(sim.roles.disks.few_seeds COMMAND ${lab} sim roles --faults disks,outage,crash --seeds 2)
caduceus_check(sim.selfish.without_sup
  COMMAND ${lab} sim selfish --rules none --attack eyal-sirer --miners-first 5 --blocks 300 --games 8)

# The quick tier: every seed that has found a bug.
# Everybody who could give a snapshot had started again since the last commit: docs/protocol.md §8.
caduceus_check(sim.sup.snapshot_after_restarts COMMAND ${lab} sim sup --seed 7007750 --members off)
# Large blocks came two in a round, and then it was the turn of a hospital that had left: fetching began again, for ever.
caduceus_check(sim.sup.fetches_large_blocks_though_one_is_off
  COMMAND ${lab} sim sup --seed 1018936 --faults loss,delay,crash,torn,prune,twins,down,lying,leaving,large)
# A hospital, started anew, forgot what stands above the anchor, and the three that were left never voted together.
caduceus_check(sim.both.restart_keeps_what_is_above_the_anchor COMMAND ${lab} sim both --seed 22 --faults crash,partition)
# A write of its shares was torn, the hospital was expelled, and the copy that the write had left stayed for ever.
caduceus_check(sim.roles.custody.the_expelled_keep_no_copy COMMAND ${lab} sim roles --custody --openers 0 --seed 6)
caduceus_check(sim.consent.two_restores_of_one_backup_give_other_numbers COMMAND ${lab} sim consent --seed 42)
caduceus_check(sim.consent.an_earlier_version_stays_withheld_after_a_restore COMMAND ${lab} sim consent --seed 106)
caduceus_check(sim.consent.a_lost_correction_can_be_taken_back COMMAND ${lab} sim consent --seed 131)
caduceus_check(sim.consent.a_lost_correction_can_be_hidden COMMAND ${lab} sim consent --seed 1084)
caduceus_check(sim.consent.a_lost_correction_of_an_erased_record_can_be_hidden COMMAND ${lab} sim consent --seed 500940)
caduceus_check(sim.consent.a_lost_correction_leaves_a_gap_after_an_erasure COMMAND ${lab} sim consent --seed 733035)
caduceus_check(sim.consent.a_partly_listed_lost_correction_keeps_its_warning COMMAND ${lab} sim consent --seed 733742)
caduceus_check(sim.consent.a_lost_record_delays_no_other COMMAND ${lab} sim consent --seed 8300069)
caduceus_check(sim.consent.a_lost_record_is_not_logged_as_read COMMAND ${lab} sim consent --seed 8301775)
caduceus_check(sim.staff.a_pending_code_gives_no_number COMMAND ${lab} sim staff --seed 220)
caduceus_check(sim.staff.a_pending_code_ends_with_its_order COMMAND ${lab} sim staff --seed 7024)
caduceus_check(sim.staff.an_expired_code_ends_with_its_account COMMAND ${lab} sim staff --seed 8069)

# Adds the test sim.NAME of many seeds, from CADUCEUS_SEED on.
function(many_seeds name)
  caduceus_check(sim.${name} SLICE simulators SEEDED COMMAND ${lab} sim ${ARGN} --seed @SEED@)
endfunction()
many_seeds(sup.seeds sup --seeds 300)
many_seeds(sup.lists_of_signatures sup --seeds 20 --steps 1000 --format 3 --signatures list)
many_seeds(sup.real_ledger sup --seeds 60 --ledger real)
many_seeds(sup.false_time sup --seeds 100 --faults loss,delay,partition,crash,lying,members,clocks,believed)
many_seeds(sup.disasters sup --seeds 100 --faults loss,delay,partition,crash,torn,lying,disaster,clocks)
many_seeds(med.seeds med --seeds 200)
many_seeds(both.seeds both --seeds 60)
many_seeds(both.comes_back_from_a_thousand_blocks both --cut-off 1000 --faults none --seeds 2)
many_seeds(both.upgrades both --upgrade --seeds 30)
many_seeds(both.crashes both --seeds 100 --faults crash,partition)
many_seeds(both.flood both --seeds 6 --minutes 3 --faults flood,lying,partition)
many_seeds(roles.seeds roles --seeds 200)
many_seeds(roles.disks roles --seeds 40 --faults disks,loss,delay,crash,torn)
many_seeds(roles.journal_outages roles --seeds 40 --faults disks,outage,delay,partition,crash,torn)
many_seeds(mail.seeds mail --seeds 2000)
many_seeds(consent.seeds consent --seeds 2000)
many_seeds(staff.seeds staff --seeds 500)
many_seeds(roles.custody.seeds roles --custody --seeds 3)
caduceus_check(sim.sup.members SLICE simulators SEEDED COMMAND ${CMAKE_COMMAND} -D LAB=${lab} -D SEED=@SEED@ -P ${here}/members_test.cmake)

foreach(chain sup med both roles)
  caduceus_check(sim.${chain}.the_same_seed_gives_the_same_run SLICE simulators
    COMMAND ${CMAKE_COMMAND} -D LAB=${lab} -D CHAIN=${chain} -P ${here}/same_seed_test.cmake)
endforeach()
caduceus_check(sim.sup.catches_up_by_blocks SLICE simulators COMMAND ${lab} sim catch-up --blocks 100000)
caduceus_check(sim.sup.catches_up_by_a_snapshot SLICE simulators COMMAND ${lab} sim catch-up --blocks 100000 --prune)
# All scenarios of four rounds are a long run: `caduceus-lab sim twins`, docs/testing.md.
caduceus_check(sim.twins.three_rounds SLICE simulators COMMAND ${lab} sim twins --rounds 3 --depth 2)
caduceus_check(sim.twins.three_rounds_at_depth_3 SLICE simulators COMMAND ${lab} sim twins --rounds 3 --sample 19)
caduceus_check(sim.twins.four_rounds SLICE simulators COMMAND ${lab} sim twins --rounds 4 --sample 149)
# What a selfish miner earns among real nodes is what docs/measurements.md's model says, within four standard errors.
caduceus_check(sim.selfish.fresh_work SLICE simulators COMMAND ${lab} sim selfish --hospitals-first 4 --blocks 100 --games 6)

# injected_bug(SIMULATOR BUG SEED OPTION…): this seed finds the bug, with these options of the simulator.
set(plants "")
function(injected_bug chain plant seed)
  list(JOIN ARGN " " where)
  caduceus_check(sim.${chain}.finds.${plant} SLICE injected-bugs
    COMMAND ${CMAKE_COMMAND} -D LAB=${lab} -D CHAIN=${chain} -D PLANT=${plant} -D SEED=${seed} "-DWHERE=${where}" -P ${here}/plant_test.cmake)
  set(plants ${plants} ${plant} PARENT_SCOPE)
endfunction()

# The twins have no seeds: they try every scenario.
add_test(NAME sim.twins.finds.double-vote COMMAND ${lab} sim twins --rounds 2 --plant double-vote)
set_tests_properties(sim.twins.finds.double-vote
  PROPERTIES LABELS slice.injected-bugs TIMEOUT 600 PASS_REGULAR_EXPRESSION "voted twice|two blocks committed")

injected_bug(sup double-vote 4)
injected_bug(sup vote-after-timeout 1)
injected_bug(sup forget-vote-on-crash 25)
injected_bug(sup forget-block-on-crash 4)
injected_bug(sup skip-leader-check 14)
injected_bug(sup timeout-without-vote 5)
injected_bug(sup no-timeout-repeat 1)
injected_bug(sup fake-high-view 1)
injected_bug(sup ignore-late-votes 65)
injected_bug(sup repeat-without-tc 1)
injected_bug(sup order-after-timeout 1)
injected_bug(sup order-before-disk 144)
injected_bug(sup commit-by-few-orders 1)
injected_bug(sup propose-below-fence 6)
injected_bug(sup restore-without-wait 1 --faults loss,delay,crash,restored)
injected_bug(sup timeout-without-entry 80 --replicas 4 --steps 1000 --faults loss,delay,partition,leaving)
injected_bug(sup blocks-without-certificate 5 --replicas 4 --steps 1000 --faults loss,partition,large)
# It takes two certificates that only some know of: once in a hundred of these, hardly ever elsewhere.
injected_bug(sup commit-non-consecutive 302 --replicas 4 --depth 2 --format 2 --faults loss,delay,partition,crash,torn,twins,lying)
injected_bug(sup resume-from-old-view 1 --replicas 4 --faults loss,delay,partition,disaster)
injected_bug(sup resume-on-one-survivor 11 --replicas 4 --faults loss,delay,partition,disaster)
injected_bug(sup follow-clock-jump 1 --faults delay,clocks)
injected_bug(sup forget-clock-jump 1 --faults delay,power,clocks)
injected_bug(sup keep-future-time 1 --faults delay,clocks,believed)
set(epochs --replicas 4 --ledger counting --signatures stand-in --faults delay,crash,down,lying,members)
injected_bug(sup suffix-with-body 182 ${epochs})
injected_bug(sup commit-past-the-end 1 ${epochs})
injected_bug(sup vote-in-the-old-epoch 7 ${epochs})
injected_bug(sup join-without-ready 1 ${epochs})
injected_bug(sup begin-before-the-end-is-durable 1 ${epochs})

injected_bug(med keep-losing-branch 1)
injected_bug(med forget-block-on-crash 4)
injected_bug(med forget-bundles 4)
injected_bug(med believe-any-record 2)

injected_bug(both vote-blindly 17)
injected_bug(both deaf 1)
injected_bug(both greedy-pool 1 --faults flood --minutes 3)
injected_bug(both forgetful 1 --faults crash,outage)
injected_bug(both nameless 22 --faults crash,partition)

injected_bug(roles forget-use 1)
injected_bug(roles skip-expiry 7)
injected_bug(roles skip-log 1)
injected_bug(roles drop-letter-on-crash 6)
injected_bug(roles forget-revocation 3)
injected_bug(roles forget-slot-mark 1)
injected_bug(roles skip-sup 20)
injected_bug(roles forget-reading 2)
injected_bug(roles lose-delivery 9)
injected_bug(roles drop-grant 1)
injected_bug(roles hide-access 1)
injected_bug(roles skip-journal 1)
injected_bug(roles believe-old-state 1 --steps 400 --faults behind)
# Days as short as the others' hardly ever have what these need: a crash between two instructions, a theft while a request is on its way.
injected_bug(roles answer-before-sync 18 --steps 400 --faults delay,crash)
injected_bug(roles take-before-sync 2 --steps 400 --faults delay,crash)
injected_bug(roles accept-other-doctor 2 --steps 400 --faults delay,cheats)
injected_bug(roles check-out-of-turn 2 --steps 400 --faults delay,cheats)
# Who got no answer enrols again.
injected_bug(roles keep-first-keyslot 1 --steps 400 --faults loss,crash)
injected_bug(roles answer-before-journal 1 --faults disks)
injected_bug(roles replay-without-blobs 1 --faults disks)
injected_bug(roles prune-without-base 1 --faults disks)
injected_bug(roles adopt-newest-entry 1 --faults disks)
injected_bug(roles ignore-spares 1 --faults disks)
injected_bug(roles undeclared-outage 4 --steps 200 --faults disks,outage)

injected_bug(mail copy-only-waiting 2)
injected_bug(mail poll-one-fallback 2)
injected_bug(mail forget-after-copy 2)
injected_bug(mail unnamed-mailbox-loss 1)

injected_bug(consent unnamed-damage 5)
injected_bug(consent overlook-label 5)
injected_bug(consent follow-import 2)
injected_bug(consent forget-unticked 18)
injected_bug(consent stale-catalogue 11)
injected_bug(consent restore-without-endings 5)
injected_bug(consent keep-gone-record 7)
injected_bug(consent drop-earlier-versions 2)
injected_bug(consent drop-outdated-tags 7)
injected_bug(consent hide-outage 1)
injected_bug(consent unlogged-read 1)
injected_bug(consent admit-any-staff 2)
injected_bug(consent deliver-held 16)
injected_bug(consent miss-late-release 72)
injected_bug(consent tell-representative 24)
injected_bug(consent outlast-majority 72)
injected_bug(consent keep-suspended-copies 16)
injected_bug(consent never-leave 16)
injected_bug(consent feed-overrules-desk 8)

injected_bug(staff approve-own-order 1)
injected_bug(staff shorten-wait 2)
injected_bug(staff lose-order-notice 1)
injected_bug(staff ignore-objection 6)
injected_bug(staff keep-removed-account 1)
injected_bug(staff erase-early 30)
injected_bug(staff forget-undo 3)
injected_bug(staff bind-alone 1)
injected_bug(staff rename-alone 2)
injected_bug(staff revive-orders 20)

# An opening costs seconds, so a bug of the master secrets gets only the people that it needs.
set(custody --custody --hospitals 4 --jobs 1)
injected_bug(roles receipt-before-share 1 ${custody} --steps 50 --newcomers 0 --openers 0 --faults none)
injected_bug(roles keep-old-share 1 ${custody} --steps 50 --newcomers 0 --openers 0 --faults none)
injected_bug(roles erase-share-early 1 ${custody} --steps 50 --newcomers 0 --openers 0 --faults none)
injected_bug(roles blind-before-sync 1 ${custody} --steps 1 --newcomers 0 --openers 1 --faults none)
# A newcomer asks again who was given a wrong part.
injected_bug(roles repeat-nonce 1 ${custody} --steps 1 --newcomers 6 --openers 0 --faults cheats)

add_test(NAME caduceus.knows_nothing_of_the_laboratory
  COMMAND ${CMAKE_COMMAND} -D CADUCEUS=$<TARGET_FILE:caduceus> -D LAB=${lab} "-DPLANTS=${plants}" -P ${here}/product_test.cmake)
