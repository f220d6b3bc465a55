# What each release stored opens whole, and its network is upgraded. The commands, wallets and agents of the last release still work.
# The tests that need a released program are skipped without it: see releases.mjs.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(last 60a13e8)
foreach(release 799fa5b 4e68490 3e897c2 cdfc479 ${last})
  caduceus_check(compat.${release}.opens SLICE compat COMMAND ${here}/opens.sh ${release} ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR})
  set_tests_properties(compat.${release}.opens PROPERTIES RESOURCE_LOCK archived_ports)  # All archives name the same ports.
  caduceus_check(compat.${release}.upgrade SLICE compat COMMAND ${NODE} ${here}/upgrade_test.mjs ${CMAKE_BINARY_DIR} ${release})
  caduceus_check(compat.${release}.new_keys SLICE compat COMMAND ${NODE} ${here}/new_keys_test.mjs ${CMAKE_BINARY_DIR} ${release})
endforeach()
foreach(release 4e68490 3e897c2 cdfc479 ${last})
  caduceus_check(compat.${release}.wallet SLICE compat COMMAND ${NODE} ${here}/wallet_test.mjs ${CMAKE_BINARY_DIR} ${release})
endforeach()
caduceus_check(compat.3e897c2.history SLICE compat COMMAND ${NODE} ${here}/history_test.mjs ${CMAKE_BINARY_DIR})
caduceus_check(compat.${last}.commands SLICE compat
  COMMAND ${here}/commands.py $<TARGET_FILE:caduceus> --against ${here}/${last}/commands.tsv)
caduceus_check(compat.${last}.ask SLICE compat COMMAND ${NODE} ${here}/ask_test.mjs ${CMAKE_BINARY_DIR})
caduceus_check(compat.${last}.consent SLICE compat COMMAND ${NODE} ${here}/consent_test.mjs ${CMAKE_BINARY_DIR})
caduceus_check(compat.${last}.emergency SLICE compat COMMAND ${NODE} ${here}/emergency_test.mjs ${CMAKE_BINARY_DIR})
caduceus_check(compat.${last}.withheld SLICE compat COMMAND ${NODE} ${here}/withheld_test.mjs ${CMAKE_BINARY_DIR})
# The FHIR, HL7 v2 and HTTP requests that the releases documented.
caduceus_check(compat.requests SLICE compat COMMAND ${NODE} ${here}/requests_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(compat.requests PROPERTIES FIXTURES_REQUIRED network)
# A network whose authority keeps the master secrets, and whose hospitals ask for no PIN.
caduceus_check(compat.authority SLICE compat COMMAND ${NODE} ${here}/authority_test.mjs ${CMAKE_BINARY_DIR})
caduceus_check(compat.version COMMAND ${NODE} ${here}/version_test.mjs)
