// Runs `caduceus-lab bench share`, and lists its rows. docs/reference/measurements.md says what each row means.
#pragma once

#include <iosfwd>

#include "bench/measure.h"
#include "bench/rows.h"
#include "bench/share/devnet.h"
#include "bench/sup/load.h"
#include "core/base/result.h"

namespace caduceus::bench {

// Prints one line for each row: a JSON object, or a table's. Returns how many rows were measured. Failure: a hospital
// does not start, or refuses; a record is not verified.
[[nodiscard]] Result<std::size_t> run_share(const Options& options, std::ostream& out);

using Fields = nlohmann::ordered_json;

// Returns the microseconds of a row of `bench crypto` that is a party's work: taka.share, taka.hospital.
double taka_us(const std::string& row, double seconds);

// Returns the ms from a request of this doctor to a verified record, by a new grant of some patient's record. Failure:
// a hospital refuses, or a record is not verified.
[[nodiscard]] Result<double> share_ms(Devnet& net, std::size_t number);

// Measures one share after the other, by one doctor who keeps its connections. Failure: a hospital refuses, or a record
// is not verified.
[[nodiscard]] Result<Fields> consented_row(Devnet& net, double seconds);
// Measures emergency.open and emergency.read.
[[nodiscard]] Result<std::vector<Fields>> emergency_rows(Devnet& net, double seconds);
// Measures emergency.whole, on a network of its own.
[[nodiscard]] Result<Fields> whole_emergency_row();
// Returns the floors of bench/emergency.mjs for a card, or else for a finger.
[[nodiscard]] Fields confirmed_floors(bool is_card);
// Measures hospital.throughput and wire.
[[nodiscard]] Result<std::vector<Fields>> throughput_rows(Devnet& net, double seconds);
// Measures the same for `seconds`, and what memory and descriptors each hospital's process takes.
[[nodiscard]] Result<std::vector<Fields>> soak_rows(Devnet& net, double seconds);

}  // namespace caduceus::bench
