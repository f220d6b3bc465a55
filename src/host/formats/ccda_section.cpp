#include "host/formats/ccda_section.h"

#include <algorithm>
#include <set>

#include "core/clinical/terminology.h"

namespace caduceus::formats::cda {
namespace {

// Says whether an act only qualifies another: a status, a severity, a priority, a comment or its visit.
bool is_qualifier(Node act) { return is_named(act, "encounter") || is_among(code_in(act), {"33999-4", "SEV", "225773000", "48767-8"}); }

}  // namespace

Listing listing_of(Node section, Listing parent) {
  const std::string code = code_in(section), title = lower_case(flat_text(section.child("title")));
  if (is_among(code, {"48765-2", "10155-0", "8658-7"}) || has_template(section, {"2.6", "2.6.1"})) return Listing::allergies;
  if (is_among(code, {"29549-3", "18610-6"})) return Listing::given_medicines;
  if (code == "42346-7") return Listing::earlier_medicines;
  if (is_among(code, {"10160-0", "10183-2", "75311-1", "19009-0"}) || has_template(section, {"2.1", "2.1.1"})) return Listing::medicines;
  if (is_among(code, {"11348-0", "46241-6", "42347-5"})) return Listing::earlier_problems;
  if (is_among(code, {"11450-4", "11535-2", "78375-3", "29548-5"}) || has_template(section, {"2.5", "2.5.1"})) return Listing::problems;
  if (code == "30954-2" || has_template(section, {"2.3", "2.3.1"})) return Listing::results;
  if (code == "8716-3") return Listing::vital_signs;
  if (title.find("allergies") != std::string::npos || is_among(title, {"allergy", "allergien", "alergias", "过敏史"}))
    return Listing::allergies;
  if (is_among(title, {"medications", "current medications"})) return code.empty() ? Listing::medicines : Listing::none;
  return code.empty() ? parent : Listing::none;
}

Unread::Topic topic_of(Listing listing) {
  if (listing == Listing::none) return Unread::Topic::other;
  if (listing == Listing::allergies) return Unread::Topic::allergies;
  if (listing <= Listing::given_medicines) return Unread::Topic::medicines;
  return listing <= Listing::earlier_problems ? Unread::Topic::problems : Unread::Topic::results;
}

void SectionReader::read(Node section) {
  const std::size_t before = derived_.resources.size() + derived_.unread.size();
  const auto has_nothing = [&] { return derived_.resources.size() + derived_.unread.size() == before; };
  for (const Node act : acts_below(section)) read_act(act, {}, {});
  // The other sections are about the past. Their text is shown with the document, which the chart counts as unread.
  const bool is_in_force = listing_ == Listing::allergies || listing_ == Listing::medicines || listing_ == Listing::problems;
  if (is_in_force || (listing_ == Listing::results && has_nothing())) report_uncovered();
  if (listing_ == Listing::allergies && has_nothing() && section.child("component").child("section").empty())
    derived_.unread.push_back({Unread::Topic::allergies, text_.text()});
}

void SectionReader::read_act(Node act, const std::string& concern, const std::string& time) {
  if (derived_.resources.size() + derived_.unread.size() > fhir::most_entries) return;  // read_cda() refuses the document
  const Unread::Topic topic = topic_of(listing_);
  const bool is_group = is_among(act.name(), {"act", "organizer"});
  // An entry with a subject is about somebody else, such as a relative.
  if (!act.child("subject").empty() || is_negated(act.parent()) || (is_group && is_negated(act))) return leave_unread(act);
  const std::string own = lower_case(code_in(act, "statusCode"));
  const bool is_void = concern == "nullified" || is_among(own, {"nullified", "obsolete"});
  if (is_group) {
    std::vector<Node> members = acts_below(act);
    std::erase_if(members, is_qualifier);
    if (members.empty()) leave_unread(act);
    const std::string status = is_void ? "nullified" : own.substr(0, 16), when = time_of(act.child("effectiveTime"));
    for (const Node member : members) read_act(member, status, when);
    return;
  }
  const std::string status = is_void ? "nullified" : concern;
  if (topic == Unread::Topic::medicines) return is_named(act, "substanceAdministration") ? read_medicine(act, status) : leave_unread(act);
  if (topic == Unread::Topic::results && is_named(act, "procedure")) return;  // how the specimen was taken
  if (!is_named(act, "observation") || !is_among(attribute_of(act, "moodCode"), {"", "EVN"})) return leave_unread(act);
  if (topic == Unread::Topic::allergies) return read_allergy(act, status);
  return topic == Unread::Topic::problems ? read_problem(act, status) : read_result(act, status, time);
}

void SectionReader::leave_unread(Node act) {
  const Row* const row = text_.row_of(document_.target_of(act.child("text")), {});
  text_.cover(row, {});
  // What was given during a visit does not belong among the current medicines.
  const Unread::Topic topic = listing_ == Listing::given_medicines ? Unread::Topic::other : topic_of(listing_);
  derived_.unread.push_back({topic, row == nullptr ? document_.words_of(act.child("text")) : document_.quote(row->text)});
}

void SectionReader::report_uncovered() {
  const Unread::Topic topic = topic_of(listing_);
  Texts rest;
  for (const Row* const row : text_.uncovered()) {
    const std::string cells = joined(row->cells, " ");
    rest.push_back(clinical::is_denial_phrase(cells) ? cells : row->text);
  }
  if (rest.empty()) return;
  // An entry that was left unread without words is probably one of these rows.
  if (!derived_.unread.empty() && derived_.unread.back().topic == topic && derived_.unread.back().text.empty()) derived_.unread.pop_back();
  derived_.unread.push_back({topic, joined(rest, "\n")});
}

const Row* SectionReader::row_of(Node act, Node code, const Concept& what) const {
  const Node named = document_.target_of(code.child("originalText"));
  return text_.row_of(named.empty() ? document_.target_of(act.child("text")) : named, what.names());
}

SectionReader::Stated SectionReader::stated_status(Node act, const Row* row) {
  std::set<Stated> all;
  const auto take = [&](const std::string& words) {
    const std::string said = lower_case(words);
    if (is_among(said, {"55561003", "active", "90734009", "chronic"})) all.insert(Stated::active);
    if (is_among(said, {"421139008", "on hold", "suspended"})) all.insert(Stated::paused);
    if (is_among(said, {"73425007", "413322009", "inactive", "resolved", "no longer active", "discontinued", "stopped"}))
      all.insert(Stated::ended);
    if (is_among(said, {"415684004", "rule out", "410516002", "ruled out", "392521001", "prior history"})) all.insert(Stated::unclear);
  };
  for (const Node one : acts_below(act)) {
    if (code_in(one) != "33999-4") continue;
    take(code_in(one, "value"));
    take(document_.concept_of(one.child("value")).name());
  }
  if (row != nullptr && !document_.quote(row->text).empty()) std::ranges::for_each(row->cells, take);
  // A sentence may be about something else, so it only casts doubt.
  const Texts words = row != nullptr && row->cells.empty() ? telling_words(document_.quote(row->text)) : Texts();
  const auto is_ending = [](const std::string& word) { return is_among(word, {"resolved", "inactive", "discontinued", "stopped"}); };
  if (!all.contains(Stated::ended) && !is_over(time_of(act.child("effectiveTime").child("high"))) && std::ranges::any_of(words, is_ending))
    return Stated::unclear;
  if (all.empty()) return Stated::nothing;
  return all.size() == 1 ? *all.begin() : Stated::unclear;
}

bool SectionReader::is_over(const std::string& end) const { return !end.empty() && end.substr(0, 10) <= document_.date().substr(0, 10); }

void SectionReader::add_comments(Node act, Json& resource) {
  for (const Node one : acts_below(act)) {
    if (!is_named(one, "act")) continue;
    const std::string words = document_.words_of(one.child("text"));
    add_note(resource, words);
    // An instruction may have a row of its own.
    const Row* const row = text_.row_of(document_.target_of(one.child("text")), {});
    if (row != nullptr && telling_words(document_.quote(row->text)) == telling_words(words)) text_.cover(row, {});
  }
}

void SectionReader::add(Json resource, Node act, const Row* row, const Concept& what, bool quotes_row) {
  const Texts own = telling_words(joined(what.names(), " "));
  const std::set<std::string> known(own.begin(), own.end());
  const auto is_known = [&](const std::string& word) { return known.contains(word); };
  const auto is_its_name = [&](const std::string& text) {
    const Texts words = telling_words(text);
    return !words.empty() && std::ranges::all_of(words, is_known);
  };
  const std::string text = row == nullptr ? std::string() : document_.quote(row->text);
  const bool names_more = !text.empty() && !is_its_name(text) && std::ranges::none_of(row->cells, is_its_name);
  if ((quotes_row || names_more) && !clinical::is_denial_phrase(text) && text != what.name()) add_note(resource, text);
  add_comments(act, resource);
  // A note is not enough for what may be a further allergen: its row is also reported as unread.
  text_.cover(names_more && listing_ == Listing::allergies ? nullptr : row, what);
  derived_.add(std::move(resource));
}

}  // namespace caduceus::formats::cda
