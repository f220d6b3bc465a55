# Fails the build unless the web apps compile against the types that the program declares.
#   cmake -D PROGRAM=caduceus -D WEB=web -P api_types.cmake
# The types are committed, because the apps are built into the program that generates them.
execute_process(COMMAND ${PROGRAM} api types OUTPUT_VARIABLE declared COMMAND_ERROR_IS_FATAL ANY)
file(READ ${WEB}/src/api_types.ts committed)
if(NOT declared STREQUAL committed)
  message(FATAL_ERROR "An operation's input or output has changed. Run ./dev types, and commit web/src/api_types.ts.")
endif()
execute_process(COMMAND ${WEB}/node_modules/.bin/tsc --noEmit --project ${WEB} COMMAND_ERROR_IS_FATAL ANY)
