// The pages that a hospital's node shows: its desk's on this computer alone, or the desk's and its doctors' to every
// computer in the house.
#pragma once

#include <filesystem>

#include "client/doctor/employment.h"
#include "client/hospital/desk.h"
#include "core/base/result.h"
#include "core/base/secret.h"
#include "fhir_service/portal_fhir.h"
#include "host/store/store.h"
#include "http/house_server.h"
#include "http/page_server.h"

namespace caduceus {

struct PagesOptions {
  std::string place;
  std::filesystem::path certificate, key, doctors;
  std::size_t connections = HouseSettings().limits.connections;

  void declare(const Command& command);
  // Returns the admin console's local port, or 0 if `place` is anything else.
  [[nodiscard]] std::uint16_t local_port() const;
  // Errors: the address is malformed, or the options do not go together.
  [[nodiscard]] Result<HttpPlace> listens_at(Language language) const;
};

class HospitalPages {
 public:
  // Listens. Nobody is answered until start(). Errors: the options do not go together; the port is taken; what is wrong
  // with the certificate.
  [[nodiscard]] static Result<std::unique_ptr<HospitalPages>> open(const PagesOptions& options, const TrustedProxies& proxies,
                                                                   const std::filesystem::path& hospital, const SecretBytes& passphrase,
                                                                   Language language);
  // Begins to answer. Dismissals are read from the node's own stores, so an outage neither hides one nor locks anybody out.
  void start(std::shared_ptr<const store::Store> sup, std::shared_ptr<const store::Store> med, const CommitteeChain& committees);
  // Says where the pages are, to who starts the node.
  [[nodiscard]] Shown shown() const;

 private:
  Language language_ = Language::english;
  // On this computer alone:
  std::unique_ptr<Desk> desk_;
  std::unique_ptr<PageServer> server_;
  // In the house:
  IsDismissed is_dismissed_;
  std::unique_ptr<PortalFhir> fhir_;
  std::unique_ptr<HouseServer> house_;
};

// Clerks who sign in to the desk's pages from other computers. Each has a folder in DIR/clerks:
//
//   keystore            opens by his passphrase, and has nothing in it: the desk's keys are the hospital's
//   security-keys.json  as a doctor's folder has it (http/security_keys.h)
//   privacy-officer     an empty file, if the person may only read and review
//   full-name           optional; one line
struct ClerkFolder {
  ClerkFolder(const std::filesystem::path& hospital, const std::string& name)
      : path(hospital / "clerks" / name), keystore(path / "keystore") {}

  // Lets the clerk sign in by this passphrase, in place of the one before.
  [[nodiscard]] Result<void> save(const SecretBytes& passphrase) const;
  // Both are on disk when they return.
  [[nodiscard]] Result<void> set_role(bool is_privacy_officer) const;
  [[nodiscard]] Result<void> set_full_name(const std::string& full_name) const;

  // Is false for a privacy officer, for an account that was removed, and if the folder cannot be read.
  [[nodiscard]] bool may_change() const;
  // Returns "Mei Lin (mei)", or "mei" without a full name.
  [[nodiscard]] std::string person() const;

  std::filesystem::path path, keystore;
};

}  // namespace caduceus
