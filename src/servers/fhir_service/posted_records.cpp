// How what is posted gets into a chart: imported, held against whom it is for, signed, delivered, and kept to be read.
#include <set>

#include "client/doctor/writing/doctor_writing.h"
#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/entry.h"
#include "core/roles/doctor/records/patient_names.h"
#include "host/fhir/bundle.h"
#include "host/fhir/json_text.h"
#include "host/fhir/resource.h"
#include "host/fhir/validate.h"
#include "host/files/data_file_io.h"
#include "host/formats/payloads.h"
#include "servers/fhir_service/agent_resources.h"
#include "servers/fhir_service/conditional_writes.h"
#include "servers/fhir_service/fhir_search.h"
#include "servers/fhir_service/fhir_writer.h"
#include "servers/fhir_service/record_resources.h"

namespace caduceus {
namespace {

FhirRefusal nobody(const FhirChart& chart, Wording phrase) {
  return {422, "business-rule", say(chart.view().language, phrase, {std::string(uri_system)}), "patient_unclear", {}};
}

// Returns everybody whom the entries are about, each once.
std::vector<clinical::Person> people_in(const std::vector<BundleEntry>& entries) {
  std::vector<clinical::Person> all;
  std::set<std::pair<std::string, std::string>> links;
  for (const BundleEntry& entry : entries) {
    if (!entry.writes() || entry.is_too_large()) continue;
    const auto tree = parse_json(entry.resource);
    if (!tree.is_object()) continue;
    const fhir::Resource resource = fhir::read_resource(tree, {});
    if (resource.type == "Patient") all.push_back(clinical::person_of(clinical::Value::parse(entry.resource)));
    for (const fhir::PatientLink& link : resource.patients) {
      if (link.is_about && links.emplace(link.reference, link.identifier).second)
        all.push_back(clinical::person_behind(link.reference, link.identifier));
    }
  }
  return all;
}

struct PostedSources {
  std::vector<PostedFile> records;  // none: all was refused for what was left out
  std::vector<LeftOut> left_out;
  std::vector<std::string> warnings{};
};

FhirRefusal other_patient(const Session& session, const Message& why) {
  return {422,
          "business-rule",
          session.say("nothing was written: {0} If the records are this patient's, the doctor can add them in the web app"_t,
                      {session.say(why)}),
          "patient_other",
          {}};
}

FhirResult<PostedSources> write_posted(DoctorSession& session, const DataFile& file, const Identity& patient, bool is_all_or_nothing,
                                       const std::string& charset = {}) {
  const ImportedFiles imported(session);
  ChartInput for_patient;
  for_patient.patient.known = to_string(patient);
  auto chart = find_chart(session, for_patient);
  if (!chart) return tl::unexpected(refusal_of(session.language(), chart.error()));
  // The token was checked for this id.
  if (chart->patient() != patient)
    return tl::unexpected(refusal_of(session.language(), Message::refused("the request"_t, Reject::patient_moved)));
  // No person has chosen the patient here, so a name alone recognises nobody.
  const auto by_number = [&, recognise = recogniser(session, *chart)](const clinical::Person& seen) {
    const clinical::Match match = recognise(seen);
    return match == clinical::Match::same_name ? clinical::Match::unknown : match;
  };
  EmrWords words;
  words.charset = charset;
  auto sources = import_sources(session, {file}, words, Purpose::write, by_number);
  if (!sources) return tl::unexpected(refusal_of(session.language(), sources.error()));
  PostedSources done{{}, sources->left_out};
  if (is_all_or_nothing && !done.left_out.empty()) return done;
  const auto opened = open_chart(session, *chart, *sources, false);
  if (!chart->judged.refusal.empty()) return tl::unexpected(other_patient(session, chart->judged.refusal));
  if (!opened) return tl::unexpected(refusal_of(session.language(), opened.error()));
  for (const Message& one : chart->judged.warnings) done.warnings.push_back(session.say(one));
  std::set<std::string> before;
  for (const roles::Written& one : roles::written_for(session.step(), patient)) before.insert(to_hex(one.htxm));

  const auto written = write_records(session, *chart, sources->records, Repeats::left_out);
  // What was signed is known by its bytes now, whether the hospital has it or not.
  const bool are_all_new = written && std::ranges::none_of(*written, [](const WrittenRow& row) { return row.before.has_value(); });
  const auto planned = plan_records(session, patient, sources->records, are_all_new ? Repeats::just_delivered : Repeats::left_out);
  if (!planned) return tl::unexpected(refusal_of(session.language(), planned.error()));
  roles::WriteSet copies = session.step();
  for (const PlannedRecord& one : *planned) {
    if (!one.before)
      return tl::unexpected(refusal_of(
          session.language(), written ? Failure("cannot read {0}, or it changed meanwhile"_t, {one.source->title}) : written.error()));
    const std::string id = to_hex(one.before->htxm);
    if (const auto kept = keep_copy(session, copies, one.before->htxm, one.source->file); !kept)
      return tl::unexpected(refusal_of(session.language(), kept.error()));
    done.records.push_back({id, !one.before->record.place ? 202U : before.contains(id) ? 200U : 201U});
  }
  if (const auto kept = copies.writes().empty() ? Result<void>() : session.write(copies); !kept)
    return tl::unexpected(refusal_of(session.language(), kept.error()));
  return done;
}

// Returns the tags of a posted resource. An update names the stored version, and a stop's update ends what the stop has ended.
FhirJson tags_to_sign(const FhirJson& posted, const ServedResource* earlier) {
  const auto has_system = [](const FhirJson& tag, std::string_view system) {
    return tag.is_object() && tag.value("system", FhirJson()) == std::string(system);
  };
  FhirJson tags = FhirJson::array();
  for (const FhirJson& tag : posted) {
    if (!has_system(tag, clinical::update_tag) && !has_system(tag, caution_tag)) tags.push_back(tag);
  }
  if (earlier == nullptr) return tags;
  const std::string text = earlier->text();
  for (const FhirJson& tag : parse_json<FhirJson>(fhir::member_json(fhir::member_json(text, "meta"), "tag"))) {
    const bool ends = has_system(tag, clinical::ending_tag) || has_system(tag, clinical::identity_tag);
    if (ends && std::find(posted.begin(), posted.end(), tag) == posted.end()) tags.push_back(tag);
  }
  tags.push_back(coding_of(clinical::update_tag, earlier->stored_as));
  return tags;
}

// A program that reads a resource here and posts it back changed knows it only by the id under which it is served, which
// no other reader has. So the update is given a tag that names the stored version. The cautions that it was served with are
// not signed, also if it is posted as a new resource.
void add_update_tags(FhirChart& chart, const Identity& whose, const std::vector<BundleEntry>& entries, std::vector<PlannedEntry>& plan) {
  const std::string patient = patient_id(whose);
  std::map<std::string, ServedResource> stored;
  if (std::ranges::any_of(entries, [&](const BundleEntry& one) { return one.id.starts_with(id_prefix(patient)); })) {
    chart.look_at(std::set{whose});
    for (ServedResource& one : chart.resources(patient, FhirChart::Versions::all)) {
      std::string address = one.address();
      stored.emplace(std::move(address), std::move(one));
    }
  }
  for (const BundleEntry& entry : entries) {
    std::string& text = plan[entry.position].resource;
    const auto earlier = stored.find(entry.type + "/" + entry.id);
    const bool is_update = earlier != stored.end();
    if ((!is_update && entry.resource.find(caution_tag) == std::string_view::npos) || entry.is_too_large()) continue;
    const std::string others = members_without(text, {"meta"});
    if (others.empty()) continue;  // it is no JSON object, and the import refuses it
    constexpr std::string_view name = "meta";
    const auto members = fhir::members_named(entry.resource, {&name, 1});
    FhirJson meta = members && !members->empty() ? parse_json<FhirJson>(members->front().value) : FhirJson::object();
    if (!meta.is_object() || !meta.value("tag", FhirJson::array()).is_array()) continue;
    // Version and time are this service's own, and would order nothing.
    meta.erase("versionId");
    meta.erase("lastUpdated");
    FhirJson tags = tags_to_sign(meta.value("tag", FhirJson::array()), is_update ? &earlier->second : nullptr);
    meta.erase("tag");
    if (!tags.empty()) meta["tag"] = std::move(tags);
    text = "{" + others.substr(1) + (meta.empty() ? "" : ",\"meta\":" + text_of(meta)) + "}";
  }
}

void warn_of_links(const std::vector<BundleEntry>& entries, std::vector<PlannedEntry>& plan, Language language) {
  formats::Expansion expansion;
  std::set<std::string> names;
  for (const BundleEntry& entry : entries) names.insert({entry.full_url, entry.type + "/" + entry.id});
  for (const BundleEntry& entry : entries) {
    PlannedEntry& one = plan[entry.position];
    if (one.resource.empty() || entry.is_too_large()) continue;
    const auto enclosed = formats::enclosed_in(one.resource, expansion);
    if (enclosed && !std::ranges::all_of(enclosed->links, [&](const std::string& link) { return names.contains(link); }))
      one.warnings.push_back({200, "incomplete", in_words(language, formats::link_only_warning()), "link_only", {}});
  }
}

// Names a minor violation of R4 in each resource. An unknown key comes first, since the chart lacks its value.
void warn_of_flaws(const std::vector<BundleEntry>& entries, std::vector<PlannedEntry>& plan, Language language) {
  for (const BundleEntry& entry : entries) {
    PlannedEntry& one = plan[entry.position];
    if (one.resource.empty() || entry.is_too_large()) continue;
    const fhir::Examined examined = fhir::examine_resource(entry.resource);
    if (examined.issues.empty() || !examined.is_readable()) continue;
    const auto unknown = std::ranges::find(examined.issues, "structure", &fhir::Issue::code);
    const fhir::Issue& issue = unknown == examined.issues.end() ? examined.issues.front() : *unknown;
    one.warnings.push_back({200, issue.code, in_words(language, issue.diagnostics), "invalid", issue.expression});
  }
}

// Says whether a resource is marked as entered in error, and is a version of nothing in the chart. One with an identifier may
// withdraw what this doctor cannot read.
bool withdraws_nothing(FhirChart& chart, const Identity& whose, const std::string& full_url, const std::string& resource) {
  if (clinical::lower_case(resource).find("error") == std::string::npos) return false;
  const std::string bundle = R"({"resourceType":"Bundle","entry":[{"fullUrl":)" + text_of(full_url) + R"(,"resource":)" + resource + "}]}";
  const auto read = clinical::entries_of(clinical::Resources(bundle), clinical::Formatter(Language::english), 0);
  const auto posted = std::ranges::find_if(read, &clinical::Entry::is_whole_resource);
  if (posted == read.end() || posted->status != clinical::Status::in_error) return false;
  const clinical::Lineage& ours = posted->lineage;
  if (!ours.updates.empty() || !ours.identifiers.empty()) return false;
  chart.look_at(std::set{whose});
  const auto stored = chart.chart_of(patient_id(whose));
  return std::ranges::none_of(stored->chart.entries, [&](const clinical::Entry& one) {
    return one.type == posted->type &&
           ((!ours.id.empty() && ours.id == one.lineage.id) || (!ours.address.empty() && ours.address == one.lineage.address));
  });
}

// An entry without a request, as in an export or a document, asks for no withdrawal.
void refuse_empty_withdrawals(FhirChart& chart, const Identity& whose, const std::vector<BundleEntry>& entries,
                              std::vector<PlannedEntry>& plan) {
  const Failure why(
      "it is marked as entered in error, but no earlier version was recognised, so nothing was changed: post it with the id under which the earlier version is served"_t);
  for (const BundleEntry& entry : entries) {
    PlannedEntry& one = plan[entry.position];
    const bool is_alone = entry.text.empty();
    if ((!is_alone && entry.method.empty()) || entry.is_too_large() || !withdraws_nothing(chart, whose, entry.full_url, one.resource))
      continue;
    const std::string place = is_alone ? "" : "Bundle.entry[" + std::to_string(entry.position) + "]";
    one = {{}, PostedResource{422, {}, {{422, "business-rule", in_words(chart.view().language, why), "nothing_withdrawn", place}}}};
  }
}

// Puts what the plan writes into the posted file. Returns the position in the plan of each entry there.
FhirResult<std::vector<std::size_t>> rewrite_body(const DataFile& file, std::string_view bundle, const std::vector<BundleEntry>& entries,
                                                  const std::vector<PlannedEntry>& plan) {
  std::vector<std::size_t> kept;
  std::string body;
  const bool is_same =
      std::ranges::equal(plan, entries, [](const auto& planned, const auto& posted) { return planned.resource == posted.resource; });
  for (std::size_t i = 0; i < plan.size(); ++i) {
    if (is_same || !plan[i].resource.empty()) kept.push_back(i);
    if (is_same || plan[i].resource.empty()) continue;
    body.append(R"(,{"resource":)")
        .append(plan[i].resource)
        .append(i < entries.size() ? members_without(entries[i].text, {"resource"}) : "")
        .append("}");
  }
  if (body.empty()) return kept;
  const std::string others = bundle.empty() ? R"(,"type":"collection")" : members_without(bundle, {"resourceType", "entry"});
  body = bundle.empty() && plan.size() == 1 ? plan[0].resource
                                            : R"({"resourceType":"Bundle")" + others + R"(,"entry":[)" + body.substr(1) + "]}";
  if (const auto done = write_data_file(file, as_bytes(body)); !done) return tl::unexpected(refusal_of(Language::english, done.error()));
  return kept;
}

// Finds what the posted resources became, by where they came from.
std::map<std::string, PostedResource> made_of(const DoctorSession& session, const FhirRequest& request, const Identity& patient,
                                              const std::vector<PostedFile>& records) {
  std::map<std::string, PostedResource> made;
  for (const PostedFile& record : records) {
    const auto htxm = decode<TransactionHash>(from_hex(record.id).value_or(Bytes())).value_or(TransactionHash());
    const auto bytes =
        CopyReader(written_copy(session.step(), written_folder(session), htxm), &session.copies_key()).whole(fhir::most_records_size);
    if (!bytes) continue;
    const RecordOrigin origin{record.id, patient_id(patient), session.now(), request.base};
    for (ServedResource& one : resources_in(as_text(bytes->expose()), origin)) {
      const std::string key = one.origin;
      PostedResource posted{record.status, std::move(one), {}};
      if (record.status == 202) {
        posted.issues.push_back(
            {202,
             "informational",
             say(request.language,
                 "signed and queued: the hospital is not responding, and will receive it when it is back. Do not send it again"_t),
             {},
             {}});
      }
      made.emplace(key, std::move(posted));
    }
  }
  return made;
}

}  // namespace

FhirResult<Identity> whose_records(const FhirChart& chart, const std::vector<BundleEntry>& entries) {
  const AgentView& view = chart.view();
  const Identification choice =
      identify_patient(view.tables, people_in(entries), [&](const Identity& one) { return view.token.is_for(one); });
  if (choice.patients.size() == 1) return *choice.patients.begin();
  if (!choice.patients.empty())
    return tl::unexpected(nobody(chart, "these records belong to several patients: send each patient's records separately"_t));
  FhirRefusal refusal = nobody(
      chart,
      "the patient could not be identified. Refer to a Patient on this server, or include that Patient's identifier with the system {0}. The patient's other identifiers are recognised from then on"_t);
  if (choice.shared) {
    const Failure why(
        "the patient could not be identified, because {0} was sent for several patients. Refer to a Patient on this server, or include " "that Patient's identifier with the system {1}"_t,
        {shown_text(choice.shared->system + "|" + choice.shared->value, 200), std::string(uri_system)});
    refusal.text = in_words(view.language, why);
  } else if (choice.undeclared) {
    const Failure why(
        "the patient could not be identified, and identifiers of {0} do not count at this hospital. Refer to a Patient on this server, " "include that Patient's identifier with the system {1}, or ask the operator to declare {0} with caduceus hospital identifiers"_t,
        {shown_text(choice.undeclared->system, 200), std::string(uri_system)});
    refusal.text = in_words(view.language, why);
  }
  return tl::unexpected(refusal);
}

FhirResult<Identity> whose_file(const FhirChart& chart, const std::string& reference) {
  const auto patient = chart.patient(id_in_reference(reference));
  if (!patient)
    return tl::unexpected(nobody(chart, "the file's patient is not specified: add the header X-Security-Context: Patient/ID"_t));
  return *patient;
}

FhirResult<std::vector<PostedResource>> write_entries(DoctorSession& session, const FhirRequest& request, std::string_view bundle,
                                                      const std::vector<BundleEntry>& entries, bool is_all_or_nothing) {
  ask_register_about(session, people_in(entries));
  FhirChart chart(session, request, FhirChart::Asks::nobody);
  TRY(const Identity whose, whose_records(chart, entries));
  std::vector<PlannedEntry> plan = plan_entries(chart, whose, entries);
  // A condition must not be met by a record that the hospital has lost.
  if (std::ranges::any_of(plan, [](const PlannedEntry& one) { return one.answer && one.resource.empty(); })) {
    std::set<std::string> lost;
    for (const TransactionHash& htxm : lost_records(session, whose)) lost.insert(to_hex(htxm));
    if (!lost.empty()) plan = plan_entries(chart, whose, entries, lost);
  }
  add_update_tags(chart, whose, entries, plan);
  refuse_empty_withdrawals(chart, whose, entries, plan);
  std::vector<PostedResource> all(entries.size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = plan[i].answer.value_or(PostedResource());
  if (is_all_or_nothing && std::ranges::any_of(all, [](const PostedResource& one) { return one.status >= 400; })) return all;
  warn_of_links(entries, plan, request.language);
  warn_of_flaws(entries, plan, request.language);
  TRY(const std::vector<std::size_t> kept, rewrite_body(request.body, bundle, entries, plan));
  if (kept.empty()) return all;
  TRY(const PostedSources written, write_posted(session, request.body, whose, is_all_or_nothing));
  const std::map<std::string, PostedResource> made = made_of(session, request, whose, written.records);
  for (const LeftOut& one : written.left_out) {
    if (!one.entry || *one.entry >= kept.size()) continue;
    const std::size_t i = std::min(kept[*one.entry], all.size() - 1);
    all[i].status = 422;
    all[i].issues.push_back({422, "invalid", one.why, {}, "Bundle.entry[" + std::to_string(i) + "]"});
  }
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const auto found = made.find(origin_of(entries[i].full_url, plan[i].resource));
    if (all[i].status == 201 && found != made.end()) all[i] = found->second;
    if (plan[i].same_as) all[i] = all[*plan[i].same_as];
    if (plan[i].same_as && all[i].status == 201) all[i].status = 200;
    all[i].warnings = plan[i].warnings;
    if (entries[i].type != "Patient") continue;
    for (const std::string& warning : written.warnings) all[i].warnings.push_back({200, "business-rule", warning, "patient_spelling", {}});
  }
  return all;
}

FhirResult<PostedFile> write_file(DoctorSession& session, const FhirRequest& request, const DataFile& file, const std::string& whose,
                                  const std::string& charset) {
  const FhirChart chart(session, request, FhirChart::Asks::nobody);
  TRY(const Identity patient, whose_file(chart, whose));
  TRY(const PostedSources written, write_posted(session, file, patient, true, charset));
  if (written.records.empty()) return tl::unexpected(FhirRefusal{422, "invalid", written.left_out.front().why, {}, {}});
  return written.records.front();
}

}  // namespace caduceus
