#include "client/patient/session/askers.h"

#include "core/roles/patient/audit/earlier_accesses.h"

namespace caduceus {
namespace {

using namespace roles;
namespace pat = roles::patient;

template <class Id>
Bytes bytes_of(const Id& id) {
  return {id.begin(), id.end()};
}

Bytes right_used_by(const pat::Access& access) {
  return access.grant ? bytes_of(*access.grant) : access.htxu ? bytes_of(*access.htxu) : Bytes();
}

}  // namespace

Askers::Askers(const roles::WriteSet& step) {
  for (const pat::EarlierAccess& one : pat::earlier_accesses_of(step)) {
    const pat::Access& access = one.access;
    all_.try_emplace({access.hospital, access.time, access.doctor, right_used_by(access)}, Asker{one.is_signed, one.employer});
  }
  for (const pat::ReportedAccess& one : pat::unlogged_reports(step)) {
    const auto doctor = step.get(pat::correspondents, one.doctor);
    if (doctor) all_.try_emplace({one.hospital, one.report.time, one.doctor, bytes_of(one.report.grant)}, Asker{true, doctor->relay});
  }
  for (const pat::LoggedAccess& one : pat::logged_accesses(step)) {
    const auto* const consented = one.consented();
    const Bytes right = consented != nullptr ? bytes_of(consented->policy.id) : bytes_of(one.emergency().htxu);
    const Licence& licence = one.licence();
    const bool is_signed = step.get(pat::verified_requests, pat::entry_hash(one.entry)) == true;
    const auto [place, is_new] =
        all_.try_emplace({one.hospital, one.entry.time, licence.doctor, right}, Asker{is_signed, licence.hospital});
    if (!is_new) place->second.is_signed = place->second.is_signed && is_signed;
  }
  for (const auto& [holder, read] : pat::excerpt_reads_of(step)) {
    const auto unlock = step.get(pat::found_emergencies, read.htxu);
    if (unlock) all_.try_emplace({holder, read.time, read.doctor, bytes_of(read.htxu)}, Asker{true, unlock->record.terms.hospital});
  }
}

Asker Askers::of(const pat::Access& access) const {
  if (access.is_by_author()) return {access.concern != pat::AccessConcern::not_signed, access.hospital};
  const auto found = all_.find({access.hospital, access.time, access.doctor, right_used_by(access)});
  if ((access.is_in_log || access.grant) && found != all_.end()) return found->second;
  return {access.is_on_sup, access.hospital};
}

}  // namespace caduceus
