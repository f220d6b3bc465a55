#include "host/hospital/mail/record_letters.h"

#include <iostream>

#include "core/roles/hospital/emergency/hospital_backing.h"
#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/lifecycle/senders.h"
#include "core/roles/hospital/mail/notifications.h"
#include "core/roles/hospital/patients/paper_entries.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/records/mail_limit.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "core/roles/hospital/restore/progress.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/emergency_rows.h"
#include "core/roles/replica.h"
#include "host/net/callers.h"
#include "host/runtime/stored_value.h"

namespace caduceus {
namespace {

constexpr std::chrono::seconds look_every{2};
constexpr std::uint64_t patience = 10'000;  // ms, for a relay's answer; each time in vain it is twice as long
constexpr std::uint64_t most_patience = 600'000;
// Bytes of sealed content in one answer: with what 4,096 envelopes have beside that, it fits into a response.
constexpr std::size_t most_mail = 4U << 20U;
constexpr std::size_t most_swept = 256;
constexpr std::size_t most_lined_up = 1024, most_retried = 64;  // notices and lines in one turn of the loop

// What a letter is made of before its long part is read: a notice, with what the tables know of it.
using Known = std::variant<roles::HeldRecord, roles::LogEntry, roles::ErasureReceipt, roles::DisputeReply, roles::NotedRecord,
                           roles::ErrorReport, roles::CatalogueChanged, std::monostate>;

// Reads what a letter says. Runs on a worker.
// Errors: Reject::record_erased, hospital_busy.
Checked<roles::LetterContent> content_of(RecordContext& context, const Known& known, Rng& rng) {
  if (std::holds_alternative<std::monostate>(known)) return reject(Reject::record_erased);
  if (const auto* record = std::get_if<roles::HeldRecord>(&known)) {
    TRY(roles::RecordNotice notice, read_notice(context, *record));
    return notice;
  }
  if (const auto* entry = std::get_if<roles::LogEntry>(&known)) {
    return roles::sign_entry(context.ppub(), context.keys().keys.signing, *entry, rng);
  }
  if (const auto* receipt = std::get_if<roles::ErasureReceipt>(&known)) return *receipt;
  if (const auto* noted = std::get_if<roles::NotedRecord>(&known)) {
    if (noted->note == roles::RecordNote{}) return reject(Reject::record_erased);  // since the notice was made
    return *noted;
  }
  if (const auto* report = std::get_if<roles::ErrorReport>(&known)) return *report;
  if (const auto* prompt = std::get_if<roles::CatalogueChanged>(&known)) return *prompt;
  return std::get<roles::DisputeReply>(known);
}

// Leaves out what is lost, and stops at what was not read, since the owner discards all mail up to a number. Returns the
// number that it got to, or 0.
std::uint64_t add_envelopes(roles::MailList& list, std::vector<roles::NumberedMail>& page, const LongValueReader::Values& values) {
  std::uint64_t last = 0;
  auto next = values.begin();
  for (auto& [number, stored] : page) {
    if (!stored.value) {
      if (next == values.end()) break;
      if (const auto& value = *next++) stored.value = decode<roles::Mail>(value->expose()).value();
    }
    if (stored.value) list.envelopes.items.push_back({number, std::move(stored.value->envelope)});
    last = number;
  }
  return last;
}

// Gives a message the next number of its mailbox.
void move_to_end_of_mailbox(roles::WriteSet& step, const Identity& owner, std::uint64_t number) {
  roles::MailAccount account = step.get(roles::mail_accounts, owner).value();
  const std::pair from{owner, number}, to{owner, account.next++};
  const auto renumber = [&](const auto& table) {
    const auto row = step.get(table, from);
    if (!row) return;
    step.erase(table, from);
    step.put(table, to, *row);
  };
  renumber(roles::mail);
  renumber(roles::mail_from);
  renumber(roles::mail_sponsors);
  step.put(roles::mail_accounts, owner, account);
}

// Lets other messages overtake one whose blob cannot be read. Skipping it would lose it, since Discard covers all lower numbers.
void postpone_unreadable_mail(roles::WriteSet& step, const Identity& owner, std::uint64_t unreadable) {
  std::vector<std::uint64_t> in_blobs;
  bool is_one_ready = false;
  step.for_each_from(roles::mail, encode(owner), encode(std::pair{owner, unreadable}), [&](const auto& key, const roles::StoredMail& one) {
    is_one_ready = one.value.has_value();
    if (!is_one_ready) in_blobs.push_back(key.second);
    return !is_one_ready;
  });
  // If only blobs are left, the next call begins with another.
  if (!is_one_ready) in_blobs.resize(in_blobs.size() > 1 ? 1 : 0);
  for (const std::uint64_t number : in_blobs) move_to_end_of_mailbox(step, owner, number);
}

}  // namespace

struct RecordLetters::Draft {
  std::uint64_t notice = 0;
  roles::Party to;
  Known known;
};

RecordLetters::RecordLetters(RecordContext& context, const std::vector<Identity>& hospitals) : context_(context), hospitals_(hospitals) {
  line_up(roles::counts_of(context_.step()).next_notice);
}

void RecordLetters::start() {
  is_retry_due_ = true;
  send_soon();
  sweep();
  context_.after(look_every, [this] { start(); });
}

// Takes away old mail, of some mailboxes at a time: an owner who never collects it would keep it for ever.
void RecordLetters::sweep() {
  roles::WriteSet step = context_.step();
  swept_ = mailbox(step).sweep(swept_, most_swept, context_.now()).value_or(Bytes{});
  if (!step.writes().empty()) context_.write(step, [] {});
}

bool RecordLetters::keeps_mail_of(const Identity& owner) {
  if (owner.role == Role::patient) return true;  // Only a patient's card says where her mail is kept.
  const auto account = context_.chains().sup().account(owner);
  return owner.role == Role::doctor && account && (account->hospital == context_.self() || may_notify(owner));
}

bool RecordLetters::may_notify(const Identity& depositor) {
  const sup::SupState& state = context_.chains().sup();
  const auto account = state.account(depositor);
  return account && !state.is_revoked(account->hospital, depositor);
}

void RecordLetters::on(RecordCall call, roles::Deposit deposit) {
  const auto is_read = roles::check_recipient(context_.step(), call.caller, deposit.envelope.to, context_.now());
  if (!is_read) return context_.refuse(call, is_read.error());
  if (!keeps_mail_of(deposit.envelope.to)) return context_.refuse(call, Reject::account_hospital);
  roles::WriteSet step = context_.step();
  if (deposit.notification.value == roles::NotificationKind::record && !mailbox(step).has_room_for_records(deposit.envelope.to))
    return context_.refuse(call, Reject::mailbox_full);
  if (deposit.notification.value && may_notify(call.caller)) {
    roles::raise_notification(step, call.caller, deposit.envelope.to, *deposit.notification.value, context_.now());
  }
  const auto number = mailbox(step).deposit(std::move(deposit.envelope), call.caller, context_.now(), call.connection->sponsor);
  if (!number) return context_.refuse(call, number.error());
  context_.commit(call, step, roles::Done{});
}

void RecordLetters::on(RecordCall call, const roles::Collect& collect) {
  if (!keeps_mail_of(call.caller)) return context_.refuse(call, Reject::account_hospital);
  roles::WriteSet step = context_.step();
  std::vector<roles::NumberedMail> found = mailbox(step).collect(call.caller, collect.after, most_mail);
  if (found.empty()) return context_.answer(call, roles::MailList{{}, true});
  std::vector<roles::BlobReference> blobs;
  for (const roles::NumberedMail& one : found) {
    if (!one.stored.value) blobs.push_back(one.stored.blob);
  }
  const std::uint64_t end = step.get(roles::mail_accounts, call.caller).value().next;
  const auto give_others = [this, call, first = found.front().number] {
    roles::WriteSet reordered = context_.step();
    postpone_unreadable_mail(reordered, call.caller, first);
    if (reordered.writes().empty()) return context_.refuse(call, Reject::hospital_busy);
    std::vector<roles::NumberedMail> others = mailbox(reordered).collect(call.caller, first, most_mail);
    roles::MailList ready{{}, false};
    add_envelopes(ready, others, {});
    context_.write(reordered, [this, call, list = std::move(ready)] {
      list.envelopes.items.empty() ? context_.refuse(call, Reject::hospital_busy) : context_.answer(call, list);
    });
  };
  auto give = [this, call, end, give_others, page = std::move(found)](const LongValueReader::Values& values) mutable {
    roles::MailList list;
    const std::uint64_t last = add_envelopes(list, page, values);
    if (last == 0) return give_others();
    // An empty list would hide the mail behind lost messages.
    if (list.envelopes.items.empty()) return on(call, roles::Collect{last});
    list.is_all = last + 1 == end;
    context_.answer(call, list);
  };
  context_.long_values().read({std::move(blobs), std::move(give)});
}

void RecordLetters::on(RecordCall call, const roles::Discard& discard) {
  roles::WriteSet step = context_.step();
  mailbox(step).discard(call.caller, discard.up_to);
  context_.commit(call, step, roles::Done{});
}

void RecordLetters::on(RecordCall call, const roles::AskLetters& ask) {
  const roles::WriteSet step = context_.step();
  std::vector<Draft> drafts;
  std::uint64_t bytes = 0;
  for (const TransactionHash& subject : ask.subjects.items) {
    if (bytes + roles::RecordNotice::most_inline > most_mail) break;
    for (const roles::Notice& notice : roles::notices_about(step, call.caller, subject)) {
      if (!party_of(notice)) continue;
      drafts.push_back(draft(drafts.size() + 1, notice));
      const auto* const record = std::get_if<roles::HeldRecord>(&drafts.back().known);
      if (record != nullptr && record->size <= roles::RecordNotice::most_inline) bytes += record->size;
    }
  }
  const roles::WriteSet logged = log_records_in(drafts);
  context_.write(logged, [this, call, drafts = std::move(drafts)]() mutable {
    context_.work([this, drafts = std::move(drafts)](RecordContext::Worker& own) { return write(drafts, own.random); },
                  [this, call](Written written) {
                    roles::MailList list;
                    for (auto& [number, letter] : written.letters) {
                      if (letter) list.envelopes.items.push_back({number, *std::move(letter)});
                    }
                    context_.answer(call, list);
                  });
  });
}

Checked<void> RecordLetters::on(const RecordCall& call, const roles::ExchangeRows& request) {
  roles::WriteSet step = context_.step();
  TRY(roles::ReplicaPage page, roles::exchange_rows(step, call.caller, request));
  if (!step.writes().empty() && !context_.has_room()) return reject(Reject::replica_full);
  // Rows that an earlier request wrote may not be on disk yet either.
  page.rows.items.empty() ? context_.answer(call, std::move(page)) : context_.commit(call, step, std::move(page));
  return {};
}

void RecordLetters::send_soon() {
  if (std::exchange(will_look_, true)) return;
  // A letter about what a crash takes back would contradict those after it. When this empty step is on disk, all
  // notices before it are.
  const roles::WriteSet step = context_.step();
  context_.write(step, [this, end = roles::counts_of(step).next_notice] {
    will_look_ = false;
    look_for_new(end);
  });
}

void RecordLetters::send(roles::LogEntry entry) {
  if (entries_.size() < most_entries) entries_.emplace(entry.number, std::move(entry));
  send_soon();
}

std::vector<Identity> RecordLetters::line_up(std::uint64_t end) {
  std::vector<Identity> patients;
  if (next_ >= end) return patients;
  context_.step().for_each_from(roles::notices, {}, encode(std::exchange(next_, end)), [&](std::uint64_t number, roles::Notice notice) {
    if (patients.size() == most_lined_up) next_ = std::min(number, end);
    if (number >= next_) return false;
    lines_[notice.patient].notices.push_back(number);
    patients.push_back(std::move(notice.patient));
    return true;
  });
  lined_up_ += patients.size();
  return patients;
}

void RecordLetters::look_for_new(std::uint64_t end) {
  const std::vector<Identity> patients = line_up(end);
  if (next_ < end) send_soon();
  if (roles::position_in_journal(context_.step()).is_restored) {
    is_retry_due_ = true;
    return;
  }
  if (patients.size() > most_retried) is_retry_due_ = true;
  for (const Identity& patient : std::span(patients).first(std::min(patients.size(), most_retried)))
    send_if_due(patient, lines_.at(patient));
  if (!is_retrying_ && std::exchange(is_retry_due_, false) && !lines_.empty()) retry_from(lines_.begin()->first);
}

void RecordLetters::retry_from(const Identity& first) {
  auto line = lines_.lower_bound(first);
  for (std::size_t i = 0; i < most_retried && line != lines_.end(); ++i, ++line) send_if_due(line->first, line->second);
  is_retrying_ = line != lines_.end();
  if (is_retrying_) context_.after({}, [this, next = line->first] { retry_from(next); });
}

void RecordLetters::send_if_due(const Identity& patient, Line& line) {
  if (!line.is_at_worker && (line.under_way == 0 || line.since + line.pause <= context_.now())) send(patient, line);
}

Checked<roles::Party> RecordLetters::party_of(const roles::Notice& notice) {
  if (const auto* reply = std::get_if<roles::DisputeReply>(&notice.what)) {
    const auto dispute = context_.step().get(roles::held_disputes, reply->dispute);
    CHECK(dispute.has_value());
    return dispute->said.reply_to;
  }
  if (notice.is_for_doctor()) return context_.party_of(notice.patient);
  if (const auto visit = context_.visit_of(notice.patient)) return (*visit)->card.party();
  if (const auto ended = roles::active_visit_of(context_.step(), notice.patient)) return ended->card.party();
  const auto card = context_.step().get(roles::slot_cards, notice.patient);
  if (!card) return reject(Reject::visit_unknown);
  return card->party();
}

std::optional<RecordLetters::Draft> RecordLetters::draft(std::uint64_t number) {
  const auto notice = context_.step().get(roles::notices, number);
  if (!notice) return std::nullopt;
  // A replica that was restored may not have caught up with a doctor's account yet.
  if (notice->is_for_doctor() && !party_of(*notice)) return std::nullopt;
  return draft(number, *notice);
}

RecordLetters::Draft RecordLetters::draft(std::uint64_t number, const roles::Notice& notice) {
  const roles::WriteSet step = context_.step();
  auto to = party_of(notice);
  CHECK(to.has_value());  // Only doctors with an account, and patients who were here or left a keyslot, have notices.
  // The mailbox host may not know of the retirement. An access still goes there, since it notifies the successor.
  const bool is_retired = roles::retirement_of(step, notice.patient) && !std::holds_alternative<roles::NewAccess>(notice.what);
  if (is_retired || roles::paper_state_of(step, notice.patient) || step.get(roles::ended_agreements, notice.patient) ||
      roles::has_representation_ended(step, notice.patient, context_.now()))
    return Draft{number, *std::move(to), std::monostate{}};
  if (const auto* record = std::get_if<roles::NewRecord>(&notice.what)) {
    if (!roles::may_reach_wallet(step, record->htxm)) return Draft{number, *std::move(to), std::monostate{}};
    auto held = step.get(roles::held_records, record->htxm);
    CHECK(held.has_value());
    return Draft{number, *std::move(to), *std::move(held)};
  }
  if (const auto* access = std::get_if<roles::NewAccess>(&notice.what)) {
    if (auto at_hand = entries_.extract(access->number)) return Draft{number, *std::move(to), std::move(at_hand.mapped())};
    auto entry = step.get(roles::log_entries, access->number);
    if (!entry) return Draft{number, *std::move(to), std::monostate{}};
    return Draft{number, *std::move(to), *std::move(entry)};
  }
  if (const auto* receipt = std::get_if<roles::ErasureReceipt>(&notice.what)) return Draft{number, *std::move(to), *receipt};
  if (const auto* noted = std::get_if<roles::NewNote>(&notice.what)) {
    if (!roles::may_reach_wallet(step, noted->htxm)) return Draft{number, *std::move(to), std::monostate{}};
    const auto held = step.get(roles::held_records, noted->htxm);
    CHECK(held.has_value());
    return Draft{number, *std::move(to), roles::NotedRecord{noted->htxm, held->note.value.value_or(roles::RecordNote{})}};
  }
  if (std::holds_alternative<roles::NewStatus>(notice.what)) return Draft{number, *std::move(to), std::monostate{}};
  if (const auto* report = std::get_if<roles::ErrorReport>(&notice.what)) return Draft{number, *std::move(to), *report};
  if (const auto* prompt = std::get_if<roles::CatalogueChanged>(&notice.what))
    return Draft{number, *std::move(to), may_notify(notice.patient) ? Known(*prompt) : Known(std::monostate{})};
  return Draft{number, *std::move(to), std::get<roles::DisputeReply>(notice.what)};
}

void RecordLetters::send(const Identity& patient, Line& line) {
  std::vector<Draft> drafts;
  for (const std::uint64_t number : line.notices) {
    if (drafts.size() == most_at_once) break;
    if (auto one = draft(number)) drafts.push_back(*std::move(one));
  }
  if (drafts.empty()) return;
  line.under_way = drafts.size();
  line.since = context_.now();
  line.pause = std::clamp(2 * line.pause, patience, most_patience);
  line.relay = drafts.front().to.relay;
  const auto at = std::ranges::find(hospitals_, line.relay);
  if (at != hospitals_.end() && !connected_.contains(peer_of(at))) return;
  // Unanswered letters are sent again.
  std::erase_if(sent_, [&](const auto& sent) { return sent.second.patient == patient; });
  line.is_at_worker = true;
  const roles::WriteSet logged = log_records_in(drafts);
  context_.write(logged, [this, patient, drafts = std::move(drafts)]() mutable {
    context_.work([this, drafts = std::move(drafts)](RecordContext::Worker& own) { return write(drafts, own.random); },
                  [this, patient](Written written) { leave(patient, std::move(written)); });
  });
}

roles::WriteSet RecordLetters::log_records_in(const std::vector<Draft>& drafts) const {
  roles::WriteSet step = context_.step();
  for (const Draft& one : drafts) {
    const auto* const record = std::get_if<roles::HeldRecord>(&one.known);
    if (record == nullptr || record->is_erased || record->size > roles::RecordNotice::most_inline) continue;
    roles::AccessLog(step).add(record->patient, roles::SentToPatient{{hash_of(record->terms), record->place}}, context_.now());
  }
  return step;
}

RecordLetters::Written RecordLetters::write(const std::vector<Draft>& drafts, Rng& rng) const {
  Written written;
  for (const Draft& one : drafts) {
    // An attempt in vain may have taken as long as the blobs' service is patient: the other records wait, and other
    // letters do not.
    if (written.unreadable && std::holds_alternative<roles::HeldRecord>(one.known)) continue;
    auto content = content_of(context_, one.known, rng);
    if (!content && content.error() == Reject::hospital_busy) {
      written.unreadable = one.notice;
      continue;
    }
    std::optional<roles::Envelope> letter;
    if (content) {
      letter = roles::write_letter(context_.ppub(), context_.keys().keys.signing, one.to, *std::move(content), context_.now(), rng);
    }
    written.letters.emplace_back(one.notice, std::move(letter));
  }
  return written;
}

void RecordLetters::leave(const Identity& patient, Written written) {
  Line& line = lines_.at(patient);  // A line stays for as long as it has notices.
  line.is_at_worker = false;
  if (written.unreadable) {  // A damaged record goes behind the others, which it would hold up.
    std::erase(line.notices, *written.unreadable);
    line.notices.push_back(*written.unreadable);
  }
  if (written.letters.empty()) return;  // The line is tried again after its pause.
  line.under_way = written.letters.size();
  const Identity relay = line.relay;
  if (relay == context_.self()) return leave_here(patient, std::move(written.letters));
  const auto at = std::ranges::find(hospitals_, relay);
  if (at == hospitals_.end()) {
    std::clog << logged_name(patient) << " has a mailbox host that is not a hospital of this network: " << to_string(relay) << '\n';
    return;  // Her letters wait until she shows another card.
  }
  const PeerId to = peer_of(at);
  if (!connected_.contains(to)) return;  // connected() sends them again.
  for (auto& [notice, letter] : written.letters) {
    if (!letter) {
      arrived(patient, {&notice, 1}, {});
      continue;
    }
    sent_.insert_or_assign(++last_request_, Sent{to, patient, notice});
    roles::Deposit deposit{*std::move(letter)};
    deposit.notification.value = context_.step().get(roles::announced_notices, notice);
    context_.transport().send(to, frame_of(Channel::request, roles::NumberedRequest{last_request_, std::move(deposit)}));
  }
}

void RecordLetters::leave_here(const Identity& patient, Letters letters) {
  roles::WriteSet step = context_.step();
  std::vector<std::uint64_t> done;
  for (auto& [notice, letter] : letters) {
    const auto kind = letter ? step.get(roles::announced_notices, notice) : std::nullopt;
    const bool may_be_dropped = roles::is_left_to_pages(step, notice);
    const bool has_room = !may_be_dropped || mailbox(step).has_room_for_records(patient);
    const bool is_done = !letter || (has_room && mailbox(step).deposit(*std::move(letter), std::nullopt, context_.now()));
    if (!is_done && !may_be_dropped) {
      break;  // Her mailbox is full until she collects it.
    }
    if (kind) roles::raise_notification(step, context_.self(), patient, *kind, context_.now());
    done.push_back(notice);
  }
  arrived(patient, done, std::move(step));
}

void RecordLetters::connected(PeerId hospital) {
  if (!connected_.insert(hospital).second) return;
  for (auto& [patient, line] : lines_) {
    if (line.relay == hospitals_[hospital.value() - 1]) line.pause = 0;
  }
  is_retry_due_ = true;
  send_soon();
}

void RecordLetters::on_response(PeerId from, const roles::NumberedResponse& response) {
  const auto found = sent_.find(response.number);
  // Anybody can guess a number, because requests are counted.
  if (found == sent_.end() || found->second.relay != from) return;
  const auto [relay, patient, notice] = found->second;
  sent_.erase(found);
  if (std::holds_alternative<roles::Done>(response.response)) return arrived(patient, {&notice, 1}, {});
  if (const auto* refusal = std::get_if<Refusal>(&response.response)) {
    if (refusal->reason.value == name(Reject::mailbox_full)) {
      roles::WriteSet step = context_.step();
      if (roles::is_left_to_pages(step, notice)) return arrived(patient, {&notice, 1}, {});
      // Without its notification, a record that has to be mailed may use the mailbox's reserve.
      if (step.get(roles::announced_notices, notice) == roles::NotificationKind::record) step.erase(roles::announced_notices, notice);
      context_.write(step, [] {});
    }
    std::clog << "a message to " << logged_name(patient) << " waits: " << refusal->explanation.value << '\n';
  }
}

void RecordLetters::arrived(const Identity& patient, std::span<const std::uint64_t> notices, std::optional<roles::WriteSet> with) {
  roles::WriteSet step = with ? *std::move(with) : context_.step();
  for (const std::uint64_t number : notices) {
    step.erase(roles::notices, number);
    step.erase(roles::announced_notices, number);
  }
  context_.write(step, [] {});
  Line& line = lines_[patient];
  for (const std::uint64_t number : notices) {
    if (std::erase(line.notices, number) == 0) continue;
    --lined_up_;
    if (line.under_way > 0) --line.under_way;
  }
  if (line.notices.empty()) {
    lines_.erase(patient);
  } else if (line.under_way == 0) {
    line.pause = 0;
    send(patient, line);
  }
}

std::uint64_t RecordLetters::waiting() const {
  roles::WriteSet step = context_.step();
  return roles::count_mail(step).count + lined_up_;
}

Checked<roles::RecordNotice> read_notice(RecordContext& context, const roles::HeldRecord& record) {
  if (record.is_erased) return reject(Reject::record_erased);
  roles::RecordNotice notice{record.place, record.batch_size, record.terms, {}, record.title, record.media_type, record.size, {}};
  if (record.size <= roles::RecordNotice::most_inline) {
    TRY(const RecordBody body, context.read_whole(record.body, hash_of(record.terms), {}));
    notice.salt = body.head.salt;
    notice.emr.emplace().value.assign(body.emr.expose().begin(), body.emr.expose().end());
    return notice;
  }
  TRY(const auto reader, or_busy(context.records().read(record.body, hash_of(record.terms))));
  if (!reader) return reject(Reject::record_erased);
  notice.salt = reader->salt();
  return notice;
}

}  // namespace caduceus
