#include "client/doctor/writing/doctor_writing.h"

#include <algorithm>
#include <set>

#include "client/doctor/chart/doctor_chart.h"
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/delivery/emergency_routes.h"
#include "client/doctor/patients/renamed_patients.h"
#include "client/doctor/records/catalogue_client.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/person.h"
#include "core/crypto/answer.h"
#include "core/roles/doctor/records/doctor_cases.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/patient_names.h"

namespace caduceus {
namespace {

// Reads the file once, for the hash that is signed and for the one by which the agent knows the bytes again.
Result<PlannedRecord> read_record(DoctorSession& session, const RecordSource& source, const Secret<Bytes32>& digest_salt) {
  TRY(DataFileReader file, open_record_file(source.file));
  const auto size = static_cast<std::uint32_t>(file.size());
  PlannedRecord planned{&source, {}, {}, {}};
  Result<void> read;
  planned.draft = roles::draft_record(
      [&](const Bytes32& salt) {
        RecordHasher signed_one(salt, size), known(digest_salt.expose(), size);
        read = file.for_each_piece([&](ByteView piece) {
          signed_one.add(piece);
          known.add(piece);
          return Result<void>();
        });
        if (!read) return Bytes32{};
        planned.digest = known.finish();
        return signed_one.finish();
      },
      session.random());
  if (!read) return tl::unexpected(read.error());
  if (source.media_type.size() > 128) return failure("{0} can have at most {1} bytes"_t, {"media_type", "128"});
  planned.draft.size = size;
  planned.draft.title.value = source.title;
  planned.draft.media_type.value = source.media_type;
  return planned;
}

Result<roles::PendingDelivery> sign(DoctorSession& session, const Chart& chart, std::vector<PlannedRecord> fresh) {
  std::vector<roles::RecordDraft> drafts;
  std::vector<Bytes32> digests;
  std::vector<roles::RecordNote> notes;
  for (PlannedRecord& one : fresh) {
    TRY_VOID(keep_file(session, one.source->file, one.draft));
    drafts.push_back(std::move(one.draft));
    digests.push_back(one.digest);
    notes.push_back(one.source->note);
    notes.back().replaces = one.replaces;
  }
  TRY(auto route, choose_route(session, {chart.patient(), drafts, notes}));
  auto slot = take_slot(session);
  if (!slot) return failure("nothing was written: {0}"_t, {slot.error()});
  roles::WriteSet change = session.step();
  roles::PendingDelivery pending = roles::sign_delivery(change, session.self(), chart.patient(), std::move(drafts), *std::move(slot),
                                                        session.now(), session.random(), std::move(notes), std::move(route));
  roles::remember_signed(change, session.self(), pending, digests);
  const auto hashes = pending.hashes(session.self());
  std::vector<std::filesystem::path> old_copies;
  for (std::size_t i = 0; i < fresh.size(); ++i) {
    for (const TransactionHash& lost : fresh[i].lost) {
      if (const auto row = change.get(roles::written_records, {chart.patient(), lost})) {
        change.put(roles::former_records, row->digest, {row->digest != fresh[i].digest, fresh[i].replaces});
        change.erase(roles::agent::reader_rows, {chart.patient(), row->hospital(session.self().hospital()), row->place.value()});
      }
      change.erase(roles::written_records, {chart.patient(), lost});
      roles::forget_facts(change, chart.patient(), lost);
      old_copies.push_back(written_copy(change, written_folder(session), lost));
    }
    const RecordSource& source = *fresh[i].source;
    if (source.note.replaces) roles::forget_facts(change, chart.patient(), *source.note.replaces);
    // Records that were written against a warning teach nothing about the patient.
    const auto facts = chart.judged.refusal.empty() ? facts_in(source.subjects) : std::nullopt;
    if (facts) roles::learn_facts(change, chart.patient(), hashes[i], *facts);
    // Authors read their own records without a grant.
    if (const roles::RecordDraft& draft = pending.drafts.items[i]; draft.size <= longest_copy_shown)
      TRY_VOID(keep_copy(session, change, hashes[i], file_of(session, draft).named(source.file.path())));
  }
  TRY_VOID(session.write(change));
  std::error_code ignored;
  for (const std::filesystem::path& copy : old_copies) std::filesystem::remove(copy, ignored);
  return pending;
}

// Says whether the plan repeats a delivered record, or the correction of one.
bool has_repeats(std::span<const PlannedRecord> plan, std::span<const roles::Written> before) {
  std::set<Bytes32> digests, replaced;
  for (const PlannedRecord& one : plan) one.replaces ? replaced.insert(*one.replaces) : digests.insert(one.digest);
  return std::ranges::any_of(before, [&](const roles::Written& one) {
    return one.record.place && (digests.contains(one.record.digest) || (one.record.replaces && replaced.contains(*one.record.replaces)));
  });
}

// Lets planned records take the place of lost ones, which it removes from `before`. A plan without repeats asks nobody.
Result<void> plan_for_losses(DoctorSession& session, const Identity& patient, std::span<PlannedRecord> plan,
                             std::vector<roles::Written>& before, Repeats repeats) {
  const roles::WrittenIndex index(before);
  const auto lost = has_repeats(plan, before) ? lost_records(session, patient) : std::set<TransactionHash>();
  for (PlannedRecord& one : plan) {
    const roles::Written* version = one.replaces ? index.successor_of(*one.replaces) : index.with_digest(one.digest);
    if (version != nullptr && !lost.contains(version->htxm)) continue;
    roles::FormerRecord former;
    if (version != nullptr) {
      former.is_corrected = index.successor_of(version->htxm) != nullptr;
    } else if (!one.replaces) {
      former = session.step().get(roles::former_records, one.digest).value_or(former);
    }
    if (repeats == Repeats::left_out && former.is_corrected) {
      return failure("the hospital has lost {0}, which you corrected later: write the corrected version instead"_t,
                     {one_line(one.draft.title.value)});
    }
    // The hospital refused the first attempt to write this correction again.
    if (former.replaces && index.successor_of(*former.replaces) == nullptr) one.replaces = former.replaces;
    while (version != nullptr && lost.contains(version->htxm)) {
      one.lost.push_back(version->htxm);
      if (!one.source->note.replaces) one.replaces = version->record.replaces;
      version = version->record.replaces ? index.find(*version->record.replaces) : nullptr;
    }
  }
  std::erase_if(before, [&](const roles::Written& one) { return lost.contains(one.htxm) && !one.record.withdraws; });
  return {};
}

Result<void> meet_owner(roles::WriteSet& step, const DoctorSession& session, const std::optional<roles::Card>& card) {
  if (!card) return {};
  const auto good = roles::meet(step, session.self(), *card);
  return good ? Result<void>() : failure("the card"_t, good.error());
}

}  // namespace

void ChartInput::declare(const Command& command) {
  patient.declare(command);
  command.add_option("--patient-name", patient_name, "The patient's name; by default taken from the first records written for this card"_t);
  command.add_flag("--yes", is_sure, "Write the records even if they appear to belong to another patient"_t);
}

Result<Addressee> addressee_of(const DoctorSession& session, const CardInput& input) {
  const auto card = input.given_card(session);
  if (card) return Addressee{card->patient.identity, *card};
  const auto named = input.given_identity(session);
  if (!named) return tl::unexpected(card.error());
  const roles::WriteSet view = session.step();
  const bool is_known = view.has_under(roles::written_records, encode(*named)) ||
                        std::ranges::count(roles::open_cases(view), *named, &roles::EmergencyCase::patient) > 0;
  if (!is_known) return tl::unexpected(card.error());
  return Addressee{*named};
}

Addressee with_present_keys(const DoctorSession& session, const Addressee& given) {
  if (!given.card) return given;
  const roles::Card card = present_card(session.step(), *given.card);
  return {card.patient.identity, card};
}

Result<Chart> find_chart(DoctorSession& session, const ChartInput& input, const std::optional<TransactionHash>& replaced) {
  TRY(const Addressee scanned, addressee_of(session, input.patient));
  const std::string given = one_line(input.patient_name);
  if (given.size() > 256) return failure("{0} can have at most {1} bytes"_t, {"--patient-name", "256"});
  // take_slot() will ask both chains.
  session.chains().sup().client().connect_ahead();
  session.med().connect_ahead(session.self().hospital());
  ask_register(session, scanned.card ? std::optional(scanned.patient) : std::nullopt);
  const Addressee present = with_present_keys(session, scanned);
  const Identity& patient = present.patient;
  roles::WriteSet view = session.step();  // which is not written
  TRY_VOID(meet_owner(view, session, present.card));
  if (replaced) roles::forget_facts(view, patient, *replaced);
  Chart chart{present.card, known_patient(view, patient), "", given};
  chart.is_old_card = patient != scanned.patient;
  clinical::Person& person = chart.known.person;
  if (!given.empty()) person.names = {given};
  if (person.birth_date.empty() && roles::facts_of(view, patient).empty()) {
    // The doctor may have read the patient's records without having written any.
    std::vector<ReadableRecord> records = readable_records(session, patient);
    std::erase_if(records, [&](const ReadableRecord& one) { return replaced && one.htxm == replaced; });
    const DoctorChart read = chart_of(std::move(records), session.language(), session.now());
    person.birth_date = read.chart.patient.birth_date;
    person.sex = read.chart.patient.sex;
    if (person.names.empty()) person.names = read.chart.patient.names;
  }
  chart.name = person.name();
  return chart;
}

fhir::Recognise recogniser(const DoctorSession& session, const Chart& chart) {
  return [&](const clinical::Person& seen) { return chart.known.match(session.step(), seen); };
}

void judge_sources(DoctorSession& session, Chart& chart, const Sources& sources) {
  std::vector<clinical::Person> subjects;
  for (const RecordSource& source : sources.records) {
    for (const clinical::Person& one : source.subjects) {
      if (std::ranges::find(subjects, one) == subjects.end()) subjects.push_back(one);
    }
  }
  Judgement& judged = chart.judged = judge(session.step(), chart.known, subjects, session.language());
  if (chart.is_old_card)
    judged.warnings.push_back(
        "The patient has new keys, and records for this card go to those. If the patient does not know of that, tell the front desk at once."_t);
  warn_of_holds(session, chart, sources);
  if (name_history_of(session.step(), chart.patient()).is_waiting)
    judged.warnings.push_back(
        "The patient has new keys. Their app and new emergency card reach no record at this hospital until they get a code from its front desk: send them there."_t);
  const bool is_guess = !judged.is_recognised && judged.names.empty() && std::ranges::any_of(sources.left_out, &LeftOut::is_of_stranger);
  if (is_guess && judged.refusal.empty())
    judged.refusal = "the file is about several patients, and nothing in it shows which one this is"_t;
}

Result<void> open_chart(DoctorSession& session, Chart& chart, const Sources& sources, bool is_sure) {
  judge_sources(session, chart, sources);
  if (!chart.judged.refusal.empty() && !is_sure)
    return failure("{0} — --yes writes them anyway, --only chooses some of an import's records, --patient-name sets the patient's name"_t,
                   {chart.judged.refusal});
  roles::WriteSet met = session.step();
  TRY_VOID(meet_owner(met, session, chart.card));
  // A name from the records is remembered when they are signed, and one that was given at once.
  if (!chart.given_name.empty()) met.put(roles::patient_names, chart.patient(), {chart.given_name});
  if (chart.name.empty() && chart.judged.refusal.empty() && !chart.judged.names.empty()) chart.name = chart.judged.names.front();
  return session.write(met);
}

std::string whom(const Session& session, const Chart& chart) {
  const std::string card = to_string(chart.patient());
  return chart.name.empty() ? session.say("for {0}, whose name is not known here: doctor write --patient-name sets it"_t, {card})
                            : session.say("for {0} ({1})"_t, {chart.name, card});
}

std::set<TransactionHash> lost_records(DoctorSession& session, const Identity& patient) {
  roles::WriteSet step = session.step();
  const roles::RightId authorship = roles::agent::add_authorship(step, session.self().licence.licence, patient).id;
  std::vector<roles::agent::Right> rights = roles::agent::rights_of(step, patient);
  std::erase_if(rights, [&](const roles::agent::Right& one) { return one.key.id != authorship; });
  const Result<void> added = step.writes().empty() ? Result<void>() : session.write(step);
  const auto outcome = added.and_then([&] { return list_rights(session, rights); });
  if (!outcome || !outcome->failures.empty()) {
    const Failure& why = outcome ? outcome->failures.begin()->second : outcome.error();
    session.tell(Failure("could not check that the hospital still has your earlier records: {0}"_t, {why}));
    return {};
  }
  std::set<TransactionHash> lost;
  for (const roles::agent::Right& right : rights) {
    for (const roles::agent::Row& row : roles::agent::rows_beside(session.step(), right.key)) {
      const roles::agent::Cover* const cover = row.find(authorship);
      if (cover != nullptr && cover->standing == roles::agent::Standing::lost && row.state != roles::ItemState::erased)
        lost.insert(row.htxm.value());
    }
  }
  return lost;
}

Result<std::vector<PlannedRecord>> plan_records(DoctorSession& session, const Identity& patient, std::span<const RecordSource> sources,
                                                Repeats repeats) {
  const auto salt = roles::digest_salt(session.chains().member().table_key(), name_history_of(session.step(), patient).first);
  std::vector<PlannedRecord> read;
  read.reserve(sources.size());
  for (const RecordSource& source : sources) {
    TRY(read.emplace_back(), read_record(session, source, salt));
    read.back().replaces = source.note.replaces;
  }
  std::vector<roles::Written> before = roles::written_for(session.step(), patient);
  if (repeats != Repeats::just_delivered) TRY_VOID(plan_for_losses(session, patient, read, before, repeats));
  if (repeats == Repeats::written) return read;
  const roles::WrittenIndex index(before);
  std::set<Bytes32> seen;
  std::vector<PlannedRecord> all;
  for (PlannedRecord& planned : read) {
    if (const roles::Written* const same = index.with_digest(planned.digest)) planned.before = *same;
    if (planned.before || seen.insert(planned.digest).second) all.push_back(std::move(planned));
  }
  return all;
}

WrittenRow written_row_of(const DoctorSession& session, const roles::Written& one) {
  WrittenRow row{std::nullopt, to_hex(one.htxm), one.record.title.value};
  if (one.record.place) {
    row.place = to_text(*one.record.place);
    row.hospital = one.record.hospital(session.self().hospital()).name.value;
  } else if (const auto waiting = waiting_in_emergency(session, one.htxm); waiting && is_undelivered(session, *waiting)) {
    row.undelivered = true;
  }
  return row;
}

Result<std::vector<WrittenRow>> write_records(DoctorSession& session, const Chart& chart, std::span<const RecordSource> sources,
                                              Repeats repeats) {
  TRY(std::vector<PlannedRecord> all, plan_records(session, chart.patient(), sources, repeats));
  std::vector<WrittenRow> records;
  std::vector<PlannedRecord> fresh;
  std::vector<std::size_t> lines;  // where in the list the fresh ones stand
  for (PlannedRecord& one : all) {
    if (one.before) {
      records.push_back(written_row_of(session, *one.before));
      records.back().before = true;
      continue;
    }
    lines.push_back(records.size());
    records.emplace_back();
    fresh.push_back(std::move(one));
  }
  if (fresh.empty()) return records;
  TRY(roles::PendingDelivery pending, sign(session, chart, std::move(fresh)));
  TRY_VOID(deliver(session, pending, Delivery::first));
  const auto hashes = pending.hashes(session.self());
  for (std::size_t i = 0; i < hashes.size(); ++i)
    records[lines[i]] =
        written_row_of(session, {hashes[i], session.step().get(roles::written_records, {chart.patient(), hashes[i]}).value()});
  return records;
}

void add_written(const DoctorSession& session, const Chart& chart, std::vector<WrittenRow> records, Reported<WriteOutput>& report) {
  std::optional<std::uint64_t> batch;
  report.say(whom(session, chart));
  report.troubles.insert(report.troubles.end(), chart.judged.warnings.begin(), chart.judged.warnings.end());
  for (const WrittenRow& record : records) {
    const std::string place = record.place.value_or("");
    const bool is_before = record.before.has_value();
    if (!place.empty() && (!is_before || !batch)) batch = std::stoul(place.substr(0, place.find('.')));
    if (place.empty()) report.missing = "already signed and queued; `doctor sync` sends it, do not write it again"_t;
    if (record.undelivered)
      report.missing = "signed, but not delivered, because the emergency access has ended: record it in your hospital's own system"_t;
    const bool is_outside = record.hospital && *record.hospital != session.self().hospital().name.value;
    const std::string number = is_outside ? *record.hospital + ":" + place : place;
    const std::string shown = place.empty() ? session.say("waits"_t) : number, title = one_line(record.title);
    report.say(is_before ? session.say("{0}  {1} (written before)"_t, {shown, title}) : (shown + "  ").append(title));
  }
  report.output = {batch, to_string(chart.patient()), chart.name, chart.judged.warnings, std::move(records)};
}

}  // namespace caduceus
