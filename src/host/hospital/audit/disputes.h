// Takes patients' disputes of the emergency requests that this hospital has endorsed, and puts the hospital's answers on SUP
// (docs/protocol.md §7).
#pragma once

#include "host/hospital/mail/record_letters.h"

namespace caduceus {

class RecordDisputes {
 public:
  RecordDisputes(RecordContext& context, RecordLetters& letters) : context_(context), letters_(letters) {}
  // Submits the answers that SUP has not confirmed.
  void start();

  void on(RecordCall call, const roles::DisputeWords& words);
  void on(RecordCall call, const roles::AskDisputes& ask);
  // Refuses as not_confirmed if SUP does not commit the answer in time. The node then goes on submitting it.
  void on(RecordCall call, const roles::AnswerDispute& answer);

 private:
  using Then = std::function<void(bool is_on_sup)>;

  static constexpr std::chrono::seconds patience{50};  // Clients wait for 60 s.
  static constexpr std::chrono::seconds retry_pause{10};

  void submit(const DisputeAnswerTerms& terms, const Then& then);
  // Sends the patient the answer if SUP has it, and otherwise submits it again later.
  void finish(const TransactionHash& dispute, const Then& then);
  [[nodiscard]] bool is_on_sup(const TransactionHash& dispute);

  RecordContext& context_;
  RecordLetters& letters_;
  bool will_retry_ = false;
};

}  // namespace caduceus
