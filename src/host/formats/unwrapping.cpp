#include "host/formats/unwrapping.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/json_limits.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/entry.h"
#include "core/clinical/text/base64.h"
#include "core/clinical/text/charset.h"
#include "core/clinical/text/format.h"
#include "core/crypto/primitives/hash.h"
#include "host/fhir/file.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/json_text.h"
#include "host/fhir/labels.h"
#include "host/formats/payloads.h"

namespace caduceus::formats {
namespace {

// Splits the MIME package in which CDA's own standard sends a document inside an HL7 v2 message.
// Returns the parts of a multipart entity, each with its header, or else the decoded body as the only one. Nothing: the text
// has no MIME header, or another transfer encoding than none or base64.
std::optional<std::vector<std::string>> mime_parts(std::string_view entity) {
  constexpr std::size_t longest_mime_header = 4096, longest_boundary = 70, none = std::string_view::npos;
  const auto trimmed = [](std::string_view text) { return text.substr(std::min(text.size(), text.find_first_not_of(" \t\r\n\""))); };
  entity = trimmed(entity);
  std::string header = clinical::lower_case(std::string(entity.substr(0, longest_mime_header)));
  const std::size_t end = std::min({header.find("\r\n\r\n"), header.find("\n\n"), header.find("\r\r")});
  if (end == none || !(header.starts_with("mime-version:") || header.starts_with("content-"))) return std::nullopt;
  header.resize(end);
  const auto value_after = [&](std::string_view key) {
    const std::string_view rest =
        header.find(key) == none ? "" : trimmed(entity.substr(header.find(key) + key.size(), longest_boundary + 2));
    return std::string(rest.substr(0, rest.find_first_of("\";\r\n")));
  };
  const std::string_view body = entity.substr(end);
  std::vector<std::string> parts;
  if (const std::string boundary = "--" + value_after("boundary="); boundary.size() > 2) {
    for (std::size_t at = body.find(boundary); at != none;) {
      const std::size_t start = at + boundary.size();
      at = body.find(boundary, start);
      if (const std::string_view part = body.substr(start, at - start); part.size() > 16 && !part.starts_with("--"))
        parts.emplace_back(part);
    }
    return parts;
  }
  const std::string encoding = clinical::lower_case(value_after("content-transfer-encoding:"));
  if (clinical::is_among(encoding, {"", "7bit", "8bit", "binary"})) return std::vector{std::string(trimmed(body))};
  const auto bytes = encoding == "base64" ? from_base64(body) : std::nullopt;
  return bytes ? std::optional(std::vector{std::string(as_text(*bytes))}) : std::nullopt;
}

Failure wraps_another() { return Failure("a document inside it is about another patient: check whose it is"_t); }

// Most records need no parsing. A key or a type may be written with escapes.
bool may_have_attachments(std::string_view json) {
  const auto has = [&](std::string_view word) { return json.find(word) != std::string_view::npos; };
  return has("DocumentReference") || has("Binary") || has("presentedForm") || has("Media\"") || has("\\u00");
}

std::vector<const clinical::Value*> attachments_of(const clinical::Value& resource) {
  const std::string& type = resource["resourceType"].raw();
  if (type == "Binary") return {&resource};
  if (!clinical::is_among(type, {"DocumentReference", "DiagnosticReport", "Media"})) return {};
  std::vector<const clinical::Value*> all;
  for (const clinical::Value& one : resource[type == "DiagnosticReport" ? "presentedForm" : "content"].list())
    all.push_back(type == "DocumentReference" ? &one["attachment"] : &one);
  return all;
}

// The ids of a FHIR payload mean something only within it, and must not be taken for those of its new neighbours.
void make_addresses_unique(RecordBundle& payload, std::string_view text) {
  constexpr std::size_t uuid_url = 45;
  const clinical::Resources resources(text);
  const std::string seed = to_hex(sha256(as_bytes(text)));
  const auto address_of = [&](const clinical::Resource& one) {
    return one.full_url.starts_with("http") || one.full_url.size() >= uuid_url ? one.full_url
                                                                               : derived_address(seed + std::to_string(one.position));
  };
  for (const clinical::Resource& one : resources.all()) {
    if (one.value != one.container) continue;
    const auto renamed = [&](const std::string& reference, bool /*is_url*/) -> std::optional<std::string> {
      const auto found = reference.starts_with('#')
                             ? std::nullopt
                             : resources.index_of(clinical::Value::parse(Json{{"reference", reference}}.dump()), one);
      return found ? std::optional(address_of(resources.all()[*found])) : std::nullopt;
    };
    RecordEntry& entry = payload.entries.at(one.position);
    entry = RecordEntry::of(address_of(one), fhir::with_references(entry.resource(), renamed));
  }
}

bool needs_stated_charset(std::string_view attachment, Expansion& expansion) {
  const Decoding stated = std::exchange(expansion.decoding, {});
  const auto found = enclosed_in(R"({"resourceType":"Binary")" + fhir::members_without(attachment, {"resourceType"}) + "}", expansion);
  expansion.decoding = stated;
  return !found && lacks_charset(found.error());
}

class Unwrapper {
 public:
  Unwrapper(RecordBundle& record, Expansion& expansion, Arrival arrival)
      : entries_(record.entries), expansion_(expansion), arrival_(arrival) {}

  // Opens the attachments of the entries from this position on.
  Result<void> open_from(std::size_t first) {
    const std::span<const RecordEntry> own = std::span(entries_).subspan(first);
    if (std::ranges::none_of(own, may_have_attachments, &RecordEntry::text)) return {};
    for (RecordEntry& entry : std::span(entries_).subspan(first)) {
      const std::string before = std::exchange(entry.text, with_charsets(entry.text, expansion_));
      found_.has_new_charsets = found_.has_new_charsets || entry.text != before;
    }
    const clinical::Resources resources(RecordBundle{R"({"resourceType":"Bundle","entry":[)", "]}", {own.begin(), own.end()}}.text());
    if (first == 0) known_ = subjects_of(resources);
    std::map<std::size_t, std::string> labels;
    for (const Wrapped& one : wrapped_in(resources)) {
      const std::size_t position = first + one.position;
      if (!labels.contains(position)) labels[position] = fhir::wrapper_labels(entries_[position].resource());
      TRY_VOID(open({position, one.title, labels[position]}, one.data->raw(), one.media_type));
    }
    return {};
  }

  [[nodiscard]] Enclosed found() && { return std::move(found_); }

 private:
  struct Wrapped {
    std::size_t position;
    std::string title;
    const clinical::Value* data;
    std::string media_type;
  };
  struct Wrapper {
    std::size_t position;
    std::string title, labels;
  };

  // A Binary belongs to the resource that refers to it. What was entered in error is not opened: it may be a stranger's.
  std::vector<Wrapped> wrapped_in(const clinical::Resources& resources) {
    const auto standing = [](const clinical::Resource& one) {
      const clinical::Value& resource = *one.value;
      if (resource["resourceType"].raw() == "Binary") return 3;
      const bool is_void = clinical::is_among(resource["status"].raw(), {"entered-in-error", "cancelled"}) ||
                           resource["docStatus"].raw() == "entered-in-error";
      return is_void ? 2 : static_cast<int>(resource["status"].raw() == "superseded");
    };
    std::vector<clinical::Resource> holders = resources.all();
    std::ranges::stable_sort(holders, {}, standing);
    std::vector<Wrapped> all;
    std::set<const clinical::Value*> seen;
    for (const clinical::Resource& one : holders) {
      for (const clinical::Value* const attachment : attachments_of(*one.value)) {
        const std::string url = (*attachment)["url"].text();
        const clinical::Value& file = (*attachment)["data"].is_null() ? resources.find(url, one) : *attachment;
        const clinical::Value& data = file["data"];
        if (data.is_null() && !url.empty()) found_.links.push_back(url);
        if (data.is_null() || !seen.insert(&data).second || standing(one) == 2) continue;
        all.push_back({one.position, shown_text((*attachment)["title"].raw(), 160), &data,
                       clinical::attached_media_type((*attachment)["contentType"].text(), file["contentType"].text())});
      }
    }
    return all;
  }

  Result<void> open(const Wrapper& wrapper, const std::string& base64, const std::string& media_type) {
    const auto bytes = from_base64(base64);
    if (!bytes) {
      leave_unread(wrapper, wrapper.title, base64);
      return {};
    }
    const std::size_t before = entries_.size();
    const std::string outer = std::exchange(expansion_.decoding.charset, clinical::charset_parameter(media_type));
    Result<void> read = read_file(wrapper, as_text(*bytes), clinical::is_text_type(media_type));
    expansion_.decoding.charset = outer;
    if (!read && arrival_ == Arrival::now && expansion_.refuses(read.error())) return read;
    if (read) return {};
    entries_.resize(before);
    // The text is not translated later.
    leave_unread(wrapper,
                 is_about_another(read.error()) ? "This attachment names another patient. 此附件写的是另一位患者。" : wrapper.title,
                 base64);
    return {};
  }

  Result<void> read_file(const Wrapper& wrapper, std::string_view bytes, bool is_text = false) {
    const auto parts = mime_parts(bytes);
    if (!parts && format_of(bytes, {}) == Format::other) return is_text ? check_text(bytes) : Result<void>();
    if (!opened_.insert(sha256(as_bytes(bytes))).second) return {};
    TRY_VOID(expansion_.count(bytes.size(), 1));
    return expansion_.descend([&]() -> Result<void> {
      if (!parts) return take_payload(wrapper, bytes);
      for (const std::string& part : *parts) TRY_VOID(read_file(wrapper, part));
      return {};
    });
  }

  // Senders also call a PDF or a picture text, which the apps cannot misread.
  [[nodiscard]] Result<void> check_text(std::string_view bytes) const {
    const std::string seen = fhir::media_type_of(as_bytes(bytes.substr(0, 4096)), {});
    if (expansion_.decoding.is_stored || (!seen.starts_with("text/") && !seen.ends_with("xml"))) return {};
    const auto text = decoded_text(bytes, clinical::markup_charset(bytes), expansion_.decoding);
    return text ? Result<void>() : failure("in an attachment: {0}"_t, {text.error()});
  }

  Result<void> take_payload(const Wrapper& wrapper, std::string_view bytes) {
    TRY(const Reading reading, read_payload({as_bytes(bytes)}, {}, expansion_));
    const fhir::ImportedBundle& imported = reading.imported;
    for (const Heading& heading : reading.headings) {
      TRY_VOID(check(heading.patient));
      std::ranges::copy(heading.threads, std::back_inserter(found_.threads));
    }
    bool is_whole = imported.refused.empty();
    // An import leaves out a second patient, but the attachment would still have that one.
    for (const fhir::RefusedResource& one : imported.refused) {
      if (one.outcome.issues.front().code == "business-rule") return tl::unexpected(wraps_another());
    }
    for (const fhir::Emr& record : imported.records) {
      is_whole = is_whole && record.advice.empty();
      if (record.media_type == "application/fhir+json") TRY_VOID(take_record(wrapper, as_text(std::get<Bytes>(record.content))));
    }
    found_.unread += reading.unread;
    if (!is_whole) leave_unread(wrapper, wrapper.title, bytes);
    return {};
  }

  Result<void> take_record(const Wrapper& wrapper, std::string_view text) {
    RecordBundle payload = RecordBundle::of(text);
    const bool is_derived = !payload.original.empty();
    if (!is_derived) {
      for (const clinical::Person& person : subjects_of(clinical::Resources(text))) TRY_VOID(check(person));
      make_addresses_unique(payload, text);
    }
    const std::string labels = fhir::with_labels_of(text, wrapper.labels);
    found_.labels = found_.labels | clinical::security_labels(text);
    const std::size_t first = entries_.size();
    for (const RecordEntry& entry : payload.entries) {
      const std::size_t holder = is_derived && entries_.size() > first ? first : wrapper.position;
      entries_.push_back({RecordEntry::of(entry.url(), fhir::with_labels_of(labels, entry.resource())).text, holder});
      TRY_VOID(expansion_.count(entries_.back().text.size()));
    }
    return open_from(first);
  }

  Result<void> check(clinical::Person person) {
    constexpr std::size_t most_spellings = 64;
    person.id.clear();  // it is of another server than the record's
    if (person == clinical::Person() || std::ranges::count(found_.people, person) > 0) return {};
    if (found_.people.size() == most_spellings) return tl::unexpected(several_patients());
    if (std::ranges::any_of(known_, [&](const clinical::Person& one) { return are_different_people(one, person); }))
      return tl::unexpected(wraps_another());
    known_.push_back(person);
    found_.people.push_back(std::move(person));
    return {};
  }

  void leave_unread(const Wrapper& wrapper, const std::string& words, std::string_view content) {
    const auto notice = derived_record({{wrapper.title}, {}, {}, {{Unread::Topic::other, words}}}, sha256(as_bytes(content)), {});
    const RecordEntry document = RecordBundle::of(as_text(std::get<Bytes>(notice->content))).entries.front();
    entries_.push_back({RecordEntry::of(document.url(), "{" + fhir::members_without(document.resource(), {"subject"}).substr(1) + "}").text,
                        wrapper.position});
    ++found_.unread;
  }

  std::vector<RecordEntry>& entries_;
  Expansion& expansion_;
  Arrival arrival_;
  std::vector<clinical::Person> known_;
  std::set<Bytes32> opened_;
  Enclosed found_;
};

}  // namespace

bool is_about_another(const Failure& why) { return why.pattern == wraps_another().pattern || why.pattern == several_patients().pattern; }

std::string with_charsets(std::string_view json, Expansion& expansion) {
  if (expansion.decoding.charset.empty() || json.find(R"("data")") == std::string_view::npos) return std::string(json);
  if (fhir::member_json(json, "data").starts_with('"')) {
    if (!needs_stated_charset(json, expansion)) return std::string(json);
    const std::string type = clinical::first_of({fhir::text_member(json, "contentType"), "application/octet-stream"});
    const std::string named = clinical::with_charset(type, clinical::standard_charset(expansion.decoding.charset));
    return "{" + fhir::members_without(json, {"contentType"}).substr(1) + R"(,"contentType":)" + Json(named).dump() + "}";
  }
  auto values = fhir::elements_of(json, std::string_view::npos).value_or(std::vector<std::string_view>());
  for (const fhir::Member& one : fhir::members_of(json, std::string_view::npos).value_or(std::vector<fhir::Member>()))
    values.push_back(one.value);
  std::string all;
  std::size_t copied = 0;
  for (const std::string_view value : values) {
    const auto at = static_cast<std::size_t>(value.data() - json.data());
    all.append(json.substr(copied, at - copied)).append(with_charsets(value, expansion));
    copied = at + value.size();
  }
  return all.append(json.substr(copied));
}

Result<Enclosed> unwrap(RecordBundle& record, Expansion& expansion, Arrival arrival) {
  std::erase_if(record.entries, [](const RecordEntry& one) { return one.within.has_value(); });
  Unwrapper unwrapper(record, expansion, arrival);
  TRY_VOID(unwrapper.open_from(0));
  return std::move(unwrapper).found();
}

Result<Enclosed> unwrap(fhir::Emr& record, Expansion& expansion) {
  auto* const bytes = std::get_if<Bytes>(&record.content);
  if (bytes == nullptr || record.media_type != "application/fhir+json" || !may_have_attachments(as_text(*bytes))) return Enclosed{};
  RecordBundle bundle = RecordBundle::of(as_text(*bytes));
  const std::size_t before = bundle.entries.size();
  TRY(Enclosed found, unwrap(bundle, expansion, Arrival::now));
  if (!found.has_new_charsets && bundle.entries.size() == before && (before == 0 || !bundle.entries.back().within)) return found;
  const std::string text = bundle.text();
  if (bundle.entries.size() >= fhir::most_entries || text.size() > fhir::most_records_size || !check_json_limits(text, most_record_values))
    return failure("it has more entries or text than one record can hold: export it in several parts"_t);
  record.keywords = clinical::keywords_of(
      entries_of(clinical::Resources(text), clinical::Formatter(Language::english), clinical::seconds_of(record.date).value_or(0)));
  bytes->assign(text.begin(), text.end());
  return found;
}

Result<Enclosed> unwrap(fhir::Emr& record) {
  Expansion expansion;
  return unwrap(record, expansion);
}

Result<Enclosed> enclosed_in(std::string_view json) {
  Expansion expansion;
  return enclosed_in(json, expansion);
}

Result<Enclosed> enclosed_in(std::string_view json, Expansion& expansion) {
  fhir::Emr record;
  record.media_type = "application/fhir+json";
  record.content = Bytes(json.begin(), json.end());
  return unwrap(record, expansion);
}

}  // namespace caduceus::formats
