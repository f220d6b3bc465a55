#include "core/roles/patient/shared_tables.h"

#include <algorithm>

#include "core/roles/patient/account/patient_recovery.h"
#include "core/roles/patient/account/patient_succession.h"
#include "core/roles/patient/audit/patient_bars.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/consent/consents.h"
#include "core/roles/patient/consent/name_lists.h"
#include "core/roles/patient/consent/own_links.h"
#include "core/roles/patient/consent/patient_grants.h"
#include "core/roles/patient/emergency/card_details.h"
#include "core/roles/patient/emergency/retired_vaults.h"
#include "core/roles/patient/patient_devices.h"
#include "core/roles/patient/patient_letters.h"
#include "core/roles/patient/records/patient_error_reports.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/session/family_members.h"
#include "core/roles/patient/session/patient_notifications.h"

namespace caduceus::roles::patient {
namespace {

using Rank = std::optional<std::uint64_t>;

// Ranks by milestones, the most important first.
Rank milestones(std::initializer_list<bool> reached) {
  std::uint64_t rank = 0;
  for (const bool one : reached) rank = 2 * rank + (one ? 1U : 0U);
  return rank;
}

// A hospital may refuse a Hello. Once it has answered, the agreement replaces any earlier one.
Rank rank_of(const Initiator& link) { return link.state() == AgreementState::waiting ? Rank() : Rank(0); }
Rank rank_of(const Responder& agreement) { return milestones({agreement.is_active()}); }
// If one device granted and another declined, the doctor has the grant.
Rank rank_of(const HeldQuestion& held) {
  return milestones({held.state == QuestionState::granted, held.state == QuestionState::denied, held.scoped.value.has_value()});
}
Rank rank_of(const HeldGrant& grant) {
  return milestones({grant.revoked.has_value(), grant.revocation.has_value(), grant.question != QuestionId{}});
}
Rank rank_of(const HeldDispute& dispute) {
  return milestones({dispute.is_answered, dispute.reply.has_value(), dispute.is_told, dispute.committed.has_value()});
}
Rank rank_of(const Bar& bar) { return (2 * bar.time.value()) + (bar.is_lifted ? 0U : 1U); }  // as Bar::replaces()
Rank rank_of(const ReportedAccess& reported) { return milestones({reported.is_compared}); }
Rank rank_of(const OwnLink& link) { return milestones({link.is_over, link.revocation != LinkRevocation::none, !link.url.value.empty()}); }
Rank rank_of(const NameList& list) { return list.number; }
Rank rank_of(const NewestCode& newest) { return newest.drawn.value(); }
Rank rank_of(const OwnChoice& choice) { return 2 * choice.made.value() + (choice.confirmed ? 1U : 0U); }
Rank rank_of(const HeldExclusion& held) { return held.exclusion.time.value(); }

// A table without ranks holds plain choices: the last change to reach the host wins, an erasure too.
template <class K, class V>
constexpr SharedTable shared(Table<K, V> table) {
  constexpr bool is_ranked = requires(const V& value) { rank_of(value); };
  const auto rank = [](ByteView bytes) -> Rank {
    const auto value = decode<V>(bytes);
    if (!value) return std::nullopt;
    if constexpr (is_ranked) return rank_of(*value);
    return 0;
  };
  return {table.id, [](ByteView key) { return decode<K>(key).has_value(); }, rank, !is_ranked};
}

#define CADUCEUS_SHARED_TABLE(id, name, retention, scope, ...) CADUCEUS_SHARED_TABLE_##scope(name)
#define CADUCEUS_SHARED_TABLE_shared(name) shared(name),
#define CADUCEUS_SHARED_TABLE_per_device(name)
constexpr std::array all_shared_tables{CADUCEUS_PATIENT_TABLES(CADUCEUS_SHARED_TABLE)};

}  // namespace

std::span<const SharedTable> shared_tables() { return all_shared_tables; }

const SharedTable* shared_table(TableId id) {
  const auto found = std::ranges::find(shared_tables(), id, &SharedTable::id);
  return found == shared_tables().end() ? nullptr : &*found;
}

bool has_higher_rank(const WriteSet& step, TableId table, const Bytes& key, ByteView value) {
  const SharedTable* const rules = shared_table(table);
  if (rules == nullptr) return false;
  const auto own = step.get_bytes(table, key);
  return own && rules->rank(own->expose()) > rules->rank(value);
}

}  // namespace caduceus::roles::patient
