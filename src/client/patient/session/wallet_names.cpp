#include "client/patient/session/wallet_names.h"

#include "client/directory/representative_text.h"
#include "client/patient/session/askers.h"
#include "core/base/shown_text.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/session/patient_tables.h"
#include "core/roles/people/profession.h"
#include "core/roles/records/desk_notice.h"
#include "core/roles/records/record_origin.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

constexpr roles::Table<Identity, roles::DirectoryHead> held_hospital_names{roles::patient_table::held_hospital_names};
constexpr roles::Table<Bytes32, HeldDoctorName> held_doctor_names{roles::patient_table::held_doctor_names};  // by doctor_name_key()
constexpr roles::Table<Byte, Bytes32> doctor_name_salt{roles::patient_table::doctor_name_salt};  // one, under 0

// The keys of tables are not encrypted.
Bytes32 doctor_name_key(const roles::WriteSet& step, const Identity& doctor) {
  return sha256(encode(std::pair(step.get(doctor_name_salt, Byte{0}).value_or(Bytes32{}), doctor)));
}

std::optional<HeldDoctorName> held_name_of(const roles::WriteSet& step, const Identity& doctor) {
  return step.get(held_doctor_names, doctor_name_key(step, doctor));
}

struct MetDoctor {
  Identity employer;
  std::set<Identity> witnesses{};  // the hospitals that store the doctor's record, or logged or endorsed their access
  bool is_looked_up = false;       // the wallet reads the doctor's key at the mailbox host
};

// SUP's word on the employer counts first, then the doctor's own, and then a hospital's. A record names the hospital that stores
// it, but the emergency in which another hospital's doctor wrote it is among the accesses.
std::map<Identity, MetDoctor> met_doctors(const roles::WriteSet& step) {
  std::map<Identity, MetDoctor> all;
  for (const pat::HeldRecord& record : pat::records_of(step)) {
    const RecordTerms& terms = record.notice.terms;
    if (roles::is_desk_notice(terms.doctor)) continue;
    all[terms.doctor].employer = terms.hospital;
    all[terms.doctor].witnesses.insert(record.name().hospital);
  }
  const Askers askers(step);
  for (const pat::Access& access : pat::accesses_of(step)) {
    MetDoctor& met = all[access.doctor];
    if (const Asker asker = askers.of(access); asker.is_signed || met.witnesses.empty()) met.employer = asker.employer;
    met.witnesses.insert(access.hospital);
    met.is_looked_up = met.is_looked_up || access.is_in_log;
  }
  step.for_each_under(pat::correspondents, {}, [&](const Identity& who, const roles::Party& party) {
    if (who.role != Role::doctor) return;
    all[who].employer = party.relay;
    all[who].is_looked_up = true;
  });
  return all;
}

HeldDoctorName held_name_under(const roles::WriteSet& step, const Identity& employer, const Identity& doctor) {
  auto held = held_name_of(step, doctor);
  return held && held->employer == employer ? *std::move(held) : HeldDoctorName{employer};
}

bool is_new_excerpt(const roles::WriteSet& step, const roles::DirectoryExcerpt& excerpt) {
  const roles::DirectoryHead& head = excerpt.head;
  if (excerpt.doctor) {
    const auto held = held_name_of(step, excerpt.doctor->first.doctor);
    return held && held->employer == head.hospital && held->issued < head.issued;
  }
  const auto held = step.get(held_hospital_names, head.hospital);
  return !held || (held->issued < head.issued && encode(held->profile) != encode(head.profile));
}

Result<void> take_excerpts(Wallet& wallet, roles::WriteSet& step, const roles::DirectoryExcerpts& excerpts) {
  std::vector<Bytes> accounts;
  for (const roles::DirectoryExcerpt& one : excerpts.items) {
    if (!is_new_excerpt(step, one) || step.has_under(pat::correspondents, encode(one.head.hospital))) continue;
    Bytes key = sup::StateKey::account(one.head.hospital);
    if (std::ranges::count(accounts, key) == 0) accounts.push_back(std::move(key));
  }
  return wallet.chains().sup().together(accounts, [&]() -> Result<void> {
    for (const roles::DirectoryExcerpt& one : excerpts.items) {
      if (!is_new_excerpt(step, one)) continue;
      TRY(const auto signer, wallet.find_party(one.head.hospital));
      // A hospital may publish before it has opened its account.
      if (!signer || !roles::verify(wallet.self().ppub, signer->key, one)) continue;
      if (one.doctor) {
        HeldDoctorName held = held_name_under(step, one.head.hospital, one.doctor->first.doctor);
        held.issued = one.head.issued;
        held.listed = one.doctor->first;
        keep_doctor_name(step, one.doctor->first.doctor, held, wallet.rng());
      } else {
        step.put(held_hospital_names, one.head.hospital, one.head);
      }
    }
    return {};
  });
}

Bytes32 held_profiles_hash(const roles::WriteSet& step) {
  Bytes32 hash{};
  step.for_each_under(held_hospital_names, {}, [&](const Identity& hospital, const roles::DirectoryHead& head) {
    hash = roles::profiles_hash(hash, hospital, head.profile);
  });
  return hash;
}

Result<void> fetch_names(Wallet& wallet, const Identity& hospital, bool is_host, std::span<const roles::WantedName> rest) {
  for (bool wants_profiles = is_host; wants_profiles || !rest.empty(); wants_profiles = false) {
    const auto some = rest.first(std::min(rest.size(), roles::AskNames::most_doctors));
    rest = rest.subspan(some.size());
    roles::WriteSet step = wallet.step();
    roles::AskNames ask;
    if (wants_profiles) ask.profiles = held_profiles_hash(step);
    ask.doctors.items.assign(some.begin(), some.end());
    TRY(const auto excerpts, wallet.hospitals().ask(hospital, ask));
    for (const roles::WantedName& one : some) {
      HeldDoctorName held = held_name_under(step, one.employer, one.doctor);
      if (is_host && held.source == hospital) continue;
      held.source = hospital;
      held.asked = wall_clock();
      keep_doctor_name(step, one.doctor, held, wallet.rng());
    }
    TRY_VOID(take_excerpts(wallet, step, excerpts));
    if (!step.writes().empty()) TRY_VOID(wallet.commit(step));
  }
  return {};
}

}  // namespace

void keep_doctor_name(roles::WriteSet& step, const Identity& doctor, const HeldDoctorName& held, Rng& rng) {
  if (!step.get(doctor_name_salt, Byte{0})) step.put(doctor_name_salt, Byte{0}, rng.bytes<32>());
  step.put(held_doctor_names, doctor_name_key(step, doctor), held);
}

std::optional<Identity> outside_employer(const roles::WriteSet& step, const RecordTerms& record) {
  if (roles::origin_of(record.doctor) != roles::RecordOrigin::doctor) return std::nullopt;
  const auto held = held_name_of(step, record.doctor);
  return held && held->employer != record.hospital ? std::optional(held->employer) : std::nullopt;
}

std::map<Identity, std::vector<roles::WantedName>> names_to_ask(const roles::WriteSet& step, const Identity& host,
                                                                const std::set<Identity>& reachable, Time now) {
  constexpr std::uint64_t pause = 600'000;  // ms, for other hospitals than the mailbox host
  std::map<Identity, std::vector<roles::WantedName>> all;
  if (reachable.contains(host)) all[host] = {};
  for (auto& [doctor, met] : met_doctors(step)) {
    const HeldDoctorName held = held_name_under(step, met.employer, doctor);
    const bool is_first = held.asked == Time();
    // A later mailbox host is not told whom the wallet looked up at an earlier one.
    if (!is_first || met.is_looked_up) met.witnesses.insert(is_first ? host : held.source);
    std::erase_if(met.witnesses, [&](const Identity& one) { return !reachable.contains(one); });
    if (met.witnesses.empty()) continue;
    const Identity& source = met.witnesses.contains(host) ? host : *met.witnesses.begin();
    if (source == host || is_first || distance(held.asked, now) >= pause)
      all[source].push_back({met.employer, doctor, held.listed ? sha256(encode(*held.listed)) : Bytes32{}});
  }
  return all;
}

void refresh_names(Wallet& wallet, bool has_news) {
  constexpr std::uint64_t pause = 10'000;  // ms
  const std::optional<Identity>& host = wallet.chains().home();
  if (!host || (!has_news && distance(wallet.names_asked, wall_clock()) < pause)) return;
  wallet.names_asked = wall_clock();
  std::set<Identity> reachable;
  for (const Identity& one : wallet.chains().hospitals()) {
    if (wallet.hospitals().is_reached(one)) reachable.insert(one);
  }
  RoundMemory& known = wallet.last_round;
  if (!wallet.has_changed(known.names_at)) {
    if (reachable.contains(*host)) static_cast<void>(fetch_names(wallet, *host, true, known.names));
    return;
  }
  for (const auto& [hospital, doctors] : names_to_ask(wallet.step(), *host, reachable, wall_clock())) {
    if (hospital == *host) known.names = doctors;
    if (!fetch_names(wallet, hospital, hospital == *host, doctors)) known.names_at = 0;
  }
  if (!reachable.contains(*host)) known.names_at = 0;
}

void fetch_names_from_fallback(Wallet& wallet, const Identity& fallback) {
  static_cast<void>(fetch_names(wallet, fallback, true, names_to_ask(wallet.step(), fallback, {fallback}, wall_clock()).at(fallback)));
}

bool is_listed_as_dismissed(Wallet& wallet, const Identity& employer, const Identity& doctor) {
  const auto is_held_so = [&] {
    const auto listed = held_name_under(wallet.step(), employer, doctor).listed;
    return listed && listed->licensed_until == Time();
  };
  if (!is_held_so()) return false;
  refresh_names(wallet, true);  // The doctor may just have been reinstated.
  return is_held_so();
}

KnownNames held_names(const roles::WriteSet& step) {
  KnownNames::All all;
  step.for_each_under(held_hospital_names, {}, [&](const Identity& hospital, const roles::DirectoryHead& head) {
    all.items.push_back({hospital, head.issued, head.profile});
    return all.items.size() < roles::AskDirectories::most;
  });
  step.for_each_under(held_doctor_names, {}, [&](const Bytes32& /*key*/, const HeldDoctorName& held) {
    const auto employer = std::ranges::find(all.items, held.employer, &roles::Directory::hospital);
    if (held.listed && employer != all.items.end() && employer->doctors.items.size() < roles::Directory::most_doctors)
      employer->doctors.items.push_back(*held.listed);
  });
  return KnownNames(std::move(all));
}

void carry_over_names(roles::WriteSet& step, const roles::WriteSet& old, Rng& rng) {
  old.for_each_under(held_hospital_names, {}, [&](const Identity& hospital, const roles::DirectoryHead& head) {
    if (!step.get(held_hospital_names, hospital)) step.put(held_hospital_names, hospital, head);
  });
  old.for_each_under(held_doctor_names, {}, [&](const Bytes32& /*key*/, const HeldDoctorName& held) {
    if (held.listed && !held_name_of(step, held.listed->doctor)) keep_doctor_name(step, held.listed->doctor, held, rng);
  });
}

std::string Wallet::display_name(const Identity& who) const {
  if (!tables_) return who.name.value;
  std::string published;
  if (const auto head = step().get(held_hospital_names, who)) published = one_line(head->profile.name.in(language()));
  if (const auto held = held_name_of(step(), who); held && held->listed) published = roles::listed_name(*held->listed, language());
  return published.empty() ? who.name.value : published;
}

}  // namespace caduceus
