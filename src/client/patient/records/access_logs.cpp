#include "client/patient/records/access_logs.h"

#include <set>

#include "client/patient/records/earlier_keys.h"
#include "client/patient/records/opaque_logs.h"
#include "client/patient/session/wallet.h"
#include "core/roles/patient/audit/author_reads.h"
#include "core/roles/patient/audit/emergency_scan.h"
#include "core/roles/patient/audit/patient_access_list.h"
#include "core/roles/patient/emergency/patient_index.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/records/scan_cursor.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

Result<void> keep_author_reads(Wallet& wallet, const Identity& hospital, std::span<const roles::SignedLogEntry> entries) {
  if (entries.empty()) return {};
  TRY(const roles::Party keeper, wallet.party(hospital));
  roles::WriteSet step = wallet.step();
  std::map<Identity, std::optional<VerificationKey>> keys;
  for (const roles::SignedLogEntry& entry : entries) {
    const auto* const request = std::get_if<roles::AuthorRequest>(&entry.entry.request);
    if (request == nullptr) return failure("its audit log was rejected"_t, Reject::access_log);
    const auto [author, is_new] = keys.try_emplace(request->licence.licence.doctor);
    if (is_new) {
      TRY(const auto party, wallet.find_party(author->first));
      if (party) author->second = party->key;
    }
    const auto taken = pat::take_author_read(step, wallet.self(), keeper.key, entry, author->second);
    if (!taken) return failure("its audit log was rejected"_t, taken.error());
  }
  return wallet.commit(step);
}

// The last known entry is asked for again. A restored hospital lacks it, and gives its number to another.
// Asks for the audit log entries of doctors who read their own records (docs/protocol.md §17).
RecordsClient::Call author_log_call(const roles::WriteSet& step, const Identity& hospital) {
  const auto last = step.get(pat::last_author_reads, hospital);
  return {hospital, roles::AskAuthorReads{last ? last->number - 1 : 0}};
}

// Takes the answer to that call, and asks for the pages after it.
Result<void> take_author_log(Wallet& wallet, const RecordsClient::Call& call) {
  TRY(roles::AuthorReads page, call.result<roles::AskAuthorReads>());
  std::vector<roles::SignedLogEntry>& entries = page.entries.items;
  const auto last = wallet.step().get(pat::last_author_reads, call.hospital);
  std::size_t known = last && !entries.empty() && roles::entry_hash(entries.front().entry) == last->hash ? 1 : 0;
  if (last && known == 0) {
    TRY(page, wallet.hospitals().ask(call.hospital, roles::AskAuthorReads{0}));
  }
  for (std::uint64_t after = 0;; known = 0) {
    TRY_VOID(keep_author_reads(wallet, call.hospital, std::span(entries).subspan(known)));
    if (page.is_all) return {};
    if (entries.empty() || entries.back().entry.number <= after) return failure("its audit log was rejected"_t, Reject::access_log);
    after = entries.back().entry.number;
    TRY(page, wallet.hospitals().ask(call.hospital, roles::AskAuthorReads{after}));
  }
}

// Takes the answer to a first AskExcerptReads, and asks for the pages after it. A wallet always asks from the start, because reads are
// rare, and a move from earlier keys brings old ones.
Result<void> take_excerpt_reads(Wallet& wallet, const RecordsClient::Call& call) {
  constexpr int most_pages = 16;
  TRY(roles::ExcerptReads page, call.result<roles::AskExcerptReads>());
  for (int i = 0; i < most_pages; ++i) {
    roles::WriteSet step = wallet.step();
    for (const roles::ExcerptRead& read : page.items) pat::take_excerpt_read(step, call.hospital, read);
    if (!step.writes().empty()) TRY_VOID(wallet.commit(step));
    if (page.items.size() < roles::most_excerpt_reads) return {};
    // The next page may begin with further reads of the same millisecond.
    const Time after(std::max<std::uint64_t>(page.items.back().time.value(), 1) - 1);
    TRY(page, wallet.hospitals().ask(call.hospital, roles::AskExcerptReads{after}));
  }
  return failure("its audit log was rejected"_t, Reject::access_log);
}

using HospitalCalls = std::vector<RecordsClient::Call>;

// Lists the linked hospitals, and those that hold the keyslot. Any member may have helped to open a keyslot of version 3,
// since a doctor can bring it. After an unlock, any member may have served an excerpt.
std::set<Identity> log_keepers(Wallet& wallet) {
  const roles::WriteSet step = wallet.step();
  const auto visited = pat::visited(step);
  std::set<Identity> all(visited.begin(), visited.end());
  const auto vault = pat::vault_of(step);
  if (vault && vault->slot.keyslot) all.insert(vault->holders.items.begin(), vault->holders.items.end());
  if ((vault && !vault->slot.keyslot) || pat::has_unlock_request(step)) {
    const std::vector<Identity> members = wallet.chains().hospitals();
    all.insert(members.begin(), members.end());
  }
  return all;
}

roles::RecordRequest log_request(const roles::WriteSet& step, const Identity& hospital, std::uint64_t after) {
  if (!pat::visit_at(step, hospital)) return roles::AskOpenings{after};
  return roles::AskAccesses{after};
}

HospitalCalls ask_for_logs(Wallet& wallet, const std::set<Identity>& hospitals) {
  const roles::WriteSet step = wallet.step();
  HospitalCalls calls;
  calls.reserve(hospitals.size());
  for (const Identity& one : hospitals) calls.push_back({one, log_request(step, one, pat::ask_log_after(step, one))});
  wallet.hospitals().exchange_each(calls);
  return calls;
}

Result<void> take_log_page(Wallet& wallet, const Identity& hospital, const roles::Accesses& page) {
  roles::WriteSet step = wallet.step();
  if (!page.entries.items.empty()) {
    TRY(const roles::Party party, wallet.party(hospital));
    for (const roles::SignedLogEntry& entry : page.entries.items) {
      const auto taken = pat::take_entry(step, wallet.self(), party.key, entry);
      if (!taken) return failure("its audit log was rejected"_t, taken.error());
    }
  }
  if (page.is_all) pat::compare_reports(step, hospital);
  return step.writes().empty() ? Result<void>() : wallet.commit(step);
}

// Takes the first page of a log, and asks for those after it.
Result<void> take_log(Wallet& wallet, RecordsClient::Call& call) {
  for (std::uint64_t after = pat::ask_log_after(wallet.step(), call.hospital);;) {
    if (!call.response) return tl::unexpected(call.response.error());
    const auto* const page = call.answer<roles::Accesses>();
    if (page == nullptr) return RecordsClient::unexpected(call.hospital, *call.response);
    TRY_VOID(take_log_page(wallet, call.hospital, *page));
    if (page->is_all) return {};
    const std::uint64_t read = page->entries.items.empty() ? after : page->entries.items.back().entry.of_patient;
    if (read <= after) return failure("its audit log was rejected"_t, Reject::access_log);
    after = read;
    call.response = wallet.hospitals().exchange(call.hospital, log_request(wallet.step(), call.hospital, after));
  }
}

// Lists the accounts on SUP that the checking of these logs will read.
std::vector<Bytes> accounts_needed_for(Wallet& wallet, const HospitalCalls& logs) {
  const roles::WriteSet step = wallet.step();
  std::set<Identity> signers = pat::doctors_to_verify(step);
  for (const RecordsClient::Call& call : logs) {
    const auto* const page = call.answer<roles::Accesses>();
    if (page == nullptr) continue;
    for (const roles::SignedLogEntry& one : page->entries.items) {
      signers.insert(call.hospital);
      if (const auto logged = decode<pat::LoggedAccess>(encode(one))) signers.insert(logged->licence().doctor);
    }
  }
  std::vector<Bytes> keys;
  for (const Identity& one : signers) {
    if (!step.has_under(pat::correspondents, encode(one))) keys.push_back(sup::StateKey::account(one));
  }
  if (pat::has_begun_scan(step)) return keys;
  if (const auto account = wallet.account()) keys.push_back(sup::StateKey::patient_account((*account)->terms.account));
  return keys;
}

// Binds the key, and lets the linked hospitals confirm that the scan lacked no record. What fails is done the next time.
// Authors' reads and those of excerpts are fetched in the same round trip.
void conclude_with_hospitals(Wallet& wallet, const HospitalCalls& logs, std::vector<Message>& troubles) {
  roles::WriteSet step = wallet.step();
  HospitalCalls calls;
  std::vector<std::size_t> author_calls;  // Each is followed by the call for the opaque entries.
  const bool was_unlocked = pat::has_unlock_request(step);
  for (const RecordsClient::Call& log : logs) {
    if (log.answer<roles::Accesses>() == nullptr) continue;
    if (was_unlocked) calls.push_back({log.hospital, roles::AskExcerptReads{}});
    auto binding = wallet.hospitals().key_binding(log.hospital, wallet.self().ppub, wallet.self().keys.signing, wallet.rng());
    if (binding) calls.push_back({log.hospital, *std::move(binding)});
    if (!pat::visit_at(step, log.hospital)) continue;
    author_calls.push_back(calls.size());
    calls.push_back(author_log_call(step, log.hospital));
    calls.push_back(opaque_log_call(step, log.hospital));
    calls.push_back(earlier_log_call(step, log.hospital));
    calls.push_back({log.hospital, roles::AskHistory{pat::cursor_at(step, log.hospital).after}});
  }
  wallet.hospitals().exchange_each(calls);
  for (const RecordsClient::Call& call : calls) {
    const auto* const page = call.answer<roles::History>();
    if (page != nullptr && page->is_all && pat::missed_records(step, call.hospital, *page).empty())
      pat::note_all_records_known(step, call.hospital);
  }
  if (!step.writes().empty()) static_cast<void>(wallet.commit(step));
  for (const std::size_t i : author_calls) {
    const RecordsClient::Call& call = calls[i];
    const auto read = take_author_log(wallet, call).and_then([&] { return take_opaque_log(wallet, calls[i + 1]); });
    if (!read) troubles.push_back(short_name(call.hospital) + ": " + read.error());
  }
  if (const auto read = read_earlier_logs(wallet, calls); !read) troubles.push_back(read.error());
  for (const RecordsClient::Call& call : calls) {
    if (!call.request.is<roles::AskExcerptReads>()) continue;
    if (const auto read = take_excerpt_reads(wallet, call); !read) troubles.push_back(short_name(call.hospital) + ": " + read.error());
  }
  // The earlier logs may have shown the first unlock.
  if (!was_unlocked && pat::has_unlock_request(wallet.step())) refresh_excerpt_reads(wallet);
}

Result<void> verify_signers(Wallet& wallet) {
  roles::WriteSet step = wallet.step();
  for (const Identity& doctor : pat::doctors_to_verify(step)) {
    TRY(const auto party, wallet.find_party(doctor));
    pat::verify_requests(step, wallet.self().ppub, doctor, party ? std::optional(party->key) : std::nullopt);
  }
  // In the same step, so that no list shows another device's grant as forged.
  pat::adopt_logged_grants(step, wallet.rng());
  return step.writes().empty() ? Result<void>() : wallet.commit(step);
}

// No hospital links to a patient before that block.
Result<Height> account_opened(Wallet& wallet) {
  const auto account = wallet.account();
  if (!account) return Height(0);
  TRY(const auto on_sup, wallet.chains().sup().patient_account((*account)->terms.account));
  return on_sup.value ? on_sup.value->opened : on_sup.height;
}

}  // namespace

Result<void> read_access_log(Wallet& wallet, const Identity& hospital) {
  if (!log_keepers(wallet).contains(hospital)) return {};
  TRY_VOID(take_log(wallet, ask_for_logs(wallet, {hospital}).front()));
  if (!pat::visit_at(wallet.step(), hospital)) return {};
  HospitalCalls authors{author_log_call(wallet.step(), hospital)};
  wallet.hospitals().exchange_each(authors);
  return take_author_log(wallet, authors.front());
}

std::vector<Message> read_access_logs(Wallet& wallet, std::span<const Identity> reported) {
  SupReader& sup = wallet.chains().sup();
  sup.client().connect_ahead();
  const std::set<Identity> keepers = log_keepers(wallet);
  HospitalCalls logs = ask_for_logs(wallet, keepers);
  std::vector<Message> troubles;
  bool are_taken = false;
  const auto take_logs = [&] {
    are_taken = true;
    for (RecordsClient::Call& log : logs) {
      if (const auto read = take_log(wallet, log); !read && std::ranges::count(reported, log.hospital) == 0)
        troubles.push_back(short_name(log.hospital) + ": " + read.error());
    }
  };
  const auto checked = sup.together(accounts_needed_for(wallet, logs), [&]() -> Result<void> {
    take_logs();
    TRY_VOID(scan_emergencies(wallet));
    return verify_signers(wallet);
  });
  if (!are_taken) take_logs();
  if (!checked) troubles.push_back("SUP: " + checked.error());
  // SUP's proofs may have shown that the members have changed.
  if (log_keepers(wallet) != keepers) return read_access_logs(wallet, reported);
  conclude_with_hospitals(wallet, logs, troubles);
  return troubles;
}

void refresh_excerpt_reads(Wallet& wallet) {
  HospitalCalls calls;
  for (const Identity& member : wallet.chains().hospitals()) calls.push_back({member, roles::AskExcerptReads{}});
  wallet.hospitals().exchange_each(calls, RecordsClient::Patience::brief);
  for (const RecordsClient::Call& call : calls) static_cast<void>(take_excerpt_reads(wallet, call));
}

Result<void> scan_emergencies(Wallet& wallet) {
  roles::WriteSet planned = wallet.step();
  if (!pat::has_begun_scan(planned)) {
    TRY(const Height opened, account_opened(wallet));
    pat::begin_scan(planned, opened);
  }
  pat::plan_scan(planned);
  TRY_VOID(wallet.commit(planned));
  for (std::optional from(sup::EmergencyCursor{pat::scan_from(wallet.step())}); from;) {
    TRY(const auto range, wallet.chains().sup().emergencies(*from));
    from = range.value.next;
    roles::WriteSet step = wallet.step();
    pat::scan(step, range.value.requests, from ? from->height : range.height + 1);
    if (!from && pat::look_further_back(step)) from = sup::EmergencyCursor{pat::scan_from(step)};
    TRY_VOID(wallet.commit(step));
  }
  return {};
}

Result<void> verify_logged_requests(Wallet& wallet) {
  if (pat::seeks_requests(wallet.step())) TRY_VOID(scan_emergencies(wallet));
  return verify_signers(wallet);
}

}  // namespace caduceus
