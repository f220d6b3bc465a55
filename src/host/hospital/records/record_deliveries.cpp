#include "host/hospital/records/record_deliveries.h"

#include <set>

#include "core/roles/hospital/consent/authorship.h"
#include "core/roles/hospital/emergency/emergency_writes.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/members/professions.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/restore/handed_patients.h"
#include "core/roles/hospital/restore/progress.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/records/patient_document.h"
#include "core/sup/state/succession.h"
#include "host/formats/current_reading.h"
#include "host/hospital/state/reader_view.h"
#include "host/runtime/stored_value.h"

namespace caduceus {
namespace {

constexpr std::chrono::minutes sweep_every{5};
constexpr std::uint64_t copied_with_entry = 1U << 20U;  // bytes of a record, at most; other answers wait for that

// The store keeps bytes; what they are stands in the tables.
MediaType any_bytes() { return {{"application/octet-stream"}}; }

constexpr std::uint64_t most_labelled = 256U << 20U;  // bytes; no FHIR record is longer

// Says whether a record begins as JSON, XML or HL7 v2 does.
bool may_have_labels(ByteView start) {
  std::string_view text = as_text(start);
  text.remove_prefix(std::min(text.size(), text.find_first_not_of(" \t\r\n\v\xEF\xBB\xBF")));
  return text.starts_with('{') || text.starts_with('<') || text.starts_with("MSH") || text.starts_with("FHS") || text.starts_with("BHS");
}

Bytes about_upload(const Identity& doctor, const ByteArray<16>& id) { return encode(std::pair(std::pair(Byte{3}, doctor), id)); }

}  // namespace

RecordDeliveries::RecordDeliveries(RecordContext& context, RecordLetters& letters, std::uint64_t hold_days)
    : context_(context), letters_(letters), hold_days_(hold_days) {}

roles::AskedHold RecordDeliveries::hold_for(ByteView record) const {
  if (!may_have_labels(record)) return {};
  return roles::hold_for(formats::current_reading(std::string(as_text(record))), context_.now(), hold_days_);
}

Checked<roles::AskedHold> RecordDeliveries::read_hold(const Arriving& arriving, const Bytes32& id) const {
  if (arriving.hold) return *arriving.hold;
  TRY(const RecordBody body, context_.read_whole(id, {}, {}));
  return hold_for(body.emr.expose());
}

Checked<void> RecordDeliveries::check_uploader(const Identity& caller) const {
  if (caller.role == Role::patient) {
    if (context_.chains().sup().departure(context_.self())) return reject(Reject::hospital_gone);
    return context_.step().get(roles::replaced_patients, caller) ? reject(Reject::visit_unknown) : Checked<void>();
  }
  if (caller == context_.self() || caller.role != Role::hospital) return {};
  if (!context_.step().get(roles::taken_over, caller)) return reject(Reject::handover_unwanted);
  if (context_.chains().sup().state().get(sup::StateKey::succession(caller))) return reject(Reject::hospital_gone);
  const auto gone = context_.chains().sup().departure(caller);
  return !gone || gone->successor == context_.self() ? Checked<void>() : reject(Reject::hospital_gone);
}

void RecordDeliveries::on(RecordCall call, roles::Upload upload) {
  if (const auto own = check_uploader(call.caller); !own) return context_.refuse(call, own.error());
  if (upload.size > ~std::uint32_t{0}) return context_.refuse(call, Reject::too_long);
  const UploadId id{call.caller, upload.id};
  context_.run_exclusive(
      std::move(call), about_upload(id.first, id.second), [this, id, upload = std::move(upload)](RecordCall mine) mutable {
        const bool is_new = !arriving_.contains(id);
        if (is_new && upload.offset != 0) return context_.refuse(mine, Reject::upload_unknown);
        if (const auto begun = is_new ? begin(id, upload) : Checked<void>(); !begun) return context_.refuse(mine, begun.error());
        const auto& place = arriving_.at(id);
        Arriving& arriving = *place;
        arriving.touched = context_.now();
        const std::uint64_t end = upload.offset + upload.bytes.value.size();
        const bool is_same = arriving.salt == upload.salt && arriving.size == upload.size;
        const bool came_before = end <= arriving.bytes && (end > upload.offset || arriving.whole);
        if (!is_same || end < upload.offset || end > arriving.size || (!came_before && upload.offset != arriving.bytes)) {
          return context_.refuse(mine, Reject::upload_place);
        }
        if (came_before) return context_.answer(mine, roles::Uploaded{arriving.bytes});
        append(mine, place, std::move(upload));
      });
}

Checked<void> RecordDeliveries::begin(const UploadId& id, const roles::Upload& first) {
  TRY(const std::size_t most, uploads_allowed(id.first, first.size));
  Arriving arriving{first.salt, first.size, 0, {}, {}, context_.now(), false};
  if (id.first.role == Role::patient) {
    if (first.size > roles::largest_document) return reject(Reject::document_size);
    TRY(arriving.document_type, roles::document_type_of(first.bytes.value));
    // Uploads that broke off make room, unless a worker has them.
    for (auto one = arriving_.lower_bound({id.first, {}});
         !may_begin(id.first, most) && one != arriving_.end() && one->first.first == id.first;) {
      one = !one->second->whole && one->second.use_count() == 1 ? arriving_.erase(one) : std::next(one);
    }
  }
  if (!may_begin(id.first, most)) return reject(Reject::hospital_busy);
  // A patient's own document is never held, and a closed hospital hands its holds over.
  const bool is_written_here = id.first.role == Role::doctor || id.first == context_.self();
  if (!is_written_here || first.size > most_labelled || !may_have_labels(first.bytes.value)) arriving.hold.emplace();
  arriving_.emplace(id, std::make_shared<Arriving>(std::move(arriving)));
  return {};
}

Checked<std::size_t> RecordDeliveries::uploads_allowed(const Identity& caller, std::uint64_t size) const {
  if (caller.role != Role::doctor) return caller.role == Role::patient ? most_of_patient : most_uploads;
  TRY(const Identity employer, context_.employer_of(caller));
  if (employer == context_.self()) return most_uploads;
  // An upload brings no licence, and an emergency depends only on whose it is.
  const Licence parties{employer, caller, 0, {}, {}};
  if (!roles::has_emergency_in_force(context_.step(), reader_view(context_, parties))) return reject(Reject::caller_other);
  if (size > roles::largest_outside_record) return reject(Reject::too_long);
  return roles::most_outside_records;
}

bool RecordDeliveries::may_begin(const Identity& uploader, std::size_t most) const {
  std::size_t all = 0, open = 0;
  for (auto one = arriving_.lower_bound({uploader, {}}); one != arriving_.end() && one->first.first == uploader; ++one) {
    ++all;
    if (!one->second->whole) ++open;
  }
  return all < most && open < most_open;
}

void RecordDeliveries::append(const RecordCall& call, const std::shared_ptr<Arriving>& arriving, roles::Upload upload) {
  context_.work(
      [this, arriving, bytes = std::move(upload.bytes.value)](RecordContext::Worker& /*own*/) -> Checked<std::uint64_t> {
        if (!arriving->writer) {
          const auto size = static_cast<std::uint32_t>(arriving->size);
          TRY(auto writer, or_busy(context_.records().create(Secret<Bytes32>(arriving->salt), size, any_bytes())));
          arriving->writer.emplace(std::move(writer));
        }
        if (bytes.size() == arriving->size) arriving->digest = record_digest(bytes);
        if (bytes.size() == arriving->size && !arriving->hold) arriving->hold = hold_for(bytes);
        TRY_VOID(or_busy(arriving->writer->append(bytes)));
        return bytes.size();
      },
      [this, call, arriving](const Checked<std::uint64_t>& added) {
        if (!added) return give_up(call, arriving, added.error());
        arriving->bytes += *added;
        if (arriving->bytes == arriving->size) return finish(call, arriving);
        context_.answer(call, roles::Uploaded{arriving->bytes});
      });
}

void RecordDeliveries::finish(const RecordCall& call, const std::shared_ptr<Arriving>& arriving) {
  const roles::UploadedRecord whole{arriving->writer->id(), arriving->writer->hash(), arriving->size, arriving->digest};
  roles::WriteSet step = context_.step();
  roles::expect_bodies(step, {&whole, 1});
  const auto key = std::make_shared<store::Batch>();
  const auto keep = [this, call, arriving, whole, key](bool is_stored) {
    if (!is_stored) return give_up(call, arriving, context_.refusal_for_lack_of(Durability::journalled));
    context_.work(
        [this, key, arriving, whole](RecordContext::Worker& /*own*/) -> Checked<roles::AskedHold> {
          TRY_VOID(or_busy(context_.records().keep(*key)));
          return read_hold(*arriving, whole.body);
        },
        [this, call, arriving, whole](const Checked<roles::AskedHold>& kept) {
          if (!kept) return give_up(call, arriving, kept.error());
          arriving->writer.reset();
          arriving->whole.emplace(whole).asked = *kept;
          context_.answer(call, roles::Uploaded{arriving->bytes});
        });
  };
  context_.write(step, [this, arriving, whole, key, keep] {
    context_.work([arriving, key](RecordContext::Worker& /*own*/) { return or_busy(arriving->writer->commit_into(*key)).has_value(); },
                  [this, whole, keep](bool is_stored) {
                    is_stored&& whole.size > copied_with_entry ? context_.journal().copy_ahead(whole.body, keep) : keep(is_stored);
                  });
  });
}

// A body that may have been stored all the same stays in doubt, and goes when the records are opened again.
void RecordDeliveries::give_up(const RecordCall& call, const std::shared_ptr<Arriving>& arriving, Reject reason) {
  std::erase_if(arriving_, [&](const auto& one) { return one.second == arriving; });
  context_.refuse(call, reason);
}

Checked<std::vector<roles::UploadedRecord>> RecordDeliveries::uploads_of(const Identity& doctor, const roles::Deliver& delivery) const {
  std::vector<roles::UploadedRecord> uploads;
  std::set<ByteArray<16>> seen;
  for (const roles::DeliveredRecord& one : delivery.records.items) {
    const auto found = arriving_.find({doctor, one.upload});
    if (found == arriving_.end() || !found->second->whole || found->second->is_taken) return reject(Reject::upload_unknown);
    if (!seen.insert(one.upload).second) return reject(Reject::delivery_records);
    uploads.push_back(*found->second->whole);
  }
  return uploads;
}

void RecordDeliveries::on(const RecordCall& call, const roles::AskLinked& ask) {
  const bool is_linked = context_.visit_of(roles::file_name_of(context_.step(), ask.patient)).has_value();
  context_.answer(call, roles::response_with(is_linked));
}

Checked<void> RecordDeliveries::admit_author(roles::WriteSet& step, const Identity& author, const roles::Deliver& delivery) const {
  TRY(const Identity employer, context_.employer_of(author));
  if (employer == context_.self()) return {};
  if (!context_.is_sup_current()) return reject(Reject::sup_behind);
  const Licence parties{employer, author, 0, {}, {}};
  return roles::count_emergency_writes(step, delivery.patient, reader_view(context_, parties), delivery.records.items.size());
}

void RecordDeliveries::on(RecordCall call, roles::Deliver delivery) {
  // A record for an earlier name goes where that name's records went, unless it arrived before they did. An emergency ends with its name.
  if (context_.employer_of(call.caller) == context_.self() && !roles::delivered_before(context_.step(), delivery).value_or(std::nullopt))
    delivery.patient = roles::file_name_of(context_.step(), delivery.patient);
  const Identity patient = delivery.patient;
  context_.run_exclusive(std::move(call), about_patient(patient), [this, delivery = std::move(delivery)](RecordCall mine) mutable {
    const auto employer = context_.employer_of(mine.caller);
    if (!employer) return context_.refuse(mine, employer.error());
    if (delivery.group.group.doctor != mine.caller) return context_.refuse(mine, Reject::caller_other);
    const auto before = roles::delivered_before(context_.step(), delivery);
    if (!before) return context_.refuse(mine, before.error());
    if (*before) return context_.answer(mine, **before);
    roles::WriteSet trial = context_.step();  // take() counts the records.
    if (const auto admitted = admit_author(trial, mine.caller, delivery); !admitted) return context_.refuse(mine, admitted.error());
    auto uploads = uploads_of(mine.caller, delivery);
    if (!uploads) return context_.refuse(mine, uploads.error());
    check(mine, *employer, std::move(delivery), *std::move(uploads));
  });
}

void RecordDeliveries::check(const RecordCall& call, const Identity& employer, roles::Deliver delivery,
                             std::vector<roles::UploadedRecord> uploads) {
  const roles::DeliveryTerms terms{employer, context_.genesis().med.epoch_length};
  const Slot& slot = delivery.group.group.slot;
  auto checked = roles::check_delivery(terms, call.caller, delivery, uploads, context_.now());
  if (checked) checked = roles::check_new(context_.step(), context_.self(), delivery.group.group);
  if (checked) checked = roles::check_notes(context_.step(), delivery);
  if (checked && context_.chains().is_spent(call.caller, slot)) checked = reject(Reject::slot_used);
  if (checked && context_.step().get(roles::replaced_patients, delivery.patient)) checked = reject(Reject::patient_moved);
  if (!checked) return context_.refuse(call, checked.error());
  const auto visit = context_.visit_of(delivery.patient);
  if (!visit) return context_.refuse(call, visit.error());
  const bool is_own_doctor = employer == context_.self();
  const auto issuer = is_own_doctor ? Checked<VerificationKey>(context_.keys().keys.signing.verification_key()) : context_.key_of(employer);
  if (!issuer) return context_.refuse(call, issuer.error());
  for (const auto& one : delivery.records.items) arriving_.at({call.caller, one.upload})->is_taken = true;
  const std::uint32_t batch = roles::next_batch(context_.step(), delivery.patient);
  const bool is_limited = is_own_doctor ? !roles::may_prescribe(context_.step(), call.caller)
                                        : !roles::is_listed_as_prescriber(context_.step(), employer, call.caller);
  const auto body_of = [this, uploads](std::size_t i) -> Checked<RecordBody> {
    if (uploads[i].size > roles::largest_note) return reject(Reject::profession_limit);
    TRY(RecordBody body, context_.read_whole(uploads[i].body, {}, {}));
    // A chart also reads the documents that are wrapped in a note.
    body.emr = SecretBytes(as_bytes(formats::current_reading(std::string(as_text(body.emr.expose())))));
    return body;
  };
  using Factors = std::vector<Secret<Scalar>>;
  context_.work(
      [this, visit = *visit, issuer = *issuer, delivery, batch, is_limited, body_of](RecordContext::Worker& own) -> Checked<Factors> {
        TRY_VOID(verify_licence(context_.ppub(), issuer, delivery.licence, context_.now()));
        if (!own.verifier.invalid_groups(context_.self(), {&delivery.group, 1}, own.random).empty())
          return reject(Reject::aggregate_invalid);
        if (is_limited) TRY_VOID(roles::check_without_prescribing(delivery, body_of));
        const auto n = static_cast<std::uint32_t>(delivery.records.items.size());
        return encryption_factors(visit->agreement.factors(), batch, n);
      },
      [this, call, delivery, uploads = std::move(uploads), batch](Checked<Factors> factors) {
        if (!factors) return give_back(call, delivery, factors.error());
        take(call, delivery, uploads, batch, *std::move(factors));
      });
}

void RecordDeliveries::take(const RecordCall& call, const roles::Deliver& delivery, const std::vector<roles::UploadedRecord>& uploads,
                            std::uint32_t batch, std::vector<Secret<Scalar>> factors) {
  roles::WriteSet step = context_.step();
  // The emergency may have ended while the signatures were verified.
  if (const auto admitted = admit_author(step, call.caller, delivery); !admitted) return give_back(call, delivery, admitted.error());
  // Exclusive work is by patient, slots by doctor: another patient's may have come first.
  const auto answer = roles::take_delivery(step, context_.self(), delivery, uploads, batch, std::move(factors));
  if (!answer) return give_back(call, delivery, answer.error());
  for (const auto& one : delivery.records.items) arriving_.erase({call.caller, one.upload});
  context_.write(step, [this, call, answer = *answer] {
    letters_.send_soon();
    context_.answer(call, answer);
  });
}

void RecordDeliveries::give_back(const RecordCall& call, const roles::Deliver& delivery, Reject reason) {
  for (const auto& one : delivery.records.items) arriving_.at({call.caller, one.upload})->is_taken = false;
  context_.refuse(call, reason);
}

void RecordDeliveries::sweep() {
  const Time now = context_.now();
  std::vector<Bytes32> bodies;
  std::erase_if(arriving_, [&](const auto& one) {
    const Arriving& arriving = *one.second;
    if (arriving.is_taken || arriving.touched + life > now) return false;
    if (arriving.whole) bodies.push_back(arriving.whole->body);
    return true;
  });
  if (!bodies.empty()) erase_bodies(bodies);
  context_.after(sweep_every, [this] { sweep(); });
}

void RecordDeliveries::discard(const UploadId& id) {
  const Arriving* const upload = find(id);
  if (upload == nullptr || !upload->whole) return;
  erase_bodies({upload->whole->body});
  release(id);
}

void RecordDeliveries::erase_bodies(const std::vector<Bytes32>& bodies) {
  context_.work(
      [this, bodies](RecordContext::Worker& /*own*/) -> Checked<void> {
        for (const Bytes32& body : bodies) TRY_VOID(or_busy(context_.records().erase(body)));
        return {};
      },
      [this, bodies](const Checked<void>& erased) {
        if (!erased) return;  // they stay in doubt
        roles::WriteSet step = context_.step();
        for (const Bytes32& body : bodies) step.erase(roles::bodies_in_doubt, body);
        context_.write(step, [] {});
      });
}

}  // namespace caduceus
