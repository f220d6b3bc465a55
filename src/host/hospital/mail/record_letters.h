// Carries mail at a hospital's records port. The hospital keeps a mailbox for others (core/roles/mailbox.h), and leaves
// its own letters to its patients at their relays: each patient's in their order, each until the relay has it.
#pragma once

#include <set>

#include "core/roles/hospital/mail/notices.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "host/hospital/state/record_context.h"

namespace caduceus {

class RecordLetters {
 public:
  // `hospitals` are the transport's configured peers, in their order. REQUIRES: the list outlives this object, and only grows.
  RecordLetters(RecordContext& context, const std::vector<Identity>& hospitals);
  RecordLetters(const RecordLetters&) = delete;
  RecordLetters& operator=(const RecordLetters&) = delete;
  ~RecordLetters() = default;
  // Writes what waits, now and from time to time.
  void start();

  void on(RecordCall call, roles::Deposit deposit);
  void on(RecordCall call, const roles::Collect& collect);
  void on(RecordCall call, const roles::Discard& discard);
  void on(RecordCall call, const roles::AskLetters& ask);
  // Without room on the disk, the rows that a patient's devices share can only be read.
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::ExchangeRows& request);

  // Looks for new notices once all that was written up to now is on disk.
  void send_soon();
  // Does the same for the notice of this entry, which is kept here so that it need not be decoded again: that takes as
  // long as a pairing.
  void send(roles::LogEntry entry);
  // Sends what waits for this hospital.
  void connected(PeerId hospital);
  void disconnected(PeerId hospital) { connected_.erase(hospital); }
  // Hears what another hospital answers to a Deposit that was sent there.
  void on_response(PeerId from, const roles::NumberedResponse& response);

  // Counts the letters that wait here, whoever wrote them.
  [[nodiscard]] std::uint64_t waiting() const;

 private:
  static constexpr std::size_t most_at_once = 16;  // letters of a patient
  static constexpr std::size_t most_entries = 4096;  // in entries_
  // What a worker makes a letter of.
  struct Draft;
  // Letters by the numbers of their notices. No letter: there is nothing to tell any more.
  using Letters = std::vector<std::pair<std::uint64_t, std::optional<roles::Envelope>>>;
  struct Written {
    Letters letters;
    std::optional<std::uint64_t> unreadable;  // notice of a record whose bytes could not be read
  };
  // A patient's notices, of which so many are under way.
  struct Line {
    std::deque<std::uint64_t> notices;
    std::size_t under_way = 0;
    bool is_at_worker = false;
    Time since;
    std::uint64_t pause = 0;  // ms, from then until they are sent again
    Identity relay;  // that they were for
  };

  [[nodiscard]] PeerId peer_of(std::vector<Identity>::const_iterator hospital) const {
    return PeerId(static_cast<std::uint64_t>(hospital - hospitals_.begin()) + 1);
  }
  void look_for_new(std::uint64_t end);  // of the notices that are on disk
  // Puts a bounded number of the notices before `end` into their lines, and returns whose they are.
  std::vector<Identity> line_up(std::uint64_t end);
  // Goes through the lines from this patient's on, a few in each turn of the loop.
  void retry_from(const Identity& first);
  void send_if_due(const Identity& patient, Line& line);
  void send(const Identity& patient, Line& line);
  // Returns the step that logs the records whose content these letters carry.
  [[nodiscard]] roles::WriteSet log_records_in(const std::vector<Draft>& drafts) const;
  [[nodiscard]] std::optional<Draft> draft(std::uint64_t number);
  [[nodiscard]] Draft draft(std::uint64_t number, const roles::Notice& notice);
  [[nodiscard]] Checked<roles::Party> party_of(const roles::Notice& notice);
  [[nodiscard]] Written write(const std::vector<Draft>& drafts, Rng& rng) const;  // a worker's
  void leave(const Identity& patient, Written written);
  void leave_here(const Identity& patient, Letters letters);
  // Forgets notices whose letters arrived, in one step with the writes by which they did.
  void arrived(const Identity& patient, std::span<const std::uint64_t> notices, std::optional<roles::WriteSet> with);
  [[nodiscard]] roles::Mailbox mailbox(roles::WriteSet& step) { return {limits_, step, context_.chains().heights().sup_time}; }
  void sweep();
  [[nodiscard]] bool keeps_mail_of(const Identity& owner);
  // Says whether a depositor has an account on SUP, and was not dismissed.
  [[nodiscard]] bool may_notify(const Identity& depositor);

  RecordContext& context_;
  const std::vector<Identity>& hospitals_;
  std::set<PeerId> connected_;
  roles::MailLimits limits_;
  Bytes swept_;  // mailboxes before this place are without what is too old
  std::map<Identity, Line> lines_;
  std::map<std::uint64_t, roles::LogEntry> entries_;  // by number, of notices that were not drafted yet
  std::uint64_t next_ = 0;  // notice that was not looked at
  // A letter that another hospital has not answered for yet.
  struct Sent {
    PeerId relay;
    Identity patient;
    std::uint64_t notice = 0;
  };
  std::map<std::uint64_t, Sent> sent_;  // by request
  std::uint64_t last_request_ = 0;
  bool will_look_ = false;
  bool is_retry_due_ = false, is_retrying_ = false;
  std::uint64_t lined_up_ = 0;  // notices in lines_
};

// Reads a record for its patient, on a worker. Errors: Reject::record_erased, hospital_busy.
[[nodiscard]] Checked<roles::RecordNotice> read_notice(RecordContext& context, const roles::HeldRecord& record);

}  // namespace caduceus
