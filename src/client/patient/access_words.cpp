#include "client/patient/access_words.h"

#include "client/patient/wallet.h"
#include "core/base/shown_text.h"
#include "core/roles/emergency_reasons.h"
#include "core/roles/patient/logged_access.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct ConcernWords {
  pat::AccessConcern concern;
  std::string_view name;
  Phrase phrase;
};
constexpr auto concerns = std::to_array<ConcernWords>({
    {pat::AccessConcern::not_answered, "not_answered", Phrase::concern_not_answered},
    {pat::AccessConcern::not_on_sup, "not_on_sup", Phrase::concern_not_on_sup},
    {pat::AccessConcern::not_granted, "not_granted", Phrase::concern_not_granted},
    {pat::AccessConcern::after_revocation, "after_revocation", Phrase::concern_after_revocation},
    {pat::AccessConcern::not_signed, "not_signed", Phrase::concern_not_signed},
    {pat::AccessConcern::other_log, "other_log", Phrase::concern_other_log},
    {pat::AccessConcern::other_records, "other_records", Phrase::concern_other_records},
    {pat::AccessConcern::not_in_force, "not_in_force", Phrase::concern_not_in_force},
    {pat::AccessConcern::too_many_uses, "too_many_uses", Phrase::concern_too_many_uses},
});

// Returns nullptr for no concern.
const ConcernWords* words_of(pat::AccessConcern concern) {
  const auto found = std::ranges::find(concerns, concern, &ConcernWords::concern);
  return found == concerns.end() ? nullptr : &*found;
}

template <class Id>
Bytes bytes_of(const Id& id) {
  return {id.begin(), id.end()};
}

std::string reason_in_words(Language language, std::uint16_t code) {
  const roles::EmergencyReason* const reason = roles::reason_of(code);
  if (reason == nullptr) return say(language, Phrase::for_reason, {std::to_string(code)});
  return std::string(language == Language::chinese ? reason->chinese : reason->english);
}

// "h2:1.2 (2016-03-11 Emergency admission), h2:1.3"
std::string records_in_words(const roles::WriteSet& step, const pat::Access& access) {
  const std::vector<std::string> titles = titles_of(step, access);
  std::string all;
  for (std::size_t i = 0; i < titles.size(); ++i) {
    all += (i == 0 ? "" : ", ") + to_string(access.records[i]);
    if (const std::string title = one_line(titles[i]); !title.empty()) all += " (" + title + ")";
  }
  return all;
}

// What was done. Nobody knows of a request that no hospital's log has whether it was answered.
std::string deed_in_words(Language language, const roles::WriteSet& step, const pat::Access& access, const std::string& doctor) {
  const std::string hospital = short_name(access.hospital);
  if (!access.emergency)
    return say(language, Phrase::access_consented, {doctor, hospital, one_line(access.purpose), records_in_words(step, access)});
  const std::string reason = access.is_on_sup ? reason_in_words(language, access.reason) : say(language, Phrase::no_reason_known);
  if (*access.emergency == EmergencyKind::open) return say(language, Phrase::access_opened, {doctor, reason});
  return say(language, access.is_in_log ? Phrase::access_read : Phrase::access_asked, {doctor, reason, records_in_words(step, access)});
}

}  // namespace

Askers::Askers(const roles::WriteSet& step) {
  for (const pat::LoggedAccess& one : pat::logged_accesses(step)) {
    const auto* const consented = one.consented();
    const Bytes right = consented != nullptr ? bytes_of(consented->policy.id) : bytes_of(one.emergency().htxu);
    const Licence& licence = one.licence();
    const bool is_signed = step.get(pat::verified_requests, entry_hash(one.entry)) == true;
    const auto [place, is_new] =
        all_.try_emplace({one.hospital, one.entry.time, licence.doctor, right}, Asker{is_signed, licence.hospital});
    if (!is_new) place->second.is_signed = place->second.is_signed && is_signed;
  }
}

Asker Askers::of(const pat::Access& access) const {
  const Bytes right = access.grant ? bytes_of(*access.grant) : access.htxu ? bytes_of(*access.htxu) : Bytes();
  const auto found = all_.find({access.hospital, access.time, access.doctor, right});
  if (access.is_in_log && found != all_.end()) return found->second;
  return {access.is_on_sup, access.hospital};
}

std::string access_in_words(Language language, const roles::WriteSet& step, const pat::Access& access, const Asker& asker) {
  const std::string doctor = say(language, Phrase::doctor_of, {short_name(access.doctor), short_name(asker.employer)});
  std::string text = deed_in_words(language, step, access, doctor);
  const std::string next = language == Language::chinese ? "；" : "; ";
  if (const ConcernWords* const concern = words_of(access.concern))
    text += next + say(language, concern->phrase, {short_name(access.hospital)});
  if (access.is_disputed) text += next + say(language, Phrase::disputed);
  return text;
}

std::string_view name_of(pat::AccessConcern concern) {
  const ConcernWords* const words = words_of(concern);
  return words == nullptr ? std::string_view() : words->name;
}

std::vector<std::string> titles_of(const roles::WriteSet& step, const pat::Access& access) {
  std::vector<std::string> titles;
  for (const pat::RecordName& name : access.records) {
    const auto record = pat::record_at(step, name);
    titles.push_back(record ? record->notice.title.value : "");
  }
  return titles;
}

}  // namespace caduceus
