// Sets up what `bench feed` measures: four hospitals as processes, of which one serves FHIR, and a doctor's agent there.
// A failure ends the benchmark.
#pragma once

#include <nlohmann/json.hpp>

#include "bench/share/devnet.h"

namespace caduceus::bench {

class Site {
 public:
  struct Extras {
    bool can_fetch = false;  // one more patient has final records
    bool has_journal = false;
  };

  // Enrols the patients, links them to the hospital, and binds their numbers.
  Site(std::size_t patients, Extras extras);

  [[nodiscard]] std::filesystem::path export_folder() const { return net_->out(); }
  // Runs `hospital import` on export_folder(), which it then removes. Returns the fields of a row.
  [[nodiscard]] nlohmann::ordered_json import();
  // Mines until all records are final, then fills the agent and starts it.
  void settle();

  void post();
  void search();
  // Returns the ms from a doctor's request to a verified record.
  [[nodiscard]] double fetch();
  [[nodiscard]] double hospital_seconds() const { return net_->hospitals().cpu_seconds(Devnet::keeper); }
  [[nodiscard]] double agent_seconds() const { return cpu_seconds_of(agent_->id()); }

 private:
  struct Server {
    std::string base;
    std::string token;
  };

  void enrol(std::size_t lane);
  void fill_agent();
  [[nodiscard]] const SupWorld::Member& doctor() const { return net_->consortium().world.doctor(Devnet::keeper); }
  [[nodiscard]] std::string command(const SupWorld::Member& member, const std::string& words) const;
  [[nodiscard]] nlohmann::json call(const SupWorld::Member& member, const std::string& words) const;
  // Sends a POST if there is a body, and else a GET.
  nlohmann::json request(const Server& server, const std::string& path, long status, const std::string& body = {});

  std::unique_ptr<Devnet> net_;
  std::vector<roles::Card> cards_;
  std::unique_ptr<Process> agent_;
  std::unique_ptr<void, void (*)(void*)> curl_;
  Server hospital_fhir_;
  Server agent_fhir_;
  std::string searched_patient_;
  std::size_t posts_ = 0;
};

}  // namespace caduceus::bench
