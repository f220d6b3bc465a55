#include "client/doctor/ended_rights.h"

#include "client/doctor/employment.h"
#include "client/doctor/grant_givers.h"
#include "client/doctor/readable_records.h"
#include "client/doctor/received_content.h"
#include "core/roles/doctor/doctor_deliveries.h"
#include "core/roles/doctor/doctor_rights.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

// An emergency would have to wait behind each attempt to reach a hospital that hangs.
constexpr std::uint64_t pause_after_silence = 120'000;  // ms

Result<void> ask_ended(DoctorSession& session, const Identity& hospital, const roles::HeldRights::mapped_type& rights,
                       roles::WriteSet& news) {
  TRY(const bool is_known, session.hospitals().has_protocol_3(hospital));
  session.hospitals().bind_key(hospital, session.self().ppub, session.self().keys.signing, session.random());
  for (auto next = rights.begin(); is_known && next != rights.end();) {
    roles::AskEnded ask;
    while (next != rights.end() && ask.rights.items.size() < roles::AskEnded::most) ask.rights.items.push_back(*next++);
    TRY(const auto ended, session.hospitals().ask<roles::EndedRights>(hospital, ask));
    roles::note_ended(news, hospital, ended);
  }
  return {};
}

// Returns the files of fetched records, "h1-2.3.json", and if wanted those in the folder of written ones.
std::vector<std::filesystem::path> copies_on_disk(const DoctorSession& session, bool with_written) {
  std::vector<std::filesystem::path> all;
  std::error_code none;
  const std::filesystem::path received = std::filesystem::canonical(session.folder() / received_folder, none);
  for (const auto& folder : std::filesystem::directory_iterator(received, none)) {
    if (folder.is_symlink(none)) continue;
    const bool is_written = folder.path().filename() == written_folder(session).filename();
    if (is_written && !with_written) continue;
    for (const auto& file : std::filesystem::directory_iterator(folder, none)) {
      const std::string stem = file.path().stem().string();
      if (is_written || parse_places(session, stem.substr(stem.rfind('-') + 1)).value_or(std::vector<RecordPlace>()).size() == 1)
        all.push_back(file);
    }
  }
  return all;
}

Result<void> remove_copy(const std::filesystem::path& file) {
  std::error_code error;
  std::filesystem::remove(file, error);
  if (error) return failure("cannot write {0}: {1}", {file.string(), Failure(error.message())});
  return {};
}

Result<void> remove_erased_written(const roles::WriteSet& view, const ReaderTerms& terms) {
  Result<void> done;
  view.for_each_under(roles::known_erasures, encode(terms.hospital), [&](const auto& key, Byte /*value*/) {
    if (const std::filesystem::path file = written_copy(view, terms.written, key.second); !file.empty()) done = remove_copy(file);
    return done.has_value();
  });
  return done;
}

Result<void> tidy_copies(const DoctorSession& session) {
  const TokenTerms everybody;
  ReaderTerms terms = ReaderTerms::of(session, everybody);
  terms.licensed_until = Time(UINT64_MAX);  // a licence that is renewed late loses nothing
  const roles::WriteSet view = session.step();
  TRY_VOID(remove_erased_written(view, terms));
  std::set<std::filesystem::path> covered = files_of(records_under_rights(view, terms));
  // The doctor's own copies are gone through once, for the plain ones of earlier releases.
  const std::filesystem::path marker = session.folder() / "copies-encrypted";
  std::error_code error;
  const bool is_first = !std::filesystem::exists(marker, error);
  if (is_first) {
    // An author cannot fetch these again, so they stay for a reinstatement.
    for (const auto& [id, file] : written_copies(terms.written)) {
      if (decode<TransactionHash>(from_hex(id).value_or(Bytes()))) covered.insert(std::filesystem::canonical(file, error));
    }
  }
  for (const std::filesystem::path& file : copies_on_disk(session, is_first)) {
    if (!covered.contains(file)) {
      TRY_VOID(remove_copy(file));
    } else if (const CopyReader copy(file, &session.copies_key()); !copy.is_encrypted() && copy.size() <= longest_copy_shown) {
      TRY_VOID(encrypt_copy(file, file, session.copies_key()));
    }
  }
  return is_first ? write_durably(marker, {}, IfExists::replace) : Result<void>();
}

void check_these(DoctorSession& session, const roles::HeldRights& rights, bool must_tidy, std::vector<std::string>& troubles) {
  roles::WriteSet news = session.step();
  const Result<bool> is_dismissed = ask_dismissal(session.chains().sup(), session.self().licence.licence);
  if (is_dismissed) roles::note_dismissal(news, *is_dismissed);
  for (const auto& [hospital, some] : rights) {
    if (some.empty()) continue;
    const bool is_paused = distance(session.silent_since[hospital], session.now()) < pause_after_silence;
    if (!is_paused && ask_ended(session, hospital, some, news)) continue;
    if (!is_paused) session.silent_since[hospital] = session.now();
    troubles.push_back(session.say(Phrase::rights_not_asked, {hospital.name.value}));
  }
  const bool has_news = !news.writes().empty();
  auto done = has_news ? session.write(news) : Result<void>();
  // SUP's answer is refused as too old by a clock that has jumped ahead, and then nothing is deleted.
  if (done && is_dismissed.has_value() && (has_news || must_tidy)) done = tidy_copies(session);
  if (done) done = ask_grant_givers(session);
  if (!done) troubles.push_back(session.say(done.error()));
}

}  // namespace

std::vector<Identity> authored_patients(const roles::WriteSet& view) {
  std::vector<Identity> all;
  for (Bytes first;;) {
    const std::size_t before = all.size();
    view.for_each_from(roles::written_records, {}, first, [&](const auto& key, const roles::WrittenRecord& /*record*/) {
      all.push_back(key.first);
      return false;
    });
    if (all.size() == before) return all;
    first = encode(all.back());
    first.resize(first.size() + sizeof(TransactionHash) + 1, UINT8_MAX);  // after all keys of this patient
  }
}

void check_rights(DoctorSession& session, const std::optional<Identity>& patient, std::vector<std::string>& troubles) {
  roles::HeldRights rights = roles::held_rights(session.step(), session.now());
  if (patient) {
    for (auto& [hospital, some] : rights) std::erase_if(some, [&](const auto& right) { return right.first != patient; });
    if (session.step().has_under(roles::written_records, encode(*patient))) rights[session.self().hospital()].emplace(*patient, Bytes32{});
  }
  check_these(session, rights, false, troubles);
}

void check_all_copies(DoctorSession& session, std::vector<std::string>& troubles) {
  roles::HeldRights rights = roles::held_rights(session.step(), session.now());
  for (const Identity& patient : authored_patients(session.step())) rights[session.self().hospital()].emplace(patient, Bytes32{});
  check_these(session, rights, true, troubles);
}

}  // namespace caduceus
