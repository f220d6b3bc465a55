# A package for the release of Debian that builds it: ./dev package makes build/release/caduceus_VERSION_ARCH.deb.
include(GNUInstallDirs)
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)  # the program alone is built for it

set(packaging ${CMAKE_SOURCE_DIR}/packaging)
install(FILES packaging/systemd/caduceus-backup@.service packaging/systemd/caduceus-backup@.timer packaging/systemd/caduceus-hospital@.service
              packaging/systemd/caduceus-miner@.service packaging/systemd/caduceus-pkg@.service
        DESTINATION lib/systemd/system)
install(FILES packaging/hospital.conf DESTINATION ${CMAKE_INSTALL_DATADIR}/caduceus)
install(DIRECTORY packaging/monitoring DESTINATION ${CMAKE_INSTALL_DATADIR}/caduceus)
install(DIRECTORY ${CMAKE_BINARY_DIR}/src/servers/http/pages/gateway DESTINATION ${CMAKE_INSTALL_DATADIR}/caduceus)
install(FILES packaging/sysusers.conf DESTINATION lib/sysusers.d RENAME caduceus.conf)
file(GLOB documents CONFIGURE_DEPENDS README*.md CHANGELOG.md)
file(GLOB_RECURSE manual CONFIGURE_DEPENDS docs/*)
add_custom_command(OUTPUT ${CMAKE_BINARY_DIR}/installed_docs/copyright
  COMMAND ${NODE} ${packaging}/collect_docs.mjs ${CMAKE_BINARY_DIR}/installed_docs $<TARGET_FILE:caduceus>
  DEPENDS ${packaging}/collect_docs.mjs ${packaging}/debian/copyright ${packaging}/nginx.conf ${documents} ${manual}
          caduceus ${CMAKE_SOURCE_DIR}/tools/request_table.mjs VERBATIM)
install(DIRECTORY ${CMAKE_BINARY_DIR}/installed_docs/ DESTINATION ${CMAKE_INSTALL_DOCDIR})
find_program(GZIP gzip REQUIRED)
set(texts caduceus.1.gz changelog.gz installed_docs/copyright)
add_custom_command(OUTPUT ${CMAKE_BINARY_DIR}/caduceus.1.gz
  COMMAND ${GZIP} -9nc ${packaging}/man/caduceus.1 > ${CMAKE_BINARY_DIR}/caduceus.1.gz DEPENDS ${packaging}/man/caduceus.1 VERBATIM)
add_custom_command(OUTPUT ${CMAKE_BINARY_DIR}/changelog.gz
  COMMAND ${GZIP} -9nc ${CMAKE_BINARY_DIR}/installed_docs/CHANGELOG.md > ${CMAKE_BINARY_DIR}/changelog.gz
  DEPENDS ${CMAKE_BINARY_DIR}/installed_docs/copyright VERBATIM)
install(FILES ${CMAKE_BINARY_DIR}/caduceus.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES ${CMAKE_BINARY_DIR}/changelog.gz DESTINATION ${CMAKE_INSTALL_DOCDIR})
# The program writes a manual page for each party, and what a shell completes.
foreach(party pkg consortium hospital sup med miner light chain doctor emr patient)
  set(page ${CMAKE_BINARY_DIR}/caduceus-${party}.1)
  add_custom_command(OUTPUT ${page}.gz COMMAND caduceus manual ${party} > ${page} COMMAND ${GZIP} -9nf ${page} DEPENDS caduceus VERBATIM)
  install(FILES ${page}.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  list(APPEND texts caduceus-${party}.1.gz)
endforeach()
set(completion ${CMAKE_BINARY_DIR}/completion/caduceus)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/completion)
add_custom_command(OUTPUT ${completion} COMMAND caduceus completion bash > ${completion} DEPENDS caduceus VERBATIM)
install(FILES ${completion} DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
list(TRANSFORM texts PREPEND ${CMAKE_BINARY_DIR}/)
add_custom_target(manual ALL DEPENDS ${texts} ${completion})
# Each release has its entry, the newest first.
file(STRINGS ${CMAKE_SOURCE_DIR}/CHANGELOG.md newest REGEX "^## " LIMIT_COUNT 1)
if(NOT newest MATCHES "^## ${PROJECT_VERSION} ")
  message(FATAL_ERROR "CHANGELOG.md does not begin with version ${PROJECT_VERSION}")
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_BINARY_DIR}/package_version.cmake)  # cmake/version.cmake writes it at every build
set(CPACK_PACKAGE_NAME caduceus)
set(CPACK_PACKAGE_CONTACT "Caduceus maintainers <maintainers@caduceus.invalid>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "patient-controlled exchange of medical records")
set(CPACK_PACKAGE_DESCRIPTION
"Patients decide, record by record, which doctors may read their medical
records. One program serves hospitals, doctors, patients, miners and the
enrolment authority. The package includes the web apps and systemd units.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "systemd")  # systemd-sysusers, and the units
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${packaging}/debian/postinst ${packaging}/debian/prerm ${packaging}/debian/postrm)
if(TARGET caduceus-reader)
  set(page ${CMAKE_BINARY_DIR}/caduceus-reader.1.gz)
  add_custom_command(OUTPUT ${page}
    COMMAND ${GZIP} -9nc ${packaging}/man/caduceus-reader.1 > ${page} DEPENDS ${packaging}/man/caduceus-reader.1 VERBATIM)
  install(FILES ${page} DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  target_sources(manual PRIVATE ${page})
  add_dependencies(manual caduceus-reader)
  # Only a computer with a fingerprint reader needs libfprint, which brings GLib. CPack has no setting that excludes a
  # dependency, so the options become part of its dpkg-shlibdeps command.
  set(CPACK_DEBIAN_PACKAGE_SUGGESTS "libfprint-2-2 (>= 1:1.94)")
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/package_options.cmake CONTENT [[
include("@CPACK_PROJECT_CONFIG_FILE@")
set(SHLIBDEPS_EXECUTABLE dpkg-shlibdeps -xlibfprint-2-2 -xlibglib2.0-0 -xlibglib2.0-0t64)
]] @ONLY)
  set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_BINARY_DIR}/package_options.cmake)
endif()
include(CPack)
