#include "client/directory/directory_operation.h"

#include "core/base/shown_text.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

template <std::size_t Most>
BilingualText both_of(const roles::Bilingual<Most>& text) {
  return {one_line(text.english.value), one_line(text.chinese.value)};
}

}  // namespace

void DirectoryInput::declare(const Command& command) {
  command.add_flag("--offline", is_offline, "Use only local data, without contacting the network");
  command.add_option("--known", known, "The version of an earlier answer: list nothing if it is still current");
}

Reported<DirectoryOutput> list_directory(const Session& session, const Identity& self, const KnownNames& names,
                                         const CommitteeChain& committees, const DirectoryInput& input) {
  Reported<DirectoryOutput> report({to_string(self), names.version() + "-" + std::to_string(committees.epoch()), {}, {}});
  if (report.output.version == input.known) return report;
  std::set<Identity> hospitals;
  for (EpochNumber epoch = 0; epoch <= committees.epoch(); ++epoch) {
    for (const Seat& seat : committees.at(epoch).seats) hospitals.insert(seat.hospital);
  }
  const auto said = [&](const auto& text) { return one_line(text.in(session.language())); };
  const roles::Directory unpublished{};
  std::vector<std::vector<std::string>> rows;
  for (const Identity& hospital : hospitals) {
    const roles::Directory* const found = names.of_hospital(hospital);
    const roles::Directory& directory = found != nullptr ? *found : unpublished;
    const auto& [name, address, telephone] = directory.profile;
    const bool is_member = committees.departure_of(hospital) == nullptr;
    report.output.hospitals.push_back({to_string(hospital), both_of(name), both_of(address), one_line(telephone.value), is_member});
    rows.push_back(
        {hospital.name.value, said(name), said(address), is_member ? one_line(telephone.value) : session.say(Phrase::listed_as_gone)});
    for (const auto& [doctor, licensed_until, profile] : directory.doctors.items) {
      if (names.of_doctor(doctor) == nullptr) continue;
      const Time until = is_member ? licensed_until : Time();
      report.output.doctors.push_back({to_string(doctor), to_string(hospital), both_of(profile.name), both_of(profile.speciality), until});
      rows.push_back({"  " + doctor.name.value, said(profile.name), said(profile.speciality),
                      until > wall_clock() ? "" : session.say(Phrase::listed_as_unlicensed)});
    }
  }
  report.say_in_columns(rows);
  return report;
}

}  // namespace caduceus
