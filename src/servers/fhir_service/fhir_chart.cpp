// Implements FhirChart: fetches the records that a request may read, and gives their bytes and resources.
#include <ranges>
#include <set>

#include "client/doctor/chart/chart_refresh.h"
#include "client/doctor/records/stored_copies.h"
#include "core/base/shown_text.h"
#include "core/clinical/merge/patient_statements.h"
#include "core/clinical/show/presentation.h"
#include "core/crypto/answer.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "host/fhir/bundle.h"
#include "host/store/durable_file.h"
#include "servers/fhir_service/fhir_reader.h"
#include "servers/fhir_service/fhir_search.h"
#include "servers/fhir_service/record_resources.h"
#include "servers/fhir_service/resource_cautions.h"

namespace caduceus {
namespace {

// Returns a resource's members with the references to older versions renamed.
std::string with_newest(const std::string& members, const std::map<std::string, std::string, std::less<>>& newest) {
  constexpr std::string_view before = R"("reference":")";
  std::string changed;
  std::size_t done = 0;
  for (std::size_t at = members.find(before); at != std::string::npos; at = members.find(before, done)) {
    const std::size_t begin = at + before.size(), end = std::min(members.size(), members.find('"', begin));
    const std::string_view reference = std::string_view(members).substr(begin, end - begin);
    const auto found = newest.find(reference);
    changed.append(members, done, begin - done).append(found == newest.end() ? reference : found->second);
    done = end;
  }
  return changed.append(members, done);
}

void add_sources_and_doubts(const clinical::ChartPresenter& presenter, const ServedEntries& served, FhirJson& issues) {
  const clinical::Chart& chart = presenter.chart();
  for (const std::string& gap : presenter.gaps()) issues.push_back(issue_of(Severity::warning, {200, "incomplete", gap, {}, {}}));
  for (const auto& [i, doubt] : presenter.doubted_entries()) {
    const auto found = served.find({chart.entries[i].source, chart.entries[i].position});
    if (found == served.end()) continue;
    const std::string text = found->second.type + "/" + found->second.id + ": " + one_line(doubt);
    issues.push_back(issue_of(Severity::warning, {200, "business-rule", text, {}, {}}));
  }
  if (chart.sources.empty() && chart.coverage.findings.empty()) return;
  issues.push_back(issue_of(Severity::information, {200, "informational", one_line(presenter.sources().line), {}, {}}));
  for (const std::string& note : presenter.footnotes())
    issues.push_back(issue_of(Severity::information, {200, "informational", one_line(note), {}, {}}));
}

void warn_of_error_reports(const DoctorChart& made, FhirJson& issues) {
  const clinical::Formatter format(made.chart.language);
  for (std::size_t i = 0; i < made.records.size(); ++i) {
    for (const std::string& report : error_report_texts(format, made.chart.sources[i])) {
      const std::string text = format.labelled(one_line(made.records[i].title), report);
      issues.push_back(
          issue_of(Severity::warning, {200, "business-rule", "DocumentReference/" + made.records[i].id + ": " + text, {}, {}}));
    }
  }
}

ServedEntries served_entries(const DoctorChart& made, const std::string& patient, const std::string& base) {
  ServedEntries all;
  for (std::size_t i = 0; i < made.records.size(); ++i) {
    const clinical::Source& source = made.chart.sources[i];
    if (!source.feeds_chart() || source.content != clinical::Content::fhir) continue;
    const ReadableRecord& record = made.records[i];
    for (ServedResource& one : resources_in(made.json_of(i), {record.id, patient, record.since, base})) {
      one.stored_as = source.id + "/" + std::to_string(one.position);
      one.newest = one.id;
      one.is_own = record.is_own;
      const std::pair place(i, one.position);
      all.emplace(place, with_hold_labels(std::move(one), record.hold));
    }
  }
  for (const clinical::Entry& entry : made.chart.entries) {
    const auto found = entry.locator.empty() ? all.end() : all.find({entry.source, entry.position});
    if (found != all.end()) found->second.stored_as = made.chart.sources[entry.source].id + "/" + entry.locator;
  }
  return all;
}

std::optional<PersonCache::Person> person_in_chart(const DoctorChart& made, const std::string& patient, const std::string& base) {
  const clinical::Entry* const entry = patient_entry(made.chart);
  if (entry == nullptr) return std::nullopt;
  const ReadableRecord& record = made.records[entry->source];
  for (ServedResource& one : resources_in(made.json_of(entry->source), {record.id, patient, record.since, base})) {
    if (one.position == entry->position && one.type == "Patient")
      return PersonCache::Person{one.since, std::move(one.meta), std::move(one.members)};
  }
  return std::nullopt;
}

std::vector<ReadableRecord> records_to_bring(const AgentView& view, bool is_search, const ReadableRecord* named) {
  using roles::agent::FetchCost;
  std::vector<ReadableRecord> wanted;
  std::ranges::copy_if(view.records, std::back_inserter(wanted), [&](const ReadableRecord& one) {
    if (!one.is_fetchable(FetchCost::use)) return false;
    const bool spends = one.fetch_by->cost == FetchCost::use;
    if (is_search) return spends || one.is_fhir || one.size <= quickly_sent;
    return &one == named || (spends && named != nullptr && named->file.empty() && named->fetch_by == one.fetch_by);
  });
  return wanted;
}

bool has_failed(const roles::agent::Right& right) { return right.listing.contact == roles::agent::Contact::failed; }

// Says whether no hospital of the chart, nor the doctor's own, answered the last time. The agent's rounds go on asking them.
bool is_cut_off(const AgentView& view, const Identity& patient) {
  std::vector<roles::agent::Right> rights = roles::agent::rights_of(view.tables, patient);
  std::erase_if(rights, [&](const roles::agent::Right& one) { return !one.is_in_force(view.now); });
  return std::ranges::count(rights, roles::agent::RightKind::authorship, &roles::agent::Right::kind) > 0 &&
         std::ranges::all_of(rights, [](const roles::agent::Right& one) { return has_failed(one) && !one.listing.refusal; });
}

bool has_unlisted_pages(const AgentView& view, const Identity& patient) {
  return std::ranges::any_of(roles::agent::rights_of(view.tables, patient),
                             [&](const roles::agent::Right& one) { return one.is_in_force(view.now) && one.listing.is_loading(); });
}

// Returns whether it has fetched one page of a long history. A list grant is not split, since each of its requests spends a use.
bool bring_one_page(DoctorSession& session, std::span<const ReadableRecord> wanted) {
  if (wanted.size() <= roles::agent::largest_page) return false;
  std::vector<ReadableRecord> page;
  for (const ReadableRecord& one : wanted) {
    if (page.size() == roles::agent::largest_page) break;
    const auto right = session.step().get(roles::agent::reader_rights, one.fetch_by->right);
    if (right && (right->grant.consent || !right->has_cost())) page.push_back(one);
  }
  return fetch_copies(session, page).missing.size() < page.size();
}

}  // namespace

FhirChart::FhirChart(DoctorSession& session, const FhirRequest& request, Asks asks)
    : session_(session),
      request_(request),
      asks_(asks),
      tables_(session.step()),
      scope_(request.token.terms),
      view_{tables_, session.self().identity(), request.base, request.language, session.now(), scope_, {}} {}

void FhirChart::look_at(const PatientScope& patients) {
  if (patients) {
    std::vector<Identity> allowed;
    std::ranges::copy_if(*patients, std::back_inserter(allowed), [&](const Identity& one) { return scope_.is_for(one); });
    // An empty list would mean everybody. The doctor is no patient.
    scope_.patients.items = allowed.empty() ? std::vector{view_.doctor} : allowed;
  }
  look_anew();
}

void FhirChart::look_anew() {
  view_.records = readable_records(tables_, ReaderTerms::of(session_, scope_));
  by_patient_.clear();
  for (std::size_t i = 0; i < view_.records.size(); ++i) by_patient_.emplace(patient_id(view_.records[i].patient), i);
}

const ReadableRecord* FhirChart::find(const std::string& id) const {
  const auto found = std::ranges::find(view_.records, id, &ReadableRecord::id);
  return found == view_.records.end() ? nullptr : &*found;
}

FhirResult<void> FhirChart::refresh() {
  std::set<Identity> stale = scope_.patients.items.empty() ? std::set<Identity>() : known_patients(view_);
  for (const Identity& patient : stale) session_.open_charts.note(patient, view_.now);
  std::erase_if(stale, [&](const Identity& patient) { return is_cut_off(view_, patient); });
  if (stale.empty() || !request_.parameter(FhirSearch::next_page).empty()) return {};
  if (asks_ == Asks::nobody) return tl::unexpected(FhirRefusal{needs_hospitals, {}, {}, {}, {}});
  std::vector<Message> unanswered;  // The chart names these hospitals.
  for (const Identity& patient : stale) {
    if (refresh_page(session_, patient, unanswered, RefreshDepth::summary).has_more || has_unlisted_pages(view_, patient))
      refresh_chart(session_, patient, unanswered, RefreshDepth::rights);
  }
  look_anew();
  return {};
}

FhirResult<void> FhirChart::bring(const std::string& id) {
  using roles::agent::FetchCost;
  TRY_VOID(refresh());
  std::vector<ReadableRecord> wanted = records_to_bring(view_, id.empty(), find(id));
  // A search does not wait for a silent hospital's records, unless they cost a use: no round fetches those.
  FetchedCopies fetched;
  std::erase_if(wanted, [&](const ReadableRecord& one) {
    const auto right = tables_.get(roles::agent::reader_rights, one.fetch_by->right);
    if (!id.empty() || one.fetch_by->cost == FetchCost::use || !right || !has_failed(*right)) return false;
    const Failure why = Failure("{0}: {1}"_t, {to_string(one.hospital), Failure("no answer in time"_t)});
    fetched.missing[one.id] = {one.hospital, *one.place, one.title, why, std::string(MissingRecord::no_answer)};
    return true;
  });
  if (!wanted.empty()) {
    if (asks_ == Asks::nobody || bring_one_page(session_, wanted)) return tl::unexpected(FhirRefusal{needs_hospitals, {}, {}, {}, {}});
    fetched.missing.merge(fetch_copies(session_, wanted).missing);
    look_anew();
  }
  for (const ReadableRecord& record : view_.records) {
    const auto missing = fetched.missing.find(record.id);
    if (missing == fetched.missing.end()) continue;
    FhirRefusal said =
        missing_.insert_or_assign(record.id, refusal_of(session_.say(missing->second.why), missing->second.reason)).first->second;
    said.text = say(request_.language, "not received: \"{0}\". {1}"_t, {one_line(record.title), said.text});
    said.expression = "DocumentReference/" + record.id;
    issues_.push_back(issue_of(Severity::warning, said));
  }
  return {};
}

FhirResult<SecretBytes> FhirChart::bytes_of(const ReadableRecord& record) const {
  if (record.file.empty()) {
    if (const auto why = missing_.find(record.id); why != missing_.end()) return tl::unexpected(why->second);
    const Wording phrase =
        record.is_own ? "this doctor wrote it, and it is stored at {0}: without a copy here, reading it needs the patient's consent"_t
                      : "{0} has not released it: the patient's consent is used up, or the record is gone"_t;
    return tl::unexpected(FhirRefusal{404, "not-found", say(request_.language, phrase, {record.hospital.name.value}), {}, {}});
  }
  auto bytes = read_unchanged(record);
  if (bytes) return *std::move(bytes);
  if (bytes.error() == Reject::record_hash) {
    return tl::unexpected(
        FhirRefusal{409, "conflict", say(request_.language, "cannot read {0}, or it changed meanwhile"_t, {record.file.string()}), {}, {}});
  }
  return tl::unexpected(FhirRefusal{
      413, "too-long", say(request_.language, "it is too large to send, and is stored in the file {0}"_t, {record.file.string()}), {}, {}});
}

std::shared_ptr<const DoctorChart> FhirChart::chart_of(const std::string& patient) const {
  const auto whose = patient_with_id(view_, patient);
  return whose ? caduceus::chart_of(session_, *whose, {}, request_.language) : std::make_shared<const DoctorChart>();
}

std::vector<ServedResource> FhirChart::resources(const std::string& patient, Versions versions) {
  const auto kept = chart_of(patient);
  const DoctorChart& made = *kept;
  const clinical::Chart& chart = made.chart;
  ServedEntries served = served_entries(made, patient, request_.base);
  const clinical::ChartPresenter presenter(chart);
  set_cautions(presenter, served);
  std::map<std::string, std::string, std::less<>> newest;
  const auto served_as = [&](std::size_t entry) { return served.find({chart.entries[entry].source, chart.entries[entry].position}); };
  for (std::size_t i = 0; i < chart.entries.size(); ++i) {
    if (chart.fates[i] != clinical::Fate::superseded || !chart.entries[i].is_whole_resource) continue;
    const auto older = served_as(i), newer = served_as(chart.newest[i]);
    if (older == served.end() || newer == served.end() || !chart.entries[chart.newest[i]].is_whole_resource) continue;
    const bool is_version = older->second.type == newer->second.type;  // and not the cancellation of a result's report
    if (is_version) older->second.newest = newer->second.id;
    if (versions == Versions::all) continue;
    if (is_version && older != newer)
      newest.emplace(older->second.type + "/" + older->second.id, newer->second.type + "/" + newer->second.id);
    served.erase(older);
  }
  if (versions == Versions::newest) {
    add_sources_and_doubts(presenter, served, issues_);
    warn_of_error_reports(made, issues_);
    for (std::size_t i = 0; i < chart.entries.size(); ++i) {
      const auto found = is_outdated(chart, i) ? served_as(i) : served.end();
      if (found == served.end() || !chart.entries[i].is_whole_resource) continue;
      const std::string address = found->second.type + "/" + found->second.id;
      const std::string text =
          say(request_.language, "\"{0}\" is left out, since other entries end or contradict it. It can be read as {1}"_t,
              {one_line(chart.entries[i].name), address});
      issues_.push_back(issue_of(Severity::information, {200, "suppressed", text, {}, {}}));
      served.erase(found);
    }
  }
  std::vector<ServedResource> all;
  std::set<std::pair<std::string, std::string>> seen;
  for (auto& [place, resource] : served) {
    if (!newest.empty()) resource.members = with_newest(resource.members, newest);
    if (versions == Versions::all || seen.emplace(resource.type, resource.id).second) all.push_back(std::move(resource));
  }
  return all;
}

std::vector<ServedResource> FhirChart::patients() const {
  std::set<std::string> wanted;
  for (const ReadableRecord& one : view_.records) {
    if (one.file.extension() == ".json") wanted.insert(patient_id(one.patient));
  }
  std::vector<ServedResource> found;
  for (const std::string& patient : wanted) {
    std::string key = request_.base;
    std::vector<ReadableRecord> records;
    for (auto [next, end] = by_patient_.equal_range(patient); next != end; ++next) {
      const ReadableRecord& one = records.emplace_back(view_.records[next->second]);
      key.append(std::to_string(one.since.value())).append(cache_key(one));
    }
    const auto make = [&] {
      return person_in_chart(caduceus::chart_of(std::move(records), request_.language, view_.now), patient, request_.base);
    };
    auto person = session_.persons.get(patient, sha256(as_bytes(key)), make);
    if (person) found.push_back({"Patient", patient, patient, person->since, std::move(person->meta), std::move(person->members), {}});
  }
  return caduceus::patients(view_, found);
}

}  // namespace caduceus
