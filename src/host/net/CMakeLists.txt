# Asio and OpenSSL are seen by sources only.
caduceus_library(net
  HEADERS callers.h certificate.h client.h loopback.h tls_switchboard.h tls_transport.h transport.h
  SOURCES address.cpp callers.cpp certificate.cpp certificate_name.cpp client.cpp frame.cpp loopback.cpp tls_arrivals.cpp tls_connection.cpp
          tls_session.cpp tls_transport.cpp
  USES door
  PRIVATE_USES Boost::headers OpenSSL::SSL OpenSSL::Crypto)

caduceus_test(net
  SOURCES address_test.cpp callers_test.cpp certificate_test.cpp client_test.cpp frame_test.cpp protocol_test.cpp tls_abuse_test.cpp
          tls_transport_test.cpp transport_test.cpp
  USES net Boost::headers OpenSSL::SSL OpenSSL::Crypto)
