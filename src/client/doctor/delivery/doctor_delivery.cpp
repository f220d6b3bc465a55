#include "client/doctor/delivery/doctor_delivery.h"

#include <algorithm>
#include <future>
#include <set>

#include "client/doctor/delivery/emergency_routes.h"
#include "client/doctor/import/emr_import.h"
#include "client/doctor/session/readable_records.h"
#include "client/network/successions.h"
#include "core/base/shown_text.h"
#include "core/crypto/answer.h"
#include "core/med/state.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

constexpr const char* scratch = "scratch";

constexpr std::uint64_t megabyte = 1'000'000, long_upload = 8 * megabyte;

std::uint64_t size_of(const roles::PendingDelivery& pending) {
  std::uint64_t size = 0;
  for (const roles::RecordDraft& record : pending.drafts.items) size += record.size;
  return size;
}

// Tells how far a long upload is, a tenth of it at a time.
class Progress {
 public:
  Progress(const DoctorSession& session, std::uint64_t all) : session_(session), all_(all) {}

  void add(std::uint64_t bytes) {
    done_ += bytes;
    if (all_ < long_upload || done_ < next_) return;
    next_ = done_ + all_ / 10;
    session_.tell(Message("sent to the hospital: {0} of {1} MB"_t, {std::to_string(done_ / megabyte), std::to_string(all_ / megabyte)}));
  }

 private:
  const DoctorSession& session_;
  std::uint64_t all_;
  std::uint64_t done_ = 0;
  std::uint64_t next_ = 0;
};

// Goes on behind what the hospital has of it already.
Result<void> upload(DoctorSession& session, const Identity& hospital, const roles::RecordDraft& record, DataFileReader file,
                    Progress& progress) {
  std::uint64_t offset = 0;
  do {
    TRY(const SecretBytes piece, file.read(offset, roles::Upload::most_bytes));
    const ByteView bytes = piece.expose();
    roles::Upload part{record.upload, record.salt, record.size, offset, {{bytes.begin(), bytes.end()}}};
    TRY(const roles::Uploaded uploaded, session.hospitals().ask(hospital, part));
    const std::uint64_t next = std::min(record.size, std::max(uploaded.bytes, offset + bytes.size()));
    progress.add(next - offset);
    offset = next;
  } while (offset < record.size);
  return {};
}

// Sends the short records at the beginning of the list in one round trip. Returns how many of them, in a row, have arrived.
Result<std::size_t> upload_together(DoctorSession& session, const Identity& hospital, std::span<const roles::RecordDraft> records,
                                    Progress& progress) {
  constexpr std::size_t at_once = 32;  // a hospital keeps at most 64 unfinished uploads of one doctor
  std::vector<roles::RecordRequest> requests;
  std::uint64_t size = 0;
  for (const roles::RecordDraft& record : records.first(std::min(at_once, records.size()))) {
    size += record.size;
    if (size > roles::Upload::most_bytes) break;
    TRY(DataFileReader file, open_record_file(file_of(session, record), record.size));
    TRY(const SecretBytes whole, file.read(0, roles::Upload::most_bytes));
    const ByteView bytes = whole.expose();
    requests.emplace_back(roles::Upload{record.upload, record.salt, record.size, 0, {{bytes.begin(), bytes.end()}}});
  }
  if (requests.size() < 2) return 0;
  TRY(const auto responses, session.hospitals().exchange_all(hospital, std::move(requests)));
  std::size_t arrived = 0;
  while (arrived < responses.size() && std::holds_alternative<roles::Uploaded>(responses[arrived])) progress.add(records[arrived++].size);
  return arrived;
}

Result<void> upload_all(DoctorSession& session, const Identity& hospital, const roles::PendingDelivery& pending) {
  Progress progress(session, size_of(pending));
  for (std::span<const roles::RecordDraft> rest = pending.drafts.items; !rest.empty();) {
    TRY(const std::size_t arrived, upload_together(session, hospital, rest, progress));
    if (arrived == 0) {
      TRY(DataFileReader file, open_record_file(file_of(session, rest.front()), rest.front().size));
      TRY_VOID(upload(session, hospital, rest.front(), std::move(file), progress));
    }
    rest = rest.subspan(std::max<std::size_t>(arrived, 1));
  }
  return {};
}

// A file of the delivery that is not as it was signed. The hospital then never gets the records.
std::optional<std::string> lost_file(DoctorSession& session, const roles::PendingDelivery& pending) {
  for (const roles::RecordDraft& record : pending.drafts.items) {
    const DataFile file = file_of(session, record);
    auto reader = DataFileReader::open(file);
    const auto skip = [](ByteView /*piece*/) { return Result<void>(); };
    std::error_code ignored;
    // A file that is there and cannot be opened now may open later.
    const bool is_lost = reader ? reader->size() != record.size || !reader->for_each_piece(skip) : !exists(file.location(), ignored);
    if (is_lost) return file.path().string();
  }
  return std::nullopt;
}

std::string titles_of(const roles::PendingDelivery& pending) {
  const auto& drafts = pending.drafts.items;
  const std::string title = "\"" + one_line(drafts.front().title.value) + "\"";
  return drafts.size() == 1 ? title : title + " (+" + std::to_string(drafts.size() - 1) + ")";
}

tl::unexpected<Failure> is_over(DoctorSession& session, const roles::PendingDelivery& pending, const Failure& why) {
  if (const auto forgotten = discard_delivery(session, pending); !forgotten) return tl::unexpected(forgotten.error());
  return failure("signed records that could not be added to the chart: {0}. The reason: {1}"_t, {titles_of(pending), why});
}

// What is neither a receipt nor a refusal decides nothing.
roles::RefusedDelivery meaning_of_response(const roles::RecordResponse& response) {
  const auto* const refusal = std::get_if<Refusal>(&response);
  return refusal == nullptr ? roles::RefusedDelivery::waits : roles::meaning_of(*refusal);
}

bool is_refused_as_unlinked(const roles::RecordResponse& response) {
  const auto* const refusal = std::get_if<Refusal>(&response);
  return refusal != nullptr && refusal->reason.value == name(Reject::visit_unknown);
}

// Finds the newest slot of this device on MED that its mark does not account for. A folder that was put back from an old copy shows by it.
Result<std::optional<Slot>> newest_slot(DoctorSession& session, const SlotMark& mark) {
  const Licence& licence = session.self().licence.licence;
  const std::uint64_t length = session.chains().genesis().med.epoch_length, now = session.now().value() / length;
  const std::uint64_t first =
      std::max({mark.epoch.value(), licence.issued.value() / length, now < med::epochs_back ? 0 : now - med::epochs_back});
  std::vector<Bytes> keys;
  const std::uint64_t last = now + med::epochs_ahead;
  for (std::uint64_t epoch = last; epoch >= first; --epoch) keys.push_back(med::StateKey::used(Epoch(epoch), session.self().identity()));
  TRY(const auto values, session.med().states(keys));
  for (std::size_t i = 0; i < values.size(); ++i) {
    const Epoch epoch(last - i);
    const auto& value = values[i];
    const auto used = value ? decode<med::UsedSlots>(*value) : med::UsedSlots{};
    if (!used) return failure("cannot sign at the moment"_t, used.error());
    if (const auto slot = med::newest_of_device(*used, epoch, licence.device)) return slot;
  }
  return std::nullopt;
}

tl::unexpected<Failure> is_kept(const Failure& why) {
  if (why.has_cause(Reject::doctor_revoked) || why.has_cause(Reject::licence_expired))
    return failure(
        "signed, but not stored. It will be sent once you are licensed again. If you will not be, or if it cannot wait, ask a colleague to record it. The reason: {0}"_t,
        {why});
  return failure("signed and queued; `doctor sync` sends it, do not write it again. The reason: {0}"_t, {why});
}

Result<void> check_files(DoctorSession& session, const roles::PendingDelivery& pending) {
  const auto lost = lost_file(session, pending);
  if (!lost) return {};
  return is_over(session, pending, Message("{0} is missing or has changed: write it again"_t, {*lost}));
}

Result<roles::Delivered> take_receipt(DoctorSession& session, const roles::PendingDelivery& pending, const roles::Delivered& delivered) {
  roles::WriteSet change = session.step();
  roles::remember_delivered(change, session.self(), pending, delivered);
  TRY_VOID(session.write(change));
  return delivered;
}

Result<roles::Delivered> deliver_at_home(DoctorSession& session, roles::PendingDelivery& pending, Delivery which) {
  const Identity& hospital = session.self().hospital();
  bool is_uploaded = which == Delivery::first, is_signed_again = false;
  if (const auto done = is_uploaded ? upload_all(session, hospital, pending) : Result<void>(); !done) return is_kept(done.error());
  while (true) {
    const auto response = session.hospitals().exchange(hospital, pending.deliver);
    if (!response) return is_kept(response.error());
    if (const auto* const delivered = std::get_if<roles::Delivered>(&*response)) return take_receipt(session, pending, *delivered);
    const roles::RefusedDelivery meaning = meaning_of_response(*response);
    const Failure why = RecordsClient::unexpected(hospital, *response).value();
    if (is_refused_as_unlinked(*response))
      return is_over(session, pending, not_linked_in_words(session) + " (" + std::string(name(Reject::visit_unknown)) + ")");
    if (meaning == roles::RefusedDelivery::is_over) return is_over(session, pending, why);
    if (meaning == roles::RefusedDelivery::wants_bytes && !is_uploaded) {
      TRY_VOID(check_files(session, pending));
      if (const auto done = upload_all(session, hospital, pending); !done) return is_kept(done.error());
      is_uploaded = true;
    } else if (meaning == roles::RefusedDelivery::wants_signature && !is_signed_again) {
      auto slot = take_slot(session);
      if (!slot) return is_kept(slot.error());
      roles::WriteSet change = session.step();
      pending = roles::sign_again(change, session.self(), std::move(pending), *std::move(slot), session.random());
      TRY_VOID(session.write(change));
      is_signed_again = true;
    } else {
      return is_kept(why);
    }
  }
}

// Offers a delivery to the hospitals of an emergency in turn. It never moves on from one that may have stored it.
class EmergencyCourier {
 public:
  EmergencyCourier(DoctorSession& session, roles::PendingDelivery& pending) : session_(session), pending_(pending) {}

  Result<roles::Delivered> run(Delivery which) {
    if (pending_.route.value().is_unanswered) {
      TRY(const Receipt repeated, send());
      if (repeated) return *repeated;
    }
    TRY_VOID(check_files(session_, pending_));
    if (which == Delivery::again && has_ordinary_route(session_, Consignment::of(pending_))) {
      TRY_VOID(sign_for(std::nullopt));
      return deliver_at_home(session_, pending_, Delivery::first);
    }
    for (const roles::agent::Right& right : rights_to_write(session_, Consignment::of(pending_))) {
      TRY(const Receipt receipt, offer(right, which));
      if (receipt) return *receipt;
    }
    if (!is_undelivered(session_, pending_)) return is_kept(reasons_);
    return failure(
        "not delivered, because the emergency access ended first: {0}. Record it in your hospital's own system. It is sent with your next emergency access or check-in for this patient, unless you discard it: caduceus doctor withdraw --known {1} --record {2} --reason …"_t,
        {titles_of(pending_), to_string(pending_.deliver.patient), to_hex(pending_.hashes(session_.self()).front())});
  }

 private:
  using Receipt = std::optional<roles::Delivered>;  // none: that hospital has not stored it, and another one may

  Receipt pass_over(const Failure& why) {
    reasons_ += (reasons_.empty() ? "" : "; ") + why;
    return std::nullopt;
  }

  // A hospital does not check the emergencies of its own doctors when they deliver, so the right is confirmed first.
  Result<Receipt> offer(const roles::agent::Right& right, Delivery which) {
    const Identity& hospital = right.key.hospital;
    if (const auto confirmed = confirm_right(session_, right); !confirmed) return pass_over(confirmed.error());
    if (const auto uploaded = upload_all(session_, hospital, pending_); !uploaded) return pass_over(uploaded.error());
    // The slot or the licence of a delivery that has waited may be too old.
    if (which == Delivery::again || hospital != pending_.hospital(session_.self())) TRY_VOID(sign_for(roles::EmergencyRoute{hospital}));
    TRY_VOID(set_unanswered(true));
    return send();
  }

  Result<Receipt> send() {
    const Identity hospital = pending_.hospital(session_.self());
    const auto response = session_.hospitals().exchange(hospital, pending_.deliver);
    if (const auto* const delivered = response ? std::get_if<roles::Delivered>(&*response) : nullptr) {
      TRY(const roles::Delivered taken, take_receipt(session_, pending_, *delivered));
      return Receipt(taken);
    }
    const Failure why = response ? RecordsClient::unexpected(hospital, *response).value() : response.error();
    const roles::RefusedDelivery meaning = response ? meaning_of_response(*response) : roles::RefusedDelivery::waits;
    if (meaning == roles::RefusedDelivery::waits && Successions(session_.chains().committees()).find(hospital) == nullptr)
      return is_kept(why);
    if (meaning == roles::RefusedDelivery::is_over && !roles::leaves_other_routes(std::get<Refusal>(*response)))
      return is_over(session_, pending_, why);
    TRY_VOID(set_unanswered(false));
    return pass_over(why);
  }

  Result<void> set_unanswered(bool is_unanswered) {
    roles::WriteSet change = session_.step();
    roles::note_unanswered(change, pending_, is_unanswered);
    return session_.write(change);
  }

  Result<void> sign_for(std::optional<roles::EmergencyRoute> route) {
    auto slot = take_slot(session_);
    if (!slot) return is_kept(slot.error());
    const roles::DoctorSelf& self = session_.self();
    roles::WriteSet change = session_.step();
    roles::PendingDelivery moved = roles::reroute(change, self, pending_, std::move(route), *std::move(slot), session_.random());
    const std::vector<TransactionHash> before = pending_.hashes(self), after = moved.hashes(self);
    const bool are_renamed = before != after;
    for (std::size_t i = 0; are_renamed && i < before.size(); ++i) TRY_VOID(repeat_copy(session_, change, before[i], after[i]));
    TRY_VOID(session_.write(change));
    pending_ = std::move(moved);
    if (are_renamed) remove_written_copies(session_, before);
    return {};
  }

  DoctorSession& session_;
  roles::PendingDelivery& pending_;
  Message reasons_;  // why each hospital was passed over
};

}  // namespace

Result<ReservedSlot> take_slot(DoctorSession& session) {
  TRY_VOID(session.check_may_sign());
  const SlotMark mark = session.step().get(roles::doctor_slots, Byte{0}).value_or(SlotMark{});
  auto on_med = std::async(std::launch::async, [&] { return newest_slot(session, mark); });
  // The hospital's account is proved by the newest committed block: its time is what the clock is held against.
  // The ledger judges its age, so that a doctor can still write while SUP pauses.
  const sup::AskProof account{sup::SnapshotTrie::state, {sup::StateKey::account(session.self().hospital())}};
  TRY(const Proven newest, session.chains().sup().client().prove(account, Height(0)));
  const SlotRules rules{.net = session.self().net, .epoch_length = session.chains().genesis().med.epoch_length, .run = 1};
  SlotLedger ledger(rules, session.self().licence.licence.device, mark);
  TRY(const auto seen, on_med.get());
  // The first turn writes the mark and the second takes the slot. The clock is read once, because a new epoch would need another mark.
  const Time now = session.now();
  if (seen) ledger.seen_on_chain(*seen, now);
  while (true) {
    roles::WriteSet change = session.step();
    auto slot = roles::reserve_slot(change, ledger, now, newest.time);
    if (slot && *slot) return *std::move(*slot);
    TRY_VOID(session.write(change));  // also that it has to wait, and until when
    if (!slot) return failure("cannot sign at the moment"_t, slot.error());
    if (const auto written = ledger.to_persist()) ledger.persisted(*written);
  }
}

Result<DataFileReader> open_record_file(const DataFile& file, std::optional<std::uint64_t> size) {
  TRY(DataFileReader reader, DataFileReader::open(file));
  if (reader.size() > UINT32_MAX) return failure("{0} is too long: a record must be smaller than 4 GiB"_t, {file.path().string()});
  if (size && *size != reader.size()) return failure("cannot read {0}, or it changed meanwhile"_t, {file.path().string()});
  return reader;
}

Result<std::filesystem::path> make_scratch(DoctorSession& session) {
  auto folder = session.folder() / unsent_folder / scratch;
  std::error_code ignored;
  std::filesystem::remove_all(folder, ignored);
  TRY_VOID(make_folder(folder));
  return folder;
}

Result<DataFile> make_scratch_file(DoctorSession& session, const std::string& name, ByteView bytes) {
  TRY(const auto folder, make_scratch(session));
  DataFile file = DataFile::temporary(folder / name);
  TRY_VOID(write_data_file(file, bytes));
  return file;
}

Result<void> keep_file(DoctorSession& session, const DataFile& from, roles::RecordDraft& draft) {
  const std::filesystem::path kept = std::filesystem::path(unsent_folder) / to_hex(draft.upload);
  TRY_VOID(make_folder(session.folder() / unsent_folder));
  TRY(DataFileReader reader, open_record_file(from, draft.size));
  CopyWriter writer(session.folder() / kept, &session.copies_key());
  RecordHasher hasher(draft.salt, static_cast<std::uint32_t>(draft.size));
  const auto take = [&](ByteView piece) {
    hasher.add(piece);
    return writer.add(piece);
  };
  TRY_VOID(reader.for_each_piece(take));
  if (hasher.finish() != draft.record) return failure("cannot read {0}, or it changed meanwhile"_t, {from.path().string()});
  TRY(PartFile file, std::move(writer).finish());
  TRY_VOID(file.become(""));
  draft.file.value = kept.string();
  return {};
}

DataFile file_of(const DoctorSession& session, const roles::RecordDraft& draft) {
  const std::filesystem::path file = draft.file.value;
  return {file.is_absolute() ? file : session.folder() / file, &session.copies_key()};
}

void drop_unsent(DoctorSession& session) {
  std::set<std::filesystem::path> waiting;
  for (const roles::PendingDelivery& pending : roles::pending_deliveries(session.step())) {
    for (const roles::RecordDraft& draft : pending.drafts.items) waiting.insert(file_of(session, draft).location());
  }
  std::error_code error;
  std::vector<std::filesystem::path> over;
  for (auto entry = std::filesystem::directory_iterator(session.folder() / unsent_folder, error);
       !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    if (!waiting.contains(entry->path())) over.push_back(entry->path());
  }
  for (const auto& path : over) std::filesystem::remove_all(path, error);
}

std::string written_number(const DoctorSession& session, const Identity& hospital, const RecordPlace& place) {
  return (hospital == session.self().hospital() ? "" : hospital.name.value + ":") + to_text(place);
}

Message not_linked_in_words(const DoctorSession& session) {
  return Message(
      "nothing can be stored here, because the patient has not added {0}. Record this in your hospital's own system, or sign again once the patient has added it in their app"_t,
      {session.display_name(session.self().hospital()), Message::of(Reject::visit_unknown)});  // The last is only its cause().
}

Result<roles::Delivered> deliver(DoctorSession& session, roles::PendingDelivery& pending, Delivery which) {
  return pending.route ? EmergencyCourier(session, pending).run(which) : deliver_at_home(session, pending, which);
}

std::optional<roles::PendingDelivery> waiting_in_emergency(const DoctorSession& session, const TransactionHash& htxm) {
  for (roles::PendingDelivery& pending : roles::pending_deliveries(session.step())) {
    if (pending.route && std::ranges::count(pending.hashes(session.self()), htxm) > 0) return std::move(pending);
  }
  return std::nullopt;
}

Result<void> discard_delivery(DoctorSession& session, const roles::PendingDelivery& pending) {
  roles::WriteSet change = session.step();
  roles::forget_refused(change, session.self(), pending);
  TRY_VOID(session.write(change));
  remove_written_copies(session, pending.hashes(session.self()));
  return {};
}

Result<void> deliver_waiting(DoctorSession& session, std::uint64_t most_bytes) {
  Message trouble;
  const auto add = [&](const Message& what) { trouble += (trouble.empty() ? "" : "; ") + what; };
  for (roles::PendingDelivery& pending : roles::pending_deliveries(session.step())) {
    if (size_of(pending) > most_bytes) {
      add(Message("{0} MB of signed records are still waiting to be sent: run caduceus doctor sync"_t,
                  {std::to_string(size_of(pending) / megabyte)}));
      continue;
    }
    const auto delivered = deliver(session, pending, Delivery::again);
    if (!delivered) {
      add(delivered.error());
      continue;
    }
    for (std::uint32_t i = 0; i < pending.drafts.items.size(); ++i) {
      const std::string title = one_line(pending.drafts.items[i].title.value);
      const std::string number = written_number(session, pending.hospital(session.self()), {delivered->batch, i + 1});
      session.tell(Message("{0}  {1} (signed before, and in the chart now)"_t, {number, title}));
    }
  }
  drop_unsent(session);
  if (!trouble.empty()) return failure(std::move(trouble));
  return {};
}

void deliver_first(DoctorSession& session, Report& report, std::uint64_t most_bytes) {
  if (roles::pending_deliveries(session.step()).empty()) return;
  const RecordsClient::Sparing sparing(session.hospitals());
  if (const auto done = deliver_waiting(session, most_bytes); !done) report.troubles.push_back(done.error());
}

}  // namespace caduceus
