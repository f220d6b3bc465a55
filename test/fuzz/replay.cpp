// The main() of `fuzz` where libFuzzer is not linked: FUZZ=NAME fuzz -runs=N -seed=S FOLDER. It hands the target the seeds in FOLDER, then
// mutants of them until there were N runs, the same ones for the same S. So every compiler builds and runs the targets, and what was once found stays found.
#include <algorithm>
#include <charconv>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <optional>

#include "core/base/check.h"
#include "core/base/rng.h"
#include "test/fuzz/target.h"

extern "C" int LLVMFuzzerInitialize(int* count, char*** arguments);
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);
extern "C" std::size_t LLVMFuzzerCustomMutator(std::uint8_t* data, std::size_t size, std::size_t most, unsigned seed);

namespace {

using namespace caduceus;

SeededRng& rng() {
  static SeededRng instance(1);
  return instance;
}

Bytes read_file(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary);
  CHECK(file.good());
  return {std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
}

Bytes mutant_of(const Bytes& seed) {
  Bytes mutant = seed;
  mutant.resize(std::max<std::size_t>(4096, 2 * seed.size()));
  mutant.resize(LLVMFuzzerCustomMutator(mutant.data(), seed.size(), mutant.size(), static_cast<unsigned>(rng().next())));
  return mutant;
}

// Reads the number of an argument like "-runs=300".
std::optional<std::uint64_t> number_after(std::string_view option, std::string_view argument) {
  if (!argument.starts_with(option)) return std::nullopt;
  argument.remove_prefix(option.size());
  std::uint64_t number = 0;
  if (std::from_chars(argument.data(), argument.data() + argument.size(), number).ec != std::errc()) return std::nullopt;
  return number;
}

void run(const Bytes& input) {
  fuzz::accepted = false;
  // A copy of exactly the input's size, so that ASan sees each byte read beyond it.
  const std::unique_ptr<Byte[]> copy(new Byte[input.size()]);
  std::ranges::copy(input, copy.get());
  LLVMFuzzerTestOneInput(copy.get(), input.size());
}

}  // namespace

extern "C" std::size_t LLVMFuzzerMutate(std::uint8_t* data, std::size_t size, std::size_t most) {
  const std::uint64_t kind = rng().below(4);
  if (size == 0 || (kind == 0 && size < most)) {
    data[size] = static_cast<Byte>(rng().next());
    return size + 1;
  }
  if (kind == 1) return static_cast<std::size_t>(rng().below(size));
  data[rng().below(size)] ^= static_cast<Byte>(1U << rng().below(8));
  return size;
}

int main(int count, char** arguments) {
  LLVMFuzzerInitialize(&count, &arguments);
  const auto wanted = number_after("-runs=", count == 4 ? arguments[1] : ""), seed = number_after("-seed=", count == 4 ? arguments[2] : "");
  if (!wanted || !seed) {
    std::fprintf(stderr, "use: FUZZ=NAME fuzz -runs=N -seed=S FOLDER (this build has no libFuzzer, whose options preset asan takes)\n");
    return 2;
  }
  rng() = SeededRng(*seed);
  std::vector<std::filesystem::path> paths;
  for (const auto& entry : std::filesystem::directory_iterator(arguments[3])) paths.push_back(entry.path());
  std::ranges::sort(paths);

  std::vector<Bytes> seeds;
  for (const auto& path : paths) {
    std::printf("%s\n", path.filename().c_str());
    std::fflush(stdout);
    seeds.push_back(read_file(path));
    run(seeds.back());
    const std::string name = path.filename().string();
    CHECK(fuzz::accepted == name.starts_with("valid") || name.starts_with("found"));
  }
  CHECK(!seeds.empty());
  std::size_t accepted = 0, mutants = 0;
  for (; seeds.size() + mutants < *wanted; ++mutants) {
    run(mutant_of(seeds[mutants % seeds.size()]));
    accepted += fuzz::accepted ? 1U : 0U;
  }
  std::printf("%zu seeds; %zu of %zu mutants accepted\n", seeds.size(), accepted, mutants);
  return 0;
}
