#include "client/patient/asked_for.h"

#include "client/patient/grant_words.h"
#include "client/patient/numbered.h"
#include "core/base/sort_by.h"

namespace caduceus {

namespace pat = roles::patient;

std::vector<pat::HeldQuestion> questions_in_order(const roles::WriteSet& step) {
  auto open = pat::open_questions(step);
  sort_by(open, &pat::HeldQuestion::sent);
  return open;
}

std::set<Identity> doctors_agreeing(const roles::WriteSet& step) {
  std::set<Identity> all;
  step.for_each_under(pat::questions, {}, [&](const pat::QuestionId& /*id*/, const pat::HeldQuestion& held) {
    const auto agreement = step.get(pat::doctors, held.doctor);
    if (held.state == pat::QuestionState::open && !(agreement && agreement->is_active())) all.insert(held.doctor);
    return true;
  });
  return all;
}

Result<pat::HeldQuestion> find_open_question(const Wallet& wallet, const std::string& text, Phrase what) {
  const roles::WriteSet step = wallet.step();
  std::vector<pat::QuestionId> ids;
  step.for_each_under(pat::questions, {}, [&](const pat::QuestionId& id, const pat::HeldQuestion& /*held*/) {
    ids.push_back(id);
    return true;
  });
  const auto id = choose_numbered(step, pat::NumberedList::asked, text, ids);
  auto held = id ? step.get(pat::questions, *id) : std::nullopt;
  if (!held) return wallet.refused(what, Reject::request_unknown);
  switch (held->state) {
    case pat::QuestionState::open: return *std::move(held);
    case pat::QuestionState::denied: return wallet.fail(Phrase::denied_before, {doctor_in_words(wallet.language(), step, held->doctor)});
    case pat::QuestionState::granted: break;
  }
  const auto grant = pat::grant_for(step, *id);
  return wallet.fail(Phrase::granted_before, {grant ? grant_in_words(wallet.language(), step, grant->policy) : text});
}

std::string employer_of(const roles::WriteSet& step, const Identity& doctor) {
  const auto party = step.get(pat::correspondents, doctor);
  return party ? short_name(party->relay) : "";
}

std::optional<bool> is_dismissed(Wallet& wallet, const Identity& doctor, std::vector<std::string>& troubles) {
  const auto party = wallet.step().get(pat::correspondents, doctor);
  if (!party) return std::nullopt;
  const auto revocation = wallet.chains().sup().revocation(party->relay, doctor);
  if (revocation) return revocation->value || wallet.chains().sup().client().committees().departure_of(party->relay);
  troubles.push_back(wallet.say(Phrase::licence_not_checked, {short_name(doctor), wallet.say(revocation.error())}));
  return std::nullopt;
}

}  // namespace caduceus
