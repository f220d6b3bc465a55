#include "host/hospital/lifecycle/standings.h"

#include "core/base/signed_part.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/patients/missing_care.h"
#include "core/roles/records/desk_notice.h"
#include "host/hospital/patients/record_visits.h"

namespace caduceus {
namespace {

bool takes_standing_notice(const roles::WriteSet& step, const Identity& patient, Time now) {
  return !roles::is_shut_out(step, patient, now) && !step.get(roles::ended_agreements, patient) && roles::active_visit_of(step, patient);
}

}  // namespace

void RecordStandings::start() {
  context_.after(std::chrono::seconds(2), [this] { start(); });
  // The journal may have an undo, and a clock that jumps ahead must complete nothing.
  if (!context_.step().has_under(roles::patient_standings, {}) || !endings_.are_applied()) return;
  roles::WriteSet step = context_.step();
  roles::complete_leaves(step, context_.self(), std::min(context_.now(), context_.chains().heights().sup_time));
  if (!step.writes().empty()) context_.write(step, [] {});
  if (!is_telling_) tell_next();
}

// A member that only holds a keyslot has no link, so the key is checked against SUP (R3).
void RecordStandings::on(const RecordCall& call, const roles::Leave& request) {
  if (request.patient != call.caller || request.hospital != context_.self()) return context_.refuse(call, Reject::caller_other);
  context_.work(
      [this, request, known = context_.step().get(roles::med_accounts, call.caller)](RecordContext::Worker& /*own*/) -> Checked<Identity> {
        const VerificationKey signer{request.patient, request.signature.public_point};
        TRY_VOID(verify(context_.ppub(), signer, roles::Leave::purpose, signed_part(request), request.signature));
        return known ? *known : context_.chains().account_of(context_.net(), request.patient);
      },
      [this, call, request](const Checked<Identity>& account) {
        const Checked<void> taken = account ? take(call, request, *account) : reject(account.error());
        if (!taken) context_.refuse(call, taken.error());
      });
}

Checked<void> RecordStandings::take(const RecordCall& call, const roles::Leave& request, const Identity& account) {
  const Identity& patient = request.patient;
  const auto registered = context_.chains().sup().patient_account(account);
  if (!registered || registered->key_hash != patient_key_hash(patient, request.signature.public_point))
    return reject(Reject::patient_unknown);
  roles::WriteSet step = context_.step();
  const bool is_undo =
      !request.choice.leaves && roles::patient_standing(step, patient).leaving(request.choice.scope).state != roles::LeaveState::none;
  TRY_VOID(roles::choose_leave(step, context_.self(), patient, request.choice, context_.now()));
  if (!step.writes().empty() && !is_undo && !endings_.has_room_for(patient)) return reject(Reject::choice_limit);
  endings_.acknowledge(call, step, roles::response_with(roles::shown_standing(step, patient)));
  return {};
}

void RecordStandings::tell_next() {
  roles::WriteSet step = context_.step();
  std::optional<std::pair<Identity, roles::PatientStanding>> owed;
  step.for_each_under(roles::untold_standings, {}, [&](const Identity& patient, const roles::PatientStanding& told) {
    owed.emplace(patient, told);
    return false;
  });
  is_telling_ = owed.has_value();
  if (!owed) return;
  const roles::PatientStanding standing = roles::patient_standing(step, owed->first);
  const std::string text = roles::standing_notice(owed->second, standing);
  if (text.empty() || !takes_standing_notice(step, owed->first, context_.now())) {
    step.erase(roles::untold_standings, owed->first);
    return context_.write(step, [this] { tell_next(); });
  }
  const Telling telling{owed->first, standing, {context_.random().bytes<32>(), {}, text.size()}};
  roles::expect_bodies(step, {&telling.body, 1});
  context_.write(step, [this, telling, text] { store_notice(telling, text); });
}

void RecordStandings::store_notice(Telling telling, const std::string& text) {
  context_.work(
      [this, stored = std::move(telling), text](RecordContext::Worker& own) mutable -> Result<Telling> {
        const Secret<Bytes32> salt(own.random.bytes<32>());
        TRY(RecordWriter writer,
            context_.records().create(stored.body.body, salt, static_cast<std::uint32_t>(text.size()), {{"text/plain"}}));
        TRY_VOID(writer.append(as_bytes(text)));
        stored.body.hash = writer.hash();
        TRY_VOID(writer.commit());
        return stored;
      },
      [this](const Result<Telling>& stored) {
        if (!stored) return context_.after(std::chrono::minutes(1), [this] { tell_next(); });
        context_.run_exclusive(RecordCall{}, about_patient(stored->patient), [this, ready = *stored](const RecordCall& turn) {
          give_notice(ready);
          context_.after({}, [this, turn] { static_cast<void>(context_.end_turn(turn)); });
        });
      });
}

// The row stays for one more look, since the standing may have changed meanwhile.
void RecordStandings::give_notice(const Telling& telling) {
  roles::WriteSet step = context_.step();
  step.put(roles::untold_standings, telling.patient, telling.standing);
  if (takes_standing_notice(step, telling.patient, context_.now())) {
    roles::give_desk_notice(step, context_.self(), telling.patient, roles::standing_title, telling.body, roles::NotificationKind::standing,
                            context_.now());
  }
  context_.write(step, [this] { tell_next(); });
}

}  // namespace caduceus
