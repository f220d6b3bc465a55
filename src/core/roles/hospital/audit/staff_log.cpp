#include "core/roles/hospital/audit/staff_log.h"

#include <algorithm>

#include "core/base/shown_text.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

enum class StaffFacet : Byte { all, kind, account, action, patient, patient_changes };
constexpr bool is_known(StaffFacet facet) { return facet <= StaffFacet::patient_changes; }

using StaffList = std::pair<StaffFacet, Text<0, 64>>;
using StaffPosition = std::pair<std::uint64_t, std::uint64_t>;  // the inverted time, and the event's id
using StaffKey = std::pair<StaffList, StaffPosition>;

struct IndexedStaffEntry {
  std::uint64_t number = 0;
  Bytes32 likeness{};  // the same for repeats of a view

  static auto fields(auto& self, auto visit) { return visit(self.number, self.likeness); }
};

constexpr Table<std::uint64_t, StaffEntry> staff_entries{hospital_table::staff_entries};
constexpr Table<StaffKey, IndexedStaffEntry> staff_lists{hospital_table::staff_lists};
constexpr Table<std::uint64_t, AwaitOutcome> awaited_outcomes{hospital_table::awaited_outcomes};  // by the event's id
constexpr HashChain staff_chain{staff_entries.id, 2};

StaffList staff_list(StaffFacet facet, std::string_view value = {}) { return {facet, {std::string(value)}}; }

Bytes32 likeness_of(const StaffEvent& event) {
  return hash({as_bytes("staff view"), encode(event.actor), encode(event.action), encode(event.outcome), encode(event.details)});
}

using StaffRows = std::map<StaffPosition, IndexedStaffEntry>;

// Returns at most so many rows, from a position back to a time.
StaffRows staff_rows(const WriteSet& step, const StaffList& list, const StaffPosition& first, Time oldest, std::size_t most) {
  StaffRows rows;
  step.for_each_from(staff_lists, encode(list), encode(StaffKey(list, first)), [&](const StaffKey& key, const IndexedStaffEntry& row) {
    if (Time(~key.second.first) < oldest) return false;
    rows.emplace(key.second, row);
    return rows.size() < most;
  });
  return rows;
}

// Returns false if the event says nothing new.
bool drop_repeats(const WriteSet& step, StaffEvent& event) {
  constexpr std::size_t most_compared = 64;
  const Bytes32 likeness = likeness_of(event);
  const Time oldest(event.time.value() - std::min(event.time.value(), repeated_view_window - 1));
  const auto is_repeat = [&](const StaffList& list) {
    return std::ranges::any_of(staff_rows(step, list, {~event.time.value(), 0}, oldest, most_compared),
                               [&](const auto& row) { return row.second.likeness == likeness; });
  };
  if (event.patients.items.empty()) return !is_repeat(staff_list(StaffFacet::account, event.actor.account.value));
  std::erase_if(event.patients.items, [&](const Identity& one) { return is_repeat(staff_list(StaffFacet::patient, one.name.value)); });
  return !event.patients.items.empty();
}

// Returns the lists that are likely to be the shortest for this search.
std::vector<StaffList> searched_staff_lists(const SearchStaffLog& search, const std::vector<Identity>& names) {
  std::vector<StaffList> lists;
  const StaffFacet facet = search.kind == StaffKind::change ? StaffFacet::patient_changes : StaffFacet::patient;
  std::ranges::transform(names, std::back_inserter(lists), [&](const Identity& one) { return staff_list(facet, one.name.value); });
  if (!lists.empty()) return lists;
  if (!search.action.value.empty()) return {staff_list(StaffFacet::action, search.action.value)};
  if (!search.account.value.empty()) return {staff_list(StaffFacet::account, search.account.value)};
  return {search.kind ? staff_list(StaffFacet::kind, staff_kind_name(*search.kind)) : staff_list(StaffFacet::all)};
}

bool is_sought(const StaffEvent& event, const SearchStaffLog& search) {
  return search.kind.value_or(event.kind) == event.kind && (search.action.value.empty() || search.action == event.action) &&
         (search.account.value.empty() || search.account == event.actor.account);
}

}  // namespace

Bytes32 entry_hash(const StaffEntry& entry) { return HashChain::hash_of(encode(entry)); }

void log_staff_event(WriteSet& step, StaffEvent event) {
  const StaffPosition position(~event.time.value(), event.id);
  const auto indexed = step.get(staff_lists, StaffKey(staff_list(StaffFacet::all), position));
  if (indexed) {
    const auto earlier = step.get(staff_entries, indexed->number);
    if (event.outcome == StaffOutcome::started || (earlier && earlier->event.outcome != StaffOutcome::started)) return;
  }
  const bool may_repeat = event.kind == StaffKind::view || (event.kind == StaffKind::change && event.outcome == StaffOutcome::refused);
  if (may_repeat && !indexed && !drop_repeats(step, event)) return;

  const LogHead head = staff_chain.head(step);
  const IndexedStaffEntry row{head.number + 1, likeness_of(event)};
  const auto index = [&](StaffFacet facet, std::string_view value) {
    step.put(staff_lists, StaffKey(staff_list(facet, value), position), row);
  };
  index(StaffFacet::all, {});
  index(StaffFacet::kind, staff_kind_name(event.kind));
  index(StaffFacet::account, event.actor.account.value);
  index(StaffFacet::action, event.action.value);
  for (const Identity& patient : event.patients.items) {
    index(StaffFacet::patient, patient.name.value);
    if (event.kind == StaffKind::change) index(StaffFacet::patient_changes, patient.name.value);
  }
  staff_chain.append(step, row.number, encode(StaffEntry{row.number, head.hash, std::move(event)}));
}

void log_node_action(WriteSet& step, std::string_view action, const Identity& subject, Time now, std::string_view details,
                     const StaffActor& actor) {
  StaffEvent event{.time = now, .id = ~staff_chain.head(step).number, .actor = actor, .action = {std::string(action)}};
  event.details.value = shown_text(details, StaffEvent::longest_details);
  if (subject.role == Role::patient) event.patients.items.push_back(subject);
  log_staff_event(step, std::move(event));
}

void await_outcome(WriteSet& step, const AwaitOutcome& awaited) {
  log_staff_event(step, awaited.event);
  step.put(awaited_outcomes, awaited.event.id, awaited);
}

bool awaits_outcomes(const WriteSet& step) { return step.has_under(awaited_outcomes, {}); }

void finish_awaited_events(WriteSet& step, const std::function<bool(const TransactionHash&)>& is_committed, std::uint64_t sup_has_run) {
  constexpr std::uint64_t longest_wait = 600'000;  // ms
  std::vector<StaffEvent> finished;
  step.for_each_under(awaited_outcomes, {}, [&](std::uint64_t /*id*/, AwaitOutcome one) {
    const bool is_done = is_committed(one.transaction);
    one.event.outcome = is_done ? StaffOutcome::done : StaffOutcome::failed;
    if (is_done || sup_has_run >= longest_wait) finished.push_back(std::move(one.event));
  });
  for (StaffEvent& event : finished) {
    step.erase(awaited_outcomes, event.id);
    log_staff_event(step, std::move(event));
  }
}

StaffLogList read_staff_log(const WriteSet& step, const ReadStaffLog& read) {
  StaffLogList list;
  const std::uint64_t end = staff_chain.head(step).number;
  std::uint64_t last = read.after;
  if (last >= end) return list;
  step.for_each_from(staff_entries, {}, encode(last + 1), [&](std::uint64_t number, StaffEntry entry) {
    last = number;
    list.entries.items.push_back(std::move(entry));
    return list.entries.items.size() < StaffLogList::most;
  });
  list.is_all = last >= end;
  return list;
}

Checked<Done> handle(const RequestContext& context, const StaffEvent& request) {
  log_staff_event(context.step, request);
  return Done{};
}

Checked<StaffLogList> handle(const RequestContext& context, const ReadStaffLog& request) { return read_staff_log(context.step, request); }

Checked<ConsolePage<StaffEntry>> handle(const RequestContext& context, const SearchStaffLog& request) {
  return search_staff_log(context.step, request);
}

ConsolePage<StaffEntry> search_staff_log(const WriteSet& step, const SearchStaffLog& search) {
  const std::vector<Identity> names = search.patient ? names_in_file(step, *search.patient) : std::vector<Identity>();
  const StaffPosition newest(~search.to.value(), 0);
  const StaffPosition first = std::max(newest, decode<StaffPosition>(search.cursor.value).value_or(newest));
  StaffRows rows;
  for (const StaffList& list : searched_staff_lists(search, names))
    rows.merge(staff_rows(step, list, first, search.from, StaffLogList::most + 1));
  ConsolePage<StaffEntry> page;
  std::size_t seen = 0;
  for (const auto& [position, row] : rows) {
    if (seen++ == StaffLogList::most || page.rows.items.size() >= search.most) {
      page.next.value = encode(position);
      break;
    }
    auto entry = step.get(staff_entries, row.number);
    if (!entry || !is_sought(entry->event, search)) continue;
    if (!names.empty() && entry->event.kind == StaffKind::view) {
      std::erase_if(entry->event.patients.items,
                    [&](const Identity& one) { return std::ranges::count(names, one.name, &Identity::name) == 0; });
    }
    page.rows.items.push_back(*std::move(entry));
  }
  return page;
}

}  // namespace caduceus::roles
