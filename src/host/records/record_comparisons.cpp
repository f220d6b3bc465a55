#include "host/records/record_comparisons.h"

#include "core/roles/hospital/hospital_comparisons.h"
#include "core/roles/hospital/hospital_shares.h"
#include "host/records/doctor_standing.h"

namespace caduceus {

void RecordComparisons::on(const RecordCall& call, roles::BeginComparison begin) {
  const auto attempt = std::make_shared<Attempt>(Attempt{std::move(begin)});
  context_.run_exclusive(call, about_emergency(attempt->begin.request.htxu), [this, attempt](RecordCall mine) {
    if (const auto allowed = check(mine.caller, *attempt); !allowed) return context_.refuse(mine, allowed.error());
    context_.work(
        [this, attempt](RecordContext::Worker& /*own*/) {
          return roles::verify_opening(context_.ppub(), attempt->begin.request, attempt->view);
        },
        [this, mine, attempt](const Checked<void>& verified) {
          verified ? count(mine, attempt) : context_.refuse(mine, verified.error());
        });
  });
}

Checked<void> RecordComparisons::check(const Identity& caller, Attempt& attempt) {
  const EmergencyRequest& request = attempt.begin.request;
  const roles::WriteSet step = context_.step();
  TRY(attempt.view, emergency_view(context_, caller, request));
  TRY_VOID(roles::check_opening(step, context_.self(), request, attempt.view));
  TRY(attempt.shares, context_.shares());
  TRY_VOID(roles::check_guess(step, attempt.begin, attempt.shares->custody.vault(), slots_.named(request.scope.patient)));
  TRY(attempt.slot, slots_.find(request.scope.patient, attempt.begin.opening.guess.slot));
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
      [attempt, attempts_before](RecordContext::Worker& own) {
        threshold::CommittedOpening committed{attempt->view.committed->doctor, attempt->view.committed->hur, attempts_before};
        return threshold::begin_comparison(attempt->shares->custody.vault(), attempt->shares->vault, attempt->slot->loaded(), committed,
                                           attempt->begin.opening, own.random);
      },
      [this, call, attempt](Checked<threshold::ComparisonSession> session) {
        session ? wait(call, *attempt, *std::move(session)) : context_.refuse(call, session.error());
      });
}

void RecordComparisons::wait(const RecordCall& call, const Attempt& attempt, threshold::ComparisonSession session) {
  const EmergencyRequest& request = attempt.begin.request;
  if (const auto room = check_room(request); !room) return context_.refuse(call, room.error());
  const roles::HolderAnswer answer{{encode(session.blinding)}};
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
        return threshold::finish_comparison(held->vault, waiting->session, waiting->quorum, own.random);
      },
      [this, call, waiting](const Checked<threshold::OpeningPart>& part) {
        if (!part) return context_.refuse(call, part.error());
        const auto still = check_still_in_time(context_, waiting->licence, waiting->committed);
        still ? context_.answer(call, roles::HolderAnswer{{encode(*part)}}) : context_.refuse(call, still.error());
      });
}

}  // namespace caduceus
