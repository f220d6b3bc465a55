# The pages of web/ are built with the program, and go into it (assets.S).
set(web ${CMAKE_SOURCE_DIR}/web)
set(pages ${CMAKE_CURRENT_BINARY_DIR}/pages.packed)
file(GLOB_RECURSE page_sources CONFIGURE_DEPENDS ${web}/src/* ${web}/style/*)
file(GLOB page_settings CONFIGURE_DEPENDS ${web}/*.mjs ${web}/*.json ${web}/*.css ${web}/*.svg ${web}/*.png)
if(NOT is_wallet_shrunk)
  set(pack_options --quickly)
endif()
add_custom_command(OUTPUT ${pages}
  COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/pack_pages.mjs ${web} ${WALLET_MODULE} ${CMAKE_CURRENT_BINARY_DIR}/pages ${pages}
          ${pack_options}
  DEPENDS pack_pages.mjs ${page_sources} ${page_settings} ${WALLET_MODULE} ${WALLET_LATER_MODULE} wallet_module
          ${CMAKE_SOURCE_DIR}/tools/fhir_schema.mjs
  VERBATIM)
set_source_files_properties(assets.S PROPERTIES OBJECT_DEPENDS ${pages} COMPILE_DEFINITIONS "CADUCEUS_PAGES=\"${pages}\"")
add_library(pages STATIC assets.S)

find_package(Boost 1.81 CONFIG REQUIRED COMPONENTS url)
find_library(CJOSE cjose REQUIRED)

# Boost.Beast is seen by http_server.cpp and http_stream.h only.
caduceus_library(http
  HEADERS api_description.h house_people.h house_server.h house_sign_in.h http_message.h http_server.h http_stream.h http_tls.h
          byte_range.h output_description.h page_responses.h page_server.h page_service.h security_keys.h session_work.h
          content_coding.h listen_address.h trusted_proxies.h account_links.h id_token.h openid_client.h portal_launch.h
  SOURCES api_description.cpp house_people.cpp house_server.cpp house_sign_in.cpp http_message.cpp http_server.cpp http_tls.cpp
          byte_range.cpp output_description.cpp page_responses.cpp page_server.cpp page_service.cpp security_keys.cpp session_work.cpp
          content_coding.cpp listen_address.cpp trusted_proxies.cpp account_links.cpp id_token.cpp openid_client.cpp portal_launch.cpp
  USES files operation runtime
  PRIVATE_USES Boost::headers Boost::url ${CJOSE} CURL::libcurl OpenSSL::SSL OpenSSL::Crypto ZLIB::ZLIB nlohmann_json::nlohmann_json)
# Only programs link the pages, so that this library compiles while the wallet is still being built.
target_link_libraries(http INTERFACE pages)

caduceus_test(http
  SOURCES api_test.cpp house_people_test.cpp house_server_test.cpp http_server_test.cpp page_server_test.cpp security_keys_test.cpp
          session_work_test.cpp content_coding_test.cpp trusted_proxies_test.cpp account_links_test.cpp id_token_test.cpp
  USES http nlohmann_json::nlohmann_json)
