// Opens a patient's index of records with her biometrics (docs/protocol.md §7).
#include "client/doctor/doctor_matching.h"
#include "client/network/light_session.h"
#include "core/crypto/index_key.h"
#include "core/med/emr_index.h"
#include "core/med/state.h"
#include "core/roles/doctor/doctor_accesses.h"
#include "core/roles/index_entry_id.h"

namespace caduceus {
namespace {

// Returns what the index has under the account, after the newest anchored block.
Result<med::IndexRecord> index_record(const DoctorSession& session, LightSession& med, const Identity& account) {
  const Bytes key = med::StateKey::storage(med::emr_index_name, med::index_record_key(account.name.value));
  TRY(const auto answer, med.wait_for(med.node().look_up(key)));
  const auto& value = std::get<std::optional<Bytes>>(answer.proven);
  if (!value) return session.refused(session.say(Phrase::no_index), Reject::keyslot_unknown);
  auto record = decode<med::IndexRecord>(*value);
  if (!record) return session.refused(session.say(Phrase::no_index), record.error());
  if (!record->slot) return session.refused(session.say(Phrase::no_biometrics), Reject::keyslot_unknown);
  return *std::move(record);
}

// Returns the keyslot that this holder has.
Result<SecretBytes> keyslot_from(DoctorSession& session, const roles::EmergencyCase& opened, const Identity& holder) {
  TRY(const MemberAccount account, session.account_of(holder));
  const auto requester = roles::ask_keyslot(session.self(), opened, holder, session.now(), session.random());
  if (!requester) return session.refused(session.say(Phrase::the_request), requester.error());
  const SealedTo sealed = roles::seal_request(requester->request(), account.sealing_key, session.random());
  TRY(const roles::RecordResponse response, ask_until_committed(session.hospitals(), holder, sealed));
  const auto* const answer = std::get_if<Answer>(&response);
  if (answer == nullptr) return RecordsClient::unexpected(holder, response);
  auto slot = requester->open_keyslot(session.self().keys, *answer);
  if (!slot) return session.refused(session.say(Phrase::answer_of, {holder.name.value}), slot.error());
  return *std::move(slot);
}

// Opens a keyslot of version 1 or 2, which a holder gives out for a committed request.
Result<OpenedVault> open_by_helpers(DoctorSession& session, const WantedVault& wanted) {
  TRY(roles::EmergencyCase opened, commit_opening(session, wanted, session.random().bytes<32>()));
  TRY(const Bytes32 key_hash, key_hash_of(session, wanted));
  std::string troubles;
  for (const Identity& holder : wanted.slot.holders.items) {
    const auto keyslot = keyslot_from(session, opened, holder);
    if (!keyslot) {
      troubles += (troubles.empty() ? "" : "; ") + session.say(keyslot.error());
      continue;
    }
    auto vault = roles::open_vault(session.self(), opened.patient, key_hash, wanted.slot.slot, keyslot->expose(), wanted.scans);
    if (vault) return OpenedVault{std::move(opened), *std::move(vault)};
    troubles += (troubles.empty() ? "" : "; ") +
                session.refused(session.say(Phrase::keyslot_at, {holder.name.value}), vault.error()).value().message;
    if (vault.error() == Reject::biometrics_differ || vault.error() == Reject::template_unusable)
      break;  // every holder has the same keyslot
  }
  return failure(troubles);
}

// Returns all of the patient's entries. Their ids follow from the vault key; gaps are entries that she deleted.
Result<std::vector<IndexEntry>> entries_of(const DoctorSession& session, LightSession& med, const VaultKey& vault, const Identity& account,
                                           std::uint32_t count) {
  constexpr std::uint32_t at_once = 32, longest_gap = 128;
  const auto index_bytes = from_hex(account.name.value);
  const auto index = index_bytes ? decode<Bytes32>(*index_bytes) : reject(Reject::too_short);
  if (!index) return session.refused(session.say(Phrase::no_index), index.error());
  std::vector<IndexEntry> entries;
  std::uint32_t gap = 0;
  for (std::uint32_t first = 0; entries.size() < count && gap < longest_gap && first < roles::most_entries; first += at_once) {
    std::vector<std::uint64_t> asked;
    for (std::uint32_t n = first; n < first + at_once; ++n) {
      const Bytes key = med::index_entry_key(account.name.value, roles::entry_id(vault, n));
      asked.push_back(med.node().look_up(med::StateKey::storage(med::emr_index_name, key)));
    }
    for (std::uint32_t i = 0; i < at_once; ++i) {
      TRY(const auto answer, med.wait_for(asked[i]));
      const auto& value = std::get<std::optional<Bytes>>(answer.proven);
      gap = value ? 0 : gap + 1;
      if (!value) continue;
      const auto sealed = decode<SealedEntry>(*value);
      auto entry = sealed ? open_entry(vault, *index, *sealed) : tl::unexpected(sealed.error());
      if (!entry) {  // the others are worth having without it
        session.tell(session.refused(session.say(Phrase::the_entry, {std::to_string(first + i)}), entry.error()).value().message);
        continue;
      }
      entries.push_back(*std::move(entry));
    }
  }
  return entries;
}

}  // namespace

Result<roles::EmergencyCase> open_case(DoctorSession& session, const Identity& patient, std::uint16_t reason,
                                       const std::vector<Template>& scans, const PinOptions& pin, MatchingReport& report) {
  const Identity account = med_account(session.self().net, patient);
  // Nothing is asked of SUP for a patient who has no index that could be opened.
  TRY(LightSession* const med, session.chains().med());
  TRY(const med::IndexRecord record, index_record(session, *med, account));

  const WantedVault wanted{patient, account, *record.slot, scans, reason, pin};
  TRY(std::optional<OpenedVault> vault, open_by_matching(session, wanted, report));
  if (!vault) {
    TRY(vault, open_by_helpers(session, wanted));
  }
  roles::EmergencyCase opened = std::move(vault->opened);
  TRY(opened.entries.items, entries_of(session, *med, vault->key, account, record.entries));
  roles::WriteSet change = session.step();
  change.put(roles::doctor_cases, opened.htxu(), opened);
  roles::note_access(change, opened.terms.ts3,
                     {roles::AccessKind::opened, patient, opened.terms.hospital, {to_hex(opened.htxu())}, {}, reason, {}, {}});
  TRY_VOID(session.write(change));
  return opened;
}

}  // namespace caduceus
