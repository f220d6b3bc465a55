#include "host/fhir/ips_documents.h"

#include <algorithm>

#include "core/base/shown_text.h"
#include "core/clinical/merge/patient_statements.h"
#include "core/clinical/merge/stops.h"
#include "core/clinical/text/base64.h"
#include "core/clinical/text/charset.h"
#include "core/clinical/text/rtf.h"

namespace caduceus::fhir {
namespace {

std::string provider_of(const clinical::Formatter& format, const clinical::Source& source, const std::string& author) {
  if (source.origin == clinical::RecordOrigin::patient) return format.say("provided by the patient"_t);
  return format.list({author, clinical::first_of({source.hospital_name, source.name})});
}

std::string text_of_sections(const clinical::Entry& letter) {
  std::string text;
  for (const clinical::Entry& part : letter.parts)
    text += part.name + "\n" + clinical::joined(part.notes, "\n") + "\n\n" + text_of_sections(part);
  return text;
}

// Returns a document with the description of the chart's entry, and without content.
IpsDocument document_for(const IpsInput& input, const clinical::ChartPresenter& presenter, const clinical::Entry& entry) {
  const clinical::Formatter& format = presenter.format();
  clinical::ShownEntry shown = shown_entry(format, entry);
  shown.labels.push_back(provider_of(format, input.chart.sources[entry.source], input.record(entry.source).doctor));
  const std::string description = clinical::joined(
      {presenter.when_of(entry), shown.name, "(" + format.clauses(shown.labels) + ")", clinical::joined(shown.warnings, " ")}, " ");
  return {.source = entry.source, .description = description, .title = shown.name, .is_current = entry.status != clinical::Status::past};
}

// A chart keeps no attachments, so the record is read again. Its entries are in the chart in the same order, from `first` on.
void add_documents_inside(const IpsInput& input, const clinical::ChartPresenter& presenter, std::size_t first,
                          std::vector<IpsDocument>& all) {
  const clinical::Chart& chart = input.chart;
  const clinical::Resources record(input.bundle(chart.entries[first].source));
  const std::vector<clinical::Entry> entries = entries_of(record, presenter.format(), chart.now);
  const auto add = [&](std::size_t i, const std::string& title, const std::string& media_type, std::string_view bytes) {
    const clinical::Entry& entry = chart.entries.at(first + i);
    if (bytes.empty() || chart.fates[first + i] > clinical::Fate::merged || is_of_wrong_patient(chart, entry)) return;
    IpsDocument& made = all.emplace_back(document_for(input, presenter, entry));
    made.title = title;
    made.media_type = media_type;
    made.bytes = bytes;
  };
  // A Binary has no status of its own, so the resource that refers to it decides.
  std::multimap<bool, std::size_t> binaries_last;
  for (std::size_t i = 0; i < entries.size(); ++i) binaries_last.emplace(entries[i].type == "Binary", i);
  std::set<const clinical::Value*> seen{nullptr};
  for (const auto& [is_binary, i] : binaries_last) {
    if (entries[i].type == "Composition") add(i, entries[i].name, "text/plain", text_of_sections(entries[i]));
    for (const clinical::Attachment& file : entries[i].attachments) {
      const bool is_original = entries[i].is_derived && file.title.starts_with("original.");
      if (seen.insert(file.data).second && !is_original)
        add(i, file.title, file.media_type, as_text(from_base64(file.data->raw()).value_or(Bytes())));
    }
  }
}

// Other programs may open an attachment unchecked, so a sender's media type stays only if it is known to be passive.
void make_passive(const IpsInput& input, IpsDocument& one) {
  const std::string type = clinical::lower_case(one_line(one.media_type.substr(0, one.media_type.find(';'))));
  const bool is_page = clinical::is_among(type, {"text/html", "application/xhtml+xml"});
  const bool is_rtf = clinical::is_rtf(one.bytes);
  if (is_rtf || is_page || (type.starts_with("text/") && !type.ends_with("xml"))) {
    const std::string charset = is_rtf ? "" : clinical::charset_parameter(clinical::shown_media_type(one.media_type, one.bytes));
    const bool is_utf8 = clinical::is_among(charset, {"", clinical::utf8_charset});
    if (is_rtf) one.bytes = clinical::rtf_text(one.bytes);
    if (is_page && is_utf8) one.bytes = clinical::markup_text(one.bytes);
    one.title = input.file_name(one.title, "text/plain");
    one.media_type = clinical::with_charset("text/plain", is_utf8 ? clinical::utf8_charset : std::string_view(charset));
    return;
  }
  one.title = input.file_name(one.title, type);
  const bool is_passive = clinical::is_among(type, {"application/pdf", "image/png", "image/jpeg", "image/gif", "image/webp"});
  one.media_type = is_passive ? type : "application/octet-stream";
}

}  // namespace

std::vector<IpsDocument> ips_documents(const IpsInput& input, const clinical::ChartPresenter& presenter) {
  const clinical::Chart& chart = input.chart;
  std::vector<IpsDocument> all;
  std::map<std::size_t, std::size_t> first_entries;
  std::set<std::size_t> with_documents;
  for (std::size_t i = 0; i < chart.entries.size() && input.most_bytes > 0; ++i) {
    const clinical::Entry& entry = chart.entries[i];
    first_entries.emplace(entry.source, i);
    if (entry.has_unread_text || entry.type == "Composition") with_documents.insert(entry.source);
  }
  for (std::size_t i = 0; i < chart.sources.size(); ++i) {
    const clinical::Source& source = chart.sources[i];
    if (with_documents.contains(i)) add_documents_inside(input, presenter, first_entries[i], all);
    if (!source.is_left_out()) continue;
    const std::string provider = "(" + provider_of(presenter.format(), source, "") + ")";
    const std::string reports = clinical::joined(error_report_texts(presenter.format(), source), " ");
    all.push_back({i, clinical::joined({source.date, source.title, provider, reports}, " "), source.title});
  }
  return all;
}

void load_ips_documents(const IpsInput& input, std::size_t room, std::vector<IpsDocument>& documents) {
  constexpr std::uint64_t longest_wrapping = 4096;  // a DocumentReference without its description and data, and a Provenance
  const auto cost_of = [](const IpsDocument& one, std::uint64_t size) {
    return (size / 3 * 4) + (3 * one.description.size()) + longest_wrapping;
  };
  std::multimap<std::uint64_t, IpsDocument*> by_size;
  for (IpsDocument& one : documents) {
    const bool is_file = input.chart.sources[one.source].content == clinical::Content::document;
    if (is_file || !one.bytes.empty()) by_size.emplace(is_file ? input.record(one.source).size : one.bytes.size(), &one);
  }
  for (const auto& [size, one] : by_size) {
    if (cost_of(*one, size) > room) continue;
    if (one->bytes.empty()) {
      one->media_type = input.record(one->source).media_type;
      one->bytes = input.file(one->source);
    }
    make_passive(input, *one);
    const std::uint64_t cost = cost_of(*one, one->bytes.size());
    one->is_carried = !one->bytes.empty() && cost <= room;
    if (one->is_carried) room -= static_cast<std::size_t>(cost);
  }
}

}  // namespace caduceus::fhir
