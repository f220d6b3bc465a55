#include "core/clinical/topics.h"

#include "core/clinical/dates.h"

namespace caduceus::clinical {

bool Scope::is_valid() const {
  const auto is_limit = [](const std::string& date) {
    const auto start = seconds_of(date);
    return date.empty() || (start && date.size() % 3 == 1 && day_at(*start).starts_with(date));
  };
  return topics != 0 && topics <= all_topics && is_limit(from) && is_limit(to) && from.substr(0, to.size()) <= to;
}

std::vector<Topic> topics_in(Topics topics) {
  std::vector<Topic> all;
  for (std::size_t i = 0; i < topic_keys.size(); ++i) {
    if ((topics & bit_of(static_cast<Topic>(i))) != 0) all.push_back(static_cast<Topic>(i));
  }
  return all;
}

std::string topic_name(const Formatter& format, Topic topic) {
  switch (topic) {
    case Topic::allergies: return format.say({"allergies", "过敏"});
    case Topic::alerts: return format.say({"alerts", "警示"});
    case Topic::medicines: return format.say({"medicines", "用药"});
    case Topic::problems: return format.say({"health problems", "健康问题"});
    case Topic::results: return format.say({"test results", "检查结果"});
    case Topic::vitals: return format.say({"vital signs", "生命体征"});
    case Topic::procedures: return format.say({"procedures", "手术与操作"});
    case Topic::immunizations: return format.say({"vaccinations", "疫苗接种"});
    case Topic::documents: return format.say({"documents", "文书与文件"});
    case Topic::other: break;
  }
  return format.say({"other information", "其他信息"});
}

std::string scope_in_words(const Formatter& format, const Scope& scope) {
  Texts names, limits;
  for (const Topic topic : topics_in(scope.topics)) names.push_back(topic_name(format, topic));
  std::string words = scope.topics == all_topics ? format.say({"all records", "全部病历"}) : joined(names, format.say({", ", "、"}));
  if (!scope.from.empty()) limits.push_back(format.say({"from ", "自 "}) + scope.from);
  if (!scope.to.empty()) limits.push_back(format.say({"up to ", "至 "}) + scope.to);
  if (!limits.empty()) words += format.say({" (", "（"}) + joined(limits, " ") + format.say({")", "）"});
  return words;
}

}  // namespace caduceus::clinical
