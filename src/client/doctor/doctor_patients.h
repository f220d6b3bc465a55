// Knows what to call a doctor's patients in lists. A label is only shown: no record is ever matched against it.
#pragma once

#include "client/doctor/doctor_session.h"
#include "core/clinical/chart.h"

namespace caduceus {

struct PatientLabel {
  Text<0, 256> name;
  Text<0, 10> birth_date;
  bool is_from_records = false;  // otherwise the doctor typed it

  static auto fields(auto& self, auto visit) { return visit(self.name, self.birth_date, self.is_from_records); }
  friend bool operator==(const PatientLabel&, const PatientLabel&) = default;
};
inline constexpr roles::Table<Identity, PatientLabel> patient_labels{230};

[[nodiscard]] std::optional<std::string> shown_name(const roles::WriteSet& view, const Identity& patient);
// Takes the label from a chart's heading, or drops one that only a corrected or withdrawn record can have given.
void label_by_chart(DoctorSession& session, const Identity& patient, const clinical::Chart& chart);

}  // namespace caduceus
