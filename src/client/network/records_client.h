// Asks hospitals about records (core/roles/record_request.h), for a doctor's or a patient's command: at each one's records
// port, over mutual TLS.
#pragma once

#include "client/network/network_file.h"
#include "client/network/node_client.h"
#include "core/roles/record_request.h"

namespace caduceus {

class RecordsClient {
 public:
  // AddressOf returns where a hospital's records port listens.
  using AddressOf = std::function<Result<std::string>(const Identity& hospital)>;
  RecordsClient(AddressOf address_of, TlsCredentials self) : address_of_(std::move(address_of)), self_(std::move(self)) {}
  RecordsClient(const Network& network, TlsCredentials self)
      : RecordsClient([network](const Identity& hospital) { return network.records_of(hospital); }, std::move(self)) {}

  // Returns whatever the hospital answers. A request goes out a second time if the connection breaks, so a hospital may
  // get each one twice. Failure: no node of the hospital answers.
  [[nodiscard]] Result<roles::RecordResponse> exchange(const Identity& hospital, roles::RecordRequest request);
  // Returns the answer that the request asks for, or the hospital's refusal. REQUIRES: T is one of those at the end of
  // records_client.cpp. Failure: no node of the hospital answers, or it answers something else.
  template <class T>
  [[nodiscard]] Result<std::variant<T, Refusal>> try_ask(const Identity& hospital, roles::RecordRequest request);
  // Like try_ask(), but a refusal is a failure, too.
  template <class T>
  [[nodiscard]] Result<T> ask(const Identity& hospital, roles::RecordRequest request);

  // Makes a failure of a response that is not the wanted one: the hospital refused, or answered something else.
  [[nodiscard]] static tl::unexpected<Failure> unexpected(const Identity& hospital, const roles::RecordResponse& response);

 private:
  AddressOf address_of_;
  TlsCredentials self_;
  std::map<Identity, NodeClient> hospitals_;  // connected when they are first asked
};

}  // namespace caduceus
