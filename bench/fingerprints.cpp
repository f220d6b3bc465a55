#include "bench/fingerprints.h"

#include <algorithm>
#include <ctime>
#include <map>
#include <nlohmann/json.hpp>
#include <numeric>
#include <random>
#include <set>

#include "core/finger/finger_code.h"
#include "host/picture/picture_file.h"
#include "host/store/durable_file.h"

namespace caduceus::bench {
namespace {

constexpr std::size_t touches_enrolled = 4;
constexpr std::size_t touches_scanned = 2;
constexpr std::size_t draws_a_finger = 28;

using FingerFiles = std::map<std::string, std::set<std::filesystem::path>>;
// A finger's touches. One that was refused is empty.
using FingerTouches = std::vector<std::optional<finger::Touch>>;

struct FingerCounts {
  std::size_t touches = 0, refused_touches = 0;
  std::size_t trials = 0, trials_with_refused_touch = 0, failed_enrolments = 0;
  std::size_t genuine_pairs = 0, false_rejects = 0, genuine_bits = 0;
  std::size_t impostor_pairs = 0, false_accepts = 0, nearest_impostor = finger::code_bits;
  std::size_t reading_us = 0;
};

struct FingerTrial {
  finger::Code enrolled;
  finger::Code scanned;
};

Result<FingerFiles> list_fingers(const std::filesystem::path& folder) {
  const std::set<std::string> endings{".bmp", ".jpeg", ".jpg", ".pgm", ".png", ".tif", ".tiff"};
  FingerFiles fingers;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    const std::string name = entry.path().stem().string();
    std::string ending = entry.path().extension().string();
    for (char& letter : ending) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
    const std::size_t cut = name.rfind('_');
    if (cut != std::string::npos && !name.starts_with('.') && endings.contains(ending)) fingers[name.substr(0, cut)].insert(entry.path());
  }
  if (error) return failure("cannot read {0}: {1}", {folder.string(), error.message()});
  return fingers;
}

Result<FingerTouches> read_finger(const std::set<std::filesystem::path>& files, FingerCounts& counts) {
  FingerTouches touches;
  for (const auto& path : files) {
    TRY(const SecretBytes file, read_whole(path, std::size_t{1} << 28));
    const std::clock_t start = std::clock();
    auto touch = decode_picture(file.expose()).and_then(finger::read_touch);
    counts.reading_us += static_cast<std::size_t>((std::clock() - start) * 1'000'000 / CLOCKS_PER_SEC);
    ++counts.touches;
    if (!touch) ++counts.refused_touches;
    touches.push_back(touch ? std::optional(*std::move(touch)) : std::nullopt);
  }
  return touches;
}

// Draws six different touches. A refusal ends the trial: nothing is tried again.
std::optional<FingerTrial> draw_trial(FingerTouches& touches, std::mt19937& random, FingerCounts& counts) {
  ++counts.trials;
  std::vector<finger::Touch> drawn;
  for (std::size_t i = 0; i < touches_enrolled + touches_scanned; ++i) {
    std::swap(touches[i], touches[i + random() % (touches.size() - i)]);
    if (touches[i]) drawn.push_back(*touches[i]);
  }
  if (drawn.size() < touches_enrolled + touches_scanned) {
    ++counts.trials_with_refused_touch;
    return std::nullopt;
  }
  auto enrolled = finger::code_of(std::span(drawn).first(touches_enrolled), finger::Use::enrol);
  if (!enrolled) {
    ++counts.failed_enrolments;
    return std::nullopt;
  }
  return FingerTrial{*std::move(enrolled), finger::code_of(std::span(drawn).last(touches_scanned), finger::Use::open).value()};
}

// Compares each enrolment with each scan. REQUIRES: the trials are of different fingers.
void compare_trials(const std::vector<FingerTrial>& trials, FingerCounts& counts) {
  for (const FingerTrial& patient : trials) {
    for (const FingerTrial& person : trials) {
      const std::size_t wrong = finger::wrong_bits(patient.enrolled, person.scanned);
      if (&patient == &person) {
        ++counts.genuine_pairs;
        counts.genuine_bits += wrong;
        if (wrong > finger::tolerance) ++counts.false_rejects;
      } else {
        ++counts.impostor_pairs;
        counts.nearest_impostor = std::min(counts.nearest_impostor, wrong);
        if (wrong <= finger::tolerance) ++counts.false_accepts;
      }
    }
  }
}

nlohmann::ordered_json finger_report(std::size_t fingers, std::size_t skipped, const FingerCounts& counts) {
  using Figure = nlohmann::ordered_json;
  const auto ratio = [](std::size_t part, std::size_t whole) {
    return whole == 0 ? Figure() : Figure(static_cast<double>(part) / static_cast<double>(whole));
  };
  return {{"fingers", fingers},
          {"genuine_pairs", counts.genuine_pairs},
          {"impostor_pairs", counts.impostor_pairs},
          {"false_reject_rate", ratio(counts.false_rejects, counts.genuine_pairs)},
          {"false_accept_rate", ratio(counts.false_accepts, counts.impostor_pairs)},
          {"false_reject_rate_with_refusals", ratio(counts.trials - counts.genuine_pairs + counts.false_rejects, counts.trials)},
          {"false_rejects", counts.false_rejects},
          {"false_accepts", counts.false_accepts},
          {"touches", counts.touches},
          {"refused_touches", counts.refused_touches},
          {"trials", counts.trials},
          {"trials_with_refused_touch", counts.trials_with_refused_touch},
          {"failed_enrolments", counts.failed_enrolments},
          {"fingers_with_too_few_files", skipped},
          {"tolerance", finger::tolerance},
          {"mean_genuine_bits", ratio(counts.genuine_bits, counts.genuine_pairs)},
          {"least_impostor_bits", counts.impostor_pairs == 0 ? Figure() : Figure(counts.nearest_impostor)},
          {"ms_per_touch", ratio(counts.reading_us / 1000, counts.touches)}};
}

}  // namespace

Result<nlohmann::ordered_json> measure_fingerprints(const std::filesystem::path& folder) {
  TRY(FingerFiles files, list_fingers(folder));
  const std::size_t skipped = std::erase_if(files, [](const auto& one) { return one.second.size() < touches_enrolled + touches_scanned; });
  if (files.empty()) return failure("{0} has no finger with six pictures named FINGER_TOUCH.ext", {folder.string()});
  FingerCounts counts;
  std::vector<FingerTouches> fingers;
  for (const auto& [name, paths] : files) {
    TRY(fingers.emplace_back(), read_finger(paths, counts));
  }
  std::mt19937 random(1);
  for (std::size_t draw = 0; draw < draws_a_finger; ++draw) {
    std::vector<FingerTrial> trials;
    for (FingerTouches& touches : fingers) {
      if (auto trial = draw_trial(touches, random, counts)) trials.push_back(*std::move(trial));
    }
    compare_trials(trials, counts);
  }
  return finger_report(fingers.size(), skipped, counts);
}

}  // namespace caduceus::bench
