#include "host/records/part_collector.h"

namespace caduceus {

using threshold::HolderNumber;

struct PartCollector::Collection {
  roles::AskNonces ask;
  std::vector<HolderNumber> left_out;  // in the round of `ask`
  Time until;
  Then then;

  sup::Custody custody{};
  std::uint64_t step = 0;  // counts the rounds of all attempts, so that a timer knows whether it is late
  bool wants_parts = false;
  bool asks_all = false;     // also holders that are shunned
  bool has_shunned = false;  // in this attempt
  std::set<HolderNumber> awaited{};
  std::map<HolderNumber, threshold::NonceCommitment> nonces{};
  std::map<HolderNumber, threshold::KeyPart> parts{};
  std::vector<Refusal> refusals{};  // of the first round
};

namespace {

// Adds a holder's answer, if it is one of this kind in the holder's own name.
template <class Answer>
bool take_answer(std::map<HolderNumber, Answer>& answers, HolderNumber holder, const roles::RecordResponse& response) {
  const auto* const said = std::get_if<roles::HolderAnswer>(&response);
  constexpr std::size_t most_bytes = 2048;
  if (said == nullptr || said->message.value.size() > most_bytes) return false;
  auto answer = decode<Answer>(said->message.value);
  return answer && answer->holder == holder && answers.emplace(holder, *std::move(answer)).second;
}

// Returns a reason that k holders gave, so that an honest one is among them.
Refusal common_refusal(const std::vector<Refusal>& refusals, std::size_t threshold) {
  for (const Refusal& one : refusals) {
    const auto is_same = [&](const Refusal& other) { return other.reason == one.reason && other.explanation == one.explanation; };
    if (std::cmp_greater_equal(std::ranges::count_if(refusals, is_same), threshold)) return one;
  }
  return Refusal::of(Reject::holders_too_few);
}

}  // namespace

// Letters count their requests from 1, and a holder may still answer what was asked before a restart.
PartCollector::PartCollector(RecordContext& context, const std::vector<Identity>& hospitals, KeyIssuer& own)
    : context_(context), hospitals_(hospitals), own_(own), last_number_(std::uint64_t{1} << 63U | context.now().value() << 16U) {}

const sup::Custody& PartCollector::custody() {
  Bytes encoded = context_.chains().sup().state().get(sup::StateKey::custody()).value();
  if (encoded != encoded_custody_) custody_ = as_record<sup::Custody>(encoded);
  encoded_custody_ = std::move(encoded);
  return custody_;
}

void PartCollector::collect(roles::AskNonces ask, std::vector<HolderNumber> liars, Time until, Then then) {
  attempt(std::make_shared<Collection>(Collection{std::move(ask), std::move(liars), until, std::move(then)}));
}

void PartCollector::attempt(const Shared& collection) {
  Collection& one = *collection;
  one.custody = custody();
  if (std::exchange(one.ask.round, one.custody.round) != one.custody.round) one.left_out.clear();
  one.wants_parts = one.has_shunned = false;
  one.nonces.clear();
  one.parts.clear();
  one.refusals.clear();
  begin_round(collection);
  for (std::size_t place = 0; place < one.custody.holders.items.size(); ++place) {
    const auto holder = static_cast<HolderNumber>(place + 1);
    if (std::ranges::count(one.left_out, holder) != 0) continue;
    if (!one.asks_all && is_shunned(one.custody.holders.items[place])) {
      one.has_shunned = true;
    } else {
      ask(collection, holder, one.ask);
    }
  }
  if (one.awaited.size() < one.custody.threshold()) fall_short(collection);
}

bool PartCollector::is_shunned(const Identity& hospital) const {
  const auto found = shunned_.find(hospital);
  return found != shunned_.end() && context_.now() < found->second;
}

void PartCollector::ask_for_parts(const Shared& collection) {
  Collection& one = *collection;
  one.wants_parts = true;
  begin_round(collection);
  roles::AskKeyPart request{one.ask.admission.subject(), {}};
  for (const auto& [holder, commitment] : one.nonces) request.quorum.items.push_back(commitment);
  for (const auto& [holder, commitment] : one.nonces) ask(collection, holder, request);
  if (one.awaited.empty()) fall_short(collection);
}

void PartCollector::begin_round(const Shared& collection) {
  forget_asked(collection);
  context_.after(patience, [this, waiting = std::weak_ptr(collection), step = collection->step] {
    if (const Shared late = waiting.lock(); late && late->step == step) fall_short(late);
  });
}

void PartCollector::forget_asked(const Shared& collection) {
  ++collection->step;
  collection->awaited.clear();
  std::erase_if(asked_, [&](const auto& one) { return one.second.collection == collection; });
}

template <class Request>
void PartCollector::ask(const Shared& collection, HolderNumber holder, const Request& request) {
  const Identity& hospital = collection->custody.holders.items[holder - 1U];
  const std::uint64_t number = ++last_number_;
  PeerId peer(0);
  if (hospital == context_.self()) {
    own_.on(hospital, request, [this, number](Checked<Bytes> said) {
      hear(number, PeerId(0), said ? roles::RecordResponse(roles::HolderAnswer{{*std::move(said)}}) : Refusal::of(said.error()));
    });
  } else {
    const auto found = std::ranges::find(hospitals_, hospital);
    peer = PeerId(static_cast<std::uint64_t>(found - hospitals_.begin()) + 1);
    // A peer that is not connected counts as one of the first protocol.
    if (found == hospitals_.end() || context_.transport().protocol(peer) < 2) return;
    const roles::AskIssuer message{{encode(roles::IssuerRequest(request))}};
    context_.transport().send(peer, frame_of(Channel::request, roles::NumberedRequest{number, message}));
  }
  collection->awaited.insert(holder);
  asked_.emplace(number, Asked{collection, holder, peer});
}

void PartCollector::on_response(PeerId from, const roles::NumberedResponse& response) { hear(response.number, from, response.response); }

void PartCollector::hear(std::uint64_t number, PeerId from, const roles::RecordResponse& response) {
  const auto found = asked_.find(number);
  if (found == asked_.end() || found->second.peer != from) return;
  const Asked asked = std::move(asked_.extract(found).mapped());
  Collection& one = *asked.collection;
  one.awaited.erase(asked.holder);
  const std::size_t needed = one.custody.threshold();
  if (!one.wants_parts) {
    if (take_answer(one.nonces, asked.holder, response) && one.nonces.size() == needed) return ask_for_parts(asked.collection);
    if (const auto* const refusal = std::get_if<Refusal>(&response)) one.refusals.push_back(*refusal);
  } else if (take_answer(one.parts, asked.holder, response) && one.parts.size() == needed) {
    roles::IssuedParts issued{one.custody.issuing(), {}, {}};
    for (const auto& [holder, part] : one.parts) {
      issued.quorum.items.push_back(one.nonces.at(holder));
      issued.parts.items.push_back(part);
    }
    return end(asked.collection, issued);
  }
  if (one.awaited.empty()) fall_short(asked.collection);
}

void PartCollector::fall_short(const Shared& collection) {
  Collection& one = *collection;
  for (const auto& [holder, commitment] : one.nonces) {
    if (!one.wants_parts || one.parts.contains(holder)) continue;
    one.left_out.push_back(holder);
    shunned_.insert_or_assign(one.custody.holders.items[holder - 1U], context_.now() + shunning);
  }
  const bool has_news = one.wants_parts || one.has_shunned || custody().round != one.custody.round;
  if (!has_news || context_.now() >= one.until) return end(collection, common_refusal(one.refusals, one.custody.threshold()));
  one.asks_all = one.asks_all || (one.has_shunned && !one.wants_parts);
  attempt(collection);
}

void PartCollector::end(const Shared& collection, const roles::NewcomerAnswer& answer) {
  forget_asked(collection);
  collection->then(answer);
}

}  // namespace caduceus
