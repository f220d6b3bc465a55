// caduceus patient document add, withdraw (docs/protocol.md §5, "Documents from the patient").
#include "client/patient/patient_operations.h"
#include "client/patient/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/clinical/dates.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct AddDocumentInput {
  std::filesystem::path file;
  std::string hospital, title, date;

  void declare(const Command& command) {
    command.add_option("--file,file", file, "A JPEG, PNG or PDF file of up to 25 MiB").required().is_secret();
    command.add_option("--hospital", hospital, "Which of your hospitals is to store it").required();
    command.add_option("--title", title, "What it is, in a few words").required();
    command.add_option("--date", date, "The day that it is about, such as 2024-03-15; today by default").may_be_date();
  }
};

struct AddedDocument {
  std::string hospital, htxm;
  std::optional<std::string> place;  // null until the hospital's message has arrived
  bool is_new = false;
  CADUCEUS_KEYS(AddedDocument, hospital, htxm, place, is_new);
};

// A record's title begins with the day that it is about.
Result<std::string> document_title(const Wallet& wallet, const AddDocumentInput& input) {
  constexpr std::size_t longest = 240;  // bytes: 80 Chinese characters
  const std::string title = one_line(input.title);
  if (title.empty() || title.size() > longest) return wallet.fail(Phrase::document_title_size);
  const auto now = static_cast<clinical::Seconds>(wall_clock().value() / 1000);
  const std::string day = input.date.empty() ? clinical::day_at(now) : input.date;
  const auto begins = clinical::seconds_of(day);
  if (!begins || clinical::day_at(*begins) != day || day < "1900" || *begins > now + clinical::one_day) {
    return wallet.fail(Phrase::document_bad_date);
  }
  return day + " " + title;
}

Result<SecretBytes> read_own_document(const Wallet& wallet, const std::filesystem::path& file) {
  std::error_code unknown;
  if (const auto size = std::filesystem::file_size(file, unknown); !unknown && size > roles::largest_document) {
    return wallet.refused(Phrase::document_not_added, Reject::document_size);
  }
  TRY(SecretBytes bytes, read_whole(file, roles::largest_document));
  if (const auto type = roles::document_type_of(bytes.expose()); !type) return wallet.refused(Phrase::document_not_added, type.error());
  return bytes;
}

// Asks a hospital, and words a failure for the patient.
template <class Answer>
Result<Answer> ask_about_document(Wallet& wallet, const Identity& hospital, roles::RecordRequest request) {
  const std::string name = wallet.display_name(hospital);
  const auto is_known = wallet.hospitals().has_protocol_3(hospital);
  if (!is_known) return wallet.fail(Phrase::document_unreachable, {name});
  if (!*is_known) return wallet.refused(name, Reject::submission_unsupported);
  const auto response = wallet.hospitals().exchange(hospital, std::move(request));
  if (!response) return wallet.fail(Phrase::document_unreachable, {name});
  if (const auto* const answer = std::get_if<Answer>(&*response)) return *answer;
  const auto* const refusal = std::get_if<Refusal>(&*response);
  if (refusal == nullptr) return RecordsClient::unexpected(hospital, *response);
  return wallet.fail(Phrase::refused_in_words, {name, in_words(wallet.language(), *refusal)});
}

// Sends the bytes from `part.offset` on.
Result<void> upload_document(Wallet& wallet, const Identity& hospital, roles::Upload part, ByteView bytes) {
  constexpr std::size_t part_bytes = 256U << 10U;  // fits into a request through the public gateway
  while (part.offset < bytes.size()) {
    wallet.tell(wallet.say(Phrase::document_progress, {std::to_string(100 * part.offset / bytes.size())}));
    const ByteView rest = bytes.subspan(static_cast<std::size_t>(part.offset));
    const ByteView piece = rest.first(std::min(rest.size(), part_bytes));
    part.bytes.value.assign(piece.begin(), piece.end());
    TRY_VOID(ask_about_document<roles::Uploaded>(wallet, hospital, part));
    part.offset += piece.size();
  }
  return {};
}

// Fetches the hospital's messages about a record ahead of the mailbox, which brings them if this fails.
void fetch_document_news(Wallet& wallet, const Identity& hospital, const TransactionHash& htxm) {
  const auto mail = wallet.hospitals().ask<roles::MailList>(hospital, roles::AskLetters{{{htxm}}});
  if (!mail) return;
  Synced ignored;
  static_cast<void>(take_letters(wallet, mail->envelopes.items, ignored));
}

Result<Reported<AddedDocument>> add_own_document(Wallet& wallet, const AddDocumentInput& input) {
  TRY(const std::string title, document_title(wallet, input));
  TRY(const Identity hospital, wallet.hospital(input.hospital));
  TRY(const SecretBytes file, read_own_document(wallet, input.file));
  const ByteView bytes = file.expose();
  // The same file gets the same salt and hEMR on every device, which is how the hospital recognises a retry.
  const SecretKey salt =
      derive_key(KeyHash::hsk, "document", {encode_secret(wallet.self().keys.signing).expose(), encode(hospital), sha256(bytes)});
  const roles::AddDocument document{record_hash(salt.expose(), bytes), bytes.size(), {title}};

  TRY(auto progress, ask_about_document<roles::DocumentProgress>(wallet, hospital, document));
  const bool is_new = !progress.record;
  if (is_new) {
    TRY_VOID(upload_document(wallet, hospital, {document.upload(), salt.expose(), document.size, progress.bytes, {}}, bytes));
    TRY(progress, ask_about_document<roles::DocumentProgress>(wallet, hospital, document));
  }
  if (!progress.record) return wallet.fail(Phrase::document_unreachable, {wallet.display_name(hospital)});
  fetch_document_news(wallet, hospital, *progress.record);

  Reported report(AddedDocument{short_name(hospital), to_hex(*progress.record), {}, is_new});
  report.say(wallet.say(is_new ? Phrase::document_added : Phrase::document_known, {wallet.display_name(hospital)}));
  if (const auto name = wallet.step().get(pat::records_by_hash, *progress.record)) {
    report.output.place = to_string(name->place);
    report.say(to_string(*name));
  }
  return report;
}

struct WithdrawDocumentInput {
  std::string record;

  void declare(const Command& command) { command.add_option("--record,record", record, "The record's number, such as h1:1.2").required(); }
};

Result<Reported<NoOutput>> withdraw_own_document(Wallet& wallet, const WithdrawDocumentInput& input) {
  TRY(const pat::HeldRecord record, find_record(wallet, input.record));
  const Identity hospital = record.name().hospital;
  TRY_VOID(ask_about_document<roles::ErasureReceipt>(wallet, hospital, roles::WithdrawDocument{record.htxm()}));
  fetch_document_news(wallet, hospital, record.htxm());
  Reported<NoOutput> report;
  report.say(wallet.say(Phrase::document_withdrawn, {wallet.display_name(hospital)}));
  return report;
}

}  // namespace

void add_own_documents(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::writes, "document add", "Add a photo or PDF to your records, marked as provided by you",
                            "patient document add letter.pdf --dir pat-a --hospital h1 --title 'Discharge letter'", add_own_document));
  table.push_back(operation(Effect::writes, "document withdraw", "Have the hospital erase a document that you added",
                            "patient document withdraw h1:3.1 --dir pat-a", withdraw_own_document));
}

}  // namespace caduceus
