#include "core/roles/hospital/lifecycle/namesakes.h"

#include "core/clinical/read/person.h"
#include "core/roles/hospital/lifecycle/register_search.h"
#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/patients/name_variants.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {

bool may_be_same_person(const PatientName& person, const PatientName& known) {
  const bool are_dated = !person.born.value.empty() && !known.born.value.empty();
  if (are_dated && known.born != person.born) return false;
  const std::string& theirs = known.known_as.value;
  // Without a date, a variant could be anybody with the same given name.
  return clinical::is_similar_name(person.known_as.value, theirs) || (are_dated && has_name_variant(person.known_as.value, {&theirs, 1}));
}

std::set<Identity> possible_namesakes(const WriteSet& step, const PatientName& person) {
  std::set<Identity> all;
  ConsoleCursor more;
  for (const Text<0, 10>& born : {person.born, Text<0, 10>{}}) {
    for (const auto& row : read_page(step, patients_by_birth, encode(born), {}, more)) all.insert(row.first.second);
  }
  SearchPatients search{.name = {person.known_as.value}};
  for (bool is_all = more.value.empty() || !has_search_index(step); !is_all; is_all = search.cursor.value.empty()) {
    const auto page = search_patients(step, search);
    for (const FoundPatient& one : page.rows.items) all.insert(one.patient);
    search.cursor = page.next;
  }
  return all;
}

Checked<ConsolePage<NamePatient>> handle(const RequestContext& context, const ListNamesakes& request) {
  ConsolePage<NamePatient> page;
  std::set<Identity> candidates;
  if (request.name.born.value.empty()) {
    const auto named = search_patients(context.step, {.name = {request.name.known_as.value}, .cursor = request.cursor});
    for (const FoundPatient& one : named.rows.items) candidates.insert(one.patient);
    page.next = named.next;
  } else {
    candidates = possible_namesakes(context.step, request.name);
  }
  for (const Identity& patient : candidates) {
    if (page.rows.items.size() == console_page_rows) break;
    const auto known = context.step.get(names_of_patients, patient);
    if (known && may_be_same_person(request.name, *known) && is_in_register(context.step, patient))
      page.rows.items.push_back({patient, *known});
  }
  return page;
}

}  // namespace caduceus::roles
