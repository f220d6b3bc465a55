#include "host/fhir/references.h"

#include <algorithm>
#include <array>
#include <set>

#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "host/fhir/json_text.h"

namespace caduceus::fhir {
namespace {

bool has_address(std::string_view url) { return url.starts_with("http"); }

// What stands before Type/id in a fullUrl, with its slash; empty when it is no such address.
std::string_view base_of(std::string_view full_url) {
  const std::size_t id = full_url.rfind('/');
  const std::size_t type = id == std::string_view::npos || id == 0 ? std::string_view::npos : full_url.rfind('/', id - 1);
  return has_address(full_url) && type != std::string_view::npos ? full_url.substr(0, type + 1) : std::string_view();
}

bool names_a_patient(std::string_view reference) {
  return reference.starts_with("Patient/") || reference.starts_with("Patient?") || reference.find("/Patient/") != std::string_view::npos ||
         reference.find("/Patient?") != std::string_view::npos;
}

// "system|value" of a conditional reference, Patient?identifier=system|value; or that of the link itself.
std::string identifier_of(const PatientLink& link) {
  constexpr std::string_view by = "Patient?identifier=";
  const std::size_t at = link.reference.find(by);
  if (at == std::string::npos) return link.identifier;
  const std::string wanted = link.reference.substr(at + by.size());
  return wanted.find('|') == std::string::npos ? "|" + wanted : wanted;
}

// An identifier without a system says nothing: two hospitals may both have a patient 123.
bool has_common(const std::vector<std::string>& identifiers, const std::vector<std::string>& others) {
  return std::ranges::any_of(identifiers, [&](const std::string& identifier) {
    return !identifier.starts_with('|') && std::ranges::find(others, identifier) != others.end();
  });
}

}  // namespace

std::string absolute(std::string_view reference, std::string_view from) {
  reference = reference.substr(0, reference.find("/_history/"));
  const bool is_relative = reference.find(':') == std::string_view::npos && !reference.starts_with('#');
  return std::string(is_relative ? base_of(from) : "").append(reference);
}

std::string meaning_of(std::string_view resource) {
  static constexpr auto names = std::to_array<std::string_view>({"resourceType", "identifier", "code", "form", "ingredient", "contained",
                                                                 "name", "practitioner", "deviceName", "type", "udiCarrier"});
  nlohmann::json all = nlohmann::json::object();
  for (const Member& one : members_named(resource, names).value_or(std::vector<Member>()))
    all[std::string(one.name)] = parse_json(one.value);
  // A person who has a new name is the same person, but a medicine with a new name may be another one.
  if (const auto& type = all["resourceType"]; type.is_string() && is_medicine_type(type.get<std::string>())) all.erase("identifier");
  return (all.contains("identifier") ? all["identifier"] : all).dump();
}

Message ambiguous_medicine(const std::string& reference) {
  return {"{0} stands for several different medicines: give each its own id, or send the right one in the same bundle"_t,
          {shown_text(reference, 100)}};
}

bool References::add(const Accepted& accepted, std::size_t index) {
  const Resource& resource = accepted.resource;
  const std::string name = resource.id.empty() ? "" : resource.type + "/" + resource.id;
  const Named added{index, has_address(accepted.full_url), is_medicine_type(resource.type) ? meaning_of(resource.text) : ""};
  const auto at_url = by_url_.find(accepted.full_url), same = by_name_.find(name);
  const auto compare = [&](Named& earlier) {
    if (!resource.type.empty() && earlier.medicine != added.medicine) earlier.is_ambiguous = true;
  };
  if (at_url != by_url_.end()) compare(at_url->second);
  if (same != by_name_.end()) compare(same->second);
  if (at_url != by_url_.end() || (same != by_name_.end() && !(same->second.has_address && added.has_address))) return false;
  if (!accepted.full_url.empty()) by_url_.emplace(accepted.full_url, added);
  if (!name.empty()) by_name_.emplace(name, added);
  return true;
}

const References::Named* References::named(const std::string& reference, const std::string& from) const {
  const std::string_view wanted = std::string_view(reference).substr(0, reference.find("/_history/"));
  if (const auto found = by_url_.find(wanted); found != by_url_.end()) return &found->second;
  if (const auto here = by_url_.find(absolute(wanted, from)); here != by_url_.end()) return &here->second;
  const std::size_t id = wanted.rfind('/');
  if (id == std::string_view::npos || id == 0) return nullptr;
  const std::size_t type = wanted.rfind('/', id - 1);
  const bool is_absolute = type != std::string_view::npos;
  const auto found = by_name_.find(is_absolute ? wanted.substr(type + 1) : wanted);
  return found == by_name_.end() || (is_absolute && found->second.has_address) ? nullptr : &found->second;
}

std::optional<std::size_t> References::find(const std::string& reference, const std::string& from) const {
  const Named* const found = named(reference, from);
  return found == nullptr ? std::nullopt : std::optional(found->index);
}

Message References::doubt_about(const Accepted& from) const {
  for (const std::string& reference : from.resource.references) {
    const Named* const found = named(reference, from.full_url);
    if (found != nullptr && found->is_ambiguous) return ambiguous_medicine(reference);
  }
  return {};
}

Patients::Patients(const std::vector<Accepted>& all, const References& references, const Recognise& recognise)
    : all_(all), references_(references) {
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (const std::string& identifier : all[i].resource.identifiers) {
      by_identifier_.emplace(identifier, i);
      by_identifier_.emplace(identifier.substr(identifier.find('|')), i);  // a link may leave out the system
    }
  }
  std::set<std::size_t> meant;
  for (const Accepted& one : all) {
    for (const PatientLink& link : one.resource.patients) {
      const auto patient = link.is_about ? found(link, one) : std::nullopt;
      if (patient) meant.insert(*patient);
      const bool is_first = named_ == PatientLink{} && link.is_about && !patient;
      if (is_first && (names_a_patient(link.reference) || link.reference.starts_with("urn:") || link.reference.empty()))
        named_ = {absolute(link.reference, one.full_url), link.identifier, true};
    }
  }
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].resource.type == "Patient" && (!patient_ || (!meant.contains(*patient_) && meant.contains(i)))) patient_ = i;
  }
  if (recognise) prefer_recognised(recognise);
}

void Patients::prefer_recognised(const Recognise& recognise) {
  using clinical::Match;
  const auto match_of = [&](std::size_t i) { return recognise(clinical::person_of(clinical::Value::parse(all_[i].resource.text))); };
  Match best = patient_ ? std::min(match_of(*patient_), Match::unknown) : Match::unknown;
  for (std::size_t i = 0; i < all_.size(); ++i) {
    const Match match = all_[i].resource.type == "Patient" ? match_of(i) : Match::unknown;
    if (match < best) std::tie(best, patient_) = std::pair(match, i);
  }
  for (const Accepted& one : all_) {
    for (const PatientLink& link : one.resource.patients) {
      if (!link.is_about || found(link, one)) continue;
      const auto [known, is_new] = is_recognised_.try_emplace({link.reference, link.identifier}, false);
      if (is_new) known->second = recognise(clinical::person_behind(link.reference, link.identifier)) <= Match::other_spelling;
      if (!known->second || best < Match::unknown) continue;
      patient_.reset();
      named_ = {absolute(link.reference, one.full_url), link.identifier, true};
    }
  }
}

std::optional<std::size_t> Patients::found(const PatientLink& link, const Accepted& from) const {
  if (const auto index = references_.find(link.reference, from.full_url)) {
    return all_[*index].resource.type == "Patient" ? index : std::nullopt;
  }
  const auto known = by_identifier_.find(identifier_of(link));
  return known == by_identifier_.end() ? std::nullopt : std::optional(known->second);
}

bool Patients::is_she(std::size_t index) const {
  if (!patient_ || index == *patient_) return patient_.has_value();
  // Relatives share an insurance number, and strangers a placeholder.
  const auto person = [&](std::size_t i) { return clinical::person_of(clinical::Value::parse(all_[i].resource.text)); };
  return has_common(all_[index].resource.identifiers, all_[*patient_].resource.identifiers) &&
         !clinical::refuses(clinical::compare(person(*patient_), person(index), {}));
}

Patients::Whose Patients::whose(const PatientLink& link, const Accepted& from) const {
  if (const auto patient = found(link, from)) return is_she(*patient) ? Whose::hers : Whose::anothers;
  if (link.reference.starts_with('#') || references_.find(link.reference, from.full_url)) return Whose::nobodys;
  if (const auto known = is_recognised_.find({link.reference, link.identifier}); known != is_recognised_.end() && known->second)
    return Whose::hers;
  if (!patient_) {
    const std::string identifier = identifier_of(link);
    const bool is_known = !identifier.empty() && identifier == identifier_of(named_);
    if (is_known || (!link.reference.empty() && absolute(link.reference, from.full_url) == named_.reference)) return Whose::hers;
  }
  if (names_a_patient(link.reference)) return Whose::anothers;
  return link.reference.empty() || link.reference.starts_with("urn:") ? Whose::unclear : Whose::nobodys;
}

Message Patients::why_not_hers(std::size_t index) const {
  const Accepted& one = all_[index];
  if (one.resource.type == "Patient" && !is_she(index)) return "a file must be about one patient, and this is a second one"_t;
  const PatientLink *others = nullptr, *unclear = nullptr;
  bool is_hers = false;
  const auto look = [&](bool is_about) {
    for (const PatientLink& link : one.resource.patients) {
      if (link.is_about != is_about) continue;
      const Whose said = whose(link, one);
      is_hers = is_hers || said == Whose::hers;
      if (said == Whose::anothers) others = &link;
      if (said == Whose::unclear && is_about) unclear = &link;
    }
  };
  look(true);
  const bool is_about_nobody = !is_hers && others == nullptr && unclear == nullptr;
  if (is_about_nobody) look(false);
  if (is_hers && (is_about_nobody || others == nullptr)) return {};
  if (others == nullptr) others = unclear;
  if (others == nullptr) return {};
  return {"about a different patient: {0}"_t, {shown_text(others->reference.empty() ? others->identifier : others->reference, 100)}};
}

bool is_one_person(const Accepted& one, const Accepted& other) {
  const bool is_one_place = one.full_url == other.full_url || !one.full_url.starts_with("http") || !other.full_url.starts_with("http");
  return (!one.resource.id.empty() && one.resource.id == other.resource.id && is_one_place) ||
         has_common(one.resource.identifiers, other.resource.identifiers);
}

}  // namespace caduceus::fhir
