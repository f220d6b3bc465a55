// Serves desk codes, record numbers, representatives and names at a hospital's records port (core/roles/front_desk.h).
#pragma once

#include "core/roles/front_desk.h"
#include "core/roles/hospital/hospital_directories.h"
#include "host/records/record_standings.h"
#include "host/records/record_visits.h"

namespace caduceus {

class RecordFrontDesk {
 public:
  RecordFrontDesk(RecordContext& context, RecordEndings& endings, RecordVisits& visits, RecordStandings& standings)
      : context_(context), endings_(endings), visits_(visits), standings_(standings) {}

  // Forgets the medical record numbers of expired invitations, now and every minute.
  void start();

  void on(const RecordCall& call, const roles::AskNumbers& ask);
  void on(const RecordCall& call, roles::AskFrontDesk request);
  // Spends the code with which the caller has enrolled, and then links. A wallet of any release is re-admitted this way.
  void on(RecordCall call, roles::Meet meet);
  // Says whether the request must be refused because its sender no longer acts for the patient.
  [[nodiscard]] bool shuts_out(const Identity& caller, const roles::RecordRequest& request) const;

 private:
  using Then = std::function<void(const RecordCall&)>;

  void serve(const RecordCall& call, const roles::KeepDeskCode& order);
  void serve(const RecordCall& call, const roles::UseDeskCode& use);
  void serve(const RecordCall& call, const roles::SetRepresentative& order);
  void serve(const RecordCall& call, const roles::AskOwnEntry& ask);
  void serve(const RecordCall& call, const roles::Leave& request) { standings_.on(call, request); }
  void serve(const RecordCall& call, const roles::AskStandings& ask) { standings_.on(call, ask); }
  void serve(const RecordCall& call, const roles::AskGiver& ask);
  void serve(const RecordCall& call, const roles::AskNames& ask);
  void serve(const RecordCall& call, const roles::SetPrivacyNotice& order);
  void serve(const RecordCall& call, const roles::AskPrivacyNotice& ask);

  // Refuses the call, or calls `then` once the code is spent on disk, with its re-admission.
  void spend(const RecordCall& call, const Bytes32& locator, const std::optional<Hello>& hello, const Then& then);
  // Does that in the patient's turn. A re-admission first has its notice written, and then checks everything again.
  void spend_in_turn(const RecordCall& call, const Bytes32& locator, const std::optional<Hello>& hello,
                     const std::optional<roles::UploadedRecord>& notice, const Then& then);
  void answer_own_entry(const RecordCall& call);

  RecordContext& context_;
  RecordEndings& endings_;
  RecordVisits& visits_;
  RecordStandings& standings_;
  roles::DirectoryIndex names_;
};

}  // namespace caduceus
