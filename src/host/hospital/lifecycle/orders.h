// Serves the front desk's orders: changes that one clerk may not make alone, and that wait for approval
// (core/roles/hospital/lifecycle/orders.h).
#pragma once

#include "core/roles/hospital/lifecycle/orders.h"
#include "host/hospital/mail/record_letters.h"
#include "host/hospital/patients/record_visits.h"

namespace caduceus {

class RecordOrders {
 public:
  RecordOrders(RecordContext& context, RecordEndings& endings, RecordVisits& visits, RecordLetters& letters)
      : context_(context), endings_(endings), visits_(visits), letters_(letters) {}

  void start();
  void on(const RecordCall& call, roles::PlaceOrder request);
  void on(const RecordCall& call, const roles::ApproveOrder& request);
  void on(const RecordCall& call, const roles::CancelOrder& request);
  void on(const RecordCall& call, const roles::CancelInvitation& request);
  void on(const RecordCall& call, const roles::BeginPaperAttempt& request);
  void on(const RecordCall& call, const roles::FinishPaperOrder& request);
  void on(const RecordCall& call, const roles::ListOrders& request);
  void on(const RecordCall& call, const roles::ListPaperPatients& request);

 private:
  using Placing = std::shared_ptr<const roles::PlaceOrder>;

  // Brings a page of each list up to date, every few seconds.
  void sweep();
  // An order that needs a notice takes the patient's turn, has the notice written, and is then placed anew.
  void place(const RecordCall& call, const Placing& request, const std::optional<roles::UploadedRecord>& notice);
  template <class Request, class Rule>
  void apply(const RecordCall& call, const Request& request, Rule rule);
  template <class Answer>
  void finish(const RecordCall& call, const roles::WriteSet& step, const Checked<Answer>& answer);

  RecordContext& context_;
  RecordEndings& endings_;
  RecordVisits& visits_;
  RecordLetters& letters_;
  std::map<roles::OrderList, roles::OrderId> swept_;
};

}  // namespace caduceus
