// Says for each kind of change whether a clerk may make it alone, and what it does (docs/protocol.md §4, "Orders").
// A kind that has no rule of its own here needs approval.
#pragma once

#include "core/roles/hospital/lifecycle/orders.h"

namespace caduceus::roles {

// Returns the patient or doctor whom the change is about. Errors: Reject::record_unknown.
[[nodiscard]] Checked<Identity> subject_of_change(const WriteSet& step, const OrderedChange& change);
// `has_code`: the clerk made the patient's valid code, and so could use it anyway.
[[nodiscard]] bool needs_approval(const WriteSet& step, const OrderedChange& change, bool has_code, Time now);
// Returns a linked patient for whom the hospital's feeds could take the entry that gets or has a number. A linked entry's
// own re-admission or new name has none, since its own patient must be told.
[[nodiscard]] std::optional<Identity> namesake_at_risk(const WriteSet& step, const OrderedChange& change);
// Returns a hash of what an approver relies on: the register entry, the representative and the keys.
[[nodiscard]] Bytes32 order_basis(const WriteSet& step, const Order& order);

// Does what precedes the approval: keeps a code, which does not work yet, or hides a record.
[[nodiscard]] Checked<void> begin_change(WriteSet& step, const OrderContext& context, const PlaceOrder& request);
// Does what the approval allows.
[[nodiscard]] Checked<NumberChange> make_change(WriteSet& step, const OrderContext& context, const OrderedChange& change);
// Takes back what an open order has done, when it ends without effect.
void abandon_change(WriteSet& step, const Order& order, Time now);

// Returns the state that an open order has reached by the use or cancellation of its code, or the erasure of its record.
[[nodiscard]] OrderState progress_of_change(const WriteSet& step, const OrderContext& context, const Order& order);

}  // namespace caduceus::roles
