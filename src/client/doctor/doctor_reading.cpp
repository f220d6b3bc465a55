#include "client/doctor/doctor_reading.h"

#include <fstream>

#include "client/network/light_session.h"
#include "core/crypto/record_body.h"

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

// Sends this request of a grant, which is on disk, and keeps what it brought.
Result<ReceivedRecords> send(DoctorSession& session, const roles::ReceivedGrant& grant, roles::GrantFetch& fetch,
                             const std::filesystem::path& out) {
  const Policy& policy = grant.content.grant.policy;
  RecordsRequest request{policy.hospital, fetch.sealed, {}, [&](const G1& t_a) { return fetch.requester.record_keys(t_a); }};
  for (const RecordPlace& place : fetch.requester.request().records.items) request.wanted.push_back({place, title_of(grant, place), {}});
  TRY(std::vector<ReceivedRecords> all, ask_hospitals(session, {std::move(request)}, out));
  ReceivedRecords& received = all.front();
  roles::WriteSet change = session.step();
  if (received.refusal) roles::refuse_fetch(change, policy.id, *received.refusal);
  if (received.answer) {
    roles::count_use(change, fetch);
    std::vector<roles::FetchedFile> files;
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
bool is_unchanged(const roles::FetchedFile& file) {
  std::error_code error;
  const std::uint64_t size = std::filesystem::file_size(file.file.value, error);
  if (error || size > UINT32_MAX) return false;
  RecordHasher hasher(file.salt, static_cast<std::uint32_t>(size));
  std::ifstream in(file.file.value, std::ios::binary);
  SecretBytes piece(std::size_t{1} << 20U);
  for (std::uint64_t left = size; left > 0;) {
    const std::size_t want = static_cast<std::size_t>(std::min<std::uint64_t>(left, piece.size()));
    in.read(reinterpret_cast<char*>(piece.expose().data()), static_cast<std::streamsize>(want));
    if (!in) return false;
    hasher.add(piece.expose().first(want));
    left -= want;
  }
  return hasher.finish() == file.record;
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
  const auto med = session.chains().med();
  if (!med) return true;  // they show as unverified
  const auto found = (*med)->find(hashes, &open.front()->hospital);
  std::vector<roles::FetchedFile> files;
  for (std::size_t i = 0; i < open.size(); ++i) {
    if (!found[i]) continue;
    if (!session.check_record(open[i]->file.record, open[i]->hospital, found[i]->terms)) return false;
    open[i]->file.on_chain = {found[i]->header.height, found[i]->is_final, found[i]->terms.doctor};
    files.push_back(open[i]->file);
  }
  roles::WriteSet change = session.step();
  roles::keep_files(change, id, std::move(files));
  TRY_VOID(session.write(change));
  return true;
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
  Reading reading;
  for (const RecordPlace& place : places.value_or(policy.records).items) {
    const auto kept = std::ranges::find(history->files.items, place, &roles::FetchedFile::place);
    if (kept == history->files.items.end()) return std::nullopt;
    const std::filesystem::path file = kept->file.value;
    if (file.parent_path() != folder || !is_unchanged(*kept)) return std::nullopt;
    reading.records.push_back({policy.hospital, title_of(*grant, place), out / file.filename(), *kept});
  }
  TRY(const bool is_good, verify_anew(session, id, reading.records));
  if (!is_good) return std::nullopt;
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

}  // namespace caduceus
