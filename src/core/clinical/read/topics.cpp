#include "core/clinical/read/topics.h"

#include "core/clinical/read/entry.h"
#include "core/clinical/text/dates.h"

namespace caduceus::clinical {

bool Scope::is_valid() const {
  const auto is_limit = [](const std::string& date) {
    const auto start = seconds_of(date);
    return date.empty() || (start && date.size() % 3 == 1 && day_at(*start).starts_with(date));
  };
  return topics != 0 && topics <= all_topics && is_limit(from) && is_limit(to) && from.substr(0, to.size()) <= to;
}

Topic topic_of(const Entry& entry) {
  switch (entry.kind) {
    case Kind::alert:
    case Kind::directive:
    case Kind::implant:
    case Kind::pregnancy: return Topic::alerts;
    case Kind::allergy: return Topic::allergies;
    case Kind::medicine: return Topic::medicines;
    case Kind::problem: return Topic::problems;
    case Kind::result: return Topic::results;
    case Kind::vital_sign: return Topic::vitals;
    case Kind::procedure: return Topic::procedures;
    case Kind::immunization: return Topic::immunizations;
    case Kind::document: return Topic::documents;
    default: return Topic::other;
  }
}

std::vector<Topic> topics_in(Topics topics) {
  std::vector<Topic> all;
  for (std::size_t i = 0; i < topic_keys.size(); ++i) {
    if ((topics & bit_of(static_cast<Topic>(i))) != 0) all.push_back(static_cast<Topic>(i));
  }
  return all;
}

Topics topics_named(const Texts& keys) {
  Topics topics = 0;
  for (const std::string& key : keys) {
    if (key == "all") return all_topics;
    if (key == "summary") topics |= summary_topics;
    for (std::size_t i = 0; i < topic_keys.size(); ++i) {
      if (key == topic_keys.at(i)) topics |= bit_of(static_cast<Topic>(i));
    }
  }
  return topics;
}

Texts topic_keys_of(Topics topics) {
  Texts keys;
  for (const Topic topic : topics_in(topics)) keys.emplace_back(topic_keys.at(static_cast<std::size_t>(topic)));
  return keys;
}

std::string topic_name(const Formatter& format, Topic topic) {
  switch (topic) {
    case Topic::allergies: return format.say("allergies"_t);
    case Topic::alerts: return format.say("alerts"_t);
    case Topic::medicines: return format.say("medicines"_t);
    case Topic::problems: return format.say("health problems"_t);
    case Topic::results: return format.say("test results"_t);
    case Topic::vitals: return format.say("vital signs"_t);
    case Topic::procedures: return format.say("procedures"_t);
    case Topic::immunizations: return format.say("vaccinations"_t);
    case Topic::documents: return format.say("documents"_t);
    case Topic::other: break;
  }
  return format.say("other information"_t);
}

std::string scope_in_words(const Formatter& format, const Scope& scope) {
  Texts names, limits;
  for (const Topic topic : topics_in(scope.topics)) names.push_back(topic_name(format, topic));
  std::string words =
      scope.topics == all_topics ? format.say("all records"_t) : joined(names, format.language() == Language::chinese ? "、" : ", ");
  if (!scope.from.empty()) limits.push_back(format.say("from "_t) + scope.from);
  if (!scope.to.empty()) limits.push_back(format.say("up to "_t) + scope.to);
  if (!limits.empty()) words += format.say(" ("_t) + joined(limits, " ") + format.say(")"_t);
  return words;
}

}  // namespace caduceus::clinical
