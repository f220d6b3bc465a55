// Defines what a quorum of SUP's replicas said (docs/protocol.md §8): that they voted for a block of a view, that
// they hold its certificate, or that a view has timed out.
#pragma once

#include <optional>

#include "core/base/codec.h"
#include "core/base/number.h"
#include "core/chain/committee.h"
#include "core/crypto/one_time_string.h"

namespace caduceus {

using BlockHash = Bytes32;

// Return what replicas sign. Each statement has a tag of its own, so that no signature passes for another. Here and
// below `net` is the name of the committee's epoch (committee_chain.h).
Bytes vote_statement(const NetworkId& net, View view, const BlockHash& block);
Bytes timeout_statement(const NetworkId& net, View view, View high_view);
Bytes proposal_statement(const NetworkId& net, View view, const BlockHash& block);
Bytes order_statement(const NetworkId& net, View view, const BlockHash& block);

struct QuorumCertificate {
  View view;
  BlockHash block{};
  SignerSet signers;  // of size n; none in QC0
  SignaturePart sum{};

  static auto fields(auto& self, auto visit) { return visit(self.view, self.block, self.signers, self.sum); }
  friend bool operator==(const QuorumCertificate&, const QuorumCertificate&) = default;
};

// OrderCertificate says that q replicas held the QC of this view, and had not given the view up. So the QC's block is
// committed.
struct OrderCertificate {
  View view;
  BlockHash block{};
  SignerSet signers;
  SignaturePart sum{};

  static auto fields(auto& self, auto visit) { return visit(self.view, self.block, self.signers, self.sum); }
  friend bool operator==(const OrderCertificate&, const OrderCertificate&) = default;
};

// Returns QC0 = (the epoch's first view, its name, empty). The name of epoch 0 is H(genesis).
QuorumCertificate genesis_certificate(const NetworkId& net, std::uint16_t n, EpochNumber epoch = 0);

// TimeoutCertificate, TC(v), says that q replicas gave up on view v. It has the view of each one's high QC, and the
// highest of these QCs.
struct TimeoutCertificate {
  View view;
  SignerSet signers;
  List<View, SignerSet::most_signers> high_views;  // in the order of the signers
  SignaturePart sum{};
  QuorumCertificate high_qc;

  static auto fields(auto& self, auto visit) { return visit(self.view, self.signers, self.high_views, self.sum, self.high_qc); }
  friend bool operator==(const TimeoutCertificate&, const TimeoutCertificate&) = default;
};

// Checks all but the signatures. Adds what the certificate claims of these to `claims`, unless that is claimed already,
// for Committee::verify(). Errors: Reject::genesis_certificate for a QC of an epoch's first view that is not QC0,
// epoch_other, signer_set_size, quorum_too_small.
[[nodiscard]] Checked<void> add_claims(const NetworkId& net, const Committee& committee, const QuorumCertificate& qc,
                                       std::vector<Claim>& claims);
// Does the same for a TC and the QC in it. Errors: as for the QC, and Reject::timeout_high_views if there is not one
// high view for each signer, if one is not below the TC's view, or if the greatest is not that of the TC's QC.
[[nodiscard]] Checked<void> add_claims(const NetworkId& net, const Committee& committee, const TimeoutCertificate& tc,
                                       std::vector<Claim>& claims);

// Does the same for an OrderCertificate. Errors: Reject::signer_set_size, quorum_too_small.
[[nodiscard]] Checked<void> add_claims(const NetworkId& net, const Committee& committee, const OrderCertificate& ordered,
                                       std::vector<Claim>& claims);

// Check the whole certificate. Errors: as add_claims(), and Reject::multi_signature_invalid, point_….
[[nodiscard]] Checked<void> verify(const NetworkId& net, const Committee& committee, const QuorumCertificate& qc);
[[nodiscard]] Checked<void> verify(const NetworkId& net, const Committee& committee, const OrderCertificate& ordered);

}  // namespace caduceus
