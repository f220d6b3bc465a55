#include "test/sim/roles_opener.h"

#include "core/roles/hospital/hospital_emergency.h"
#include "test/sim/roles_cluster.h"
#include "test/sim/roles_custody.h"
#include "test/sim/roles_slot_owner.h"

namespace caduceus::sim {
namespace {

constexpr int most_passes = 3;
constexpr std::uint64_t between_passes = 3'000;  // ms, in which a hospital hears of a block
constexpr std::size_t most_early_backings = 8;

}  // namespace

OpenerNode::OpenerNode(RolesCluster& cluster, std::size_t number, std::size_t place)
    : ErrandNode(cluster, number),
      self_{cluster.world().net(), cluster.world().ppub(), cluster.world().doctor(place).keys, cluster.world().doctor(place).sealing,
            cluster.world().licence(place)},
      is_her_scan_(place == 0) {}

bool OpenerNode::may_begin() const { return cluster_.custody().owner().named_slot().has_value(); }

// R21 allows him three openings a day. He keeps one for the time when all is at rest.
void OpenerNode::go_on() {
  if (guess_.encoded.value.empty()) return fetch_slot();
  if (is_last_) return end();
  is_last_ = cluster_.is_healed() && cluster_.custody().unfinished().empty();
  if (!is_last_ && (compared_ + 1 >= roles::most_openings_of_backer || backings_ >= most_early_backings)) return end();
  if (!std::exchange(has_guess_, true)) guess();
  commit();
}

void OpenerNode::fetch_slot() {
  const med::SetSlot named = cluster_.custody().owner().named_slot().value();
  const Identity keeper = named.holders.items[cluster_.kernel().rng().below(named.holders.items.size())];
  const VerificationKey& patient = cluster_.world().card(0).patient;
  const auto take = [this, keeper, &patient, wanted = named.slot](const roles::RecordResponse* response) {
    const auto* const given = answer_in<roles::HolderAnswer>(response);
    if (given == nullptr) return end();
    roles::EncodedSlot slot{given->message.value};
    if (roles::hash_of_slot(slot) == wanted) {
      // The keepers have verified these very bytes.
      guess_.slot = threshold::reload_slot(patient.identity, decode<threshold::MatchingSlot>(slot.value).value());
      guess_.encoded = std::move(slot);
    } else {
      cluster_.custody().checker().named_as_liar(keeper);
    }
    end();
  };
  ask(keeper, roles::about_slot(roles::AskSlot{patient.identity, named.slot, self_.licence}), take);
}

void OpenerNode::guess() {
  SeededRng& rng = cluster_.kernel().rng();
  const Template scan = cluster_.custody().owner().scan(is_her_scan_);
  guess_.pending = threshold::make_guess(guess_.slot, identity(), {&scan, 1}, rng).value();
  guess_.proof = threshold::prove_scan(guess_.slot, guess_.pending, rng);
}

void OpenerNode::commit() {
  const Identity& patient = guess_.slot.patient;
  roles::WriteSet begun = step();
  const EmergencyTerms terms =
      roles::begin_opening(begun, self_, patient, cluster_.world().account_of(patient), 1, now(), guess_.pending.guess.id()).terms;
  guess_.htxu = hash_of(terms);
  const Next have_backed = [this, terms] {
    back(self_, terms, [this](bool is_backed) {
      if (!is_backed) {
        is_last_ = false;
        return end();
      }
      has_guess_ = false;
      ++compared_;
      const sup::Custody& custody = *cluster_.custody().checker().in_force();
      opening_.emplace(guess_, custody, order(custody));
      // A hospital hears of a block a little later than the one that has backed him.
      after(between_passes, [this] { compare(1); });
    });
  };
  const bool is_hasty = ++backings_ == 1 && !cluster_.is_healed() && cluster_.kernel().happens(2);
  write(begun, [this, is_hasty, have_backed] { is_hasty ? ask_too_early(have_backed) : have_backed(); });
}

void OpenerNode::ask_too_early(Next next) {
  constexpr std::uint64_t longest_way = 5'000;  // ms
  const sup::Custody& custody = *cluster_.custody().checker().in_force();
  roles::VaultOpening early(guess_, custody, order(custody));
  cluster_.custody().count("asked_too_early");
  ask_all(early.questions(self_, now(), cluster_.kernel().rng()),
          [this, next = std::move(next)](const Answers& /*refusals*/) { after(longest_way, next); });
}

// Any order is a doctor's right. This one asks the liar, and holders that lack the slot, more often than the product's.
std::vector<Identity> OpenerNode::order(const sup::Custody& custody) const {
  std::vector<Identity> holders = custody.holders.items;
  std::ranges::rotate(holders, holders.begin() + static_cast<std::ptrdiff_t>(cluster_.kernel().rng().below(holders.size())));
  std::ranges::stable_partition(holders, [this](const Identity& one) { return cluster_.custody().lies(one); });
  return holders;
}

void OpenerNode::compare(int pass) {
  const std::vector<Question> questions = opening_->questions(self_, now(), cluster_.kernel().rng());
  if (questions.empty()) return end_pass(pass);
  ask_all(questions, [this, pass](const Answers& answers) {
    opening_->hear(answers);
    for (const roles::HolderTrouble& one : opening_->troubles()) {
      if (one.kind == roles::HolderTrouble::Kind::lied) cluster_.custody().checker().named_as_liar(one.holder);
    }
    Kernel& kernel = cluster_.kernel();
    if (cluster_.is_healed() || !kernel.happens(4)) return compare(pass);
    cluster_.custody().stir();  // so that the shares may be dealt anew between the rounds
    after(kernel.between(1'000, 60'000), [this, pass] { compare(pass); });
  });
}

void OpenerNode::end_pass(int pass) {
  if (pass < most_passes && opening_->is_worth_again()) {
    return after(between_passes, [this, pass] {
      const sup::Custody& custody = *cluster_.custody().checker().in_force();
      opening_->try_again(custody, order(custody));
      cluster_.custody().count("further_passes");
      compare(pass + 1);
    });
  }
  const Checked<VaultKey>& outcome = opening_->outcome();
  is_done_ = outcome || outcome.error() != Reject::holders_too_few;
  if (is_done_) cluster_.custody().checker().compared(is_her_scan_, outcome, cluster_.custody().owner().vault_key());
  cluster_.custody().count(outcome ? "opened" : name(outcome.error()));
  troubles_.clear();
  for (const roles::HolderTrouble& one : opening_->troubles()) troubles_ += "; " + to_string(one.holder) + ": " + one.refusal.reason.value;
  end();
}

void OpenerNode::ask_all(const std::vector<Question>& questions, const std::function<void(const Answers&)>& then) {
  const auto answers = std::make_shared<Answers>(questions.size());
  const auto awaited = std::make_shared<std::size_t>(questions.size());
  for (std::size_t i = 0; i < questions.size(); ++i) {
    talk(questions[i], 0, [i, answers, awaited, then](const roles::RecordResponse* response) {
      if (response != nullptr) (*answers)[i] = *response;
      if (--*awaited == 0) then(*answers);
    });
  }
}

void OpenerNode::talk(const Question& question, std::size_t request, const Then& then) {
  ask(question.holder, question.requests[request], [this, question, request, then](const roles::RecordResponse* response) {
    const bool goes_on = request + 1 < question.requests.size() && answer_in<roles::Done>(response) != nullptr;
    if (goes_on) cluster_.custody().count("slots_brought");
    goes_on ? talk(question, request + 1, then) : then(response);
  });
}

}  // namespace caduceus::sim
