// Serves catalogues, which list the records that a doctor may read (docs/protocol.md §17). It also tells readers when theirs have
// changed, keeps the caches of long histories, and deletes the catalogues of rights that have ended.
//
//   worker: open  →  loop: gather  →  worker: verify  →  loop: admit, then query by query, then stamps  →  disk  →  worker: sign and seal
#pragma once

#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/consent/stamp_cache.h"
#include "core/roles/hospital/state/console_page.h"
#include "host/hospital/mail/record_letters.h"
#include "host/hospital/records/analyses.h"
#include "host/hospital/state/endings.h"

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

  void tend(const Identity& patient);

  RecordContext& context_;
  RecordAnalyses& analyses_;
  RecordEndings& endings_;
  RecordLetters& letters_;
  roles::VerifiedLicences licences_;
  roles::StampCache stamps_;
  roles::ConsoleCursor next_file_, next_right_, next_team_, next_names_;
  Bytes next_bars_;
};

}  // namespace caduceus
