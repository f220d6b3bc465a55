#include "core/roles/doctor/patient_names.h"

#include <algorithm>
#include <array>

#include "core/base/shown_text.h"

namespace caduceus::roles {
namespace {

// Latin letters with accents, in the order of Unicode: from this one on, up to the next, they stand for the plain letter.
struct Accented {
  char32_t first;
  char plain;
};
constexpr std::array accented{
    Accented{0xc0, 'a'},   Accented{0xc7, 'c'},   Accented{0xc8, 'e'},   Accented{0xcc, 'i'},   Accented{0xd0, 'd'},
    Accented{0xd1, 'n'},   Accented{0xd2, 'o'},   Accented{0xd9, 'u'},   Accented{0xdd, 'y'},   Accented{0xde, 't'},
    Accented{0xdf, 's'},   Accented{0xe0, 'a'},   Accented{0xe7, 'c'},   Accented{0xe8, 'e'},   Accented{0xec, 'i'},
    Accented{0xf0, 'd'},   Accented{0xf1, 'n'},   Accented{0xf2, 'o'},   Accented{0xf9, 'u'},   Accented{0xfd, 'y'},
    Accented{0xfe, 't'},   Accented{0xff, 'y'},   Accented{0x100, 'a'},  Accented{0x106, 'c'},  Accented{0x10e, 'd'},
    Accented{0x112, 'e'},  Accented{0x11c, 'g'},  Accented{0x124, 'h'},  Accented{0x128, 'i'},  Accented{0x134, 'j'},
    Accented{0x136, 'k'},  Accented{0x139, 'l'},  Accented{0x143, 'n'},  Accented{0x14c, 'o'},  Accented{0x154, 'r'},
    Accented{0x15a, 's'},  Accented{0x162, 't'},  Accented{0x168, 'u'},  Accented{0x174, 'w'},  Accented{0x176, 'y'},
    Accented{0x179, 'z'},  Accented{0x17f, 's'},  Accented{0x1ea0, 'a'}, Accented{0x1eb8, 'e'}, Accented{0x1ec8, 'i'},
    Accented{0x1ecc, 'o'}, Accented{0x1ee4, 'u'}, Accented{0x1ef2, 'y'},
};
constexpr char32_t end_of_latin_1 = 0x180, vietnamese = 0x1ea0, end_of_vietnamese = 0x1efa;

char32_t code_point(std::string_view character) {
  const auto first = static_cast<unsigned char>(character.front());
  if (character.size() == 1) return first;
  char32_t code = first & (0xffU >> (character.size() + 1));
  for (const char c : character.substr(1)) code = code << 6U | (static_cast<unsigned char>(c) & 0x3fU);
  return code;
}

bool has_accent(char32_t c) { return (c >= accented.front().first && c < end_of_latin_1) || (c >= vietnamese && c < end_of_vietnamese); }
bool is_left_out(char32_t c) {
  const bool is_accent_alone = c >= 0x300 && c < 0x370;
  return (c >= '0' && c <= '9') || c == '\'' || c == 0x2019 || is_accent_alone;
}
bool is_letter(char32_t c) { return (c >= 'a' && c <= 'z') || (c >= 0x180 && (c < 0x2000 || c >= 0x2070) && c != 0x3000 && c != 0x30fb); }
// Names in these characters are written without a space between their parts.
bool is_east_asian(char32_t c) { return c >= 0x2e80; }

// The words of a name, in an order that does not depend on how it is written.
std::vector<std::u32string> words_of(std::string_view name) {
  std::vector<std::u32string> words(1);
  while (!name.empty()) {
    const std::size_t size = character_size(name);
    char32_t c = size == 0 ? U'0' : code_point(name.substr(0, size));  // what is no UTF-8 is left out, too
    name.remove_prefix(std::max<std::size_t>(size, 1));
    if (is_left_out(c)) continue;
    if (c >= 'A' && c <= 'Z') c += 'a' - 'A';
    if (c == 0xdf) words.back() += U's';  // ß is ss
    if (has_accent(c)) c = static_cast<char32_t>(std::prev(std::ranges::upper_bound(accented, c, {}, &Accented::first))->plain);
    if (!is_letter(c) || is_east_asian(c)) words.emplace_back();
    if (is_letter(c)) words.back() += c;
    if (is_east_asian(c)) words.emplace_back();
  }
  std::erase(words, std::u32string());
  std::ranges::sort(words);
  return words;
}

}  // namespace

bool is_same_name(std::string_view one, std::string_view other) { return words_of(one) == words_of(other); }

std::optional<Identity> patient_of(const WriteSet& step, const PatientNumber& number) {
  std::optional<Identity> found;
  step.for_each_under(patient_numbers, {}, [&](const Identity& patient, const PatientNumbers& hers) {
    if (std::ranges::find(hers.items, number) != hers.items.end()) found = patient;
    return !found;
  });
  return found;
}

void learn_numbers(WriteSet& step, const Identity& patient, const std::vector<PatientNumber>& numbers) {
  PatientNumbers hers = step.get(patient_numbers, patient).value_or(PatientNumbers{});
  const std::size_t before = hers.items.size();
  for (const PatientNumber& number : numbers) {
    const bool is_new = std::ranges::find(hers.items, number) == hers.items.end() && !patient_of(step, number);
    if (is_new && hers.items.size() < most_numbers) hers.items.push_back(number);
  }
  if (hers.items.size() > before) step.put(patient_numbers, patient, hers);
}

}  // namespace caduceus::roles
