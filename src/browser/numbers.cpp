// Has the functions of libc by which nlohmann/json and std::stoul read and write numbers. Those of wasi-libc would be a
// thirtieth of all that a phone loads, so the linker puts these in their place.
#include <cerrno>
#include <cstdarg>
#include <cstring>
#include <limits>

#include "browser/worker.h"
#include "core/base/check.h"

// REQUIRES: the text is a number of JSON, and nothing else.
extern "C" double __wrap_strtod(const char* text, char** end) {
  const std::size_t size = std::strlen(text);
  if (end != nullptr) *end = const_cast<char*>(text + size);
  return caduceus::worker::number_of(text, size);
}

namespace {

// Reads decimal digits, and a minus before them if the type has a sign. REQUIRES: the base is 10 (CHECK).
template <class Integer>
Integer read_integer(const char* text, char** end, int base) {
  CHECK(base == 10);
  using Limits = std::numeric_limits<Integer>;
  const bool is_negative = Limits::is_signed && *text == '-';
  Integer value = 0;
  for (text += is_negative ? 1 : 0; *text >= '0' && *text <= '9'; ++text) {
    if (__builtin_mul_overflow(value, 10, &value) || __builtin_add_overflow(value, is_negative ? '0' - *text : *text - '0', &value)) {
      errno = ERANGE;
      value = is_negative ? Limits::min() : Limits::max();
    }
  }
  if (end != nullptr) *end = const_cast<char*>(text);
  return value;
}

}  // namespace

extern "C" unsigned long long __wrap_strtoull(const char* text, char** end, int base) {
  return read_integer<unsigned long long>(text, end, base);
}
extern "C" long long __wrap_strtoll(const char* text, char** end, int base) { return read_integer<long long>(text, end, base); }
extern "C" unsigned long __wrap_strtoul(const char* text, char** end, int base) { return read_integer<unsigned long>(text, end, base); }

// Knows only the four hexadecimal digits by which a character is escaped, "%04x" and "%.4X" (CHECK).
extern "C" int __wrap_snprintf(char* out, std::size_t size, const char* format, ...) {
  std::string text;
  va_list values;
  va_start(values, format);
  for (std::string_view rest = format; !rest.empty();) {
    const bool is_plain = rest.front() != '%';
    if (is_plain) {
      text.push_back(rest.front());
    } else {
      CHECK(rest.starts_with("%04x") || rest.starts_with("%.4X"));
      text += caduceus::to_hex(caduceus::big_endian(static_cast<std::uint16_t>(va_arg(values, unsigned))));
    }
    rest.remove_prefix(is_plain ? 1 : 4);
  }
  va_end(values);
  CHECK(text.size() < size);
  std::memcpy(out, text.c_str(), text.size() + 1);
  return static_cast<int>(text.size());
}
