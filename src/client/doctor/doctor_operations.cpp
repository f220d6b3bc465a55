#include "client/doctor/doctor_operations.h"

#include "client/directory/directory_operation.h"

namespace caduceus {

std::vector<Operation<DoctorSession>> doctor_operations() {
  std::vector<Operation<DoctorSession>> table;
  add_doctor_status(table);
  add_writing(table);
  add_corrections(table);
  add_holds(table);
  add_patient_link(table);
  add_asking(table);
  add_doctor_grants(table);
  add_fetching(table);
  add_emergencies(table);
  add_lookup(table);
  add_charts(table);
  add_patient_list(table);
  add_number_search(table);
  add_forms(table);
  add_drafts(table);
  add_results(table);
  add_timeline(table);
  table.push_back(directory_operation("doctor directory --dir dr-lee", members_directory<DoctorSession>));
  add_pin(table);
  add_tokens(table);
  add_doctor_backup(table);
  return table;
}

}  // namespace caduceus
