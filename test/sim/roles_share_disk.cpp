#include "test/sim/roles_share_disk.h"

#include "core/crypto/aead.h"
#include "test/sim/roles_cluster.h"
#include "test/sim/roles_custody.h"

namespace caduceus::sim {
namespace {

constexpr std::uint64_t killed_at_write_one_in = 12;
constexpr std::uint64_t failing_write_one_in = 16;
constexpr std::uint64_t planted_delay = 1'000;  // ms

}  // namespace

ShareDisk::ShareDisk(HospitalNode& hospital, const SecretKey& tables)
    : hospital_(hospital), sealing_(derive_key(KeyHash::hsk, "shares", {tables.expose()})) {}

const roles::RoundShares* ShareDisk::shares_of(std::uint64_t round) const {
  const auto found = std::ranges::find(durable_.held.items, round, &roles::RoundShares::round);
  return found == durable_.held.items.end() ? nullptr : &*found;
}

void ShareDisk::lose(bool is_spoilt) {
  durable_ = {};
  if (is_spoilt && !file_.empty()) {
    file_.back() ^= 1U;
  } else {
    file_.clear();
  }
}

roles::OwnShares ShareDisk::opened(ByteView sealed) const {
  return decode<roles::OwnShares>(open(sealing_, {}, sealed).value().expose()).value();
}

roles::OwnShares ShareDisk::given_to_file(ByteView sealed) const {
  roles::OwnShares own = opened(sealed);
  auto& held = own.held.items;
  if (hospital_.has(RolesPlant::erase_share_early) && held.size() > 1) held.erase(held.begin());
  if (hospital_.has(RolesPlant::keep_old_share) && !durable_.held.items.empty() && held.size() == 1) {
    roles::OwnShares before = opened(file_);
    if (before.held.items.front().round < held.front().round) held.insert(held.begin(), std::move(before.held.items.front()));
  }
  return own;
}

void ShareDisk::replace(const roles::OwnShares& own) {
  file_ = seal(sealing_, {}, encode_secret(own).expose(), hospital_.cluster_.kernel().rng());
  durable_ = opened(file_);
  hospital_.cluster_.custody().checker().look_at_shares();
}

Result<void> ShareDisk::write(ByteView sealed) {
  RolesCluster& cluster = hospital_.cluster_;
  Kernel& kernel = cluster.kernel();
  const RolesFaults faults = cluster.is_healed() ? RolesFaults() : cluster.setup().faults;
  const auto own = std::make_shared<const roles::OwnShares>(given_to_file(sealed));
  if (hospital_.has(RolesPlant::receipt_before_share) && own->held.items.size() > durable_.held.items.size()) {
    hospital_.after(planted_delay, [this, own] { replace(*own); });
    return {};
  }
  if (faults.torn && kernel.happens(failing_write_one_in)) return failure("the disk is full");
  if (faults.crash && kernel.happens(killed_at_write_one_in)) {
    // The crash comes before the worker's result does.
    hospital_.power_.fail_after(kernel.rng().below(2));
    hospital_.after(0, [this] { hospital_.crash_for_a_while(); });
    cluster.custody().count("killed_at_share_write");
  }
  if (hospital_.power_.takes_write()) {
    replace(*own);
  } else if (faults.torn) {
    ++leftovers_;
  }
  return {};
}

Result<void> ShareDisk::set_aside(ByteView /*sealed*/) {
  ++leftovers_;
  return {};
}

void ShareDisk::erase_leftovers() {
  if (hospital_.power_.takes_write()) leftovers_ = 0;
}

}  // namespace caduceus::sim
