#include "client/patient/sync/hiding_upkeep.h"

#include <algorithm>
#include <set>

#include "client/patient/consent/stop_upkeep.h"
#include "client/patient/emergency/hidden_repeats.h"
#include "client/patient/records/record_history.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/session/own_entry.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

constexpr roles::Table<Identity, JudgedCursor> judged_cursors{roles::patient_table::judged_cursors};

// Hashes what a judgement depends on, apart from the records.
Bytes32 hiding_choices(const roles::WriteSet& step) {
  Bytes32 all{};
  for (const roles::TableId table : {pat::held_exclusions.id, pat::record_losses.id, pat::listed_erasures.id}) {
    step.for_each_bytes(table, {}, {}, [&](ByteView key, ByteView value) {
      all = hash({all, key, value});
      return true;
    });
  }
  for (const Identity& hospital : pat::visited(step)) {
    if (!has_acknowledged_stop_key(step, hospital)) all = hash({all, encode(hospital)});
  }
  return all;
}

bool may_lack_records(const roles::WriteSet& step) {
  return std::ranges::any_of(pat::visited(step), [&](const Identity& hospital) {
    const pat::HospitalCursor cursor = pat::cursor_at(step, hospital);
    return cursor.complete != cursor.asked || is_unloaded(step, hospital);
  });
}

bool has_unfetched_source(const clinical::Chart& chart) {
  return std::ranges::any_of(
      chart.sources, [](const clinical::Source& one) { return one.feeds_chart() && one.content == clinical::Content::not_fetched; });
}

// Returns whether nothing is left to do.
bool choose_from_chart(Wallet& wallet, roles::WriteSet& step, bool hides, Time now) {
  std::vector<Message> unfetched;  // The comparison with a hospital reports its outage.
  LongRecords long_records = fetch_long_records(wallet, unfetched);
  const auto has_all_records = [&](const PatientSummary& summary) {
    return !may_lack_records(step) && !has_unfetched_source(summary.chart);
  };
  const auto mark = [&](const PatientSummary& summary) {
    return note_outdated_entries(step, summary, has_all_records(summary), now) && has_all_records(summary);
  };
  if (!hides) return mark(*shown_summary(wallet, std::move(long_records)));
  const RepeatFinder finder(step, std::move(long_records), wallet.language(), now);
  const bool has_room = finder.hide_repeats(step, has_all_records(finder.summary()), now);
  return mark(finder.summary()) && has_room;
}

}  // namespace

UnjudgedRecords unjudged_records(const roles::WriteSet& step, bool takes_all) {
  const Bytes32 choices = hiding_choices(step);
  UnjudgedRecords found;
  for (const Identity& hospital : pat::hospitals_with_records(step)) {
    JudgedCursor& next = found.cursors[hospital];
    next.after = pat::cursor_at(step, hospital).after;
    JudgedCursor known = step.get(judged_cursors, hospital).value_or(JudgedCursor{});
    const bool can_finish = known.is_unfinished && !may_lack_records(step);
    if (takes_all || can_finish || known.choices != choices || next.after < known.after) known = {};
    const std::set<Bytes32> seen(known.beyond.items.begin(), known.beyond.items.end());
    const Bytes first = known.after ? encode(pat::RecordName{hospital, *known.after}) : encode(hospital);
    step.for_each_from(pat::held_records, encode(hospital), first, [&](const pat::RecordName& name, pat::HeldRecord record) {
      if (known.after == name.place) return true;
      // The note which says that a record is a correction can come later than the record.
      const Bytes32 id = hash({record.htxm(), encode(step.has_under(pat::record_notes, record.htxm()))});
      if (next.after < name.place) next.beyond.items.push_back(id);
      if (!seen.contains(id)) found.records.push_back(std::move(record));
      return true;
    });
  }
  return found;
}

void note_judged(roles::WriteSet& step, UnjudgedRecords judged, bool is_unfinished) {
  const Bytes32 choices = hiding_choices(step);
  for (auto& [hospital, cursor] : judged.cursors) {
    cursor.choices = choices;
    cursor.is_unfinished = is_unfinished;
    step.put(judged_cursors, hospital, cursor);
  }
}

Result<bool> update_hiding(Wallet& wallet, bool takes_all) {
  roles::WriteSet step = wallet.step();
  const bool can_mark = pat::hospitals_with_records(step).size() > 1;
  const bool has_choices = step.has_under(pat::held_exclusions, {});
  if (pat::is_loading(step) || !(has_choices || (can_mark && step.has_under(pat::grants, {})))) return false;
  UnjudgedRecords news = unjudged_records(step, takes_all);
  if (news.records.empty()) return false;
  const Bytes32 before = hiding_choices(step);
  const Time now = wall_clock();
  const bool hides = has_choices && (step.has_under(pat::found_repeats, {}) || !pat::excluded_records(step).empty());
  const bool needs_chart = hides || (can_mark && may_change_marks(step, news.records, now));
  const bool is_finished = !needs_chart || choose_from_chart(wallet, step, hides, now);
  const bool has_chosen = hiding_choices(step) != before;
  note_judged(step, std::move(news), !is_finished);
  TRY_VOID(wallet.commit(step));
  return has_chosen;
}

void look_after_hiding(Wallet& wallet, Synced& synced) {
  if (!wallet.has_changed(wallet.last_round.hiding_checked) || own_representation(wallet.step()).has_ended(wall_clock())) return;
  send_stop_key(wallet);
  const auto has_chosen = update_hiding(wallet, synced.derived_again > 0);
  if (!has_chosen) return synced.troubles.push_back(has_chosen.error());
  for (const Identity& hospital : *has_chosen ? pat::visited(wallet.step()) : std::vector<Identity>()) {
    if (const auto told = tell_exclusions(wallet, hospital); !told)
      synced.troubles.push_back(Message("{0} has not confirmed your choice, so it is not in effect yet. It will be sent again: {1}"_t,
                                        {wallet.display_name(hospital), told.error()}));
  }
  // Unfinished work waits for the next change, such as a comparison, and not for the next round.
  wallet.last_round.hiding_checked = wallet.version();
}

}  // namespace caduceus
