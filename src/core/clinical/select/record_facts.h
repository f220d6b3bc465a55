// Works out what a hospital needs to know of each record to decide which grants cover it, and to rank it (docs/protocol.md §17).
// A record's facts depend on no grant and on no later batch, so they are found once. A wallet makes the same facts from its chart.
#pragma once

#include <map>
#include <set>

#include "core/base/codec.h"
#include "core/base/secret.h"
#include "core/clinical/read/original.h"
#include "core/clinical/read/topics.h"
#include "core/clinical/select/ranking.h"

namespace caduceus::clinical {

// Returns the topics for which an entry's record is proposed.
[[nodiscard]] Topics topics_answered_by(const Entry& entry);
// Returns, in lower case, the name of the problem that an entry diagnoses. Empty for any other entry, and for the reason of a visit:
// senders copy that from a diagnosis without its label, so it must not count as an open diagnosis.
[[nodiscard]] std::string diagnosis_of(const Entry& entry);
// Returns the problems that an entry gives as its reason. Everyday reasons, such as "follow-up", are none.
[[nodiscard]] Texts indications_of(const Entry& entry);
inline constexpr Topics urgent_topics = bit_of(Topic::allergies) | bit_of(Topic::alerts);

// Records are named by Source::sequence.
struct RecordUpdate {
  static constexpr std::uint32_t no_position = UINT32_MAX;  // The tag has a locator instead.

  std::uint64_t record = 0;
  std::uint32_t position = 0;  // of the entry that is updated
  std::uint64_t by = 0;
  UpdateKind kind = UpdateKind::content;

  static auto fields(auto& self, auto visit) { return visit(self.record, self.position, self.by, self.kind); }
  friend auto operator<=>(const RecordUpdate&, const RecordUpdate&) = default;
};

struct RecordFacts {
  using Name = Text<0, UINT32_MAX>;
  using Names = List<Name, UINT32_MAX>;  // ascending
  using Keys = List<std::uint32_t, UINT32_MAX>;  // hashes of UpdateKeys
  struct Ingredient {
    Names keys{};  // ingredient_keys()
    bool is_given = false;  // now, earlier or later; not so in a stop

    static auto fields(auto& self, auto visit) { return visit(self.keys, self.is_given); }
  };

  bool is_unreadable = false;
  bool is_labelled = false;
  Topics topics = 0;
  std::optional<std::uint64_t> recorded{};  // the newest date of recording that it states, in seconds
  Names diagnoses{};
  Names indications{};
  List<Ingredient, UINT32_MAX> ingredients{};
  Names mentions{};      // of the diagnoses, indications and other medicines (by their keys) of its own batch or an earlier one
  Names new_mentions{};  // those, and the short ones, that the records of `version_of` lack
  Names ends{};          // the codes of its ending_tags and identity_tags; after an erasure, all of ended_by()
  List<std::uint64_t, UINT32_MAX> version_of{};  // what it replaces; or what it updates by tags, if it holds nothing else
  List<RecordUpdate, UINT32_MAX> updates{};      // between it and earlier records, in either direction
  Keys offers{}, seeks{};
  List<RankedEntry, UINT32_MAX> ranked{};
  std::uint32_t derivation = derivation_version;  // by which the record was read
  List<Names, UINT32_MAX> allergies{};        // allergen_keys()
  List<RecordUpdate, UINT32_MAX> endings{};   // the updates by which it ends an entry that was in force
  List<std::uint32_t, UINT32_MAX> ingredient_positions{};  // the Entry::position of each of the ingredients; empty after an erasure
  Names short_mentions{};  // the names that it has only in their shorter_form(); they open no name

  static auto fields(auto& self, auto visit) {
    return visit(self.is_unreadable, self.is_labelled, self.topics, self.recorded, self.diagnoses, self.indications, self.ingredients,
                 self.mentions, self.new_mentions, self.ends, self.version_of, self.updates, self.offers, self.seeks, self.ranked,
                 self.derivation, self.allergies, self.endings, self.ingredient_positions, self.short_mentions);
  }
};

// Adds the problems, ingredients and allergens that a record names.
void add_names(std::set<RecordFacts::Name>& names, const RecordFacts& facts);
// Returns the codes by which a record's stops name entries, and the keys of the ingredients that it stops, pauses or cancels.
[[nodiscard]] RecordFacts::Names ended_by(const RecordFacts& facts);
// Returns what keeps other records held back or marked once this one is erased: its label, its links, what it has ended, and those of its
// problems, ingredients and allergens that are `still_named` by other records.
[[nodiscard]] RecordFacts after_erasure(const RecordFacts& facts, const std::set<RecordFacts::Name>& still_named);

// Returns the facts of each of a chart's sources, which they name by its index. Their mentions are of all the chart's names. A chart does
// not say whether a record is labelled, and these facts lack `offers` and `seeks`.
[[nodiscard]] std::vector<RecordFacts> facts_of_sources(const Chart& chart);

struct AnalysedRecord {
  Source source{};
  std::uint32_t batch = 0;
  bool is_text = false;
  std::string replaces{};  // the id of the record that it corrects or withdraws
  std::optional<RecordFacts> facts{};
};

// Returns, in lower case, the words in which a record's mentions are found.
[[nodiscard]] std::string words_of_record(const AnalysedRecord& record, std::string_view bytes, Seconds now);

// The words by which a text mentions a name.
struct SoughtWords {
  explicit SoughtWords(std::string_view text);
  [[nodiscard]] bool is_in(std::string_view words) const;

  std::string whole, shorter;
};

// Finds the facts that one patient's records lack, in short steps. It reads each such record, and of the others only
// those that share a key with one.
class FactFinder {
 public:
  using Read = std::function<Checked<SecretBytes>(std::size_t record)>;

  // REQUIRES: the records are ordered by Source::sequence.
  FactFinder(std::vector<AnalysedRecord> records, Seconds now);

  [[nodiscard]] bool is_done() const { return rounds_.empty(); }
  // REQUIRES: !is_done(), and no earlier error. Errors: those of `read`.
  [[nodiscard]] Checked<void> advance(const Read& read);
  // Returns the records that the next advance() describes or may compare.
  [[nodiscard]] std::vector<std::size_t> upcoming();
  [[nodiscard]] const std::vector<AnalysedRecord>& records() const { return records_; }

 private:
  using Indexes = std::vector<std::size_t>;
  static constexpr std::size_t records_per_step = 16;

  [[nodiscard]] RecordFacts& facts(std::size_t i) { return *records_[i].facts; }
  [[nodiscard]] std::uint64_t sequence(std::size_t i) const { return records_[i].source.sequence; }
  [[nodiscard]] std::optional<std::size_t> named(const std::string& id) const;
  [[nodiscard]] Texts earlier_ids(std::size_t i) const;
  [[nodiscard]] Checked<void> describe(std::size_t i, const Read& read);
  [[nodiscard]] Checked<void> find_mentions(const Read& read);
  // Returns those of `among` that share a key with another record in `of`.
  [[nodiscard]] Indexes partners(const Indexes& of, const Indexes& among) const;
  // Looks through the whole file once, so that the rounds from this record on need not.
  void find_candidates(std::size_t first);
  [[nodiscard]] Checked<void> find_updates(const Indexes& round, const Read& read);

  std::vector<AnalysedRecord> records_;
  Seconds now_;
  std::map<std::string, std::size_t> by_id_;
  Indexes undescribed_;          // the next one is last
  std::vector<Indexes> rounds_;  // likewise; the records of a round are charted together
  Indexes candidates_;           // that some round may compare
  std::map<std::size_t, std::size_t> replaced_by_;  // the first record to correct or withdraw each
  std::map<RecordFacts::Name, SoughtWords> sought_;  // all names so far
  std::map<std::size_t, std::string> words_;  // of the batch that is being described
  std::map<std::size_t, RecordEntries> entries_;
};

}  // namespace caduceus::clinical
