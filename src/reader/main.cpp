// Implements the command line of caduceus-reader (docs/operate/gateways.md). Prompts and errors go to standard error.
#include <sys/stat.h>

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <optional>

#include "core/base/version.h"
#include "reader/device.h"

namespace caduceus::reader {
namespace {

Language language_of_locale() {
  for (const char* variable : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
    const char* const value = std::getenv(variable);  // NOLINT(concurrency-mt-unsafe): nobody sets it
    if (value != nullptr && *value != '\0') return std::string_view(value).starts_with("zh") ? Language::chinese : Language::english;
  }
  return Language::english;
}

struct Options {
  bool help = false, version = false, list = false, to_stdout = false;
  std::filesystem::path folder;
  std::optional<unsigned> touches, seconds;
  Language language = language_of_locale();
  std::optional<Error> first_error;
};

bool set_count(std::optional<unsigned>& count, const std::string& text, unsigned most) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count.emplace());
  return error == std::errc{} && *end == '\0' && *count >= 1 && *count <= most;
}

bool set_flag(Options& options, const std::string& name) {
  if (name == "--help" || name == "-h") return options.help = true;
  if (name == "--version") return options.version = true;
  if (name == "--list") return options.list = true;
  if (name == "--stdout") return options.to_stdout = true;
  return false;
}

bool set_value(Options& options, const std::string& name, const std::string& value) {
  if (name == "--touches") return set_count(options.touches, value, 20);
  if (name == "--seconds") return set_count(options.seconds, value, 3600);
  if (name == "--out") return !options.folder.assign(value).empty();
  if (name != "--lang" || (value != "en" && value != "zh")) return false;
  options.language = value == "zh" ? Language::chinese : Language::english;
  return true;
}

// Reads on after an error, so that a later --lang applies to its message.
Options parse_options(const std::vector<std::string>& arguments) {
  Options options;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    std::string name = arguments[i], value;
    if (set_flag(options, name)) continue;
    if (const auto equals = name.find('='); equals != std::string::npos) {
      value = name.substr(equals + 1);
      name.resize(equals);
    } else if (i + 1 < arguments.size() && !arguments[i + 1].starts_with("--")) {
      value = arguments[++i];
    }
    if (!set_value(options, name, value) && !options.first_error) options.first_error = Error{bad_option, name};
  }
  return options;
}

std::optional<Error> print(const std::string& bytes) {
  if (std::cout << bytes << std::flush) return std::nullopt;
  return Error{cannot_write};
}

std::string list_of(const std::vector<Device>& devices, Language language) {
  std::string lines;
  for (const Device& device : devices) {
    lines += device.name + " (" + device.driver +
             "): " + std::string((device.gives_pictures ? with_pictures : without_pictures).in(language)) + "\n";
  }
  return lines;
}

tl::expected<std::string, Error> take_touch(const Device& device, const Options& options) {
  return device.capture(options.seconds.value_or(30), [&](const Message& advice) { std::cerr << advice.in(options.language) << '\n'; });
}

// Writes no file before the last touch, so that an abandoned capture leaves no fingerprint behind.
std::optional<Error> save_touches(const Device& device, const Options& options) {
  umask(S_IRWXG | S_IRWXO);
  std::error_code error;
  std::filesystem::create_directories(options.folder, error);
  const bool is_empty = !error && std::filesystem::is_empty(options.folder, error);
  if (!is_empty) return Error{error ? cannot_write : folder_not_empty, options.folder};

  const unsigned count = options.touches.value_or(4);
  std::vector<std::string> pictures;
  while (pictures.size() < count) {
    const Message& press = pictures.empty() ? first_touch : next_touch;
    std::cerr << '[' << pictures.size() + 1 << '/' << count << "] " << (device.needs_swipe ? swipe : press).in(options.language) << '\n';
    auto picture = take_touch(device, options);
    if (!picture) return picture.error();
    pictures.push_back(std::move(*picture));
  }
  for (unsigned i = 0; i < count; ++i) {
    const auto path = options.folder / ("touch_" + std::to_string(i + 1) + ".pgm");
    std::ofstream file(path, std::ios::binary);
    if (!(file << pictures[i] << std::flush)) return Error{cannot_write, path};
  }
  return print(std::string(saved.in(options.language)) + options.folder.string() + "\n");
}

std::optional<Error> run(const Options& options) {
  if (options.help) return print(std::string(help.in(options.language)));
  if (options.version) return print(std::string("caduceus-reader ") + release_version() + " (commit " + source_commit() + ")\n");
  if (options.first_error) return options.first_error;
  const bool to_folder = !options.folder.empty();
  if (int{options.list} + int{options.to_stdout} + int{to_folder} != 1) return Error{needs_one_mode};
  if (options.touches && !to_folder) return Error{bad_option, "--touches"};

  const std::vector<Device> devices = connected_devices();
  if (devices.empty()) return Error{no_reader};
  if (options.list) return print(list_of(devices, options.language));
  const auto device = std::ranges::find_if(devices, &Device::gives_pictures);
  if (device == devices.end()) return Error{no_pictures, devices.front().name};
  if (to_folder) return save_touches(*device, options);
  const auto picture = take_touch(*device, options);
  return picture ? print(*picture) : picture.error();
}

}  // namespace
}  // namespace caduceus::reader

int main(int argc, char** argv) {
  const auto options = caduceus::reader::parse_options({argv + 1, argv + argc});
  const auto error = caduceus::reader::run(options);
  if (!error) return 0;
  std::cerr << error->problem.message.in(options.language) << (error->detail.empty() ? "" : " (" + error->detail + ")") << '\n';
  return error->problem.exit_status;
}
