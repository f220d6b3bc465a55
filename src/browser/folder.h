// Is a wallet's folder in a browser: files and tables lie in memory, and each change is an entry of the worker's log
// (docs/reference/formats.md, "A browser's storage"). folder.cpp gives the client what host/store gives it on a computer.
#pragma once

#include <string_view>

namespace caduceus::browser {

inline constexpr std::string_view folder = "/wallet";
// While keys are replaced: the new wallet until it is enrolled, and from then on the old one.
inline constexpr std::string_view next_folder = "/next", old_folder = "/old";
// Files below this pass between the wallet and a page. They may be records in the clear, and never reach the log.
inline constexpr std::string_view received = "/wallet/received/";

// Erases all files and tables.
void clear_folder();
// Erases the files and tables of one folder, and leaves nothing of them in the log.
void erase_folder(std::string_view which);
// Makes the wallet the old one, and the next one the wallet, in one atomic write. REQUIRES: neither is open, and there is
// no old one.
void switch_to_next_folder();

}  // namespace caduceus::browser
