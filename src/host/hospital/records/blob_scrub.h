// Reads all of a hospital's blobs at a limited rate, repairs those that it or a reader finds damaged, and keeps the table of records
// that are beyond repair (docs/operate/storage.md, "Damage").
#pragma once

#include <deque>

#include "host/hospital/state/record_context.h"

namespace caduceus {

struct DamageReport {
  static constexpr std::size_t most_counted = 10'000, most_named = 10;

  std::size_t damaged = 0;  // records
  std::vector<std::pair<TransactionHash, RecordId>> named{};
  std::uint64_t repaired = 0;  // blobs, since the start

  friend bool operator==(const DamageReport&, const DamageReport&) = default;
};

class BlobScrub {
 public:
  struct Options {
    std::vector<store::OpenBlob> spares{};
    std::optional<std::chrono::milliseconds> first_pass{};  // after the start; without it, only readers find damage
    std::function<void(const DamageReport&)> on_change{};
  };

  BlobScrub(RecordContext& context, Options options);

  void start();
  [[nodiscard]] const DamageReport& report() const { return report_; }

  // Says where a pass goes on.
  struct Cursor {
    Byte table = 0;  // an index into the tables that refer to blobs
    Blob<0, 1024> key{};

    static auto fields(auto& self, auto visit) { return visit(self.table, self.key); }
  };

 private:
  struct Check;
  using Checks = std::deque<std::shared_ptr<Check>>;

  void take_findings();
  void turn();
  void begin_pass();
  void queue_record(const TransactionHash& htxm, bool is_urgent);
  void queue_damaged();
  void queue_next_rows();
  void conclude();
  void mark(roles::WriteSet& step, const TransactionHash& htxm) const;
  void save(const roles::WriteSet& step);
  void update_report();

  RecordContext& context_;
  Options options_;
  Checks queue_;
  std::optional<Cursor> cursor_;  // during a pass
  Bytes next_damaged_;
  Time retried_, saved_;
  DamageReport report_;
};

}  // namespace caduceus
