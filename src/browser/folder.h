// Is a wallet's folder in a browser: files and tables lie in memory, and each change is an entry of the worker's log
// (docs/formats.md, "A browser's storage"). folder.cpp gives the client what host/store gives it on a computer.
#pragma once

#include <string_view>

namespace caduceus::browser {

inline constexpr std::string_view folder = "/wallet";
// Files below this pass between the wallet and a page. They may be records in the clear, and never reach the log.
inline constexpr std::string_view received = "/wallet/received/";

// Erases all files and tables.
void clear_folder();

}  // namespace caduceus::browser
