// Invents the FHIR data of `bench feed`. Patient i has the id and the medical record number mrn_of(i).
#pragma once

#include <filesystem>
#include <nlohmann/json.hpp>

namespace caduceus::bench {

inline constexpr const char* mrn_system = "urn:example:mrn";
inline constexpr const char* everybodys_name = "Nora Vik";
inline constexpr const char* everybodys_birth_date = "1961-05-14";
inline constexpr std::size_t visits_each = 20;

[[nodiscard]] std::string mrn_of(std::size_t patient);
[[nodiscard]] nlohmann::json invented_result(std::size_t patient, const std::string& id);
// Returns the Patient, and `visits_each` encounters with one result each.
[[nodiscard]] std::vector<nlohmann::json> invented_history(std::size_t patient);

// Write a Bulk Data export of the first patients: with invented histories, or each with that of `bench store`.
void export_invented(const std::filesystem::path& folder, std::size_t patients);
void export_copies(const std::filesystem::path& folder, std::size_t patients);

}  // namespace caduceus::bench
