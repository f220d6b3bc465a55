// Tests the messages of docs/protocol.md §17 between a reader and a hospital that has no tables.
#include "core/roles/catalogue_request.h"

#include "core/roles/emergency/index_entries.h"
#include "core/roles/grant_messages.h"
#include "core/roles/replica.h"
#include "test/catalogue_sharing.h"

namespace caduceus::roles {
namespace {

struct CatalogueMessagesTest : testing::Test, CatalogueSharing {
  const Identity& reader = doctor.signing.identity;
  const Identity& owner = patient.signing.identity;
  const SealingKey sealing = SealingKey::random(storing, rng);
  const Party party{hospital.signing.verification_key(), sealing.public_key, storing};
  const Bytes32 slot{7};

  Checked<CatalogueRequester> begin(std::vector<CatalogueQuery> queries) {
    return CatalogueRequester::begin(ppub, doctor.signing, licence, party, std::move(queries), now, rng);
  }
  [[nodiscard]] CatalogueQuery showing(const ShownRight& right) const { return {right_id(right, reader), {}, right}; }

  EmergencyRight emergency(const SecretKey& token, const std::optional<HandoverChain>& chain = {}) {
    const auto requester = must(EmergencyRequester::begin(ppub, doctor, licence, EmergencyKind::open, scope({}), {1}, {}, now, rng));
    return {requester.request(), list_proof(token, requester.request()), chain};
  }
  [[nodiscard]] Checked<VerifiedEmergency> prove(const EmergencyRight& right, std::uint64_t age,
                                                 const std::optional<CommittedEmergency>& original = {}) const {
    EmergencyView seen = emergency_view(EmergencyKind::open, right.request.scope);
    seen.committed->committed = Time(now.value() - age);
    return verify_emergency_right(ppub, storing, right, seen, original, &hospital_side.factors(), {&slot, 1});
  }
};

TEST_F(CatalogueMessagesTest, AnAnswerIsTheHospitalsAndBelongsToOneRequest) {
  const auto requester = must(begin({showing(AuthorRight{owner})}));
  const CatalogueRequest request = must(open_catalogue_request(sealing, requester.sealed()));
  CatalogueAnswer pages{now};
  const auto opened = [&](const SigningKey& signer, const CatalogueRequest& answered) {
    return requester.open(ppub, seal_catalogue_answer(ppub, signer, answered, pages, rng));
  };
  EXPECT_EQ(opened(hospital.signing, request).error(), Reject::catalogue_page);
  auto& page = pages.results.items.emplace_back().emplace<CataloguePage>();
  page.items.items.push_back({{1, 1}, ItemState::gone});
  EXPECT_EQ(std::get<CataloguePage>(must(opened(hospital.signing, request)).results.items.at(0)).items, page.items);
  EXPECT_EQ(opened(employer.signing, request).error(), Reject::signature_other_key);
  CatalogueRequest earlier = request;
  earlier.time = Time(1);
  EXPECT_EQ(opened(hospital.signing, earlier).error(), Reject::signature_invalid);
  page.items.items[0].state = ItemState::current;
  EXPECT_EQ(opened(hospital.signing, request).error(), Reject::catalogue_page);
}

TEST_F(CatalogueMessagesTest, StopTagsFollowTheAnswerOnlyIfTheyAreWanted) {
  const StopTags tags{{{TaggedMedicine{{1, 1}, 2, 3}}}, {{4, 5}}};
  const auto begun = [&](bool wants_tags) {
    return must(CatalogueRequester::begin(ppub, doctor.signing, licence, party, {{{1}}, {{2}}}, now, rng, false, wants_tags));
  };
  const auto answered = [&](const CatalogueRequester& requester, const Tail<LostPeriods>& lost) {
    CatalogueAnswer answer{.time = now, .lost_periods = lost};
    answer.results.items.resize(requester.request().queries.items.size());
    for (CatalogueResult& result : answer.results.items) result = Refusal::of(Reject::right_unknown);
    answer.results.items.at(1).emplace<CataloguePage>().stop_tags = tags;
    return must(requester.open(ppub, seal_catalogue_answer(ppub, hospital.signing, requester.request(), answer, rng)));
  };
  for (const Tail<LostPeriods>& lost : {Tail<LostPeriods>{}, Tail<LostPeriods>{LostPeriods{{LostPeriod{Time(5), Time(9)}}}}}) {
    for (const bool wants_tags : {false, true}) {
      const CatalogueAnswer answer = answered(begun(wants_tags), lost);
      ASSERT_EQ(answer.results.items.size(), 2U);
      EXPECT_EQ(std::get<CataloguePage>(answer.results.items[1]).stop_tags, wants_tags ? std::optional(tags) : std::nullopt);
      EXPECT_EQ(answer.lost_periods, lost);
    }
  }
  const std::vector<CatalogueQuery> many(CatalogueRequest::most_queries);
  EXPECT_EQ(queries_that_fit(many), CatalogueRequest::most_queries - 1);
}

TEST_F(CatalogueMessagesTest, ARequestIsRefusedByName) {
  CatalogueRequest request = must(begin({CatalogueQuery{}})).request();
  EXPECT_TRUE(verify(ppub, storing, request, view()));
  EXPECT_EQ(verify(ppub, employer.signing.identity, request, view()), reject(Reject::grant_not_for_us));
  HospitalView seen = view();
  seen.doctor_is_revoked = true;
  EXPECT_EQ(verify(ppub, storing, request, seen), reject(Reject::doctor_revoked));
  seen.now = now + request_window + 1;
  EXPECT_EQ(verify(ppub, storing, request, seen), reject(Reject::request_time));
  request.reply_key = G1::generator();
  EXPECT_EQ(verify(ppub, storing, request, view()), reject(Reject::signature_invalid));

  EXPECT_EQ(begin({{{1}, {}, AuthorRight{owner}}}).error(), Reject::right_unknown);
  GrantRight right{shown(grant(policy()))};
  request.queries.items.assign(CatalogueRequest::most_shown + 1, showing(right));
  EXPECT_EQ(request.check(), reject(Reject::too_long));
  EXPECT_EQ(queries_that_fit(request.queries.items), CatalogueRequest::most_shown);
  right.request.licence.licence.hospital = storing;
  EXPECT_EQ(begin({showing(right)}).error(), Reject::request_licence);
}

TEST_F(CatalogueMessagesTest, TheLargestGrantsFitAMessageARowAndARequest) {
  for (const std::size_t chosen : {std::size_t{0}, most_grant_records}) {
    GrantTerms terms;
    for (std::uint32_t i = 1; i <= chosen; ++i) terms.chosen.items.push_back({i, 1});
    Withheld withheld{RecordPlace{}, {std::vector<WithheldRecord>(most_grant_records - chosen)}};
    terms = must(seal_terms(terms, withheld, patient_side.keys(), rng));
    EXPECT_LT(encode(terms).size() + 4096, ReplicaRow::most_bytes);
    CatalogueGrantContent content{{}, {}, {std::vector<Identity>(1024, {Role::hospital, {std::string(64, 'h')}, 1})}, catalogue_grant()};
    content.grant.grant.policy = catalogue_policy(policy(), terms);
    content.grant.terms = terms;
    content.grant.keys.items.resize(chosen);
    const auto sealed = must(decode<SealedCatalogueGrant>(encode(seal_grant(owner, reader, patient_side.keys(), content, rng))));
    EXPECT_EQ(must(open_grant(owner, reader, patient_side.keys(), sealed)).grant.terms, terms);
    EXPECT_TRUE(decode<SealedTo>(encode(must(begin({showing(GrantRight{shown(content.grant.grant), terms})})).sealed())));
    withheld.records.items.emplace_back();
    EXPECT_EQ(seal_terms(terms, withheld, patient_side.keys(), rng).error(), Reject::too_long);
  }
}

TEST_F(CatalogueMessagesTest, ATeamsGrantOpensOnlyAsThatPatientsForThatTeam) {
  const SealedTo sealed = seal_team_grant(party, {{}, {}, {{storing}}, catalogue_grant(0, storing)}, rng);
  EXPECT_TRUE(open_team_grant(sealing, owner, storing, sealed));
  EXPECT_EQ(open_team_grant(sealing, reader, storing, sealed).error(), Reject::grant_not_for_us);
  EXPECT_EQ(open_team_grant(sealing, owner, employer.signing.identity, sealed).error(), Reject::team_other);
}

TEST_F(CatalogueMessagesTest, AnAuthorsAnswerCannotBeDiverted) {
  const auto requester = must(AuthorRequester::begin(ppub, doctor.signing, licence, storing, owner, {{{1, 1}, {1, 2}}}, now, rng));
  AuthorRequest request = must(open_author_request(sealing, requester.sealed(sealing.public_key, rng)));
  const AuthorKeys theirs = must(accept_author_request(ppub, storing, request, view(), rng));
  EXPECT_EQ(must(requester.record_keys(theirs.t_a)).at(1).expose(), theirs.keys.at(1).expose());
  EXPECT_NE(theirs.keys[0].expose(), theirs.keys[1].expose());
  EXPECT_EQ(requester.record_keys(G1()).error(), Reject::point_is_identity);
  request.t_b = G1::generator();
  EXPECT_EQ(accept_author_request(ppub, storing, request, view(), rng).error(), Reject::signature_invalid);
}

TEST_F(CatalogueMessagesTest, AnEmergencyIsShownForADayUnderItsKeyslot) {
  const EmergencyRight right = emergency(list_token(patient_side.factors(), slot));
  EXPECT_EQ(must(prove(right, emergency_right_life - 1)).until, now + 1);
  EXPECT_EQ(prove(right, emergency_right_life).error(), Reject::emergency_expired);
  EXPECT_EQ(prove(emergency(list_token(patient_side.factors(), {8})), 0).error(), Reject::emergency_marks);
}

TEST_F(CatalogueMessagesTest, AHandoverIsForOneColleagueAndEndsWithTheOriginal) {
  const Identity between{Role::doctor, {"dr-chen"}, 1};
  const EmergencyScope first = scope({});
  const HandoverChain chain{{9}, first.nonce, {{between, reader}}};
  const SecretKey theirs = handover_token(list_token(patient_side.factors(), slot), chain.original, between);
  const SecretKey own = handover_token(theirs, chain.original, reader);
  const EmergencyRight right = emergency(own, chain);
  CommittedEmergency original = committed(EmergencyKind::open, first);
  original.committed = Time(now.value() - emergency_right_life + 5);
  EXPECT_EQ(must(prove(right, 0, original)).until, now + 5);

  EXPECT_EQ(prove(right, 0).error(), Reject::emergency_not_committed);
  EXPECT_EQ(prove(emergency(own), 0).error(), Reject::emergency_marks);
  EXPECT_EQ(prove(emergency(own, HandoverChain{{10}, first.nonce, chain.colleagues}), 0, original).error(), Reject::emergency_marks);
  EXPECT_EQ(prove(emergency(theirs, HandoverChain{{9}, first.nonce, {{between}}}), 0, original).error(), Reject::handover_other);
  original.committed = Time(now.value() - emergency_right_life);
  EXPECT_EQ(prove(right, 0, original).error(), Reject::emergency_expired);
  original.hospital = storing;
  EXPECT_EQ(prove(right, 0, original).error(), Reject::handover_other);
  original.hur = {};
  EXPECT_EQ(prove(right, 0, original).error(), Reject::emergency_other_request);
}

}  // namespace
}  // namespace caduceus::roles
