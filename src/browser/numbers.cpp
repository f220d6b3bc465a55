// Has the two functions of libc by which nlohmann/json reads and writes numbers. Those of wasi-libc would be a thirtieth
// of all that a phone loads, so the linker puts these in their place.
#include <cstdarg>
#include <cstring>

#include "browser/worker.h"
#include "core/base/check.h"

// REQUIRES: the text is a number of JSON, and nothing else.
extern "C" double __wrap_strtod(const char* text, char** end) {
  const std::size_t size = std::strlen(text);
  if (end != nullptr) *end = const_cast<char*>(text + size);
  return caduceus::worker::number_of(text, size);
}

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
