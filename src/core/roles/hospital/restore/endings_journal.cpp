#include "core/roles/hospital/restore/endings_journal.h"

#include "core/crypto/primitives/aead.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/consent/health_links.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/orders.h"
#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/members/professions.h"
#include "core/roles/hospital/patients/hospital_sealed_backups.h"
#include "core/roles/hospital/patients/invitations.h"
#include "core/roles/hospital/patients/paper_entries.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/restore/repeated_erasures.h"
#include "core/roles/hospital/state/bars.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

using NumberedEnding = std::pair<std::uint64_t, Ending>;

constexpr std::size_t padded_ending_size = std::tuple_size_v<sup::EncryptedEnding> - aead_nonce_size - aead_tag_size;

sup::EncryptedEnding encrypt_ending(const SecretKey& key, const NumberedEnding& ending, Rng& rng) {
  Bytes plain = encode(ending);
  CHECK(plain.size() <= padded_ending_size);
  plain.resize(padded_ending_size);
  sup::EncryptedEnding entry{};
  std::ranges::copy(seal(key, {}, plain, rng), entry.begin());
  return entry;
}

Checked<NumberedEnding> decrypt_ending(const SecretKey& key, const sup::EncryptedEnding& entry) {
  TRY(const SecretBytes plain, open(key, {}, entry));
  Reader reader(plain.expose());
  NumberedEnding ending;
  TRY_VOID(caduceus::read(reader, ending));
  return ending;
}

// Repeats an ending in tables that may or may not have it.
struct EndingRepeater {
  WriteSet& step;
  const SigningKey& hospital;
  Time now;
  std::uint64_t position = 0;  // in the journal

  void operator()(const GrantRevoked& ending) const { end_grant(step, {ending.patient, ending.policy}); }
  void operator()(const NameReplaced& ending) const { replace_name(step, hospital.identity, ending.before, ending.successor, now); }
  void operator()(const StandingChanged& ending) const { restore_standing(step, ending.patient, ending.standing); }
  void operator()(const PaperEnrolled& ending) const { restore_paper_entry(step, ending, now); }
  void operator()(const ProfessionSet& ending) const { restore_profession(step, ending); }
  void operator()(const RepresentationEnded& ending) const { end_representation(step, hospital.identity, ending.patient, ending.decided); }
  void operator()(const InvitationCancelled& ending) const { apply_cancellation(step, ending); }
  void operator()(const CredentialEnded& ending) const { step.put(ended_credentials, ending.file, Byte{1}); }
  void operator()(const LinkEnded& ending) const {
    end_link(step, ending.handle, ending.is_locked ? LinkState::locked : LinkState::revoked);
  }
  void operator()(const CodeCancelled& ending) const { drop_backup_below(step, ending.locator, ending.number); }

  // The choice was within the limit when it was made. The records may have moved to a new name since.
  void operator()(const ChoiceMade& ending) const {
    for (const Identity& name : {ending.patient, present_name(step, ending.patient)})
      static_cast<void>(keep_exclusion(step, name, ending.choice));
  }

  void operator()(const BarSet& ending) const {
    for (const Identity& name : {ending.patient, present_name(step, ending.patient)})
      static_cast<void>(keep_bar(step, name, ending.bar, now));
  }

  // The notice is read again, and brings the rest.
  void operator()(const NameRetired& ending) const {
    if (!retirement_of(step, ending.before)) retire_name(step, ending.before, {ending.successor, hospital.identity});
  }

  void operator()(const AgreementReplaced& ending) const {
    const auto visit = active_visit_of(step, ending.patient);
    if (visit && agreement_hash(*visit) == ending.agreement) end_agreement(step, ending.patient);
  }

  void operator()(const RecordErased& ending) const {
    step.put(journalled_erasures, position, JournalledErasure{ending});
    step.erase(cancelled_erasures, ending.htxm);
  }
  void operator()(const ErasureOrdered& ending) const { restore_erasure_order(step, ending, now); }
  void operator()(const ErasuresRejected& ending) const { reject_erasures(step, ending); }
};

}  // namespace

EndingsJournal::EndingsJournal(const G1& ppub, const SigningKey& hospital, const SecretKey& tables)
    : ppub_(ppub), hospital_(hospital), key_(derive_key(KeyHash::hsk, "endings", {tables.expose()})) {}

std::optional<sup::AppendEndings> EndingsJournal::next_entries(const WriteSet& step, Rng& rng) const {
  sup::AppendEndings word;
  step.for_each_under(queued_endings, {}, [&](std::uint64_t number, const Ending& ending) {
    word.entries.items.push_back(encrypt_ending(key_, {number, ending}, rng));
    return word.entries.items.size() < sup::AppendEndings::most;
  });
  return word.entries.items.empty() ? std::nullopt : std::optional(word);
}

std::optional<Ending> EndingsJournal::read(const sup::EncryptedEnding& entry) const {
  const auto numbered = decrypt_ending(key_, entry);
  return numbered ? std::optional(numbered->second) : std::nullopt;
}

void EndingsJournal::take(WriteSet& step, const sup::EncryptedEnding& entry, Time now) const {
  JournalPosition position = position_in_journal(step);
  const std::uint64_t taken = position.read++;
  step.put(journal_position, Byte{0}, position);
  const auto numbered = decrypt_ending(key_, entry);
  if (!numbered) return;
  const auto& [number, ending] = *numbered;
  // A restored hospital gives numbers out again, so the number alone does not tell an ending.
  if (const auto queued = step.get(queued_endings, number); queued && encode(*queued) == encode(ending)) {
    step.erase(queued_endings, number);
  } else {
    std::visit(EndingRepeater{step, hospital_, now, taken}, ending);
  }
}

EndingsJournal::Replayed EndingsJournal::replay(WriteSet& step, const TrieDraft& sup, std::size_t most, Time now, Rng& rng,
                                                bool is_current) const {
  for (std::size_t i = 0; i < most; ++i) {
    const auto entry = sup.record<sup::EncryptedEnding>(sup::StateKey::ending(hospital_.identity, position_in_journal(step).read));
    if (!entry) return is_current ? repeat_erasures(step, ppub_, hospital_, most, now, rng) : Replayed{};
    take(step, *entry, now);
  }
  return {};
}

}  // namespace caduceus::roles
