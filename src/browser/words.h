// Gives the client its words (client/words) out of a file that the worker has loaded. A phone loads one language, and of it
// only what a wallet says: all words would be a fifth of the module.
#pragma once

#include "core/base/bytes.h"

namespace caduceus::browser {

// Takes keys and texts in turn, each ended by a zero byte; write_words.cpp says what the keys are. They are what is said
// from now on, whichever language is asked for.
void take_words(ByteView file);

}  // namespace caduceus::browser
