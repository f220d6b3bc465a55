// Enrols a hospital's newcomers once the hospitals hold the master secrets (docs/protocol.md §12, "Enrolment by k
// holders"): it keeps their tokens, has their admissions committed, and fetches the parts of their keys, which it cannot
// read. A newcomer shows no certificate, and has one request under way at a time.
#pragma once

#include "core/roles/hospital/hospital_enrolment.h"
#include "host/records/part_collector.h"

namespace caduceus {

class EnrolmentFront {
 public:
  // Is how many ms a request waits for SUP, and may begin attempts. The newcomer waits half a minute for the answer.
  static constexpr std::uint64_t patience = 14'000;
  static constexpr std::uint64_t daily_requests = 64;  // by one token

  // `hospitals` are the transport's configured peers. REQUIRES: both outlive the front.
  EnrolmentFront(RecordContext& context, const std::vector<Identity>& hospitals)
      : context_(context), issuer_(context), collector_(context, hospitals, issuer_) {}

  // Says whether a frame of a caller without a certificate is a newcomer's.
  [[nodiscard]] static bool takes(const Bytes& frame) { return !frame.empty() && frame.front() == roles::newcomer_mark; }
  // Answers a newcomer. Errors: Reject::custody_none, hospital_busy, token_expired, registration_proof; as token_for(),
  // is_admitted_by(), SUP and PartCollector::collect().
  void on_frame(PeerId peer, Bytes frame);
  // Answers the hospital's own desk, and as a holder the other fronts. Errors: Reject::caller_other; as check_invitable()
  // and KeyIssuer.
  void on(RecordCall call, roles::AskIssuer request);
  void on_response(PeerId from, const roles::NumberedResponse& response) { collector_.on_response(from, response); }

 private:
  struct Enrolling;
  using Shared = std::shared_ptr<Enrolling>;

  void on(const RecordCall& call, const roles::KeepToken& order);
  void on(const RecordCall& call, const roles::AdmitHospital& order);
  void on(PeerId peer, const roles::AskKeys& ask);
  // Has the admission committed, unless it is, and then asks the holders.
  void admit(const Shared& enrolling);
  void end(const Shared& enrolling, const roles::NewcomerAnswer& answer);
  void answer(PeerId peer, const roles::NewcomerAnswer& answer);

  static constexpr std::uint64_t daily_frames = 20'000;  // of a network
  static constexpr std::size_t most_remembered = 4096;  // networks, and tokens

  RecordContext& context_;
  KeyIssuer issuer_;
  PartCollector collector_;
  DailyBudget networks_{daily_frames, most_remembered};
  DailyBudget tokens_{daily_requests, most_remembered};
  std::map<Identity, Shared> under_way_;  // by the admission's subject
};

}  // namespace caduceus
