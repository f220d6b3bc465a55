// Serves what a hospital's front desk has prepared for a patient: the code with which a wallet links, the register entry, and the
// representative who holds the keys (docs/protocol.md §4).
#pragma once

#include "core/roles/hospital/members/directories.h"
#include "core/roles/people/desk_code.h"
#include "host/hospital/patients/record_visits.h"

namespace caduceus {

class RecordFrontDesk {
 public:
  RecordFrontDesk(RecordContext& context, RecordEndings& endings, RecordVisits& visits)
      : context_(context), endings_(endings), visits_(visits) {}

  // Forgets the medical record numbers of expired invitations, and reviews a page of linked patients, now and every minute.
  void start();

  // Spends the code with which the caller has enrolled, and then links. A wallet of any release is re-admitted this way.
  void on(RecordCall call, roles::Meet meet);
  void on(const RecordCall& call, const roles::UseDeskCode& use);
  void on(const RecordCall& call, const roles::SetRepresentative& order);
  void on(const RecordCall& call, const roles::AskOwnEntry& ask);
  void on(const RecordCall& call, const roles::AskGiver& ask);

 private:
  using Then = std::function<void(const RecordCall&)>;

  // Refuses the call, or calls `then` once the code is spent on disk, with its re-admission.
  void spend(const RecordCall& call, const Bytes32& locator, const std::optional<Hello>& hello, const Then& then);
  // Does that in the patient's turn. A re-admission first has its notice written, and then checks everything again.
  void spend_in_turn(const RecordCall& call, const Bytes32& locator, const std::optional<Hello>& hello,
                     const std::optional<roles::UploadedRecord>& notice, const Then& then);
  void answer_own_entry(const RecordCall& call);

  RecordContext& context_;
  RecordEndings& endings_;
  RecordVisits& visits_;
  roles::ConsoleCursor next_reviewed_;
};

}  // namespace caduceus
