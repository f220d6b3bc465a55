// caduceus patient document add, withdraw (docs/protocol.md §5, "Documents from the patient").
#include "client/patient/chart/export_archive.h"
#include "client/patient/chart/long_bundle.h"
#include "client/patient/records/record_history.h"
#include "client/patient/records/record_readings.h"
#include "client/patient/session/own_entry.h"
#include "client/words/messages.h"
#include "core/base/shown_text.h"
#include "core/clinical/show/presentation.h"
#include "core/clinical/text/dates.h"
#include "core/clinical/text/names.h"
#include "core/roles/patient/records/document_copies.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/records/patient_document.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct AddDocumentInput {
  std::filesystem::path file;
  std::string hospital, title, date;
  roles::DocumentChoices choices;

  void declare(const Command& command) {
    command.add_option("--file,file", file, "A JPEG, PNG, PDF, FHIR or CDA file of up to 25 MiB, or a ZIP from a portal or Apple Health"_t)
        .required()
        .is_secret();
    command.add_option("--hospital", hospital, "Which of your hospitals is to store it"_t).required();
    command.add_option("--title", title, "What it is, in a few words"_t).required();
    command.add_option("--date", date, "The day that it is about, such as 2024-03-15; today by default"_t).may_be_date();
    command.add_flag("--other-name", choices.is_name_confirmed, "Confirm that the records are yours, although they have another name"_t);
    command.add_flag("--exclude", choices.is_excluded, "Exclude what you add from emergency access"_t);
  }
};

struct AddedDocument {
  std::string hospital, htxm;
  std::optional<std::string> place;  // null until the hospital's message has arrived
  bool is_new = false;
  std::size_t records = 0;  // An export may give several; `htxm` and `place` are of the first.
  std::vector<Message> warnings{};
  CADUCEUS_KEYS(AddedDocument, hospital, htxm, place, is_new, records, warnings);
};

// A record's title begins with the day that it is about.
Result<std::string> document_title(const AddDocumentInput& input) {
  constexpr std::size_t longest = 240;  // bytes: 80 Chinese characters
  const std::string title = one_line(input.title);
  if (title.empty() || title.size() > longest) return failure("give the document a title of up to 80 characters"_t);
  const auto now = static_cast<clinical::Seconds>(wall_clock().value() / 1000);
  const std::string day = input.date.empty() ? clinical::day_at(now) : input.date;
  const auto begins = clinical::seconds_of(day);
  if (!begins || clinical::day_at(*begins) != day || day < "1900" || *begins > now + clinical::one_day) {
    return failure("give a date such as 2024-03-15 that is not in the future"_t);
  }
  return day + " " + title;
}

struct ChosenFiles {
  std::vector<pat::ExportFile> files;
  bool is_archive = true;
};

Result<ChosenFiles> read_chosen_files(const std::filesystem::path& file) {
  constexpr std::size_t largest = pat::most_export_bytes + (16U << 20U);  // with the names of an archive's files
  auto unpacked = unpack_export(file);
  if (!unpacked) return failure("The document was not added"_t, unpacked.error());
  if (!unpacked->empty()) return ChosenFiles{*std::move(unpacked)};
  std::error_code unknown;
  if (const auto size = std::filesystem::file_size(file, unknown); !unknown && size > largest) {
    return failure("The document was not added"_t, Reject::document_size);
  }
  TRY(const SecretBytes whole, read_whole(file, largest));
  const ByteView bytes = whole.expose();
  if (as_text(bytes).starts_with(pat::unpacked_beginning)) {
    auto files = decode<pat::ExportFiles>(bytes.subspan(pat::unpacked_beginning.size()));
    if (!files)
      return failure("The document was not added"_t,
                     files.error() == Reject::too_long ? Reject::document_archive : Reject::document_damaged);
    return ChosenFiles{std::move(files->items)};
  }
  ChosenFiles chosen{{}, false};
  chosen.files.emplace_back().bytes.value.assign(bytes.begin(), bytes.end());
  return chosen;
}

// Asks a hospital, and words a failure for the patient. `reason` gets the code of a refusal.
template <class Request>
Result<roles::AnswerTo<Request>> ask_about_document(Wallet& wallet, const Identity& hospital, const Request& request,
                                                    std::string* reason = nullptr) {
  const std::string name = wallet.display_name(hospital);
  const auto response = wallet.hospitals().exchange(hospital, request);
  if (!response) return failure("{0} cannot be reached. Check your connection and try again: nothing is done twice."_t, {name});
  const auto* const refusal = std::get_if<Refusal>(&*response);
  if (refusal == nullptr) return RecordsClient::answer_to<Request>(hospital, response);
  if (reason != nullptr) *reason = refusal->reason.value;
  return failure("{0}: {1}"_t, {name, Message::of(*refusal)});
}

// Fetches the hospital's messages about a record ahead of the mailbox, which brings them if this fails.
void fetch_document_news(Wallet& wallet, const Identity& hospital, const TransactionHash& htxm) {
  const auto mail = wallet.hospitals().ask(hospital, roles::AskLetters{{{htxm}}});
  if (!mail) return;
  Synced ignored;
  static_cast<void>(take_letters(wallet, mail->envelopes.items, ignored));
}

// Runs rounds until one has gone through all records. Each that runs out of time has stored something.
void renew_readings_now(Wallet& wallet) {
  Synced synced;
  wallet.readings_tried = {};
  while (wallet.readings_tried == Time{} && synced.troubles.empty()) {
    wallet.last_round.derived = 0;
    renew_readings(wallet, synced);
  }
}

// Sends the parts of one file, and keeps what is to be said about them.
class DocumentSender {
 public:
  DocumentSender(Wallet& wallet, Identity hospital, roles::DocumentChoices choices, std::size_t parts)
      : wallet_(wallet), hospital_(std::move(hospital)), choices_(std::move(choices)), parts_(parts) {}

  Result<void> send(const Checked<Bytes>& bytes, const std::string& title) {
    ++begun_;
    reason_ = bytes ? "" : name(bytes.error());
    if (!bytes) return failure("The document was not added"_t, bytes.error());
    // The same file gets the same salt and hEMR on every device, which is how the hospital recognises a retry.
    const SecretKey salt =
        derive_key(KeyHash::hsk, "document", {encode_secret(wallet_.self().keys.signing).expose(), encode(hospital_), sha256(*bytes)});
    roles::AddDocument document{record_hash(salt.expose(), *bytes), bytes->size(), {title}};
    const bool is_export = clinical::is_patient_export(as_text(*bytes));
    if (is_export || choices_.is_excluded) {
      document.choices.value = choices_;
      if (const auto names = registered_names(wallet_.step()); is_export && !names.empty())
        document.choices.value->registered = names.front();
    }
    TRY(auto progress, announce(document));
    if (!progress.record) {
      TRY_VOID(upload({document.upload(), salt.expose(), document.size, progress.bytes, {}}, *bytes));
      TRY(progress, is_export ? await_reading(document) : announce(document));
      added_.is_new = true;
    }
    added_.is_new = added_.is_new || progress.findings.value.has_value();  // An earlier attempt had sent it.
    if (!progress.record)
      return failure("{0} cannot be reached. Check your connection and try again: nothing is done twice."_t, {hospital_name()});
    has_export_ = has_export_ || is_export;
    if (progress.findings.value) findings_.push_back(*progress.findings.value);
    return keep(*progress.record, *bytes);
  }

  // Says whether the last failure leaves the other parts worth sending.
  [[nodiscard]] bool concerns_one_part() const {
    return clinical::is_among(reason_, {name(Reject::document_damaged), name(Reject::document_size), name(Reject::document_archive),
                                        name(Reject::document_charset)});
  }
  [[nodiscard]] Message reason_in_words() const { return Message::of(Refusal{{reason_}, {}}); }
  void warn(Message text) { added_.warnings.push_back(std::move(text)); }

  Reported<AddedDocument> finish() && {
    if (has_export_) renew_readings_now(wallet_);
    if (const auto told = choices_.is_excluded ? tell_exclusions(wallet_, hospital_) : Result<void>(); !told) warn(told.error());
    if (!findings_.empty()) warn_of_findings();
    if (has_export_ && !choices_.is_excluded && !pat::excluded_records(wallet_.step()).empty())
      warn("These records can be read in an emergency, and may repeat what you have hidden."_t);
    added_.hospital = short_name(hospital_);
    Reported<AddedDocument> report(std::move(added_));
    const Wording done = has_export_ ? "{0} has stored the records, marked as provided by you."_t : "{0} has stored the document."_t;
    report.say(wallet_.say(report.output.is_new ? done : "{0} already has this document. It keeps its first title and date."_t,
                           {hospital_name()}));
    for (const std::string& number : numbers_) report.say(number);
    for (const Message& warning : report.output.warnings) report.say("! " + wallet_.say(warning));
    return report;
  }

 private:
  [[nodiscard]] std::string hospital_name() const { return wallet_.display_name(hospital_); }

  void warn_of_findings() {
    if (std::ranges::none_of(findings_, &roles::ExportFindings::names_person)) {
      const auto names = registered_names(wallet_.step());
      warn(Message("The file does not say whose it is. It was added for {0}: withdraw it if that is wrong."_t,
                   {names.empty() ? short_name(wallet_.self().identity()) : names.front().known_as.value}));
    }
    if (std::ranges::any_of(findings_, &roles::ExportFindings::has_unread))
      warn("Some of it is only text, or could not be read. Check your allergies and medicines."_t);
    const auto is_earlier = [&](const pat::HeldRecord& one) {
      return !one.erased && roles::is_export(one.notice.terms, one.notice.media_type.value) &&
             std::ranges::count(numbers_, to_string(one.name())) == 0;
    };
    if (std::ranges::any_of(pat::records_of(wallet_.step()), is_earlier))
      warn("Records that you added earlier still count. Withdraw any that these replace."_t);
  }

  Result<roles::DocumentProgress> announce(const roles::AddDocument& document) {
    return ask_about_document(wallet_, hospital_, document, &reason_);
  }

  // A hospital that has all bytes, and no record yet, is still reading. It takes ten seconds to say so.
  Result<roles::DocumentProgress> await_reading(const roles::AddDocument& document) {
    constexpr unsigned most_questions = 90;
    for (unsigned asked = 0; asked < most_questions; ++asked) {
      TRY(auto progress, announce(document));
      if (progress.record || progress.bytes < document.size) return progress;
      const Wording news = begun_ == parts_ ? "{0} is still reading your records. It goes on if you close the app."_t
                                            : "{0} is still reading your records. Keep the app open, so that it can send the rest."_t;
      wallet_.tell(Message(news, {hospital_name()}));
    }
    return failure("{0} is still reading your records. Add the same file again later: nothing is done twice."_t, {hospital_name()});
  }

  // Sends the bytes from `next.offset` on.
  Result<void> upload(roles::Upload next, ByteView bytes) {
    constexpr std::size_t piece_bytes = 256U << 10U;  // fits into a request through the public gateway
    while (next.offset < bytes.size()) {
      const std::uint64_t percent = ((100 * (begun_ - 1)) + (100 * next.offset / bytes.size())) / parts_;
      wallet_.tell(Message("Sending the document: {0}%"_t, {std::to_string(percent)}));
      const ByteView rest = bytes.subspan(static_cast<std::size_t>(next.offset));
      const ByteView piece = rest.first(std::min(rest.size(), piece_bytes));
      next.bytes.value.assign(piece.begin(), piece.end());
      TRY_VOID(ask_about_document(wallet_, hospital_, next));
      next.offset += piece.size();
    }
    return {};
  }

  // The exclusion is on disk before the record, so that the emergency index never has it.
  Result<void> keep(const TransactionHash& htxm, ByteView bytes) {
    roles::WriteSet step = wallet_.step();
    if (choices_.is_excluded) pat::choose_exclusion(step, hospital_, htxm, true, wall_clock());
    pat::keep_document_copy(step, htxm, bytes, wall_clock());
    TRY_VOID(wallet_.commit(step));
    fetch_document_news(wallet_, hospital_, htxm);
    const auto number = wallet_.step().get(pat::records_by_hash, htxm);
    if (number) numbers_.push_back(to_string(*number));
    if (added_.records++ > 0) return {};
    added_.htxm = to_hex(htxm);
    if (number) added_.place = to_string(number->place);
    return {};
  }

  Wallet& wallet_;
  Identity hospital_;
  roles::DocumentChoices choices_;
  std::uint64_t parts_, begun_ = 0;
  AddedDocument added_;
  std::vector<std::string> numbers_;
  std::string reason_;
  std::vector<roles::ExportFindings> findings_;
  bool has_export_ = false;
};

Reject why_nothing_is_added(const ChosenFiles& chosen) {
  if (!chosen.is_archive) return Reject::document_type;
  const auto had_no_room = [&](std::size_t i) { return chosen.files[i].bytes.value.empty(); };
  return std::ranges::any_of(pat::wanted_files(chosen.files), had_no_room) ? Reject::document_archive : Reject::document_empty;
}

// Names the first few, and shows that there are more.
std::string some_file_names(const Wallet& wallet, clinical::Texts names) {
  constexpr std::size_t most_names = 12, longest_name = 60;
  if (names.size() > most_names) {
    names.resize(most_names);
    names.emplace_back("…");
  }
  for (std::string& one : names) one = shown_text(one, longest_name);
  return clinical::Formatter(wallet.language()).list(names);
}

// Names the files that are in no part which is sent: apart those that are not clinical, and those for which there was no room.
void warn_of_skipped_files(const Wallet& wallet, const ChosenFiles& chosen, std::span<const pat::ExportPart> parts, TopicCounts topics,
                           DocumentSender& sender) {
  enum class Use : std::uint8_t { none, no_room, sent };
  std::vector<Use> uses(chosen.files.size());
  for (const std::size_t i : pat::wanted_files(chosen.files)) {
    if (chosen.files[i].bytes.value.empty()) uses[i] = Use::no_room;
  }
  for (const pat::ExportPart& part : parts) {
    for (const std::size_t i : part.files) uses[i] = std::max(uses[i], part.is_left_out ? Use::no_room : Use::sent);
  }
  clinical::Texts skipped, too_many;
  for (std::size_t i = 0; i < uses.size(); ++i) {
    if (uses[i] == Use::none) skipped.push_back(base_name(chosen.files[i]));
    if (uses[i] != Use::no_room) continue;
    const clinical::Section topic = pat::topic_of_resource(pat::named_type(chosen.files[i]));
    if (topic == clinical::Section::other || !chosen.files[i].path.value.ends_with(".json")) {
      too_many.push_back(base_name(chosen.files[i]));
    } else {
      ++topics[topic];
    }
  }
  const clinical::Formatter format(wallet.language());
  clinical::Texts left_out;
  for (const auto& [topic, count] : topics)
    left_out.push_back(wallet.say("count\4{0} ({1})"_t, {format.say(heading_of(topic).title), std::to_string(count)}));
  if (!too_many.empty())
    left_out.push_back(wallet.say("other files ({0}): {1}"_t, {std::to_string(too_many.size()), some_file_names(wallet, too_many)}));
  if (!left_out.empty())
    sender.warn(Message("The export is too large to add whole, so what matters most was added. Left out: {0}."_t, {format.list(left_out)}));
  if (!skipped.empty())
    sender.warn(Message("Files left out ({0}): {1}. If one is a medical photo or letter, add it by itself."_t,
                        {std::to_string(skipped.size()), some_file_names(wallet, skipped)}));
}

Result<Reported<AddedDocument>> add_own_document(Wallet& wallet, const AddDocumentInput& input) {
  constexpr std::size_t longest_title = 180, longest_name = 70;
  TRY(const std::string title, document_title(input));
  TRY(const Identity hospital, wallet.hospital(input.hospital));
  TRY(ChosenFiles chosen, read_chosen_files(input.file));
  TopicCounts left_out;
  for (pat::ExportFile& file : chosen.files) shorten_long_bundle(file, left_out);
  const std::vector<pat::ExportPart> all = pat::parts_of_export(chosen.files);
  std::vector<pat::ExportPart> parts = all;
  std::erase_if(parts, [](const pat::ExportPart& one) { return one.is_left_out; });
  if (parts.empty()) return failure("The document was not added"_t, why_nothing_is_added(chosen));

  const clinical::Formatter format(wallet.language());
  DocumentSender sender(wallet, hospital, input.choices, parts.size());
  clinical::Texts stored;
  for (const pat::ExportPart& part : parts) {
    const std::string what =
        shown_text(part.topic ? format.say(heading_of(*part.topic).title) : base_name(chosen.files[part.files.front()]), longest_name);
    const auto sent =
        sender.send(packed_part(chosen.files, part), parts.size() == 1 ? title : format.labelled(shown_text(title, longest_title), what));
    if (sent) {
      stored.push_back(what);
      continue;
    }
    if (stored.empty() && (!sender.concerns_one_part() || &part == &parts.back())) return tl::unexpected(sent.error());
    if (!sender.concerns_one_part()) {
      const AddedDocument added = std::move(sender).finish().output;
      return failure(
          "Stored: {0}. Once the app has updated, check under Health that it is yours. {2} Not added: {1} and any later parts. {3}"_t,
          {clinical::excerpt(format.list(stored)), what, joined_messages(added.warnings, " "), sent.error()});
    }
    sender.warn(Message("Not added: {0}, because {1}."_t, {what, sender.reason_in_words()}));
  }
  warn_of_skipped_files(wallet, chosen, all, std::move(left_out), sender);
  return std::move(sender).finish();
}

struct PickFilesInput {
  std::filesystem::path file;

  void declare(const Command& command) {
    command.add_option("--file,file", file, "The list of an archive's files"_t).required().is_secret();
  }
};
struct PickedFiles {
  std::vector<std::size_t> picked;
  CADUCEUS_KEYS(PickedFiles, picked);
};

Result<Reported<PickedFiles>> pick_export_files(Wallet& /*wallet*/, const PickFilesInput& input) {
  TRY(const ChosenFiles chosen, read_chosen_files(input.file));
  auto picked = pat::pick_files(chosen.files);
  if (!picked) return failure("The document was not added"_t, picked.error());
  return Reported(PickedFiles{*std::move(picked)});
}

struct WithdrawDocumentInput {
  std::string record;

  void declare(const Command& command) {
    command.add_option("--record,record", record, "The record's number, such as h1:1.2"_t).required();
  }
};

Result<Reported<NoOutput>> withdraw_own_document(Wallet& wallet, const WithdrawDocumentInput& input) {
  TRY(const pat::HeldRecord record, find_record(wallet, input.record));
  const Identity hospital = record.name().hospital;
  TRY_VOID(ask_about_document(wallet, hospital, roles::WithdrawDocument{record.htxm()}));
  fetch_document_news(wallet, hospital, record.htxm());
  if (roles::is_export(record.notice.terms, record.notice.media_type.value)) renew_readings_now(wallet);
  Reported<NoOutput> report;
  report.say(wallet.say("{0} has erased the document."_t, {wallet.display_name(hospital)}));
  return report;
}

}  // namespace

void add_own_documents(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::writes, "document add", "Add a photo, a PDF or records from elsewhere, marked as provided by you"_t,
                            "patient document add letter.pdf --dir pat-a --hospital h1 --title 'Discharge letter'", add_own_document));
  table.push_back(operation(Effect::reads, "document pick", "Say which files of an archive are to be unpacked"_t,
                            "patient document pick export.zip --dir pat-a", pick_export_files));
  table.push_back(operation(Effect::writes, "document withdraw", "Have the hospital erase a document that you added"_t,
                            "patient document withdraw h1:3.1 --dir pat-a", withdraw_own_document));
}

}  // namespace caduceus
