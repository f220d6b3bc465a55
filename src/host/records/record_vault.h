// Answers AskVaultHolder at a hospital's records port (docs/protocol.md §13, "Over the records port"). The parts are
// declared in record_vault_parts.h, which nothing else has to include.
#pragma once

#include "host/records/record_letters.h"

namespace caduceus {

class RecordVault {
 public:
  // `has_room` says whether the disk takes more. REQUIRES: context and letters outlive this object.
  RecordVault(RecordContext& context, RecordLetters& letters, std::function<bool()> has_room);
  ~RecordVault();
  RecordVault(const RecordVault&) = delete;
  RecordVault& operator=(const RecordVault&) = delete;

  void start();
  void on(RecordCall call, roles::AskVaultHolder ask);

 private:
  struct Parts;

  RecordContext& context_;
  std::unique_ptr<Parts> parts_;
};

}  // namespace caduceus
