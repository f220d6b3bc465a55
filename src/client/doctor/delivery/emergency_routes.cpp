#include "client/doctor/delivery/emergency_routes.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "core/roles/doctor/records/catalogue_refresh.h"

namespace caduceus {
namespace {

// A correction goes to the hospital that has the original.
bool has_originals_at(const DoctorSession& session, const Consignment& records, const Identity& hospital) {
  return std::ranges::all_of(records.notes, [&](const roles::RecordNote& note) {
    if (!note.replaces) return true;
    const auto original = session.step().get(roles::written_records, {records.patient, *note.replaces});
    return original.value_or(roles::WrittenRecord{}).hospital(session.self().hospital()) == hospital;
  });
}

bool fits_outside_limits(const Consignment& records) {
  const auto fits = [](const roles::RecordDraft& one) { return one.size <= roles::largest_outside_record; };
  return records.drafts.size() <= roles::most_outside_records && std::ranges::all_of(records.drafts, fits);
}

bool has_code_for_home(const DoctorSession& session, const Consignment& records) {
  return session.step().has_under(roles::doctor_patients, encode(records.patient)) &&
         has_originals_at(session, records, session.self().hospital());
}

Result<roles::CatalogueResult> query_right(DoctorSession& session, const Identity& hospital, const roles::CatalogueQuery& query) {
  const roles::DoctorSelf& self = session.self();
  TRY(const MemberAccount account, session.account_of(hospital));
  auto requester =
      roles::CatalogueRequester::begin(self.ppub, self.keys.signing, self.licence, {account.key, account.sealing_key, hospital}, {query},
                                       session.now(), session.random(), false);
  if (!requester) return failure("the request"_t, requester.error());
  TRY(const roles::CatalogueReply reply, session.hospitals().ask(hospital, roles::AskCatalogue{requester->sealed()}));
  auto answer = requester->open(self.ppub, reply.answer);
  if (!answer) return failure(Message("the answer of {0}"_t, {hospital.name.value}), answer.error());
  return std::move(answer->results.items.at(0));
}

}  // namespace

Result<bool> ask_if_linked(DoctorSession& session, const Identity& patient) {
  const RecordsClient::Sparing sparing(session.hospitals());  // Pages ask by themselves, and a chart may be waiting.
  return session.hospitals().ask(session.self().hospital(), roles::AskLinked{patient});
}

std::vector<roles::agent::Right> rights_to_write(const DoctorSession& session, const Consignment& records) {
  using roles::agent::Right;
  const Identity& home = session.self().hospital();
  std::map<Identity, Right> newest;
  for (const Right& right : roles::agent::rights_of(session.step(), records.patient)) {
    const Identity& hospital = right.key.hospital;
    if (right.kind != roles::agent::RightKind::emergency || !right.is_in_force(session.now()) || right.successor) continue;
    if (!has_originals_at(session, records, hospital) || (hospital != home && !fits_outside_limits(records))) continue;
    Right& known = newest.try_emplace(hospital, right).first->second;
    if (known.from < right.from) known = right;
  }
  std::vector<Right> rights;
  rights.reserve(newest.size());
  for (auto& [hospital, right] : newest) rights.push_back(std::move(right));
  std::ranges::sort(rights, {}, [&](const Right& one) {
    return std::tuple(one.listing.contact == roles::agent::Contact::failed, one.key.hospital != home, one.key.hospital.name.value);
  });
  return rights;
}

bool has_ordinary_route(DoctorSession& session, const Consignment& records) {
  return has_code_for_home(session, records) && ask_if_linked(session, records.patient).value_or(false);
}

Result<std::optional<roles::EmergencyRoute>> choose_route(DoctorSession& session, const Consignment& records) {
  using Route = std::optional<roles::EmergencyRoute>;
  const std::vector<roles::agent::Right> rights = rights_to_write(session, records);
  if (!rights.empty()) return has_ordinary_route(session, records) ? Route() : Route(roles::EmergencyRoute{rights.front().key.hospital});
  if (has_code_for_home(session, records)) return Route();
  if (!rights_to_write(session, {records.patient, {}, records.notes}).empty())
    return failure("nothing was written: in an emergency, another hospital takes at most {0} records of up to {1} MiB each"_t,
                   {std::to_string(roles::most_outside_records), std::to_string(roles::largest_outside_record >> 20U)});
  if (std::ranges::any_of(records.notes, [](const roles::RecordNote& note) { return note.replaces.has_value(); }))
    return failure(
        "nothing was written: a record from an emergency can be changed only during an emergency access at the hospital that stores it. Ask that hospital to correct it"_t);
  return failure(
      "nothing was written, because the emergency access has ended. Scan the check-in code in the patient's app, or open a new access. After a report by the patient, a colleague has to open it"_t);
}

Result<void> confirm_right(DoctorSession& session, const roles::agent::Right& right) {
  const Identity& hospital = right.key.hospital;
  auto proof = roles::agent::show_right(session.step(), session.self(), right, session.now(), session.random());
  if (!proof) return failure(hospital.name.value, proof.error());
  const roles::CatalogueQuery query{right.key.id, right.listing.cursor, *std::move(proof), {}, 1};
  TRY(const roles::CatalogueResult result, query_right(session, hospital, query));
  const auto* const refusal = std::get_if<Refusal>(&result);
  if (refusal == nullptr) return {};
  if (!roles::is_passing(*refusal)) {
    roles::WriteSet step = session.step();
    static_cast<void>(roles::agent::take_result(step, right.key, query, *refusal, session.now()));
    TRY_VOID(session.write(step));
  }
  return RecordsClient::unexpected(hospital, *refusal);
}

bool is_undelivered(const DoctorSession& session, const roles::PendingDelivery& pending) {
  return pending.route && !pending.route->is_unanswered && rights_to_write(session, Consignment::of(pending)).empty();
}

}  // namespace caduceus
