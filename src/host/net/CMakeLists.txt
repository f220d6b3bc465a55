# Asio and OpenSSL are seen by sources only.
caduceus_library(net
  HEADERS certificate.h client.h logged_name.h loopback.h tls_switchboard.h tls_transport.h transport.h
  SOURCES address.cpp bans.cpp caller_network.cpp certificate.cpp certificate_name.cpp client.cpp dialler.cpp frame.cpp listener.cpp logged_name.cpp loopback.cpp openssl.cpp party.cpp places.cpp tls_connection.cpp tls_session.cpp tls_arrivals.cpp tls_transport.cpp
  USES door
  PRIVATE_USES Boost::headers OpenSSL::SSL OpenSSL::Crypto)

caduceus_test(net
  TOGETHER address_test.cpp bans_test.cpp caller_network_test.cpp certificate_test.cpp client_test.cpp clients_test.cpp frame_test.cpp logged_name_test.cpp names_test.cpp own_certificates_test.cpp places_test.cpp protocol_test.cpp tls_abuse_test.cpp tls_transport_test.cpp transport_test.cpp
  USES net Boost::headers OpenSSL::SSL OpenSSL::Crypto)
