// WebAssembly has no exceptions here: a test that throws ends the run.
#include <cstdlib>

extern "C" void* __cxa_allocate_exception(std::size_t /*size*/) noexcept { std::abort(); }
extern "C" void __cxa_throw(void* /*what*/, void* /*type*/, void* /*destructor*/) { std::abort(); }
