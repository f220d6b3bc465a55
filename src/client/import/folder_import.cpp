#include "client/import/folder_import.h"

#include "client/import/document_import.h"
#include "client/import/input_file.h"
#include "client/import/resource_import.h"
#include "core/clinical/text/text_conversion.h"
#include "host/formats/common/text_decoding.h"

namespace caduceus::importing {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view file_list = "files", blanks = " \t\r\n";

// Files are read in this order.
enum class FileKind : std::uint8_t { patient_lines, lines, json, document, ignored };

// Returns the text without a byte order mark and surrounding white space.
std::string bare_json(std::string text) {
  text.erase(0, text.find_first_not_of(blanks, text.starts_with("\xef\xbb\xbf") ? 3 : 0));
  text.erase(text.find_last_not_of(blanks) + 1);
  return text;
}

// Goes by content, since some servers give their files no extension.
FileKind kind_of(const std::string& name, std::string_view beginning) {
  const std::string text = bare_json(clinical::narrowed_text(beginning));
  const auto has = [&](std::string_view word) { return text.find(word) != std::string::npos; };
  const bool is_named_lines = name.find(".ndjson") != std::string::npos || name.find(".jsonl") != std::string::npos;
  const bool is_json = text.starts_with('{') || text.starts_with('[');
  const bool is_fhir = is_json && has(R"("resourceType")");
  const bool is_manifest_or_log = is_json && ((!is_fhir && has(R"("transactionTime")")) || has(R"({"exportId")") || name == "log.ndjson");
  if (is_manifest_or_log || name == "DICOMDIR" || name == "Thumbs.db") return FileKind::ignored;
  if (!is_fhir && !is_named_lines) return FileKind::document;
  const std::string first = bare_json(text.substr(0, text.find('\n')));
  const std::string type = Outline(first).type();
  if (beginning.substr(0, 4).find('\0') != std::string_view::npos || first == "{" || first.starts_with('[')) return FileKind::json;
  if (type == "Patient") return FileKind::patient_lines;
  return is_named_lines || !type.empty() || !has("\n") ? FileKind::lines : FileKind::json;
}

class FolderImport {
 public:
  explicit FolderImport(Run& run) : run_(run), resources_(run), documents_(run) {}

  // Lists a file, or a directory in the order of names. Hidden files are left out, and links are followed once.
  Result<void> list(const fs::path& name) {
    const fs::path path = run_.root / name;
    std::error_code error;
    if (!fs::is_directory(path, error)) return list_file(name);
    TRY(const bool is_new, run_.index.mark("directory " + fs::canonical(path, error).string()));
    if (!is_new) return {};
    std::vector<std::string> names;
    for (fs::directory_iterator one(path, error); !error && one != fs::directory_iterator(); one.increment(error)) {
      if (std::string child = one->path().filename().string(); !child.starts_with('.')) names.push_back(std::move(child));
    }
    if (error) TRY_VOID(skip(path.string(), Failure(error.message())));
    std::ranges::sort(names);
    for (const std::string& child : names) TRY_VOID(list(name / child));
    return {};
  }

  Result<void> import() {
    TRY(const auto files, run_.lists.find(file_list));
    for (const Spool::Item& file : files) {
      TRY(const Spool::Fields fields, run_.lists.read(file));
      ++files_begun_;
      tell();
      TRY_VOID(read(fields.front(), static_cast<FileKind>(file.rank)));
    }
    TRY_VOID(resources_.send());
    return documents_.send();
  }

 private:
  void tell() const {
    using std::to_string;
    run_.tally.tell("Reading file {0} of {1}; items read: {2}"_t,
                    {to_string(files_begun_), to_string(run_.tally.totals.files), to_string(items_read_)});
  }
  Result<void> skip(const std::string& where, const Failure& why) { return resources_.skip_unread(where, why); }

  Result<void> list_file(const fs::path& name) {
    run_.tally.tell("Files found: {0}"_t, {std::to_string(++run_.tally.totals.files)});
    if (std::error_code error; !fs::is_regular_file(run_.root / name, error))
      return skip(name, Failure("{0} is not a file"_t, {name.string()}));
    auto file = InputFile::open(run_.root / name);
    const auto beginning = file ? file->peek() : tl::unexpected(file.error());
    if (!beginning) return skip(name, beginning.error());
    return run_.lists.add(file_list, static_cast<std::uint64_t>(kind_of(name.filename(), *beginning)), {name.native()});
  }

  Result<void> read(const std::string& name, FileKind kind) {
    if (kind == FileKind::ignored) return {};
    if (kind > FileKind::lines) ++items_read_;
    if (kind == FileKind::document) {
      TRY(const bool is_document, documents_.add(name));
      if (is_document) return {};
    }
    auto file = InputFile::open(run_.root / name);
    if (!file) return skip(name, file.error());
    if (kind > FileKind::lines) return add_json(file->rest(fhir::most_bundle_size), name);
    const std::string prefix = name + ":";
    for (std::uint64_t number = 1;; ++number) {
      auto line = file->line(fhir::most_bundle_size);
      const bool is_last = !line || line->empty();
      TRY_VOID(add_json(std::move(line), prefix + std::to_string(number)));
      if (is_last) return {};
      if (++items_read_ % 256 == 0) tell();
    }
  }

  Result<void> add_json(Result<std::string> text, const std::string& where) {
    if (!text) return skip(where, text.error());
    if (text->size() > fhir::most_bundle_size) return skip(where, Failure("more than 64 MiB in one piece: export it as NDJSON in UTF-8"_t));
    text = formats::without_utf16(*text);
    if (!text) return skip(where, text.error());
    std::string bare = bare_json(*std::move(text));
    return bare.empty() ? Result<void>() : resources_.add(std::move(bare), where);
  }

  Run& run_;
  ResourceImport resources_;
  DocumentImport documents_;
  std::uint64_t files_begun_ = 0;
  std::uint64_t items_read_ = 0;
};

Result<void> settle_resent_care(Run& run) {
  // Such an item may be anybody's.
  if (run.tally.has_skipped(Skip::unreadable) || run.tally.has_skipped(Skip::conflict)) run.care.add_refusal("");
  const ResentCare::Verdict verdict = run.care.verdict();
  TRY_VOID(run.target.settle(verdict.settled));
  if (!verdict.settled.empty()) run.tally.totals.care_settled = verdict.settled.size();
  if (verdict.unsettled > 0) run.tally.totals.care_unsettled = verdict.unsettled;
  return {};
}

}  // namespace

Result<void> import_folder(const ImportPaths& paths, Target& target, Tally& tally, std::size_t threads, const std::string& charset) {
  std::error_code error;
  const fs::path input = fs::canonical(paths.input, error);
  if (error) return failure("cannot open {0}: {1}"_t, {paths.input.string(), Failure(error.message())});
  const bool is_directory = fs::is_directory(input, error);
  if (is_directory && fs::is_empty(input, error)) return failure("there are no files in {0}"_t, {paths.input.string()});
  TRY(Spool lists, Spool::create(paths.scratch));
  TRY(Spool index, Spool::create(paths.scratch));
  TRY(Journal journal, Journal::open(paths.journal, paths.scratch));
  TRY(const std::vector<Identity> awaited, target.awaited_patients());
  const fs::path root = is_directory ? input : input.parent_path();
  Run run{root,    paths.scratch,      target, tally, std::move(journal), std::move(lists), std::move(index), BatchQueue(threads),
          charset, ResentCare(awaited)};
  FolderImport folder(run);
  TRY_VOID(folder.list(is_directory ? fs::path() : input.filename()));
  TRY_VOID(folder.import());
  TRY_VOID(settle_resent_care(run));
  fs::remove(paths.journal, error);
  return {};
}

}  // namespace caduceus::importing
