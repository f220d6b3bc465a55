// Knows where the package keeps a hospital: settings and passphrase in /etc/caduceus, for root alone, and the data in
// /var/lib/caduceus, for the user caduceus.
#pragma once

#include <filesystem>

#include "client/operation/command.h"

namespace caduceus {

struct InstalledHospital {
  std::string name;

  [[nodiscard]] std::filesystem::path settings() const { return "/etc/caduceus/" + name + ".conf"; }
  [[nodiscard]] std::filesystem::path passphrase() const { return "/etc/caduceus/" + name + ".passphrase"; }
  [[nodiscard]] std::filesystem::path data() const { return "/var/lib/caduceus/" + name; }
  [[nodiscard]] std::filesystem::path backup() const { return "/srv/caduceus-backup/" + name; }
};

class ServiceUser {
 public:
  // Failure: the process is not root's, or the package is not installed.
  [[nodiscard]] static Result<ServiceUser> find();

  // Makes a folder for this user, and the one above it for all to read. A folder that is there is given to the user.
  // Failure: the user cannot write there afterwards.
  [[nodiscard]] Result<void> give_folder(const std::filesystem::path& folder) const;
  // Does the work with this user's rights only, and is root again afterwards.
  [[nodiscard]] Result<void> attempt(const std::function<Result<void>()>& work) const;
  // Gives up root's rights for good.
  [[nodiscard]] Result<void> become() const;

 private:
  ServiceUser(unsigned user, unsigned group) : user_(user), group_(group) {}

  unsigned user_, group_;
};

// Completes a hospital command of root that lacks its required --dir, if the machine has exactly one hospital: adds the
// directory and the passphrase, and becomes the service's user. Returns any other command line as it is.
[[nodiscard]] Result<std::vector<std::string>> with_installed_hospital(const Command& program, std::vector<std::string> words);

}  // namespace caduceus
