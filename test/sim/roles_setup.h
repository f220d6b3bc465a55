// Says what is simulated of patients, doctors and hospitals. The setup is drawn from the seed, or given.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace caduceus::sim {

struct RolesFaults {
  bool loss = false;
  bool delay = false;
  bool partition = false;
  bool crash = false;
  // At a crash, the first of the steps that wait for their sync survive, and none of them was answered.
  bool torn = false;
  bool reorder = false;  // messages overtake each other, and come twice
  // One doctor forges, replays and steals. One hospital lies about its log, and relays letters as it likes. With a
  // CustodySetup one hospital lies as a holder instead.
  bool cheats = false;
};
// Reads "loss,delay", or "none". Returns nothing if a word is unknown.
std::optional<RolesFaults> roles_faults_named(std::string_view words);
std::string to_string(const RolesFaults& faults);

// RolesPlant is a bug to be found. A hospital's is in what its service is given: disk, clock, chains or connections. A
// person's is in the host around the roles.
enum class RolesPlant {
  answer_before_sync,   // a hospital answers a request before its use is on disk
  forget_use,           // the use of a grant is not counted
  skip_expiry,          // a hospital's clock is a minute behind
  skip_log,             // a use is counted, but not logged
  accept_other_doctor,  // whoever is connected may send another doctor's request
  drop_letter_on_crash,  // a letter is forgotten when it leaves, not when the relay has it
  forget_revocation,    // a revocation is acknowledged, but not written
  check_out_of_turn,    // two requests by one policy are checked against the same memory
  forget_slot_mark,     // a doctor's slots are not marked before he signs
  skip_sup,             // an emergency request is believed without SUP
  forget_reading,       // that a reading was answered is not remembered
  lose_delivery,        // a doctor forgets a delivery that was not answered
  keep_first_keyslot,   // a second keyslot is acknowledged, and the first one kept
  drop_grant,           // a grant that a doctor's mail brings is read, and not kept
  take_before_sync,     // a delivery is acknowledged before its records are on disk
  hide_access,          // a hospital logs an access, and tells its patient nothing of it
  // These need a CustodySetup.
  receipt_before_share,  // new shares reach the disk a second after they were written
  keep_old_share,        // a share stays in the file when another sharing is in force
  erase_share_early,     // a share is erased as soon as there is a newer one
  repeat_nonce,          // a hospital's workers draw the same numbers for every job
  blind_before_sync,     // a holder blinds before its attempt and its log entry are on disk
};
constexpr std::array<std::string_view, 21> roles_plant_names{
    "answer-before-sync", "forget-use",        "skip-expiry",      "skip-log",    "accept-other-doctor",  "drop-letter-on-crash",
    "forget-revocation",  "check-out-of-turn", "forget-slot-mark", "skip-sup",    "forget-reading",       "lose-delivery",
    "keep-first-keyslot", "drop-grant",        "take-before-sync", "hide-access", "receipt-before-share", "keep-old-share",
    "erase-share-early",  "repeat-nonce",      "blind-before-sync"};
std::optional<RolesPlant> roles_plant_named(std::string_view name);

// CustodySetup says who comes when the hospitals are dealt the master secrets (roles_custody.h).
struct CustodySetup {
  static constexpr std::size_t fewest_hospitals = 4, most_newcomers = 9, most_openers = 2;

  std::size_t newcomers = 3;
  std::size_t openers = 1;  // doctors who open a keyslot of version 3

  // Counts the nodes: the authority, the newcomers, the slot's owner and the doctors.
  [[nodiscard]] std::size_t people() const { return 1 + newcomers + 1 + openers; }
};

struct RolesSetup {
  static constexpr std::size_t most_hospitals = 7, most_doctors = 6, most_patients = 4;

  std::uint64_t seed = 1;
  std::size_t hospitals = 3;
  std::size_t doctors = 3;   // doctor i is of hospital i mod their number
  std::size_t patients = 3;
  std::uint64_t steps = 80;  // things that somebody begins to do before all is healed
  RolesFaults faults;
  std::optional<RolesPlant> plant;
  std::optional<CustodySetup> custody;  // REQUIRES: no doctors and no patients
};
// Draws 2 or 3 of each party, and any faults. Cheats need three hospitals and three doctors.
RolesSetup draw_roles_setup(std::uint64_t seed);
// Draws 4 or 5 hospitals that are dealt the master secrets, who comes to them, and any faults.
RolesSetup draw_custody_setup(std::uint64_t seed);

}  // namespace caduceus::sim
