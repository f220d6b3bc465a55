#include "test/sim/roles_node.h"

#include "test/sim/roles_cluster.h"

namespace caduceus::sim {
namespace {

constexpr std::uint64_t most_skew = 3'000;  // ms

Bytes bytes_of(ByteView view) { return {view.begin(), view.end()}; }

}  // namespace

RolesNode::RolesNode(RolesCluster& cluster, std::size_t number)
    : cluster_(cluster), number_(number), skew_(cluster.kernel().between(0, most_skew)) {}

Time RolesNode::now() const { return cluster_.ledger().now() + skew_; }

bool RolesNode::has(RolesPlant plant) const { return cluster_.setup().plant == plant; }

void RolesNode::start() {
  if (is_running_) return;
  is_running_ = true;
  started();
}

void RolesNode::crash() {
  if (!is_running_) return;
  is_running_ = false;
  ++life_;
  waiting_.clear();
  stopped();
}

void RolesNode::crash_for_a_while() {
  crash();
  cluster_.kernel().after(cluster_.kernel().between(100, 20'000), [this] { start(); });
}

void RolesNode::restart() {
  crash();
  cluster_.kernel().after(cluster_.kernel().between(1, 20), [this] { start(); });
}

void RolesNode::risk_a_crash(std::uint64_t within) {
  if (!cluster_.setup().faults.crash || cluster_.is_healed() || !cluster_.kernel().happens(60)) return;
  after(cluster_.kernel().between(1, within), [this] { crash_for_a_while(); });
}

std::size_t RolesNode::survivors_of(std::size_t waiting) {
  return cluster_.setup().faults.torn ? cluster_.kernel().rng().below(waiting + 1) : 0;
}

void RolesNode::after(std::uint64_t milliseconds, std::function<void()> what) {
  cluster_.kernel().after(milliseconds, [this, life = life_, what = std::move(what)] {
    if (life == life_) what();
  });
}

void RolesNode::every(std::uint64_t milliseconds, const std::function<void()>& what) {
  after(cluster_.kernel().between(milliseconds / 2, milliseconds + milliseconds / 2), [this, milliseconds, what] {
    what();
    every(milliseconds, what);
  });
}

void RolesNode::exchange(std::size_t to, Serve serve, Then then, std::uint64_t patience) {
  const std::uint64_t number = ++last_;
  waiting_.emplace(number, std::move(then));
  after(patience, [this, number] { hear(number, nullptr); });
  cluster_.send(number_, to, [this, to, number, life = life_, serve = std::move(serve)] {
    serve([this, to, number, life](roles::RecordResponse response) {
      const auto shared = std::make_shared<const roles::RecordResponse>(std::move(response));
      cluster_.send(to, number_, [this, number, life, shared] {
        if (life == life_) hear(number, shared.get());
      });
    });
  });
}

void RolesNode::ask(std::size_t hospital, const Identity& caller, roles::RecordRequest request, Then then) {
  const auto shared = std::make_shared<const roles::RecordRequest>(std::move(request));
  exchange(
      hospital, [this, hospital, caller, shared](const Respond& respond) { cluster_.serve(hospital, caller, *shared, respond); },
      std::move(then));
}

void RolesNode::consult(std::function<void()> serve, std::function<void(bool)> then) {
  exchange(
      cluster_.ledger_node(),
      [serve = std::move(serve)](const Respond& respond) {
        serve();
        respond(roles::Done{});
      },
      [then = std::move(then)](const roles::RecordResponse* response) { then(response != nullptr); });
}

void RolesNode::say(const CustodyTerms& terms, Then then) {
  const Serve serve = [this, terms](const Respond& respond) {
    cluster_.ledger().submit(CustodyTransaction{terms, {}}, [respond](const Checked<sup::Committed>& reply) {
      respond(reply ? roles::RecordResponse(*reply) : Refusal::of(reply.error()));
    });
  };
  exchange(cluster_.ledger_node(), serve, std::move(then));
}

void RolesNode::hear(std::uint64_t number, const roles::RecordResponse* response) {
  const auto found = waiting_.find(number);
  if (found == waiting_.end()) return;
  const Then then = std::move(found->second);
  waiting_.erase(found);
  then(response);
}

std::optional<SecretBytes> RolesDisk::SimTables::get(roles::TableId table, ByteView key) const {
  const auto found = entries_.find({table, bytes_of(key)});
  if (found == entries_.end()) return std::nullopt;
  return SecretBytes(found->second);
}

void RolesDisk::SimTables::for_each_from(roles::TableId table, ByteView first, const Visit& visit) const {
  for (auto at = entries_.lower_bound({table, bytes_of(first)}); at != entries_.end() && at->first.first == table; ++at) {
    if (!visit(at->first.second, at->second)) return;
  }
}

void RolesDisk::SimTables::apply(const std::map<std::pair<roles::TableId, Bytes>, std::optional<Bytes>>& writes) {
  for (const auto& [key, value] : writes) {
    if (value) {
      entries_.insert_or_assign(key, *value);
    } else {
      entries_.erase(key);
    }
  }
}

void RolesDisk::write(const roles::WriteSet& step, std::function<void()> then) {
  Waiting one{{}, std::move(then)};
  for (const auto& [key, value] : step.writes()) {
    one.writes.emplace(key, value ? std::optional(bytes_of(value->expose())) : std::nullopt);
  }
  seen_.apply(one.writes);
  waiting_.push_back(std::move(one));
}

void RolesDisk::sync() {
  std::deque<Waiting> synced;
  std::swap(synced, waiting_);
  for (const Waiting& one : synced) durable_.apply(one.writes);
  for (const Waiting& one : synced) one.then();
}

void RolesDisk::crash(std::size_t survivors) {
  for (std::size_t i = 0; i < survivors && i < waiting_.size(); ++i) durable_.apply(waiting_[i].writes);
  waiting_.clear();
  seen_.copy(durable_);
}

using namespace roles;

void PersonNode::act() {
  if (begin()) wish();
}

void PersonNode::tend() {
  if (begin()) sync();
}

void PersonNode::started() {
  every(15'000, [this] { tend(); });
}

void PersonNode::stopped() {
  disk_.crash(survivors_of(disk_.waiting()));
  will_sync_ = is_busy_ = false;
}

void PersonNode::write(const WriteSet& step, std::function<void()> then) {
  disk_.write(step, std::move(then));
  if (std::exchange(will_sync_, true)) return;
  after(cluster_.kernel().between(2, 10), [this] {
    will_sync_ = false;
    disk_.sync();
  });
  risk_a_crash(1);  // before the write is on disk
}

void PersonNode::ask(const Identity& hospital, RecordRequest request, Then then) {
  RolesNode::ask(cluster_.number_of(hospital), identity(), std::move(request), std::move(then));
}

void PersonNode::back(const DoctorSelf& self, const EmergencyTerms& terms, Backed backed) {
  const auto draft = std::make_shared<BackingDraft>(self, terms, cluster_.kernel().rng());
  ask(self.hospital(), draft->request(), [this, &self, draft, backed = std::move(backed)](const RecordResponse* response) {
    const auto* const backing = response == nullptr ? nullptr : std::get_if<Backing>(response);
    if (backing == nullptr) return backed(false);
    const auto completed = std::move(*draft).complete(self, *backing, cluster_.kernel().rng());
    CHECK(completed.has_value());
    ask(self.hospital(), *completed,
        [backed](const RecordResponse* committed) { backed(committed != nullptr && std::holds_alternative<sup::Committed>(*committed)); });
  });
}

void PersonNode::collect(const Identity& relay, Next next) {
  ask(relay, Collect{0}, [this, relay, next = std::move(next)](const RecordResponse* response) {
    const auto* const mail = response == nullptr ? nullptr : std::get_if<MailList>(response);
    if (mail == nullptr || mail->envelopes.items.empty()) return next();
    for (const NumberedEnvelope& one : mail->envelopes.items) read(one.envelope);
    const std::uint64_t last = mail->envelopes.items.back().number;
    write(step(), [this, relay, last, next] {  // behind all of these letters
      ask(relay, Discard{last}, [next](const RecordResponse* /*done*/) { next(); });
    });
  });
}

void PersonNode::post(std::vector<Outgoing> letters, std::function<void(std::uint64_t)> sent, Next next) {
  if (letters.empty()) return next();
  const Outgoing first = std::move(letters.front());
  letters.erase(letters.begin());
  if (has(RolesPlant::drop_letter_on_crash)) sent(first.number);
  ask(first.relay, Deposit{first.envelope}, [this, number = first.number, letters, sent, next](const RecordResponse* response) {
    if (response != nullptr && std::holds_alternative<Done>(*response)) sent(number);
    post(letters, sent, next);
  });
}

}  // namespace caduceus::sim
