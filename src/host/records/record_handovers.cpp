#include "host/records/record_handovers.h"

#include "core/roles/hospital/hospital_inheritance.h"
#include "host/runtime/stored_value.h"

namespace caduceus {

void RecordHandovers::on(RecordCall call, const roles::TakeOver& order) {
  const bool is_other_hospital = order.hospital.role == Role::hospital && order.hospital != context_.self();
  if (call.caller != context_.self() || !is_other_hospital) return context_.refuse(call, Reject::caller_other);
  roles::WriteSet step = context_.step();
  step.put(roles::taken_over, order.hospital, Byte{1});
  context_.write(step, [this, call] { context_.answer(call, roles::Done{}); });
}

void RecordHandovers::on(RecordCall call, const roles::AskToHandOver& ask) {
  if (call.caller != context_.self()) return context_.refuse(call, Reject::caller_other);
  context_.run_exclusive(std::move(call), Bytes{4}, [this, ask](RecordCall mine) {
    const roles::WriteSet step = context_.step();
    auto held = ask.offset && ask.htxm ? step.get(roles::held_records, *ask.htxm) : std::nullopt;
    if (!held && ask.offset && ask.htxm) held = step.get(roles::inherited_records, *ask.htxm);
    if (!ask.offset) held = roles::next_to_hand_over(step, ask.htxm);
    if (!held || held->is_erased) return context_.refuse(mine, held ? Reject::record_erased : Reject::record_unknown);
    roles::HandedPart empty{{held->patient, held->terms, held->title, held->media_type, held->proof, held->note.value}, {}, held->size, {}};
    if (!ask.offset) return context_.answer(mine, std::move(empty));
    context_.work(
        [this, ask, body = held->body, part = std::move(empty)](RecordContext::Worker& /*own*/) mutable -> Checked<roles::HandedPart> {
          TRY_VOID(read(body, ask, part));
          return std::move(part);
        },
        [this, mine](Checked<roles::HandedPart> part) {
          if (!part || reading_.offset == part->size) reading_ = {};
          part ? context_.answer(mine, *std::move(part)) : context_.refuse(mine, part.error());
        });
  });
}

Checked<void> RecordHandovers::read(const Bytes32& body, const roles::AskToHandOver& ask, roles::HandedPart& part) {
  if (ask.offset == 0) {
    TRY(auto reader, or_busy(context_.records().read(body)));
    if (!reader) return reject(Reject::record_erased);
    reading_ = {*ask.htxm, 0, std::move(reader)};
  }
  if (!reading_.reader || reading_.htxm != ask.htxm || reading_.offset != ask.offset) return reject(Reject::upload_place);
  part.salt = reading_.reader->salt();
  Bytes& bytes = part.bytes.value;
  while (bytes.size() + stream_chunk_size <= roles::HandedPart::most_bytes) {
    TRY(const ByteView chunk, or_busy(reading_.reader->next()));
    if (chunk.empty()) break;
    bytes.insert(bytes.end(), chunk.begin(), chunk.end());
  }
  reading_.offset += bytes.size();
  return {};
}

}  // namespace caduceus
