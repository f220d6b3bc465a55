// Declares what a browser's connections need beyond host/net/client.h.
#pragma once

namespace caduceus::browser {

// Tells the servers, in one request, of all connections that were closed since the last call, so that they free their sessions.
// A server that is not told forgets a silent session by itself.
void end_closed_sessions();

}  // namespace caduceus::browser
