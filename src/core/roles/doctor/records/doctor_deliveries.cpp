#include "core/roles/doctor/records/doctor_deliveries.h"

#include <algorithm>
#include <array>

#include "core/crypto/primitives/hash.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus::roles {
namespace {

Bytes32 delivery_key(const DoctorSelf& self, const PendingDelivery& delivery) {
  return group_message(delivery.hospital(self), delivery.deliver.group.group);
}

Tail<Identity> outside_hospital_of(const DoctorSelf& self, const PendingDelivery& delivery) {
  return delivery.hospital(self) == self.hospital() ? Tail<Identity>{} : Tail<Identity>{delivery.hospital(self)};
}

void sign_and_keep(WriteSet& step, const DoctorSelf& self, PendingDelivery& delivery, std::vector<RecordLine> lines, ReservedSlot slot,
                   Rng& rng) {
  delivery.deliver.group =
      med::sign_group(delivery.hospital(self), self.identity(), std::move(lines), std::move(slot), self.keys.aggregate, rng);
  delivery.deliver.licence = self.licence;
  step.put(doctor_deliveries, delivery_key(self, delivery), delivery);
  if (delivery.route) step.put(emergency_routes, delivery_key(self, delivery), *delivery.route);
}

// As it is kept when it is signed; without a digest.
WrittenRecord record_of(const DoctorSelf& self, const PendingDelivery& delivery, std::size_t i) {
  WrittenRecord record;
  record.written = delivery.deliver.group.group.records.items[i].written;
  record.title = delivery.drafts.items[i].title;
  record.outside = outside_hospital_of(self, delivery);
  if (const auto& notes = delivery.deliver.notes.value) {
    record.replaces = notes->items[i].replaces;
    record.withdraws = notes->items[i].withdraws;
  }
  return record;
}

}  // namespace

std::vector<TransactionHash> PendingDelivery::hashes(const DoctorSelf& self) const {
  return record_hashes(hospital(self), deliver.group.group);
}

std::span<const RecordNote> PendingDelivery::notes() const {
  return deliver.notes.value ? std::span<const RecordNote>(deliver.notes.value->items) : std::span<const RecordNote>();
}

RecordDraft draft_record(const std::function<Bytes32(const Bytes32& salt)>& hash, Rng& rng) {
  RecordDraft draft;
  draft.upload = rng.bytes<16>();
  draft.salt = rng.bytes<32>();
  draft.record = hash(draft.salt);
  return draft;
}

Checked<std::optional<ReservedSlot>> reserve_slot(WriteSet& step, SlotLedger& ledger, Time now, Time newest_sblock) {
  auto slot = ledger.take(now, newest_sblock);
  if (const auto mark = ledger.to_persist()) step.put(doctor_slots, Byte{0}, *mark);
  return slot;
}

PendingDelivery sign_delivery(WriteSet& step, const DoctorSelf& self, const Identity& patient, std::vector<RecordDraft> drafts,
                              ReservedSlot slot, Time now, Rng& rng, std::vector<RecordNote> notes, std::optional<EmergencyRoute> route) {
  CHECK(!drafts.empty() && drafts.size() <= 4096 && (notes.empty() || notes.size() == drafts.size()));
  PendingDelivery pending;
  std::vector<RecordLine> lines;
  for (const RecordDraft& draft : drafts) {
    lines.push_back({draft.record, now});
    pending.deliver.records.items.push_back({draft.upload, draft.title, draft.media_type});
  }
  pending.deliver.patient = patient;
  if (std::ranges::any_of(notes, [](const RecordNote& note) { return note != RecordNote{}; })) {
    pending.deliver.notes.value.emplace().items = std::move(notes);
  }
  pending.drafts.items = std::move(drafts);
  pending.route = std::move(route);
  sign_and_keep(step, self, pending, std::move(lines), std::move(slot), rng);
  return pending;
}

PendingDelivery sign_again(WriteSet& step, const DoctorSelf& self, PendingDelivery before, ReservedSlot slot, Rng& rng) {
  forget_delivery(step, self, before);
  sign_and_keep(step, self, before, before.deliver.group.group.records.items, std::move(slot), rng);
  return before;
}

PendingDelivery reroute(WriteSet& step, const DoctorSelf& self, const PendingDelivery& before, std::optional<EmergencyRoute> route,
                        ReservedSlot slot, Rng& rng) {
  forget_delivery(step, self, before);
  PendingDelivery after = before;
  after.route = std::move(route);
  sign_and_keep(step, self, after, before.deliver.group.group.records.items, std::move(slot), rng);
  const Identity& patient = before.deliver.patient;
  const std::vector<TransactionHash> from = before.hashes(self), to = after.hashes(self);
  for (std::size_t i = 0; i < from.size(); ++i) {
    WrittenRecord record = step.get(written_records, {patient, from[i]}).value_or(record_of(self, before, i));
    const auto facts = step.get(written_facts, {patient, from[i]});
    step.erase(written_records, {patient, from[i]});
    step.erase(written_facts, {patient, from[i]});
    record.outside = outside_hospital_of(self, after);
    step.put(written_records, {patient, to[i]}, record);
    if (facts) step.put(written_facts, {patient, to[i]}, *facts);
    if (step.get(written_digests, record.digest) == from[i]) step.put(written_digests, record.digest, to[i]);
    index_written(step, patient, to[i]);
  }
  return after;
}

void note_unanswered(WriteSet& step, PendingDelivery& delivery, bool is_unanswered) {
  EmergencyRoute& route = delivery.route.value();
  route.is_unanswered = is_unanswered;
  step.put(emergency_routes, group_message(route.hospital, delivery.deliver.group.group), route);
}

std::vector<PendingDelivery> pending_deliveries(const WriteSet& step) {
  std::vector<PendingDelivery> all;
  step.for_each_under(doctor_deliveries, {}, [&](const Bytes32& key, PendingDelivery one) {
    one.route = step.get(emergency_routes, key);
    all.push_back(std::move(one));
  });
  return all;
}

void forget_delivery(WriteSet& step, const DoctorSelf& self, const PendingDelivery& delivery) {
  step.erase(doctor_deliveries, delivery_key(self, delivery));
  if (delivery.route) step.erase(emergency_routes, delivery_key(self, delivery));
}

RefusedDelivery meaning_of(const Refusal& refusal) {
  const auto is = [&](Reject reason) { return refusal.reason.value == name(reason); };
  if (is(Reject::upload_unknown)) return RefusedDelivery::wants_bytes;
  if (is(Reject::slot_epoch) || is(Reject::licence_expired)) return RefusedDelivery::wants_signature;
  // A doctor who is dismissed may be reinstated.
  return is_passing(refusal) || is(Reject::doctor_revoked) ? RefusedDelivery::waits : RefusedDelivery::is_over;
}

bool leaves_other_routes(const Refusal& refusal) {
  using enum Reject;
  return std::ranges::any_of(std::array{caller_other, right_unknown, emergency_expired, emergency_marks, emergency_barred, emergency_limit,
                                        patient_moved, patient_left, visit_unknown},
                             [&](Reject one) { return refusal.reason.value == name(one); });
}

Secret<Bytes32> digest_salt(const SecretKey& agent, const Identity& patient) {
  return derive_key(KeyHash::hsk, "written", {agent.expose(), encode(patient)});
}

void remember_signed(WriteSet& step, const DoctorSelf& self, const PendingDelivery& delivery, std::span<const Bytes32> digests) {
  const auto hashes = delivery.hashes(self);
  CHECK(digests.size() == hashes.size());
  for (std::size_t i = 0; i < hashes.size(); ++i) {
    WrittenRecord record = record_of(self, delivery, i);
    record.digest = digests[i];
    step.put(written_digests, record.digest, hashes[i]);
    step.put(written_records, {delivery.deliver.patient, hashes[i]}, record);
    index_written(step, delivery.deliver.patient, hashes[i]);
  }
}

void remember_delivered(WriteSet& step, const DoctorSelf& self, const PendingDelivery& delivery, const Delivered& delivered) {
  const auto hashes = delivery.hashes(self);
  for (std::size_t i = 0; i < hashes.size(); ++i) {
    const std::pair key{delivery.deliver.patient, hashes[i]};
    WrittenRecord record = step.get(written_records, key).value_or(record_of(self, delivery, i));
    record.place = RecordPlace{delivered.batch, static_cast<std::uint32_t>(i + 1)};
    step.put(written_records, key, record);
    index_written(step, key.first, key.second);
    agent::add_written(step, self.licence.licence, key.first, key.second, record, ItemState::current);
    if (const auto& outside = record.outside.value) step.put(unpublished_outside, {*outside, key.second}, record.written);
  }
  forget_delivery(step, self, delivery);
}

void forget_refused(WriteSet& step, const DoctorSelf& self, const PendingDelivery& delivery) {
  const Identity& patient = delivery.deliver.patient;
  for (const TransactionHash& htxm : delivery.hashes(self)) {
    const std::pair key{patient, htxm};
    const auto record = step.get(written_records, key);
    if (!record) continue;
    step.erase(written_records, key);
    if (step.get(written_digests, record->digest) == htxm) step.erase(written_digests, record->digest);
  }
  // The name came with records that are not in the chart: it may have been the wrong card.
  if (written_for(step, patient).empty()) step.erase(patient_names, patient);
  forget_delivery(step, self, delivery);
}

std::vector<Written> written_for(const WriteSet& step, const Identity& patient) {
  std::vector<Written> all;
  step.for_each_under(written_records, encode(patient), [&](const std::pair<Identity, TransactionHash>& key, WrittenRecord record) {
    all.push_back({key.second, std::move(record)});
  });
  std::ranges::stable_sort(all, {}, [](const Written& one) {
    const RecordPlace last{~std::uint32_t{0}, ~std::uint32_t{0}};
    return std::pair(one.record.place.value_or(last), one.record.written);
  });
  return all;
}

std::set<Identity> patients_written_for(const WriteSet& step) {
  std::set<Identity> all;
  step.for_each_under(written_records, {},
                      [&](const std::pair<Identity, TransactionHash>& key, const WrittenRecord& /*record*/) { all.insert(key.first); });
  return all;
}

WrittenIndex::WrittenIndex(std::span<const Written> all) {
  for (const Written& one : all) {
    records_.emplace(one.htxm, &one);
    if (one.record.replaces) successors_.emplace(*one.record.replaces, &one);
  }
  for (const Written& one : all) {
    const Written* const later = successor_of(one.htxm);
    if (later == nullptr || !later->record.withdraws) digests_.emplace(one.record.digest, &one);
  }
}

const Written* WrittenIndex::in(const Map& map, const Bytes32& key) {
  const auto found = map.find(key);
  return found == map.end() ? nullptr : found->second;
}

}  // namespace caduceus::roles
