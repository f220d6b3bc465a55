// Says in words who read what, and what stands behind it: the doctor's own request, as a hospital's log has it.
#pragma once

#include <map>

#include "client/operation/report.h"
#include "client/words/phrases.h"
#include "core/roles/patient/patient_access_list.h"

namespace caduceus {

// What a doctor showed to read something.
struct Asker {
  bool is_signed = false;  // the signature under the request was verified
  Identity employer;       // the hospital that he works for, by his licence
};

// Finds the askers of accesses. A hospital's log has the whole request; where none has it, SUP took no request that the
// doctor and his hospital had not signed.
class Askers {
 public:
  explicit Askers(const roles::WriteSet& step);
  [[nodiscard]] Asker of(const roles::patient::Access& access) const;

 private:
  // The hospital whose log it is, the time, the doctor, and the grant or htxU.
  using Place = std::tuple<Identity, Time, Identity, Bytes>;
  std::map<Place, Asker> all_;
};

// Returns one sentence: who read what, where and why, and what is wrong with it.
[[nodiscard]] std::string access_in_words(Language language, const roles::WriteSet& step, const roles::patient::Access& access,
                                          const Asker& asker);
// Returns the records' titles, in their order. That of a record which the wallet does not know is empty.
[[nodiscard]] std::vector<std::string> titles_of(const roles::WriteSet& step, const roles::patient::Access& access);

class Wallet;
// Returns the report of caduceus patient accesses.
[[nodiscard]] Result<Report> access_history(Wallet& wallet);

}  // namespace caduceus
