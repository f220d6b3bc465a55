#include "client/patient/consent/following.h"

#include "client/patient/consent/name_upkeep.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

}  // namespace

clinical::Topics usual_topics(const ProposalScope& scope) {
  clinical::Topics topics = clinical::with_documents(clinical::topics_to_follow(scope.wanted.topics));
  if (scope.reader && scope.reader->role == Role::hospital) topics |= bit_of(clinical::Topic::documents);
  return topics;
}

FollowingOptions following_options(const roles::WriteSet& step, const JudgedRecords& judged, const ProposalScope& scope,
                                   const std::vector<ProposedRecord>& offered, const pat::ConsentChoice& choice) {
  const pat::RecordNames elsewhere = sensitive_elsewhere(step, judged, scope);
  // A proposal without topics proposes nothing, but following adds these.
  const clinical::Topics added = scope.wanted.topics == 0 ? clinical::topics_to_follow(0) : clinical::Topics{};
  FollowingOptions options;
  if (scope.wanted.to.empty()) options.topics = clinical::topic_keys_of(usual_topics(scope));
  for (const Identity& hospital : pat::visited(step)) {
    const std::string& name = options.hospitals.emplace_back(short_name(hospital));
    const auto is_at_stake = [&](const ProposedRecord& one) {
      return one.hospital == name && (one.is_at_stake() || (clinical::topics_named(one.topics) & added) != 0);
    };
    const bool withholds =
        std::ranges::any_of(offered, is_at_stake) || std::ranges::count(elsewhere, hospital, &pat::RecordName::hospital) > 0;
    if (pat::is_followed_by_default(step, hospital, withholds)) options.usual.push_back(name);
    if (pat::is_followed_by_default(step, hospital, false)) options.usual_if_chosen.push_back(name);
  }
  for (const Identity& hospital : pat::visited(step)) options.upgraded.push_back(short_name(hospital));
  step.for_each_under(pat::doctors, {},
                      [&](const Identity& doctor, const Responder& /*agreement*/) { options.upgraded.push_back(short_name(doctor)); });
  if (scope.hospital) options.only_at = short_name(*scope.hospital);
  options.has_secrets = !judged.sensitive().empty();
  for (const Identity& hospital : concerned_hospitals(step, judged, choice)) {
    if (!scope.hospital || scope.hospital == hospital) options.concerned.push_back(short_name(hospital));
  }
  return options;
}

pat::RecordNames sensitive_elsewhere(const roles::WriteSet& step, const JudgedRecords& judged, const ProposalScope& scope) {
  pat::RecordNames all;
  if (!scope.hospital || pat::visited(step).size() < 2) return all;
  std::set<std::string> sensitive;
  for (const ProposedRecord& row : proposal_for(step, judged, {scope.reader})) {
    if (row.sensitive) sensitive.insert(row.record);
  }
  for (const pat::HeldRecord& record : judged.summary().records) {
    if (record.name().hospital != scope.hospital && sensitive.contains(to_string(record.name()))) all.insert(record.name());
  }
  return all;
}

Result<std::set<Identity>> linked_hospitals(const Wallet& wallet, const std::vector<std::string>& names) {
  const std::vector<Identity> linked = pat::visited(wallet.step());
  std::set<Identity> all;
  for (const std::string& name : names) {
    TRY(const Identity hospital, wallet.hospital(name));
    if (std::ranges::count(linked, hospital) == 0)
      return failure("you have not added the hospital {0}, so it has no records of yours"_t, {short_name(hospital)});
    all.insert(hospital);
  }
  return all;
}

Result<void> include_hospitals(const Wallet& wallet, const std::vector<std::string>& names, pat::ConsentChoice& choice) {
  if (names == std::vector<std::string>{"none"}) return {};
  TRY(choice.included, linked_hospitals(wallet, names));
  if (names.empty()) choice.included = pat::hospitals_to_follow(wallet.step(), choice);
  return {};
}

Result<void> follow_in_scope(const ProposalScope& scope, bool are_named, pat::ConsentChoice& choice) {
  if (!scope.wanted.to.empty()) return failure("this request is for a period with an end, so it cannot follow: leave out --follow"_t);
  choice.followed = choice.included;
  if (scope.hospital) std::erase_if(choice.followed, [&](const Identity& one) { return one != *scope.hospital; });
  if (!choice.followed.empty()) return {};
  if (are_named && scope.hospital)
    return failure("this grant is only for the records of {0}, so it can follow only there"_t, {short_name(*scope.hospital)});
  return failure("you have excluded or left out each hospital: name those to follow with --hospitals"_t);
}

std::vector<Message> shortfalls_of(const Wallet& wallet, const pat::ConsentChoice& choice) {
  std::vector<Message> all;
  std::set<Identity> needed = choice.followed;
  if (choice.reader.role == Role::hospital) {
    needed.insert(choice.reader);
    for (const pat::RecordName& one : choice.chosen) needed.insert(one.hospital);
  }
  for (const Identity& hospital : needed) {
    const pat::HospitalCursor cursor = pat::cursor_at(wallet.step(), hospital);
    if (cursor.complete < cursor.asked)
      all.push_back(
          Message("Your records could not be compared with those at {0}: newer ones may be missing."_t, {wallet.display_name(hospital)}));
  }
  return all;
}

}  // namespace caduceus
