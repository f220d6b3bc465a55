// Names the topics by which a doctor asks for records (docs/reference/chart.md, "Topics").
#pragma once

#include <algorithm>
#include <array>

#include "core/clinical/text/format.h"

namespace caduceus::clinical {

// The numbers are part of the protocol.
enum class Topic : std::uint8_t { allergies, alerts, medicines, problems, results, vitals, procedures, immunizations, documents, other };
inline constexpr std::array<std::string_view, 10> topic_keys{"allergies", "alerts",     "medicines",     "problems",  "results",
                                                             "vitals",    "procedures", "immunizations", "documents", "other"};

[[nodiscard]] constexpr bool is_topic_key(std::string_view word) { return std::ranges::count(topic_keys, word) > 0; }

using Topics = std::uint16_t;  // a bit for each
[[nodiscard]] constexpr Topics bit_of(Topic topic) { return static_cast<Topics>(1U << static_cast<unsigned>(topic)); }
inline constexpr Topics summary_topics = bit_of(Topic::procedures) - 1, all_topics = (1U << topic_keys.size()) - 1;

// An alert with a code of this system says that the chart is incomplete, so it belongs to every topic.
inline constexpr std::string_view gap_alert_system = "caduceus:gap";

[[nodiscard]] constexpr bool has_summary(Topics topics) { return (topics & summary_topics) == summary_topics; }

// A summary stays true only with new letters and reports, which may stop a medicine or have the only copy of a result.
[[nodiscard]] constexpr Topics with_documents(Topics topics) {
  return has_summary(topics) ? static_cast<Topics>(topics | bit_of(Topic::documents)) : topics;
}
// Returns the topics whose old records are proposed for a grant that follows these. Old letters are not proposed with a summary.
[[nodiscard]] constexpr Topics topics_to_propose(Topics followed) {
  return has_summary(followed) && followed != all_topics ? static_cast<Topics>(followed & ~bit_of(Topic::documents)) : followed;
}

// Returns what a grant follows, besides documents, unless the patient names topics. A summary misleads without a later operation,
// such as a splenectomy.
[[nodiscard]] constexpr Topics topics_to_follow(Topics asked) {
  const bool is_summary = asked == 0 || has_summary(asked);
  return is_summary ? static_cast<Topics>(asked | summary_topics | bit_of(Topic::procedures)) : asked;
}

struct Scope {
  Topics topics = summary_topics;
  std::string from{}, to{};  // a year, a month or a day, inclusive; empty: no limit

  // Says whether there are topics, all of them known, and the period is one.
  [[nodiscard]] bool is_valid() const;
};

struct Entry;
[[nodiscard]] Topic topic_of(const Entry& entry);
[[nodiscard]] std::vector<Topic> topics_in(Topics topics);
// Reads topic_keys, "summary" and "all".
[[nodiscard]] Topics topics_named(const Texts& keys);
[[nodiscard]] Texts topic_keys_of(Topics topics);
[[nodiscard]] std::string topic_name(const Formatter& format, Topic topic);
// Returns "allergies, medicines (from 2020)".
[[nodiscard]] std::string scope_in_words(const Formatter& format, const Scope& scope);

}  // namespace caduceus::clinical
