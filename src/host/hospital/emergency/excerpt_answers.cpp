#include "host/hospital/emergency/excerpt_answers.h"

#include "core/roles/hospital/emergency/excerpt_reads.h"
#include "host/hospital/consent/record_access.h"

namespace caduceus {

struct ExcerptAnswers::Reading {
  RecordCall call;
  roles::AskExcerpt ask;
  roles::ExcerptView view{};
  std::optional<roles::ExcerptChange> loaded{};
};

Checked<void> ExcerptAnswers::on(const RecordCall& call, roles::AskExcerpt ask) {
  const auto reading = std::make_shared<Reading>(Reading{call, std::move(ask)});
  const roles::EmergencyRight& right = reading->ask.right;
  TRY(const EmergencyView view, emergency_view(context_, call.caller, right.request));
  const auto original = right.handover ? context_.chains().sup().emergency_request(right.handover->original) : std::nullopt;
  context_.work(
      [this, reading, view, original](RecordContext::Worker& /*own*/) {
        return roles::verify_emergency_request(context_.ppub(), context_.self(), reading->ask.right, view, original);
      },
      [this, reading, unlock = original ? original : view.committed](const Checked<Time>& verified) {
        if (!verified) return context_.refuse(reading->call, verified.error());
        reading->view.unlock = *unlock;
        reading->view.has_keyslot = std::bind_front(&ChainAccess::has_final_keyslot, &context_.chains());
        proceed(reading);
      });
  return {};
}

void ExcerptAnswers::proceed(const std::shared_ptr<Reading>& reading) {
  find_keyslots(context_, reading->ask.right.request.scope.patient, [this, reading](std::vector<Bytes32> named) {
    reading->view.keyslots = std::move(named);
    if (const auto served = load_or_answer(reading); !served) context_.refuse(reading->call, served.error());
  });
}

Checked<void> ExcerptAnswers::load_or_answer(const std::shared_ptr<Reading>& reading) {
  const roles::AskExcerpt& ask = reading->ask;
  const Licence& licence = ask.right.request.licence.licence;
  TRY_VOID(check_still_licensed(context_, licence));
  reading->view.copy = copies_.may_serve(ask.hospital) ? roles::CopyState::checked : roles::CopyState::unchecked;
  if (!copies_.parties_of(ask.hospital).is_holder(context_.self())) reading->view.copy = roles::CopyState::not_held;
  roles::WriteSet step = context_.step();
  TRY(const roles::ExcerptEntry entry, roles::find_excerpt(step, ask, reading->view));
  const bool is_newer = entry.number > ask.known;
  if (is_newer && (!reading->loaded || reading->loaded->number != entry.number)) {
    source_.read(ask.hospital, {step.get(roles::excerpt_changes, {ask.hospital, entry.number}).value()}, true,
                 [this, reading](std::vector<roles::ListedChange> changes) {
                   if (changes.empty()) return context_.refuse(reading->call, Reject::hospital_busy);
                   reading->loaded = std::move(changes.front().change);
                   proceed(reading);
                 });
    return {};
  }
  TRY_VOID(roles::record_excerpt_read(step, ask, entry, context_.now()));
  warn_of_many_patients(context_, step, licence.doctor);
  roles::ExcerptReply reply{is_newer ? std::move(reading->loaded) : std::nullopt, copies_.as_of(ask.hospital)};
  context_.commit(reading->call, step, roles::response_with(std::move(reply)));
  letters_.send_soon();
  return {};
}

}  // namespace caduceus
