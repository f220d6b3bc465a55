#include "bench/share/devnet.h"

#include <thread>

#include "bench/processes.h"
#include "client/network/node_peers.h"
#include "core/med/query.h"
#include "host/med/med_service.h"
#include "host/store/public_file.h"

namespace caduceus::bench {
namespace {

namespace pat = roles::patient;

NodeClient med_of(const Folders& folders, const Consortium& consortium, const Identity& who) {
  auto addresses = med_addresses(consortium.genesis, folders.network().med_nodes());
  CHECK(addresses.has_value());
  return {consortium.credentials(who), *std::move(addresses), most_med_frame};
}

constexpr std::size_t hospital_count = 4, doctors_each = 2;
constexpr std::size_t slot_holder = 2;  // a hospital that holds keyslots, beside the keeper of the records

std::unique_ptr<Consortium> found_consortium() {
  auto made = std::make_unique<Consortium>(2026, hospital_count, doctors_each);
  // A block takes half a second, by 2^17 hashes. Blocks are mined only while all is made ready.
  made->genesis.med.interval = 500;
  made->genesis.med.easiest_target = {0, 0, 0x80};
  made->world.move_to(made->genesis.network());
  return made;
}

Network addresses_of(const Consortium& consortium) {
  const std::vector<std::string> free = free_addresses(3 * hospital_count);
  Network network;
  for (std::size_t i = 0; i < hospital_count; ++i) {
    network.hospitals[consortium.world.hospital(i).identity().name.value] = {free[3 * i], free[3 * i + 1], free[3 * i + 2]};
  }
  network.pkg = "127.0.0.1:1";  // nobody is enrolled here
  return network;
}

template <class Done>
Result<void> wait_until(const std::string& what, std::chrono::minutes patience, Done done) {
  const auto end = std::chrono::steady_clock::now() + patience;
  while (true) {
    TRY(const bool is_done, done());
    if (is_done) return {};
    if (std::chrono::steady_clock::now() > end) return failure(what + " takes too long");
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
}

}  // namespace

Patient::Patient(const Folders& folders, const Consortium& consortium, SupWorld::Person person, const Identity& relay)
    : consortium_(consortium),
      person_(std::move(person)),
      hospitals_(folders.client_of(person_.identity())),
      med_(med_of(folders, consortium, person_.identity())),
      self_{consortium.genesis.authority.parameters.signing, person_.member.keys, person_.member.sealing},
      card_(roles::make_card(self_.ppub, self_.keys.signing, self_.sealing, relay, random_)) {
  random_.fill(scan_.value.expose());
  scan_.usable.fill(0xff);
}

Result<void> Patient::visit(const SupWorld::Member& hospital) {
  const Identity& who = hospital.identity();
  roles::WriteSet begun = step();
  const auto meet = pat::begin_visit(begun, self_, hospital.keys.signing.verification_key(), card_, random_);
  CHECK(meet.has_value());
  tables_.apply(begun);
  TRY(const Reply reply, hospitals_.ask(who, *meet));
  roles::WriteSet pending = step();
  const auto confirm = pat::visit_replied(pending, self_, who, reply, random_);
  if (!confirm) return failure("a visit", confirm.error());
  tables_.apply(pending);
  TRY(const Ack ack, hospitals_.ask(who, *confirm));
  roles::WriteSet active = step();
  if (const auto done = pat::visit_acknowledged(active, who, ack); !done) return failure("a visit", done.error());
  tables_.apply(active);
  return {};
}

Result<bool> Patient::read_mail(const SupWorld::Member& hospital, std::uint64_t& after) {
  const roles::Party from{hospital.keys.signing.verification_key(), hospital.sealing.public_key, hospital.identity()};
  TRY(const roles::MailList mail, hospitals_.ask(card_.relay, roles::Collect{after}));
  for (const roles::NumberedEnvelope& one : mail.envelopes.items) {
    const auto letter = open_letter(self_.sealing, one.envelope);
    if (!letter) return failure("a letter", letter.error());
    roles::WriteSet change = step();
    const auto read = pat::receive(change, self_, from, *letter, wall_clock(), random_);
    if (!read) return failure("a letter", read.error());
    tables_.apply(change);
    after = one.number;
  }
  return !mail.envelopes.items.empty();
}

Result<void> Patient::receive_records(const SupWorld::Member& hospital, std::size_t count) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  for (std::uint64_t after = 0; pat::records_of(step()).size() < count;) {
    if (std::chrono::steady_clock::now() > end) return failure("a hospital's letters do not reach its patient");
    TRY(const bool any, read_mail(hospital, after));
    if (!any) std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  records_ = pat::records_of(step());
  std::vector<RecordPlace> places;
  places.reserve(records());
  for (std::size_t i = 0; i < records(); ++i) places.push_back(place(i));
  auto visit = pat::visit_at(step(), hospital.identity());
  auto factors = pat::factors_of(step(), hospital.identity(), places);
  CHECK(visit && factors);
  visit_ = *std::move(visit);
  factors_ = *std::move(factors);
  return {};
}

Result<void> Patient::publish(std::vector<Identity> holders) {
  std::ranges::sort(holders);
  roles::WriteSet made = step();
  const auto slot = pat::enrol_biometrics(made, self_, {&scan_, 1}, holders, random_);
  CHECK(slot.has_value());
  tables_.apply(made);
  for (const Identity& holder : holders) {
    TRY(const roles::Done done, hospitals_.ask(holder, *slot));
    static_cast<void>(done);
  }
  roles::WriteSet calls = step();
  pat::slot_is_held(calls);
  for (const pat::HeldRecord& record : records_) {
    TRY(const auto answer, med_.ask<med::ClientResponse>(med::ClientRequest{0, med::AskPlace{record.htxm()}}, std::chrono::seconds(30)));
    const auto* const place = std::get_if<med::Place>(&answer.response);
    if (place == nullptr || !place->is_final) return failure("a record is not anchored on MED");
    pat::seen_on_med(calls, record.name(), pat::OnMed{mblock_hash(place->header), place->header.height, true});
  }
  std::vector<pat::RecordToIndex> entries;
  for (pat::HeldRecord& record : pat::records_to_index(calls))
    entries.push_back({std::move(record), clinical::bit_of(clinical::Topic::problems)});
  const NetworkId net = consortium_.genesis.network();
  const auto added = pat::add_calls(calls, {net, known().account}, 0, entries, med::PoolLimits{}.account_calls, random_);
  CHECK(added.has_value());
  tables_.apply(calls);
  for (const med::SignedCall& call : pat::calls_to_submit(step())) {
    TRY(const auto answer, med_.ask<med::ClientResponse>(med::ClientRequest{0, med::Submit{call}}, std::chrono::seconds(30)));
    if (const auto* const refusal = std::get_if<Refusal>(&answer.response)) return failure("MED refused a call: " + refusal->reason.value);
  }
  return {};
}

Grant Patient::grant(const Identity& doctor, std::size_t i, Rng& rng) const {
  constexpr std::uint64_t hour = 3'600'000;
  const Time now = wall_clock();
  const RecordTerms& terms = record(i);
  const Policy policy{rng.bytes<16>(), identity(),    doctor, terms.hospital, {{place(i)}}, Time(now.value() - hour),
                      now + hour,      {"treatment"}, 1};
  const Secret<Scalar>* const factor = &factors_.at(i);
  auto made = make_grant(policy, *visit_, {&factor, 1});
  CHECK(made.has_value());
  return *std::move(made);
}

Template Patient::scan(Rng& rng) const {
  constexpr std::size_t wrong = Template::bits * 15 / 100;
  Template again{scan_.value.copy(), scan_.usable};
  for (std::size_t i = 0; i < wrong; ++i) {
    const auto drawn = rng.bytes<2>();
    again.value.expose()[drawn[0]] ^= static_cast<Byte>(1U << (drawn[1] % 8U));
  }
  return again;
}

Devnet::Devnet(std::unique_ptr<TemporaryFolder> folder, std::unique_ptr<Consortium> consortium, Folders folders)
    : folder_(std::move(folder)), owned_(std::move(consortium)), folders_(std::move(folders)), hospitals_(consortium_, folders_) {}

Result<std::unique_ptr<Devnet>> Devnet::make(std::size_t patients, const std::function<void(const std::string&)>& say) {
  auto folder = std::make_unique<TemporaryFolder>();
  auto consortium = found_consortium();
  TRY(Folders folders, Folders::make(folder->path(), *consortium, addresses_of(*consortium)));
  std::unique_ptr<Devnet> net(new Devnet(std::move(folder), std::move(consortium), std::move(folders)));
  say("hospitals start");
  for (std::size_t i = 0; i < hospital_count; ++i) TRY_VOID(net->hospitals_.start(i, {i == 0, {}}));
  say("accounts are opened on SUP");
  TRY_VOID(net->open_accounts(patients));
  say("patients visit, and doctors write");
  for (const auto& patient : net->patients_) {
    for (const std::size_t i : {keeper, slot_holder}) TRY_VOID(patient->visit(net->consortium_.world.hospital(i)));
  }
  TRY_VOID(net->write_records(net->consortium_.world.doctor(keeper)));
  for (const auto& patient : net->patients_) TRY_VOID(patient->receive_records(net->hospital(), records_each));
  say("the records are mined and anchored, then the index");
  TRY_VOID(net->wait_for_anchor());
  for (const auto& patient : net->patients_) {
    TRY_VOID(patient->publish({net->hospital().identity(), net->consortium_.world.hospital(slot_holder).identity()}));
  }
  TRY_VOID(net->wait_for_anchor());
  TRY_VOID(net->hospitals_.start(0, {}));  // this hospital mines no more
  const SupWorld::Member& doctor = net->consortium_.world.doctor(0);
  TRY(net->doctor_, net->folders_.add_doctor(doctor, licence_of(net->consortium_, doctor)));
  return net;
}

std::pair<SupWorld::Person, SupTransaction> Devnet::draw_patient() {
  const std::lock_guard lock(drawing_);
  SupWorld::Person person = consortium_.world.enrol_patient();
  SupTransaction registration(consortium_.world.registration(person.known));
  return {std::move(person), std::move(registration)};
}

Result<void> Devnet::open_accounts(std::size_t patients) {
  SupWorld& world = consortium_.world;
  std::vector<SupTransaction> all = world.registrations();
  for (std::size_t i = 0; i < patients; ++i) {
    auto [person, registration] = draw_patient();
    all.push_back(std::move(registration));
    patients_.push_back(std::make_unique<Patient>(folders_, consortium_, std::move(person), world.hospital(i % hospital_count).identity()));
  }
  TRY(SupClient sup, SupClient::make(consortium_.genesis, consortium_.credentials(hospital().identity()), folders_.network().sup_nodes()));
  for (const SupTransaction& one : all) {
    TRY(const auto outcome, sup.submit(one));
    if (const auto* const refusal = std::get_if<Refusal>(&outcome)) return failure("SUP refused an account: " + refusal->reason.value);
  }
  return {};
}

// Writes each patient's records as one batch, under a slot of its own.
Result<void> Devnet::write_records(const SupWorld::Member& doctor) {
  SystemRandom random;
  RecordsClient client = folders_.client_of(doctor.identity());
  const SignedLicence licence = licence_of(consortium_, doctor);
  for (std::size_t i = 0; i < patients_.size(); ++i) {
    roles::Deliver delivery;
    delivery.patient = patients_[i]->identity();
    delivery.licence = licence;
    std::vector<RecordLine> lines;
    const Time now = wall_clock();
    for (std::size_t n = 0; n < records_each; ++n) {
      roles::Upload upload{random.bytes<16>(), random.bytes<32>(), record_bytes, 0, {Bytes(record_bytes)}};
      random.fill(upload.bytes.value);
      delivery.records.items.push_back({upload.id, {"record " + std::to_string(n)}, {"application/octet-stream"}});
      lines.push_back({record_hash(upload.salt, upload.bytes.value), now});
      TRY(const roles::Uploaded uploaded, client.ask(doctor.hospital, upload));
      static_cast<void>(uploaded);
    }
    const Slot slot{Epoch(now.value() / consortium_.genesis.med.epoch_length), static_cast<std::uint16_t>(devices_per_signer * i)};
    ReservedSlot reserved{slot, UnusedString::assume_unused(slot_string(consortium_.genesis.network(), slot))};
    delivery.group =
        med::sign_group(doctor.hospital, doctor.identity(), std::move(lines), std::move(reserved), doctor.keys.aggregate, random);
    TRY(const roles::Delivered delivered, client.ask(doctor.hospital, delivery));
    static_cast<void>(delivered);
  }
  return {};
}

Result<void> Devnet::wait_for_anchor(std::chrono::minutes patience) {
  RecordsClient records = folders_.client_of(hospital().identity());
  TRY_VOID(wait_until("publishing records on MED", patience, [&]() -> Result<bool> {
    TRY(const auto status, records.ask(hospital().identity(), roles::AskRecordStatus{}));
    return status.unpublished == 0;
  }));
  TRY(std::vector<PeerAddress> nodes, med_addresses(consortium_.genesis, folders_.network().med_nodes()));
  NodeClient med(consortium_.credentials(hospital().identity()), std::move(nodes), most_med_frame);
  std::optional<Height> last;  // nothing waits from this height on
  return wait_until("anchoring what is on MED", patience, [&]() -> Result<bool> {
    TRY(const auto answer, med.ask<med::ClientResponse>(med::ClientRequest{0, med::AskStatus{}}, std::chrono::seconds(30)));
    const auto* const status = std::get_if<med::Status>(&answer.response);
    if (status == nullptr) return failure("a node of MED does not say how it is");
    if (!last && status->pooled == 0) last = status->height;
    return last && status->anchor_height >= *last;
  });
}

}  // namespace caduceus::bench
