#include "test/sim/consent_parties.h"

#include <nlohmann/json.hpp>

#include "core/clinical/merge/stops.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/doctor/records/case_records.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/catalogue_refresh.h"
#include "core/roles/doctor/records/doctor_cases.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/doctor_restore.h"
#include "core/roles/hospital/audit/audit_index.h"
#include "core/roles/hospital/audit/doctors_release.h"
#include "core/roles/hospital/consent/authorship.h"
#include "core/roles/hospital/consent/catalogues.h"
#include "core/roles/hospital/consent/circumstances.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/records/file_analysis.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/hospital_publishing.h"
#include "core/roles/hospital/records/intake.h"
#include "core/roles/hospital/records/opaque_log.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "core/roles/hospital/restore/progress.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "core/roles/patient/audit/author_reads.h"
#include "core/roles/patient/consent/name_lists.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/patient_letters.h"
#include "core/roles/patient/records/late_records.h"
#include "core/roles/records/record_origin.h"
#include "test/list_grants.h"
#include "test/sim/story_steps.h"

namespace caduceus::sim::consent {
namespace {

namespace wallet = roles::patient;
namespace agent = roles::agent;
using roles::WriteSet;

constexpr Time midnight{1'799'971'200'000};
constexpr const char* today = "2027-01-15";
constexpr Bytes32 keyslot{1};
Time time_of(std::uint64_t step) { return midnight + step * (86'400'000 / steps_per_day); }

// Writes a step when it goes out of scope.
class Step : public WriteSet {
 public:
  explicit Step(roles::MemoryTables& disk, roles::StampCache* stamps = nullptr) : WriteSet(disk), disk_(disk), stamps_(stamps) {}
  Step(const Step&) = delete;
  Step& operator=(const Step&) = delete;
  ~Step() {
    if (stamps_ != nullptr) stamps_->note(*this);
    disk_.apply(*this);
  }

 private:
  roles::MemoryTables& disk_;
  roles::StampCache* stamps_;
};

// Has the enrolled people and their key agreements, which all seeds of a process share.
struct People {
  SupWorld world{1, hospital_count, 2, 0};
  const G1& ppub = world.keys().parameters.signing;
  SupWorld::Member person = world.enrol({Role::patient, {"patient"}, 1}, world.hospital(0).identity());
  wallet::PatientSelf patient{ppub, person.keys, person.sealing};
  roles::Card card = roles::make_card(ppub, person.keys.signing, person.sealing, person.hospital, world.rng);
  std::vector<SignedLicence> licences;
  std::vector<Responder> links;
  roles::MemoryTables wallet_disk;
  std::array<roles::MemoryTables, reader_count> agent_disks;

  People() {
    Step step(wallet_disk);
    for (Id h = 0; h < hospital_count; ++h) {
      auto [initiator, responder] = agree(world, person, world.hospital(h));
      step.put(wallet::visits, hospital(h), initiator);
      links.push_back(std::move(responder));
    }
    for (Id r = 0; r < reader_count; ++r) {
      const SupWorld::Member& doctor = world.doctor(r);
      const Licence licence{doctor.hospital, doctor.identity(), 0, midnight, time_of(9 * steps_per_day)};
      licences.push_back(issue_licence(ppub, signing(employer_of(r)), licence, world.rng).value());
      const auto [initiator, responder] = agree(world, doctor, person);
      step.put(wallet::doctors, doctor.identity(), responder);
      step.put(wallet::correspondents, doctor.identity(),
               {doctor.keys.signing.verification_key(), doctor.sealing.public_key, doctor.hospital});
      Step own(agent_disks.at(r));
      CHECK(roles::meet(own, reader(r), card).has_value());
      own.put(roles::doctor_agreements, person.identity(), initiator);
    }
  }

  [[nodiscard]] const SigningKey& signing(Id h) const { return world.hospital(h).keys.signing; }
  [[nodiscard]] const Identity& hospital(Id h) const { return signing(h).identity; }
  [[nodiscard]] const Identity& holder(Id who) const {
    return who < reader_count ? world.doctor(who).identity() : hospital(who - reader_count);
  }
  [[nodiscard]] roles::DoctorSelf reader(Id r) const { return {{}, ppub, world.doctor(r).keys, world.doctor(r).sealing, licences[r]}; }
  // Returns the number of a reader or a hospital.
  [[nodiscard]] Id number_of(const Identity& member) const {
    Id who = 0;
    while (holder(who) != member) ++who;
    return who < reader_count ? who : who - reader_count;
  }
};

const People& people() {
  static const People all;
  return all;
}
const Identity& the_patient() { return people().person.identity(); }

// These make requests that decode, and prove nothing.
RequestProof no_proof() { return {G1::generator(), Scalar(1), Scalar(1), Scalar(1)}; }
GrantRequest grant_request(Id reader, const Policy& policy, const RecordPlaces& places, Time now) {
  return {policy, places, now, the_patient(), G1::generator(), G2::generator(), no_proof(), people().licences[reader]};
}
EmergencyRequest emergency_request(Id reader, const agent::Right& right, const std::vector<RecordPlace>& places, Time now) {
  const EmergencyScope scope{the_patient(), right.key.hospital, {places}, {}};
  const EmergencyKind kind = places.empty() ? EmergencyKind::open : EmergencyKind::read;
  return {kind, scope, right.subject, now, G1::generator(), {std::vector<Bytes32>(places.size())}, no_proof(), people().licences[reader]};
}

std::string word_for(const Name& name) {
  const std::string stem{'z', static_cast<char>('a' + name.second / 26), static_cast<char>('a' + name.second % 26)};
  return stem + (name.first == Topic::problems ? "itis" : "olol");
}
std::string ingredient_key(Id medicine) { return "systemic|" + word_for({Topic::medicines, medicine}); }

nlohmann::json resource_of(const Record& record, Id number) {
  const std::string date = record.is_imported ? "2027-01-05" : today;
  const nlohmann::json code{{"text", "Z" + word_for({record.topic, record.subject}).substr(1)}};
  if (record.is_stop())
    return {{"resourceType", "MedicationStatement"}, {"status", "stopped"}, {"medicationCodeableConcept", code}, {"dateAsserted", date}};
  if (record.topic == Topic::medicines)
    return {{"resourceType", "MedicationRequest"},
            {"status", "active"},
            {"intent", "order"},
            {"medicationCodeableConcept", code},
            {"authoredOn", date}};
  if (record.topic == Topic::results)
    return {
        {"resourceType", "Observation"}, {"status", "final"}, {"code", code}, {"issued", date + "T00:00:00Z"}, {"valueInteger", number}};
  return {{"resourceType", record.topic == Topic::problems ? "Condition" : "AllergyIntolerance"}, {"code", code}, {"recordedDate", date}};
}

clinical::Seconds seconds_at(Time time) { return static_cast<clinical::Seconds>(time.value() / 1000); }

}  // namespace

Parties::Parties(const Model& model, std::uint64_t seed, std::string_view bug)
    : model_(model), rng_(seed), bug_(bug), wallet_(copy_of(people().wallet_disk)) {
  for (Id r = 0; r < reader_count; ++r) agents_.at(r) = copy_of(people().agent_disks.at(r));
  for (Hospital& one : hospitals_) {
    one.disk = std::make_unique<roles::MemoryTables>();
    one.backup = copy_of(*one.disk);
    one.sup.put(sup::StateKey::level(), encode(sup::endings_level));
  }
}

Time Parties::now() const { return time_of(model_.now); }

wallet::RecordName Parties::name_of(Id record) const { return {records_[record].notice.terms.hospital, records_[record].notice.place}; }

Id Parties::record_at(const Identity& hospital, const RecordPlace& place) const {
  Id r = 0;
  while (records_.at(r).notice.place != place || records_[r].notice.terms.hospital != hospital) ++r;
  return r;
}

std::string Parties::json_of(Id record) const {
  const Record& one = model_.records[record];
  if (one.resends) return records_[*one.resends].json;
  if (one.withdraws) return "Withdrawal " + std::to_string(record);
  nlohmann::json resource = resource_of(one, record);
  resource["id"] = "r" + std::to_string(model_.first(record).resends.value_or(model_.first_version(record)));
  resource["meta"]["versionId"] = std::to_string(record + 1);
  if (one.is_labelled) resource["meta"]["security"][0]["code"] = "R";
  if (one.is_delayed) resource["meta"]["security"].push_back(nlohmann::json{{"code", "NOPAT"}});
  if (one.mentions) resource["note"][0]["text"] = "Found during treatment for " + word_for({Topic::problems, *one.mentions});
  if (!one.stops) return resource.dump();
  clinical::Source seen;
  seen.id = to_hex(records_[*one.stops].htxm);
  const auto json = [&](std::size_t /*source*/) { return records_[*one.stops].json; };
  const clinical::Chart chart = clinical::chart_of({{seen}, json, {}, {}, seconds_at(now())});
  for (const clinical::Code& tag : tags_to_end(chart, chart.lines(clinical::Section::medicines).at(0)))
    resource["meta"]["tag"].push_back({{"system", tag.system}, {"code", tag.code}});
  return resource.dump();
}

void Parties::switch_power(Id hospital) {
  if (down_.erase(hospital) == 0) down_.insert(hospital);
}

void Parties::store_newest_record() {
  const Record& one = model_.records.back();
  Step step(*hospitals_.at(one.hospital).disk, &hospitals_.at(one.hospital).stamps);
  const bool is_signed = one.author && bug_ != "judge-own-guess";
  const Identity signer = is_signed ? people().holder(*one.author) : roles::service_signer(roles::RecordOrigin::system, {});
  Stored made{json_of(records_.size())};
  const Bytes32 salt = rng_.bytes<32>();
  const RecordTerms terms{signer, people().hospital(one.hospital), record_hash(salt, as_bytes(made.json)), now()};
  const RecordPlace place{roles::next_batch(step, the_patient()), 1};
  made.notice = {place, 1, terms, salt, {"Record"}, {one.withdraws ? "text/plain" : "application/fhir+json"}, made.json.size(), {}};
  made.notice.emr.emplace().value.assign(made.json.begin(), made.json.end());
  made.htxm = hash_of(terms);
  if (one.replaces) made.note = {{}, records_[*one.replaces].htxm, one.withdraws};

  const auto version = step.get(roles::file_versions, the_patient());
  roles::RecordHold hold = roles::hold_for(made.json, now(), 1).hold;
  if (hold.mark.until) hold.mark.until = time_of(model_.now + hold_steps);
  if ((bug_ == "deliver-held" && one.replaces) || bug_ == "trust-unseen") hold.mark.until.reset();
  if (bug_ == "tell-representative" && !one.author) hold.is_restricted = false;
  const roles::AskedHold asked{hold, {"1970-01-01"}};  // In the model, only a representation makes a child.
  const roles::IncomingRecord incoming{{salt, terms.record, made.json.size(), record_digest(as_bytes(made.json)), asked},
                                       now(),
                                       made.notice.title,
                                       made.notice.media_type,
                                       made.note};
  roles::store_batch(step, {the_patient(), signer, terms.hospital}, std::span(&incoming, 1),
                     encryption_factors(people().links[one.hospital].factors(), place.batch, 1).value());
  if (bug_ == "stale-catalogue" && version && one.replaces) step.put(roles::file_versions, the_patient(), *version - 1);
  if (one.is_imported && bug_ != "follow-import") step.put(roles::imported_records, made.htxm, Byte{1});
  if (one.is_moved && bug_ != "forget-move") step.put(roles::moved_batches, {the_patient(), place.batch}, Byte{1});
  if (one.author) {
    Step own(*agents_.at(*one.author));
    const roles::WrittenRecord written{{}, now(), made.notice.title, made.note.replaces, one.withdraws, place};
    own.put(roles::written_records, {the_patient(), made.htxm}, written);
    agent::add_written(own, people().licences[*one.author].licence, the_patient(), made.htxm, written, roles::ItemState::current);
  }
  records_.push_back(std::move(made));
}

void Parties::write_journal(Id hospital) {
  Hospital& one = hospitals_.at(hospital);
  Step step(*one.disk, &one.stamps);
  journal_endings(step, one.sup, people().ppub, people().signing(hospital), now(), rng_);
}

void Parties::analyse(WriteSet& step, const Identity& hospital) const {
  const auto read = [&](const roles::FileRecord& held) -> Checked<SecretBytes> {
    if (held.is_erased) return reject(Reject::record_erased);
    if (record_at(hospital, held.place) == damaged_) return reject(Reject::record_damaged);
    std::string json = records_[record_at(hospital, held.place)].json;
    if (const auto at = json.find("\"R\""); bug_ == "overlook-label" && at != std::string::npos) json[at + 1] = 'N';
    // Each allergy gets a substance of its own.
    if (bug_ == "pass-any-allergy" && json.find("AllergyIntolerance") != std::string::npos)
      json.insert(json.find("olol"), word_for({Topic::allergies, record_at(hospital, held.place)}));
    return SecretBytes(as_bytes(json));
  };
  const auto version = step.get(roles::file_versions, the_patient());
  CHECK(roles::analyse_file(step, hospital, the_patient(), read, now()).has_value());
  if (bug_ == "stale-catalogue" && version) step.put(roles::file_versions, the_patient(), *version);
}

void Parties::erase(Id record) {
  const Id h = model_.records[record].hospital;
  {
    Step step(*hospitals_.at(h).disk, &hospitals_.at(h).stamps);
    analyse(step, people().hospital(h));
    roles::record_erasure(step, roles::sign_erasure(people().ppub, people().signing(h), records_[record].htxm, now(), "", rng_));
    roles::queue_ending(step, roles::RecordErased{records_[record].htxm, now()});
  }
  write_journal(h);
}

void Parties::damage(Id record) {
  damaged_ = record;
  Hospital& one = hospitals_.at(model_.records[record].hospital);
  Step step(*one.disk, &one.stamps);
  if (bug_ != "unnamed-damage") roles::mark_damaged(step, records_[record].htxm);
}

void Parties::repair() {
  const Id record = std::exchange(damaged_, std::nullopt).value();
  Hospital& one = hospitals_.at(model_.records[record].hospital);
  Step step(*one.disk, &one.stamps);
  roles::mark_repaired(step, records_[record].htxm);
  analyse(step, people().hospital(model_.records[record].hospital));
}

// An erasure that a restore repeats has only the facts in the backup, and the model does not know which those are.
void Parties::back_up(Id hospital) {
  Hospital& one = hospitals_.at(hospital);
  {
    Step step(*one.disk, &one.stamps);
    analyse(step, people().hospital(hospital));
  }
  one.backup = copy_of(*one.disk);
  one.served_at_backup = one.served.size();
}

// The doctors' reports are passed on only for reads that the log has lost, so that they mask no read that was never logged.
void Parties::restore(Id hospital) {
  Hospital& one = hospitals_.at(hospital);
  for (; one.served.size() > one.served_at_backup; one.served.pop_back()) {
    const Served& lost = one.served.back();
    if (!lost.report) continue;
    Step step(*wallet_);
    CHECK(wallet::take_report(step, people().holder(lost.reads.front().reader), *lost.report).has_value());
    reported_.insert(lost.reads.begin(), lost.reads.end());
  }
  one.disk = copy_of(*one.backup);
  one.stamps = {};
  {
    Step step(*one.disk, &one.stamps);
    roles::after_restore(step, {}, now());
  }
  if (bug_ != "restore-without-endings") write_journal(hospital);
}

bool Parties::would_serve(Id grant, Id record) const {
  const WriteSet view(*hospitals_.at(model_.grants[grant].hospital).disk);
  const Policy& policy = grants_[grant].held.policy;
  const std::array asked{records_[record].notice.place};
  if (!roles::check_covered(view, policy, asked)) return false;
  CHECK(!is_catalogue_grant(policy) || could_decrypt(grant, record));
  return true;
}

bool Parties::could_decrypt(Id grant, Id record) const {
  const WriteSet view(*hospitals_.at(model_.grants[grant].hospital).disk);
  const Policy& policy = grants_[grant].held.policy;
  const std::array asked{records_[record].notice.place};
  const roles::OpenTerms open = roles::terms_of(view, policy).value();
  return roles::can_decrypt(open, asked.front(), roles::circumstances_of(view, policy, open, asked).front());
}

void Parties::send_stop_key() {
  // The key draws nothing from the story's generator, so that it changes no other event.
  if (bug_ != "unkeyed-stop-tag") stop_key_ = hash({as_bytes("a stop key")});
  for (Id h = 0; h < hospital_count; ++h) {
    Hospital& one = hospitals_.at(h);
    WriteSet step(*one.disk);
    CHECK(roles::handle({step, people().hospital(h), the_patient(), now(), rng_}, roles::SetStopKey{Wiped(Bytes32(stop_key_)), true})
              .has_value());
    one.disk->apply(step);
    one.backup = copy_of(*one.disk);
  }
}

void Parties::register_patient() {
  for (Id h = 0; h < hospital_count; ++h) {
    Hospital& one = hospitals_.at(h);
    WriteSet step(*one.disk);
    step.put(roles::visits, the_patient(), {people().card, decode<Responder>(encode_secret(people().links[h]).expose()).value()});
    if (model_.majority) {
      const Time until = time_of(*model_.majority + (bug_ == "outlast-majority" ? steps_per_day : 0));
      roles::appoint(step, people().hospital(h), the_patient(), {{{"Parent"}}, until, true}, now());
    }
    one.disk->apply(step);
    one.backup = copy_of(*one.disk);
  }
}

void Parties::pass_time() {
  for (Id h = 0; h < hospital_count; ++h) {
    {
      Step step(*hospitals_.at(h).disk, &hospitals_.at(h).stamps);
      roles::release_due_holds(step, now());
      if (bug_ != "never-leave") roles::complete_leaves(step, people().hospital(h), now());
      if (!step.has_under(roles::queued_endings, {})) continue;
    }
    write_journal(h);
  }
}

void Parties::release_held(Id record) {
  const Id h = model_.records[record].hospital;  // which employs the reader of the same number
  Step step(*hospitals_.at(h).disk, &hospitals_.at(h).stamps);
  CHECK(roles::release_hold(step, people().holder(h), {records_[record].htxm}, now()).has_value());
}

void Parties::feed_death(Id hospital) {
  {
    Step step(*hospitals_.at(hospital).disk, &hospitals_.at(hospital).stamps);
    const std::string json = nlohmann::json{{"resourceType", "Patient"}, {"deceasedDateTime", today}}.dump();
    roles::take_fed_death(step, {the_patient(), {"ehr"}, rng_.bytes<32>(), json}, now());
    if (bug_ == "feed-overrules-desk") CHECK(roles::record_death(step, {the_patient(), {today}}, now()).has_value());
  }
  write_journal(hospital);
}

void Parties::order_death(Id hospital, bool is_dead) {
  {
    Step step(*hospitals_.at(hospital).disk, &hospitals_.at(hospital).stamps);
    CHECK(roles::record_death(step, {the_patient(), {is_dead ? today : ""}}, now()).has_value());
  }
  write_journal(hospital);
}

// A story lasts one day, so the hospital takes the choice as if it had come most of a week ago.
bool Parties::leave(Id hospital, bool leaves, bool is_by_desk) {
  const Time taken = leaves ? Time(time_of(model_.now + leave_steps).value() - roles::leave_wait) : now();
  {
    Step step(*hospitals_.at(hospital).disk, &hospitals_.at(hospital).stamps);
    const auto done = is_by_desk ? roles::remove_patient(step, people().hospital(hospital), {the_patient(), leaves}, taken)
                                 : roles::choose_leave(step, people().hospital(hospital), the_patient(),
                                                       {roles::LeaveScope::hospital, leaves, now()}, taken);
    if (!done) return false;
  }
  write_journal(hospital);
  return true;
}

std::set<Id> Parties::told_records() const {
  std::set<Id> all;
  for (Id h = 0; h < hospital_count; ++h) {
    WriteSet there(*hospitals_.at(h).disk);
    const auto add = [&](const TransactionHash& htxm) {
      all.insert(static_cast<Id>(std::ranges::find(records_, htxm, &Stored::htxm) - records_.begin()));
    };
    const roles::History history = roles::history_of(there, the_patient(), {});
    std::ranges::for_each(history.records.items, add, &roles::History::Record::htxm);
    std::ranges::for_each(history.erased.items, add);
    there.for_each_under(roles::notices, {}, [&](std::uint64_t /*number*/, const roles::Notice& notice) {
      if (const auto* const mailed = std::get_if<roles::NewRecord>(&notice.what)) add(mailed->htxm);
      return true;
    });
    const roles::OpaqueLog opaque = roles::opaque_log_of(there, the_patient(), {});
    for (const auto& [entry, disclosed] : opaque.entries.items) {
      if (disclosed) std::ranges::for_each(disclosed->records.items, add);
    }
    for (const roles::LogEntry& entry : roles::AccessLog(there).entries_of(the_patient(), 0, 1000)) {
      const auto* const read = std::get_if<GrantRequest>(&entry.request);
      if (read == nullptr || read->records.items.front() == catalogue_place) continue;
      for (const RecordPlace& place : read->records.items) all.insert(record_at(people().hospital(h), place));
    }
  }
  return all;
}

bool Parties::is_in_wallet(Id record) const { return WriteSet(*wallet_).has_under(wallet::records_by_hash, records_[record].htxm); }

void Parties::open_wallet() {
  Step step(*wallet_);
  for (Id h = 0; h < hospital_count; ++h) {
    if (!is_up(h)) continue;
    const Identity& hospital = people().hospital(h);
    const WriteSet there(*hospitals_.at(h).disk);
    if (bug_ != "miss-late-release") wallet::take_hold_news(step, hospital, roles::hold_news_of(there, the_patient()));
    const roles::AskHistory ask{wallet::cursor_at(step, hospital).after};
    const roles::History page = roles::history_of(there, the_patient(), ask);
    for (const TransactionHash& htxm : wallet::missed_records(step, hospital, page)) {
      const Stored& one = *std::ranges::find(records_, htxm, &Stored::htxm);
      if (one.note.replaces) step.put(wallet::record_notes, htxm, one.note);
      if (const auto receipt = there.get(roles::erasure_receipts, htxm)) {
        CHECK(wallet::take_erasure(step, people().ppub, people().signing(h).verification_key(), *receipt).has_value());
      } else {
        CHECK(wallet::take_notice(step, hospital, one.notice).has_value());
      }
    }
    wallet::take_history(step, hospital, ask, page, now());
  }
}

void Parties::tell_choices() {
  Step step(*wallet_);
  for (Id h = 0; h < hospital_count; ++h) {
    if (!is_up(h)) continue;
    for (const roles::Exclusion& choice : wallet::exclusions_to_tell(step, people().hospital(h))) {
      Step there(*hospitals_.at(h).disk, &hospitals_.at(h).stamps);
      CHECK(roles::set_exclusion(there, the_patient(), choice).has_value());
      wallet::exclusion_is_told(step, people().hospital(h), choice);
      wallet::confirm_choice(step, choice, now());
    }
    write_journal(h);
  }
}

void Parties::give_grants() {
  using Theirs = clinical::Topic;
  constexpr std::array topics{Theirs::allergies, Theirs::medicines, Theirs::problems, Theirs::results};
  const std::span<const Permit> permits = std::span(model_.grants).subspan(grants_.size());
  wallet::ConsentChoice choice{people().holder(permits[0].holder), "step " + std::to_string(model_.now), time_of(permits[0].until), 100};
  if (bug_ != "widen-older-grant") choice.version = permits[0].version;
  for (const Permit& one : permits) {
    for (const Id r : one.chosen) choice.chosen.insert(name_of(r));
    if (bug_ != "forget-unticked") std::ranges::for_each(one.unticked, [&](Id r) { choice.withheld.insert(name_of(r)); });
    // The patient sees only the newest version of each record.
    for (const Id r : one.unticked) {
      if (const auto earlier = model_.records[r].replaces) choice.withheld.erase(name_of(*earlier));
    }
    for (const Topic topic : one.follows) choice.topics |= clinical::bit_of(topics.at(static_cast<Id>(topic)));
    if (!one.follows.empty()) choice.followed.insert(people().hospital(one.hospital));
    if (one.is_without_records()) choice.included.insert(people().hospital(one.hospital));
  }
  std::vector<wallet::GrantView> made;
  {
    Step step(*wallet_);
    made = permits[0].is_list ? wallet::give_list_grants(step, people().patient, choice, now(), rng_)
                              : wallet::give_consent(step, people().patient, choice, now(), rng_).value();
  }
  CHECK(made.size() == permits.size());
  for (const Permit& one : permits) deliver(*std::ranges::find(made, people().hospital(one.hospital), &wallet::GrantView::hospital));
  tell_choices();
}

// A team's grant reaches every reader, so the storing hospital has to refuse the other hospital's staff.
void Parties::deliver(const wallet::GrantView& grant) {
  grants_by_policy_[policy_hash(grant.held.policy)] = grants_.size();
  grants_.push_back(grant);
  Step step(*wallet_);
  for (const auto& [number, letter] : wallet::letters_to_send(step)) {
    const Id reader = people().number_of(letter.envelope.to);
    Step own(*agents_.at(reader));
    CHECK(roles::receive_letter(own, people().reader(reader), letter.envelope, now(), rng_).has_value());
    wallet::wallet_outbox.drop(step, number);
  }
  if (grant.reader().role != Role::hospital) return;
  const roles::CatalogueGrantContent content = wallet::grant_content(step, grant).value();
  for (const Disk& disk : agents_) {
    Step own(*disk);
    CHECK(roles::keep_grant(own, roles::CatalogueGrantContent{{}, content.consent, content.hospitals, content.grant.copy()}, now())
              .has_value());
  }
}

void Parties::revoke(Id grant) {
  const Id h = model_.grants[grant].hospital;
  {
    Step step(*wallet_);
    Step there(*hospitals_.at(h).disk, &hospitals_.at(h).stamps);
    roles::revoke_grant(there, wallet::begin_revocation(step, people().patient, grants_[grant].held.policy.id, now(), rng_).value());
    wallet::revocation_done(step, grants_[grant].held.policy.id, now());
    // The message to the reader is lost, so the hospital alone has to end the right.
    for (const auto& [number, letter] : wallet::letters_to_send(step)) wallet::wallet_outbox.drop(step, number);
  }
  write_journal(h);
}

void Parties::take_back(Id holder, Id record) {
  WriteSet step(*wallet_);
  CHECK(wallet::take_back(step, people().holder(holder), wallet::record_at(step, name_of(record)).value(), now()).has_value());
  wallet_->apply(step);
  tell_choices();
}

void Parties::release(Id grant, Id record) {
  WriteSet step(*wallet_);
  const auto given = std::span(grants_).subspan(grant, 1);
  wallet::ConsentChoice choice = wallet::extension_of(step, given, now()).value();
  choice.chosen.insert(name_of(record));
  CHECK(wallet::extend_consent(step, people().patient, given, choice, now(), rng_).value().empty());
  wallet_->apply(step);
  tell_choices();
}

void Parties::answer_history(Id holder, Id last) {
  WriteSet step(*wallet_);
  CHECK(wallet::answer_history(step, people().holder(holder), wallet::record_at(step, name_of(last)).value(), now()).has_value());
  wallet_->apply(step);
  tell_choices();
}

void Parties::hide(Id record, bool is_hidden) {
  WriteSet step(*wallet_);
  wallet::exclude_record(step, wallet::record_at(step, name_of(record)).value(), is_hidden, now());
  wallet_->apply(step);
  tell_choices();
}

void Parties::list_names(Id grant, const std::set<Name>& names, Telling telling) {
  const Id h = model_.grants[grant].hospital;
  const wallet::NameListKey key{grants_[grant].reader(), people().hospital(h)};
  wallet::NameListUpdate update{.may_tell = telling != Telling::refused, .is_followed = true};
  update.is_judged = [](const TransactionHash& /*source*/) { return true; };
  for (const Name& name : names) {
    update.names.push_back({roles::NameTagKind::words, word_for(name)});
    if (name.first == Topic::medicines) update.names.push_back({roles::NameTagKind::ingredient, ingredient_key(name.second)});
  }
  WriteSet step(*wallet_);
  CHECK(wallet::update_name_list(step, key, update, now(), rng_).has_value());
  wallet_->apply(step);
  if (bug_ != "forget-pause") tell_choices();
  if (telling != Telling::told) return;
  Step there(*hospitals_.at(h).disk, &hospitals_.at(h).stamps);
  CHECK(roles::handle({there, key.hospital, the_patient(), now(), rng_}, wallet::name_list_request(step, key).value()).has_value());
}

void Parties::open_emergency(Id reader) {
  const roles::DoctorSelf self = people().reader(reader);
  roles::EmergencyCase opened;
  opened.patient = the_patient();
  opened.terms = {EmergencyKind::open, self.identity(), self.hospital(), rng_.bytes<32>(), {}, 1, now()};
  auto& linked = opened.hospitals.value.emplace().items;
  for (Id h = 0; h < hospital_count; ++h) linked.emplace_back().hospital = people().hospital(h);
  Step step(*agents_.at(reader));
  agent::add_emergency(step, opened);
}

void Parties::restore_reader(Id reader) {
  agents_.at(reader) = copy_of(*agents_.at(reader), roles::doctor_table::all);
  Step step(*agents_.at(reader));
  step.put(roles::restore_time, Byte{0}, now());
  roles::rebuild_catalogue(step, people().reader(reader));
}

Checked<roles::CataloguePage> Parties::answer(Id reader, const agent::Right& right, const roles::CatalogueQuery& query) {
  const Identity& hospital = right.key.hospital;
  const Id h = people().number_of(hospital);
  Step step(*hospitals_.at(h).disk, &hospitals_.at(h).stamps);
  roles::ReaderView view{hospital, people().licences[reader].licence, now(), [](const Identity& /*of*/) { return std::vector{keyslot}; }};
  if (right.kind == agent::RightKind::authorship) {
    roles::admit_author(step, the_patient(), view.licence, now());
  } else if (!right.listing.is_shown && right.kind == agent::RightKind::emergency) {
    roles::admit_emergency(step, {emergency_request(reader, right, {}, now())}, {keyslot, right.until, view.licence.doctor}, now());
  } else if (!right.listing.is_shown) {
    const wallet::GrantView& grant = grants_[grants_by_policy_.at(right.subject)];
    std::optional<roles::OpenTerms> terms;
    if (grant.terms) terms = roles::open_terms(grant.held.policy, *grant.terms, people().links[h].keys()).value();
    GrantRequest shown = grant_request(reader, grant.held.policy, {{catalogue_place}}, now());
    if (bug_ == "admit-any-staff" && right.grant.is_team) view.licence.hospital = shown.licence.licence.hospital = grant.reader();
    TRY_VOID(roles::admit_grant(step, shown, terms ? &*terms : nullptr, now()));
  }
  // Room for two or three items makes a short catalogue take several pages.
  std::size_t room = rng_.below(4) == 0 ? 500 + query.missing.items.size() * sizeof(TransactionHash) : roles::most_catalogue_bytes;
  auto page = roles::answer_query(step, query, view, room);
  if (page || page.error() != Reject::hospital_busy) return page;
  analyse(step, hospital);
  return roles::answer_query(step, query, view, room);
}

bool Parties::confirm_by_stamp(Id reader, const agent::Right& right) {
  const Id h = people().number_of(right.key.hospital);
  if (!is_up(h) || !right.is_settled()) return false;
  Step there(*hospitals_.at(h).disk, &hospitals_.at(h).stamps);
  const roles::ReaderView view{right.key.hospital, people().licences[reader].licence, now()};
  const roles::PatientRight shown{the_patient(), right.key.id};
  if (std::ranges::count(roles::rights_of_reader(there, view.licence.doctor, SIZE_MAX), shown) == 0) return false;
  const auto stamp = hospitals_.at(h).stamps.stamp_of(there, shown, view);
  if (!stamp || *stamp != right.listing.stamp) return false;
  Step own(*agents_.at(reader));
  own.put(agent::confirmed_stamps, right.key.hospital, now());
  return true;
}

namespace {

void inject_page_bug(std::string_view bug, roles::CataloguePage& page) {
  if (bug == "drop-earlier-versions") {
    for (roles::CatalogueItem& item : page.items.items) item.earlier = {};
  }
  if (bug == "keep-gone-record") std::erase_if(page.items.items, [](const roles::CatalogueItem& item) { return !item.terms; });
  if (bug == "drop-outdated-tags") page.outdated_tags = {};
  if (bug == "unnamed-history") page.hold_gaps.has_unseen = false;
  if (bug == "drop-stop-tags") page.stop_tags.reset();
}

}  // namespace

void Parties::note_stop_tags(Id reader, const Identity& hospital, roles::CataloguePage& page) {
  if (!page.stop_tags) return;
  for (Id r = 0; r < records_.size() && bug_ == "tag-own-guess"; ++r) {
    const Record& one = model_.records[r];
    if (one.author == reader && one.topic == Topic::medicines && people().hospital(one.hospital) == hospital)
      page.stop_tags->medicines.items.push_back(
          {records_[r].notice.place, 0, roles::stop_tag(SecretKey(stop_key_), ingredient_key(one.subject))});
  }
  sent_stop_tags_.emplace_back(hospital, *page.stop_tags);
}

StopTagView Parties::stop_tags_seen() const {
  StopTagView view;
  std::set<roles::StopTag> stopped;
  for (const auto& [hospital, tags] : sent_stop_tags_) {
    stopped.insert(tags.stopped.items.begin(), tags.stopped.items.end());
    view.lengths.insert(tags.stopped.items.size());
  }
  for (const auto& [hospital, tags] : sent_stop_tags_) {
    for (const roles::TaggedMedicine& one : tags.medicines.items) {
      view.tagged.insert(record_at(hospital, one.record));
      if (stopped.contains(one.tag)) view.stopped.insert(record_at(hospital, one.record));
    }
  }
  for (const Record& one : model_.records) {
    if (stopped.contains(roles::stop_tag(SecretKey(Bytes32{}), ingredient_key(one.subject)))) view.confirmed.insert(one.subject);
  }
  return view;
}

void Parties::list(Id reader, const agent::RightKey& key, std::size_t pages, ReaderChart& found) {
  constexpr std::size_t endless = 200;
  Step step(*agents_.at(reader));
  bool goes_on = is_up(people().number_of(key.hospital));
  if (!goes_on && bug_ != "hide-outage") agent::note_failure(step, key);
  for (std::size_t trips = 1; goes_on && pages > 0; ++trips) {
    CHECK(trips < endless);
    found.round_trips = std::max(found.round_trips, trips);
    const agent::Right right = step.get(agent::reader_rights, key).value();
    roles::CatalogueQuery query = agent::next_query(right);
    if (pages == 1 || rng_.below(4) == 0) query.page_size = static_cast<std::uint16_t>(1 + rng_.below(4));
    auto page = answer(reader, right, query);
    if (!page) {
      if (bug_ == "keep-suspended-copies" && page.error() == Reject::patient_left) return;
      goes_on = agent::take_result(step, key, query, Refusal::of(page.error()), now());
      continue;
    }
    for (const roles::CatalogueItem& item : page->items.items) {
      (item.state < roles::ItemState::erased ? found.named : found.removed).insert(record_at(key.hospital, item.place));
    }
    --pages;
    inject_page_bug(bug_, *page);
    note_stop_tags(reader, key.hospital, *page);
    goes_on = agent::take_result(step, key, query, *std::move(page), now());
  }
}

void Parties::fetch(Id reader, const agent::Right& right, const RecordPlaces& places) {
  Hospital& hospital = hospitals_.at(people().number_of(right.key.hospital));
  Step there(*hospital.disk, &hospital.stamps);
  Served served;
  if (right.kind == agent::RightKind::grant) {
    const GrantRequest request = grant_request(reader, grants_[grants_by_policy_.at(right.subject)].held.policy, places, now());
    if (!roles::check_covered(there, request.policy, places.items)) return;
    const GrantMemory before = roles::prepare_sharing(there, request).memory;
    GrantMemory after = before.copy();
    if (bug_ != "unlogged-read" || right.grant.topics == 0) ++after.used;
    std::ignore = roles::record_sharing(there, request, before, after, now());
    served.report = roles::AccessReport{request.policy.id, request_hash(request), now(), places};
  } else if (right.kind == agent::RightKind::authorship) {
    const SignedLicence& licence = people().licences[reader];
    const roles::AuthorRequest request{right.key.hospital, the_patient(), places, now(), G1::generator(), licence, licence.signature};
    if (!roles::authored_records(there, request)) return;
    roles::record_author_read(there, request, now());
  } else {
    const EmergencyRequest request = emergency_request(reader, right, places.items, now());
    if (!roles::log_if_held(there, the_patient(), request, places.items, now())) roles::AccessLog(there).add(the_patient(), request, now());
  }
  std::vector<roles::FetchedFile> files;
  for (const RecordPlace& place : places.items) {
    served.reads.push_back({reader, record_at(right.key.hospital, place), now()});
    files.push_back({place, records_[served.reads.back().record].htxm, {"copy"}, {}, {}, {}});
  }
  hospital.served.push_back(std::move(served));
  Step step(*agents_.at(reader));
  agent::note_read(step, right.key, files, {}, now());
}

namespace {

void read_hospitals(const agent::ChartBasis& basis, ReaderChart& found) {
  for (const auto& [hospital, known] : basis.hospitals) {
    if (known.is_behind) found.silent_hospitals.insert(people().number_of(hospital));
    if (known.unreadable > 0) found.hospitals_with_unreadable.insert(people().number_of(hospital));
    if (known.hold_gaps.omits_confidential) found.hospitals_without_confidential.insert(people().number_of(hospital));
    if (known.has_waiting_history) found.hospitals_with_waiting_history.insert(people().number_of(hospital));
    if (known.shares_nothing) found.unshared_hospitals.insert(people().number_of(hospital));
    if (known.cutoff) found.cut_off_hospitals.insert(people().number_of(hospital));
  }
  for (const auto& [hospital, note] : basis.notes) {
    if (note.death.holds()) found.hospitals_with_death.insert(people().number_of(hospital));
    if (basis.suspended.contains(hospital)) found.suspended_hospitals.insert(people().number_of(hospital));
  }
}

// A chart takes the gaps of an emergency from its listings.
void read_emergency_gaps(const WriteSet& view, const agent::ChartBasis& basis, ReaderChart& found) {
  for (const agent::Right& right : agent::rights_of(view, the_patient())) {
    if (basis.emergency == right.subject && right.listing.unreadable > 0)
      found.hospitals_with_unreadable.insert(people().number_of(right.key.hospital));
  }
}

}  // namespace

ReaderChart Parties::refresh(Id reader, std::size_t pages) {
  roles::MemoryTables& disk = *agents_.at(reader);
  const auto basis = [&] { return agent::chart_basis(WriteSet(disk), people().hospital(employer_of(reader)), the_patient(), now()); };
  // A node analyses in the background, which changes ranks. A partial load also meets records that are not analysed.
  for (Id h = 0; h < hospital_count && (pages > 1 || rng_.below(2) == 0); ++h) {
    Step step(*hospitals_.at(h).disk, &hospitals_.at(h).stamps);
    analyse(step, people().hospital(h));
  }
  ReaderChart found;
  for (const agent::Right& right : agent::rights_of(WriteSet(disk), the_patient())) {
    if (right.is_in_force(now()) && (rng_.below(4) == 0 || !confirm_by_stamp(reader, right))) list(reader, right.key, pages, found);
  }
  if (rng_.below(2) == 0) {
    Step step(disk);
    agent::prune(step, now());
  }
  const agent::ChartBasis listed = basis();
  std::map<agent::RightKey, RecordPlaces> wanted;
  for (const agent::ReadableRow& one : listed.records) {
    const agent::RowKey& key = one.row.key;
    if (!one.row.copies.items.empty() || one.row.state != roles::ItemState::current || !is_up(people().number_of(key.hospital))) continue;
    if (one.is_damaged || record_at(key.hospital, key.place) == damaged_) continue;
    if (one.supplier) {
      wanted[one.supplier->right].items.push_back(key.place);
    } else if (listed.emergency && !one.is_unconfirmed) {
      wanted[{key.patient, key.hospital, roles::emergency_right_id(key.patient, *listed.emergency)}].items.push_back(key.place);
    }
  }
  std::map<std::pair<agent::RightKey, std::pair<bool, bool>>, RecordPlaces> apart;  // Held records are read by themselves.
  for (auto& [key, places] : wanted) {
    std::ranges::sort(places.items);
    for (const RecordPlace& place : places.items) {
      const Id r = record_at(key.hospital, place);
      apart[{key, {model_.is_held(r), model_.records[r].is_confidential}}].items.push_back(place);
    }
  }
  for (const auto& [kind, some] : apart) fetch(reader, WriteSet(disk).get(agent::reader_rights, kind.first).value(), some);
  read_chart(wanted.empty() ? listed : basis(), found);
  read_emergency_gaps(WriteSet(disk), listed, found);
  return found;
}

void Parties::read_chart(const agent::ChartBasis& basis, ReaderChart& found) const {
  std::vector<Id> ids;
  clinical::ChartInput input{{}, [&](std::size_t source) { return records_[ids[source]].json; }, {}, {}, seconds_at(now())};
  for (const agent::ReadableRow& one : basis.records) {
    ids.push_back(record_at(one.row.key.hospital, one.row.key.place));
    input.sources.push_back(one.source());
    if (one.row.copies.items.empty()) input.sources.back().content = clinical::Content::not_fetched;
    if (input.sources.back().is_left_out()) found.unread.insert(ids.back());
    if (one.row.hold.until) found.undiscussed.insert(ids.back());
    if (one.row.is_released_by_deadline()) found.released_by_deadline.insert(ids.back());
    if (one.is_damaged) found.damaged.insert(ids.back());
    if (input.sources.back().lacks_correction) found.without_correction.insert(ids.back());
    if (one.is_unconfirmed) found.unconfirmed.insert(ids.back());
  }
  const clinical::Chart chart = clinical::chart_of(std::move(input));
  const auto record_of = [&](std::size_t entry) { return ids[chart.entries[entry].source]; };
  for (std::size_t entry = 0; entry < chart.entries.size(); ++entry) found.shown.insert(record_of(entry));
  for (const clinical::Line& line : chart.lines(clinical::Section::medicines)) found.current_medicines.insert(record_of(line.entry));
  for (const std::size_t entry : agent::outdated_entries(chart, basis)) found.outdated.insert(record_of(entry));
  read_hospitals(basis, found);
  found.waits_for_urgent = basis.waiting.is_urgent;
  found.lacks_records = !basis.ended.empty() || basis.lacks_gone || !basis.suspended.empty();
}

std::set<Read> Parties::served_reads() const {
  std::set<Read> all = reported_;
  for (const Hospital& hospital : hospitals_) {
    for (const Served& one : hospital.served) all.insert(one.reads.begin(), one.reads.end());
  }
  return all;
}

std::map<Read, bool> Parties::access_history() {
  Step step(*wallet_);
  for (Id h = 0; h < hospital_count; ++h) {
    WriteSet there(*hospitals_.at(h).disk);
    const VerificationKey key = people().signing(h).verification_key();
    const auto sign = [&](const roles::LogEntry& entry) { return roles::sign_entry(people().ppub, people().signing(h), entry, rng_); };
    for (const roles::LogEntry& entry : roles::AccessLog(there).entries_of(the_patient(), 0, 1000))
      CHECK(wallet::take_entry(step, people().patient, key, sign(entry)).has_value());
    for (const roles::LogEntry& entry : roles::author_reads_of(there, the_patient(), {}))
      CHECK(wallet::take_author_read(step, people().patient, key, sign(entry), std::nullopt).has_value());
    for (roles::LogHead asked; asked != roles::opaque_head_of(there, the_patient());) {
      const roles::OpaqueLog page =
          roles::sign_opaque_log(people().ppub, people().signing(h), roles::opaque_log_of(there, the_patient(), {asked}), rng_);
      CHECK(roles::verify_opaque_log(people().ppub, key, the_patient(), asked, page).has_value());
      for (const auto& [opaque, disclosed] : page.entries.items)
        CHECK(wallet::take_opaque_entry(step, people().patient, key, opaque, disclosed, std::nullopt).has_value());
      asked = page.entries.items.back().first.head();
    }
  }
  std::map<Read, bool> all;
  for (const wallet::Access& access : wallet::accesses_of(step)) {
    const bool accuses = access.grant && access.concern != wallet::AccessConcern::none;
    for (const wallet::RecordName& name : access.records)
      all[{people().number_of(access.doctor), record_at(name.hospital, name.place), access.time}] = accuses;
  }
  return all;
}

}  // namespace caduceus::sim::consent
