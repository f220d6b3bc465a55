#include "client/import/resource_import.h"

#include "core/crypto/primitives/hash.h"
#include "host/fhir/bundle_reader.h"
#include "host/fhir/references.h"
#include "host/fhir/validate.h"

namespace caduceus::importing {
namespace {

using roles::NumberVerdict;

constexpr std::string_view patient_kind = "patient", shared_kind = "shared", resource_groups = "resource groups";

std::string key_of(std::initializer_list<std::string_view> parts) {
  std::string key;
  for (const std::string_view part : parts) key.append(part).push_back('\n');
  return key;
}

// Returns the "Type/id" of a literal reference, and any other as it is.
std::string relative_name(const std::string& reference) {
  if (reference.find('?') != std::string::npos) return reference;
  std::string name = fhir::absolute(reference, "");
  const std::size_t id = name.rfind('/');
  if (id != std::string::npos && id > 0) name.erase(0, name.rfind('/', id - 1) + 1);
  return name;
}

// Returns the same text for all spellings of a reference.
std::string plain_name(const std::string& reference) {
  const std::size_t query = reference.find('?');
  return query == std::string::npos ? relative_name(reference) : intake::alias_in(reference.substr(reference.rfind('/', query) + 1));
}

std::vector<std::string> names_of(const IntakeEntry& entry, const Outline& outline) {
  std::vector<std::string> names;
  if (!entry.full_url.empty()) names.push_back(entry.full_url);
  if (const std::string id = outline.text("id"); !id.empty()) names.push_back(outline.type() + "/" + id);
  if (names.size() == 2 && names.front() == names.back()) names.pop_back();
  return names;
}

bool names_patient(const fhir::PatientLink& link) {
  return relative_name(link.reference).starts_with("Patient/") || link.reference.find("Patient?") != std::string::npos;
}

clinical::Person person_in(const IntakeEntry& patient) { return clinical::person_of(clinical::Value::parse(patient.resource)); }

// Gives the resources of one encounter one rank.
std::uint64_t encounter_rank(const IntakeEntry& entry, const Outline& outline) {
  std::string name = outline.encounter();
  if (outline.type() == "Encounter") name = entry.full_url.empty() ? outline.text("id") : entry.full_url;
  name = relative_name(name);
  return std::hash<std::string>()(name.substr(name.find_last_of("/:") + 1));
}

}  // namespace

Result<void> ResourceImport::add(std::string text, const std::string& where) {
  Located one{{std::move(text)}, where};
  const Outline outline(one.entry.resource);
  if (!outline.type().empty() && outline.type() != "Bundle") return sort(one, outline);
  auto entries = intake_entries(std::exchange(one.entry.resource, {}));
  if (entries) return add_all(*std::move(entries), where, !outline.type().empty());
  return skip_unread(where, entries.error());
}

Result<void> ResourceImport::skip_unread(const std::string& where, const Failure& why) {
  unread_.add({});
  run_.tally.skip(Skip::unreadable, where, why);
  return {};
}

Result<void> ResourceImport::add_all(std::vector<IntakeEntry> entries, const std::string& where, bool is_bundle) {
  std::vector<Located> all;
  all.reserve(entries.size());
  for (IntakeEntry& entry : entries) {
    all.push_back({std::move(entry), entries.size() == 1 ? where : (where + "#").append(std::to_string(all.size() + 1))});
  }
  std::ranges::stable_partition(all, [](const Located& one) { return fhir::type_of(one.entry.resource) == "Patient"; });
  // A bundle of shared resources alone serves all others.
  const auto is_personal = [](const Located& one) {
    const std::string type = fhir::type_of(one.entry.resource);
    return type == "Patient" || type == "Bundle" || fhir::is_in_patient_compartment(type);
  };
  const Scope scope = is_bundle && std::ranges::any_of(all, is_personal) ? std::to_string(next_serial_++) : "";
  for (Located& one : all) {
    one.scope = scope;
    TRY_VOID(sort(one, Outline(one.entry.resource)));
  }
  return {};
}

Result<void> ResourceImport::sort(const Located& one, const Outline& outline) {
  constexpr std::size_t people_at_once = 256, large_patient = std::size_t{64} << 10;
  const std::string& type = outline.type();
  if (one.scope.empty() && (outline.text("id").empty() || !fhir::is_resource_type(type))) unread_.add(one.entry);
  if (type == "Patient") {
    unmatched_.push_back(one);
    return unmatched_.size() < people_at_once && one.entry.resource.size() < large_patient ? Result<void>() : match_patients();
  }
  TRY_VOID(match_patients());
  if (type == "Bundle") return enqueue(one, outline, {}, {});
  if (one.entry.action == IntakeEntry::Action::remove) {
    run_.tally.skip(Skip::refused, one.where, Failure("an import deletes nothing: send this DELETE to the hospital's FHIR interface"_t));
  } else if (!fhir::is_resource_type(type)) {
    run_.tally.skip(Skip::unreadable, one.where, Failure("this is not a FHIR R4 resource"_t));
  } else if (one.entry.action == IntakeEntry::Action::unresolvable && !intake::may_name_shared(type)) {
    run_.tally.skip(Skip::unreadable, one.where, intake::unresolvable_reference());
  } else if (type == "OperationOutcome") {
    const std::string details = outline.text("issue.details.text");
    run_.tally.warn(one.where,
                    Failure("the exporting system reported: {0}"_t, {details.empty() ? outline.text("issue.diagnostics") : details}));
  } else if (type == "Group") {
    ++unused_[type];  // it lists other patients
  } else {
    TRY(const bool has_patient, sort_by_patient(one, outline));
    if (!has_patient) return share(one, outline);
  }
  return {};
}

Result<bool> ResourceImport::sort_by_patient(const Located& one, const Outline& outline) {
  const std::vector<fhir::PatientLink> links = outline.patient_links();
  std::optional<NumberVerdict> verdict;
  for (const fhir::PatientLink& link : links) {
    if (verdict && !link.is_about) break;
    TRY(const Items patients, resolve(patient_kind, one.scope, link.reference));
    if (!patients.empty() && patients.back().rank < first_serial) {
      verdict = static_cast<NumberVerdict>(patients.back().rank);
    } else if (!patients.empty() || names_patient(link)) {
      TRY_VOID(enqueue(one, outline, link, patients));
      return true;
    }
  }
  if (verdict) {
    run_.tally.skip(*verdict, {}, "");  // the remark is at the Patient
    return true;
  }
  // An identifier or a contained resource may be the patient, too.
  const bool may_name_one =
      !links.empty() && links.front().is_about && (links.front().reference.starts_with('#') || !links.front().identifier.empty());
  if (may_name_one) TRY_VOID(enqueue(one, outline, links.front(), {}));
  return may_name_one;
}

Result<void> ResourceImport::match_patients() {
  if (unmatched_.empty()) return {};
  const std::vector<Located> patients = std::exchange(unmatched_, {});
  std::vector<clinical::Person> people;
  people.reserve(patients.size());
  for (const Located& one : patients) people.push_back(person_in(one.entry));
  TRY(const auto matches, run_.target.match(people));
  for (std::size_t i = 0; i < patients.size(); ++i) {
    const Located& one = patients[i];
    const std::vector<std::string> names = names_of(one.entry, Outline(one.entry.resource));
    if (!matches[i].member) {
      run_.tally.skip(matches[i].verdict, people[i], one.where);
      const auto rank = static_cast<std::uint64_t>(matches[i].verdict);
      for (const std::string& name : names) TRY_VOID(run_.index.add(key_of({patient_kind, one.scope, name}), rank));
      continue;
    }
    ++unused_["Patient"];
    const std::uint64_t serial = next_serial_++;
    for (const std::string& name : names) {
      TRY_VOID(keep(run_.index, key_of({patient_kind, one.scope, name}), serial, one));
    }
    if (!names.empty()) TRY_VOID(open_group(one.scope, {names.front(), "", true}, {{serial}}));
  }
  return {};
}

Result<void> ResourceImport::share(const Located& one, const Outline& outline) {
  const std::string& type = outline.type();
  if (fhir::is_in_patient_compartment(type) && !clinical::is_among(type, {"AuditEvent", "Person", "Provenance", "Schedule"})) {
    run_.tally.skip(Skip::no_patient, one.where, Failure("this {0} refers to no Patient"_t, {type}));
    return {};
  }
  ++unused_[type];
  if (fhir::is_in_patient_compartment(type)) return {};
  std::vector<std::string> names = names_of(one.entry, outline);
  std::ranges::move(outline.conditional_names(), std::back_inserter(names));
  const std::uint64_t serial = next_serial_++;
  for (const std::string& name : names) {
    const std::string key = key_of({shared_kind, one.scope, name});
    // A name keeps one copy of each different medicine.
    TRY(const bool is_new, fhir::is_medicine_type(type) ? run_.index.mark(key + fhir::meaning_of(one.entry.resource)) : true);
    if (is_new) TRY_VOID(keep(run_.index, key, serial, one));
  }
  return {};
}

Result<std::string> ResourceImport::open_group(const Scope& scope, const fhir::PatientLink& link, const Items& patients) {
  std::string key =
      patients.empty() ? key_of({scope, link.reference, link.identifier}) : key_of({scope, std::to_string(patients.back().rank)});
  TRY(const bool is_new, run_.index.mark("group " + key));
  if (is_new) TRY_VOID(run_.lists.add(resource_groups, 0, {key, scope, link.reference, link.identifier}));
  return key;
}

Result<void> ResourceImport::enqueue(const Located& one, const Outline& outline, const fhir::PatientLink& link, const Items& patients) {
  TRY(const std::string key, open_group(one.scope, link, patients));
  ++run_.queued;
  return keep(run_.lists, key, encounter_rank(one.entry, outline), one);
}

Result<ResourceImport::Items> ResourceImport::resolve(std::string_view kind, const Scope& scope, const std::string& reference) const {
  const std::size_t most = kind == shared_kind ? 2 : SIZE_MAX;
  TRY(Items items, run_.index.find(key_of({kind, scope, reference}), most));
  if (const std::string name = relative_name(reference); items.empty() && name != reference) {
    TRY(items, run_.index.find(key_of({kind, scope, name}), most));
  }
  if (items.empty() && !scope.empty()) return resolve(kind, "", reference);
  return items;
}

Result<void> ResourceImport::keep(Spool& spool, const std::string& key, std::uint64_t rank, const Located& one) {
  const std::string action(1, static_cast<char>(one.entry.action));
  return spool.add(key, rank, {one.entry.resource, one.entry.full_url, action, one.entry.target, one.where});
}

Result<ResourceImport::Located> ResourceImport::load(const Spool& spool, const Spool::Item& item) {
  TRY(Spool::Fields fields, spool.read(item));
  const auto action = static_cast<IntakeEntry::Action>(fields.at(2).front());
  return Located{{std::move(fields.at(0)), std::move(fields.at(1)), action, std::move(fields.at(3))}, std::move(fields.at(4))};
}

Result<void> ResourceImport::send() {
  TRY_VOID(match_patients());
  TRY(const Items groups, run_.lists.find(resource_groups));
  for (const Spool::Item& group : groups) TRY_VOID(send_group(group));
  TRY_VOID(batch_.send());
  TRY_VOID(run_.queue.finish());
  for (const auto& [type, count] : unused_) run_.tally.skip(Skip::unused, {type, std::to_string(count)}, count);
  return {};
}

// Finds a group's Patient and member, or else counts the group as skipped and returns false.
Result<bool> ResourceImport::identify(Group& group, const fhir::PatientLink& link, const Items& items) {
  TRY(const Items patients, resolve(patient_kind, group.scope, link.reference));
  if (!patients.empty() && patients.back().rank < first_serial) {
    run_.tally.skip(static_cast<NumberVerdict>(patients.back().rank), {}, "", items.size());
    return false;
  }
  std::vector<clinical::Person> people;
  for (const Spool::Item& item : patients) {
    if (item.rank < first_serial) continue;
    TRY(group.patient, load(run_.index, item));
    group.patient->serial = item.rank;
    people.push_back(person_in(group.patient->entry));
  }
  if (people.empty()) {
    people.push_back(clinical::person_behind(link.reference, link.identifier));
    if (people.front().identifiers.empty() || !people.front().id.empty()) return true;
  }
  TRY(const auto matches, run_.target.match(people));
  const auto identity = [](const roles::NumberMatch& match) { return match.member ? to_string(match.member->patient) : ""; };
  group.member = identity(matches.front());
  const bool is_ambiguous = std::cmp_less(std::ranges::count(matches, group.member, identity), patients.size());
  if (!is_ambiguous && !group.member.empty()) return run_.count_patient(group.member).map([] { return true; });
  for (const Spool::Item& item : items) {
    TRY(const Located one, load(run_.lists, item));
    if (is_ambiguous) {
      run_.tally.skip(Skip::conflict, one.where,
                      Failure("different people have its Patient's id: import each system's export by itself"_t));
    } else {
      run_.tally.skip(matches.front().verdict, people.front(), one.where);
    }
  }
  return false;
}

// Sends a long history in parts, which end with an encounter unless that alone is too large.
Result<void> ResourceImport::send_group(const Spool::Item& listed) {
  constexpr std::size_t part_bytes = std::size_t{4} << 20;
  TRY(const Spool::Fields fields, run_.lists.read(listed));
  TRY(const Items items, run_.lists.find(fields.at(0)));
  run_.dequeued += items.size();
  Group group{fields.at(1)};
  TRY(const bool is_wanted, identify(group, {fields.at(2), fields.at(3), true}, items));
  if (!is_wanted) return {};
  if (!items.empty()) run_.care.add(group.member, group.member);
  if (std::exchange(batch_scope_, group.scope) != group.scope) TRY_VOID(batch_.send());

  Part part;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (i > 0 && part.bytes >= (items[i].rank == items[i - 1].rank ? 2 : 1) * part_bytes) {
      TRY_VOID(send_part(group, std::exchange(part, {})));
    }
    TRY(Located one, load(run_.lists, items[i]));
    TRY_VOID(extend(part, group.scope, std::move(one)));
  }
  return send_part(group, std::move(part));
}

Result<bool> ResourceImport::may_mean_unread(const Scope& scope, const std::string& reference) const {
  if (!unread_.may_have(reference)) return false;
  TRY(const Items found, resolve(relative_name(reference).starts_with("Patient/") ? patient_kind : shared_kind, scope, reference));
  return found.empty();
}

// Adds a resource, and the shared resources that it refers to directly or through others.
Result<void> ResourceImport::extend(Part& part, const Scope& scope, Located one) const {
  constexpr std::size_t least_cost = 1024;  // bounds the number of tiny resources
  part.resources.push_back(std::move(one));
  for (std::size_t i = part.resources.size() - 1; i < part.resources.size(); ++i) {
    part.bytes += std::max(part.resources[i].entry.resource.size(), least_cost);
    for (const std::string& reference : references_in(part.resources[i].entry.resource)) {
      TRY(const bool is_doubtful, may_mean_unread(scope, reference));
      if (is_doubtful) part.resources[i].entry.action = IntakeEntry::Action::unresolvable;
      if (!part.references.insert(reference).second) continue;
      TRY(const Items found, resolve(shared_kind, scope, reference));
      // The last copy counts, except that Intake has to see each different medicine of a name.
      for (const Spool::Item& item : found) {
        TRY(Located shared, load(run_.index, item));
        shared.serial = item.rank;
        if (item == found.back() || fhir::is_medicine_type(fhir::type_of(shared.entry.resource)))
          part.resources.push_back(std::move(shared));
      }
    }
  }
  return {};
}

Result<void> ResourceImport::send_part(const Group& group, Part part) {
  if (group.patient) TRY_VOID(extend(part, group.scope, *group.patient));
  std::ranges::stable_partition(part.resources, [](const Located& one) { return one.serial != 0; });
  Bytes32 digest = sha256(as_bytes(group.member));
  for (const Located& one : part.resources) digest = hash({digest, sha256(as_bytes(one.entry.resource))});
  TRY(const bool is_done, run_.journal.has(digest));
  if (!is_done) {
    TRY_VOID(batch_.begin_part(group.member));
    for (const std::string& reference : part.references) batch_.touch(plain_name(reference), false);
  }
  for (Located& one : part.resources) {
    TRY(const bool counts, is_first_use(one));
    if (is_done) {
      run_.tally.totals.repeated += counts ? 1 : 0;
    } else if (one.serial == 0 || batch_.share(one.serial)) {
      TRY_VOID(touch_names(one, counts));
      const std::size_t bytes = one.entry.resource.size();
      batch_.add(std::move(one.entry), counts ? std::move(one.where) : "", bytes);
    }
  }
  if (!is_done) batch_.end_part(digest);
  return batch_.is_full() ? batch_.send() : Result<void>();
}

Result<bool> ResourceImport::is_first_use(const Located& one) {
  if (one.serial == 0) return true;
  TRY(const bool is_first, run_.index.mark("used " + std::to_string(one.serial)));
  if (is_first) --unused_[fhir::type_of(one.entry.resource)];
  return is_first;
}

// A Patient or a shared resource changes nothing when its text comes again, as it does from the bundles of many patients.
Result<void> ResourceImport::touch_names(const Located& one, bool is_first) {
  const Outline outline(one.entry.resource);
  std::vector<std::string> names = names_of(one.entry, outline);
  if (!one.entry.target.empty()) names.push_back(one.entry.target);
  bool changes = is_first;
  if (one.serial != 0) {
    std::ranges::move(outline.conditional_names(), std::back_inserter(names));
    if (is_first) {
      TRY(changes, run_.index.mark("sent " + to_hex(sha256(as_bytes(one.entry.resource)))));
    }
  }
  for (const std::string& name : names) {
    if (const std::string plain = plain_name(name); !plain.empty()) batch_.touch(plain, changes);
  }
  return {};
}

}  // namespace caduceus::importing
