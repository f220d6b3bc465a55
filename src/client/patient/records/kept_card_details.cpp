#include "client/patient/records/kept_card_details.h"

#include "core/roles/patient/emergency/card_details.h"
#include "core/roles/patient/records/earlier_logs.h"

namespace caduceus {

void exchange_card_details(Wallet& wallet, const std::vector<Identity>& hospitals) {
  const roles::KeepCardDetails request{roles::patient::card_choices_of(wallet.step())};
  std::vector<RecordsClient::Call> calls;
  calls.reserve(hospitals.size());
  for (const Identity& one : hospitals) calls.push_back({one, request});
  wallet.hospitals().exchange_each(calls);
  roles::WriteSet step = wallet.step();
  for (const RecordsClient::Call& call : calls) {
    if (const auto kept = call.result<roles::KeepCardDetails>()) roles::patient::adopt_card_choices(step, *kept);
  }
  if (!step.writes().empty()) static_cast<void>(wallet.commit(step));
}

void repeat_card_details(Wallet& wallet, const Identity& hospital) {
  if (roles::patient::card_choices_of(wallet.step()) || wallet.step().has_under(roles::patient::earlier_logs, {}))
    exchange_card_details(wallet, {hospital});
}

}  // namespace caduceus
