#include "host/records/record_history.h"

#include "core/roles/hospital/hospital_readmission.h"
#include "core/roles/hospital/number_table.h"
#include "host/records/record_access.h"

namespace caduceus {

struct RecordHistory::Listing {
  EmergencyRequest request;
  Bytes32 proof{};
  EmergencyView view;
  std::shared_ptr<const roles::Visit> visit;  // null for a patient who was never here
  std::vector<Bytes32> slots{};               // that MED names
  Bytes32 slot{};                             // under which the proof was made
  std::optional<AcceptedEmergency> accepted{};
};

void RecordHistory::on(RecordCall call, const roles::AskStatuses& ask) {
  const roles::WriteSet step = context_.step();
  context_.write(
      step, [this, call, patient = ask.patient, now = context_.now(), all = roles::statuses_for(step, context_.self(), call.caller, ask)] {
        context_.work(
            [this, patient, now, all](RecordContext::Worker& own) {
              return roles::sign_statuses(context_.ppub(), context_.keys().keys.signing, patient, all, now, own.random);
            },
            [this, call](const roles::SignedStatuses& statuses) { context_.answer(call, statuses); });
      });
}

void RecordHistory::on(RecordCall call, roles::AccessRequest request, const Bytes32& proof) {
  auto* const opening = std::get_if<EmergencyRequest>(&request);
  if (opening == nullptr || opening->kind != EmergencyKind::open) return context_.refuse(call, Reject::emergency_kind);
  auto view = emergency_view(context_, call.caller, *opening);
  if (!view) return context_.refuse(call, view.error());
  if (const auto committed = check_committed(context_.self(), *opening, *view); !committed) return context_.refuse(call, committed.error());
  const Identity patient = opening->scope.patient;
  const auto listing =
      std::make_shared<Listing>(Listing{std::move(*opening), proof, *std::move(view), context_.visit_of(patient).value_or(nullptr)});
  const auto go_on = [this, call, listing](std::vector<Bytes32> slots) {
    listing->slots = std::move(slots);
    context_.work([this, listing](RecordContext::Worker& own) { return check(*listing, own.random); },
                  [this, call, listing](const Checked<void>& allowed) {
                    return allowed ? give(call, listing) : context_.refuse(call, allowed.error());
                  });
  };
  return listing->visit ? find_keyslots(context_, patient, go_on) : go_on({});
}

// A list is not limited in number as keyslots are, so nothing of its requests has to be remembered.
Checked<void> RecordHistory::check(Listing& listing, Rng& random) const {
  TRY(listing.accepted, AcceptedEmergency::check(context_.ppub(), context_.keys().keys, listing.request, {}, listing.view, {}, random));
  // An unknown patient gets the answer that a wrong token does (R22).
  if (!listing.visit) return reject(Reject::emergency_marks);
  TRY(listing.slot, roles::slot_of_proof(*listing.visit, listing.slots, listing.request, listing.proof));
  return {};
}

void RecordHistory::give(const RecordCall& call, const std::shared_ptr<Listing>& listing) {
  const EmergencyRequest& request = listing->request;
  const auto still = check_still_in_time(context_, request.licence.licence, listing->view.committed->committed);
  if (!still) return context_.refuse(call, still.error());
  roles::WriteSet step = context_.step();
  const auto file = std::make_shared<const roles::PatientFile>(step, context_.self(), request.scope.patient);
  auto logged = roles::record_listing(step, request, context_.now());
  context_.write(step, [this, call, listing, file, entry = std::move(logged)]() mutable {
    if (entry) letters_.send(*std::move(entry));
    listing->accepted->persisted();
    context_.work(
        [listing, file](RecordContext::Worker& /*own*/) {
          return listing->accepted->answer_keyslot(encode_secret(file->emergency_list(listing->slot)).expose());
        },
        [this, call](const Checked<Answer>& answer) {
          return answer ? context_.answer(call, *answer) : context_.refuse(call, answer.error());
        });
  });
}

void RecordHistory::on(RecordCall call, const roles::SetExclusion& request) {
  if (request.patient != call.caller || request.hospital != context_.self()) return context_.refuse(call, Reject::caller_other);
  if (!request.exclusion.is_in_reach(context_.now())) return context_.refuse(call, Reject::request_time);
  const auto visit = context_.visit_of(call.caller);
  if (!visit) return context_.refuse(call, visit.error());
  context_.work([this, visit = *visit,
                 request](RecordContext::Worker& /*own*/) { return roles::verify(context_.ppub(), visit->card.patient, request); },
                [this, call, request](const Checked<void>& verified) {
                  roles::WriteSet step = context_.step();
                  const auto kept = verified ? roles::set_exclusion(step, request.patient, request.exclusion) : verified;
                  if (!kept) return context_.refuse(call, kept.error());
                  context_.write(step, [this, call] { context_.answer(call, roles::Done{}); });
                });
}

void RecordHistory::on(RecordCall call, const roles::AskHistory& ask) {
  if (const auto visit = context_.visit_of(call.caller); !visit) return context_.refuse(call, visit.error());
  const roles::WriteSet step = context_.step();
  context_.write(step, [this, call, history = roles::history_of(step, call.caller, ask)] { context_.answer(call, history); });
}

void RecordHistory::on(RecordCall call, const roles::NameSystems& order) {
  roles::WriteSet step = context_.step();
  step.put(roles::identifier_systems, Byte{0}, order.systems);
  context_.write(step, [this, call] { context_.answer(call, roles::Done{}); });
}

void RecordHistory::on(RecordCall call, const roles::AskRegister& ask) {
  const auto allowed = call.caller == context_.self() ? Checked<void>() : context_.check_own_doctor(call.caller);
  if (!allowed) return context_.refuse(call, allowed.error());
  const roles::WriteSet step = context_.step();
  const bool has_moved = call.caller.role == Role::doctor && ask.patient && roles::is_shut_out(step, *ask.patient, context_.now());
  if (has_moved) return context_.refuse(call, Reject::patient_moved);
  roles::Register known{step.get(roles::identifier_systems, Byte{0}).value_or(roles::IdentifierSystems{}), {}};
  if (const auto name = ask.patient ? step.get(roles::names_of_patients, *ask.patient) : std::nullopt) {
    known.born = name->born;
    known.name.value = name->known_as.value;
  }
  if (ask.patient) known.numbers = roles::NumberTable(step).held_by(*ask.patient).all();
  context_.answer(call, known);
}

}  // namespace caduceus
