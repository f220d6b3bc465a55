#include "core/clinical/dosage.h"

#include <algorithm>
#include <array>

#include "core/clinical/terminology.h"

namespace caduceus::clinical {
namespace {

struct TimeUnit {
  std::string_view code;
  Wording one, many;
  Seconds length;
};
constexpr auto time_units = std::to_array<TimeUnit>({
    {"s", {"second", "秒"}, {"seconds", "秒"}, 1},
    {"min", {"minute", "分钟"}, {"minutes", "分钟"}, 60},
    {"h", {"hour", "小时"}, {"hours", "小时"}, 3600},
    {"d", {"day", "天"}, {"days", "天"}, one_day},
    {"wk", {"week", "周"}, {"weeks", "周"}, 7 * one_day},
    {"mo", {"month", "月"}, {"months", "个月"}, 31 * one_day},
    {"a", {"year", "年"}, {"years", "年"}, 366 * one_day},
});

const TimeUnit* time_unit(const std::string& written) {
  const std::string name = lower_case(written);
  const auto found = std::ranges::find_if(time_units, [&](const TimeUnit& unit) {
    return is_among(name, {unit.code, unit.one.english, unit.many.english, unit.many.chinese});
  });
  return found == time_units.end() ? nullptr : &*found;
}

class DosageWriter {
 public:
  DosageWriter(const Formatter& format, const Value& dosage) : format_(format), dosage_(dosage), repeat_(dosage["timing"]["repeat"]) {}

  [[nodiscard]] Facts parts() const {
    Facts all;
    const bool is_free_text = !dosage_["text"].is_null() && amount().empty() && how_often() == bounds();
    if (is_free_text) format_.add(all, {"Directions", "用法"}, notes());
    format_.add(all, {"Amount", "剂量"}, amount());
    format_.add(all, is_free_text ? Wording{"How long", "疗程"} : Wording{"How often", "频次"}, how_often());
    format_.add(all, {"Route", "途径"},
                format_.list({format_.name(dosage_["route"]), format_.name(dosage_["site"]), format_.name(dosage_["method"])}));
    format_.add(all, {"Limit", "限量"}, limit());
    if (!is_free_text) format_.add(all, {"Notes", "说明"}, notes());
    return all;
  }

 private:
  // Returns the wording around a value, or nothing without one.
  [[nodiscard]] std::string around(Wording wording, const std::string& value) const {
    return value.empty() ? value : format_.say(wording, {value});
  }
  // Returns "4" or "4 to 6".
  [[nodiscard]] std::string span(const Value& least, const Value& most) const {
    if (most.is_null()) return shown_number(least);
    if (least.is_null()) return format_.say({"up to {0}", "最多 {0}"}, {shown_number(most)});
    return format_.say({"{0} to {1}", "{0} 至 {1}"}, {shown_number(least), shown_number(most)});
  }
  // Returns "8 hours". A unit that is missing is said to be missing.
  [[nodiscard]] std::string span_of_time(const std::string& number, const std::string& unit) const {
    if (number.empty()) return {};
    const TimeUnit* const known = time_unit(unit);
    if (known != nullptr) return number + " " + format_.say(number == "1" ? known->one : known->many);
    return number + " " + first_of({unit, format_.say({"(unit not stated)", "（单位未注明）"})});
  }
  [[nodiscard]] std::string span_of_time(const Value& quantity) const {
    const std::string unit = time_unit(quantity["code"].text()) != nullptr ? quantity["code"].text() : unit_of(quantity);
    return span_of_time(quantity["comparator"].text() + shown_number(quantity["value"]), unit);
  }

  // Returns the dose and the rate that an element has. A bare number could be read as tablets or as milligrams.
  [[nodiscard]] std::string dose_and_rate(const Value& element) const {
    const Value& quantity = element["dose"].is_null() ? element["doseQuantity"] : element["dose"];
    const std::string dose = first_of({shown_quantity(quantity), format_.choice(element, "dose")});
    const bool lacks_unit = !quantity["value"].is_null() && unit_of(quantity).empty();
    return format_.list(
        {lacks_unit ? around({"{0} (unit not stated)", "{0}（单位未注明）"}, dose) : dose, format_.choice(element, "rate")});
  }

  [[nodiscard]] std::string amount() const {
    Texts all{dose_and_rate(dosage_)};
    const auto doses = dosage_["doseAndRate"].list();
    for (const Value& one : doses) {
      const std::string both = dose_and_rate(one);
      all.push_back(doses.size() > 1 && !both.empty() ? format_.labelled(format_.name(one["type"]), both) : both);
    }
    return format_.clauses(all);
  }

  [[nodiscard]] std::string rhythm() const {
    const std::string often = span(repeat_["frequency"], repeat_["frequencyMax"]);
    const std::string length = span(repeat_["period"], repeat_["periodMax"]), unit = repeat_["periodUnit"].text();
    const bool is_once = often.empty() || often == "1";
    if (length.empty()) return around({"{0} times (period not stated)", "{0} 次（周期未注明）"}, is_once ? "" : often);
    const TimeUnit* const known = time_unit(unit);
    if (known == nullptr || number_of(repeat_["period"]) != 1.0 || !repeat_["periodMax"].is_null()) {
      return is_once ? format_.say({"every {0}", "每 {0} 1 次"}, {span_of_time(length, unit)})
                     : format_.say({"{0} times every {1}", "每 {1} {0} 次"}, {often, span_of_time(length, unit)});
    }
    // "Once a day" beside "on Mondays" has been read as daily, which is fatal with methotrexate.
    if (known->code == "d" && !repeat_["dayOfWeek"].list().empty()) {
      return is_once ? "" : format_.say({"{0} times on each of these days", "当天 {0} 次"}, {often});
    }
    const std::string one = format_.say(known->one);
    if (known->code == "h")
      return is_once ? format_.say({"every hour", "每小时 1 次"}) : format_.say({"{0} times an hour", "每小时 {0} 次"}, {often});
    return is_once ? format_.say({"once a {0}", "每{0} 1 次"}, {one}) : format_.say({"{0} times a {1}", "每{1} {0} 次"}, {often, one});
  }

  [[nodiscard]] std::string times_in(const Value& list) const {
    Texts all;
    for (const Value& one : list.list()) {
      const std::string text = one.text();
      all.push_back(text.size() == 8 && text.ends_with(":00") ? text.substr(0, 5) : shown_time(text));
    }
    return format_.list(all);
  }

  [[nodiscard]] std::string bounds() const {
    const std::string length = first_of({span_of_time(repeat_["boundsDuration"]), shown_range(repeat_["boundsRange"])});
    return first_of({around({"for {0}", "共 {0}"}, length), format_.period(repeat_["boundsPeriod"])});
  }

  [[nodiscard]] std::string how_often() const {
    const std::string reason = format_.name(dosage_["asNeededCodeableConcept"]);
    const std::string needed = dosage_["asNeededBoolean"].is_true() ? format_.say({"as needed", "必要时"}) : "";
    const std::string count = span(repeat_["count"], repeat_["countMax"]);
    // The IPS guide's own examples write "one a day" as a count beside a unit without a period.
    const bool is_unclear = repeat_["period"].is_null() && !repeat_["periodUnit"].is_null();
    const std::string in_all = is_unclear     ? around({"count {0} (period not stated)", "次数 {0}（周期未注明）"}, count)
                               : count == "1" ? format_.say({"once only", "仅 1 次"})
                                              : around({"{0} times in all", "共 {0} 次"}, count);
    const Value& coded = dosage_["timing"]["code"];
    const bool reads_as_daily = !repeat_["dayOfWeek"].list().empty() && has_code(coded, {"QD"});
    return format_.list({around({"on {0} only", "仅{0}"}, format_.names(repeat_["dayOfWeek"])), rhythm(),
                         reads_as_daily ? "" : format_.name(coded), around({"at {0}", "{0}"}, times_in(repeat_["timeOfDay"])),
                         joined({span_of_time(shown_number(repeat_["offset"]), "min"), format_.names(repeat_["when"])}, " "),
                         around({"on {0}", "{0}"}, times_in(dosage_["timing"]["event"])),
                         around({"over {0}", "每次持续 {0}"},
                                span_of_time(span(repeat_["duration"], repeat_["durationMax"]), repeat_["durationUnit"].text())),
                         first_of({around({"as needed for {0}", "{0}时按需使用"}, reason), needed}), in_all, bounds()});
  }

  [[nodiscard]] std::string limit() const {
    const Value& per_period = dosage_["maxDosePerPeriod"];
    const std::string most = shown_quantity(per_period["numerator"]), unit = unit_of(per_period["denominator"]);
    const std::string period = first_of({span_of_time(per_period["denominator"]), unit.empty() ? "" : span_of_time("1", unit),
                                         format_.say({"a period that is not stated", "未注明的时段"})});
    return format_.list({most.empty() ? "" : format_.say({"at most {0} in {1}", "每 {1} 最多 {0}"}, {most, period}),
                         around({"at most {0} at a time", "每次最多 {0}"}, shown_quantity(dosage_["maxDosePerAdministration"])),
                         around({"at most {0} in a lifetime", "终生累计最多 {0}"}, shown_quantity(dosage_["maxDosePerLifetime"]))});
  }

  [[nodiscard]] std::string notes() const {
    Texts unknown;
    const auto look = [&](const Value& object, std::initializer_list<std::string_view> known) {
      for (const Value& member : object.members()) {
        const std::string& key = member.key();
        if (!is_among(key, known) && !is_among(key, {"id", "extension", "modifierExtension"}) && !key.starts_with('_'))
          unknown.push_back(key);
      }
    };
    look(dosage_, {"sequence",
                   "text",
                   "additionalInstruction",
                   "patientInstruction",
                   "timing",
                   "asNeededBoolean",
                   "asNeededCodeableConcept",
                   "site",
                   "route",
                   "method",
                   "doseAndRate",
                   "maxDosePerPeriod",
                   "maxDosePerAdministration",
                   "maxDosePerLifetime",
                   "dose",
                   "doseQuantity",
                   "doseRange",
                   "rateRatio",
                   "rateQuantity",
                   "rateRange"});
    look(repeat_, {"boundsDuration", "boundsRange", "boundsPeriod", "count", "countMax", "duration", "durationMax", "durationUnit",
                   "frequency", "frequencyMax", "period", "periodMax", "periodUnit", "dayOfWeek", "timeOfDay", "when", "offset"});
    look(dosage_["timing"], {"event", "repeat", "code"});
    for (const Value& one : dosage_["doseAndRate"].list())
      look(one, {"type", "doseQuantity", "doseRange", "rateRatio", "rateQuantity", "rateRange"});
    return format_.clauses({dosage_.text(), dosage_["text"].text(), format_.names(dosage_["additionalInstruction"]),
                            dosage_["patientInstruction"].text(), around({"not understood: {0}", "无法解析：{0}"}, format_.list(unknown))});
  }

  const Formatter& format_;
  const Value& dosage_;
  const Value& repeat_;
};

}  // namespace

Facts dosage_of(const Formatter& format, const Value& dosage) { return DosageWriter(format, dosage).parts(); }

std::optional<Seconds> duration_of(const Value& quantity) {
  constexpr double longest = 1e6;
  const TimeUnit* unit = time_unit(quantity["code"].text());
  if (unit == nullptr) unit = time_unit(quantity["unit"].text());
  const auto count = number_of(quantity["value"]);
  if (unit == nullptr || !count || !quantity["comparator"].is_null()) return std::nullopt;
  const bool is_plausible = *count > 0 && *count < longest;
  return is_plausible ? std::optional(static_cast<Seconds>(*count * static_cast<double>(unit->length))) : std::nullopt;
}

}  // namespace caduceus::clinical
