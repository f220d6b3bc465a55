// Simulates the file in which a hospital keeps its shares. A write replaces it whole or not at all. A torn one leaves
// a copy beside it, as the product's temporary file does.
#pragma once

#include "core/roles/hospital/hospital_shares.h"
#include "host/records/share_keeper.h"

namespace caduceus::sim {

class HospitalNode;

class ShareDisk final : public ShareStore {
 public:
  // REQUIRES: the hospital outlives its disk; `tables` is the key of the hospital's tables.
  ShareDisk(HospitalNode& hospital, const SecretKey& tables);

  // Returns what a crash of this moment leaves in the file.
  [[nodiscard]] const roles::OwnShares& durable() const { return durable_; }
  // Returns the durable shares of this round, or nullptr.
  [[nodiscard]] const roles::RoundShares* shares_of(std::uint64_t round) const;
  [[nodiscard]] bool has_leftovers() const { return leftovers_ > 0; }
  // Removes the file, or spoils it. REQUIRES: the hospital is down.
  void lose(bool is_spoilt);

  [[nodiscard]] Result<Bytes> read() override { return file_; }
  [[nodiscard]] Result<void> write(ByteView sealed) override;
  [[nodiscard]] Result<void> set_aside(ByteView sealed) override;
  void erase_leftovers() override;

 private:
  [[nodiscard]] roles::OwnShares opened(ByteView sealed) const;
  // Returns what the file is to hold: what was written, unless a bug is planted.
  [[nodiscard]] roles::OwnShares given_to_file(ByteView sealed) const;
  void replace(const roles::OwnShares& own);

  HospitalNode& hospital_;
  SecretKey sealing_;
  Bytes file_;
  roles::OwnShares durable_;  // the content of file_
  std::size_t leftovers_ = 0;
};

}  // namespace caduceus::sim
