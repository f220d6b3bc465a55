#include "core/roles/hospital/console_service.h"

#include "core/clinical/person.h"
#include "core/roles/hospital/hospital_desk_codes.h"
#include "core/roles/hospital/hospital_patients.h"
#include "core/roles/hospital/hospital_records.h"
#include "core/roles/hospital/hospital_tables.h"
#include "core/roles/hospital/invitations.h"
#include "core/roles/hospital/number_table.h"
#include "core/roles/hospital/orders.h"
#include "core/roles/hospital/search_index.h"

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

class ConsoleService {
 public:
  ConsoleService(WriteSet& step, const Identity& hospital, const ConsoleChain& chain, Time now)
      : step_(step),
        hospital_(hospital),
        chain_(chain),
        now_(now),
        progress_(step.get(console_progress, Byte{0}).value_or(ConsoleProgress())) {}

  ConsoleAnswer answer(const ConsoleQuestion& question) {
    const Bytes before = encode(progress_);
    ConsoleAnswer given;
    if (catch_up_for(question))
      given.message.emplace().value = std::visit([this](const auto& one) { return encode(this->on(one)); }, question);
    if (encode(progress_) != before) step_.put(console_progress, Byte{0}, progress_);
    return given;
  }

 private:
  static constexpr std::size_t most_work = 256, work_of_act = 8;  // in log entries

  bool catch_up_for(const ConsoleQuestion& question) {
    if (std::holds_alternative<PendingInvitation>(question) || std::holds_alternative<ListInvitations>(question)) return true;
    if (std::holds_alternative<SearchRecords>(question) || std::holds_alternative<SearchPatients>(question) ||
        std::holds_alternative<DescribePatients>(question) || std::holds_alternative<ListUnconfirmed>(question)) {
      return has_search_index(step_);
    }
    if (std::holds_alternative<ListNamesakes>(question)) return index_names();
    if (const auto* const search = std::get_if<SearchLog>(&question)) return index_log(search->chain);
    if (std::holds_alternative<HashLog>(question) || std::holds_alternative<StaffEvent>(question) ||
        std::holds_alternative<ReadStaffLog>(question) || std::holds_alternative<SearchStaffLog>(question) ||
        std::holds_alternative<ListWaiting>(question)) {
      return true;
    }
    if (!index_log(LogChain::accesses) || !index_sup()) return false;
    sweep_disputes();
    return true;
  }

  // SUP does not list disputes by time, so each question looks at the next few, round and round.
  void sweep_disputes() {
    std::size_t left = most_work;
    chain_.for_each_dispute(std::exchange(progress_.next_dispute, {}), [&](const DisputeTerms& dispute) {
      const auto record = chain_.emergency(dispute.htxu);
      if (record && note_disputed(step_, record->terms.doctor, dispute.htxu, record->committed.time)) ++progress_.revision;
      if (--left == 0) progress_.next_dispute = hash_of(dispute);
      return left > 0;
    });
  }

  bool index_names() {
    if (progress_.has_all_names) return true;
    const PatientNames some = list_patient_names(step_, {progress_.last_named});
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

  void note_logged(const AuditEntry& entry) {
    const auto committed = chain_.emergency(entry.htxu());
    EmergencyAct act{entry.htxu(), committed ? committed->committed.time : entry.time, entry.kind, true, {}, entry.records};
    if (entry.patient.role == Role::patient) act.patients.items.push_back(entry.patient);
    note(entry.licence->doctor, entry.licence->hospital, act);
  }

  // Every member answers lookups and helps to open indexes, also of patients whom it has never seen.
  [[nodiscard]] bool concerns_hospital(const AuditEntry& entry) const {
    return entry.licence->hospital == hospital_ || entry.kind == AuditKind::read ||
           step_.has_under(records_by_place, encode(entry.patient));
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

  [[nodiscard]] std::optional<std::uint16_t> reason_for(const TransactionHash& htxu) const {
    const auto record = chain_.emergency(htxu);
    return record ? std::optional(record->terms.reason) : std::nullopt;
  }

  ConsolePage<AuditEntry> on(const SearchLog& search) {
    auto page = search_log(step_, search);
    for (AuditEntry& entry : page.rows.items) {
      if (is_emergency(entry.kind)) entry.reason = reason_for(entry.htxu());
    }
    return page;
  }

  ConsolePage<EmergencyEpisode> on(const ListEmergencies& list) {
    auto page = list_emergencies(step_, list);
    for (EmergencyEpisode& episode : page.rows.items) {
      for (EmergencyAct& act : episode.acts.items) act.reason = reason_for(act.htxu);
    }
    return page;
  }

  ConsolePage<Identity> on(const ListAuditedDoctors& list) { return audited_doctors(step_, list); }
  ReviewOutcome on(const ReviewEmergency& order) { return review_emergency(step_, order, ++progress_.revision, now_); }
  [[nodiscard]] std::uint64_t on(const AskRevision& /*ask*/) const {
    return progress_.revision + error_report_revision(step_) + number_revision(step_) + order_revision(step_);
  }

  [[nodiscard]] ConsolePage<ListErrorReports::Row> on(const ListErrorReports& list) const { return list_error_reports(step_, list); }
  std::optional<ErrorAnswer> on(const AnswerErrorReport& answer) { return answer_error_report(step_, answer, now_); }

  Done on(const StaffEvent& event) {
    log_staff_event(step_, event);
    return {};
  }
  ConsolePage<Identity> on(const AskWhose& ask) {
    ConsolePage<Identity> page;
    if (const auto episode = find_episode(step_, ask.id.value)) page.rows.items = episode->patients();
    if (const auto patient = reporter_of(step_, decode<Bytes32>(ask.id.value).value_or(Bytes32{}))) page.rows.items.push_back(*patient);
    return page;
  }
  StaffLogList on(const ReadStaffLog& read) { return read_staff_log(step_, read); }
  ConsolePage<StaffEntry> on(const SearchStaffLog& search) { return search_staff_log(step_, search); }
  ConsolePage<AskCaseNumbers::Row> on(const AskCaseNumbers& ask) { return case_numbers_of(step_, ask); }

  ConsolePage<Bytes32> on(const HashLog& ask) { return {{AccessLog(step_).hashes(ask.after, console_page_rows)}, {}}; }

  Done on(const PendingInvitation& invitation) {
    step_.put(pending_invitations, invitation.newcomer, invitation.expires);
    note_invited_again(step_, invitation.newcomer);
    ++progress_.revision;
    return {};
  }

  ConsolePage<PendingInvitation> on(const ListInvitations& list) {
    ConsolePage<PendingInvitation> page;
    for (const auto& [newcomer, expires] : read_page(step_, pending_invitations, {}, list.cursor, page.next)) {
      const bool is_used = newcomer.role == Role::patient ? step_.has_under(visits, encode(newcomer)) : chain_.has_account(newcomer);
      const auto code = desk_code_of_newcomer(step_, newcomer);
      if (is_used || (code && (code->used_by || code->is_cancelled)) || now_ > expires + expired_invitation_stay) {
        step_.erase(pending_invitations, newcomer);
      } else {
        page.rows.items.push_back({newcomer, expires, step_.get(names_of_patients, code ? code->patient : newcomer)});
      }
    }
    return page;
  }

  ConsolePage<FoundRecord> on(const SearchRecords& search) { return search_records(step_, search); }
  ConsolePage<FoundPatient> on(const SearchPatients& search) { return search_patients(step_, search); }
  ConsolePage<FoundPatient> on(const DescribePatients& ask) { return describe_patients(step_, ask.patients.items); }
  ConsolePage<FoundPatient> on(const ListUnconfirmed& list) { return list_unconfirmed(step_, list, now_); }
  ConsolePage<ListWaiting::Row> on(const ListWaiting& list) { return list_waiting(step_, list); }

  ConsolePage<NamePatient> on(const ListNamesakes& list) {
    ConsolePage<NamePatient> page;
    if (list.name.born.value.empty()) return page;
    const std::string& wanted = list.name.known_as.value;
    for (const auto& row : read_page(step_, patients_by_birth, encode(list.name.born), list.cursor, page.next)) {
      const Identity& patient = row.first.second;
      const auto known = step_.get(names_of_patients, patient);
      if (!known || known->born != list.name.born) continue;  // the date was corrected
      const std::string& other = known->known_as.value;
      if (clinical::is_similar_name(other, wanted) && is_in_register(step_, patient)) {
        page.rows.items.push_back({patient, *known});
      }
    }
    return page;
  }

  WriteSet& step_;
  const Identity& hospital_;
  const ConsoleChain& chain_;
  Time now_;
  ConsoleProgress progress_;
  std::size_t work_ = 0;
};

}  // namespace

ConsoleAnswer answer_console(WriteSet& step, const Identity& hospital, const ConsoleChain& chain, const ConsoleQuestion& question,
                             Time now) {
  return ConsoleService(step, hospital, chain, now).answer(question);
}

}  // namespace caduceus::roles
