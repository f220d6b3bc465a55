#include "core/clinical/text/format.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <set>
#include <utility>

#include "core/base/result.h"
#include "core/base/shown_text.h"
#include "core/clinical/text/dates.h"
#include "core/clinical/text/terminology.h"

namespace caduceus::clinical {
namespace {

// The digits of a number without sign and point; `point` of them stand before the point.
struct Decimal {
  std::string digits;
  std::ptrdiff_t point = 0;
};

// REQUIRES: the text is a JSON number without a sign. An exponent that no measurement has gives nothing.
std::optional<Decimal> decimal_of(const std::string& text) {
  constexpr long most_exponent = 60;
  const std::size_t e = text.find_first_of("eE");
  const long exponent = e == std::string::npos ? 0 : std::strtol(text.c_str() + e + 1, nullptr, 10);
  if (exponent > most_exponent || exponent < -most_exponent) return std::nullopt;
  Decimal number{text.substr(0, e), 0};
  const std::size_t point = std::min(number.digits.find('.'), number.digits.size());
  number.digits.erase(point, 1);
  number.point = static_cast<std::ptrdiff_t>(point) + exponent;
  if (number.point < 1) number.digits.insert(0, static_cast<std::size_t>(1 - std::exchange(number.point, 1)), '0');
  if (number.point > std::ssize(number.digits)) number.digits.resize(static_cast<std::size_t>(number.point), '0');
  return number;
}

void round_machine_fraction(Decimal& number) {
  constexpr std::size_t machine_digits = 10, machine_fraction = 7, kept_digits = 4;
  std::string& digits = number.digits;
  const std::size_t first = digits.find_first_not_of('0'), last = digits.find_last_not_of('0');
  const auto whole = static_cast<std::size_t>(number.point);
  if (first == std::string::npos || last + 1 - first < machine_digits || last + 1 < whole + machine_fraction) return;
  const std::size_t kept = std::max(first + kept_digits, whole);
  bool carries = digits[kept] >= '5';
  digits.resize(kept);
  for (std::size_t i = kept; carries && i-- > 0;) {
    carries = digits[i] == '9';
    digits[i] = carries ? '0' : static_cast<char>(digits[i] + 1);
  }
  if (carries) {
    digits.insert(0, "1");
    ++number.point;
  }
  while (std::ssize(digits) > number.point && digits.back() == '0') digits.pop_back();
}

void replace_all(std::string& text, std::string_view from, std::string_view to) {
  if (text.find(from) == std::string::npos) return;
  std::string changed;
  std::size_t done = 0;
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, done)) {
    changed.append(text, done, at - done).append(to);
    done = at + from.size();
  }
  text = changed.append(text, done);
}

std::string with_unit(const std::string& number, const std::string& unit) {
  return unit.empty() || number.empty() ? number : number + (unit == "%" ? "" : " ") + unit;
}

// A date that cannot be read is shown as it was written.
std::string shown_date(const Value& date) { return shown_time(first_of({iso_date(date.text()), date.text()})); }

// Consumes the entity with which the markup begins, and returns its character. An unknown one stays as it is.
std::string take_entity(std::string_view& markup) {
  constexpr auto entities = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"lt", "<"}, {"gt", ">"}, {"amp", "&"}, {"quot", "\""}, {"apos", "'"}, {"nbsp", " "}, {"micro", "µ"}});
  const std::size_t end = markup.substr(0, 12).find(';');
  const std::string name(end == std::string_view::npos ? "" : markup.substr(1, end - 1));
  const auto known = std::ranges::find(entities, std::string_view(name), &std::pair<std::string_view, std::string_view>::first);
  const bool is_hex = name.starts_with("#x");
  std::string character = known != entities.end() ? std::string(known->second) : "";
  if (name.starts_with('#')) character = utf8_of(std::strtoul(name.c_str() + (is_hex ? 2 : 1), nullptr, is_hex ? 16 : 10));
  markup.remove_prefix(character.empty() ? 1 : end + 1);
  return character.empty() ? "&" : character;
}

// Consumes the tag with which the markup begins, and returns it in lower case. A script or a style goes with its content.
std::string take_tag(std::string_view& markup) {
  const std::string tag = lower_case(std::string(markup.substr(0, markup.find('>'))));
  if (is_among(tag.substr(0, tag.find_first_of(" \t\r\n/")), {"<script", "<style"}))
    markup.remove_prefix(std::min(markup.size() - 1, markup.find("</")));
  markup.remove_prefix(std::min(markup.size() - 1, markup.find('>')) + 1);
  return tag.substr(1);
}

// Puts together the lines of a markup's text. A table's row is a line, with a bar between its cells.
class MarkupLines {
 public:
  void add_text(std::string_view text) {
    if (text.find_first_not_of(" \t\r\n") != std::string_view::npos) {
      if (std::exchange(is_broken_, false) && !is_cell_empty_) end_line();
      for (; bars_ > 0; --bars_) line_ += " | ";
      is_cell_empty_ = false;
    }
    line_ += text;
  }

  void add_tag(const std::string& tag) {
    const std::string name = tag.substr(0, tag.find_first_of(" \t\r\n/", 1));
    if (!struck_.empty() && name == "/" + struck_ && --struck_depth_ == 0) end_strike();
    // HTML does not require the end tags of p, li and tr.
    if (is_among(name, {"br", "p", "/p", "/div", "li", "/li", "/caption", "/h1", "/h2", "/h3", "/h4", "/h5", "/h6"})) is_broken_ = true;
    if (is_among(name, {"table", "/table", "tr", "/tr"})) end_row();
    if (is_among(name, {"td", "th"})) begin_cell(tag);
    if (name == "sup") add_text("^");
    const bool is_start = !name.empty() && name.front() >= 'a' && name.front() <= 'z';
    if (!is_start || tag.ends_with('/') || is_among(name, {"br", "hr", "img", "col"})) return;
    // Text that was struck out must not read as if it held. FHIR has a standard class for it.
    const bool strikes = is_among(name, {"del", "s", "strike"}) || tag.find("line-through") != std::string::npos ||
                         tag.find("strikethrough") != std::string::npos;
    if (strikes && struck_.empty()) {
      struck_ = name;
      add_text("[✗ ");
    }
    if (!struck_.empty() && name == struck_) ++struck_depth_;
  }

  std::string finish() && {
    if (!struck_.empty()) end_strike();
    end_line();
    return std::move(all_);
  }

 private:
  void end_line() {
    if (const std::string words = one_line(std::exchange(line_, {})); !words.empty()) all_.append(all_.empty() ? "" : "\n").append(words);
  }
  void end_row() {
    end_line();
    bars_ = columns_ = 0;
    is_cell_empty_ = false;
  }
  void begin_cell(const std::string& tag) {
    constexpr unsigned long most_columns = 20;
    const std::size_t digits = tag.find_first_of("123456789", tag.find("colspan"));
    bars_ += std::exchange(columns_, digits == std::string::npos ? 1 : std::min(std::strtoul(&tag[digits], nullptr, 10), most_columns));
    is_cell_empty_ = true;
  }
  void end_strike() {
    line_ += "]";
    struck_.clear();
  }

  std::string all_, line_;
  std::string struck_;  // the name of the open element that strikes out
  std::size_t struck_depth_ = 0;  // open elements of that name
  unsigned long columns_ = 0;  // that the last cell spans
  // Bars and a line break wait for text, so that a cell's paragraph does not break its row.
  unsigned long bars_ = 0;
  bool is_broken_ = false, is_cell_empty_ = false;
};

}  // namespace

std::string first_of(std::initializer_list<std::string> texts) {
  const auto found = std::ranges::find_if(texts, [](const std::string& text) { return !text.empty(); });
  return found == texts.end() ? std::string() : *found;
}

std::string joined(const Texts& texts, std::string_view separator) {
  std::string all;
  std::set<std::string_view> seen;
  for (const std::string& text : texts) {
    if (!text.empty() && seen.insert(text).second) all.append(all.empty() ? "" : separator).append(text);
  }
  return all;
}

bool is_among(std::string_view text, std::initializer_list<std::string_view> all) { return std::ranges::find(all, text) != all.end(); }

std::string lower_case(std::string text) {
  for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return text;
}

std::string utf8_of(unsigned long code) {
  const auto byte = [&](unsigned long first, unsigned shift, unsigned long mask) {
    return static_cast<char>(first | (code >> shift & mask));
  };
  if (code < 0x80) return {byte(0, 0, 0x7f)};
  if (code < 0x800) return {byte(0xc0, 6, 0x1f), byte(0x80, 0, 0x3f)};
  if (code < 0x10000) return {byte(0xe0, 12, 0x0f), byte(0x80, 6, 0x3f), byte(0x80, 0, 0x3f)};
  return {byte(0xf0, 18, 0x07), byte(0x80, 12, 0x3f), byte(0x80, 6, 0x3f), byte(0x80, 0, 0x3f)};
}

std::string tidy_lines(std::string_view text) {
  std::string all;
  for (std::size_t breaks = 0; !text.empty(); ++breaks) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(line.size());
    text.remove_prefix(std::min<std::size_t>(text.size(), text.starts_with("\r\n") ? 2 : 1));
    const std::string words = one_line(line);
    if (words.empty()) continue;
    if (!all.empty()) all += breaks > 1 ? "\n\n" : "\n";
    all += words;
    breaks = 0;
  }
  return all;
}

std::string shown_number(const Value& number) {
  if (!number.is_number()) return number.text();
  const bool is_negative = number.raw().starts_with('-');
  auto decimal = decimal_of(number.raw().substr(is_negative ? 1 : 0));
  if (!decimal) return number.raw();
  round_machine_fraction(*decimal);
  std::string text = decimal->digits;
  const auto whole = static_cast<std::size_t>(decimal->point);
  if (whole < text.size()) text.insert(whole, ".");
  text.erase(0, std::min(text.find_first_not_of('0'), whole - 1));
  return (is_negative ? "-" : "") + text;
}

std::optional<double> number_of(const Value& number) {
  const std::string& text = number.raw();
  char* end = nullptr;
  const double value = std::strtod(text.c_str(), &end);
  return text.empty() || *end != '\0' ? std::nullopt : std::optional(value);
}

std::string unit_of(const Value& quantity) {
  constexpr auto spellings = std::to_array<std::pair<std::string_view, std::string_view>>({
      {"mm[Hg]", "mmHg"},
      {"cm[H2O]", "cmH2O"},
      {"[IU]", "IU"},
      {"[iU]", "IU"},
      {"[degF]", "°F"},
      {"[in_i]", "in"},
      {"[lb_av]", "lb"},
      {"[drp]", "drop"},
      {"[pH]", "pH"},
      {"10*3/", "10³/"},
      {"10*6/", "10⁶/"},
      {"10*9/", "10⁹/"},
      {"10*12/", "10¹²/"},
      {"/m2", "/m²"},
  });
  std::string unit = first_of({quantity["unit"].text(), quantity["code"].text()});
  if (unit == "1") return {};
  if (unit == "Cel") return "°C";
  if (unit.starts_with('{') && unit.find('}') == unit.size() - 1) return unit.substr(1, unit.size() - 2);
  for (const auto& [ucum, usual] : spellings) replace_all(unit, ucum, usual);
  // Without the sign, 4.1 10³/L could be read as one number.
  return !unit.empty() && unit.front() >= '0' && unit.front() <= '9' ? "× " + unit : unit;
}

std::string shown_quantity(const Value& quantity) {
  const std::string number = shown_number(quantity["value"]);
  return number.empty() ? number : with_unit(quantity["comparator"].text() + number, unit_of(quantity));
}

std::string shown_range(const Value& range) {
  const std::string low = shown_quantity(range["low"]), high = shown_quantity(range["high"]);
  if (low.empty()) return high.empty() ? high : "≤ " + high;
  if (high.empty()) return "≥ " + low;
  const bool has_one_unit = unit_of(range["low"]) == unit_of(range["high"]) && range["low"]["comparator"].is_null();
  return (has_one_unit ? shown_number(range["low"]["value"]) : low) + (low.starts_with('-') ? " – " : "–") + high;
}

std::string shown_ratio(const Value& ratio) {
  std::string part = shown_quantity(ratio["numerator"]);
  const std::string whole = first_of({shown_quantity(ratio["denominator"]), unit_of(ratio["denominator"])});
  if (part.empty() || whole.empty()) return part;
  return part + (unit_of(ratio["numerator"]).empty() && unit_of(ratio["denominator"]).empty() ? ":" : " / ") + whole;
}

std::string narrative_text(const Value& text) { return markup_text(text["div"].raw()); }

std::string markup_text(std::string_view markup) {
  MarkupLines lines;
  while (!markup.empty()) {
    if (markup.front() == '&') {
      lines.add_text(take_entity(markup));
    } else if (markup.front() == '<') {
      lines.add_tag(take_tag(markup));
    } else {
      const std::string_view text = markup.substr(0, markup.find_first_of("&<"));
      lines.add_text(text);
      markup.remove_prefix(text.size());
    }
  }
  return std::move(lines).finish();
}

std::string Formatter::say(Wording wording, std::initializer_list<std::string> with) const {
  return fill_places(wording.in(language_), with);
}

std::string Formatter::labelled(const std::string& label, const std::string& value) const {
  return label.empty() || value.empty() ? label + value : say("{0}: {1}"_t, {label, value});
}

void Formatter::add(Facts& facts, Wording label, std::string value) const {
  if (!value.empty()) facts.push_back({say(label), std::move(value)});
}

std::string Formatter::code(const std::string& code) const {
  const auto meaning = meaning_of(code);
  return meaning ? say(*meaning) : code;
}

std::string Formatter::name(const Value& coded) const {
  if (!coded.is_object() && !coded.is_array()) return code(coded.text());
  if (std::string written = written_name(coded); !written.empty()) return written;
  for (const Value& coding : codings_of(coded)) {
    const std::string system = coding["system"].text(), value = coding["code"].text();
    if (value.empty()) continue;
    const auto meaning = meaning_of(system, value);
    return meaning ? say(*meaning) : joined({system_name(system), value}, " ");
  }
  return {};
}

std::string Formatter::names(const Value& coded) const {
  Texts all;
  for (const Value& one : coded.list()) all.push_back(name(one));
  return list(all);
}

std::string Formatter::period(const Value& period) const {
  std::string start = shown_date(period["start"]);
  const std::string end = shown_date(period["end"]);
  if (start == end) return start;
  if (end.empty()) return say("from {0}"_t, {start});
  return start.empty() ? say("until {0}"_t, {end}) : start + " – " + end;
}

std::string Formatter::choice(const Value& object, std::string_view prefix) const {
  for (const Value& member : object.members()) {
    if (!member.key().starts_with(prefix)) continue;
    if (std::string shown = typed(std::string_view(member.key()).substr(prefix.size()), member); !shown.empty()) return shown;
  }
  return {};
}

std::string Formatter::typed(std::string_view type, const Value& value) const {
  if (is_among(type, {"Quantity", "Duration"})) return shown_quantity(value);
  if (is_among(type, {"CodeableConcept", "Coding"})) return name(value);
  if (is_among(type, {"Integer", "Decimal", "PositiveInt", "UnsignedInt"})) return shown_number(value);
  if (is_among(type, {"DateTime", "Date", "Instant"})) return shown_date(value);
  if (is_among(type, {"Time", "String"})) return shown_time(value.text());
  if (type == "Boolean") return value.is_true() ? say("yes"_t) : value.raw() == "false" ? say("no"_t) : value.text();
  if (type == "Age" && !shown_quantity(value).empty()) return say("at the age of {0}"_t, {shown_quantity(value)});
  if (type == "Range") return shown_range(value);
  if (type == "Ratio") return shown_ratio(value);
  if (type == "Period") return period(value);
  return type == "SampledData" ? say("a waveform, which only the downloaded record has"_t) : std::string();
}

}  // namespace caduceus::clinical
