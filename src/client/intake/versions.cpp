#include "client/intake/versions.h"

#include "client/hospital/session/patient_numbers.h"
#include "client/intake/released_records.h"
#include "client/intake/result_records.h"
#include "client/intake/sent_documents.h"
#include "core/base/shown_text.h"
#include "core/clinical/merge/chart.h"
#include "core/clinical/read/original.h"
#include "core/clinical/select/proposal.h"
#include "core/crypto/primitives/hash.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/json_text.h"
#include "host/formats/common/labelled_file.h"
#include "host/formats/current_reading.h"

namespace caduceus::intake {
namespace {

Bytes32 subject_digest(const Subject* subject) { return subject == nullptr ? Bytes32{} : subject->digest; }

// All results of an order may share its number, and all bundles of a sender the id "1". What was observed or given,
// and when, tells them apart. A resource that says neither has only its content.
Bytes32 essence_of(const SentEntry& entry, const Version& version) {
  const fhir::Resource& resource = version.resource.resource;
  if (resource.type == "Patient") return sha256(as_bytes(resource.type));
  if (entry.resource().id.empty() && entry.aliases.empty()) return version.digest;
  const std::string what = subject_matter(resource.text);
  if (what.empty() || (entry.aliases.empty() && resource.date.empty())) return version.digest;
  return hash({as_bytes(what), as_bytes(resource.date), as_bytes(fhir::member_json(resource.text, "identifier"))});
}

std::string binary_name(const Bytes32& digest) { return "Binary/" + to_hex(digest).substr(0, 32); }

Version version_of(const IntakeDocument& document, const Bytes32& digest, const Subject& subject) {
  Version version{document_name(document.key), &subject, digest, digest};
  version.whole = &document.record;
  version.action = document.action;
  version.threads = document.orders.threads;
  version.withdraws = document.number.empty() && !document.replaced_number.empty();
  version.replaces = document_name(document.replaces);
  if (document.action == IntakeAction::add) version.name = binary_name(hash({subject.digest, as_bytes(document.key)}));
  if (document.key.empty()) version.name = binary_name(hash({subject.digest, digest}));
  return version;
}

// Returns nothing for a record that was not derived from an original.
std::string_view derived_text(const fhir::Emr& record) {
  const auto* const bytes = std::get_if<Bytes>(&record.content);
  return bytes != nullptr && as_text(*bytes).starts_with(clinical::derived_beginning) ? as_text(*bytes) : std::string_view();
}

// Counts only what was read from an original or an attachment.
bool has_clinical_entries(const fhir::Emr& record) {
  const auto* const bytes = std::get_if<Bytes>(&record.content);
  if (bytes == nullptr || !as_text(*bytes).starts_with('{')) return false;
  const std::string text = formats::current_reading(std::string(as_text(*bytes)));
  return std::ranges::any_of(clinical::record_entries(text, Language::english, 0).entries, [](const clinical::Entry& one) {
    return one.kind < clinical::Kind::document && (one.is_derived || one.within) &&
           !clinical::is_among(one.type, {"Composition", "DocumentReference", "Encounter"});
  });
}

bool is_same_order(const OrderMarks& a, const OrderMarks& b) {
  return (a.occasion != Bytes32{} && a.occasion == b.occasion) || (a.content != Bytes32{} && a.content == b.content);
}

bool is_other_order(const OrderMarks& a, const OrderMarks& b) {
  return a.day != Bytes32{} && b.day != Bytes32{} && a.day != b.day && a.values != b.values;
}

// Confirming a value changes nothing, and nor does supplying one that was pending.
bool changes_result(std::string_view before, std::string_view after) {
  if (is_void_result(before) || is_void_result(after)) return is_void_result(before) != is_void_result(after);
  const auto stated = [](std::string_view json) {
    std::string all;
    for (const char* name : {"valueQuantity", "valueString", "valueCodeableConcept", "interpretation", "content", "conclusion"})
      all += fhir::member_json(json, name);
    return all;
  };
  return !stated(before).empty() && stated(before) != stated(after);
}

// Says whether a version would add to the records of somebody who has left. A Patient is kept, since later references need it.
bool is_unwanted(Filing& filing, const Version& version) {
  if (version.subject == nullptr || !version.subject->has_left || version.name.starts_with("Patient/")) return false;
  const auto is_stored = [&](const std::string& name) {
    return !name.empty() && filing.known(name).state == Known::State::current && filing.is_about(name, version.subject);
  };
  return version.action == IntakeAction::add || (!is_stored(version.name) && !is_stored(version.replaces));
}

// Says whether a version would move or delete a resource by an id that has also come for another patient.
bool has_ambiguous_id(Filing& filing, const Version& version) {
  if (version.name.empty() || version.is_found_by_condition || version.name.starts_with("Patient/")) return false;
  const Subject* const subject = version.subject;
  if (subject != nullptr && subject->verdict.status == Status::refused) return false;
  const Known row = filing.known(version.name);
  if (!row.is_disputed || row.subject == Bytes32{}) return false;
  return subject == nullptr || !(filing.is_about(version.name, subject) || filing.is_misfiled(version.name, *subject) ||
                                 filing.is_likely_about(version.name, *subject));
}

// The id of a patient's resource stays ambiguous, since the other patient's resource is still there.
bool settles_dispute(const Known& row, const Version& version) {
  return row.is_disputed && !version.may_share_name && (version.subject == nullptr || version.name.starts_with("Patient/"));
}

bool is_further_measurement(NodeRows& rows, const SentOrders& orders) {
  return !orders.revises && !orders.reported.empty() && std::ranges::all_of(orders.reported, [&](const auto& one) {
    const std::vector<ResultHolder> holders = result_holders(rows, one.first);
    return !holders.empty() && std::ranges::count(holders, one.second, &ResultHolder::collected) == 0;
  });
}

// Writes a version with the labels that it inherits.
IntakeOutcome write_labelled(Filing& filing, InheritedLabels& inherited, Version version, bool is_repeat) {
  const std::string labels = is_repeat ? "" : inherited.inherit(version);
  if (labels.empty()) return filing.write(std::move(version), is_repeat);
  const std::string name = version.name;
  const Subject& subject = *version.subject;
  const bool is_whole = version.whole != nullptr;
  version.other_labels = version.other_labels | clinical::security_labels(labels);
  if (!is_whole) version.resource.resource.text = fhir::with_labels_of(labels, version.resource.resource.text);
  IntakeOutcome outcome = filing.write(std::move(version), false);
  if (!is_whole || outcome.status != Status::written) return outcome;
  filing.keep_labels(name, subject, fhir::with_labels_of(filing.labels_for(name, subject), labels));
  if (filing.label(name, subject)) return outcome;
  const IntakeOutcome warning = label_not_inherited(filing.source().language);
  std::tie(outcome.code, outcome.why) = std::tie(warning.code, warning.why);
  return outcome;
}

std::string number_key(const std::string& number) { return "number " + number; }

void note_missed(IntakeOutcome& outcome, const std::optional<MissedWithdrawal>& missed, Language language) {
  if (!missed) return;
  const Failure why("no order {0} is known for this patient: check the number, and withdraw the order under the right one"_t,
                    {shown_text(missed->number, 80)});
  outcome.code = "nothing_withdrawn";
  outcome.why = clinical::joined({explained(outcome.status, {}, why, language).why, outcome.why}, "; ");
  outcome.needs_staff = missed->is_certain;
}

IntakeOutcome with_move(IntakeOutcome outcome, Move move, Language language) {
  if (move == Move::none) return outcome;
  const Failure own = outcome.why.empty() ? Failure("it is in this patient's chart"_t) : Failure("{0}", {outcome.why});
  Failure why("{0}; the earlier version was withdrawn from the chart that had it"_t, {own});
  outcome.code = "moved";
  if (move == Move::reused) {
    why = Failure("{0}; another patient's chart has an order or document with this number, and keeps it: check whose it is"_t, {own});
    outcome.code = "number_reused";
  } else if (move == Move::stays) {
    why = Failure(
        "{0}; it also stays in another patient's chart, from which it cannot be withdrawn safely: cancel it for the wrong patient"_t,
        {own});
    outcome.code = "move_not_followed";
    outcome.needs_staff = true;
  }
  outcome.why = explained(outcome.status, {}, why, language).why;
  return outcome;
}

// Says whether it is not stored for want of a member, and will not come again.
bool is_dropped(const IntakeOutcome& outcome, const IntakeSource& source) {
  return outcome.status == Status::not_member || (outcome.status == Status::unresolved && !source.retries_unresolved);
}

// An id that nobody has sent may be that of any member.
bool is_unknown_person(const Subject& subject) { return subject.verdict.status == Status::unresolved && !subject.likely_member; }

Failure why_outdated(bool is_undecided) {
  if (!is_undecided) return Failure("a later version or a deletion has come already"_t);
  return Failure(
      "it differs from the stored version, and their meta does not show which is newer: if this one is, PUT it to the hospital's FHIR interface"_t);
}

}  // namespace

std::string subject_matter(std::string_view json) {
  static constexpr auto names =
      std::to_array<std::string_view>({"code", "medicationCodeableConcept", "medicationReference", "vaccineCode", "name", "class"});
  std::string what;
  for (const fhir::Member& one : fhir::members_named(json, names).value_or(std::vector<fhir::Member>())) what += one.value;
  return what;
}

std::string document_name(const std::string& key) {
  constexpr std::string_view binary = "Binary/";
  if (key.empty() || (key.starts_with(binary) && is_resource_id(key.substr(binary.size())))) return key;
  return binary_name(sha256(as_bytes(key)));
}

Bytes32 resource_digest(std::string_view json) {
  return hash({as_bytes(fhir::members_without(json, {"id", "meta"})),
               as_bytes(fhir::members_without(fhir::member_json(json, "meta"), {"versionId", "lastUpdated", "source"}))});
}

Result<Bytes32> document_digest(const fhir::Emr& record) {
  const auto original = clinical::original_in(derived_text(record));
  if (!original) return content_digest(record);
  return hash({sha256(original->bytes), encode(clinical::has_security_label(derived_text(record)))});
}

std::string derived_name(const fhir::Resource& sent, const Subject* subject, const Bytes32& from) {
  return sent.type + "/" + to_hex(hash({subject_digest(subject), as_bytes(sent.id), from})).substr(0, 32);
}

bool Versions::is_outdated(const Known& row, const Stamp& stamp) const {
  using enum Known::State;
  if (row.state == absent || row.state == superseded) return row.state == superseded;
  return filing_.source().is_back_catalogue ? row.state == deleted || !row.stamp.is_before(stamp) : stamp.is_before(row.stamp);
}

// A name that senders reuse has to be free, or to have the same patient and essence.
bool Versions::may_have(const std::string& name, const Version& version) {
  const Known row = filing_.known(name);
  const bool has_patient =
      filing_.is_about(name, version.subject) || (version.subject != nullptr && filing_.is_misfiled(name, *version.subject));
  if (row.state == Known::State::superseded) return has_patient;
  return row.essence == Bytes32{} || (has_patient && (row.essence == version.essence || row.digest == version.digest));
}

// Two entries of one call are never versions of each other by their essence: they may be the steps of a taper.
std::string Versions::chosen_name(const SentEntry& entry, const Version& version) {
  const Bytes32 content = hash({version.digest, subject_digest(version.subject)});
  const auto claim = [&](const std::string& name) { return claimed_.emplace(name, content).first->second == content; };
  const auto derived = [&](const Bytes32& from) { return derived_name(entry.resource(), version.subject, from); };
  if (std::string own = name_of(entry.resource()); !entry.resource().id.empty() && may_have(own, version) && claim(own)) return own;
  if (!entry.condition.empty()) return derived(sha256(as_bytes(entry.condition)));
  return derived(claim(derived(version.essence)) ? version.essence : version.digest);
}

// An ending is a version of the one resource with its id, patient and code, unless both have a time: then their essence decides.
bool Versions::name_as_ending(const SentEntry& entry, Version& version, std::vector<std::string> endable) {
  const auto is_repeated = [&](const std::string& name) { return filing_.known(name).digest == version.digest; };
  std::erase_if(endable, [&](const std::string& name) {
    const Known row = filing_.known(name);
    const bool has_other_time = !entry.resource().date.empty() && row.essence != row.digest && !is_repeated(name);
    return has_other_time || claimed_.contains(name) || !filing_.is_about(name, version.subject);
  });
  if (!std::ranges::all_of(endable, is_repeated)) std::erase_if(endable, is_repeated);
  if (endable.size() != 1) return endable.empty();
  version.name = endable.front();
  // If the first version comes again, it is still the same resource.
  version.essence = filing_.known(version.name).essence;
  claimed_.emplace(version.name, hash({version.digest, subject_digest(version.subject)}));
  return true;
}

// A shared resource that stands for something else than the stored one of its name neither replaces that one, nor is replaced by it.
void Versions::keep_meanings_apart(const SentEntry& entry, Version& version) {
  const std::string own = version.is_found_by_condition || entry.resource().id.empty() ? version.name : name_of(entry.resource());
  const std::string meaning = fhir::meaning_of(version.resource.resource.text);
  const Known row = filing_.known(own);
  const auto first = meanings_.try_emplace(own, row.json.value.empty() ? meaning : fhir::meaning_of(as_text(row.json.value))).first;
  if (first->second == meaning) return;
  if (version.name == own) version.name = derived_name(entry.resource(), nullptr, version.digest);
  std::erase(version.aliases, entry.sent.full_url);
  if (names_medicine(own) && !row.is_disputed && !version.stamp.is_before(row.stamp)) filing_.set_disputed(own, true);
}

bool Versions::identify(const SentEntry& entry, Version& version, std::vector<std::string> endable) {
  version.digest = resource_digest(version.resource.resource.text);
  version.essence = essence_of(entry, version);
  const bool is_certain = name_as_ending(entry, version, std::move(endable));
  if (version.name.empty()) version.name = chosen_name(entry, version);
  // Only a live PUT says that a short id, or any id of a medicine, has kept its meaning.
  const bool is_unique = entry.has_unique_id() && !names_medicine(version.name);
  // An import does not say so of a medicine's identifier either.
  const bool doubts_identifier = filing_.source().is_back_catalogue && names_medicine(version.name) && !entry.aliases.empty();
  version.may_share_name = doubts_identifier || (!entry.resource().id.empty() && !is_unique && entry.resource().type != "Patient" &&
                                                 (entry.action != IntakeAction::write || filing_.source().is_back_catalogue));
  if (version.may_share_name && version.subject == nullptr && (doubts_identifier || !version.is_found_by_condition))
    keep_meanings_apart(entry, version);
  return is_certain;
}

// Returns the answer to a version that may not replace what has its name.
std::optional<IntakeOutcome> Versions::answer_for_taken_name(const Known& row, const Version& version) {
  if (row.state != Known::State::current) return std::nullopt;
  const auto anothers = [&](const Failure& why) { return explained(Status::refused, "patient_other", why, filing_.source().language); };
  if (version.action == IntakeAction::create_if_absent) {
    if (filing_.is_about(version.name, version.subject)) return IntakeOutcome{Status::repeat, {}, {}, version.name};
    return anothers("another patient's resource has this identifier: use PUT to move it"_t);
  }
  if (!version.may_share_name || !filing_.source().is_back_catalogue || version.subject == nullptr) return std::nullopt;
  if (filing_.is_about(version.name, version.subject) || filing_.is_misfiled(version.name, *version.subject)) return std::nullopt;
  // An import takes another patient's resource for a version of its own only if all else agrees, and their meta orders them.
  if (row.essence == version.essence && (row.stamp.is_before(version.stamp) || version.stamp.is_before(row.stamp))) return std::nullopt;
  return anothers("another patient's resource has this id: import each system's export under its own --source, with ids of its own"_t);
}

// A version about somebody else, who is no member, withdraws what a member had under its name.
IntakeOutcome Versions::disown(const Version& version) {
  const IntakeOutcome& verdict = version.subject->verdict;
  if (!is_dropped(verdict, filing_.source()) || version.action != IntakeAction::write || version.name.empty()) return verdict;
  const Known row = filing_.known(version.name);
  if (row.state != Known::State::current || is_outdated(row, version.stamp) || filing_.is_likely_about(version.name, *version.subject))
    return verdict;
  if (is_unknown_person(*version.subject)) {
    const Failure why("{0}; until then the earlier version stays in the chart that has it"_t, {verdict.why});
    return explained(verdict.status, "unresolved_update", why, filing_.source().language);
  }
  if (IntakeOutcome removed = filing_.remove(version.name); removed.status == Status::try_again) return removed;
  IntakeOutcome outcome = with_move(verdict, Move::moved, filing_.source().language);
  outcome.code = verdict.code;
  outcome.is_update = true;
  return outcome;
}

IntakeOutcome Versions::take(Version version) {
  const Language language = filing_.source().language;
  const std::string name = version.name;
  if (has_ambiguous_id(filing_, version)) {
    const Failure why(
        "this id has come for several patients, so nothing was changed: PUT the resource, with its patient, to the location that it was given; to withdraw it, mark it entered-in-error"_t);
    return explained(Status::refused, "id_ambiguous", why, language);
  }
  if (version.action == IntakeAction::remove) return name.empty() ? IntakeOutcome{Status::repeat} : filing_.remove(name);
  if (version.subject != nullptr && !version.subject->member) return disown(version);
  if (is_unwanted(filing_, version)) {
    const Subject absent{{}, {Status::not_member, "not_member", explain_verdict(roles::NumberVerdict::left, {}, language)}};
    version.subject = &absent;
    return disown(version);
  }
  const Known row = filing_.known(name);
  const bool is_there = row.state == Known::State::current;
  if (auto answer = answer_for_taken_name(row, version)) return *std::move(answer);
  const bool has_content = is_there && row.digest == version.digest;
  const bool is_repeat = has_content && filing_.is_about(name, version.subject);
  const bool is_rebound = has_content && row.subject == subject_digest(version.subject);
  const bool is_old = version.action != IntakeAction::add && is_outdated(row, version.stamp);
  if (is_old && !is_repeat && !is_rebound) {
    const bool is_undecided = is_there && !version.stamp.is_before(row.stamp);
    IntakeOutcome outdated = explained(Status::outdated, "outdated", why_outdated(is_undecided), language);
    outdated.location = name;
    return outdated;
  }
  const bool moves = is_there && row.record && version.action == IntakeAction::write && !filing_.is_about(name, version.subject);
  const bool keeps_earlier = !is_repeat && would_hide_entries(version);
  version.keeps_earlier = keeps_earlier;
  const bool ends_dispute = !is_old && settles_dispute(row, version);
  IntakeOutcome outcome = write_labelled(filing_, labels_, std::move(version), is_repeat);
  if (keeps_earlier && outcome.status == Status::written && outcome.code != "label_not_inherited") {
    const Failure why(
        "this version gives no entries, so those of the earlier one stay in the chart: if they are wrong, withdraw the document first"_t);
    outcome.code = "entries_kept";
    outcome.why = explained(outcome.status, {}, why, language).why;
  }
  if (ends_dispute && outcome.status != Status::try_again) filing_.set_disputed(name, false);
  return with_move(outcome, moves && outcome.status == Status::written ? Move::moved : Move::none, language);
}

std::string Versions::numbered_name(const std::string& number) {
  return clinical::first_of({claim_released(rows_, filing_, number), document_name(number_key(number))});
}

Version Versions::under_number(const IntakeDocument& document, Version version) {
  if (!version.subject->member) return version;
  if (!document.replaced_number.empty()) version.replaces = numbered_name(document.replaced_number);
  if (!document.number.empty() && document.key.empty()) version.name = numbered_name(document.number);
  return version;
}

// A successor that is only a PDF or a text says nothing about the allergies and medicines that were read before. The chart
// keeps and labels these, for which it needs both records.
bool Versions::would_hide_entries(const Version& version) {
  const bool is_document = version.name.starts_with("Binary/") || version.name.starts_with("DocumentReference/");
  if (!is_document || version.subject == nullptr || version.action == IntakeAction::add || version.withdraws || version.encloses)
    return false;
  const std::string& earlier =
      filing_.can_correct(version.name, *version.subject) || version.replaces.empty() ? version.name : version.replaces;
  if (!filing_.can_correct(earlier, *version.subject) || (version.whole != nullptr && has_clinical_entries(*version.whole))) return false;
  const auto is_in_record = [&](const std::string& file) {
    return file.starts_with("Binary/") && filing_.known(file).record == filing_.known(earlier).record;
  };
  if (!filing_.keeps_earlier(earlier) && std::ranges::any_of(version.resource.resource.references, is_in_record)) return false;
  return filing_.keeps_earlier(earlier) || has_clinical_entries(filing_.read_record(earlier));
}

Version Versions::against_earlier(const IntakeDocument& document, Version version) {
  if (!version.subject->member) return version;
  version.is_further_measurement = is_further_measurement(rows_, document.orders);
  const Known row = filing_.known(version.name);
  // Live messages count in the order in which they come, since their clocks go back in autumn. Only imported ones have a time,
  // so an import replaces no live one.
  if (filing_.source().is_back_catalogue && document.orders.sent != 0 && (row.state == Known::State::absent || row.stamp.updated != 0))
    version.stamp = {document.orders.sent, row.stamp.version + 1};
  if (version.action == IntakeAction::add || may_have(version.name, version)) return version;
  // The row of a stored original may have the digest of its whole record.
  const bool may_be_same = !derived_text(document.record).empty() && row.is_whole && filing_.can_correct(version.name, *version.subject);
  if (may_be_same && document_digest(filing_.read_whole(version.name).value_or(fhir::Emr{})).value_or(Bytes32{}) == version.digest) {
    version.digest = version.essence = row.digest;
  } else if (version.action == IntakeAction::create) {
    version.name = binary_name(hash({version.subject->digest, version.digest}));
  }
  return version;
}

bool Versions::is_anothers(const std::string& name, const Subject& subject) {
  const Known::State state = filing_.known(name).state;
  return (state == Known::State::current || state == Known::State::superseded) && !filing_.is_about(name, &subject) &&
         !filing_.is_likely_about(name, subject);
}

Move Versions::move_away(const std::string& name, Known::State state) {
  return filing_.remove(name, state).status == Status::try_again ? Move::stays : Move::moved;
}

// An id under an OID or a UUID is unique, until it has come for two patients.
Move Versions::move_by_ids(const IntakeDocument& document, const Version& version) {
  const auto reuse_key = [&](const std::string& name) { return rows_.key_of("reused " + name); };
  const Move own = document.key.starts_with("urn:") && is_anothers(version.name, *version.subject) ? Move::reused : Move::none;
  if (own == Move::reused) rows_.put(reuse_key(version.name), true);
  if (!document.replaces.starts_with("urn:") || !is_anothers(version.replaces, *version.subject)) return own;
  if (rows_.get<bool>(reuse_key(version.replaces)) || filing_.known(version.replaces).state != Known::State::current) return Move::reused;
  return std::max(own, move_away(version.replaces, Known::State::superseded));
}

// Returns the messages of other patients that may have this order. Only their originals have the namespaces.
std::vector<OrderHolder> Versions::in_other_charts(const SentOrder& order, const Subject& subject) {
  std::vector<OrderHolder> all;
  for (const std::string& number : order.numbers) std::ranges::move(order_holders(rows_, number), std::back_inserter(all));
  // The changes, dispenses and doses of a prescription have times of their own, and leave a chart together with it.
  std::set<Bytes32> people;
  for (const OrderHolder& one : all) {
    if (order.is_prescription && is_same_order(order.marks, one.marks)) people.insert(one.person);
  }
  for (OrderHolder& one : all) {
    if (people.contains(one.person)) one.marks = order.marks;
  }
  std::erase_if(all, [&](const OrderHolder& one) { return is_other_order(order.marks, one.marks); });
  std::vector<std::string> names;
  std::ranges::transform(all, std::back_inserter(names), [](const OrderHolder& one) { return one.name.value; });
  filing_.prefetch(names);
  std::erase_if(all, [&](const OrderHolder& one) {
    if (filing_.known(one.name.value).state != Known::State::current || !is_anothers(one.name.value, subject)) return true;
    if (!is_same_order(order.marks, one.marks)) return false;
    const auto [stored, is_new] = stored_orders_.try_emplace(one.name.value);
    if (const auto record = is_new ? filing_.read_whole(one.name.value) : std::nullopt) stored->second = message_in(*record).orders;
    if (!stored->second) return false;
    const std::vector<SentOrder>& theirs = stored->second->all;
    return one.part >= theirs.size() || theirs[one.part].issuer != order.issuer ||
           std::ranges::count(order.numbers, theirs[one.part].numbers.front()) == 0;
  });
  return all;
}

// Senders reuse numbers, so a number alone moves nothing (docs/connect/hl7v2.md, "The wrong patient").
Move Versions::move_by_orders(const SentOrders& orders, const Subject& subject, const Bytes32& person) {
  Move move = Move::none;
  std::map<std::pair<std::string, std::uint64_t>, std::set<std::uint64_t>> moved_parts;  // by a message's name and number of parts
  stored_orders_.clear();
  for (const SentOrder& order : orders.all) {
    for (const OrderHolder& one : in_other_charts(order, subject)) {
      // A member may have a second number, whose merge has not come yet.
      const bool may_be_same_person = !subject.member && one.person == person;
      if (!is_same_order(order.marks, one.marks) || may_be_same_person) {
        move = std::max(move, Move::reused);
      } else if (orders.sent < one.sent || !orders.is_alone || filing_.source().is_back_catalogue) {
        move = Move::stays;
      } else {
        moved_parts[{one.name.value, one.parts}].insert(one.part);
      }
    }
  }
  for (const auto& [message, parts] : moved_parts)
    move = std::max(move, parts.size() == message.second ? move_away(message.first) : Move::stays);
  return move;
}

// Corrects each record whose result this message changes, so that its readers are told. A late message gets the newer results.
void Versions::correct_results(const SentOrders& orders, const std::string& name, const Subject& subject) {
  std::map<std::string, std::uint64_t> arrivals;
  for (const auto& [number, collected] : orders.reported) {
    const std::vector<ResultHolder> holders = result_holders(rows_, number);
    // A further measurement under a standing order reads no records.
    if (!orders.revises && std::ranges::count(holders, collected, &ResultHolder::collected) == 0) continue;
    for (const ResultHolder& one : holders) arrivals[one.name.value] = one.arrival;
  }
  arrivals[name] = UINT64_MAX;
  std::vector<std::string> names;
  std::ranges::transform(arrivals, std::back_inserter(names), [](const auto& one) { return one.first; });
  std::ranges::stable_sort(names, {}, [&](const std::string& one) { return arrivals.at(one); });
  filing_.prefetch(names);
  std::erase_if(names, [&](const std::string& one) { return !filing_.can_correct(one, subject); });
  if (names.size() < 2) return;
  std::vector<fhir::Emr> records;
  std::ranges::transform(names, std::back_inserter(records),
                         [&](const std::string& one) { return with_namespaces(filing_.read_whole(one).value_or(fhir::Emr{})); });
  auto corrections = with_newest_results(records, changes_result);
  for (std::size_t i = 0; i < names.size(); ++i) {
    auto& record = corrections[i];
    if (!record) continue;
    formats::label_record(filing_.labels_for(name, subject), *record);
    filing_.correct_whole(names[i], *std::move(record));
  }
}

IntakeOutcome Versions::take_document(const IntakeDocument& document, const Version& version) {
  const Subject& subject = *version.subject;
  const bool is_imported = filing_.source().is_back_catalogue && subject.member && !derived_text(document.record).empty();
  if (is_imported && has_released_original(rows_, *subject.member, version.digest)) return {Status::repeat};
  IntakeOutcome outcome = take(against_earlier(document, version));
  if (outcome.status != Status::written && (!is_dropped(outcome, filing_.source()) || is_unknown_person(subject))) return outcome;
  const Bytes32 person = rows_.key_of(document.patient.name() + document.patient.birth_date);
  const Move by_ids = move_by_ids(document, version), by_orders = move_by_orders(document.orders, subject, person);
  if (outcome.status == Status::written) {
    correct_results(document.orders, outcome.location, subject);
    index_orders(rows_, document.orders, outcome.location, subject.digest, person);
    if (subject.member && !filing_.source().is_back_catalogue)
      note_missed(outcome, missed_withdrawal(rows_, document.orders, subject.digest, *subject.member), filing_.source().language);
  }
  return with_move(std::move(outcome), std::max(by_ids, by_orders), filing_.source().language);
}

std::vector<IntakeOutcome> Versions::take(std::span<const IntakeDocument> documents, std::span<const Bytes32> digests,
                                          std::span<const Subject> subjects) {
  std::vector<Version> versions;
  std::vector<std::string> names;
  std::vector<Bytes32> messages, keys;
  for (std::size_t i = 0; i < documents.size(); ++i) {
    const IntakeDocument& document = documents[i];
    names.push_back(versions.emplace_back(version_of(document, digests[i], subjects[i])).name);
    const std::string key = document.key + released_key(document.number);
    keys.push_back(messages.emplace_back(hash({rows_.key_of(document.message), subjects[i].digest, as_bytes(key)})));
    std::ranges::copy(order_keys(rows_, document.orders, subjects[i].digest), std::back_inserter(keys));
    if (document.number.empty()) continue;
    names.push_back(document_name(number_key(document.number)));
    names.push_back(document_name(released_key(document.number)));
  }
  for (const Bytes32& key : keys) rows_.prefetch_later(key);
  std::vector<const Version*> expected;
  std::ranges::transform(versions, std::back_inserter(expected), [](const Version& one) { return &one; });
  labels_.expect(expected);
  filing_.prefetch(names);
  std::vector<IntakeOutcome> outcomes;
  outcomes.reserve(documents.size());
  for (std::size_t i = 0; i < documents.size(); ++i) {
    const Version version = under_number(documents[i], versions[i]);
    const bool has_come = rows_.get<bool>(messages[i]) && !filing_.is_misfiled(version.name, subjects[i]);
    IntakeOutcome& outcome = outcomes.emplace_back(has_come ? IntakeOutcome{Status::repeat} : take_document(documents[i], version));
    if (!documents[i].message.empty() && outcome.status <= Status::repeat) rows_.put(messages[i], true);
  }
  return outcomes;
}

void Versions::dispute(const std::string& name, const Stamp& stamp) {
  const Known row = filing_.known(name);
  if (row.state == Known::State::current && !is_outdated(row, stamp)) filing_.set_disputed(name, true);
}

}  // namespace caduceus::intake
