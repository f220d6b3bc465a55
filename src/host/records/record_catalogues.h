// Serves AskCatalogue (docs/protocol.md §17), prompts readers whose catalogues have changed, keeps outlines, and deletes what has ended.
//
//   worker: open  →  loop: gather  →  worker: verify  →  loop: admit, then query by query, then stamps  →  disk  →  worker: sign and seal
#pragma once

#include "core/roles/hospital/console_page.h"
#include "core/roles/hospital/hospital_sharing.h"
#include "core/roles/hospital/stamp_cache.h"
#include "host/records/record_analyses.h"
#include "host/records/record_endings.h"
#include "host/records/record_letters.h"

namespace caduceus {

class RecordCatalogues {
 public:
  // REQUIRES: all outlive it.
  RecordCatalogues(RecordContext& context, RecordAnalyses& analyses, RecordEndings& endings, RecordLetters& letters)
      : context_(context), analyses_(analyses), endings_(endings), letters_(letters) {
    context_.watch_steps([this](const roles::WriteSet& step) { stamps_.note(step); });
  }

  void start();
  void on(const RecordCall& call, roles::AskCatalogue ask);

 private:
  class Listing;

  void find_long_files(roles::WriteSet& step);
  void tend(const Identity& patient);

  RecordContext& context_;
  RecordAnalyses& analyses_;
  RecordEndings& endings_;
  RecordLetters& letters_;
  roles::VerifiedLicences licences_;
  roles::StampCache stamps_;
  roles::ConsoleCursor next_file_, next_right_, next_team_;
  std::optional<roles::ConsoleCursor> next_patient_ = roles::ConsoleCursor();  // none once all were looked at
};

}  // namespace caduceus
