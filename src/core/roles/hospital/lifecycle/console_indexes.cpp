#include "core/roles/hospital/lifecycle/console_indexes.h"

#include "core/clinical/read/person.h"
#include "core/roles/hospital/audit/audit_index.h"
#include "core/roles/hospital/audit/emergency_review.h"
#include "core/roles/hospital/audit/staff_log.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

struct ConsoleProgress {
  std::array<std::uint64_t, 2> entries{};  // that are indexed, by LogChain
  Height next_block;  // of SUP
  std::optional<Identity> last_named;  // up to whom older names are in patients_by_birth
  bool has_all_names = false;
  std::uint64_t revision = 0;
  TransactionHash next_dispute{};

  static auto fields(auto& self, auto visit) {
    return visit(self.entries, self.next_block, self.last_named, self.has_all_names, self.revision, self.next_dispute);
  }
};

constexpr Table<Byte, ConsoleProgress> console_progress{hospital_table::console_progress};

ConsoleProgress progress_in(const WriteSet& step) { return step.get(console_progress, Byte{0}).value_or(ConsoleProgress()); }

class ConsoleIndexer {
 public:
  explicit ConsoleIndexer(const RequestContext& context)
      : step_(context.step), hospital_(context.self), chain_(context.sup), now_(context.now), progress_(progress_in(step_)) {}

  void save() {
    if (encode(progress_) != encode(progress_in(step_))) step_.put(console_progress, Byte{0}, progress_);
  }

  bool index_audit() {
    if (!index_log(LogChain::accesses) || !index_sup()) return false;
    sweep_disputes();
    return true;
  }

  bool index_names() {
    if (progress_.has_all_names) return true;
    const PatientNames some = list_patient_names(step_, progress_.last_named);
    for (const NamePatient& one : some.patients.items) {
      step_.put(patients_by_birth, {one.name.born, one.patient}, Byte{0});
      progress_.last_named = one.patient;
    }
    progress_.has_all_names = some.is_all;
    return some.is_all;
  }

  bool index_log(LogChain chain) {
    std::uint64_t& done = progress_.entries.at(static_cast<std::size_t>(chain));
    const std::uint64_t end = AccessLog(step_).head(chain).number;
    for (; done < end && work_ < most_work; ++work_) {
      const auto entry = index_log_entry(step_, chain, ++done);
      if (!entry) {
        const std::string log = chain == LogChain::accesses ? "log=audit" : "log=sent";
        log_node_action(step_, "audit-entry-missing", hospital_, now_, log + " number=" + std::to_string(done));
      } else if (is_emergency(entry->kind) && concerns_hospital(*entry)) {
        note_logged(*entry);
      }
    }
    return done >= end;
  }

 private:
  static constexpr std::size_t most_work = 256, work_of_act = 8;  // in log entries

  // SUP does not list disputes by time, so each request looks at the next few, round and round.
  void sweep_disputes() {
    std::size_t left = most_work;
    chain_.for_each_dispute(std::exchange(progress_.next_dispute, {}), [&](const DisputeTerms& dispute) {
      const auto record = chain_.emergency(dispute.htxu);
      if (record && note_disputed(step_, record->terms.doctor, dispute.htxu, record->committed.time)) ++progress_.revision;
      if (--left == 0) progress_.next_dispute = hash_of(dispute);
      return left > 0;
    });
  }

  void note_logged(const AuditEntry& entry) {
    const auto committed = chain_.emergency(entry.htxu());
    EmergencyAct act{entry.htxu(), committed ? committed->committed.time : entry.time, entry.kind, true, {}, entry.records};
    if (entry.patient.role == Role::patient) act.patients.items.push_back(entry.patient);
    note(entry.licence->doctor, entry.licence->hospital, act);
  }

  // Every member answers lookups and helps to open indexes, also of patients whom it has never seen.
  [[nodiscard]] bool concerns_hospital(const AuditEntry& entry) const {
    bool is_ours = entry.licence->hospital == hospital_ || entry.kind == AuditKind::read;
    if (is_ours) return true;
    step_.for_each_under(records_by_place, encode(file_name_of(step_, entry.patient)),
                         [&](const auto& /*key*/, const TransactionHash& htxm) {
                           is_ours = !is_notice(step_.get(held_records, htxm).value());
                           return !is_ours;
                         });
    return is_ours;
  }

  // Stops only between two blocks.
  bool index_sup() {
    bool is_done = true;
    chain_.for_each_emergency(progress_.next_block, [&](const TransactionHash& htxu, const sup::EmergencyRecord& record) {
      is_done = work_++ < most_work || record.committed.height < progress_.next_block;
      if (!is_done) return false;
      progress_.next_block = record.committed.height + 1;
      if (record.terms.hospital != hospital_) return true;
      EmergencyAct act{htxu, record.committed.time, record.terms.kind == EmergencyKind::open ? AuditKind::opened : AuditKind::read};
      act.records_elsewhere = static_cast<std::uint32_t>(count_record_marks(record.terms.marks.items));
      note(record.terms.doctor, hospital_, act);
      return true;
    });
    return is_done;
  }

  void note(const Identity& doctor, const Identity& employer, const EmergencyAct& act) {
    note_emergency_act(step_, doctor, employer, act);
    work_ += work_of_act;
    ++progress_.revision;
  }

  WriteSet& step_;
  const Identity& hospital_;
  const SupFacts& chain_;
  Time now_;
  ConsoleProgress progress_;
  std::size_t work_ = 0;
};

}  // namespace

bool catch_up_indexes(const RequestContext& context, unsigned waits) {
  if ((waits & wait_for::search_index) != 0 && !has_search_index(context.step) && !build_search_index(context.step, context.rng))
    return false;
  ConsoleIndexer indexer(context);
  const bool is_complete =
      ((waits & wait_for::birth_index) == 0 || indexer.index_names()) && ((waits & wait_for::audit_index) == 0 || indexer.index_audit());
  indexer.save();
  return is_complete;
}

bool catch_up_log(const RequestContext& context, LogChain chain) {
  ConsoleIndexer indexer(context);
  const bool is_complete = indexer.index_log(chain);
  indexer.save();
  return is_complete;
}

std::uint64_t console_revision(const WriteSet& step) { return progress_in(step).revision; }

std::uint64_t raise_console_revision(WriteSet& step) {
  ConsoleProgress progress = progress_in(step);
  ++progress.revision;
  step.put(console_progress, Byte{0}, progress);
  return progress.revision;
}

}  // namespace caduceus::roles
