// Shares a chosen summary as a SMART Health Link, and follows its uses (docs/protocol.md, "Health links").
#pragma once

#include "client/patient/wallet.h"

namespace caduceus {

// Asks the hosts of open links for their uses, repeats unconfirmed revocations, and revokes a link that has a corrected,
// withdrawn or erased record. Returns 0 if nothing has changed. A wallet without an open link sends nothing.
std::size_t look_after_links(Wallet& wallet, std::vector<std::string>& troubles);

struct LinkUseRow {
  Time time;
  std::string link, label;
  std::string recipient;  // as they have named themselves
  CADUCEUS_KEYS(LinkUseRow, time, link, label, recipient);
};
// Asks every linked hospital, since the wallet may not know a link that a lost device made.
void fetch_all_links(Wallet& wallet, std::vector<std::string>& troubles);
// Adds a line for each known use.
std::vector<LinkUseRow> say_link_uses(const Wallet& wallet, Report& report);

}  // namespace caduceus
