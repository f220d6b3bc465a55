// caduceus doctor fetch: reads what a patient granted (docs/protocol.md §6), as doctor_reading.h says.
#include <nlohmann/json.hpp>

#include "client/doctor/doctor_delivery.h"
#include "client/doctor/doctor_operations.h"
#include "client/doctor/doctor_reading.h"
#include "client/doctor/ended_rights.h"
#include "client/doctor/received_content.h"
#include "client/doctor/record_statuses.h"
#include "client/operation/operation.h"
#include "core/base/shown_text.h"
#include "core/crypto/answer.h"
#include "core/roles/doctor/doctor_rights.h"

namespace caduceus {
namespace {

std::string title_of(const roles::ReceivedGrant& grant, const RecordPlace& place) {
  const auto& records = grant.content.grant.policy.records.items;
  const auto found = std::ranges::find(records, place);
  return found == records.end() ? "" : grant.content.titles.items.at(static_cast<std::size_t>(found - records.begin())).value;
}

Result<roles::ReceivedGrant> grant_of(DoctorSession& session, const roles::GrantId& id) {
  auto grant = session.step().get(roles::doctor_grants, id);
  if (!grant) return session.refused(session.say(Phrase::the_grant, {to_hex(id)}), Reject::grant_unknown);
  return *std::move(grant);
}

// Begins the handshakes of a fetch side by side.
void connect_for_fetch(DoctorSession& session, const Policy& policy) {
  session.hospitals().connect_ahead(policy.hospital);
  session.med().connect_ahead(policy.hospital);
  session.med().connect_ahead(session.self().hospital());
  if (const auto card = session.step().get(roles::doctor_patients, policy.patient)) session.hospitals().connect_ahead(card->relay);
}

// Tells the patient of a request that the hospital has answered. Failure: the disk fails.
Result<void> tell_patient(DoctorSession& session, const GrantRequest& request) {
  roles::WriteSet change = session.step();
  roles::report_access(change, session.self(), request, session.now(), session.random());
  TRY_VOID(session.write(change));
  if (const auto posted = session.post(); !posted) session.tell(session.say(posted.error()));
  return {};
}

// Sends this request of a grant, which is on disk, and keeps what it brought.
Result<ReceivedRecords> send(DoctorSession& session, const roles::ReceivedGrant& grant, roles::GrantFetch& fetch,
                             const std::filesystem::path& out) {
  const Policy& policy = grant.content.grant.policy;
  RecordsRequest request{
      policy.patient, policy.hospital, fetch.sealed, {}, [&](const G1& t_a) { return fetch.requester.record_keys(t_a); }};
  for (const RecordPlace& place : fetch.requester.request().records.items) request.wanted.push_back({place, title_of(grant, place), {}});
  Result<void> told;
  request.meanwhile = [&] { told = tell_patient(session, fetch.requester.request()); };
  TRY(std::vector<ReceivedRecords> all, ask_hospitals(session, {std::move(request)}, out));
  TRY_VOID(told);
  ReceivedRecords& received = all.front();
  roles::WriteSet change = session.step();
  if (received.refusal) roles::refuse_fetch(change, policy.id, *received.refusal);
  if (received.answer) {
    roles::count_use(change, fetch);
    std::vector<roles::FetchedFile> files;
    files.reserve(received.records.size());
    for (const FetchedRecord& one : received.records) files.push_back(one.file);
    roles::keep_files(change, policy.id, std::move(files));
    if (!received.is_cut) roles::finish_fetch(change, fetch, *received.answer);
  }
  TRY_VOID(session.write(change));
  return std::move(received);
}

Result<ReceivedRecords> fetch_these(DoctorSession& session, const roles::ReceivedGrant& grant, const RecordPlaces& wanted,
                                    const std::filesystem::path& out) {
  const Policy& policy = grant.content.grant.policy;
  connect_for_fetch(session, policy);
  TRY(const MemberAccount account, session.account_of(policy.hospital));
  roles::WriteSet change = session.step();
  auto fetch =
      roles::begin_fetch(change, session.self(), grant.content.grant, wanted, account.sealing_key, session.now(), session.random());
  if (!fetch) return session.refused(session.say(Phrase::the_grant, {to_hex(policy.id)}), fetch.error());
  TRY_VOID(session.write(change));
  return send(session, grant, *fetch, out);
}

// Finds out which records a hospital of release 0.1.0 does not have any more. It counts no use when it refuses: so all
// but one are asked for first, and one by one only if several are gone.
Result<Reading> fetch_without_erased(DoctorSession& session, const roles::ReceivedGrant& grant, const RecordPlaces& wanted,
                                     const std::filesystem::path& out) {
  const Identity& hospital = grant.content.grant.policy.hospital;
  const auto missing = [&](const RecordPlace& place, Reject reason) {
    const std::string what = session.say(Phrase::record_of, {to_text(place), hospital.name.value});
    return MissingRecord{hospital, place, title_of(grant, place), session.refused(what, reason).value().message, std::string(name(reason))};
  };
  const std::size_t most = std::min(most_alone, wanted.items.size());
  Reading reading;
  for (std::size_t i = 0; i < most; ++i) {
    RecordPlaces others = wanted;
    others.items.erase(others.items.begin() + static_cast<std::ptrdiff_t>(i));
    TRY(ReceivedRecords received, fetch_these(session, grant, others, out));
    if (received.is_refused_as_gone()) continue;
    reading.add(std::move(received));
    reading.missing.push_back(missing(wanted.items[i], Reject::record_erased));
    return reading;
  }
  for (std::size_t i = 0; i < wanted.items.size(); ++i) {
    const RecordPlace& place = wanted.items[i];
    if (i < most) {
      TRY(ReceivedRecords received, fetch_these(session, grant, {{place}}, out));
      reading.add(std::move(received));
    } else {
      const std::string why = session.say(Phrase::ask_for_it_alone, {hospital.name.value});
      reading.missing.push_back({hospital, place, title_of(grant, place), why, std::string(MissingRecord::not_asked)});
    }
  }
  return reading;
}

// Whether a file has the bytes that were fetched.
bool is_unchanged(const DoctorSession& session, const roles::FetchedFile& file) {
  CopyReader reader(file.file.value, &session.copies_key());
  if (reader.size() > UINT32_MAX) return false;
  RecordHasher hasher(file.salt, static_cast<std::uint32_t>(reader.size()));
  while (const auto piece = reader.next()) {
    if (piece->size() == 0) return hasher.finish() == file.record;
    hasher.add(piece->expose());
  }
  return false;
}

// Takes over what MED has by now of records that were not anchored when they came. False: one of them is not what its
// doctor signed.
Result<bool> verify_anew(DoctorSession& session, const roles::GrantId& id, std::vector<FetchedRecord>& records) {
  std::vector<FetchedRecord*> open;
  std::vector<TransactionHash> hashes;
  for (FetchedRecord& one : records) {
    if (one.is_verified()) continue;
    open.push_back(&one);
    hashes.push_back(one.file.htxm);
  }
  if (open.empty()) return true;
  const auto places = session.med().find(hashes, open.front()->hospital);
  if (!places) return true;  // they show as unverified
  const auto& found = *places;
  std::vector<roles::FetchedFile> files;
  for (std::size_t i = 0; i < open.size(); ++i) {
    if (!found[i]) continue;
    if (!session.check_record(open[i]->file.record, open[i]->hospital, found[i]->proof.terms)) return false;
    open[i]->file.on_chain = {found[i]->header.height, found[i]->is_final, found[i]->proof.terms.doctor};
    files.push_back(open[i]->file);
  }
  roles::WriteSet change = session.step();
  roles::keep_files(change, id, std::move(files));
  TRY_VOID(session.write(change));
  return true;
}

struct FetchInput {
  std::string grant;
  std::vector<std::string> records;
  std::filesystem::path out;
  bool again = false;
  bool is_new = false;

  void declare(const Command& command) {
    command.add_option("--grant", grant, "The grant's id or its prefix").required();
    const Option which = command.add_option("--records", records, "Only these records of the grant: 1.1,1.3");
    command.add_option("--out", out, "The directory in which to save the records").required().makes_file();
    const Option repeats = command.add_flag("--again", again, "Resend this grant's latest request unchanged").excludes(which);
    command.add_flag("--new", is_new, "Fetch the records even if they are already in the directory; this counts as a use")
        .excludes(repeats);
  }
};

Result<roles::GrantId> grant_named(const DoctorSession& session, const std::string& text) {
  const std::string digits = trimmed_id(text);
  const Bytes prefix = from_hex(digits.substr(0, digits.size() / 2 * 2)).value_or(Bytes());
  const auto id = choose_id(text, roles::grant_ids_under(session.step(), prefix));
  if (!id) return session.refused(session.say(Phrase::the_grant, {one_line(text)}), Reject::grant_unknown);
  return *id;
}

// Reads "1.1, 1.3" and "h2:1.1". Nothing: all of the grant's are meant.
Result<std::optional<RecordPlaces>> places_of(const DoctorSession& session, const FetchInput& input, const roles::GrantId& id) {
  if (input.records.empty()) return std::nullopt;
  const std::string hospital = session.step().get(roles::doctor_grants, id)->content.grant.policy.hospital.name.value;
  std::string text;
  for (const std::string& one : input.records) text += trimmed_id(one) + ",";
  std::vector<RecordPlace> places;
  for (std::string_view rest = text; !rest.empty();) {
    std::string_view one = rest.substr(0, rest.find(','));
    rest.remove_prefix(one.size() + 1);
    const std::size_t colon = one.find(':');
    if (colon != std::string_view::npos && one.substr(0, colon) != hospital) {
      return session.fail(Phrase::grant_of_hospital, {std::string(one), hospital});
    }
    if (colon != std::string_view::npos) one.remove_prefix(colon + 1);
    TRY(const std::vector<RecordPlace> read, parse_places(session, std::string(one)));
    places.insert(places.end(), read.begin(), read.end());
  }
  std::ranges::sort(places);
  places.erase(std::ranges::unique(places).begin(), places.end());
  if (places.empty() || places.size() > most_records_at_once) return session.refused("--records", Reject::policy_records);
  return RecordPlaces{std::move(places)};
}

struct FetchOutput {
  Flattened<ReceivedRows> received;
  Omittable<bool> kept{};
  Omittable<bool> repeated{};
  CADUCEUS_KEYS(FetchOutput, received, kept, repeated);
};

// Ends a report with what was read. `is_kept`: it lay in the folder already.
Reported<FetchOutput> with_reading(const DoctorSession& session, const Reading& reading, bool is_kept, Reported<FetchOutput> report) {
  report.output = {received_rows(session, reading.records, reading.missing), is_kept};
  if (is_kept) report.say(session.say(Phrase::lies_here_already));
  add_records(session, reading.records, report);
  report.missing = what_is_missing(session, reading.missing);
  return report;
}

// Returns what lies in the folder already; nothing: the hospital has to be asked.
Result<std::optional<Reading>> look_in_folder(DoctorSession& session, const FetchInput& input, const roles::GrantId& id,
                                              const std::optional<RecordPlaces>& places, Report& report) {
  if (input.is_new || !session.step().get(roles::doctor_grant_histories, id)) return std::nullopt;
  const Policy policy = session.step().get(roles::doctor_grants, id)->content.grant.policy;
  connect_for_fetch(session, policy);
  check_rights(session, policy.patient, report.troubles);
  return fetched_before(session, id, places, input.out);
}

Result<Reported<FetchOutput>> repeat(DoctorSession& session, const FetchInput& input, const roles::GrantId& id,
                                     Reported<FetchOutput> report) {
  TRY(const auto reading, fetch_again(session, id, input.out));
  if (reading) return with_reading(session, *reading, false, std::move(report));
  report.output.repeated = true;
  report.say(session.say(Phrase::same_answer));
  return report;
}

Result<Reported<FetchOutput>> fetch(DoctorSession& session, const FetchInput& input) {
  Reported<FetchOutput> report;
  deliver_first(session, report);
  TRY(const roles::GrantId id, grant_named(session, input.grant));
  if (input.again) return repeat(session, input, id, std::move(report));
  TRY(const auto places, places_of(session, input, id));
  TRY(const auto before, look_in_folder(session, input, id, places, report));
  if (before) {
    const Policy policy = session.step().get(roles::doctor_grants, id)->content.grant.policy;
    std::vector<TransactionHash> hashes;
    for (const FetchedRecord& one : before->records) hashes.push_back(one.file.htxm);
    if (const auto asked = ask_statuses(session, policy.hospital, policy.patient, hashes); !asked) {
      report.troubles.push_back(session.say(Phrase::statuses_not_asked, {policy.hospital.name.value, session.say(asked.error())}));
    }
    return with_reading(session, *before, true, std::move(report));
  }
  TRY(const Reading reading, fetch_granted(session, id, places, input.out));
  return with_reading(session, reading, false, std::move(report));
}

}  // namespace

void Reading::add(ReceivedRecords received) {
  std::ranges::move(received.records, std::back_inserter(records));
  std::ranges::move(received.missing, std::back_inserter(missing));
}

Result<Reading> fetch_granted(DoctorSession& session, const roles::GrantId& id, const std::optional<RecordPlaces>& places,
                              const std::filesystem::path& out) {
  TRY(const roles::ReceivedGrant grant, grant_of(session, id));
  const RecordPlaces wanted = places.value_or(grant.content.grant.policy.records);
  TRY(ReceivedRecords received, fetch_these(session, grant, wanted, out));
  const bool may_have_others =
      received.is_refused_as_gone() && wanted.items.size() > 1 && refuses_all_for_one(session, grant.content.grant.policy.hospital);
  if (may_have_others) return fetch_without_erased(session, grant, wanted, out);
  Reading reading;
  reading.add(std::move(received));
  return reading;
}

Result<std::optional<Reading>> fetched_before(DoctorSession& session, const roles::GrantId& id, const std::optional<RecordPlaces>& places,
                                              const std::filesystem::path& out) {
  const roles::WriteSet view = session.step();
  const auto grant = view.get(roles::doctor_grants, id);
  const auto history = view.get(roles::doctor_grant_histories, id);
  if (!grant || !history) return std::nullopt;
  const Policy& policy = grant->content.grant.policy;
  const std::filesystem::path folder = std::filesystem::absolute(out / "x").lexically_normal().parent_path();
  const std::set<std::filesystem::path> readable = files_of(readable_records(session, policy.patient));
  Reading reading;
  for (const RecordPlace& place : places.value_or(policy.records).items) {
    const auto kept = std::ranges::find(history->files.items, place, &roles::FetchedFile::place);
    if (kept == history->files.items.end()) return std::nullopt;
    const std::filesystem::path file = kept->file.value;
    // Asking for an erased record would cost a use, and bring nothing.
    if (view.get(roles::known_erasures, {policy.hospital, kept->htxm})) {
      const std::string why = session.say(Failure::of(Reject::record_erased));
      reading.missing.push_back({policy.hospital, place, title_of(*grant, place), why, std::string(name(Reject::record_erased))});
      continue;
    }
    std::error_code gone;
    if (file.parent_path() != folder || !readable.contains(std::filesystem::canonical(file, gone)) || !is_unchanged(session, *kept))
      return std::nullopt;
    TRY(std::filesystem::path given, unpack_original(session, out / file.filename()));
    reading.records.push_back({policy.hospital, title_of(*grant, place), std::move(given), *kept});
  }
  TRY(const bool is_good, verify_anew(session, id, reading.records));
  if (!is_good || reading.records.empty()) return std::nullopt;
  return reading;
}

Result<std::optional<Reading>> fetch_again(DoctorSession& session, const roles::GrantId& id, const std::filesystem::path& out) {
  TRY(const roles::ReceivedGrant grant, grant_of(session, id));
  const Identity& hospital = grant.content.grant.policy.hospital;
  auto asked = session.step().get(roles::doctor_fetches, id);
  if (!asked) return session.refused(session.say(Phrase::nothing_asked), Reject::request_unknown);
  if (!asked->opened) {
    TRY(ReceivedRecords received, send(session, grant, *asked, out));
    Reading reading;
    reading.add(std::move(received));
    return reading;
  }
  TRY(roles::RecordResponse response, session.hospitals().exchange(hospital, roles::AskRecords{asked->sealed}));
  const auto answer = RecordsAnswer::of(response);
  if (!answer) {
    if (const auto* const refusal = std::get_if<Refusal>(&response)) {
      roles::WriteSet change = session.step();
      roles::note_refusal(change, id, *refusal);
      TRY_VOID(session.write(change));
    }
    return RecordsClient::unexpected(hospital, response);
  }
  if (*asked->opened != answer->hash()) return session.fail(Phrase::another_answer, {hospital.name.value});
  return std::nullopt;
}

void add_fetching(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "fetch", "Fetch the records of a grant, and verify them against the chain",
                            "doctor fetch --dir dr-lee --grant 3f… --records 1.1,1.2 --out fetched", fetch));
}

}  // namespace caduceus
