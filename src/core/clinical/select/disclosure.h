// Decides whether a record gives away something that the patient withholds (docs/protocol.md §17). Proposals, grants and emergencies all
// ask this one judge, and differ only in the standing that they give each record. The judge knows nothing of grants, topics or tables.
//
// A *name* is a diagnosis, the reason for a medicine, procedure or visit, or a key of an ingredient. A record *states* a name in an entry,
// and *has* it if it states or mentions it.
//
// 1. A name is *hidden* if a withheld record states it, no earlier record that the reader has states it, and no ticked record has it.
//    An earlier record opens a diagnosis only by diagnosing it, because senders copy a diagnosis into a reason without its label.
// 2. A record is a *repeat* if it has a hidden name, or updates a withheld record by identity, directly or through its updates. So is the
//    correction of a repeat. A version of records that the reader has is judged only by the names that it adds.
// 3. Under a consent, a repeat that gives a hidden name as its reason hides its medicines. No other repeat hides anything.
// 4. A repeat passes for safety if it has a new allergy. It also passes if it is the first to end an entry that the reader has, and
//    states no hidden diagnosis or medicine. It opens no hidden name.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "core/clinical/select/record_facts.h"

namespace caduceus::clinical {

enum class Standing : std::uint8_t {
  ordinary,
  withheld,
  repeat,    // It was found to be a repeat by somebody who knows more records.
  ticked,    // The patient chose it for this reader.
  shown,     // The reader has it, but not by a choice that opens hidden names: it was ticked only for safety.
  unshared,  // It is not withheld, and is judged, but the reader does not get it.
  absent,    // It takes no part, as a confidential record does.
};

// Returns the name by which JudgedRecord::hidden_elsewhere says that the reader has the allergy with this key from another hospital.
[[nodiscard]] RecordFacts::Name known_allergy_name(const RecordFacts::Name& key);

struct JudgedRecord {
  const RecordFacts* facts = nullptr;  // never null; it outlives the judge
  std::uint64_t number = 0;  // by which facts name it
  std::uint64_t batch = 0;   // A lower one is earlier. The records of one batch may depend on each other in any order.
  Standing standing = Standing::ordinary;
  std::optional<std::size_t> replaces{};  // the index of the record that it corrects or withdraws
  bool is_by_reader = false;  // It may be a guess, so it opens no name. An ordinary one takes no part.
  bool is_delayed = false;    // The patient cannot see it yet, so it opens no name unless it is ticked.
  bool is_upload = false;     // An export repeats a diagnosis without its label, so it opens no name unless it is ticked.
  // Those of its names that another hospital's record hides: as its facts state them, or else as runs of its words (mentions.h).
  RecordFacts::Names hidden_elsewhere{};
};

enum class JudgedFor : std::uint8_t {
  consent,
  // Terms before version 3 must not cover more than they did when the patient gave them. Only a ticked record that states a diagnosis or
  // medicine opens it, repeats hide more of their own names, and less passes for safety.
  older_consent,
  emergency,
};

struct JudgeOptions {
  JudgedFor purpose = JudgedFor::consent;
  // Unset while another hospital could not mark the entry that a stop ends. A stop is then no repeat of any medicine that it has.
  bool holds_stops = true;
  // Judges each record by the names that are hidden at the end, as a wallet does. Otherwise no record changes an earlier batch's verdict.
  bool looks_back = false;
  bool tracks_allergies = false;  // even if nothing is withheld, for a caller that asks has_new_allergy()
};

enum class NameKind : std::uint8_t { diagnosis, reason, medicine };

// Records are named by their indexes among those that the judge was given.
struct HiddenName {
  RecordFacts::Name name{};  // in lower case; for a medicine, one of its ingredient_keys()
  NameKind kind = NameKind::reason;
  std::optional<std::size_t> source{};  // the record that introduced it; nothing if it is hidden elsewhere
  std::optional<std::size_t> cause{};  // the source if that is withheld, or else the withheld record that the source repeats
};

struct Disclosure {
  bool is_withheld = false;  // by its standing
  bool is_repeat = false;  // A withheld record can be one, too.
  bool is_for_safety = false;  // It would be a repeat, and passes by rule 4.
  bool is_version = false;  // of records that the reader has
  std::vector<HiddenName> names{};  // the hidden ones that it has
  std::optional<std::size_t> updates{};  // a withheld record or a repeat that it updates by identity
  std::optional<std::size_t> cause{};  // the withheld record to which its first name, or else `updates`, goes back

  [[nodiscard]] bool passes() const { return !is_withheld && !is_repeat; }
  // Says whether it has a hidden diagnosis or reason.
  [[nodiscard]] bool names_problem() const;
};

class DisclosureJudge {
 public:
  // Says whether the reader gets a record whose standing is `ordinary`, `withheld` or `repeat`. A record that the reader gets hides nothing.
  // The judge asks batch by batch, and may ask about a record several times: the last answer counts. An answer that depends on another
  // record has to take that from reader_has(), and must not turn to no because the reader has more.
  using Covers = std::function<bool(const DisclosureJudge& judge, std::size_t record, const Disclosure& verdict)>;

  // Judges all records, which may come in any order. Without `covers`, the reader gets every record that passes.
  explicit DisclosureJudge(std::vector<JudgedRecord> records, JudgeOptions options = {}, const Covers& covers = {});

  // An absent or ticked record passes, and has no names. One that is `shown` passes, and is for safety if it would be a repeat.
  [[nodiscard]] const Disclosure& verdict(std::size_t record) const { return states_.at(record).verdict; }
  // False for a record whose batch has not been reached.
  [[nodiscard]] bool reader_has(std::size_t record) const { return states_.at(record).is_had; }
  // Says whether a record of the batch that is being judged has an allergy in force to a substance to which no earlier record has one.
  // REQUIRES: JudgeOptions::tracks_allergies, or something is withheld.
  [[nodiscard]] bool has_new_allergy(std::size_t record) const;

  // Returns the names that are hidden at the end, except those that are hidden elsewhere. A medicine has one for each of its keys.
  [[nodiscard]] std::vector<HiddenName> hidden_names() const;
  // Returns the names that a withheld record states and does not hide, each with a record that keeps it open.
  [[nodiscard]] std::vector<std::pair<RecordFacts::Name, std::size_t>> open_names(std::size_t withheld) const;
  // Returns the *mixed* repeats, each with the Entry::position of what the reader would lose with it: the alerts and medicines that the
  // patient has not hidden, and that are in no record which the reader has.
  [[nodiscard]] std::map<std::size_t, std::set<std::uint32_t>> mixed_repeats() const;
  // Counts the names that were looked up, for tests of the cost.
  [[nodiscard]] std::size_t lookups() const { return lookups_; }

 private:
  using Name = RecordFacts::Name;
  using Ingredient = RecordFacts::Ingredient;
  using Holders = std::map<Name, std::set<std::size_t>>;
  struct State {
    Disclosure verdict{};
    bool is_had = false;
    bool is_kept_back = false;  // It is withheld or a repeat, and the reader lacks it.
    bool hides_medicines = false;
    bool is_replaced = false;
  };
  struct Update {
    std::size_t other = 0;
    const RecordUpdate* of_entry = nullptr;  // null for a correction
    std::size_t holder = 0;  // the one of the two records in which that entry is
  };
  struct Links {
    std::vector<std::size_t> version_of{};
    std::vector<Update> updated{};  // by identity
    std::vector<std::pair<std::size_t, std::uint32_t>> ended{};  // records, and the positions of their entries
  };
  struct Hider {
    std::size_t source = 0;
    std::optional<std::size_t> cause{};
    bool is_alone = true;  // No other record hides the name.
  };
  using Hiders = std::map<Name, Hider>;
  struct Knowledge {
    Hiders diagnoses{}, others{};  // what the records that are kept back state, whether or not it is open
    Holders open_diagnoses{}, open_others{}, allergies{};
    std::set<Name> ticked_elsewhere{};
    std::map<std::pair<std::size_t, std::uint32_t>, std::set<std::size_t>> ended{};  // by records that the reader has
  };

  [[nodiscard]] const RecordFacts& facts(std::size_t i) const { return *records_[i].facts; }
  [[nodiscard]] bool is_strict() const { return options_.purpose == JudgedFor::older_consent; }
  void link_records();
  void judge_all(const std::vector<HiddenName>& hidden_at_first, const Covers& covers);
  void open_ticked_names();
  void judge_batch(std::span<const std::size_t> batch, const Covers& covers);
  bool admit(std::size_t i, const Covers& covers);
  bool keep_back(std::size_t i);
  void remember(std::size_t i);
  void forget(std::size_t i);

  [[nodiscard]] Disclosure assess(std::size_t i, bool is_version) const;
  [[nodiscard]] bool makes_repeat(const Update& update) const;
  [[nodiscard]] std::vector<HiddenName> hidden_names_in(std::size_t i, bool is_version) const;
  void add_names_hidden_elsewhere(std::size_t i, bool is_version, std::vector<HiddenName>& found) const;
  [[nodiscard]] std::optional<HiddenName> hidden(const Name& name, std::optional<std::size_t> except_by = {}) const;
  [[nodiscard]] std::optional<HiddenName> hidden(const Ingredient& ingredient, std::optional<std::size_t> except_by = {}) const;
  [[nodiscard]] bool is_safe(std::size_t i, const Disclosure& found) const;

  std::vector<JudgedRecord> records_;
  JudgeOptions options_;
  bool is_tracking_ = false;  // Without a secret, every record passes and no name is noted.
  std::vector<std::size_t> order_;
  std::vector<Links> links_;
  std::vector<State> states_;
  Knowledge known_;
  mutable std::size_t lookups_ = 0;
};

}  // namespace caduceus::clinical
