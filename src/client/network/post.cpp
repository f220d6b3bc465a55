#include "client/network/post.h"

#include "host/runtime/system.h"

namespace caduceus {
namespace {

using HostResponse = Result<roles::RecordResponse>;

bool is_mail_refused_as(const HostResponse& response, Reject reason) {
  const auto* const refusal = response ? std::get_if<Refusal>(&*response) : nullptr;
  return refusal != nullptr && refusal->reason.value == name(reason);
}

bool is_mail_taken(const HostResponse& response) { return response && std::holds_alternative<roles::Done>(*response); }

Failure mail_failure(const Identity& host, const HostResponse& response) {
  return response ? RecordsClient::unexpected(host, *response).value() : response.error();
}

}  // namespace

HostResponse Post::deposit(std::uint64_t number, const roles::OutgoingLetter& letter) {
  roles::Deposit request{letter.envelope};
  if (owner_.is_request && owner_.is_request(number)) request.notification.value = roles::NotificationKind::request;
  return owner_.hospitals.exchange(letter.relay, request);
}

bool Post::notes_outage(const Identity& host, const HostResponse& response) {
  const bool is_behind = is_mail_refused_as(response, Reject::sup_behind);
  if (is_behind) owner_.hospitals.silent().add(host, wall_clock());  // It holds every request for seconds before it says so.
  return !response || is_behind || is_mail_refused_as(response, Reject::hospital_busy);
}

Result<void> Post::copy_to_fallbacks(const Identity& host) {
  const std::vector<Identity> fallbacks = roles::fallback_hosts(host, owner_.chains.hospitals());
  std::set<Identity> unavailable, refused;
  roles::WriteSet step = owner_.step();
  for (const std::uint64_t number : owner_.outbox.to_copy(step, host, wall_clock())) {
    if (unavailable.size() == fallbacks.size()) break;
    const roles::Deposit request{owner_.outbox.letter(step, number).envelope};
    if (!refused.insert(request.envelope.to).second) continue;
    for (const Identity& fallback : fallbacks) {
      if (unavailable.contains(fallback)) continue;
      const HostResponse response = owner_.hospitals.exchange(fallback, request);
      if (notes_outage(fallback, response)) unavailable.insert(fallback);
      // The next one may not know yet, and give the message to whoever has the old keys.
      if (is_mail_refused_as(response, Reject::patient_moved)) break;
      if (!is_mail_taken(response)) continue;
      owner_.outbox.note_copied(step, number, wall_clock());
      refused.erase(request.envelope.to);
      break;
    }
  }
  return step.writes().empty() ? Result<void>() : owner_.commit(step);
}

Result<void> Post::divert(const Identity& host, const Failure& why, PostedMail& posted) {
  auto waiting = owner_.outbox.all_waiting(owner_.step());
  std::erase_if(waiting, [&](const auto& one) { return one.second.relay != host; });
  const auto is_copied = [&](const auto& one) { return owner_.outbox.posting(owner_.step(), one.first).is_copied; };
  if (!std::ranges::all_of(waiting, is_copied)) TRY_VOID(copy_to_fallbacks(host));
  for (const auto& one : waiting) {
    if (is_copied(one)) {
      posted.diverted.emplace(one.second.envelope.to, host);
    } else {
      posted.failures.emplace(host, why);
    }
  }
  return {};
}

Result<PostedMail> Post::send(const Identity* only) {
  const RecordsClient::Sparing sparing(owner_.hospitals);
  PostedMail posted;
  std::set<Identity> passed_over;  // unavailable hosts, and recipients whose messages would overtake a refused one
  for (const auto& [number, letter] : owner_.outbox.all_waiting(owner_.step())) {
    const Identity &host = letter.relay, &recipient = letter.envelope.to;
    if ((only != nullptr && host != *only) || passed_over.contains(host) || passed_over.contains(recipient)) continue;
    const HostResponse response = deposit(number, letter);
    if (notes_outage(host, response)) {
      passed_over.insert(host);
      TRY_VOID(divert(host, mail_failure(host, response), posted));
      continue;
    }
    std::optional<Reject> lasting;
    for (const Reject one : {Reject::patient_moved, Reject::patient_on_paper, Reject::patient_left}) {
      if (is_mail_refused_as(response, one)) lasting = one;
    }
    roles::WriteSet step = owner_.step();
    if (is_mail_taken(response)) {
      owner_.outbox.note_delivered(step, number, wall_clock());
    } else if (lasting) {
      if (!owner_.outbox.posting(step, number).delivered) posted.failures.emplace(host, mail_failure(host, response));
      posted.unreachable.emplace(recipient, *lasting);
      owner_.outbox.drop(step, number);
    } else {
      posted.failures.emplace(host, mail_failure(host, response));
      passed_over.insert(recipient);
      continue;
    }
    TRY_VOID(owner_.commit(step));
  }
  return posted;
}

Result<bool> Post::read_home(const Take& take, std::uint64_t pages, CollectedMail& mail) {
  std::uint64_t after = 0;
  for (std::uint64_t i = 0; i < std::min<std::uint64_t>(pages, roles::Mailbox::most_pages); ++i) {
    const HostResponse response = owner_.hospitals.exchange(mail.host, roles::Collect{after});
    if (notes_outage(mail.host, response)) {
      mail.outage = mail_failure(mail.host, response);
      return is_mail_refused_as(response, Reject::hospital_busy);  // It cannot read one message, and serves everything else.
    }
    const auto* const page = std::get_if<roles::MailList>(&*response);
    if (page == nullptr) return RecordsClient::unexpected(mail.host, *response);
    note_answering(mail.host);
    TRY_VOID(take(*page, true));
    if (page->envelopes.items.empty()) return true;
    after = page->envelopes.items.back().number;
    TRY_VOID(owner_.hospitals.ask(mail.host, roles::Discard{after}));
    if (page->is_all) return true;
  }
  mail.has_more = true;
  return true;
}

// Senders' keys are looked up on SUP at the hospital that has brought their messages.
void Post::note_answering(const Identity& host) {
  if ((answering_ ? answering_ : owner_.chains.home()) != host) owner_.chains.sup().client().prefer(host);
  answering_ = host;
}

Result<void> Post::read_fallback(const RecordsClient::Call& call, const Take& take, bool will_discard) {
  const auto* const page = call.answer<roles::MailList>();
  roles::MailHost known = owner_.outbox.host(owner_.step(), call.hospital);
  std::uint64_t last = known.read;
  if (!page->envelopes.items.empty()) {
    TRY_VOID(take(*page, will_discard));
    last = page->envelopes.items.back().number;
    if (will_discard) static_cast<void>(owner_.hospitals.exchange(call.hospital, roles::Discard{last}));
    expects_copies_ = expects_copies_ || !page->is_all;
  }
  if (will_discard) last = 0;
  if (std::exchange(known.read, last) == last) return {};
  roles::WriteSet step = owner_.step();
  step.put(owner_.outbox.hosts, call.hospital, known);
  return owner_.commit(step);
}

std::vector<RecordsClient::Call> Post::poll_calls(const Identity& home, bool will_discard) {
  const G1& ppub = owner_.chains.genesis().authority.parameters.signing;
  std::vector<RecordsClient::Call> calls;
  for (const Identity& fallback : roles::fallback_hosts(home, owner_.chains.hospitals())) {
    if (auto binding = owner_.hospitals.key_binding(fallback, ppub, owner_.chains.member().keys.signing, owner_.random))
      calls.push_back({fallback, *std::move(binding)});
    calls.push_back({fallback, roles::Collect{will_discard ? 0 : owner_.outbox.host(owner_.step(), fallback).read}});
  }
  return calls;
}

std::vector<RecordsClient::Call> Post::upkeep_calls(const Identity& home) const {
  std::vector<RecordsClient::Call> calls;
  calls.push_back({home, roles::AskLostPeriods{}});
  for (const Identity& host : owner_.outbox.used_hosts(owner_.step(), wall_clock())) {
    if (host != home) calls.push_back({host, roles::AskLostPeriods{}});
  }
  return calls;
}

Result<bool> Post::take_upkeep(const Identity& home, std::span<const RecordsClient::Call> calls) {
  roles::WriteSet step = owner_.step();
  owner_.outbox.expire(step, wall_clock());
  bool has_loss = false;
  std::vector<Identity> silent;
  for (const RecordsClient::Call& call : calls) {
    if (!call.request.is<roles::AskLostPeriods>()) continue;
    if (!call.response) {
      silent.push_back(call.hospital);
    } else if (const auto periods = call.result<roles::AskLostPeriods>()) {
      has_loss = (owner_.outbox.repeat_lost(step, call.hospital, *periods) && call.hospital == home) || has_loss;
    }
  }
  if (!step.writes().empty()) TRY_VOID(owner_.commit(step));
  for (const Identity& host : silent) {
    if (owner_.outbox.to_copy(owner_.step(), host, wall_clock()).empty()) continue;
    // The line may only be slow, and copies show a fallback who writes to whom.
    if (!owner_.hospitals.exchange(host, roles::protocol_probe())) TRY_VOID(copy_to_fallbacks(host));
  }
  return has_loss;
}

Result<CollectedMail> Post::collect(const Identity& home, const Take& take, Polling polling, std::uint64_t pages) {
  constexpr std::uint64_t poll_every = 120'000;  // ms
  // If nobody answered, the fault was probably this device's.
  if (polling != Polling::never && std::exchange(is_cut_off_, false)) owner_.hospitals.silent().clear();
  const RecordsClient::Sparing sparing(owner_.hospitals);
  CollectedMail mail{home};
  TRY(const bool is_home_there, read_home(take, pages, mail));
  const bool is_due = polling == Polling::now || (polling == Polling::when_due && distance(polled_, wall_clock()) >= poll_every);
  if (is_home_there && !is_due && !expects_copies_) return mail;

  expects_copies_ = !is_home_there;
  const bool will_discard = is_home_there || !owner_.shares_mailbox;
  std::vector<RecordsClient::Call> calls = poll_calls(home, will_discard);
  if (!is_home_there) owner_.hospitals.exchange_each(calls);
  if (is_due) std::ranges::move(upkeep_calls(home), std::back_inserter(calls));
  owner_.hospitals.exchange_each(calls, RecordsClient::Patience::brief);
  bool is_answered = is_home_there;
  for (const RecordsClient::Call& call : calls) {
    if (!call.request.is<roles::Collect>() || call.answer<roles::MailList>() == nullptr) continue;
    if (!std::exchange(is_answered, true)) note_answering(mail.host = call.hospital);
    // A page that fails stays for the next poll.
    if (const auto taken = read_fallback(call, take, will_discard); !taken && !is_home_there) return tl::unexpected(taken.error());
  }
  is_cut_off_ = !is_answered;
  if (is_due) {
    polled_ = wall_clock();
    TRY(mail.has_loss, take_upkeep(home, calls));
  }
  if (!is_answered) return tl::unexpected(mail.outage.value());
  return mail;
}

}  // namespace caduceus
