#include "client/import/document_import.h"

#include "client/import/input_file.h"
#include "client/intake/sent_documents.h"
#include "core/crypto/primitives/hash.h"
#include "host/formats/unwrapping.h"

namespace caduceus::importing {
namespace {

constexpr std::string_view document_owners = "document owners";

bool is_replacement(const formats::Heading& heading) { return heading.replaces != clinical::Identifier(); }

bool is_training(const formats::Heading& message) { return message.title.starts_with("[TEST]"); }

Result<formats::Reading> read_files(const formats::FileGroup& files, const formats::ReadOptions& options) {
  TRY(InputFile first, InputFile::open(files.front().path()));
  if (!first.is_gzipped()) return formats::read_any(files, options);
  TRY(const std::string text, first.rest(fhir::most_bundle_size));
  if (text.size() > fhir::most_bundle_size) return failure("unpack this file first"_t);
  TRY(formats::Reading reading,
      formats::read_any(formats::NamedBytes{as_bytes(text), files.front().path().stem().string()}, {.charset = options.charset}));
  if (reading.format == formats::Format::dicom) return failure("unpack this file first"_t);
  return reading;
}

}  // namespace

Result<bool> DocumentImport::add(const std::string& name) {
  const auto reading = read_files({run_.root / name}, {.charset = run_.charset});
  if (!reading) {
    run_.tally.skip(formats::is_about_another(reading.error()) ? Skip::conflict : Skip::unreadable, name, reading.error());
    return true;
  }
  if (reading->format == formats::Format::fhir) return false;
  if (reading->headings.empty()) {
    run_.tally.skip(Skip::no_patient, name,
                    Failure("a file of type {0} names no patient: send it to the hospital's FHIR interface as a Binary"_t,
                            {reading->imported.records.front().media_type}));
    return true;
  }
  std::vector<clinical::Person> people;
  people.reserve(reading->headings.size());
  for (const formats::Heading& heading : reading->headings) people.push_back(heading.patient);
  TRY(const auto matches, run_.target.match(people));
  // A file of messages about several members goes with the last of them.
  std::string member;
  for (const roles::NumberMatch& match : matches) {
    if (!match.member) continue;
    member = to_string(match.member->patient);
    TRY_VOID(run_.count_patient(member));
  }
  if (member.empty()) {
    for (std::size_t i = 0; i < people.size(); ++i) run_.tally.skip(matches[i].verdict, people[i], name);
    return true;
  }
  if (reading->format != formats::Format::cda && std::ranges::any_of(reading->headings, is_training)) {
    run_.tally.skip(Skip::refused, name, Failure("it has training messages: MSH-11 must be P"_t));
    return true;
  }
  for (const roles::NumberMatch& match : matches) {
    if (match.member) run_.care.add(to_string(match.member->patient), member);
  }
  TRY(const bool is_first, run_.index.mark("owner " + member));
  if (is_first) TRY_VOID(run_.lists.add(document_owners, 0, {member}));
  const formats::Heading& heading = reading->headings.front();
  const auto time = static_cast<std::uint64_t>(std::max(clinical::seconds_of(heading.date).value_or(0), clinical::Seconds{0}));
  ++run_.queued;
  TRY_VOID(run_.lists.add(member, (2 * time) + (is_replacement(heading) ? 1 : 0), {name}));
  return true;
}

Result<void> DocumentImport::send() {
  TRY(const auto owners, run_.lists.find(document_owners));
  for (const Spool::Item& owner : owners) {
    TRY(const Spool::Fields fields, run_.lists.read(owner));
    TRY_VOID(send_member(fields.front()));
  }
  TRY_VOID(batch_.send());
  return run_.queue.finish();
}

Result<void> DocumentImport::send_member(const std::string& member) {
  TRY(const auto items, run_.lists.find(member));
  std::vector<DataFile> paths;
  paths.reserve(items.size());
  for (const Spool::Item& item : items) {
    TRY(const Spool::Fields fields, run_.lists.read(item));
    paths.emplace_back(run_.root / fields.front());
  }
  for (const formats::FileGroup& files : formats::group_studies(paths)) {
    run_.dequeued += files.size();
    TRY_VOID(send_files(member, files));
  }
  return {};
}

Result<void> DocumentImport::send_files(const std::string& member, const formats::FileGroup& files) {
  Bytes32 digest = sha256(as_bytes(member));
  std::uint64_t bytes = 0;
  for (const DataFile& one : files) {
    const std::filesystem::path& file = one.path();
    std::error_code error;  // reading reports it
    const auto changed = std::filesystem::last_write_time(file, error).time_since_epoch().count();
    const std::uint64_t size = std::filesystem::file_size(file, error);
    digest = hash({digest, as_bytes(file.native()), as_bytes(std::to_string(size)), as_bytes(std::to_string(changed))});
    bytes += error ? 0 : size;
  }
  TRY(const bool is_done, run_.journal.has(digest));
  if (is_done) {
    ++run_.tally.totals.repeated;
    return {};
  }
  const bool is_study = files.size() > 1;
  TRY_VOID(check_room(run_.scratch, bytes));
  TRY(const FileDescriptor archive, is_study ? open_unnamed_file(run_.scratch) : FileDescriptor(-1));
  const std::string name = files.front().path().lexically_relative(run_.root).string();
  const DataFile packed = is_study ? DataFile::temporary("/proc/self/fd/" + std::to_string(archive.get())) : DataFile();
  auto reading = read_files(files, {.archive = packed, .charset = run_.charset});
  if (!reading) {
    run_.tally.skip(Skip::unreadable, name, reading.error());
    return {};
  }
  const bool is_warned = reading->unread > 0 && reading->imported.refused.empty();
  if (reading->unread > 0) {
    run_.tally.warn(name, Failure("parts that the chart marks as unread: {0}"_t, {std::to_string(reading->unread)}));
  }
  // Within one call, a replaced document would never become a record of the patient's history.
  if (std::ranges::any_of(reading->headings, is_replacement)) TRY_VOID(batch_.send());
  TRY_VOID(batch_.begin_part(member));
  for (IntakeDocument& document : documents_of(*std::move(reading))) {
    if (is_warned) document.is_partly_unread = false;
    const auto* const content = std::get_if<Bytes>(&document.record.content);
    const std::size_t size = content != nullptr ? content->size() : bytes;
    batch_.add(std::move(document), name, size);
  }
  batch_.end_part(digest);
  if (is_study || batch_.is_full()) TRY_VOID(batch_.send());
  // A study's archive vanishes when this function returns.
  return is_study ? run_.queue.finish() : Result<void>();
}

}  // namespace caduceus::importing
