// Steps the product's wallet, hospitals and agents for consent_story.h, each over tables in memory. Grants, their messages, the
// journal of endings and log entries have real cryptography. Readers' requests are taken as verified, and answers are not sealed.
#pragma once

#include <memory>

#include "core/roles/doctor/chart/chart_basis.h"
#include "core/roles/hospital/consent/stamp_cache.h"
#include "core/roles/patient/audit/patient_access_list.h"
#include "core/roles/patient/consent/consents.h"
#include "core/trie/trie_update.h"
#include "test/sim/consent_model.h"

namespace caduceus::sim::consent {

constexpr std::uint64_t steps_per_day = 96;

struct Read {
  Id reader = 0;
  Id record = 0;
  Time time{};

  friend auto operator<=>(const Read&, const Read&) = default;
};

// What a reader has after a refresh.
struct ReaderChart {
  std::set<Id> named{};  // by the pages of this refresh
  std::set<Id> removed{};  // by them, as erased or gone
  std::set<Id> shown{};  // whose entries the chart has
  std::set<Id> unread{};  // that the chart names as not fetched
  std::set<Id> unconfirmed{};
  std::set<Id> damaged{};
  std::set<Id> without_correction{};  // that the chart counts as corrected, with the correction missing
  std::set<Id> hospitals_with_unreadable{};
  std::set<Id> current_medicines{};
  std::set<Id> outdated{};
  std::set<Id> silent_hospitals{};
  std::set<Id> cut_off_hospitals{};
  std::set<Id> unshared_hospitals{};  // whose grants have no records
  std::set<Id> hospitals_with_waiting_history{};
  std::set<Id> undiscussed{};
  std::set<Id> released_by_deadline{};
  std::set<Id> hospitals_without_confidential{};
  std::set<Id> suspended_hospitals{};
  std::set<Id> hospitals_with_death{};
  bool lacks_records = false;  // that it once had
  bool waits_for_urgent = false;
  std::size_t round_trips = 0;  // at the slowest hospital
};

// What a reader can learn from all the stop tags that it was ever sent, without the patient's key.
struct StopTagView {
  std::set<Id> tagged{};  // records
  std::set<Id> stopped{};  // those of them whose tag is among the stopped ones
  std::set<Id> confirmed{};  // the medicines whose tag under a key that everybody knows is among them
  std::set<std::size_t> lengths{};  // of the lists of stopped tags

  friend bool operator==(const StopTagView&, const StopTagView&) = default;
};

class Parties {
 public:
  // The model gives the time, and what each event is. REQUIRES: it outlives the parties.
  Parties(const Model& model, std::uint64_t seed, std::string_view bug);

  [[nodiscard]] bool is_up(Id hospital) const { return !down_.contains(hospital); }
  void switch_power(Id hospital);
  void store_newest_record();
  void erase(Id record);
  // Makes one record unreadable at its hospital, until repair().
  void damage(Id record);
  void repair();
  void back_up(Id hospital);
  void restore(Id hospital);
  // Asks for a record under a grant that has been shown, whether or not it is listed.
  [[nodiscard]] bool would_serve(Id grant, Id record) const;
  // Says whether the reader could decrypt a record if the hospital sent it. REQUIRES: the catalogue grant has been shown.
  [[nodiscard]] bool could_decrypt(Id grant, Id record) const;

  // Gives both hospitals the stop key, as part of their first backups.
  void send_stop_key();
  // Gives both hospitals the register entry, with the model's representative.
  void register_patient();
  // Lets both hospitals act on the deadlines that have come.
  void pass_time();
  void release_held(Id record);
  void feed_death(Id hospital);
  void order_death(Id hospital, bool is_dead);
  // Returns whether the hospital accepts it.
  [[nodiscard]] bool leave(Id hospital, bool leaves, bool is_by_desk);
  // Returns the records that a hospital's history, mail or logs would name to the wallet.
  [[nodiscard]] std::set<Id> told_records() const;
  [[nodiscard]] bool is_in_wallet(Id record) const;

  // Each of the patient's steps ends when the hospitals that are up have acknowledged it.
  void open_wallet();
  // Gives the model's newest grants as one consent.
  void give_grants();
  void revoke(Id grant);
  void take_back(Id holder, Id record);
  void release(Id grant, Id record);
  void answer_history(Id holder, Id last);
  void hide(Id record, bool is_hidden);
  enum class Telling : std::uint8_t { told, lost, refused };
  // Has the wallet list the names that a grant's hospital has to look for. REQUIRES: register_patient().
  void list_names(Id grant, const std::set<Name>& names, Telling telling);

  void open_emergency(Id reader);
  void restore_reader(Id reader);
  // Lists up to this many pages of each right, and fetches what they name.
  [[nodiscard]] ReaderChart refresh(Id reader, std::size_t pages = SIZE_MAX);
  [[nodiscard]] StopTagView stop_tags_seen() const;

  // Returns the reads that were served, without those of which a restore has left no trace outside SUP.
  [[nodiscard]] std::set<Read> served_reads() const;
  // Has the wallet read all logs. Returns each read in its history, and whether it accuses a hospital of exceeding a grant.
  [[nodiscard]] std::map<Read, bool> access_history();

 private:
  using Disk = std::unique_ptr<roles::MemoryTables>;
  struct Served {
    std::vector<Read> reads{};
    std::optional<roles::AccessReport> report{};
  };
  struct Hospital {
    Disk disk{};
    Disk backup{};
    TrieDraft sup{PatriciaTrie()};
    std::vector<Served> served{};
    std::size_t served_at_backup = 0;
    roles::StampCache stamps{};
  };
  struct Stored {
    std::string json{};
    roles::RecordNotice notice{};
    roles::RecordNote note{};
    TransactionHash htxm{};
  };

  [[nodiscard]] Time now() const;
  [[nodiscard]] std::string json_of(Id record) const;
  [[nodiscard]] Id record_at(const Identity& hospital, const RecordPlace& place) const;
  [[nodiscard]] roles::patient::RecordName name_of(Id record) const;
  void analyse(roles::WriteSet& step, const Identity& hospital) const;
  void write_journal(Id hospital);
  void tell_choices();
  void deliver(const roles::patient::GrantView& grant);
  [[nodiscard]] Checked<roles::CataloguePage> answer(Id reader, const roles::agent::Right& right, const roles::CatalogueQuery& query);
  // Says whether the hospital repeats the stamp of a right, which then gets no query.
  [[nodiscard]] bool confirm_by_stamp(Id reader, const roles::agent::Right& right);
  void list(Id reader, const roles::agent::RightKey& key, std::size_t pages, ReaderChart& found);
  void note_stop_tags(Id reader, const Identity& hospital, roles::CataloguePage& page);
  void fetch(Id reader, const roles::agent::Right& right, const RecordPlaces& places);
  void read_chart(const roles::agent::ChartBasis& basis, ReaderChart& found) const;

  const Model& model_;
  SeededRng rng_;
  std::string_view bug_;
  Disk wallet_;
  std::array<Disk, reader_count> agents_;
  std::array<Hospital, hospital_count> hospitals_;
  std::set<Id> down_;
  std::optional<Id> damaged_;
  std::vector<Stored> records_;
  std::vector<roles::patient::GrantView> grants_;
  std::map<Bytes32, Id> grants_by_policy_;
  std::set<Read> reported_;
  Bytes32 stop_key_{};
  std::vector<std::pair<Identity, roles::StopTags>> sent_stop_tags_;  // with their hospitals
};

}  // namespace caduceus::sim::consent
