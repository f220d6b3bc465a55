// caduceus patient sync: her mail, and what she asked for and did not get yet.
#include "client/patient/sync/patient_sync.h"

#include "client/patient/consent/consent_upkeep.h"
#include "client/patient/consent/name_upkeep.h"
#include "client/patient/consent/patient_links.h"
#include "client/patient/emergency/doctor_bars.h"
#include "client/patient/emergency/emergency_choices.h"
#include "client/patient/emergency/emergency_index.h"
#include "client/patient/emergency/emergency_setup.h"
#include "client/patient/records/access_logs.h"
#include "client/patient/records/earlier_keys.h"
#include "client/patient/records/error_reports.h"
#include "client/patient/records/hospital_linking.h"
#include "client/patient/records/record_history.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/records/record_readings.h"
#include "client/patient/restore/recovery.h"
#include "client/patient/session/devices.h"
#include "client/patient/session/leaving.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/unwitnessed_choices.h"
#include "client/patient/session/wallet.h"
#include "client/patient/session/wallet_backup.h"
#include "client/patient/session/wallet_names.h"
#include "client/patient/sync/hiding_upkeep.h"
#include "client/patient/sync/notification_settings.h"
#include "client/words/messages.h"
#include "core/chain/sup_transaction.h"
#include "core/roles/patient/account/patient_recovery.h"
#include "core/roles/patient/audit/patient_bars.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/emergency/patient_matching.h"
#include "core/roles/patient/patient_devices.h"
#include "core/roles/patient/patient_letters.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/replication.h"
#include "core/roles/patient/session/own_standings.h"

namespace caduceus {
namespace {

using namespace roles;
namespace pat = roles::patient;

void note(std::vector<Message>& troubles, const Result<void>& done) {
  if (!done) troubles.push_back(done.error());
}

// Another device may have read the messages before these, so its changes come first. It will not see these, so their
// effects are in the replica before they are discarded.
Result<void> take_mail(Wallet& wallet, std::span<const NumberedEnvelope> envelopes, bool will_discard, Synced& synced) {
  if (will_discard) TRY_VOID(replicate(wallet, synced.troubles));
  if (envelopes.empty()) return {};
  TRY_VOID(take_letters(wallet, envelopes, synced));
  synced.letters += envelopes.size();
  WriteSet step = wallet.step();
  pat::note_mail_taken(step);
  pat::compare_after_much_mail(step);
  TRY_VOID(wallet.commit(step));
  return will_discard ? replicate(wallet, synced.troubles) : Result<void>();
}

// Mail comes oldest first, with a signature for each record. The comparison with each hospital reports what fails here.
void load_ahead_of_mail(Wallet& wallet, std::uint64_t pages, Synced& synced) {
  for (const Identity& hospital : pat::visited(wallet.step())) {
    const pat::HospitalCursor cursor = pat::cursor_at(wallet.step(), hospital);
    const bool has_failed = cursor.complete < cursor.asked;
    if (!has_failed && wallet.hospitals().reach(hospital)) static_cast<void>(load_pages(wallet, hospital, pages, synced));
  }
}

Result<void> read_mail(Wallet& wallet, const SyncOptions& options, Synced& synced) {
  TRY(const Card card, wallet.card());
  const std::uint64_t pages = options.pages.value_or(UINT64_MAX);
  const auto take = [&](const MailList& page, bool will_discard) -> Result<void> {
    // A fallback may not know what the mailbox host would refuse.
    if (!will_discard && own_representation(wallet.step()).has_ended(wall_clock()))
      return tl::unexpected(Failure::of(Reject::representation_ended));
    const bool is_much = !page.is_all || page.envelopes.items.size() > least_mailed_records;
    if (synced.letters == 0 && is_much) load_ahead_of_mail(wallet, pages, synced);
    TRY_VOID(take_mail(wallet, page.envelopes.items, will_discard, synced));
    if (!page.is_all) wallet.tell(Message("{0} messages read so far"_t, {std::to_string(synced.letters)}));
    return {};
  };
  TRY(const CollectedMail mail, wallet.post().collect(card.relay, take, options.asks_all ? Polling::now : Polling::when_due, pages));
  synced.has_more_mail = mail.has_more;
  synced.lacks_mail = mail.has_loss || mail.host != card.relay;
  if (mail.has_loss) {
    WriteSet step = wallet.step();
    for (const Identity& hospital : pat::visited(step)) pat::compare_soon(step, hospital);
    TRY_VOID(wallet.commit(step));
  }
  if (mail.host != card.relay) {
    if (synced.letters > 0) fetch_names_from_fallback(wallet, mail.host);
    // Mere silence has no cause, unlike a gateway that changes frames.
    if (!mail.outage->cause().empty()) synced.troubles.push_back(*mail.outage);
    synced.troubles.insert(synced.troubles.begin(), Message("{0} is unavailable. Until it is back, your new messages come through {1}."_t,
                                                            {wallet.display_name(card.relay), wallet.display_name(mail.host)}));
    return {};
  }
  if (mail.outage) {
    // A message that the host cannot read at present holds up nothing else.
    synced.troubles.push_back(Message("your messages could not be fetched, so this may be out of date: {0}"_t, {*mail.outage}));
    return replicate(wallet, synced.troubles);
  }
  if (mail.has_more) return {};
  wallet.hospitals().bind_key(card.relay, wallet.self().ppub, wallet.self().keys.signing, wallet.rng());
  return wallet.note_mail_read();
}

void send_revocations(Wallet& wallet, std::vector<Message>& troubles) {
  if (!wallet.has_changed(wallet.last_round.revoked)) return;
  WriteSet step = wallet.step();
  pat::revoke_after_leaving(step, wallet.self(), wall_clock(), wallet.rng());
  pat::revoke_extensions(step, wallet.self(), wall_clock(), wallet.rng());
  if (!step.writes().empty()) note(troubles, wallet.commit(step));
  for (const pat::HeldGrant& grant : unconfirmed_revocations(wallet.step())) {
    wallet.last_round.revoked = 0;
    note(troubles, send_revocation(wallet, grant.policy.id, *grant.revocation));
  }
}

std::optional<DisputeAnswerTerms> answer_in(const SupBlock& block, const TransactionHash& answer) {
  const auto body = decode_body(block.body.value);
  if (!body) return std::nullopt;
  for (const SupTransaction& transaction : body->transactions.items) {
    const auto* const said = std::get_if<DisputeAnswer>(&transaction);
    if (said != nullptr && hash_of(said->terms) == answer) return said->terms;
  }
  return std::nullopt;
}

// Looks for SUP's tx_answer of a dispute whose words came by letter: the state says under which hash it stands, and its
// block has it. If that was pruned, only a thorough look does without it.
Result<void> look_for_answer(Wallet& wallet, const pat::HeldDispute& dispute, bool is_thorough) {
  SupReader& reader = wallet.chains().sup();
  TRY(const auto record, reader.dispute(dispute.hash()));
  if (!record.value || !record.value->answer) return {};
  const TransactionHash answer = *record.value->answer;
  TRY(const Proven proven, reader.client().prove({sup::SnapshotTrie::state, {sup::StateKey::transaction(answer)}}, Height(0)));
  if (!proven.value) return {};
  const auto committed = decode<sup::Committed>(*proven.value);
  if (!committed) return {};
  TRY(const sup::Reply reply, reader.client().ask(sup::AskBlock{committed->height}));
  const auto* const block = std::get_if<SupBlock>(&reply);
  std::optional<DisputeAnswerTerms> said;
  if (block != nullptr) said = answer_in(*block, answer);
  if (!said && is_thorough) said = pat::reconstruct_answer(dispute, answer, committed->time);
  if (!said) return {};
  WriteSet step = wallet.step();
  if (!pat::dispute_answered(step, dispute.transaction.terms.htxu, *said))
    return failure("the answer that {0} sent you differs from the one it recorded for this dispute on the hospitals' chain"_t,
                   {short_name(dispute.hospital)});
  return wallet.commit(step);
}

void look_after_disputes(Wallet& wallet, bool is_thorough, std::vector<Message>& troubles) {
  for (pat::HeldDispute& dispute : pat::disputes_of(wallet.step())) {
    // The wallet shows an access as reported even if SUP did not answer then, so it has to complete that report.
    if (is_thorough && !dispute.committed && wallet.step().has_under(pat::found_emergencies, dispute.transaction.terms.htxu)) {
      const auto committed = commit_dispute(wallet, dispute);
      if (committed) dispute.committed = *committed;
      if (!committed) troubles.push_back(committed.error());
    }
    if (dispute.committed && !dispute.is_told) note(troubles, send_dispute_words(wallet, dispute.transaction.terms.htxu, dispute));
    if (dispute.reply && !dispute.is_answered) note(troubles, look_for_answer(wallet, dispute, is_thorough));
  }
}

}  // namespace

// A grant that expired long ago has ended by any hospital's clock.
std::vector<pat::HeldGrant> unconfirmed_revocations(const WriteSet& step) {
  constexpr std::uint64_t long_ago = 30ULL * 86'400'000;  // ms
  std::vector<pat::HeldGrant> all;
  for (pat::HeldGrant& grant : pat::grants_of(step, Time(std::max(wall_clock().value(), long_ago) - long_ago))) {
    if (grant.revocation && !grant.revoked) all.push_back(std::move(grant));
  }
  return all;
}

void send_letters(Wallet& wallet, std::vector<Message>& troubles) {
  const auto posted = wallet.post().send();
  if (!posted) return troubles.push_back(posted.error());
  for (const auto& [host, why] : posted->failures) troubles.push_back(why);
  share_changes(wallet);
}

Result<void> send_revocation(Wallet& wallet, const pat::PolicyId& id, const RevokeGrant& revocation) {
  TRY_VOID(wallet.hospitals().ask(revocation.hospital, revocation));
  WriteSet step = wallet.step();
  pat::revocation_done(step, id, wall_clock());
  if (!has_witnesses(wallet).value_or(false)) step.put(pat::unwitnessed_revocations, id, Byte{1});
  return wallet.commit(step);
}

Result<sup::Committed> commit_dispute(Wallet& wallet, const pat::HeldDispute& dispute) {
  // A dispute that was adopted from a lost wallet has no signature, and must not be submitted.
  using Outcome = Result<std::variant<sup::Committed, Refusal>>;
  TRY(const auto outcome, dispute.committed ? Outcome(*dispute.committed) : wallet.chains().sup().client().submit(dispute.transaction));
  if (const auto* const refusal = std::get_if<Refusal>(&outcome))
    return failure("{0}: {1}"_t, {"the dispute was not made"_t, Message::of(*refusal)});
  const auto committed = std::get<sup::Committed>(outcome);
  WriteSet step = wallet.step();
  pat::dispute_committed(step, dispute.transaction.terms.htxu, committed);
  pat::bar_reported_doctor(step, dispute.transaction.terms.htxu);
  TRY_VOID(wallet.commit(step));
  return committed;
}

Result<void> send_dispute_words(Wallet& wallet, const TransactionHash& htxu, const pat::HeldDispute& dispute) {
  TRY(const Card card, wallet.card());
  TRY_VOID(wallet.hospitals().ask(dispute.hospital, DisputeWords{dispute.hash(), wallet.self().identity(), card.party(), dispute.words}));
  static_cast<void>(send_disputed_records(wallet, dispute));  // a help for who answers
  WriteSet step = wallet.step();
  pat::dispute_told(step, htxu);
  return wallet.commit(step);
}

Result<Synced> sync(Wallet& wallet, const SyncOptions& options) {
  const RecordsClient::Sparing sparing(wallet.hospitals());
  Synced synced;
  TRY_VOID(note_device(wallet));
  if (const auto& host = wallet.chains().home()) wallet.hospitals().connect_ahead(*host);
  TRY_VOID(follow_departures(wallet, synced.troubles));
  repeat_unwitnessed_revocations(wallet);
  if (options.pages) load_first_pages(wallet, synced);
  if (synced.is_first_page) {
    refresh_own_entries(wallet, false, {});
    refresh_names(wallet, true);
    return synced;
  }
  // Records come from the other hospitals even while the one that keeps the mail is down.
  const auto mail_read = read_mail(wallet, options, synced);
  compare_with_hospitals(wallet, options, synced);
  refresh_own_entries(wallet, options.asks_all, mail_read);
  if (mail_read) refresh_earlier_logs(wallet, options.asks_all);
  if (mail_read && synced.accesses + synced.same_openings > 0) note(synced.troubles, verify_logged_requests(wallet));
  const bool may_have_new_reads = options.asks_all || synced.accesses + synced.same_openings > 0;
  if (mail_read && may_have_new_reads && pat::has_current_emergency(wallet.step(), wall_clock())) refresh_excerpt_reads(wallet);
  refresh_names(wallet, synced.letters + synced.records + synced.accesses > 0);
  note(synced.troubles, send_leave_choices(wallet));
  if (mail_read) look_for_witnesses(wallet);
  send_revocations(wallet, synced.troubles);
  if (!pat::is_loading(wallet.step())) synced.checked_grants = look_after_consents(wallet, synced.troubles);
  renew_readings(wallet, synced);
  look_after_hiding(wallet, synced);
  look_after_name_lists(wallet, synced.troubles);
  synced.link_changes = look_after_links(wallet, synced.troubles);
  // A former representative gets no mail, and may still have a lost card to cancel.
  if (!mail_read && own_representation(wallet.step()).has_ended(wall_clock())) TRY_VOID(tell_choices(wallet));
  TRY_VOID(mail_read);
  look_after_disputes(wallet, options.asks_all, synced.troubles);
  note(synced.troubles, tell_bars(wallet, options.asks_all));
  send_letters(wallet, synced.troubles);
  send_error_reports(wallet, synced.troubles);
  look_for_custody(wallet);
  note(synced.troubles, move_email_notifications(wallet));
  if (synced.agreements > 0) {
    const BackupNews news = keep_backup_current(wallet);
    if (news.state == BackupNews::State::failed) synced.troubles.push_back(backup_message(wallet, news));
  }
  keep_recoverable(wallet, synced.troubles);
  synced.questions = pat::open_questions(wallet.step()).size();
  return synced;
}

Freshness look_first(Wallet& wallet, bool is_offline) {
  Freshness freshness;
  if (!is_offline) {
    auto synced = sync(wallet);
    if (synced) {
      freshness.troubles = std::move(synced->troubles);
    } else {
      freshness.troubles.push_back(Message("your messages could not be fetched, so this may be out of date: {0}"_t, {synced.error()}));
    }
  }
  freshness.as_of = wallet.step().get(pat::mail_read_at, Byte{0});
  return freshness;
}

std::optional<Time> say_freshness(const Wallet& wallet, const Freshness& freshness, Report& report) {
  report.say(freshness.as_of ? wallet.say("as of {0}"_t, {to_text(*freshness.as_of)})
                             : wallet.say("nothing was fetched yet: run this again without --offline"_t));
  report.troubles.insert(report.troubles.end(), freshness.troubles.begin(), freshness.troubles.end());
  return freshness.as_of;
}

bool say_enrol_again(const Wallet& wallet, Report& report) {
  const bool is_asked = pat::should_enrol_again(wallet.step());
  if (is_asked)
    report
        .say(wallet.say(
            "Please set up emergency access again: the hospitals now guard your scan together, so that none of them can guess or use it alone. Use another finger or your other eye, since the old lock could still reveal the one that you used."_t))
        .say(wallet.say("caduceus patient biometrics enrol --dir {0} --scan FILE --holder HOSPITAL"_t, {wallet.folder().string()}));
  return is_asked;
}

Result<void> send_disputed_records(Wallet& wallet, const roles::patient::HeldDispute& dispute) {
  const roles::WriteSet step = wallet.step();
  const auto emergency = step.get(pat::found_emergencies, dispute.transaction.terms.htxu);
  if (!emergency) return {};
  std::set<pat::RecordName> names(emergency->records.items.begin(), emergency->records.items.end());
  for (const pat::EmergencyGroup& group : pat::emergency_groups(step, pat::accesses_of(step))) {
    if (group.main_request() == dispute.transaction.terms.htxu) names.merge(group.records());
  }
  if (names.empty()) return {};
  roles::DisputedRecords disputed;
  disputed.dispute = dispute.hash();
  for (const pat::RecordName& name : names) {
    if (disputed.records.items.size() == most_records_at_once) break;
    const auto record = pat::record_at(step, name);
    disputed.records.items.push_back({name.hospital, name.place, record ? record->notice.title : Text<0, 256>{}});
  }
  TRY_VOID(wallet.hospitals().ask(dispute.hospital, disputed));
  return {};
}

}  // namespace caduceus
