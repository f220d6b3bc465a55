// Steps the core of one hospital's node for staff_story.h, as the records service does, over tables in memory.
// Callers are taken as authenticated.
#pragma once

#include <memory>

#include "core/roles/hospital/lifecycle/orders.h"
#include "core/trie/trie_update.h"
#include "test/sim/staff_model.h"

namespace caduceus::sim::staff {

// What the hospital's tables say, whatever its orders do.
struct Holdings {
  std::map<Id, Id> holders{};  // the wallet of each record that is here
  std::set<Id> hidden{}, destroyed{};
  std::map<Id, Id> receivers{};  // the wallet that would get the results with each number
  std::map<Id, std::pair<Id, Bytes>> entries{};  // each linked wallet's name and representation
  bool has_pin = false;
};

class Hospital {
 public:
  enum class Placed : std::uint8_t { refused, at_once, pending };

  // The model gives the time, the accounts and the orders. REQUIRES: it outlives the hospital.
  Hospital(const Model& model, std::uint64_t seed, std::string_view bug);

  [[nodiscard]] Holdings holdings() const;
  [[nodiscard]] bool serves(Id wallet) const;
  // Returns the wallet and the time of each notice of the front desk's that waits to be mailed.
  [[nodiscard]] std::set<std::pair<Id, std::uint64_t>> waiting_notices() const;

  // Does what the node does by itself within seconds.
  void run_timers();
  void send_mail();
  void write_journal();
  void store_record(Id wallet);
  void back_up();
  void restore();

  // A repeat of an open order counts as refused.
  Placed place_newest_order();
  // Each of these says whether the hospital has accepted the request.
  bool approve(Id order, Id account, bool has_seen_objection);
  bool cancel(Id order, Id account);
  bool object(Id order);
  bool spend_code(Id order, Id wallet);
  bool replace_keys(Id before, Id wallet);
  bool link(Id wallet);
  // Says whether a newcomer's link has to spend its code first.
  [[nodiscard]] bool needs_code(Id wallet) const;

 private:
  [[nodiscard]] Time now() const;
  [[nodiscard]] roles::OrderContext context() const;
  [[nodiscard]] roles::OrderedChange change_of(const Order& order) const;
  bool write_if(bool is_accepted, const roles::WriteSet& step);

  const Model& model_;
  SeededRng rng_;
  std::string_view bug_;
  std::unique_ptr<roles::MemoryTables> disk_ = std::make_unique<roles::MemoryTables>(), backup_;
  TrieDraft sup_{PatriciaTrie()};
  std::vector<TransactionHash> records_;
  std::map<Id, roles::OrderId> order_ids_;
};

}  // namespace caduceus::sim::staff
