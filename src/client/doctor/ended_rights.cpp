#include "client/doctor/ended_rights.h"

#include "client/doctor/employment.h"
#include "client/doctor/grant_givers.h"
#include "client/doctor/readable_records.h"
#include "client/doctor/received_content.h"
#include "core/roles/doctor/doctor_deliveries.h"
#include "core/roles/doctor/doctor_rights.h"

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

// Returns the files of fetched records, "h1-2.3.json", and those in the folder of written ones.
std::vector<std::filesystem::path> copies_on_disk(const DoctorSession& session) {
  std::vector<std::filesystem::path> all;
  std::error_code none;
  const std::filesystem::path received = std::filesystem::canonical(session.folder() / received_folder, none);
  for (const auto& folder : std::filesystem::directory_iterator(received, none)) {
    if (folder.is_symlink(none)) continue;
    const bool is_written = folder.path().filename() == written_folder(session).filename();
    for (const auto& file : std::filesystem::directory_iterator(folder, none)) {
      const std::string stem = file.path().stem().string();
      if (is_written || parse_places(session, stem.substr(stem.rfind('-') + 1)).value_or(std::vector<RecordPlace>()).size() == 1)
        all.push_back(file);
    }
  }
  return all;
}

Result<void> tidy_copies(const DoctorSession& session) {
  const TokenTerms everybody;
  ReaderTerms terms = ReaderTerms::of(session, everybody);
  terms.licensed_until = Time(UINT64_MAX);  // a licence that is renewed late loses nothing
  const roles::WriteSet view = session.step();
  std::set<std::filesystem::path> covered = files_of(readable_records(view, terms));
  // An author cannot fetch these again, so they stay for a reinstatement.
  std::error_code error;
  for (const auto& [id, file] : written_copies(terms.written)) {
    const auto htxm = decode<TransactionHash>(from_hex(id).value_or(Bytes()));
    if (htxm && !view.get(roles::known_erasures, {terms.hospital, *htxm})) covered.insert(std::filesystem::canonical(file, error));
  }
  for (const std::filesystem::path& file : copies_on_disk(session)) {
    if (!covered.contains(file)) {
      std::filesystem::remove(file, error);
      if (error) return failure("cannot write {0}: {1}", {file.string(), Failure(error.message())});
    } else if (const CopyReader copy(file, &session.copies_key()); !copy.is_encrypted() && copy.size() <= longest_copy_shown) {
      TRY_VOID(encrypt_copy(file, file, session.copies_key()));
    }
  }
  return {};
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

// Adds the patients whose encoded names begin with `prefix`, if the doctor has written for them.
void add_authored(const DoctorSession& session, ByteView prefix, roles::HeldRights& rights) {
  session.step().for_each_under(roles::written_records, prefix, [&](const auto& key, const roles::WrittenRecord& /*record*/) {
    rights[session.self().hospital()].emplace(key.first, Bytes32{});
    return true;
  });
}

}  // namespace

void check_rights(DoctorSession& session, const std::optional<Identity>& patient, std::vector<std::string>& troubles) {
  roles::HeldRights rights = roles::held_rights(session.step(), session.now());
  if (patient) {
    for (auto& [hospital, some] : rights) std::erase_if(some, [&](const auto& right) { return right.first != patient; });
    add_authored(session, encode(*patient), rights);
  }
  check_these(session, rights, false, troubles);
}

void check_all_copies(DoctorSession& session, std::vector<std::string>& troubles) {
  roles::HeldRights rights = roles::held_rights(session.step(), session.now());
  add_authored(session, {}, rights);
  check_these(session, rights, true, troubles);
}

}  // namespace caduceus
