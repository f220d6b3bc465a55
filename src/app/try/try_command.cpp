// caduceus try: a whole consortium on this computer, with invented people and their pages.
#include <csignal>
#include <iostream>
#include <nlohmann/json.hpp>
#include <thread>

#include "app/commands.h"
#include "app/terminal.h"
#include "app/try/example_people.h"
#include "host/store/durable_file.h"
#include "servers/http/page_server.h"

namespace caduceus {
namespace {

using Clock = std::chrono::steady_clock;

struct TryOptions : LanguageOption {
  std::filesystem::path directory;
  std::uint16_t port = 7700;
  bool json = false;

  void declare(const Command& command) {
    command.add_option("--dir", directory, "Keep the demo's data in this directory for the next run; by default nothing is kept"_t)
        .makes_file();
    command.add_option("--port", port, "The first of the 32 local ports to use"_t).range(1024, 65'000).shows_default();
    declare_language(command);
    command.add_flag("--json", json, "Print the links as one JSON object"_t);
  }
};

// A folder for as long as the program runs.
class Folder {
 public:
  explicit Folder(std::filesystem::path kept) : is_kept_(!kept.empty()), path_(std::move(kept)) {
    if (is_kept_) return;
    std::string made = (std::filesystem::temp_directory_path() / "caduceus-try-XXXXXX").string();
    if (::mkdtemp(made.data()) != nullptr) path_ = made;
  }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;
  ~Folder() {
    std::error_code nobody_to_tell;
    if (!is_kept_ && !path_.empty()) std::filesystem::remove_all(path_, nobody_to_tell);
  }

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  [[nodiscard]] bool is_kept() const { return is_kept_; }

 private:
  bool is_kept_;
  std::filesystem::path path_;
};

// Does a step, and says how long it took.
Result<void> step(const TryOptions& options, Wording what, const std::function<Result<void>()>& work) {
  const auto began = Clock::now();
  TRY_VOID(work());
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(Clock::now() - began).count();
  if (!options.json) std::cout << options.say("  {0} … {1} s"_t, {options.say(what), std::to_string(seconds)}) << '\n' << std::flush;
  return {};
}

struct Link {
  std::string key;  // for programs
  std::string who;
  std::string address;
};

Result<std::vector<Link>> open_pages(const TryOptions& options, ExampleNetwork& network, const ExamplePeople& people) {
  std::vector<Link> links;
  for (const ExamplePeople::Person& person : people.with_pages()) {
    TRY(std::string address, network.open_pages(person.folder, person.party));
    const Wording who = person.party == "patient" ? "{0}, a patient"_t : "{0}, an emergency doctor"_t;
    links.push_back({person.party, options.say(who, {person.name}), std::move(address)});
  }
  TRY(std::string desk, network.open_pages("h1", "hospital"));
  links.push_back({"desk", options.say("the admin console of {0}"_t, {people.name_of("h1")}), std::move(desk)});
  links.push_back({"chains", options.say("the chain explorer, which is public"_t), network.gateway() + "/chain"});
  return links;
}

Result<std::unique_ptr<PageServer>> open_start_page(DemoSession& demo, const ExampleNetwork& network) {
  Pages<DemoSession> pages;
  pages.operations = start_page_operations();
  PageSettings settings;
  settings.folder = network.path("");  // where the page of a used link says that the next one is
  settings.who = {Role::hospital, {"demo"}, 1};
  settings.face = "demo";
  PagePlace place{{}, network.start_page_port(), {}, {}};
  SystemRandom().fill(place.table_key.expose());
  TRY(auto server, PageServer::open(demo, pages, std::move(settings), std::move(place)));
  server->start();
  return server;
}

void show_links(const TryOptions& options, const std::vector<Link>& links, const Folder& folder) {
  if (options.json) {
    nlohmann::json all{{"dir", folder.path().string()}};
    for (const Link& link : links) all[link.key] = link.address;
    std::cout << all.dump() << '\n' << std::flush;
    return;
  }
  std::cout << '\n' << options.say("Open these links in a browser:"_t) << '\n';
  for (const Link& link : links) std::cout << "\n  " << link.who << "\n  " << link.address << '\n';
  std::cout << '\n'
            << options.say("The doctor now asks the patient for a record, and the patient enrols a fingerprint for emergencies."_t) << '\n';
  if (folder.is_kept())
    std::cout << options.say("The data is kept in {0}. Run the same command to continue with it."_t, {folder.path().string()}) << '\n';
  std::cout << options.say("Press Ctrl-C to stop."_t) << '\n' << std::flush;
}

Result<void> run_try(const TryOptions& options) {
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, [](int /*number*/) { ChildProcess::interrupt(); });
  const Folder folder(options.directory);
  if (folder.path().empty())
    return system_failure("cannot make the folder {0}: {1}"_t, std::filesystem::temp_directory_path() / "caduceus-try");
  if (!options.json)
    std::cout << options.say("Starting four hospitals on this computer, with fictional patients and doctors."_t) << '\n' << std::flush;
  const auto say_busy = [&](const Failure& why) {
    std::cerr << "caduceus: " << options.say("the computer is busy, so this is tried again: {0}"_t, {options.say(why)}) << '\n';
  };
  TRY(ExampleNetwork network, ExampleNetwork::make(folder.path(), options.port, say_busy));
  ExamplePeople people(network, language_of(options.language));
  TRY_VOID(step(options, "the hospitals and both chains"_t, [&] { return network.start(); }));
  TRY_VOID(step(options, "patients and doctors, and their records"_t, [&] { return people.settle(); }));
  std::vector<Link> links;
  std::unique_ptr<DemoSession> demo;
  std::unique_ptr<PageServer> start_page;
  TRY_VOID(step(options, "the web apps"_t, [&]() -> Result<void> {
    TRY_VOID(network.back_up("h1"));  // Its admin console would warn of a missing backup.
    TRY(links, open_pages(options, network, people));
    TRY(demo, people.open_demo());
    TRY(start_page, open_start_page(*demo, network));
    links.push_back({"start", options.say("Start here: share a record, see the doctor read it, and take it back"_t), start_page->link()});
    return {};
  }));
  show_links(options, links, folder);
  const Result<void> lived = people.live();
  demo->set_story(lived ? StoryState::ended : StoryState::failed);
  start_page->pages().tell_news();
  if (!lived && !ChildProcess::is_interrupted()) {
    std::cerr << "caduceus: " << options.say("the story stopped: {0}"_t, {options.say(lived.error())}) << '\n';
  }
  if (lived && !options.json) {
    std::cout << '\n'
              << options.say("Emergency access now works. The patient's card and fingerprints are on the start page, and in {0}"_t,
                             {network.path("emergency").string()})
              << '\n'
              << std::flush;
  }
  while (!ChildProcess::is_interrupted()) std::this_thread::sleep_for(std::chrono::milliseconds(100));
  network.stop();
  return {};
}

}  // namespace

void add_try(const Command& program) {
  add_command<TryOptions>(program, "try", "Run a demo on this computer, with four hospitals, fictional users and their web apps"_t, "try",
                          run_try);
}

}  // namespace caduceus
