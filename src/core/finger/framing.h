// Cuts a print out of its picture, and brings it to one scale. The scale comes from the ridges themselves, because the
// resolution that a file names is often missing or false.
#pragma once

#include <tl/expected.hpp>

#include "core/finger/picture.h"
#include "core/finger/plane.h"

namespace caduceus::finger {

// Returns the print without its blank margins, at the working period.
// Errors: not_a_picture, too_large, too_small, faint, partial.
[[nodiscard]] tl::expected<Plane, Problem> framed(const Picture& picture);

}  // namespace caduceus::finger
