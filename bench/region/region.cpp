#include "bench/region/region.h"

#include <sys/prctl.h>

#include <numeric>
#include <thread>

#include "bench/measure.h"
#include "bench/region/fill.h"
#include "bench/region/network.h"
#include "test/temporary_folder.h"

namespace caduceus::bench {
namespace {

// Works in a child process: a command's peak memory would include what this process held when it started the command.
Result<void> in_own_process(const std::function<void()>& work) {
  const pid_t child = ::fork();
  if (child == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    work();
    ::_exit(0);
  }
  int status = 0;
  rusage usage{};
  if (child < 0 || ::wait4(child, &status, 0, &usage) != child || status != 0) return failure("the fill failed");
  std::cerr << "  " << usage.ru_utime.tv_sec + usage.ru_stime.tv_sec << " s of processor time, " << usage.ru_maxrss / 1024 << " MiB\n";
  return {};
}

struct RegionStep {
  std::string row, member, words;
  std::string key;  // of a list or a number in the output, which shows that the work was done
  std::size_t expected = 0;
};

// A filled network with its real people: a writer at h1, a reader at h2, and a patient of h1 for each round.
class Region {
 public:
  Region(const std::filesystem::path& folder, const RegionSize& size, std::size_t people) : net_(folder), size_(size), grants_(people) {}

  Result<void> prepare() {
    say("filling the chains");
    TRY(const sup::Genesis genesis, net_.found(size_.blocks()));
    const RegionHistory history{genesis, size_};
    const SecretBytes passphrase(as_bytes(RegionNetwork::passphrase));
    std::array<std::filesystem::path, RegionNetwork::hospitals.size()> folders;
    std::ranges::transform(RegionNetwork::hospitals, folders.begin(), [&](const char* name) { return net_.path(name); });
    TRY_VOID(in_own_process([&] { must(write_unsynced(net_.path("bytes"), encode(fill_chains(history, folders, passphrase)))); }));
    TRY(const ChainBytes bytes, load<ChainBytes>(net_.path("bytes"), Wording("the chains' sizes")));
    note_sizes(bytes);
    say("enrolling the real people");
    TRY_VOID(net_.launch());
    TRY_VOID(enrol_people());
    say("filling the hospital");
    for (const char* name : RegionNetwork::hospitals) net_.stop(name);
    TRY_VOID(in_own_process([&] { fill_directories(history, folders, passphrase); }));
    TRY_VOID(in_own_process([&] { fill_records(history, folders.front(), passphrase); }));
    TRY_VOID(restart());
    // This makes the node index the log that the fill has left.
    TRY_VOID(net_.measure("h1", "hospital log --newest 1", false));
    say("taking the first backup");
    TRY_VOID(net_.measure("h1", backup, false));
    // The second one takes the tables that RocksDB has merged since the fill.
    TRY_VOID(net_.run("h1", backup));
    return {};
  }

  Result<void> restart() {
    for (const char* name : RegionNetwork::hospitals) TRY_VOID(net_.start(name));
    return {};
  }

  Result<void> measure_round(std::size_t round) {
    say("round " + std::to_string(round + 1));
    const std::string patient = patient_name(round), search = "hospital patients --most 50 --name ";
    const std::size_t namesakes = ((size_.patients + 7) / 8) + grants_.size();
    TRY(const std::string write, writing(round, 1));
    TRY_VOID(measure(round, {"first_scan", patient, "patient accesses", "accesses", 1}));
    TRY_VOID(measure(round, {"write", "writer", write, "records", 1}));
    TRY_VOID(measure(round, {"sync", patient, "patient sync", "records", 1}));
    TRY_VOID(measure(round, {"fetch", "reader", fetching(round) + "-again", "records", own_records}));
    const std::string open = "doctor emergency open --reason 1 --scan scan --patient " + patient + "/card";
    TRY(const nlohmann::json opened, measure(round, {"emergency_open", "reader", open, "entries", own_records + 1}));
    const std::string id = opened.at("case");
    TRY_VOID(measure(
        round, {"emergency_read", "reader", "doctor emergency read --all --case " + id + " --out " + id, "records", own_records + 1}));
    TRY_VOID(measure(round, {"first_page", patient, "patient accesses", "accesses", 4}));
    TRY_VOID(measure(round, {"search_records", "h1", "hospital records --newest 20", "records", 20}));
    TRY_VOID(measure(round, {"search_common_name", "h1", search + RegionHistory::common_name, "patients", std::min(50UL, namesakes)}));
    TRY_VOID(measure(round, {"search_full_name", "h1", search + full_name(), "patients", grants_.size()}));
    TRY_VOID(measure(round, {"backup", "h1", backup, "new_blobs", 1}));
    return {};
  }

  Result<void> measure_start(std::size_t round) {
    net_.stop("h1");
    TRY_VOID(measure(round, {"start", "h1", "hospital status", "records", size_.records + (grants_.size() * (own_records + 1))}));
    return {};
  }

  [[nodiscard]] bool were_all_right() const { return is_right_; }

  void print_beside(const Region& small, std::ostream& out) const {
    const auto mean = [](const std::vector<double>& all) { return std::reduce(all.begin(), all.end()) / static_cast<double>(all.size()); };
    for (const auto& [name, figures] : samples_) {
      nlohmann::ordered_json row{{"name", "region." + name}};
      for (const auto& [figure, values] : figures) {
        const double less = mean(small.samples_.at(name).at(figure)), more = mean(values);
        row[figure] = {{"small", rounded(less)}, {"large", rounded(more)}, {"ratio", rounded(more / less)}};
      }
      out << row.dump() << '\n';
    }
  }

 private:
  static constexpr std::size_t own_records = 10;
  static constexpr const char* backup = "hospital backup --out backup";

  static std::string patient_name(std::size_t round) { return "patient-" + std::to_string(round); }
  static std::string full_name() { return std::string("'") + RegionHistory::common_name + " Quist'"; }
  void say(const std::string& what) const { std::cerr << size_.records << " records: " << what << '\n'; }

  void note(const std::string& row, const RegionFigures& figures) {
    for (const auto& [name, value] : figures) samples_[row][name].push_back(value);
  }

  void note_sizes(const ChainBytes& bytes) {
    const auto each = [&](std::uint64_t all) { return static_cast<double>(all) / static_cast<double>(size_.records); };
    note("size", {{"records", size_.records}, {"patients", size_.patients}, {"emergencies", size_.emergencies}});
    note("chain_bytes", {{"med", each(bytes.med)}, {"sup", each(bytes.sup)}});
    note("chain_bytes_pruned", {{"med", each(bytes.pruned_med)}, {"med_expiring", each(bytes.slots)}, {"sup", each(bytes.pruned_sup)}});
  }

  // The last round counts round trips.
  Result<nlohmann::json> measure(std::size_t round, const RegionStep& step) {
    TRY(MeasuredCommand done, net_.measure(step.member, step.words, round + 1 == grants_.size()));
    const nlohmann::json& found = done.output[step.key];
    const bool is_right = found.is_array() ? found.size() == step.expected : found == step.expected;
    if (!is_right) say(step.row + " has a wrong number of " + step.key + ": " + found.dump());
    is_right_ = is_right_ && is_right;
    note(step.row, done.figures);
    return std::move(done.output);
  }

  // Makes new notes, and returns the command that writes them.
  Result<std::string> writing(std::size_t round, std::size_t count) {
    std::string words = "doctor write --patient " + patient_name(round) + "/card";
    for (std::size_t i = 0; i < count; ++i) {
      const std::string file = to_hex(rng_.bytes<8>()) + ".txt";
      TRY_VOID(write_unsynced(net_.path(file), as_bytes(to_hex(rng_.bytes<500>()))));
      words.append(" ").append(file);
    }
    return words;
  }

  [[nodiscard]] std::string fetching(std::size_t round) const {
    return "doctor fetch --new --grant " + grants_[round] + " --out fetched-" + std::to_string(round);
  }

  Result<void> invite(const std::string& name, const std::string& role, const std::string& hospital, const std::string& who) {
    TRY_VOID(net_.run(hospital, "hospital invite --role " + role + " --out " + name + ".invitation " + who));
    TRY_VOID(net_.run(name, role + " start " + name + ".invitation"));
    return net_.watch(name);
  }

  Result<void> enrol_people() {
    Bytes scan(512, 0xff);  // a template, and a mask by which all its bits are usable
    rng_.fill(ByteSpan(scan).first(256));
    TRY_VOID(write_unsynced(net_.path("scan"), scan));
    TRY_VOID(invite("writer", "doctor", "h1", "--name writer"));
    TRY_VOID(invite("reader", "doctor", "h2", "--name reader"));
    for (std::size_t round = 0; round < grants_.size(); ++round) {
      TRY_VOID(invite(patient_name(round), "patient", "h1", "--yes --known-as " + full_name()));
      TRY(const std::string write, writing(round, own_records));
      TRY_VOID(net_.run("writer", write));
    }
    for (std::size_t round = 0; round < grants_.size(); ++round)
      TRY_VOID(net_.run(patient_name(round), "patient biometrics enrol --scan scan"));
    for (std::size_t round = 0; round < grants_.size(); ++round) {
      TRY_VOID(wait_for_index(patient_name(round)));
      TRY_VOID(share(round));
    }
    return {};
  }

  Result<void> wait_for_index(const std::string& patient) {
    for (int tries = 0; tries < 150; ++tries) {
      TRY(const nlohmann::json synced, net_.run(patient, "patient sync"));
      if (synced.at("anchored") == own_records && synced.at("not_in_index") == 0) return {};
      std::this_thread::sleep_for(std::chrono::seconds(2));
    }
    return failure("a patient's index is not written");
  }

  Result<void> share(std::size_t round) {
    TRY_VOID(net_.run("reader", "doctor ask --hospital h1 --purpose treatment --patient " + patient_name(round) + "/card"));
    TRY_VOID(net_.run(patient_name(round), "patient sync"));
    TRY_VOID(net_.run("reader", "doctor sync"));
    TRY_VOID(net_.run(patient_name(round), "patient requests"));
    std::string words = "patient grant 1 --hours 24 --uses 5 --records 1.1";
    for (std::size_t i = 2; i <= own_records; ++i) words.append(",1.").append(std::to_string(i));
    TRY(const nlohmann::json granted, net_.run(patient_name(round), words));
    grants_[round] = granted.at("grant");
    TRY_VOID(net_.run("reader", "doctor sync"));
    TRY_VOID(net_.run("reader", fetching(round)));
    return {};
  }

  RegionNetwork net_;
  RegionSize size_;
  std::vector<std::string> grants_;  // by round
  SeededRng rng_{4};
  bool is_right_ = true;
  std::map<std::string, std::map<std::string, std::vector<double>>> samples_;  // by row and figure
};

}  // namespace

Result<void> run_region(const RegionOptions& options, std::ostream& out) {
  if (std::max(options.patients, options.emergencies) > options.records)
    return failure("--records must not be below --patients or --emergencies");
  const TemporaryFolder temporary;
  const std::filesystem::path folder = options.keep.empty() ? temporary.path() : options.keep;
  const std::size_t rounds = options.rounds + 1;
  Region small(folder / "small", {options.records / 10, options.patients / 10, options.emergencies / 10}, rounds);
  Region large(folder / "large", {options.records, options.patients, options.emergencies}, rounds);
  TRY_VOID(small.prepare());
  TRY_VOID(large.prepare());
  // No row should include the memory of indexing the fill, or the check of all tables that begins ten minutes after a start.
  for (Region* region : {&small, &large}) TRY_VOID(region->restart());
  for (const auto measure : {&Region::measure_round, &Region::measure_start}) {
    for (std::size_t round = 0; round < rounds; ++round) {
      for (Region* region : {&small, &large}) TRY_VOID((region->*measure)(round));
    }
  }
  large.print_beside(small, out);
  out.flush();  // removing the networks takes a while
  if (!small.were_all_right() || !large.were_all_right()) return failure("a command gave a wrong result");
  return {};
}

}  // namespace caduceus::bench
