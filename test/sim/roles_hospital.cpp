#include "test/sim/roles_hospital.h"

#include <algorithm>

#include "core/roles/hospital/emergency/hospital_backing.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/emergency_rows.h"
#include "test/sim/roles_cluster.h"
#include "test/sim/roles_custody.h"

namespace caduceus::sim {

using namespace roles;

namespace {

constexpr std::chrono::milliseconds publish_every{5'000};
constexpr std::uint64_t first_stranger = 1'000'000;  // of the numbers of their connections
constexpr std::uint64_t killed_after_answer_one_in = 8;

template <class T>
T copy(const T& secrets) {
  return *decode<T>(encode_secret(secrets).expose());
}

HospitalKeys keys_of(const SupWorld::Member& member) {
  return {copy(member.keys), copy(member.sealing), SecretKey(Bytes32{1}), SecretKey(Bytes32{2})};
}

}  // namespace

HospitalNode::HospitalNode(RolesCluster& cluster, std::size_t number, const SupWorld::Member& self, bool lies)
    : RolesNode(cluster, number),
      self_(self),
      lies_(lies),
      drops_(lies && cluster.kernel().happens(2)),
      store_(cluster.kernel(), power_),
      blobs_(power_),
      tables_(store_, RecordContext::tables_column, keys_of(self).tables.copy(), cluster.kernel().rng()),
      chains_(*this),
      shares_(*this, keys_of(self).tables) {
  for (std::size_t i = 0; i < cluster.setup().hospitals; ++i) {
    if (i != number) others_.push_back(cluster.world().hospital(i).identity());
  }
  if (has(RolesPlant::check_out_of_turn)) store_.read_late(grant_memories.id);
  if (cluster.setup().faults.disks) backup_ = std::make_unique<HospitalBackup>(*this, keys_of(self).tables);
}

void HospitalNode::started() {
  runtime_ = std::make_unique<HospitalRuntime>(*this);
  RecordServer::Options options{.publish_every = publish_every, .checkpoint = {}, .shares = cluster_.setup().custody ? &shares_ : nullptr};
  if (backup_) backup_->start(options);
  auto server = RecordServer::open(*runtime_, cluster_.world().genesis(), keys_of(self_), others_, records(), blobs_, chains_, options);
  if (!server) return cluster_.checker().fail("a hospital does not start: " + server.error().message);
  server_ = *std::move(server);
  server_->start(*this);
  for (std::size_t i = 0; i < others_.size(); ++i) connect(PeerId(i + 1), others_[i]);
  if (cluster_.setup().patients > 0) every(10'000, [this] { operate(); });
}

void HospitalNode::stopped() {
  server_.reset();
  power_.come_back();
  if (backup_) backup_->stop();
  runtime_->crash();
  runtime_.reset();
  chains_.crash();
  clients_.clear();
  open_.clear();
  strangers_.clear();
  cluster_.checker().audit(*this, tables());
}

bool HospitalNode::keeps(const Bytes32& body) const {
  const auto key = store_.get(RecordStore::Columns::records, body);
  return key && *key && (blobs_.contains(body) || (backup_ && backup_->is_damaged(body)));
}

void HospitalNode::lose_shares() {
  crash_for_a_while();
  shares_.lose(cluster_.kernel().happens(2));
}

void HospitalNode::serve_stranger(const Bytes& frame, const Respond& respond) {
  if (!is_running()) return;
  const PeerId peer(first_stranger + ++last_request_);
  strangers_.emplace(peer, respond);
  server_->on_up(peer, std::nullopt);
  server_->on_frame(peer, frame);
}

// A liar doubles letters, holds them back until others have overtaken them, or drops them and says that it did not.
void HospitalNode::serve(const Identity& caller, const RecordRequest& request, const Respond& respond) {
  const Asked asked{caller, std::make_shared<const RecordRequest>(request), respond};
  const bool is_letter = request.is<Deposit>();
  if (!is_letter || !lies_ || cluster_.is_healed() || cluster_.kernel().happens(2)) return take(asked);
  if (drops_ && cluster_.kernel().happens(3)) return respond(Done{});
  if (cluster_.kernel().happens(2)) {
    take(asked);
    return take(asked);
  }
  after(cluster_.kernel().between(100, 20'000), [this, asked] { take(asked); });
}

PeerId HospitalNode::peer_of(const Identity& caller) {
  const auto hospital = std::ranges::find(others_, caller);
  if (hospital != others_.end()) return PeerId(static_cast<std::uint64_t>(hospital - others_.begin()) + 1);
  const auto [client, is_new] = clients_.try_emplace(caller, PeerId(others_.size() + clients_.size() + 1));
  if (is_new) connect(client->second, caller);
  return client->second;
}

std::optional<AccessRequest> HospitalNode::opened(const RecordRequest& request) const {
  const auto ask = request.as<AskRecords>();
  if (!ask) return std::nullopt;
  const auto bytes = open_sealed(self_.sealing, request_use, ask->request);
  auto access = bytes ? decode<AccessRequest>(bytes->expose()) : reject(bytes.error());
  return access ? std::optional(*std::move(access)) : std::nullopt;
}

void HospitalNode::take(const Asked& asked) {
  Identity caller = asked.caller;
  if (has(RolesPlant::accept_other_doctor) || has(RolesPlant::skip_sup)) {
    const auto access = opened(*asked.request);
    if (access && has(RolesPlant::accept_other_doctor)) caller = doctor_of(*access);
    const auto* const emergency = access ? std::get_if<EmergencyRequest>(&*access) : nullptr;
    if (emergency != nullptr && has(RolesPlant::skip_sup)) chains_.make_up(*emergency);
  }
  if (has(RolesPlant::skip_sup)) believe_opening(*asked.request);
  open_.emplace(++last_request_, asked);
  const PeerId peer = peer_of(caller);
  server_->on_frame(peer, *frame_of(Channel::request, NumberedRequest{last_request_, *asked.request}));
}

void HospitalNode::believe_opening(const RecordRequest& request) {
  if (const auto begin = request.as<BeginComparison>()) chains_.make_up(begin->request);
}

void HospitalNode::answer(const Asked& asked, RecordResponse response) {
  if (has(RolesPlant::hide_access) && std::holds_alternative<Accesses>(response)) response = Accesses{{}, true};
  cluster_.checker().acknowledged(*this, asked.caller, *asked.request, response);
  rehearse_restore(*asked.request, response);
  if (std::holds_alternative<Answer>(response)) {
    const auto access = opened(*asked.request);
    CHECK(access.has_value());
    cluster_.checker().answered(*this, asked.caller, *access, now());
  }
  if (cluster_.setup().custody && !cluster_.custody().lets_out(*this, asked.caller, *asked.request, response)) return;
  // Two rounds follow each other too quickly for a crash at random to come between them.
  if (std::holds_alternative<HolderAnswer>(response) && cluster_.setup().faults.crash && !cluster_.is_healed() &&
      cluster_.kernel().happens(killed_after_answer_one_in)) {
    cluster_.custody().count("killed_after_answer");
    after(0, [this] { restart(); });
  }
  if (backup_) backup_->risk_loss();
  asked.respond(std::move(response));
}

void HospitalNode::send(PeerId peer, Frame frame) {
  if (const auto stranger = strangers_.extract(peer)) {
    stranger.mapped()(HolderAnswer{{*frame}});
    return after(0, [this, peer] { server_->on_down(peer); });
  }
  const ByteView content = ByteView(*frame).subspan(1);
  if (static_cast<Channel>(frame->front()) == Channel::request) {
    auto letter = decode<NumberedRequest>(content);
    CHECK(letter.has_value());
    return send_letter(peer, *std::move(letter));
  }
  auto response = decode<NumberedResponse>(content);
  CHECK(response.has_value());
  const auto asked = open_.extract(response->number);
  if (asked.empty()) return cluster_.checker().fail("a request is answered twice");
  answer(asked.mapped(), std::move(response->response));
}

// A letter without an answer is lost with its connection, and another connection is made.
void HospitalNode::send_letter(PeerId relay, NumberedRequest letter) {
  const auto hear = [this, relay, number = letter.number](const RecordResponse& response) {
    server_->on_frame(relay, *frame_of(Channel::answer, NumberedResponse{number, response}));
  };
  const bool is_forgotten = has(RolesPlant::drop_letter_on_crash) && letter.request.is<Deposit>();
  if (is_forgotten) after(0, [hear] { hear(Done{}); });
  const Identity& to = others_.at(relay.value() - 1);
  ask(cluster_.number_of(to), identity(), std::move(letter.request),
      [this, relay, &to, hear, is_forgotten](const RecordResponse* response) {
        if (is_forgotten) return;
        if (response != nullptr) return hear(*response);
        server_->on_down(relay);
        connect(relay, to);
      });
}

void HospitalNode::ban(PeerId /*peer*/, std::chrono::milliseconds /*duration*/) {
  cluster_.checker().fail("a hospital bans somebody who speaks as he should");
}

void HospitalNode::order(const RecordRequest& request, Respond respond) {
  take({identity(), std::make_shared<const RecordRequest>(request), std::move(respond)});
}

void HospitalNode::order_erasure() {
  std::vector<TransactionHash> all;
  tables().for_each_under(held_records, {}, [&](const TransactionHash& htxm, const HeldRecord& record) {
    if (!record.is_erased) all.push_back(htxm);
    return true;
  });
  if (all.empty()) return;
  const TransactionHash htxm = all[cluster_.kernel().rng().below(all.size())];
  cluster_.checker().erasing(htxm);
  orders_.insert(htxm);
  erase(htxm);
}

void HospitalNode::erase(const TransactionHash& htxm) {
  order(EraseRecord{htxm, {"on order"}}, [this, htxm](const RecordResponse& response) {
    if (!std::holds_alternative<ErasureReceipt>(response)) return;
    cluster_.checker().erased(*this, htxm);
    orders_.erase(htxm);
  });
}

// Answers each dispute in words of its own, and says as whom the desk knows one patient after the other.
void HospitalNode::operate() {
  if (rounds_ % 4 == 0) back_up();
  const Identity patient = cluster_.world().card(rounds_++ % cluster_.setup().patients).patient.identity;
  order(NamePatient{patient, RolesChecker::name_of(patient)}, [](const RecordResponse& /*response*/) {});
  for (const TransactionHash& htxm : std::set(orders_)) erase(htxm);
  for (const OpenDispute& open : disputes_of(tables())) {
    if (open.is_answered) continue;
    order(AnswerDispute{open.dispute, {"we are sorry: " + to_hex(open.dispute)}}, [](const RecordResponse& /*response*/) {});
  }
}

void HospitalNode::back_up() {
  endings_backup_ = std::make_unique<MemoryTables>();
  WriteSet copy(*endings_backup_);
  const auto add = [&](const auto& table) {
    tables().for_each_under(table, {}, [&](const auto& key, const auto& value) {
      copy.put(table, key, value);
      return true;
    });
  };
  add(held_records);
  add(grant_memories);
  add(journal_position);
  add(queued_endings);
  endings_backup_->apply(copy);
}

void HospitalNode::rehearse_restore(const RecordRequest& request, const RecordResponse& response) {
  const auto revocation = std::holds_alternative<Done>(response) ? request.as<RevokeGrant>() : reject(Reject::reply_kind);
  const auto* const receipt = std::get_if<ErasureReceipt>(&response);
  if (!revocation && receipt == nullptr) return;
  const TrieDraft seen(chains_.sup().state());
  const bool has_seat = cluster_.ledger().seated(chains_.heights().sup).seat_of(identity()) != nullptr;
  if (!has_seat || sup::network_level(seen) < sup::endings_level) return;
  WriteSet restored(*endings_backup_);
  SeededRng rng(0);
  const EndingsJournal journal(cluster_.world().ppub(), self_.keys.signing, keys_of(self_).tables);
  CHECK(journal.replay(restored, seen, SIZE_MAX, now(), rng).is_all);
  const bool has_ended = revocation ? is_revoked(restored, {revocation->patient, revocation->policy})
                                    : !body_to_erase(restored, receipt->htxm).value_or(std::nullopt);
  if (!has_ended) cluster_.checker().fail("a restore would bring back what was acknowledged as ended");
}

store::Batch HospitalNode::given_to_disk(const store::Batch& step) {
  std::set<TableId> written;
  step.for_each([&](const store::Batch::Entry& entry) { written.insert(entry.key.front()); });
  const bool is_access = written.contains(log_entries.id);
  std::set<TableId> lost;
  if (is_access && (has(RolesPlant::skip_log) || (lies_ && !cluster_.kernel().happens(2)))) {
    lost = {log_entries.id, log_of_patients.id, log_head.id, log_heads_of_patients.id, notices.id};
  }
  if (is_access && has(RolesPlant::hide_access)) lost.insert(notices.id);
  if (is_access ? has(RolesPlant::forget_use) : has(RolesPlant::forget_revocation)) lost.insert(grant_memories.id);
  if (has(RolesPlant::skip_journal)) lost.insert(queued_endings.id);
  if (has(RolesPlant::forget_reading)) lost.insert(emergency_memories.id);

  store::Batch given;
  step.for_each([&](const store::Batch::Entry& entry) {
    if (lost.contains(entry.key.front())) return;
    if (entry.change == store::Batch::Change::erase) return given.erase(entry.column, entry.key);
    if (entry.key.front() == keyslots.id) {
      const auto keyslot = open(keys_of(self_).tables, entry.key, entry.value);
      CHECK(keyslot.has_value());
      const Identity patient = *decode<Identity>(entry.key.subspan(1));
      cluster_.checker().stores(*this, patient, keyslot_hash(*decode<Keyslot>(keyslot->expose())));
      if (has(RolesPlant::keep_first_keyslot) && tables().get(keyslots, patient)) return;
    }
    given.put(entry.column, entry.key, entry.value);
  });
  return given;
}

bool HospitalNode::goes_on_before_sync(const store::Batch& step) const {
  const bool is_access = has(RolesPlant::answer_before_sync) || has(RolesPlant::blind_before_sync);
  const bool is_delivery = has(RolesPlant::take_before_sync);
  bool goes_on = false;
  step.for_each([&](const store::Batch::Entry& entry) {
    goes_on = goes_on || (is_access && entry.key.front() == log_entries.id) || (is_delivery && entry.key.front() == taken_deliveries.id);
  });
  return goes_on;
}

std::string HospitalNode::unfinished() const {
  if (!is_running()) return "down";
  if (backup_ && backup_->has_damage()) return "a damaged blob";
  if (!orders_.empty()) return "orders to erase";
  const WriteSet read = tables();
  bool is_told = true;
  read.for_each_under(notices, {}, [&](std::uint64_t /*number*/, const Notice& /*notice*/) { return is_told = false; });
  if (!is_told) return "notices";
  bool is_collected = true;
  read.for_each_under(mail_accounts, {}, [&](const Identity& owner, const MailAccount& account) {
    return is_collected = account.count == 0 || cluster_.is_dismissed(owner);
  });
  if (!is_collected) return "mail";
  if (counts_of(read).unpublished != 0) return "records that are not final";
  return std::ranges::all_of(disputes_of(read), &OpenDispute::is_answered) ? "" : "disputes";
}

}  // namespace caduceus::sim
