#include "client/directory/directory_cache.h"

#include "core/base/shown_text.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/people/profession.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

using SharedNames = std::shared_ptr<const KnownNames>;

Result<SharedNames> with_newer(SharedNames known, const roles::Directories& answer, const G1& ppub, SupReader& sup) {
  if (answer.newer.items.empty()) return known;
  KnownNames::All all = known->all();
  for (const roles::SignedDirectory& one : answer.newer.items) {
    const Identity& hospital = one.directory.hospital;
    const auto held = std::ranges::find(all.items, hospital, &roles::Directory::hospital);
    if (held == all.items.end() ? all.items.size() == roles::AskDirectories::most : held->issued >= one.directory.issued) continue;
    TRY(const auto account, sup.account(hospital));
    if (!account.value) continue;  // a hospital may publish before it has opened its account
    if (const auto is_good = verify(ppub, account.value->key, one); !is_good) return failure(hospital.name.value, is_good.error());
    (held == all.items.end() ? all.items.emplace_back() : *held) = one.directory;
  }
  return std::make_shared<const KnownNames>(std::move(all));
}

// Where several hospitals list one doctor, the doctor's account on SUP says which of them is the employer.
Result<SharedNames> without_false_claims(SharedNames known, SupReader& sup) {
  constexpr std::size_t most_asked = 8;  // the next refresh goes on
  std::set<Identity> contested;
  for (const roles::Directory& directory : known->all().items) {
    for (const roles::ListedDoctor& one : directory.doctors.items) {
      if (contested.size() < most_asked && known->of_doctor(one.doctor) == nullptr) contested.insert(one.doctor);
    }
  }
  if (contested.empty()) return known;
  KnownNames::All all = known->all();
  for (const Identity& doctor : contested) {
    TRY(const auto account, sup.account(doctor));
    for (roles::Directory& directory : all.items) {
      if (!account.value || account.value->hospital == directory.hospital) continue;
      std::erase_if(directory.doctors.items, [&](const roles::ListedDoctor& one) { return one.doctor == doctor; });
    }
  }
  return std::make_shared<const KnownNames>(std::move(all));
}

}  // namespace

KnownNames::KnownNames(All all) : all_(std::move(all)), version_(to_hex(sha256(encode(all_))).substr(0, 16)) {
  for (const roles::Directory& directory : all_.items) {
    for (const roles::ListedDoctor& one : directory.doctors.items) {
      if (const auto [place, is_new] = doctors_.emplace(one.doctor, &one); !is_new) place->second = nullptr;
      employers_.emplace(one.doctor, &directory);
    }
  }
}

const roles::Directory* KnownNames::of_hospital(const Identity& hospital) const {
  const auto found = std::ranges::find(all_.items, hospital, &roles::Directory::hospital);
  return found == all_.items.end() ? nullptr : &*found;
}

const roles::ListedDoctor* KnownNames::of_doctor(const Identity& doctor) const {
  const auto found = doctors_.find(doctor);
  return found == doctors_.end() ? nullptr : found->second;
}

std::optional<Identity> KnownNames::employer_of(const Identity& doctor) const {
  return of_doctor(doctor) == nullptr ? std::nullopt : std::optional(employers_.at(doctor)->hospital);
}

std::string KnownNames::display_name(const Identity& who, Language language) const {
  std::string name;
  if (const auto* const hospital = of_hospital(who)) name = one_line(hospital->profile.name.in(language));
  if (const auto* const doctor = of_doctor(who)) name = roles::listed_name(*doctor, language);
  return name.empty() ? who.name.value : name;
}

SharedNames DirectoryCache::names() const {
  constexpr std::size_t longest_file = 1U << 28U;
  const std::scoped_lock lock(mutex_);
  if (!names_) names_ = std::make_shared<const KnownNames>(load<KnownNames::All>(file_, {}, longest_file).value_or(KnownNames::All()));
  return names_;
}

Result<void> DirectoryCache::refresh(RecordsClient& hospitals, SupReader& sup, const Identity& from) {
  constexpr int most_pages = 16;  // the next refresh goes on
  SharedNames known = names();
  for (int page = 0; page < most_pages; ++page) {
    roles::AskDirectories ask;
    for (const roles::Directory& one : known->all().items) ask.held.items.emplace_back(one.hospital, one.issued);
    TRY(const auto answer, hospitals.ask(from, ask));
    refreshed_ = wall_clock();
    TRY(known, with_newer(known, answer, ppub_, sup));
    if (answer.is_all) break;
  }
  TRY(known, without_false_claims(known, sup));
  if (known->version() == names()->version()) return {};
  TRY_VOID(write_durably(file_, encode(known->all()), IfExists::replace));
  const std::scoped_lock lock(mutex_);
  names_ = std::move(known);
  return {};
}

void DirectoryCache::keep_current(RecordsClient& hospitals, SupReader& sup, const Identity& from) {
  constexpr std::uint64_t pause = 10'000;  // ms
  if (distance(refreshed_, wall_clock()) >= pause) static_cast<void>(refresh(hospitals, sup, from));
}

}  // namespace caduceus
