#include "host/hospital/emergency/record_vault.h"

#include "core/roles/hospital/emergency/ended_access.h"
#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/emergency/lookup.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/mail/notifications.h"
#include "core/roles/hospital/members/hospital_shares.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/state/bars.h"
#include "core/roles/hospital/state/emergency_rows.h"
#include "host/hospital/audit/record_admin.h"
#include "host/hospital/consent/record_access.h"
#include "host/hospital/emergency/keyslot_changes.h"
#include "host/hospital/emergency/lookups.h"
#include "host/runtime/all_cores.h"

namespace caduceus {
namespace {

constexpr std::chrono::seconds watch_every{1};
// A doctor who waits for the blob store asks other keepers after the first, and brings the slot after the second.
constexpr std::chrono::seconds patience_to_give{3}, patience_to_compare{1};
constexpr std::size_t most_watched = 64;  // patients at a time

}  // namespace

Checked<const threshold::LoadedSlot*> KeptSlot::loaded(const threshold::LockName& lock) {
  const std::scoped_lock guard(mutex_);
  if (const auto found = loaded_.find(lock); found != loaded_.end()) return &found->second;
  TRY(threshold::LoadedSlot decoded, roles::reload_slot_of(patient_, encoded_, lock, on_all_cores));
  return &loaded_.emplace(lock, std::move(decoded)).first->second;
}

std::vector<Bytes32> RecordSlots::named(const Identity& patient) {
  const auto account = context_.step().get(roles::med_accounts, patient);
  return account ? context_.chains().keyslots_of(*account) : std::vector<Bytes32>();
}

void RecordSlots::find(const Identity& patient, const Bytes32& slot, std::chrono::seconds patience,
                       const std::function<void(const Found&)>& then) {
  auto stored = context_.step().get(roles::matching_slots, {patient, slot});
  if (!stored) return then(reject(Reject::keyslot_unknown));
  if (stored->value) return then(remember(patient, slot, *std::move(stored->value)));
  const auto found = std::ranges::find_if(decoded_, [&](const auto& one) { return one.first == slot; });
  if (found != decoded_.end()) return then(found->second);
  // A slot that comes late is remembered for the doctor's next try.
  const auto arrived = [this, patient, slot](const LongValueReader::Values& values) -> Found {
    if (values.empty() || !values.front()) return reject(Reject::hospital_busy);
    return remember(patient, slot, decode<roles::EncodedSlot>(values.front()->expose()).value());
  };
  context_.long_values().read({{stored->blob}, [arrived, then](const auto& values) { then(arrived(values)); }, patience, true, arrived});
}

std::shared_ptr<KeptSlot> RecordSlots::remember(const Identity& patient, const Bytes32& slot, roles::EncodedSlot encoded) {
  const auto found = std::ranges::find_if(decoded_, [&](const auto& one) { return one.first == slot; });
  if (found != decoded_.end()) return found->second;
  if (decoded_.size() == most_decoded) decoded_.pop_front();
  return decoded_.emplace_back(slot, std::make_shared<KeptSlot>(patient, std::move(encoded))).second;
}

void RecordSlots::on(RecordCall call, const roles::StoreKeyslot& request) {
  context_.work([this, visit = call.link,
                 request](RecordContext::Worker& /*own*/) { return verify(context_.ppub(), visit->card.patient, request.keyslot); },
                [this, call, request](const Checked<void>& verified) {
                  if (!verified) return context_.refuse(call, verified.error());
                  find_keyslots(context_, call.caller, [this, call, request](const std::vector<Bytes32>& named) {
                    // Such a slot can be guessed offline. After the hand-over only one that is in use may move to another holder.
                    const bool is_new = std::ranges::count(named, keyslot_hash(request.keyslot)) == 0;
                    if (is_new && context_.chains().sup().state().get(sup::StateKey::custody()))
                      return context_.refuse(call, Reject::custody_held);
                    roles::WriteSet step = context_.step();
                    step.put(roles::keyslots, call.caller, request.keyslot);
                    context_.commit(call, step, roles::Done{});
                  });
                });
}

void RecordSlots::on(RecordCall call, const roles::RetireTokens& retirement) {
  if (retirement.patient != call.caller || retirement.hospital != context_.self()) return context_.refuse(call, Reject::caller_other);
  context_.work([this, visit = call.link,
                 retirement](RecordContext::Worker& /*own*/) { return roles::verify(context_.ppub(), visit->card.patient, retirement); },
                [this, call, retirement](const Checked<void>& verified) {
                  if (!verified) return context_.refuse(call, verified.error());
                  roles::WriteSet step = context_.step();
                  roles::retire_tokens(step, retirement);
                  context_.commit(call, step, roles::Done{});
                });
}

void RecordSlots::on(const RecordCall& call, roles::KeepSlot keep) {
  if (keep.card.patient.identity != call.caller) return context_.refuse(call, Reject::caller_other);
  const auto stored = context_.step().get(roles::matching_slots, {call.caller, keep.hash});
  if (stored && stored->value) {
    keep.slot.reset();
  } else if (keep.slot ? roles::hash_of_slot(*keep.slot) != keep.hash : !stored) {
    return context_.refuse(call, keep.slot ? Reject::keyslot_other : Reject::keyslot_unknown);
  }
  const auto verify = [this, card = keep.card] { return roles::verify(context_.ppub(), card); };
  const auto arrival = std::make_shared<Arrival>(Arrival{call.caller, std::move(keep.card), std::move(keep.slot), verify});
  if (!stored || stored->value || arrival->slot) return take(call, arrival);
  const auto confirm = [this, call, arrival](const LongValueReader::Values& values) {
    // This refusal makes the wallet send the slot.
    if (values.empty() || !values.front()) return context_.refuse(call, Reject::keyslot_unknown);
    take(call, arrival);
  };
  context_.long_values().read({{stored->blob}, confirm, patience_to_give});
}

void RecordSlots::on(const RecordCall& call, const roles::SetChoices& set) {
  if (set.card.patient.identity != call.caller) return context_.refuse(call, Reject::caller_other);
  const auto check_signatures = [this, set]() -> Checked<void> {
    TRY_VOID(roles::verify(context_.ppub(), set.card));
    return verify(context_.ppub(), set.card.patient, roles::SetChoices::purpose, encode(set.choices), set.signature);
  };
  const bool is_former = roles::has_representation_ended(context_.step(), call.caller, context_.now());
  const roles::EmergencyChoices choices = is_former ? roles::EmergencyChoices{set.choices.least_card, {}, {}, {}} : set.choices;
  take(call, std::make_shared<Arrival>(Arrival{call.caller, set.card, std::nullopt, check_signatures, {}, choices}));
}

void RecordSlots::on(const RecordCall& call, const roles::SetBars& set) {
  if (set.card.patient.identity != call.caller) return context_.refuse(call, Reject::caller_other);
  const auto check_signatures = [this, set]() -> Checked<void> {
    TRY_VOID(roles::verify(context_.ppub(), set.card));
    return verify(context_.ppub(), set.card.patient, roles::SetBars::purpose, set.signed_bytes(), set.signature);
  };
  const auto arrival = std::make_shared<Arrival>(Arrival{call.caller, set.card, std::nullopt, check_signatures});
  arrival->bars = set.bars;
  take(call, arrival);
}

void RecordSlots::on(const RecordCall& call, roles::BringSlot bring) {
  const auto view = emergency_view(context_, call.caller, bring.request);
  if (!view) return context_.refuse(call, view.error());
  const auto allowed = roles::check_opening(context_.step(), context_.self(), bring.request, *view);
  if (!allowed) return context_.refuse(call, allowed.error());
  const auto verify = [this, request = bring.request, view = *view] { return roles::verify_opening(context_.ppub(), request, view); };
  const auto arrival = std::make_shared<Arrival>(Arrival{bring.request.scope.patient, std::nullopt, std::move(bring.slot), verify});
  const auto stored = context_.step().get(roles::matching_slots, {arrival->patient, roles::hash_of_slot(*arrival->slot)});
  arrival->is_verified = stored && !stored->value;
  take(call, arrival);
}

void RecordSlots::take(const RecordCall& call, const std::shared_ptr<Arrival>& arrival) {
  const auto shares = context_.shares();
  if (!arrival->bars && !shares && shares.error() == Reject::custody_none) return context_.refuse(call, Reject::custody_none);
  if (arrival->slot && !arrival->is_verified) {
    if (!context_.has_room()) return context_.refuse(call, Reject::disk_full);
    if (!verified_.take(to_string(call.caller), 1, context_.now())) return context_.refuse(call, Reject::hospital_busy);
  }
  context_.work(
      [this, arrival, known = context_.step().get(roles::med_accounts, arrival->patient)](RecordContext::Worker& /*own*/) -> Checked<void> {
        TRY_VOID(arrival->verify());
        arrival->account = known ? *known : context_.chains().account_of(context_.net(), arrival->patient);
        return {};
      },
      [this, call, arrival](const Checked<void>& verified) { verified ? check(call, arrival) : context_.refuse(call, verified.error()); });
}

void RecordSlots::check(const RecordCall& call, const std::shared_ptr<Arrival>& arrival) {
  // R3: whoever has her identity, but is not who was enrolled, comes with another L.
  const auto registered = context_.chains().sup().patient_account(arrival->account);
  const auto& card = arrival->card;
  if (!registered || (card && patient_key_hash(arrival->patient, card->patient.public_point) != registered->key_hash))
    return context_.refuse(call, Reject::patient_unknown);
  if (arrival->bars) return store_bars(call, *arrival->bars);
  if (!arrival->slot || arrival->is_verified) return store(call, *arrival);
  if (!card && std::ranges::count(context_.chains().keyslots_of(arrival->account), roles::hash_of_slot(*arrival->slot)) == 0)
    return context_.refuse(call, Reject::keyslot_other);
  // A member that waits for its shares keeps slots, too. A comparison checks their key in any case.
  const auto shares = context_.shares();
  const auto key = shares ? std::optional((*shares)->custody.vault().public_key()) : std::nullopt;
  context_.work(
      [this, arrival, key, key_hash = registered->key_hash](RecordContext::Worker& /*own*/) -> Checked<void> {
        TRY(const G1 holders_key, roles::verify_slot_of(context_.ppub(), arrival->patient, key_hash, *arrival->slot));
        if (key && holders_key != *key) return reject(Reject::keyslot_key);
        return {};
      },
      [this, call, arrival](const Checked<void>& loaded) { loaded ? store(call, *arrival) : context_.refuse(call, loaded.error()); });
}

void RecordSlots::store(const RecordCall& call, const Arrival& arrival) {
  roles::WriteSet step = context_.step();
  if (arrival.card) {
    // Openings before her card came could not be told to her.
    constexpr std::size_t most_told = 256;
    if (!step.get(roles::slot_cards, arrival.patient) && !roles::active_visit_of(step, arrival.patient)) {
      for (const roles::LogEntry& entry : roles::AccessLog(step).entries_of(arrival.patient, 0, most_told))
        roles::announce(step, {arrival.patient, roles::NewAccess{entry.number}}, roles::NotificationKind::emergency);
    }
    step.put(roles::slot_cards, arrival.patient, *arrival.card);
  }
  if (arrival.choices) {
    roles::take_choices(step, arrival.patient, *arrival.choices, context_.now());
    step.put(roles::med_accounts, arrival.patient, arrival.account);
  }
  const std::pair row{arrival.patient, arrival.slot ? roles::hash_of_slot(*arrival.slot) : Bytes32{}};
  if (arrival.slot && arrival.card && step.get(roles::matching_slots, row)) {
    // A repair must not displace a newer slot that waits for MED.
    roles::put_long(step, roles::matching_slots, row, *arrival.slot);
  } else if (arrival.slot) {
    const auto kept =
        roles::keep_slot(step, arrival.patient, arrival.account, *arrival.slot, context_.chains().keyslots_of(arrival.account),
                         arrival.card ? roles::SlotSource::patient : roles::SlotSource::doctor);
    if (!kept) return context_.refuse(call, kept.error());
    if (!arrival.card) remember(arrival.patient, row.second, *arrival.slot);
  }
  context_.write(step, [this, call] {
    context_.answer(call, roles::Done{});
    watch();
  });
}

void RecordSlots::store_bars(const RecordCall& call, const roles::Bars& told) {
  roles::WriteSet step = context_.step();
  const auto changes = roles::set_bars(step, call.caller, told, context_.now());
  if (!changes) return context_.refuse(call, changes.error());
  if (*changes > 0 && !endings_.has_room_for(call.caller, *changes)) return context_.refuse(call, Reject::choice_limit);
  endings_.acknowledge(call, step, roles::response_with(roles::bars_of(step, call.caller, context_.now())));
}

Checked<std::optional<VerificationKey>> RecordSlots::check_asker(const Identity& caller, const roles::AskSlot& ask) {
  if (caller == ask.patient && caller.role == Role::patient) return std::nullopt;
  if (!ask.licence || ask.licence->licence.doctor != caller) return reject(Reject::caller_other);
  TRY(StandingOnSup doctor, standing_of(context_, caller, ask.licence->licence));
  TRY_VOID(check_still_licensed(context_, ask.licence->licence));
  return std::move(doctor.issuer);
}

void RecordSlots::on(const RecordCall& call, const roles::AskSlot& ask) {
  const auto issuer = check_asker(call.caller, ask);
  if (!issuer) return context_.refuse(call, issuer.error());
  context_.work(
      [this, ask, issuer = *issuer](RecordContext::Worker& /*own*/) {
        return issuer ? verify_licence(context_.ppub(), *issuer, *ask.licence, context_.now()) : Checked<void>();
      },
      [this, call, ask, is_doctor = issuer->has_value()](const Checked<void>& licensed) {
        if (!licensed) return context_.refuse(call, licensed.error());
        if (roles::patient_standing(context_.step(), ask.patient).is_closed()) return context_.refuse(call, Reject::patient_left);
        // A barred doctor hears of it before entering the PIN.
        const auto allowed = is_doctor ? roles::check_bars(context_.step(), ask.patient, call.caller, context_.now()) : Checked<void>();
        if (!allowed) return context_.refuse(call, allowed.error());
        find(ask.patient, ask.hash, patience_to_give,
             [this, call, slot_hash = ask.hash, is_doctor](const Found& slot) { give(call, slot_hash, slot, is_doctor); });
      });
}

void RecordSlots::give(const RecordCall& call, const Bytes32& slot_hash, const Found& slot, bool is_doctor) {
  if (!slot) return context_.refuse(call, slot.error());
  const std::string caller = to_string(call.caller), fetch = caller + to_hex(slot_hash);
  const bool is_counted = fetches_.has_used(fetch, context_.now()) || given_.take(caller, 1, context_.now());
  if (!is_counted || !fetches_.take(fetch, 1, context_.now())) return context_.refuse(call, Reject::emergency_limit);
  context_.answer(call, roles::response_with(roles::RawBytes{(*slot)->encoded().value}));
  // The holder decodes the lock of scan files, which may be long, while the doctor does.
  if (is_doctor) context_.work([kept = *slot](RecordContext::Worker& /*own*/) { return kept->loaded({}).has_value(); }, [](bool) {});
}

void RecordSlots::watch() {
  if (is_watching_) return;
  roles::WriteSet step = context_.step();
  std::vector<std::pair<Identity, roles::AwaitedSlot>> some;
  const Bytes first = std::exchange(watched_, {});
  step.for_each_from(roles::awaited_slots, {}, first, [&](const Identity& patient, const roles::AwaitedSlot& awaited) {
    if (some.size() == most_watched) watched_ = encode(patient);
    if (watched_.empty()) some.emplace_back(patient, awaited);
    return watched_.empty();
  });
  if (some.empty() && first.empty()) return;
  for (const auto& [patient, awaited] : some) roles::settle_slots(step, patient, awaited, context_.chains().keyslots_of(awaited.account));
  if (!step.writes().empty()) context_.write(step, [] {});
  is_watching_ = true;
  context_.after(watch_every, [this] {
    is_watching_ = false;
    watch();
  });
}

void RecordComparisons::on(const RecordCall& call, roles::BeginComparison begin) {
  const auto attempt = std::make_shared<Attempt>(Attempt{std::move(begin)});
  context_.run_exclusive(call, about_emergency(attempt->begin.request.htxu), [this, attempt](RecordCall mine) {
    const auto allowed = check(mine.caller, *attempt);
    if (const auto& by = attempt->card_ended_by)
      return context_.answer(mine,
                             Refusal{{std::string(name(Reject::card_cancelled))}, {std::string(roles::card_ended_by) + by->name.value}});
    if (!allowed) return context_.refuse(mine, allowed.error());
    context_.work(
        [this, attempt](RecordContext::Worker& /*own*/) {
          return roles::verify_opening(context_.ppub(), attempt->begin.request, attempt->view);
        },
        [this, mine, attempt](const Checked<void>& verified) { verified ? load(mine, attempt) : context_.refuse(mine, verified.error()); });
  });
}

Checked<void> RecordComparisons::check(const Identity& caller, Attempt& attempt) {
  const EmergencyRequest& request = attempt.begin.request;
  const roles::WriteSet step = context_.step();
  TRY(attempt.view, emergency_view(context_, caller, request));
  TRY_VOID(roles::check_opening(step, context_.self(), request, attempt.view));
  TRY(attempt.shares, context_.shares());
  const auto ended =
      roles::ended_access_of(step, request.scope.patient, std::bind_front(&ChainAccess::has_final_keyslot, &context_.chains()));
  if (ended.card && threshold::lock_in(request.scope.nonce).kind == threshold::ScanKind::card) {
    attempt.card_ended_by = ended.hospital;
    return reject(Reject::card_cancelled);
  }
  TRY_VOID(roles::check_guess(step, attempt.begin, attempt.shares->custody.vault(), slots_.named(request.scope.patient)));
  return check_room(request);
}

Checked<void> RecordComparisons::check_room(const EmergencyRequest& request) const {
  if (sessions_.contains(request.htxu)) return {};
  std::size_t his = 0, of_hospital = 0;
  for (const auto& [htxu, waiting] : sessions_) {
    if (waiting.licence.doctor == request.licence.licence.doctor) ++his;
    if (waiting.licence.hospital == request.licence.licence.hospital) ++of_hospital;
  }
  if (of_hospital >= most_of_hospital || his >= most_of_doctor) return reject(Reject::hospital_busy);
  return {};
}

void RecordComparisons::load(const RecordCall& call, const std::shared_ptr<Attempt>& attempt) {
  const roles::BeginComparison& begin = attempt->begin;
  slots_.find(begin.request.scope.patient, begin.opening.guess.slot, patience_to_compare,
              [this, call, attempt](const RecordSlots::Found& slot) {
                // This refusal makes the doctor bring the slot, so a holder takes part without its blob store.
                if (!slot) return context_.refuse(call, Reject::keyslot_unknown);
                attempt->slot = *slot;
                count(call, attempt);
              });
}

void RecordComparisons::count(const RecordCall& call, const std::shared_ptr<Attempt>& attempt) {
  roles::WriteSet step = context_.step();
  auto counted = roles::count_attempt(step, attempt->begin.request, context_.now());
  if (!counted) return context_.refuse(call, counted.error());
  context_.write(step, [this, call, attempt, done = *std::move(counted)]() mutable {
    if (done.entry) letters_.send(*std::move(done.entry));
    blind(call, attempt, done.before);
  });
}

void RecordComparisons::blind(const RecordCall& call, const std::shared_ptr<Attempt>& attempt, std::uint16_t attempts_before) {
  context_.work(
      [attempt, attempts_before](RecordContext::Worker& own) -> Checked<threshold::ComparisonSession> {
        TRY(const threshold::LoadedSlot* const lock, attempt->slot->loaded(threshold::lock_in(attempt->begin.request.scope.nonce)));
        threshold::CommittedOpening committed{attempt->view.committed->doctor, attempt->view.committed->hur, attempts_before};
        return threshold::begin_comparison(attempt->shares->custody.vault(), attempt->shares->vault, *lock, committed,
                                           attempt->begin.opening, own.random, on_all_cores);
      },
      [this, call, attempt](Checked<threshold::ComparisonSession> session) {
        session ? wait(call, *attempt, *std::move(session)) : context_.refuse(call, session.error());
      });
}

void RecordComparisons::wait(const RecordCall& call, const Attempt& attempt, threshold::ComparisonSession session) {
  const EmergencyRequest& request = attempt.begin.request;
  if (const auto room = check_room(request); !room) return context_.refuse(call, room.error());
  const roles::RecordResponse answer = roles::response_with(session.blinding);
  sessions_.insert_or_assign(request.htxu,
                             Waiting{++last_session_, request.licence.licence, attempt.view.committed->committed, std::move(session)});
  context_.after(session_life, [this, number = last_session_] {
    std::erase_if(sessions_, [&](const auto& one) { return one.second.number == number; });
  });
  context_.answer(call, answer);
}

void RecordComparisons::on(const RecordCall& call, roles::FinishComparison finish) {
  const auto found = sessions_.find(finish.htxu);
  if (found == sessions_.end() || found->second.licence.doctor != call.caller) return context_.refuse(call, Reject::nonce_unknown);
  auto& quorum = found->second.quorum.items;
  std::ranges::move(finish.blindings.items, std::back_inserter(quorum));
  const std::size_t needed = found->second.session.comparison.secret.commitments.items.size();
  if (quorum.size() < needed) return context_.answer(call, roles::Done{});

  const auto waiting = std::make_shared<Waiting>(std::move(sessions_.extract(found).mapped()));
  if (waiting->quorum.items.size() > needed) return context_.refuse(call, Reject::holder_unknown);
  const auto shares = context_.shares();
  if (!shares) return context_.refuse(call, shares.error());
  context_.work(
      [waiting, held = *shares](RecordContext::Worker& own) {
        return threshold::finish_comparison(held->vault, waiting->session, waiting->quorum, own.random, on_all_cores);
      },
      [this, call, waiting](const Checked<threshold::OpeningPart>& part) {
        if (!part) return context_.refuse(call, part.error());
        const auto still = check_still_in_time(context_, waiting->licence, waiting->committed);
        still ? context_.answer(call, roles::response_with(*part)) : context_.refuse(call, still.error());
      });
}

}  // namespace caduceus
