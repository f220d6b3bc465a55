// Holds what people read about the names of hospitals and doctors (phrases.h).
#pragma once

// clang-format off
#define CADUCEUS_DIRECTORY_PHRASES(X) \
  X(listed_as_gone, "has left the network") \
  X(listed_as_unlicensed, "no current licence") \
  X(display_name_missing, "give a name in English, in Chinese, or in both") \
  X(display_name_of_doctors, "only a doctor is invited with a full name and a speciality") \
  X(telephone_invalid, "a telephone number has digits, and may have spaces, +, - and brackets") \
  X(display_name_published, "Patients and doctors will see {0} as {1}.") \
  X(display_name_waits, "The licence is valid, but the doctor's name was not published. Enter it again when the hospital's node is running. Use caduceus hospital name-doctor: {0}")
// clang-format on
