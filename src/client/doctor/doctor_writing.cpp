#include "client/doctor/doctor_writing.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "client/doctor/doctor_delivery.h"
#include "client/network/light_session.h"
#include "core/base/shown_text.h"
#include "core/crypto/answer.h"
#include "core/med/state.h"
#include "core/roles/doctor/doctor_deliveries.h"
#include "core/roles/doctor/patient_names.h"

namespace caduceus {
namespace {

// Finds the newest slot of this device on MED that its mark does not account for. A folder that was put back from an old copy shows by it.
Result<std::optional<Slot>> newest_slot(DoctorSession& session, const SlotMark& mark) {
  const Licence& licence = session.self().licence.licence;
  const std::uint64_t length = session.chains().genesis().med.epoch_length, now = session.now().value() / length;
  const std::uint64_t first =
      std::max({mark.epoch.value(), licence.issued.value() / length, now < med::epochs_back ? 0 : now - med::epochs_back});
  TRY(LightSession* const med, session.chains().med());
  std::vector<std::pair<Epoch, std::uint64_t>> look_ups;
  for (std::uint64_t epoch = now + med::epochs_ahead; epoch >= first; --epoch) {
    look_ups.emplace_back(Epoch(epoch), med->node().look_up(med::StateKey::used(Epoch(epoch), session.self().identity())));
  }
  for (const auto& [epoch, look_up] : look_ups) {
    TRY(const auto answer, med->wait_for(look_up));
    const auto& value = std::get<std::optional<Bytes>>(answer.proven);
    const auto used = value ? decode<med::UsedSlots>(*value) : med::UsedSlots{};
    if (!used) return session.refused(session.say(Phrase::no_signature_now), used.error());
    if (const auto slot = med::newest_of_device(*used, epoch, licence.device)) return slot;
  }
  return std::nullopt;
}

using nlohmann::json;

std::string joined(const std::vector<std::string>& names) {
  std::string all;
  for (const std::string& name : names) all += (all.empty() ? "" : ", ") + name;
  return all;
}

// Reads the file once, for the hash that is signed and for the one by which the agent knows the bytes again.
Result<PlannedRecord> read_record(DoctorSession& session, const RecordSource& source, const Secret<Bytes32>& digest_salt) {
  TRY(RecordFile file, RecordFile::open(session, source.file));
  const auto size = static_cast<std::uint32_t>(file.size());
  PlannedRecord planned{&source, {}, {}, {}};
  Result<void> read;
  planned.draft = roles::draft_record(
      [&](const Bytes32& salt) {
        RecordHasher signed_one(salt, size), known(digest_salt.expose(), size);
        for (std::uint64_t offset = 0; offset < size;) {
          const auto piece = file.read(session, offset, std::size_t{1} << 20U);
          if (!piece) {
            read = tl::unexpected(piece.error());
            return Bytes32{};
          }
          signed_one.add(piece->expose());
          known.add(piece->expose());
          offset += piece->size();
        }
        planned.digest = known.finish();
        return signed_one.finish();
      },
      session.random());
  if (!read) return tl::unexpected(read.error());
  if (source.media_type.size() > 128) return session.fail(Phrase::text_too_long, {"media_type", "128"});
  planned.draft.size = size;
  planned.draft.title.value = source.title;
  planned.draft.media_type.value = source.media_type;
  planned.draft.file.value = std::filesystem::absolute(source.file).string();
  return planned;
}

json shown(const std::optional<RecordPlace>& place, const TransactionHash& htxm, const std::string& title, bool is_before) {
  json record{{"place", place ? json(to_text(*place)) : json()}, {"htxm", to_hex(htxm)}, {"title", title}};
  if (is_before) record["before"] = true;
  return record;
}

// Finds the record of this patient that has these bytes. One that was withdrawn does not count: it may have been so by
// mistake.
std::optional<roles::Written> written_before(const std::vector<roles::Written>& all, const Bytes32& digest) {
  const auto found = std::ranges::find_if(all, [&](const roles::Written& one) {
    const roles::Written* const later = roles::successor_of(all, one.htxm);
    return one.record.digest == digest && (later == nullptr || !later->record.withdraws);
  });
  return found == all.end() ? std::nullopt : std::optional(*found);
}

Result<roles::PendingDelivery> sign(DoctorSession& session, const Chart& chart, std::vector<PlannedRecord> fresh) {
  std::vector<roles::RecordDraft> drafts;
  std::vector<Bytes32> digests;
  std::vector<roles::RecordNote> notes;
  for (PlannedRecord& one : fresh) {
    TRY_VOID(keep_file(session, one.draft));
    drafts.push_back(std::move(one.draft));
    digests.push_back(one.digest);
    notes.push_back(one.source->note);
  }
  auto slot = take_slot(session);
  if (!slot) return session.fail(Phrase::nothing_signed, {session.say(slot.error())});
  roles::WriteSet change = session.step();
  roles::PendingDelivery pending = roles::sign_delivery(change, session.self(), chart.patient, std::move(drafts), *std::move(slot),
                                                        session.now(), session.random(), std::move(notes));
  roles::remember_signed(change, session.self(), pending, digests);
  if (!chart.name.empty()) change.put(roles::patient_names, chart.patient, {chart.name});
  TRY_VOID(session.write(change));
  return pending;
}

}  // namespace

Result<ReservedSlot> take_slot(DoctorSession& session) {
  // The hospital's account is proved by the newest committed block: its time is what the clock is held against.
  TRY(const auto newest, session.chains().sup().account(session.self().hospital()));
  const SlotRules rules{.net = session.self().net, .epoch_length = session.chains().genesis().med.epoch_length, .run = 1};
  const SlotMark mark = session.step().get(roles::doctor_slots, Byte{0}).value_or(SlotMark{});
  SlotLedger ledger(rules, session.self().licence.licence.device, mark);
  TRY(const auto seen, newest_slot(session, mark));
  if (seen) ledger.seen_on_chain(*seen, session.now());
  for (int turn = 0; turn < 2; ++turn) {
    roles::WriteSet change = session.step();
    auto slot = roles::reserve_slot(change, ledger, session.now(), newest.time);
    if (slot && *slot) return *std::move(*slot);
    TRY_VOID(session.write(change));  // also that it has to wait, and until when
    if (!slot) return session.refused(session.say(Phrase::no_signature_now), slot.error());
    if (const auto written = ledger.to_persist()) ledger.persisted(*written);
  }
  return session.fail(Phrase::clock_moved);
}

void ChartInput::declare(const Command& command) {
  patient.declare(command);
  command.add_option("--patient-name", patient_name,
                     "whose card it is; without it, the name that came with the first records written for it");
  command.add_flag("--yes", is_sure, "write them although the names in the records speak against this card");
}

std::vector<std::string> names_in(std::span<const RecordSource> sources) {
  std::vector<std::string> names;
  for (const RecordSource& source : sources) {
    const auto is_hers = [&](const std::string& name) { return roles::is_same_name(name, source.patient); };
    if (!source.patient.empty() && std::ranges::none_of(names, is_hers)) names.push_back(source.patient);
  }
  return names;
}

std::string contradiction(const Session& session, const std::vector<std::string>& names, const std::string& known) {
  if (names.size() > 1) return session.say(Phrase::several_patients, {joined(names)});
  const bool is_other = !names.empty() && !known.empty() && !roles::is_same_name(names.front(), known);
  return is_other ? session.say(Phrase::other_patient, {names.front(), known}) : "";
}

Result<Chart> open_chart(DoctorSession& session, const ChartInput& input, std::span<const RecordSource> sources) {
  TRY(const roles::Card card, input.patient.read(session));
  roles::WriteSet met = session.step();
  if (const auto good = roles::meet(met, session.self(), card); !good) return session.refused(Phrase::the_card, good.error());
  const std::string given = one_line(input.patient_name);
  if (given.size() > 256) return session.fail(Phrase::text_too_long, {"--patient-name", "256"});
  Chart chart{card.patient.identity, given};
  if (const auto known = met.get(roles::patient_names, chart.patient); known && given.empty()) chart.name = known->value;
  const std::vector<std::string> names = names_in(sources);
  if (const std::string why = contradiction(session, names, chart.name); !why.empty() && !input.is_sure) return failure(why);
  // A name from the records is remembered when they are signed, and one that was given at once.
  if (!given.empty()) met.put(roles::patient_names, chart.patient, {given});
  if (chart.name.empty() && names.size() == 1) chart.name = names.front();
  TRY_VOID(session.write(met));
  return chart;
}

std::string whom(const Session& session, const Chart& chart) {
  const std::string card = to_string(chart.patient);
  return chart.name.empty() ? session.say(Phrase::writes_for_nameless, {card}) : session.say(Phrase::writes_for, {chart.name, card});
}

Result<std::vector<PlannedRecord>> plan_records(DoctorSession& session, const Identity& patient, std::span<const RecordSource> sources,
                                                Repeats repeats) {
  const auto salt = roles::digest_salt(session.chains().member().table_key(), patient);
  const std::vector<roles::Written> before = roles::written_for(session.step(), patient);
  std::vector<PlannedRecord> all;
  for (const RecordSource& source : sources) {
    TRY(PlannedRecord planned, read_record(session, source, salt));
    if (repeats == Repeats::left_out) {
      planned.before = written_before(before, planned.digest);
      const bool is_twice = !planned.before &&
                            std::ranges::any_of(all, [&](const PlannedRecord& one) { return !one.before && one.digest == planned.digest; });
      if (is_twice) continue;
    }
    all.push_back(std::move(planned));
  }
  return all;
}

Result<json> write_records(DoctorSession& session, const Chart& chart, std::span<const RecordSource> sources, Repeats repeats) {
  TRY(std::vector<PlannedRecord> all, plan_records(session, chart.patient, sources, repeats));
  json records = json::array();
  std::vector<PlannedRecord> fresh;
  std::vector<std::size_t> lines;  // where in the list the fresh ones stand
  for (PlannedRecord& one : all) {
    if (one.before) {
      records.push_back(shown(one.before->record.place, one.before->htxm, one.before->record.title.value, true));
      continue;
    }
    lines.push_back(records.size());
    records.push_back(nullptr);
    fresh.push_back(std::move(one));
  }
  if (fresh.empty()) return records;
  TRY(const roles::PendingDelivery pending, sign(session, chart, std::move(fresh)));
  TRY(const roles::Delivered delivered, deliver(session, pending, Delivery::first));
  const auto hashes = record_hashes(session.self().hospital(), pending.deliver.group.group);
  for (std::uint32_t i = 0; i < hashes.size(); ++i) {
    records[lines[i]] = shown(RecordPlace{delivered.batch, i + 1}, hashes[i], pending.drafts.items[i].title.value, false);
  }
  return records;
}

void add_written(const DoctorSession& session, const Chart& chart, json records, Report& report) {
  json batch;
  report.say(whom(session, chart));
  for (const json& record : records) {
    const std::string place = record["place"].is_null() ? "" : record["place"].get<std::string>();
    const bool is_before = record.contains("before");
    if (!place.empty() && (!is_before || batch.is_null())) batch = std::stoul(place.substr(0, place.find('.')));
    if (place.empty()) report.missing = session.say(Phrase::still_waits);
    const std::string shown = place.empty() ? session.say(Phrase::place_waits) : place,
                      title = one_line(record["title"].get<std::string>());
    report.say(is_before ? session.say(Phrase::written_before, {shown, title}) : (shown + "  ").append(title));
  }
  report.add({"batch", "", std::move(batch)});
  report.add({"patient", "", to_string(chart.patient)});
  report.add({"name", "", chart.name});
  report.add({"records", "", std::move(records)});
}

}  // namespace caduceus
