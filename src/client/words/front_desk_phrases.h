// Holds what people read about the front desk's codes and about representatives (phrases.h).
#pragma once

// clang-format off
#define CADUCEUS_FRONT_DESK_PHRASES(X) \
  X(acting_parent, "{0}, parent") \
  X(acting_guardian, "{0}, guardian") \
  X(acting_carer, "{0}, carer") \
  X(acting_spouse, "{0}, spouse or partner") \
  X(acting_relative, "{0}, relative") \
  X(acting_other, "{0}, representative") \
  X(acting_without_end, "{0}, acts for the patient.") \
  X(acting_until, "{0}, acts for the patient until {1}.") \
  X(acting_ended, "{0}, stopped acting for the patient on {1}.") \
  X(acting_nobody, "Nobody acts for the patient.") \
  X(acting_what, "give one of --representative, --end and --withdraw") \
  X(acting_incomplete, "a representative needs a name of at most 128 bytes, and --relationship") \
  X(acting_bad_end, "the representation must end on a future day, written as 2030-01-31") \
  X(acting_needs_birth, "register the patient's name and date of birth first: a child's representation ends at majority") \
  X(grant_given_by, "Given by {0}") \
  X(registered_name, "registered name") \
  X(desk_code_other_network, "this code is from a hospital in another network, and cannot be added to these records") \
  X(desk_code_unnamed, "no name is registered") \
  X(desk_code_people, "The code is for: {0}. These records are of: {1}.") \
  X(desk_code_unconfirmed, "{0} If both are the same person, run caduceus patient use-code with --yes. Another person needs their own --dir.") \
  X(desk_code_used, "You are linked to {0}.") \
  X(desk_code_returning, "Whoever uses this code gets the records of {0} ({1}). Hand it over in person.") \
  X(desk_code_patients_only, "--patient and --representative need --role patient, and a hospital that has a node") \
  X(desk_code_needs_reason, "say with --reason how you identified the patient, in at most 256 bytes")
// clang-format on
