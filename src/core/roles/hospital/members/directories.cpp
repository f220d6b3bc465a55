#include "core/roles/hospital/members/directories.h"

#include <algorithm>

#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/members/hospital_enrolment.h"
#include "core/roles/hospital/members/professions.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "core/roles/people/profession.h"

namespace caduceus::roles {
namespace {

constexpr Table<Byte, PrivacyNotice> own_privacy_notice{hospital_table::privacy_notice};  // one, under 0

void apply_staff_endings(std::vector<ListedDoctor>& doctors, const WriteSet& step, const StaffOnSup& on_sup) {
  std::erase_if(doctors, [&](const ListedDoctor& one) { return is_uninvited(step, one.doctor) && !on_sup.has_account(one.doctor); });
  for (ListedDoctor& one : doctors) {
    if (on_sup.is_revoked(one.doctor) || is_uninvited(step, one.doctor)) one.licensed_until = {};
  }
}

}  // namespace

Checked<void> update_directory(WriteSet& step, const G1& ppub, const SigningKey& self, const UpdateDirectory& update, Time now, Rng& rng,
                               const StaffOnSup& on_sup) {
  if (const auto& given = update.profession.value) set_profession(step, given->first, given->second, now);
  const auto held = step.get(directories, self.identity);
  Directory next = held ? held->directory : Directory{self.identity};
  const Bytes before = encode(next);
  if (update.profile) next.profile = *update.profile;
  std::vector<ListedDoctor>& doctors = next.doctors.items;
  for (const ListedDoctor& one : update.doctors.items) {
    auto place = std::ranges::lower_bound(doctors, one.doctor, {}, &ListedDoctor::doctor);
    if (place == doctors.end() || place->doctor != one.doctor)
      place = doctors.insert(place, {one.doctor, one.licensed_until, with_profession(one.profile, Profession::doctor)});
    const bool stays_dismissed = place->licensed_until == Time() && one.licensed_until <= std::max(now, on_sup.time);
    if (!stays_dismissed) place->licensed_until = std::max(place->licensed_until, one.licensed_until);
    const auto set = step.get(professions, one.doctor.name);
    place->profile =
        with_profession(one.profile.name.empty() ? place->profile : one.profile, set ? set->profession : profession_in(place->profile));
  }
  apply_staff_endings(doctors, step, on_sup);
  if (doctors.size() > Directory::most_doctors) return reject(Reject::too_long);
  if (encode(next) == before) return {};
  next.issued = std::max(now, next.issued + 1);
  return take_directory(step, ppub, self.verification_key(), sign_directory(ppub, self, std::move(next), rng));
}

Checked<void> take_directory(WriteSet& step, const G1& ppub, const VerificationKey& hospital, const SignedDirectory& one) {
  const auto held = step.get(directory_versions, hospital.identity);
  if (held && *held >= one.directory.issued) return {};
  if (!held && held_directories(step).held.items.size() == AskDirectories::most) return reject(Reject::too_long);
  TRY_VOID(verify(ppub, hospital, one));
  step.put(directories, hospital.identity, one);
  step.put(directory_versions, hospital.identity, one.directory.issued);
  return {};
}

AskDirectories held_directories(const WriteSet& step) {
  AskDirectories ask;
  step.for_each_under(directory_versions, {},
                      [&](const Identity& hospital, Time issued) { ask.held.items.emplace_back(hospital, issued); });
  return ask;
}

Directories newer_directories(const WriteSet& step, const AskDirectories& ask) {
  constexpr std::size_t enough = 1U << 20U;  // with one more of the greatest length, the answer still fits into a frame
  std::map<Identity, Time> theirs(ask.held.items.begin(), ask.held.items.end());
  const AskDirectories ours = held_directories(step);
  Directories answer;
  std::size_t bytes = 0;
  for (const auto& [hospital, issued] : ours.held.items) {
    if (theirs[hospital] >= issued) continue;
    answer.is_all = bytes <= enough;
    if (!answer.is_all) break;
    bytes += encode(answer.newer.items.emplace_back(*step.get(directories, hospital))).size();
  }
  return answer;
}

const DirectoryIndex::Indexed& DirectoryIndex::at(const WriteSet& step, const Identity& hospital, Time issued) {
  const auto found = all_.find(hospital);
  if (found != all_.end() && found->second.whole.directory.issued == issued) return found->second;
  return all_.insert_or_assign(hospital, Indexed(step.get(directories, hospital).value())).first->second;
}

DirectoryExcerpts DirectoryIndex::answer(const WriteSet& step, const AskNames& ask) {
  DirectoryExcerpts excerpts;
  if (ask.profiles) {
    const AskDirectories ours = held_directories(step);
    Bytes32 hash{};
    for (const auto& [hospital, issued] : ours.held.items) {
      if (excerpts.items.size() == AskNames::most_hospitals) break;
      hash = profiles_hash(hash, hospital, excerpts.items.emplace_back(at(step, hospital, issued).excerpt()).head.profile);
    }
    if (hash == *ask.profiles) excerpts.items.clear();
  }
  for (const WantedName& wanted : ask.doctors.items) {
    const auto issued = step.get(directory_versions, wanted.employer);
    if (!issued) continue;
    const Indexed& indexed = at(step, wanted.employer, *issued);
    const std::vector<ListedDoctor>& doctors = indexed.whole.directory.doctors.items;
    const auto found = std::ranges::lower_bound(doctors, wanted.doctor, {}, &ListedDoctor::doctor);
    if (found == doctors.end() || found->doctor != wanted.doctor || sha256(encode(*found)) == wanted.held) continue;
    const auto position = static_cast<std::size_t>(found - doctors.begin());
    excerpts.items.emplace_back(indexed.excerpt()).doctor.emplace(*found, indexed.tree.prove(position));
  }
  return excerpts;
}

std::optional<Time> DirectoryIndex::licensed_until(const WriteSet& step, const Identity& employer, const Identity& doctor) {
  const auto issued = step.get(directory_versions, employer);
  if (!issued) return std::nullopt;
  const std::vector<ListedDoctor>& doctors = at(step, employer, *issued).whole.directory.doctors.items;
  const auto found = std::ranges::lower_bound(doctors, doctor, {}, &ListedDoctor::doctor);
  return found != doctors.end() && found->doctor == doctor ? std::optional(found->licensed_until) : std::nullopt;
}

Checked<Done> handle(const RequestContext& context, const SetPrivacyNotice& request) {
  context.step.put(own_privacy_notice, Byte{0}, request.notice);
  return Done{};
}

Checked<PrivacyNotice> handle(const RequestContext& context, const AskPrivacyNotice& /*request*/) {
  return context.step.get(own_privacy_notice, Byte{0}).value_or(PrivacyNotice{});
}

}  // namespace caduceus::roles
