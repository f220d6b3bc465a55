#include "client/patient/wallet_on_med.h"

#include "core/med/emr_index.h"
#include "core/roles/patient/patient_index.h"

namespace caduceus {

namespace pat = roles::patient;

Result<void> look_at_records(Wallet& wallet) {
  roles::WriteSet step = wallet.step();
  for (const pat::HeldRecord& record : pat::records_of(step)) {
    if (record.on_med && record.on_med->is_final) continue;
    TRY(const auto found, wallet.med().find(record.htxm()));
    std::optional<pat::OnMed> now;
    if (found) now = pat::OnMed{mblock_hash(found->header), found->header.height, found->is_final};
    pat::seen_on_med(step, record.name(), now);
  }
  return step.writes().empty() ? Result<void>() : wallet.commit(step);
}

Result<std::uint64_t> next_call(Wallet& wallet) {
  TRY(const PatientAccount* const account, wallet.account());
  TRY(const auto value, wallet.med().state(med::StateKey::calls(account->terms.account)));
  std::uint64_t next = 0;
  if (value) {
    const auto number = decode<std::uint64_t>(*value);
    if (!number) return wallet.refused(Phrase::not_published, number.error());
    next = *number;
  }
  roles::WriteSet step = wallet.step();
  pat::calls_are_final(step, next);
  TRY_VOID(wallet.commit(step));
  return next;
}

Result<void> submit_calls(Wallet& wallet) {
  for (const med::SignedCall& call : pat::calls_to_submit(wallet.step())) {
    TRY(const auto refusal, wallet.med().submit(call));
    if (!refusal) continue;
    const std::string& reason = refusal->reason.value;
    // The call waits there, is in a block already, or has no room yet.
    const bool is_known = reason == name(Reject::pool_known) || reason == name(Reject::call_number) || reason == name(Reject::pool_share);
    if (!is_known) return wallet.fail(Phrase::refused_in_words, {wallet.say(Phrase::not_published), in_words(wallet.language(), *refusal)});
  }
  return {};
}

Result<void> look_at_calls(Wallet& wallet) {
  if (pat::calls_to_submit(wallet.step()).empty()) return {};
  TRY_VOID(next_call(wallet));
  return submit_calls(wallet);
}

Result<std::optional<Bytes>> stored_on_med(Wallet& wallet, const Bytes& key) {
  return wallet.med().state(med::StateKey::storage(med::emr_index_name, key));
}

}  // namespace caduceus
