// Reads entries of an access log (access_log.h) without decoding their points.
#pragma once

#include "core/roles/access_log.h"

namespace caduceus::roles {

// A list reads entries of hospitals' access logs only as far as it shows them. The points and numbers by which a
// request is verified stay as they are written: decoding them takes a hundred times as long as all else, and a list is
// made each time that she looks.
using UnreadPoint = ByteArray<G1::encoded_size>;
using UnreadProof = ByteArray<G1::encoded_size + 3 * Scalar::encoded_size>;      // RequestProof
using UnreadSignature = ByteArray<G1::encoded_size + 2 * Scalar::encoded_size>;  // Signature

// Each of these is encoded as the type that it names.
struct LoggedLicence {  // SignedLicence
  Licence licence;
  UnreadSignature signature{};
  static auto fields(auto& self, auto visit) { return visit(self.licence, self.signature); }
};
struct LoggedGrantRequest {  // GrantRequest
  Policy policy;
  RecordPlaces records;
  Time time;
  Identity patient;
  UnreadPoint t_b{};
  ByteArray<G2::encoded_size> alpha_cb{};
  UnreadProof proof{};
  LoggedLicence licence;
  static auto fields(auto& self, auto visit) {
    return visit(self.policy, self.records, self.time, self.patient, self.t_b, self.alpha_cb, self.proof, self.licence);
  }
};
struct LoggedEmergencyRequest {  // EmergencyRequest
  EmergencyKind kind = EmergencyKind::open;
  EmergencyScope scope;
  Bytes32 htxu{};
  Time time;
  UnreadPoint t_b{};
  List<Bytes32, most_records_at_once> proofs;
  UnreadProof proof{};
  LoggedLicence licence;
  static auto fields(auto& self, auto visit) {
    return visit(self.kind, self.scope, self.htxu, self.time, self.t_b, self.proofs, self.proof, self.licence);
  }
};
struct LoggedAuthorRequest {  // AuthorRequest
  Identity hospital;
  Identity patient;
  RecordPlaces records;
  Time time;
  UnreadPoint t_b{};
  LoggedLicence licence;
  UnreadSignature signature{};
  static auto fields(auto& self, auto visit) {
    return visit(self.hospital, self.patient, self.records, self.time, self.t_b, self.licence, self.signature);
  }
};
struct LoggedEntry {  // LogEntry
  std::uint64_t number = 0, of_patient = 0;
  Bytes32 previous{}, previous_of_patient{};
  Time time;
  Identity patient;
  std::variant<LoggedGrantRequest, LoggedEmergencyRequest> request;
  static auto fields(auto& self, auto visit) {
    return visit(self.number, self.of_patient, self.previous, self.previous_of_patient, self.time, self.patient, self.request);
  }
};

}  // namespace caduceus::roles
