// Holds everything that caduceus-reader says, and the exit status of each problem.
#pragma once

#include <string>

#include "core/base/wording.h"

namespace caduceus::reader {

using Message = Wording;

// Problem ends the program. Callers rely on its exit status (docs/operate/gateways.md).
struct Problem {
  int exit_status;
  Message message;
};

// Error is a problem with its untranslated detail: an option, a path, or the text of a library.
struct Error {
  Problem problem;
  std::string detail{};
};

constexpr Problem reader_failed{1, "The reader failed. Unplug it, plug it in and try again."_t};
constexpr Problem cannot_write{1, "The picture cannot be saved. Check the path, its permissions and the free space."_t};
constexpr Problem folder_not_empty{1, "The folder is not empty. Choose a new one, so that different fingers are not mixed."_t};
constexpr Problem bad_option{2, "An option or its value is not valid. See caduceus-reader --help."_t};
constexpr Problem needs_one_mode{2, "Give one of --out DIR, --stdout and --list. See caduceus-reader --help."_t};
constexpr Problem no_reader{3, "No fingerprint reader was found. Plug in a supported reader (see gateways.md)."_t};
constexpr Problem no_pictures{4,
                              "This reader matches fingers on its own chip and gives no pictures. Use another reader (see gateways.md)."_t};
constexpr Problem no_finger{5, "No finger was read in time. Try again: touch the reader for a second, then lift the finger."_t};
constexpr Problem no_permission{6, "You have no permission to use the reader. Ask an administrator to add the udev rule in gateways.md."_t};
constexpr Problem reader_busy{6, "The reader is busy. Close other programs that use it, such as fprintd, and try again."_t};

constexpr Message first_touch = "Touch the reader for a second, then lift the finger."_t;
constexpr Message next_touch = "Touch it again with the same finger, then lift it."_t;
constexpr Message swipe = "Swipe slowly across the reader, with the same finger each time."_t;
constexpr Message retry_unclear = "The picture was not clear. Wipe the reader and try again."_t;
constexpr Message retry_slower = "That was too short. Try again more slowly."_t;
constexpr Message retry_centre = "Put the finger in the middle of the reader and try again."_t;
constexpr Message retry_lift = "Lift the finger, then try again."_t;
constexpr Message saved = "The fingerprints are saved. Delete this folder after use: "_t;
constexpr Message with_pictures = "gives pictures"_t;
constexpr Message without_pictures = "gives no pictures and cannot be used"_t;

constexpr Message help = R"(Capture fingerprint pictures from a USB reader.

Usage: caduceus-reader --out DIR | --stdout | --list [OPTIONS]
  --out DIR      Save touches of one finger as DIR/touch_N.pgm. DIR must be new or empty.
  --stdout       Write one touch to standard output as binary PGM.
  --list         List the connected readers.
  --touches N    Number of touches for --out: 1 to 20 (default 4).
  --seconds N    Time to wait for each touch: 1 to 3600 (default 30).
  --lang en|zh   Language of messages (default: from the locale).
  --version      Show the version.
  --help         Show this help.

Exit status: 0 done; 1 other failure; 2 wrong usage; 3 no reader; 4 the reader gives no pictures;
5 no finger in time; 6 no permission, or the reader is busy.
)"_t;

}  // namespace caduceus::reader
