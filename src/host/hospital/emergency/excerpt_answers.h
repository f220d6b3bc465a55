// Gives a doctor the excerpt of a hospital that does not answer, in an emergency that SUP has committed (docs/protocol.md §7, "Excerpts").
#pragma once

#include "host/hospital/emergency/excerpt_source.h"
#include "host/hospital/mail/record_letters.h"

namespace caduceus {

class ExcerptAnswers {
 public:
  // REQUIRES: all outlive it.
  ExcerptAnswers(RecordContext& context, ExcerptCopies& copies, ExcerptSource& source, RecordLetters& letters)
      : context_(context), copies_(copies), source_(source), letters_(letters) {}

  [[nodiscard]] Checked<void> on(const RecordCall& call, roles::AskExcerpt ask);

 private:
  struct Reading;

  // Runs again after it has loaded a change, since the right or the list may have changed meanwhile.
  void proceed(const std::shared_ptr<Reading>& reading);
  [[nodiscard]] Checked<void> load_or_answer(const std::shared_ptr<Reading>& reading);

  RecordContext& context_;
  ExcerptCopies& copies_;
  ExcerptSource& source_;
  RecordLetters& letters_;
};

}  // namespace caduceus
