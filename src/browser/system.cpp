// Gives the client randomness and a way to stop.
#include "host/runtime/system.h"

#include <wasi/api.h>

#include "browser/worker.h"

namespace caduceus {

void SystemRandom::fill(ByteSpan out) { CHECK(__wasi_random_get(out.data(), out.size()) == 0); }

void halt(const std::string& why) {
  worker::give(worker::Gift::last_words, as_bytes(why));
  std::abort();
}

void check_failed(const char* /*what*/, const char* file, int line) { halt(std::string(file) + ":" + std::to_string(line)); }

}  // namespace caduceus

// libc++ would print these words, which takes all of stdio.
extern "C" void abort_message(const char* format, ...) { caduceus::halt(format); }
void std::__libcpp_verbose_abort(const char* format, ...) { caduceus::halt(format); }

// libc++ describes its classes for dynamic_cast and catch, and the module has neither. These empty tables of the describing
// classes keep their code out. The linker refuses the module if anything wants that code after all.
extern "C" {
extern const char no_class_info[16] asm("_ZTVN10__cxxabiv117__class_type_infoE") = {};
extern const char no_single_base_info[16] asm("_ZTVN10__cxxabiv120__si_class_type_infoE") = {};
extern const char no_many_bases_info[16] asm("_ZTVN10__cxxabiv121__vmi_class_type_infoE") = {};
}
