// Keeps what today's readers derive from the patient's older records (docs/connect/documents.md, "Older records"). A wallet
// that lacks the readers asks the storing hospital.
#pragma once

#include "client/patient/session/incoming_mail.h"
#include "core/clinical/read/topics.h"
#include "core/roles/grant_messages.h"

namespace caduceus {

struct RecordReading {
  Blob<0, roles::SealedReading::most_text> text{};  // empty: as it is stored
  std::optional<Time> found_more{};  // when it gave keywords that the record's writer did not

  static auto fields(auto& self, auto visit) { return visit(self.text, self.found_more); }
};
// Returns an empty one for a record that was not derived again.
[[nodiscard]] RecordReading held_reading(const roles::WriteSet& step, const TransactionHash& htxm);
// Says whether the record is FHIR, or has been read as FHIR.
[[nodiscard]] bool reads_as_fhir(const roles::WriteSet& step, const roles::patient::HeldRecord& record);
void keep_reading(roles::WriteSet& step, const TransactionHash& htxm, std::string_view text, Time now);
// Returns the keywords that the record's writer and the wallet's readers have found.
[[nodiscard]] std::vector<std::string> record_keywords(const roles::WriteSet& step, const roles::patient::HeldRecord& record);
// Returns the topics that the record's entry in the emergency index names. Of a record whose content is not in the wallet, the
// keywords can tell only that it has an allergy.
[[nodiscard]] clinical::Topics record_topics(const roles::WriteSet& step, const roles::patient::HeldRecord& record);

// Says whether any record has a sensitive label. It reads each record only once, and counts a long one that it cannot fetch as labelled.
[[nodiscard]] bool may_have_labelled_record(Wallet& wallet);

// Returns the current reading of a record's stored text. Nothing: its hospital cannot give one at present.
[[nodiscard]] std::optional<std::string> fetch_reading(Wallet& wallet, const roles::patient::HeldRecord& record, std::string stored);
// Does that for the records in the wallet, for about two seconds. Charts and proposals warn of those that still wait.
void renew_readings(Wallet& wallet, Synced& synced);

}  // namespace caduceus
