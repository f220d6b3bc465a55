// Serves the pages of whoever has a folder open, and their API: /api/v1/… is made of the same table of operations as
// the command line. Who may ask at all is decided before (page_server.h, house_server.h). open() knows the session's
// type; all else does not.
#pragma once

#include <filesystem>
#include <mutex>
#include <string>
#include <string_view>

#include "client/operation/command.h"
#include "client/operation/report.h"
#include "core/base/identity.h"
#include "core/base/rng.h"
#include "host/runtime/system.h"
#include "servers/http/api_description.h"
#include "servers/http/http_message.h"
#include "servers/http/http_server.h"
#include "servers/http/session_work.h"

namespace caduceus {

// Writes what pages are told without being asked, as server-sent events. A page that lost the stream says which event
// it heard last, and learns whether there was another one.
class PageEvents {
 public:
  PageEvents();

  // Returns the beginning of a stream. `last_heard` is the header Last-Event-ID, or empty.
  [[nodiscard]] std::string greeting(std::string_view last_heard) const;
  // Returns the event that something came or changed.
  [[nodiscard]] std::string news();
  // Returns the event that long work has come so far. It is not repeated to who missed it.
  [[nodiscard]] static std::string progress(Language language, const Message& how_far);

 private:
  mutable std::mutex mutex_;
  std::uint64_t number_;  // no other run of the program had it
};

// Files of a page's requests. A path never comes from a browser: it sends a file first, and names it by an id; what an
// operation makes lands in FOLDER/received.
class PageFiles final : public InputFiles {
 public:
  explicit PageFiles(const std::filesystem::path& folder);
  PageFiles(const PageFiles&) = delete;
  PageFiles& operator=(const PageFiles&) = delete;
  ~PageFiles() override;  // removes the files that were sent to it

  // Begins a file that a browser sends. Of its name stays what is plain. Files that were sent more than an hour ago go.
  // It is encrypted if there is a key. Returns nothing if the disk takes none, or `most` are kept already.
  [[nodiscard]] std::shared_ptr<SentFile> begin(std::string_view name, Rng& rng, std::size_t most = SIZE_MAX,
                                                const SecretKey* key = nullptr);
  [[nodiscard]] std::optional<std::filesystem::path> sent(std::string_view id) const override;
  [[nodiscard]] std::optional<std::filesystem::path> made(std::string_view name) const override;

 private:
  std::filesystem::path sent_, received_;
  std::vector<std::filesystem::path> begun_;
};

// Returns of a file's name what stands in one line, leads to no other folder, and hides nothing: "file" of what has no
// such thing.
[[nodiscard]] std::string plain_name(std::string_view name);

// What a party's pages can ask its session for.
template <class S>
struct Pages {
  std::vector<Operation<S>> operations;
  // Fetches what GET /content/… names. None without it.
  std::function<Result<RecordContent>(S&, const std::string&)> content;
  bool is_content_here = false;  // it never asks another computer
  // Fetches and sends what waits, every few seconds. None without it.
  std::function<Result<Report>(S&)> round;
  // Returns the key that encrypts the uploads which a page calls records, and with which the operations read them.
  const SecretKey& (*record_key)(S&) = nullptr;
  // Returns a key that only this person's sessions have. The key of their drafts in a browser follows from it.
  SecretKey (*draft_key)(S&) = nullptr;
  // Says what a request that `only_reads` may have. By default it is refused everything.
  struct Readers {
    std::span<const std::string_view> operations{};
    Result<void> (*check)(S&, const CommandDescription& call) = nullptr;  // runs just before one of those
    Result<RecordContent> (*content)(S&, const std::string&) = nullptr;
  } readers;
};

struct PageSettings {
  std::filesystem::path folder;
  Identity who;
  std::string face;  // a folder of web/src; empty: the party's own
  std::chrono::milliseconds every{5'000};  // from one round to the next
  bool is_in_house = false;  // who has the pages signed in, and can sign out
  std::string person, account, role;  // who signed in, if several people work under one identity
  // Whether the session has a role's rights; it waits for nothing. Uploads need a clerk's. Operations refuse by themselves, and this
  // gives their refusal its status.
  std::function<bool(LeastRole)> allows = [](LeastRole /*least*/) { return true; };
  std::uint64_t most_file = 1U << 30U;  // bytes of one upload
  std::size_t most_uploads = SIZE_MAX;  // that are kept at a time
  // These are called on threads that work.
  std::function<void(const std::string& action)> on_refused;  // an upload, or a forbidden call whose input is invalid
  std::function<void(const Result<Report>&)> on_round;
  std::function<void(const std::string&)> on_progress;
};

class PageService final : public HttpService {
 public:
  static constexpr std::uint64_t most_input = 1U << 20U;  // bytes

  // Nothing is answered until start(). REQUIRES: session and server outlive the service, and nobody else uses the
  // session meanwhile.
  template <class S>
  [[nodiscard]] static std::unique_ptr<PageService> open(S& session, const Pages<S>& pages, PageSettings settings, HttpServer& server) {
    Served served{session, described(std::string(caduceus::name(settings.who.role)), pages.operations), {}, {}, pages.is_content_here, {}};
    for (const Operation<S>& one : pages.operations) {
      served.operations.push_back(
          {one.effect == Effect::writes, one.least_role, [&session, begin = one.begin](const Command& command) -> Run {
             return [&session, run = begin(command)] { return run(session); };
           }});
    }
    if (pages.content) {
      served.content = [&session, content = pages.content](const std::string& what) { return content(session, what); };
    }
    if (const auto& readers = pages.readers; !readers.operations.empty()) {
      served.reader_operations = readers.operations;
      served.check_reader = [&session, check = readers.check](const CommandDescription& call) { return check(session, call); };
      served.reader_content = [&session, content = readers.content](const std::string& what) { return content(session, what); };
    }
    if (pages.record_key != nullptr) served.record_key = &pages.record_key(session);
    if (pages.draft_key != nullptr) served.draft_key = pages.draft_key(session);
    if (pages.round) served.round = [&session, round = pages.round] { return round(session); };
    return std::unique_ptr<PageService>(new PageService(std::move(served), std::move(settings), server));
  }
  PageService(const PageService&) = delete;
  PageService& operator=(const PageService&) = delete;
  // Waits for the operations that work. Who asked for one that did not begin gets no answer.
  ~PageService() override;

  void start() { work_.start(); }

  // Does a job on the session among those of the pages, for who serves the same session otherwise. Returns false if too
  // much waits.
  [[nodiscard]] bool add(SessionWork::Needs needs, SessionWork::Job job) { return work_.add(needs, std::move(job)); }
  // Forgets the operations that have not begun. Who asked for one gets no answer.
  void drop_waiting() { work_.drop_waiting(); }
  // Tells all its pages that something changed.
  void tell_news();

  // Ends the event streams of its pages, which then ask whether they are still let in.
  void end_streams();

  // Of who is let in.
  [[nodiscard]] tl::expected<std::uint64_t, HttpResponse> admit(HttpRequest& request) override;
  void serve(HttpRequest request, std::function<void(HttpResponse)> answer) override;
  [[nodiscard]] HttpResponse refuse(const HttpRequest& request, unsigned status) override;

 private:
  using Run = std::function<Result<Report>()>;
  using Answer = std::function<void(HttpResponse)>;
  struct ServedOperation {
    bool is_change;
    LeastRole least_role;
    std::function<Run(const Command&)> begin;
  };
  struct Served {
    Session& session;
    PartyApi api;
    std::vector<ServedOperation> operations;
    std::function<Result<RecordContent>(const std::string&)> content;
    bool is_content_here;
    Run round;
    std::span<const std::string_view> reader_operations{};
    std::function<Result<void>(const CommandDescription&)> check_reader{};
    std::function<Result<RecordContent>(const std::string&)> reader_content{};
    const SecretKey* record_key = nullptr;
    std::optional<SecretKey> draft_key{};
  };

  PageService(Served served, PageSettings settings, HttpServer& server);

  [[nodiscard]] HttpResponse answer_at_once(const HttpRequest& request) const;
  [[nodiscard]] HttpResponse describe_session(const HttpRequest& request) const;
  void send_content(const HttpRequest& request, const Answer& answer);
  void report_refusal(const std::string& action);
  void run_operation(HttpRequest& request, const Answer& answer);
  void do_round(const Result<void>& taken);
  [[nodiscard]] Language language_of(const HttpRequest& request) const;

  Served served_;
  PageSettings settings_;
  const Language language_;  // of the command that serves
  HttpServer& server_;
  const std::uint64_t channel_;  // no other service of this program has it
  const std::uint64_t reader_channel_;  // gets no progress, which may tell of an emergency or a draft
  SystemRandom random_;
  PageFiles files_;
  PageEvents events_;
  std::string last_round_;
  SessionWork work_;
};

}  // namespace caduceus
