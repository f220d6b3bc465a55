// A receipt comes from anybody who wants to show something.
#include "client/network/receipt_file.h"
#include "core/base/check.h"
#include "test/fuzz/target.h"

namespace caduceus::fuzz {

// What is accepted has one text, but for white space, and can be checked whatever it says.
FUZZ_TARGET(receipt) {
  static const sup::Genesis genesis = [] {
    sup::Genesis made;
    made.hospitals.items.push_back({{Role::hospital, {"h1"}, 1}, {G2::generator(), {}}});
    return made;
  }();
  const NetworkId net{7};
  const CheckedReceipt receipt = parse_receipt(as_text(input), net);
  accepted = receipt.has_value();
  if (!accepted) return;
  CHECK(parse_receipt(receipt_text(net, *receipt), net) == *receipt);
  static_cast<void>(check_receipt(genesis, *receipt));
}

}  // namespace caduceus::fuzz
