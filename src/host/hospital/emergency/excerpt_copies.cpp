#include "host/hospital/emergency/excerpt_copies.h"

#include <algorithm>
#include <iostream>

#include "core/sup/state/succession.h"

namespace caduceus {
namespace {

// A peer may take five seconds to dial again, and a holder that has just started must not count that as silence.
constexpr std::chrono::seconds excerpt_patience{8};

struct MembersOnSup {
  std::vector<Identity> members;
  std::vector<roles::FormerMember> former;

  explicit MembersOnSup(RecordContext& context) {
    for (const Seat& seat : context.seated().seats) members.push_back(seat.hospital);
    const PatriciaTrie& state = context.chains().sup().state();
    const Bytes table = sup::StateKey::table(sup::Table::departure);
    state.for_each_from(table, [&](ByteView key, ByteView value) {
      if (key.front() != table.front()) return false;
      const SeatChange gone = decode<SeatChange>(value).value();
      former.push_back({gone.hospital, gone.successor});
      return true;
    });
    for (roles::FormerMember& one : former) one.was_broken_into = state.get(sup::StateKey::succession(one.hospital)).has_value();
  }

  [[nodiscard]] roles::ExcerptParties parties_of(const Identity& hospital) const {
    return roles::excerpt_parties(hospital, members, former);
  }
};

Checked<void> verify_changes(const G1& ppub, std::span<const VerificationKey> signers, std::span<const roles::ListedChange> changes) {
  for (const roles::ListedChange& one : changes) {
    if (std::ranges::none_of(signers, [&](const VerificationKey& key) { return roles::verify(ppub, key, one).has_value(); }))
      return reject(Reject::signature_invalid);
  }
  return {};
}

bool continues_list(const roles::ExcerptChanges& page, const roles::AskExcerptChanges& question) {
  std::uint64_t last = question.after;
  for (const roles::ListedChange& one : page.changes.items) {
    if (one.change.hospital != question.hospital || one.change.number <= std::exchange(last, one.change.number)) return false;
  }
  // A member that does not count this hospital as a holder yet sends only its newest number.
  return !page.changes.items.empty() || page.newest <= question.after;
}

}  // namespace

// Looks after one list once: a holder reads it to its end, and a former holder drops it if the present ones have it.
class ExcerptCopies::Round : public std::enable_shared_from_this<Round> {
 public:
  Round(ExcerptCopies& service, Identity hospital, roles::ExcerptParties parties)
      : service_(service), context_(service.context_), hospital_(std::move(hospital)), parties_(std::move(parties)) {}

  void begin() {
    if (parties_.is_holder(context_.self())) return fetch(keeper());
    copy().checked.reset();
    if (parties_.is_withdrawn()) return drop();
    if (parties_.holders.empty()) return end();
    awaited_ = parties_.holders.size();
    for (const Identity& holder : parties_.holders) compare_with(holder);
  }

 private:
  enum class Outcome : std::uint8_t { complete, in_vain, no_room };

  [[nodiscard]] Copy& copy() { return service_.copies_[hospital_]; }
  [[nodiscard]] roles::ExcerptListHead head() const { return roles::excerpt_list_of(context_.step(), hospital_); }
  // A successor gets the list from the hospital that it follows.
  [[nodiscard]] const Identity& keeper() const {
    const std::vector<Identity>& signers = parties_.signers;
    return signers.back() == context_.self() ? signers.at(signers.size() - 2) : signers.back();
  }

  void fetch(const Identity& source) {
    const roles::AskExcerptChanges question{hospital_, std::max(head().cursor, source == keeper() ? 0 : copy().cursors[source])};
    if (source == keeper()) asked_keeper_ = context_.now();
    service_.ask(source, question, [self = shared_from_this(), source, question](std::optional<roles::ExcerptChanges> page) {
      if (!page || !continues_list(*page, question)) return self->finish(source, Outcome::in_vain);
      if (!page->changes.items.empty()) return self->verify(source, question.after, *std::move(page));
      self->adopt(page->as_of);
      self->finish(source, Outcome::complete);
    });
  }

  void verify(const Identity& source, std::uint64_t after, roles::ExcerptChanges answer) {
    if (!context_.has_room()) return finish(source, Outcome::no_room);
    const std::uint64_t last = answer.changes.items.back().change.number;
    const auto page = std::make_shared<roles::ExcerptChanges>(std::move(answer));
    const roles::WriteSet step = context_.step();
    std::erase_if(page->changes.items, [&](const roles::ListedChange& one) { return !roles::is_new_change(step, one.change); });
    std::vector<VerificationKey> keys;
    for (const Identity& signer : parties_.signers) {
      if (auto key = context_.key_of(signer)) keys.push_back(*std::move(key));
    }
    context_.work([context = &context_, keys,
                   page](RecordContext::Worker& /*own*/) { return verify_changes(context->ppub(), keys, page->changes.items); },
                  [self = shared_from_this(), source, after, last, page](const Checked<void>& verified) {
                    if (verified) return self->store(source, after, last, *page);
                    if (!std::exchange(self->copy().has_warned, true))
                      std::clog << "excerpts: " << source.name.value << " sent a change with an invalid signature, which was not stored\n";
                    self->finish(source, Outcome::in_vain);
                  });
  }

  void store(const Identity& source, std::uint64_t after, std::uint64_t last, roles::ExcerptChanges& page) {
    roles::WriteSet step = context_.step();
    for (roles::ListedChange& one : page.changes.items) roles::store_change(step, std::move(one));
    if (last >= page.newest) adopt(page.as_of);
    roles::ExcerptListHead stored = roles::excerpt_list_of(step, hospital_);
    // The cursor has gone back meanwhile if a change was lost here.
    if (source == keeper() && stored.cursor == after) stored.cursor = last;
    if (source != keeper()) copy().cursors[source] = last;
    stored.as_of = std::max(stored.as_of, copy().as_of);
    step.put(roles::excerpt_lists, hospital_, stored);
    // The next question tells the source that this page is on disk.
    context_.write(step, [self = shared_from_this(), source] { self->fetch(source); });
  }

  void adopt(Time as_of) {
    copy().as_of = std::max(copy().as_of, std::min(as_of, context_.now()));
    copy().checked = asked_keeper_;
  }

  void finish(const Identity& source, Outcome outcome) {
    is_unanimous_ = is_unanimous_ && outcome != Outcome::no_room;
    if (source == keeper()) return outcome == Outcome::in_vain ? ask_others() : end();
    if (--awaited_ == 0) end_without_keeper();
  }

  void ask_others() {
    std::set<Identity> others(parties_.holders.begin(), parties_.holders.end());
    // A hospital that has closed may still run, and former holders have what a new one lacks.
    const bool is_new = service_.as_of(hospital_) == Time{};
    for (const auto& [member, peer] : service_.peers_) {
      if (is_new || parties_.is_signer(member)) others.insert(member);
    }
    others.erase(context_.self());
    others.erase(keeper());
    awaited_ = others.size();
    if (others.empty()) return end_without_keeper();
    for (const Identity& other : others) fetch(other);
  }

  void end_without_keeper() {
    if (is_unanimous_) copy().checked = asked_keeper_;
    // The time stands still while the keeper is silent, so it is written once for each outage.
    roles::ExcerptListHead stored = head();
    if (stored.newest > 0 && stored.as_of + longest_unchecked < copy().as_of) {
      stored.as_of = copy().as_of;
      roles::WriteSet step = context_.step();
      step.put(roles::excerpt_lists, hospital_, stored);
      context_.write(step, [] {});
    }
    end();
  }

  void compare_with(const Identity& holder) {
    const std::uint64_t newest = head().newest;
    service_.ask(holder, {hospital_, newest}, [self = shared_from_this(), newest](const std::optional<roles::ExcerptChanges>& page) {
      self->is_unanimous_ = self->is_unanimous_ && page && page->newest >= newest;
      if (--self->awaited_ == 0) self->is_unanimous_ ? self->drop() : self->end();
    });
  }

  void drop() {
    constexpr std::size_t changes_at_once = 128;
    copy().cursors.clear();
    copy().as_of = {};
    roles::WriteSet step = context_.step();
    const bool is_gone = roles::drop_excerpt_list(step, hospital_, changes_at_once);
    context_.write(step, [self = shared_from_this(), is_gone] { is_gone ? self->end() : self->drop(); });
  }

  void end() {
    copy().is_in_round = false;
    if (std::exchange(copy().wants_round, false)) service_.refresh(hospital_);
  }

  ExcerptCopies& service_;
  RecordContext& context_;
  Identity hospital_;
  roles::ExcerptParties parties_;
  Time asked_keeper_{};
  std::size_t awaited_ = 0;  // members that have yet to answer
  bool is_unanimous_ = true;  // no answer stands against the round's result
};

void ExcerptCopies::start() {
  context_.after({}, [this] { tick(); });
}

void ExcerptCopies::tick() {
  context_.after(pause, [this] { tick(); });
  const MembersOnSup membership(context_);
  std::set<Identity> stored;
  context_.step().for_each_under(roles::excerpt_lists, {},
                                 [&](const Identity& hospital, const roles::ExcerptListHead& /*head*/) { stored.insert(hospital); });
  std::set<Identity> lists(membership.members.begin(), membership.members.end());
  for (const roles::FormerMember& one : membership.former) lists.insert(one.hospital);
  lists.erase(context_.self());
  for (const Identity& hospital : lists) {
    roles::ExcerptParties parties = membership.parties_of(hospital);
    // An old state of SUP may name other holders.
    const bool may_drop = stored.contains(hospital) && !parties.is_signer(context_.self()) && context_.is_sup_current();
    if (parties.is_holder(context_.self()) || may_drop) begin_round(hospital, std::move(parties));
  }
}

void ExcerptCopies::refresh(const Identity& hospital) {
  roles::ExcerptParties parties = parties_of(hospital);
  if (!parties.is_holder(context_.self())) return;
  copies_[hospital].wants_round = copies_[hospital].is_in_round;
  begin_round(hospital, std::move(parties));
}

void ExcerptCopies::begin_round(const Identity& hospital, roles::ExcerptParties parties) {
  if (!std::exchange(copies_[hospital].is_in_round, true)) std::make_shared<Round>(*this, hospital, std::move(parties))->begin();
}

roles::ExcerptParties ExcerptCopies::parties_of(const Identity& hospital) const { return MembersOnSup(context_).parties_of(hospital); }

bool ExcerptCopies::may_serve(const Identity& hospital) const {
  const auto copy = copies_.find(hospital);
  return copy != copies_.end() && copy->second.checked && distance(*copy->second.checked, context_.now()) <= longest_unchecked;
}

Time ExcerptCopies::as_of(const Identity& hospital) const {
  const auto copy = copies_.find(hospital);
  return std::max(roles::excerpt_list_of(context_.step(), hospital).as_of, copy == copies_.end() ? Time{} : copy->second.as_of);
}

void ExcerptCopies::ask(const Identity& member, const roles::AskExcerptChanges& question, Answered then) {
  const std::uint64_t request = ++last_request_;
  send(request, questions_.emplace(request, Question{member, question, std::move(then)}).first->second);
  context_.after(excerpt_patience, [this, request] {
    if (auto unanswered = questions_.extract(request)) unanswered.mapped().then(std::nullopt);
  });
}

void ExcerptCopies::send(std::uint64_t request, const Question& question) {
  if (const auto peer = peers_.find(question.member); peer != peers_.end())
    context_.transport().send(peer->second, frame_of(Channel::request, roles::NumberedRequest{request, question.asked}));
}

void ExcerptCopies::connected(const Identity& member, PeerId peer) {
  peers_[member] = peer;
  for (const auto& [request, question] : questions_) {
    if (question.member == member) send(request, question);
  }
}

void ExcerptCopies::on_response(const Identity& member, const roles::NumberedResponse& response) {
  const auto found = questions_.find(response.number);
  if (found == questions_.end() || found->second.member != member) return;
  context_.work([said = response.response](RecordContext::Worker& /*own*/) { return roles::answer_to<roles::AskExcerptChanges>(said); },
                std::move(questions_.extract(found).mapped().then));
}

}  // namespace caduceus
