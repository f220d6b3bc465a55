// Tests catalogues, reads under catalogue grants, authors' reads and care teams at the records port.
#include "host/hospital/consent/catalogues.h"

#include <gmock/gmock.h>

#include "core/clinical/read/form_record.h"
#include "core/clinical/read/topics.h"
#include "core/clinical/text/base64.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/catalogue_request.h"
#include "core/roles/emergency/index_entries.h"
#include "core/roles/grant_messages.h"
#include "host/formats/current_reading.h"
#include "host/store/durable_file.h"
#include "test/node/access_world.h"
#include "test/paths.h"

namespace caduceus {
namespace {

class RecordCataloguesTest : public AccessWorld {
 protected:
  using Reader = SupWorld::Member;

  void SetUp() override {
    visit();
    old_ = keep({text(1), text(2)});
  }
  roles::Party storing() { return {hospital().keys.signing.verification_key(), hospital().sealing.public_key, hospital().identity()}; }

  // Grants the first of the two old records.
  CatalogueGrant give(clinical::Topics topics, const std::optional<Identity>& team = {}) {
    const GrantTerms terms = seal_terms({{}, {{{1, 1}}}, topics, team}, {RecordPlace{1, 2}}, agreement_->keys(), world().rng).value();
    const auto all = factors(2);
    return make_catalogue_grant(catalogue_policy(policy({}, 1), terms), terms, *agreement_, std::array{all.data()}).value();
  }
  roles::CatalogueQuery showing(const Reader& who, const CatalogueGrant& given) {
    const auto request = show_grant(ppub(), who.keys.signing, licence_of(who), given.grant, NodeClock::wall(), world().rng);
    return showing(who, roles::GrantRight{request.value(), given.terms});
  }
  static roles::CatalogueQuery showing(const Reader& who, const roles::ShownRight& right) {
    return {right_id(right, who.identity()), {}, right};
  }

  // Returns the refusal, or nothing.
  std::string deliver_fhir(const std::string& record) {
    roles::Deliver made = write(doctor(), {record});
    made.records.items.at(0).media_type.value = "application/fhir+json";
    return refusal(doctor().identity(), made);
  }

  // Returns the listed numbers, or the refusal. The query is the next one afterwards.
  std::string list(const Reader& who, roles::CatalogueQuery& query) {
    const auto asking =
        roles::CatalogueRequester::begin(ppub(), who.keys.signing, licence_of(who), storing(), {query}, NodeClock::wall(), world().rng);
    const roles::RecordResponse response = ask(who.identity(), roles::AskCatalogue{asking.value().sealed()});
    if (!reason(response).empty()) return reason(response);
    auto answer = asking->open(ppub(), std::get<roles::CatalogueReply>(response).answer).value();
    if (const auto* const refused = std::get_if<Refusal>(answer.results.items.data())) return refused->reason.value;
    page_ = std::get<roles::CataloguePage>(std::move(answer.results.items[0]));
    query = {query.right, page_.cursor};
    std::string all;
    for (const auto& item : page_.items.items) all += std::to_string(item.place.batch) + "." + std::to_string(item.place.index) + " ";
    return all;
  }
  // Returns the record's text, or the refusal.
  std::string fetch(const Reader& who, const CatalogueGrant& given, const RecordPlace& place) {
    const RecordPlaces records{{place}};
    const auto asking =
        GrantRequester::begin(ppub(), who.keys.signing, licence_of(who), given.grant, records, NodeClock::wall(), world().rng);
    const roles::RecordResponse response = ask(who.identity(), sealed(asking.value().request()));
    if (!reason(response).empty()) return reason(response);
    return std::string(as_text(asking->open(std::get<Answer>(response), given.keys_of(records)).value().at(0).emr.expose()));
  }
  const SignedLicence& licence_of(const Reader& who) { return licences_.try_emplace(who.identity(), licence(who)).first->second; }

  std::vector<TransactionHash> old_;
  roles::CataloguePage page_;
  std::map<Identity, SignedLicence> licences_;
};

TEST_F(RecordCataloguesTest, AGrantFollowsUntilARecordIsTakenBackAndItIsRevoked) {
  const CatalogueGrant given = give(clinical::all_topics);
  const SigningKey& own = patient_->member.keys.signing;
  EXPECT_EQ(fetch(guest(), given, {1, 1}), "right_unknown");
  auto query = showing(guest(), given);
  EXPECT_EQ(list(guest(), query), "1.1 ");
  const auto later = keep({text(3)});
  restart();
  EXPECT_EQ(list(doctor(), query), "right_unknown");
  EXPECT_EQ(list(guest(), query), "2.1 ");
  EXPECT_EQ(fetch(guest(), given, {1, 1}), text(1));
  EXPECT_EQ(fetch(guest(), given, {2, 1}), text(3));
  EXPECT_EQ(fetch(guest(), given, {1, 2}), "grant_records");
  EXPECT_EQ(fetch(guest(), given, {9, 1}), "grant_records");
  EXPECT_EQ(log().size(), 3U);
  const roles::HeldBack held = answer_to(patient(), roles::AskHeldBack{given.grant.policy});
  EXPECT_TRUE(held.terms == given.terms && held.added.items.size() == 1);
  EXPECT_EQ(refusal(guest().identity(), roles::AskHeldBack{given.grant.policy}), "caller_other");

  const roles::Exclusion back{roles::taken_back_subject(guest().identity(), later[0]), true, NodeClock::wall()};
  get<roles::Done>(patient(), roles::sign_exclusion(ppub(), own, hospital().identity(), back, world().rng));
  EXPECT_EQ(fetch(guest(), given, {2, 1}), "grant_records");
  get<roles::Done>(patient(), roles::sign_revocation(ppub(), own, hospital().identity(), policy_hash(given.grant.policy), NodeClock::wall(),
                                                     world().rng));
  EXPECT_EQ(list(guest(), query), "grant_revoked");
}

TEST_F(RecordCataloguesTest, StampsTellAReaderOfNewsAndOfTheEnd) {
  const auto stamps = [&](const Reader& who) {
    const auto asking =
        roles::CatalogueRequester::begin(ppub(), who.keys.signing, licence_of(who), storing(), {}, NodeClock::wall(), world().rng, true);
    const auto reply = get<roles::CatalogueReply>(who.identity(), roles::AskCatalogue{asking.value().sealed()});
    return asking->open(ppub(), reply.answer).value().stamps.items;
  };
  const CatalogueGrant given = give(clinical::all_topics);
  auto query = showing(guest(), given);
  EXPECT_EQ(list(guest(), query), "1.1 ");
  EXPECT_EQ(stamps(guest()), std::vector{page_.stamp});
  EXPECT_TRUE(stamps(doctor()).empty());
  ASSERT_EQ(deliver_fhir(R"({"resourceType":"Condition","meta":{"security":[{"code":"R"}]},"code":{"text":"HIV"}})"), "");
  EXPECT_EQ(stamps(guest()), std::vector{page_.stamp});
  keep({text(3)});
  EXPECT_NE(stamps(guest()).at(0), page_.stamp);
  EXPECT_EQ(list(guest(), query), "3.1 ");
  EXPECT_EQ(stamps(guest()), std::vector{page_.stamp});
  get<roles::Done>(patient(), roles::sign_revocation(ppub(), patient_->member.keys.signing, hospital().identity(),
                                                     policy_hash(given.grant.policy), NodeClock::wall(), world().rng));
  EXPECT_TRUE(stamps(guest()).empty());
}

TEST_F(RecordCataloguesTest, AGrantCannotBeWidenedOrUsedTooOften) {
  const CatalogueGrant given = give(0);
  CatalogueGrant widened = given.copy();
  widened.terms.topics = clinical::all_topics;
  auto query = showing(guest(), widened);
  EXPECT_EQ(list(guest(), query), "grant_forged");
  widened.terms = seal_terms(given.terms, {}, agreement_->keys(), world().rng).value();
  query = showing(guest(), widened);
  EXPECT_EQ(list(guest(), query), "grant_forged") << "without its cursor, every record would be a later one";
  query = showing(guest(), given);
  EXPECT_EQ(list(guest(), query), "1.1 ");
  EXPECT_EQ(fetch(guest(), given, {1, 1}), text(1));
  EXPECT_EQ(fetch(guest(), given, {1, 1}), "grant_used_up");
  EXPECT_EQ(list(guest(), query), "");
}

TEST_F(RecordCataloguesTest, ATeamsHospitalNamesTheGrantsThatThePatientHasRevoked) {
  const Identity& team = hospital().identity();
  const roles::CatalogueGrantContent content{{}, {}, {{team}}, give(clinical::all_topics, team)};
  const roles::PolicyHashes held = answer_to(patient(), roles::KeepTeamGrant{seal_team_grant(storing(), content, world().rng)});
  roles::AskTeamGrants wanted{licence_of(doctor()), patient(), held};
  wanted.known.items.push_back({7});
  EXPECT_FALSE(answer_to(doctor().identity(), wanted).revoked.value) << "a grant that it lacks may only be lost";
  EXPECT_TRUE(answer_to(patient(), roles::KeepTeamGrant{{}, wanted.known}).items.empty());
  EXPECT_EQ(answer_to(doctor().identity(), wanted).revoked.value.value().items, held.items);
}

TEST_F(RecordCataloguesTest, ATeamsGrantServesOnlyItsPresentStaff) {
  const Identity &team = hospital().identity(), &member = doctor().identity();
  const roles::CatalogueGrantContent content{{}, {}, {{team}}, give(clinical::all_topics, team)};
  EXPECT_EQ(answer_to(patient(), roles::KeepTeamGrant{seal_team_grant(storing(), content, world().rng)}).items.size(), 1U);
  EXPECT_EQ(answer_to(member, roles::AskTeamPatients{licence_of(doctor())}).patients.items.at(0).patient, patient());
  const roles::AskTeamGrants wanted{licence_of(doctor()), patient()};
  const auto passed = roles::open_team_grant(doctor().sealing, patient(), team, answer_to(member, wanted).grants.items.at(0)).value();
  auto query = showing(doctor(), passed.grant), foreign = showing(guest(), passed.grant);
  EXPECT_EQ(list(doctor(), query), "1.1 ");
  EXPECT_EQ(fetch(doctor(), passed.grant, {1, 1}), text(1));
  EXPECT_EQ(list(guest(), foreign), "team_other");
  EXPECT_EQ(fetch(guest(), passed.grant, {1, 1}), "team_other");
  EXPECT_EQ(refusal(guest().identity(), roles::AskTeamGrants{licence_of(guest()), patient()}), "team_other");

  keep({text(3)});
  const auto mail = [&] { return get<roles::MailList>(member, roles::Collect{}).envelopes.items; };
  ASSERT_TRUE(until([&] { return !mail().empty(); }));
  EXPECT_TRUE(std::holds_alternative<roles::CatalogueChanged>(roles::open_letter(doctor().sealing, mail()[0].envelope).value().content));

  commit(world().revocation(doctor(), RevocationAction::add, NodeClock::wall() + 24 * hour, NodeClock::wall()));
  EXPECT_EQ(list(doctor(), query), "doctor_revoked");
  EXPECT_EQ(fetch(doctor(), passed.grant, {1, 1}), "doctor_revoked");
  EXPECT_EQ(refusal(member, wanted), "doctor_revoked");
}

TEST_F(RecordCataloguesTest, APatientGetsTheCurrentReadingOfTheirOwnRecord) {
  const SecretBytes file = caduceus::read_whole(checkout_path("test/documents/stored-lab-report.json"), 65'536).value();
  const std::string stored(as_text(file.expose()));
  keep({stored});
  const roles::AskReading wanted{{2, 1}, world().rng.bytes<32>()};
  const auto opened = caduceus::open(roles::own_record_key(agreement_->keys(), {wanted.place, wanted.nonce}),
                                     as_bytes(roles::SealedReading::associated), answer_to(patient(), wanted).sealed.value);
  EXPECT_EQ(as_text(opened.value().expose()), formats::current_reading(stored));
  EXPECT_TRUE(answer_to(patient(), roles::AskReading{{1, 1}}).sealed.value.empty());
  EXPECT_EQ(refusal(patient(), roles::AskReading{{9, 1}}), "record_unknown");
  EXPECT_EQ(refusal(doctor().identity(), wanted), "caller_other");
}

TEST_F(RecordCataloguesTest, AnErasureBeforeTheFirstListingFreesNothing) {
  const CatalogueGrant given = give(clinical::all_topics);
  ASSERT_EQ(deliver_fhir(R"({"resourceType":"Condition","meta":{"security":[{"code":"R"}]},"code":{"text":"HIV"}})"), "");
  ASSERT_EQ(deliver_fhir(R"({"resourceType":"Condition","code":{"text":"HIV"}})"), "");
  erase(get<roles::History>(patient(), roles::AskHistory{}).records.items.at(2).htxm);
  auto query = showing(guest(), given);
  EXPECT_EQ(list(guest(), query), "1.1 ");
}

TEST_F(RecordCataloguesTest, ANursesNoteWrapsNoPrescription) {
  get<roles::Done>(hospital().identity(), roles::UpdateDirectory{{}, {}, {std::pair(doctor().identity(), roles::Profession::nurse)}});
  const auto note = [](const std::string& type, const std::string& content) {
    const std::string resource = R"({"resourceType":"DocumentReference","status":"current","content":[{"attachment":{"contentType":")" +
                                 type + R"(","data":")" + to_base64(as_bytes(content)) + R"("}}]})";
    return clinical::form_record(resource, hash({as_bytes(resource)}));
  };
  const std::string order =
      R"({"resourceType":"MedicationRequest","status":"active","intent":"order",)" R"("subject":{"reference":"Patient/1"},"medicationCodeableConcept":{"text":"Morphine"}})";
  EXPECT_EQ(deliver_fhir(note("text/plain", "Slept well")), "");
  EXPECT_EQ(deliver_fhir(note("application/fhir+json", clinical::form_record(order, {}))), "profession_limit");
}

TEST_F(RecordCataloguesTest, AnAuthorsReadReachesThePatient) {
  auto query = showing(doctor(), roles::AuthorRight{patient()}), foreign = showing(guest(), roles::AuthorRight{patient()});
  EXPECT_EQ(list(doctor(), query), "1.2 1.1 ");
  EXPECT_EQ(list(guest(), foreign), "caller_other");
  const auto asking = roles::AuthorRequester::begin(ppub(), doctor().keys.signing, licence_of(doctor()), hospital().identity(), patient(),
                                                    {{{1, 2}}}, NodeClock::wall(), world().rng);
  const auto answer = get<Answer>(doctor().identity(), roles::AskAuthored{asking.value().sealed(storing().sealing, world().rng)});
  EXPECT_EQ(as_text(open_body(asking->record_keys(answer.t_a).value()[0], answer.bodies.items.at(0).value).value().emr.expose()), text(2));
  const roles::SignedLogEntry logged = answer_to(patient(), roles::AskAuthorReads{}).entries.items.at(0);
  EXPECT_TRUE(verify(ppub(), storing().key, logged));
  EXPECT_TRUE(answer_to(patient(), roles::AskAuthorReads{logged.entry.number}).entries.items.empty());
}

TEST_F(RecordCataloguesTest, AnEmergencyListsTokensThatRead) {
  const Keyslot keyslot = enrol(1);
  name_keyslot(keyslot);
  const EmergencyRequest unlock = guest_opening().request();
  licences_.emplace(guest().identity(), unlock.licence);
  auto query = showing(guest(), roles::EmergencyRight{unlock});
  EXPECT_EQ(list(guest(), query), "emergency_marks");
  const SecretKey token = roles::list_token(agreement_->factors(), keyslot_hash(keyslot));
  query = showing(guest(), roles::EmergencyRight{unlock, roles::list_proof(token, unlock)});
  EXPECT_EQ(list(guest(), query), "1.2 1.1 ");
  EXPECT_EQ(reason(read_by({{1, 2}}, {&page_.tokens.items.at(0).value()})), "");
  erase(old_[0]);
  EXPECT_EQ(list(guest(), query), "1.1 ");
  EXPECT_EQ(page_.items.items.at(0).state, roles::ItemState::erased);
  EXPECT_EQ(log().size(), 2U);
}

TEST_F(RecordCataloguesTest, ARepeatCannotBeReadByItsToken) {
  const auto medicine = [](const std::string& name) {
    return R"({"resourceType":"MedicationStatement","status":"active","medicationCodeableConcept":{"text":")" + name + R"("}})";
  };
  const Keyslot keyslot = enrol(1);
  name_keyslot(keyslot);
  for (const char* name : {"Sertraline 50 mg", "Sertraline 100 mg"}) ASSERT_EQ(deliver_fhir(medicine(name)), "");
  const EmergencyRequest unlock = guest_opening().request();
  licences_.emplace(guest().identity(), unlock.licence);
  const SecretKey token = roles::list_token(agreement_->factors(), keyslot_hash(keyslot));
  auto query = showing(guest(), roles::EmergencyRight{unlock, roles::list_proof(token, unlock)});
  EXPECT_THAT(list(guest(), query), testing::StartsWith("3.1 2.1 "));
  const SecretKey repeat = page_.tokens.items.at(0).value().copy();
  const roles::Exclusion hidden{hash_of(page_.items.items.at(1).terms.value()), true, NodeClock::wall()};
  get<roles::Done>(patient(), roles::sign_exclusion(ppub(), patient_->member.keys.signing, hospital().identity(), hidden, world().rng));
  ASSERT_EQ(deliver_fhir(medicine("Sertraline 150 mg")), "");
  ASSERT_EQ(deliver_fhir(medicine("Warfarin")), "");
  query.cursor = {};
  list(guest(), query);
  std::set<std::uint32_t> batches;
  for (const roles::CatalogueItem& item : page_.items.items) {
    if (item.state == roles::ItemState::current) batches.insert(item.place.batch);
  }
  EXPECT_THAT(batches, testing::ElementsAre(1, 5)) << "the listing waits for the analysis";
  EXPECT_EQ(page_.unreadable, 0U);
  EXPECT_EQ(reason(read_by({{3, 1}}, {&repeat})), "record_unknown");
}

TEST_F(RecordCataloguesTest, AnEmergencyGetsAGapWhileTheAnalysisFails) {
  const Keyslot keyslot = enrol(1);
  name_keyslot(keyslot);
  const roles::Exclusion hidden{old_[1], true, NodeClock::wall()};
  get<roles::Done>(patient(), roles::sign_exclusion(ppub(), patient_->member.keys.signing, hospital().identity(), hidden, world().rng));
  const EmergencyRequest unlock = guest_opening().request();
  licences_.emplace(guest().identity(), unlock.licence);
  const SecretKey token = roles::list_token(agreement_->factors(), keyslot_hash(keyslot));
  auto query = showing(guest(), roles::EmergencyRight{unlock, roles::list_proof(token, unlock)});
  EXPECT_EQ(list(guest(), query), "1.1 ");
  before_opening_.set([] { return failure("the service does not answer"); });
  keep({text(3)});
  EXPECT_EQ(list(guest(), query), "");
  EXPECT_EQ(page_.unreadable, 1U);
  before_opening_.set({});
  EXPECT_EQ(list(guest(), query), "2.1 ");
  EXPECT_EQ(page_.unreadable, 0U);
}

TEST_F(RecordCataloguesTest, ABarEndsListsAndReadsAndOutlastsARestart) {
  const SupWorld::Member& member = patient_->member;
  const auto signed_bars = [&](const roles::Bars& bars) {
    roles::SetBars set{roles::make_card(ppub(), member.keys.signing, member.sealing, hospital().identity(), world().rng), bars, {}};
    set.signature = sign(ppub(), member.keys.signing, roles::SetBars::purpose, set.signed_bytes(), world().rng);
    return set;
  };
  const Keyslot keyslot = enrol(1);
  name_keyslot(keyslot);
  const EmergencyRequest unlock = guest_opening().request();
  licences_.emplace(guest().identity(), unlock.licence);
  const SecretKey token = roles::list_token(agreement_->factors(), keyslot_hash(keyslot));
  auto shown = showing(guest(), roles::EmergencyRight{unlock, roles::list_proof(token, unlock)}), query = shown;
  EXPECT_EQ(list(guest(), query), "1.2 1.1 ");

  const roles::Bars bars{{roles::Bar{guest().identity().name, NodeClock::wall()}}};
  roles::SetBars forged = signed_bars({});
  forged.bars = bars;
  EXPECT_EQ(refusal(patient(), forged), "signature_invalid");
  EXPECT_EQ(answer_to(patient(), signed_bars(bars)), bars);
  restart();
  EXPECT_EQ(answer_to(patient(), signed_bars({})), bars);
  EXPECT_EQ(reason(read_by({{1, 2}}, {&page_.tokens.items.at(0).value()})), "emergency_barred");
  EXPECT_EQ(list(guest(), query), "emergency_barred");
  EXPECT_EQ(list(guest(), shown), "emergency_barred");
  EXPECT_EQ(refusal(guest().identity(), roles::AskSlot{patient(), {}, unlock.licence}), "emergency_barred");
  EXPECT_EQ(log().size(), 1U);
}

TEST_F(RecordCataloguesTest, OnlyTheEndorsingHospitalLogsTheUnlockOfAPatientWhoIsNotLinked) {
  const Identity stranger{Role::patient, {"stranger"}, 1};
  const auto show_unlock = [&](const Reader& who, const Reader& endorser, bool is_signed) {
    const EmergencyScope opened{stranger, hospital().identity(), {}, world().rng.bytes<32>()};
    const EmergencyTerms terms{EmergencyKind::open, who.identity(), who.hospital, emergency_hash(EmergencyKind::open, opened), {}, 3,
                               NodeClock::wall()};
    commit(world().sign(terms, who, endorser));
    EmergencyRequest request = requester(who, opened, hash_of(terms)).request();
    licences_.insert_or_assign(who.identity(), request.licence);
    if (!is_signed) request.time = request.time + 1;
    auto query = showing(who, roles::EmergencyRight{request});
    const std::string first = list(who, query);
    EXPECT_EQ(list(who, query), first);
    return first;
  };
  const std::size_t before = log().size();
  EXPECT_EQ(show_unlock(guest(), world().hospital(1), true), "emergency_marks");
  EXPECT_EQ(show_unlock(doctor(), hospital(), false), "request_signature");
  EXPECT_EQ(log().size(), before);
  EXPECT_EQ(show_unlock(doctor(), hospital(), true), "emergency_marks");
  EXPECT_EQ(log().size(), before + 1);
}

}  // namespace
}  // namespace caduceus
