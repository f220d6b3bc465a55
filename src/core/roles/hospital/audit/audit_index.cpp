#include "core/roles/hospital/audit/audit_index.h"

#include <algorithm>
#include <map>

#include "core/roles/emergency/lookup.h"
#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "core/roles/logged_entry.h"

namespace caduceus::roles {
namespace {

// Is encoded as a LogEntry.
struct SkimmedEntry {
  std::uint64_t number = 0;
  ByteArray<8 + 2 * 32> links{};
  Time time;
  Identity patient;
  std::variant<LoggedGrantRequest, LoggedEmergencyRequest, HandedOver, SentToPatient, LoggedAuthorRequest> right;

  static auto fields(auto& self, auto visit) { return visit(self.number, self.links, self.time, self.patient, self.right); }
};

using AuditList = std::pair<LogChain, std::optional<Identity>>;  // nobody's has all entries
using AuditPosition = std::pair<std::uint64_t, std::uint64_t>;  // the time and the number, both inverted
using AuditKey = std::pair<AuditList, AuditPosition>;

constexpr Table<AuditKey, AuditEntry> audit_entries{hospital_table::audit_entries};
constexpr Table<Identity, Byte> audited_names{hospital_table::audited_names};

Identity first_version(const Identity& who) { return {who.role, who.name, 1}; }

void add_right(AuditEntry& entry, const LoggedGrantRequest& request) {
  entry.licence = request.licence.licence;
  entry.right.value = encode(request.policy.id);
  entry.purpose.value = request.policy.purpose.value;
  if (is_listing(request.records)) {
    entry.kind = AuditKind::listed;
    return;
  }
  for (const RecordPlace& place : request.records.items) entry.records.items.push_back({place});
}

void add_right(AuditEntry& entry, const LoggedAuthorRequest& request) {
  entry.kind = AuditKind::authored;
  entry.licence = request.licence.licence;
  for (const RecordPlace& place : request.records.items) entry.records.items.push_back({place});
}

void add_right(AuditEntry& entry, const LoggedEmergencyRequest& request) {
  entry.kind = request.kind == EmergencyKind::open ? AuditKind::opened : AuditKind::read;
  if (is_lookup(request.scope)) entry.kind = AuditKind::looked_up;
  entry.licence = request.licence.licence;
  entry.right.value = encode(request.htxu);
  entry.nonce = request.scope.nonce;
  for (const RecordPlace& place : request.scope.records.items) entry.records.items.push_back({place});
}

template <std::derived_from<HandedOver> Sent>
void add_right(AuditEntry& entry, const Sent& record) {
  entry.kind = std::is_same_v<Sent, SentToPatient> ? AuditKind::sent_to_patient : AuditKind::handed_over;
  entry.right.value = encode(record.htxm);
  entry.records.items.push_back({record.place});
}

AuditEntry without_proofs(const SkimmedEntry& logged) {
  AuditEntry entry{logged.number, logged.time, AuditKind::consented, logged.patient};
  std::visit([&](const auto& right) { add_right(entry, right); }, logged.right);
  return entry;
}

bool has_confidential_record(const WriteSet& step, const Identity& patient) {
  return std::ranges::any_of(holds_of(step, file_name_of(step, patient)), [](const auto& one) { return one.second.mark.is_confidential; });
}

// Merges lists of the index into one page. Each list is read only as far as a page of it alone would reach.
class AuditPageMerger {
 public:
  AuditPageMerger(const WriteSet& step, const SearchLog& search) : step_(step), search_(search) {}

  void read(const AuditList& list, const auto& is_wanted) {
    const AuditPosition newest(~search_.filter.to.value(), 0);
    const AuditKey first(list, std::max(newest, decode<AuditPosition>(search_.cursor.value).value_or(newest)));
    std::size_t rows = 0, taken = 0;
    step_.for_each_from(audit_entries, encode(list), encode(first), [&](const AuditKey& key, AuditEntry entry) {
      if (entry.time < search_.filter.from || ends_before(key.second, rows++, taken)) return false;
      if (!is_wanted(entry)) return true;
      ++taken;
      rows += entry.records.items.size();
      found_.emplace(key.second, std::move(entry));
      return true;
    });
  }

  ConsolePage<AuditEntry> take_page() {
    ConsolePage<AuditEntry> page;
    std::size_t rows = 0;
    for (auto& [position, entry] : found_) {
      if (ends_before(position, rows++, page.rows.items.size())) break;
      rows += page.rows.items.emplace_back(std::move(entry)).records.items.size();
    }
    if (next_) page.next.value = encode(*next_);
    return page;
  }

 private:
  // Says whether a position is beyond the page, and ends the page there if it is full.
  bool ends_before(const AuditPosition& position, std::size_t rows, std::size_t entries) {
    if (rows >= console_page_rows || entries >= search_.most) next_ = std::min(position, next_.value_or(position));
    return next_ && position >= *next_;
  }

  const WriteSet& step_;
  const SearchLog& search_;
  std::map<AuditPosition, AuditEntry> found_;
  std::optional<AuditPosition> next_;
};

}  // namespace

void describe_records(const WriteSet& step, const Identity& patient, AuditedRecords& records) {
  std::optional<bool> may_be_confidential;
  for (AuditedRecord& one : records.items) {
    auto htxm = step.get(records_by_place, {patient, one.place});
    if (!htxm) htxm = step.get(former_places, {patient, one.place});
    if (const auto held = htxm ? step.get(held_records, *htxm) : std::nullopt) {
      one.is_erased = held->is_erased;
      if (!one.is_erased) one.title = title_for_staff(step, *htxm, *held);
      if (one.is_erased && hold_of(step, *htxm).mark.is_confidential) one.title = {confidential_title};
      continue;
    }
    if (!may_be_confidential) may_be_confidential = has_confidential_record(step, patient);
    if (*may_be_confidential) one.title = {confidential_title};
  }
}

Bytes recover_former_places(WriteSet& step, const Bytes& from) {
  constexpr Table<std::uint64_t, SkimmedEntry> sent{hospital_table::sent_entries};
  ConsoleCursor next;
  for (const auto& [number, entry] : read_page(step, sent, {}, {from}, next)) {
    const auto* const record = std::get_if<SentToPatient>(&entry.right);
    if (record != nullptr && !step.get(records_by_place, {entry.patient, record->place}))
      step.put(former_places, {entry.patient, record->place}, record->htxm);
  }
  return next.value;
}

AuditEntry audit_entry(const LogEntry& entry) {
  const auto skimmed = decode<SkimmedEntry>(encode(entry));
  CHECK(skimmed.has_value());
  return without_proofs(*skimmed);
}

std::optional<AuditEntry> index_log_entry(WriteSet& step, LogChain chain, std::uint64_t number) {
  const Table<std::uint64_t, SkimmedEntry> skimmed{chain == LogChain::accesses ? hospital_table::log_entries
                                                                               : hospital_table::sent_entries};
  const auto logged = step.get(skimmed, number);
  if (!logged) return std::nullopt;
  AuditEntry entry = without_proofs(*logged);
  const auto list_under = [&](const std::optional<Identity>& who) {
    step.put(audit_entries, {{chain, who}, {~entry.time.value(), ~number}}, entry);
    if (who) note_audited(step, *who);
  };
  list_under(std::nullopt);
  if (entry.patient.role == Role::patient) list_under(first_version(entry.patient));
  if (entry.licence) list_under(first_version(entry.licence->doctor));
  return entry;
}

Identity logged_file_of(const WriteSet& step, Identity patient) {
  for (Identity& successor : successors_of(step, patient)) {
    if (has_link_or_records(step, patient)) break;
    patient = std::move(successor);
  }
  return file_name_of(step, patient);
}

namespace {

// Returns every name under which the logs may have this person, the present one first.
std::vector<Identity> logged_names_of(const WriteSet& step, const Identity& who) {
  std::vector<Identity> names = names_in_file(step, logged_file_of(step, who));
  for (EarlierName& one : earlier_names_of(step, names.front())) {
    if (std::ranges::count(names, one.name) == 0 && std::ranges::count(names, logged_file_of(step, one.name)) > 0)
      names.push_back(std::move(one.name));
  }
  return names;
}

}  // namespace

NameMatch::NameMatch(const WriteSet& step, Role role, const Text<0, 64>& text) : wanted_{role, {text.value}, 1} {
  if (text.value.empty()) return;
  whole_ = logged_names_of(step, wanted_);
  if (whole_.size() == 1 && !step.get(audited_names, wanted_)) whole_.clear();
  for (Identity& one : whole_) one = first_version(one);
}

bool NameMatch::matches(const WriteSet& step, const Identity& who) const {
  if (wanted_.name.value.empty()) return true;
  if (!whole_.empty()) return std::ranges::count(whole_, first_version(who)) > 0;
  const auto has_beginning = [&](const Identity& one) { return one.name.value.starts_with(wanted_.name.value); };
  return who.role == wanted_.role && std::ranges::any_of(logged_names_of(step, who), has_beginning);
}

void note_audited(WriteSet& step, const Identity& who) { step.put(audited_names, first_version(who), Byte{0}); }

ConsolePage<AuditEntry> search_log(const WriteSet& step, const SearchLog& search) {
  const AuditFilter& filter = search.filter;
  const NameMatch doctor(step, Role::doctor, filter.doctor), patient(step, Role::patient, filter.patient);
  const auto is_wanted = [&](const AuditEntry& entry) {
    return (search.kinds.items.empty() || std::ranges::count(search.kinds.items, entry.kind) > 0) &&
           (entry.licence ? doctor.matches(step, entry.licence->doctor) : filter.doctor.value.empty()) &&
           patient.matches(step, entry.patient);
  };
  const std::vector<Identity>& names = patient.whole().empty() ? doctor.whole() : patient.whole();
  AuditPageMerger merger(step, search);
  if (names.empty()) merger.read({search.chain, std::nullopt}, is_wanted);
  for (const Identity& one : names) merger.read({search.chain, one}, is_wanted);
  ConsolePage<AuditEntry> page = merger.take_page();
  for (AuditEntry& entry : page.rows.items) describe_records(step, entry.patient, entry.records);
  return page;
}

ConsolePage<Identity> audited_doctors(const WriteSet& step, const ListAuditedDoctors& list) {
  ConsolePage<Identity> page;
  for (const auto& row : read_page(step, audited_names, encode(Role::doctor), list.cursor, page.next)) page.rows.items.push_back(row.first);
  return page;
}

Checked<LogList> handle(const RequestContext& context, const AskLog& request) {
  constexpr std::size_t most_entries = 32;  // Decoding one takes as long as a pairing.
  const AccessLog log(context.step);
  const LogChain chain = request.chain.value.value_or(LogChain::accesses);
  const std::uint64_t end = log.head(chain).number;
  LogList list;
  std::uint64_t number = request.after;
  while (number < end && list.entries.items.size() < most_entries) {
    auto entry = log.entry(++number, chain);
    if (!entry) return reject(Reject::access_log);
    list.entries.items.push_back(*std::move(entry));
  }
  list.is_all = number >= end;
  return list;
}

Checked<ConsolePage<Bytes32>> handle(const RequestContext& context, const HashLog& request) {
  return ConsolePage<Bytes32>{{AccessLog(context.step).hashes(request.after, console_page_rows)}, {}};
}

Checked<ConsolePage<Identity>> handle(const RequestContext& context, const ListAuditedDoctors& request) {
  return audited_doctors(context.step, request);
}

Checked<ConsolePage<AuditEntry>> handle(const RequestContext& context, const SearchLog& request) {
  auto page = search_log(context.step, request);
  for (AuditEntry& entry : page.rows.items) {
    if (const auto record = is_emergency(entry.kind) ? context.sup.emergency(entry.htxu()) : std::nullopt)
      entry.reason = record->terms.reason;
  }
  return page;
}

std::vector<LogEntry> author_reads_of(const WriteSet& step, const Identity& patient, const AskAuthorReads& ask) {
  std::vector<LogEntry> entries;
  // A gap in the log must not make a full page look like the last one.
  for (std::uint64_t after = ask.after; entries.size() <= AuthorReads::most;) {
    std::vector<std::uint64_t> numbers;
    step.for_each_from(author_reads, encode(patient), encode(std::pair(patient, after)), [&](const auto& key, Byte /*value*/) {
      if (key.second != after) numbers.push_back(key.second);
      return entries.size() + numbers.size() <= AuthorReads::most;
    });
    if (numbers.empty()) break;
    for (const std::uint64_t number : numbers) {
      if (auto entry = step.get(log_entries, number)) entries.push_back(*std::move(entry));
    }
    after = numbers.back();
  }
  return entries;
}

}  // namespace caduceus::roles
