// A hospital invites a patient or a doctor: one text to hand over (client/consortium/enrolment.h).
#pragma once

#include "client/consortium/speaker.h"
#include "client/hospital/people/hospital_directory.h"
#include "client/hospital/people/invitation_lists.h"
#include "client/hospital/people/representatives.h"
#include "client/hospital/session/desk.h"
#include "client/hospital/session/order_client.h"
#include "client/hospital/session/record_search.h"
#include "client/operation/operation.h"

namespace caduceus {

struct InviteInput {
  std::string role;
  std::string name;
  std::uint32_t version = 1;
  roles::PatientName person;  // a patient's, for the desk
  std::string patient, reason;  // a registered patient instead, and how they were identified
  std::vector<std::string> numbers;  // medical record numbers, as typed
  RepresentativeInput representative;
  DoctorProfileInput doctor;
  std::uint64_t days = 365;
  std::string authority;
  std::filesystem::path out;
  bool is_confirmed = false;  // the person is none of their namesakes

  void declare(const Command& command);
  // Says at once what is wrong, before anybody is asked.
  [[nodiscard]] Result<void> check(const HospitalFolder& folder) const;
};

struct MadeInvitation {
  std::string token, identity;
  Time expires;
  Omittable<std::string> invitation, link;
  std::vector<NamesakeRow> namesakes;
  Omittable<RepresentativeOutput> representative{};
  Omittable<OrderRow> order{};
  CADUCEUS_KEYS(MadeInvitation, token, identity, expires, invitation, link, namesakes, representative, order);
};

// Gets an enrolment token from the authority, or after the hand-over from the hospital's own node, which gives miners and
// new hospitals theirs, too. A doctor gets his licence with it, whose copy is kept among the others; a
// patient's name is kept in the node's tables, whether the node runs or not. A hospital that is in no network yet gives
// the token alone, for caduceus enrol. Errors: as the authority or the node refuses it; --out is there already; a name that cannot be
// kept; a namesake that is not confirmed. With the desk of an `account`, a patient's code goes through the table of orders.
[[nodiscard]] Result<Reported<MadeInvitation>> invite(const HospitalFolder& folder, const MemberSecrets& hospital, const InviteInput& input,
                                                      const Speaker& speaker, Desk* account = nullptr);
[[nodiscard]] Result<Reported<MadeInvitation>> invite_approved_doctor(const Desk& desk, const roles::InviteDoctor& order);

// Invites a person under their name, birth date and numbers of declared systems. It replaces an unused invitation with
// one of these numbers. Failure: no name, no such number, or the number is a member's (match() tells these beforehand);
// as invite().
[[nodiscard]] Result<MadeInvitation> invite_person(const HospitalFolder& folder, const MemberSecrets& hospital,
                                                   const clinical::Person& person);

// Returns a new patient's token and its expiry. The node has no code for it yet. REQUIRES: the desk has a node.
[[nodiscard]] Result<std::pair<StartInvitation, Time>> new_patient_token(const Desk& desk);

// Invites and enrols one of the hospital's own service signers (docs/protocol.md §5). Of the hospital's secrets it uses
// only the TLS key. Errors: as invite() and enrol_for_signing().
[[nodiscard]] Result<AggregateKey> enrol_service_signer(const HospitalFolder& folder, const MemberSecrets& hospital,
                                                        const Identity& signer);

}  // namespace caduceus
