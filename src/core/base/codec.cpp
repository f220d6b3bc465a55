#include "core/base/codec.h"

namespace caduceus {

// Of an inline function the linker may keep the copy that was optimised least, and that one copies byte by byte.
void Writer::append(ByteView bytes) { out_.insert(out_.end(), bytes.begin(), bytes.end()); }

}  // namespace caduceus
