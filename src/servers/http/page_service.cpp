#include "servers/http/page_service.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "client/operation/message_codes.h"
#include "client/operation/report.h"
#include "core/base/shown_text.h"
#include "core/base/version.h"
#include "core/crypto/primitives/hash.h"
#include "host/runtime/system.h"
#include "host/store/durable_file.h"
#include "servers/http/page_responses.h"

namespace caduceus {
namespace {

std::string event(std::string_view name, const nlohmann::json& data) {
  return "event: " + std::string(name) + "\ndata: " + json_line(data) + "\n\n";
}

std::string news_of(std::uint64_t number) { return "id: " + std::to_string(number) + "\n" + event("news", {{"number", number}}); }

namespace fs = std::filesystem;

constexpr std::size_t longest_name = 200;  // bytes; file systems take 255, and an operation may add an ending

// A reader uploads only patients' cards.
constexpr std::uint64_t most_reader_file = 64U << 10U;
constexpr std::size_t most_reader_uploads = 1000;

void remove_old(const fs::path& folder) {
  std::error_code ignored;
  const auto old = fs::file_time_type::clock::now() - std::chrono::hours(1);
  for (const fs::directory_entry& one : fs::directory_iterator(folder, ignored)) {
    if (one.last_write_time(ignored) < old) fs::remove_all(one.path(), ignored);
  }
}

using nlohmann::json;

// Libraries throw, as of text that is not UTF-8. Their words are for people, too.
template <class T>
Result<T> without_throwing(const std::function<Result<T>()>& work) {
  try {
    return work();
  } catch (const std::exception& error) {
    return failure(error.what());
  }
}

bool is_json(std::string_view type) { return type == "application/json" || type.starts_with("application/json;"); }

// Whether the input says that nobody is to be asked.
bool asks_nobody(const Command& command) {
  const std::list<OptionDescription>& options = command.description().options;
  const auto offline = std::ranges::find(options, "offline", &OptionDescription::key);
  const bool* const* const is_offline = offline == options.end() ? nullptr : std::get_if<bool*>(&offline->value);
  return is_offline != nullptr && **is_offline;
}

std::uint64_t next_channel() {
  static std::atomic<std::uint64_t> last = 0;
  return ++last;
}

}  // namespace

PageEvents::PageEvents() : number_(wall_clock().value()) {}

std::string PageEvents::greeting(std::string_view last_heard) const {
  const std::scoped_lock lock(mutex_);
  // An event without data sets the number, and is not heard.
  const std::string number = std::to_string(number_);
  return "retry: 2000\n\n" + (last_heard.empty() || last_heard == number ? "id: " + number + "\n\n" : news_of(number_));
}

std::string PageEvents::news() {
  const std::scoped_lock lock(mutex_);
  return news_of(++number_);
}

std::string PageEvents::progress(Language language, const Message& how_far) {
  return event("progress", message_json("text", language, how_far));
}

PageFiles::PageFiles(const fs::path& folder) : sent_(folder / "sent-files"), received_(folder / "received") {
  remove_old(sent_);
  // Only its owner may look into it. Without it, begin() fails.
  static_cast<void>(make_folder(sent_));
}

PageFiles::~PageFiles() {
  std::error_code ignored;
  for (const fs::path& one : begun_) fs::remove_all(one, ignored);
  fs::remove(sent_, ignored);  // unless another program has files there
}

std::shared_ptr<SentFile> PageFiles::begin(std::string_view name, Rng& rng, std::size_t most, const SecretKey* key) {
  remove_old(sent_);
  std::error_code error;
  // A secret upload leaves its directory empty once it is used.
  std::erase_if(begun_, [&](const fs::path& one) { return fs::remove(one, error) || !fs::exists(one, error); });
  if (begun_.size() >= most) return nullptr;
  const std::string id = to_hex(rng.bytes<16>());
  const fs::path& folder = begun_.emplace_back(sent_ / id);
  // The session that this one has replaced removes the empty parent when it ends.
  if (!make_folder(sent_) || !fs::create_directory(folder, error)) return nullptr;
  auto file = std::make_shared<SentFile>(id, DataFile(folder / plain_name(name), key));
  return file->bytes.is_open() ? file : nullptr;
}

std::optional<fs::path> PageFiles::sent(std::string_view id) const {
  const auto bytes = from_hex(id);
  if (!bytes || bytes->size() != 16) return std::nullopt;
  std::error_code error;
  const fs::directory_iterator found(sent_ / to_hex(*bytes), error);
  if (error || found == fs::directory_iterator()) return std::nullopt;
  return found->path();
}

std::optional<fs::path> PageFiles::made(std::string_view name) const {
  if (name.empty() || plain_name(name) != name || !make_folder(received_)) return std::nullopt;
  return received_ / name;
}

std::string plain_name(std::string_view name) {
  std::string plain = shown_text(name, longest_name);
  std::ranges::replace_if(plain, [](char one) { return one == '/' || one == '\\'; }, '_');
  plain.erase(0, plain.find_first_not_of(". "));
  return plain.empty() ? "file" : plain;
}

PageService::PageService(Served served, PageSettings settings, HttpServer& server)
    : served_(std::move(served)),
      settings_(std::move(settings)),
      language_(served_.session.language()),
      server_(server),
      channel_(next_channel()),
      reader_channel_(next_channel()),
      files_(settings_.folder),
      work_(served_.session, settings_.every,
            served_.round ? SessionWork::Job([this](const Result<void>& taken) { do_round(taken); }) : SessionWork::Job()) {
  served_.session.on_progress([this](const Message& how_far) {
    server_.tell(PageEvents::progress(served_.session.language(), how_far), channel_);
    if (settings_.on_progress) settings_.on_progress(served_.session.say(how_far));
  });
}

// NOLINTNEXTLINE(bugprone-exception-escape): only out of memory, which ends the program anyhow
PageService::~PageService() {
  work_.stop();
  served_.session.on_progress({});
  end_streams();
}

void PageService::tell_news() {
  const std::string news = events_.news();
  for (const std::uint64_t channel : {channel_, reader_channel_}) server_.tell(news, channel);
}

void PageService::end_streams() {
  for (const std::uint64_t channel : {channel_, reader_channel_}) server_.end_streams(channel);
}

void PageService::do_round(const Result<void>& taken) {
  served_.session.speak(language_);
  const Result<Report> done = taken ? without_throwing<Report>(served_.round) : tl::unexpected(taken.error());
  const json report = done ? to_json(done->shown) : json{{"trouble", served_.session.say(done.error())}};
  const auto letters = report.find("letters");
  const bool has_letters = letters != report.end() && *letters > 0;
  const std::string line = json_line(report);
  const bool is_news = has_letters || line != last_round_;
  last_round_ = line;
  if (done && is_news) tell_news();
  if (settings_.on_round) settings_.on_round(done);
}

Language PageService::language_of(const HttpRequest& request) const { return asked_language(request, language_); }

tl::expected<std::uint64_t, HttpResponse> PageService::admit(HttpRequest& request) {
  const Language language = language_of(request);
  const auto refused = [&](unsigned status, Wording phrase, std::initializer_list<Message::Value> with = {}) {
    if (request.path == "/api/v1/files") report_refusal("upload");
    return tl::unexpected(secured(problem(status, language, Message(phrase, with))));
  };
  const std::string_view path = request.path;
  if (request.only_looks()) return 0;
  if (request.method != "POST" || !path.starts_with("/api/")) return refused(405, "{0} requires the method {1}"_t, {request.path, "GET"});
  if (path != "/api/v1/files") {
    if (!is_json(request.header("content-type"))) return refused(415, "the body has to be {0}"_t, {"application/json"});
    return most_input;
  }
  if (!settings_.allows(LeastRole::clerk)) return refused(403, "your role does not allow this"_t);
  // A form would wrap the file.
  const std::string_view type = request.header("content-type");
  const bool is_form = type.starts_with("multipart/") || type.starts_with("application/x-www-form-urlencoded");
  if (is_form) return refused(415, "the body has to be {0}"_t, {"application/octet-stream"});
  const std::size_t most_uploads = request.only_reads ? most_reader_uploads : settings_.most_uploads;
  const SecretKey* const key = request.argument("record") == "true" ? served_.record_key : nullptr;
  request.file = files_.begin(request.argument("name").value_or(""), random_, most_uploads, key);
  if (!request.file) return refused(507, "the file could not be saved: {0}"_t, {settings_.folder.string()});
  return request.only_reads ? most_reader_file : settings_.most_file;
}

void PageService::report_refusal(const std::string& action) {
  if (!settings_.on_refused) return;
  static_cast<void>(work_.add(SessionWork::Needs::folder, [this, action](const Result<void>& /*taken*/) { settings_.on_refused(action); }));
}

HttpResponse PageService::refuse(const HttpRequest& request, unsigned status) {
  const bool is_file = request.path == "/api/v1/files";
  if (is_file) report_refusal("upload");
  const auto detail = [&]() -> Message {
    const std::uint64_t most_file = request.only_reads ? most_reader_file : settings_.most_file;
    switch (status) {
      case 413: return {"this is too long: at most {0} bytes"_t, {std::to_string(is_file ? most_file : most_input)}};
      case 431: return "the request's header is too long"_t;
      case 507: return {"the file could not be saved: {0}"_t, {settings_.folder.string()}};
      default: return "the HTTP request is malformed"_t;
    }
  };
  return secured(problem(status, language_of(request), detail()));
}

void PageService::serve(HttpRequest request, Answer answer) {
  const Answer send = [answer = std::move(answer)](HttpResponse response) { answer(secured(std::move(response))); };
  if (request.path.starts_with("/content/")) return send_content(request, send);
  if (!request.path.starts_with("/api/")) {
    const std::string_view party = name(settings_.who.role), own_face = party == "hospital" ? "desk" : party;
    return send(asset_response(settings_.face.empty() ? own_face : settings_.face, request, language_of(request)));
  }
  if (request.method == "POST" && !request.file) return run_operation(request, send);
  send(answer_at_once(request));
}

HttpResponse PageService::answer_at_once(const HttpRequest& request) const {
  if (request.path == "/api/v1/files") {
    if (!request.file) return problem(405, language_of(request), Message("{0} requires the method {1}"_t, {request.path, "POST"}));
    if (!request.file->bytes.finish())
      return problem(507, language_of(request), Message("the file could not be saved: {0}"_t, {settings_.folder.string()}));
    return json_response({{"file", request.file->id}});
  }
  if (request.path == "/api/v1/me") return describe_session(request);
  if (request.path == "/api/v1/openapi.json") return json_response(openapi(served_.api, release_version()));
  if (request.path == "/api/v1/events") {
    HttpResponse response = HttpResponse::of(200, "text/event-stream", events_.greeting(request.header("last-event-id")));
    response.is_event_stream = request.method == "GET";
    response.channel = request.only_reads ? reader_channel_ : channel_;
    return response;
  }
  const bool is_operation = request.path.starts_with("/api/v1/" + served_.api.party + "/");
  if (is_operation) return problem(405, language_of(request), Message("{0} requires the method {1}"_t, {request.path, "POST"}));
  return problem(404, language_of(request), Message("there is nothing at {0}"_t, {request.path}));
}

HttpResponse PageService::describe_session(const HttpRequest& request) const {
  const Identity& who = settings_.who;
  json me{{"party", name(who.role)}, {"identity", to_string(who)}, {"name", who.name.value}, {"version", release_version()}};
  if (settings_.is_in_house) me["house"] = true;
  if (request.only_reads) me["only_reads"] = true;
  // Single sign-on must not open what was typed with the passphrase.
  if (served_.draft_key) me["draft_key"] = to_hex(mac(*served_.draft_key, {as_bytes(request.only_reads ? "reader" : "author")}));
  if (settings_.role.empty()) return json_response(me);
  if (!settings_.person.empty()) me["person"] = settings_.person;
  if (!settings_.allows(LeastRole::clerk)) me["read_only"] = true;
  me["account"] = settings_.account;
  me["role"] = settings_.role;
  me["operations"] = json::array();
  std::map<LeastRole, bool> allowed;
  for (std::size_t i = 0; i < served_.operations.size(); ++i) {
    const LeastRole least = served_.operations[i].least_role;
    if (!allowed.contains(least)) allowed[least] = settings_.allows(least);
    if (allowed[least]) me["operations"].push_back(served_.api.operations[i].command.description().name);
  }
  return json_response(me);
}

void PageService::send_content(const HttpRequest& request, const Answer& answer) {
  const Language language = language_of(request);
  if (!served_.content) return answer(problem(404, language, Message("there is nothing at {0}"_t, {request.path})));
  if (request.only_reads && !served_.reader_content) return answer(reader_refusal(language));
  const auto* const fetch = request.only_reads ? &served_.reader_content : &served_.content;
  const bool is_download = request.argument("download").has_value();
  auto job = [this, language, is_download, answer, fetch, what = request.path.substr(9)](const Result<void>& taken) {
    served_.session.speak(language);
    auto content = taken ? without_throwing<RecordContent>([&] { return (*fetch)(what); }) : tl::unexpected(taken.error());
    answer(content ? content_response(*std::move(content), is_download) : problem(409, language, content.error()));
  };
  const auto needs = served_.is_content_here ? SessionWork::Needs::folder : SessionWork::Needs::network;
  if (!work_.add(needs, std::move(job))) answer(problem(429, language, "the server is busy: try again in a moment"_t));
}

void PageService::run_operation(HttpRequest& request, const Answer& answer) {
  const Language language = language_of(request);
  const std::string before = "/api/v1/" + served_.api.party + "/";
  const std::vector<ApiOperation>& all = served_.api.operations;
  const auto found =
      std::ranges::find_if(all, [&](const ApiOperation& one) { return before + one.command.description().name == request.path; });
  if (found == all.end()) return answer(problem(404, language, Message("there is nothing at {0}"_t, {request.path})));
  if (request.only_reads && std::ranges::count(served_.reader_operations, found->command.description().name) == 0)
    return answer(reader_refusal(language));
  const ServedOperation& operation = served_.operations[static_cast<std::size_t>(found - all.begin())];
  const Command command;
  const Run run = operation.begin(command);
  const auto filled = fill_input(command, request.body, files_);
  wipe(request.body.data(), request.body.size());  // which may hold a PIN
  const LeastRole needed = role_needed(operation.least_role, command.description());
  if (!filled && !settings_.allows(needed)) {
    report_refusal(found->command.description().name);
    return answer(problem(403, language, "your role does not allow this"_t));
  }
  if (!filled) return answer(problem(400, language, filled.error()));

  auto job = [this, language, command, run, answer, needed, is_change = operation.is_change,
              only_reads = request.only_reads](const Result<void>& taken) {
    served_.session.speak(language);
    const Result<void> allowed = taken && only_reads ? served_.check_reader(command.description()) : Result<void>();
    if (!allowed) return answer(problem(403, language, allowed.error()));
    const Result<Report> done = taken ? without_throwing<Report>(run) : tl::unexpected(taken.error());
    remove_secret_uploads(command);
    answer(done ? json_response(page_answer(language, *done)) : problem(settings_.allows(needed) ? 409 : 403, language, done.error()));
    // What failed half way may have changed something, too.
    if (taken && is_change) tell_news();
  };
  auto needs = request.path.starts_with("/api/v1/doctor/emergency-") ? SessionWork::Needs::emergency : SessionWork::Needs::network;
  if (asks_nobody(command)) needs = SessionWork::Needs::folder;
  if (!work_.add(needs, std::move(job))) answer(problem(429, language, "the server is busy: try again in a moment"_t));
}

}  // namespace caduceus
