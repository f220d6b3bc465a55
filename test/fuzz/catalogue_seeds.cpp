// Writes the seeds of catalogue_targets.cpp.
#include "core/roles/catalogue_request.h"
#include "core/roles/grant_messages.h"
#include "core/roles/health_link.h"
#include "core/roles/hospital/restore/handed_patients.h"
#include "core/roles/messages/audit.h"
#include "core/roles/messages/consent.h"
#include "core/roles/messages/lifecycle.h"
#include "core/roles/messages/members.h"
#include "core/roles/people/endpoints.h"
#include "test/fuzz/corpus.h"
#include "test/fuzz/sharing_world.h"
#include "test/released_envelopes.h"

namespace caduceus::fuzz {

void add_catalogues(const Corpus& corpus) {
  const World& w = world();
  const SharingWorld& s = sharing_world();
  const G1& ppub = w.parameters.signing;
  const Identity& hospital = w.hospital.signing.identity;
  const Identity& patient = s.patient.signing.identity;
  const SigningKey& doctor = w.doctor.signing;
  SeededRng rng(9);

  const GrantTerms terms = must(seal_terms({{}, {{{1, 1}}}, 1}, {RecordPlace{1, 3}}, s.initiator.keys(), rng));
  const Policy policy = catalogue_policy(s.grant.policy, terms);
  roles::CatalogueGrantContent content{{1}, {2}, {{hospital}}};
  content.grant = must(make_catalogue_grant(policy, terms, s.initiator, of_places(s.factors, terms.chosen.items)));
  corpus.add_value("catalogue_grant", content);
  content.grant.terms.topics = 3;
  corpus.add_value("catalogue_grant", content, "widened");
  roles::EndpointsQuestion moved;
  moved.offered.all.items.push_back({{hospital, {{"h:1"}, {"h:2"}, {"h:3"}}}, {Bytes(112)}});
  corpus.add_value("endpoints_question", moved, "valid");
  const roles::OrderRequest on_paper = roles::PlaceOrder{{}, roles::EnrolOnPaper{patient, {"passport"}}};
  corpus.add("order_request", "valid_on_paper", encode_secret(on_paper).expose());
  corpus.add_value("transfer_question", roles::TransferQuestion(roles::HandedPatient{patient}), "valid");
  corpus.add_value("new_keys_question", roles::NewKeysQuestion(roles::AskEarlierLog{{{roles::EarlierName{patient}}}}), "valid");
  corpus.add_value("retirement_notices", roles::RetirementNotices{{{roles::RetirementNotice{{patient, patient}, patient}}}, 1}, "valid");
  corpus.add_value("link_question", roles::LinkQuestion(roles::PutLink{{1}, {2}, Time(9), 28, 0, {Bytes(28, 7)}}), "valid_put");
  corpus.add_value("link_question", roles::LinkQuestion(roles::PutLink{{1}, {2}, Time(9), 27, 0, {Bytes(27, 7)}}), "short_file");
  corpus.add_value("link_question", roles::LinkQuestion(roles::OpenLink{{1}, Bytes32{2}, {"Dr Sol"}}), "valid_open");
  corpus.add_value("link_statuses", roles::LinkStatuses{{roles::LinkStatus{}}}, "valid_one");
  corpus.add_value("consent_question", roles::ConsentQuestion(roles::AskHeldBack{policy, terms}), "valid_held_back");
  corpus.add_value("consent_question", roles::ConsentQuestion(roles::AskHeldBack{policy, content.grant.terms}), "widened");
  corpus.add_value("consent_question", roles::ConsentQuestion(roles::AskTeamGrants{w.licence, patient}), "valid_team");
  corpus.add_value("consent_question", roles::ConsentQuestion(roles::AskReading{{1, 2}, {3}}), "valid_reading");
  corpus.add_value("consent_question", roles::ConsentQuestion(roles::AskOwnOrder{RecordPlace{1, 2}}), "valid_own_order");
  corpus.add_value("consent_question", roles::ConsentQuestion(roles::AskOwnPage{{{{1, 2}}}, {3}}), "valid_own_page");
  corpus.add_value("consent_question", roles::ConsentQuestion(roles::AskHolds{patient}), "valid_holds");
  corpus.add_value("consent_question", roles::ConsentQuestion(roles::ReleaseHold{{3}, true}), "valid_release");
  roles::OpaqueLog opaque;
  opaque.entries.items.emplace_back(roles::OpaqueEntry{patient, {}, {3}}, std::nullopt);
  corpus.add_value("opaque_log", roles::sign_opaque_log(ppub, w.hospital.signing, opaque, rng), "valid_one");
  roles::HoldNews news;
  news.released.items.emplace_back(RecordPlace{1, 2}, World::now);
  corpus.add_value("hold_news", news, "valid_released");
  roles::ErasedRecords erased;
  erased.items.push_back({RecordPlace{1, 2}, {3}, World::now});
  erased.items.back().ends.items.push_back({"systemic|warfarin"});
  corpus.add_value("erased_records", erased, "valid_stop");

  std::vector<roles::CatalogueQuery> queries;
  const auto show = [&](const roles::ShownRight& right) { queries.push_back({roles::right_id(right, doctor.identity), {}, right}); };
  show(roles::GrantRight{must(show_grant(ppub, doctor, w.licence, content.grant.grant, World::now, rng)), terms});
  show(roles::EmergencyRight{s.opening.requester.request(), {3}, roles::HandoverChain{{4}, {5}, {{doctor.identity}}}});
  show(roles::AuthorRight{patient});
  const roles::Party party{w.hospital.signing.verification_key(), s.sealing.public_key, hospital};
  auto request = must(roles::CatalogueRequester::begin(ppub, doctor, w.licence, party, queries, World::now, rng)).request();
  corpus.add_value("catalogue_request", request);
  request.queries.items[0].cursor.change = 1;
  corpus.add_value("catalogue_request", request, "other_cursor");

  roles::CatalogueAnswer answer{World::now};
  answer.results.items.emplace_back(Refusal::of(Reject::grant_revoked));
  auto& page = answer.results.items.emplace_back().emplace<roles::CataloguePage>();
  page.items.items.push_back({{1, 1}, roles::ItemState::current, RecordTerms{doctor.identity, hospital, {6}, World::now}});
  page.tokens.items.emplace_back(s.tokens[0].copy());
  corpus.add_value("catalogue_answer", answer);
  page.tokens.items.emplace_back();
  corpus.add_value("catalogue_answer", answer, "spare_token");
  corpus.add_value("stop_tags", roles::StopTags{{{roles::TaggedMedicine{{1, 1}, 2, 3}}}, {{3, 4}}});

  const auto author = must(roles::AuthorRequester::begin(ppub, doctor, w.licence, hospital, patient, {{{1, 1}}}, World::now, rng));
  corpus.add_value("author_request", author.request());
}

}  // namespace caduceus::fuzz
