// Fuzzes the messages of docs/protocol.md §17, as they are once they have been unsealed.
#include "core/roles/catalogue_request.h"
#include "core/roles/grant_messages.h"
#include "core/roles/hospital/consent/health_links.h"
#include "core/roles/hospital/restore/handed_patients.h"
#include "core/roles/messages/audit.h"
#include "core/roles/messages/members.h"
#include "core/roles/people/endpoints.h"
#include "test/fuzz/mutator.h"
#include "test/fuzz/sharing_world.h"
#include "test/released_envelopes.h"

namespace caduceus::fuzz {
namespace {

FUZZ_DECODER(catalogue_grant, roles::CatalogueGrantContent) {
  CHECK(is_catalogue_grant(value.grant.grant.policy));
  for (const SecretKey* key : value.grant.keys_of({value.grant.terms.chosen.items})) CHECK(key != nullptr);
  accepted = open_withheld(value.grant.terms, sharing_world().responder.keys()).has_value();
}

FUZZ_DECODER(catalogue_request, roles::CatalogueRequest) {
  accepted = roles::verify(world().parameters.signing, world().hospital.signing.identity, value, sharing_world().view()).has_value();
  CHECK(!accepted || value.time == World::now);
}

FUZZ_DECODER(catalogue_answer, roles::CatalogueAnswer) {
  for (const roles::CatalogueResult& result : value.results.items) {
    const auto* const page = std::get_if<roles::CataloguePage>(&result);
    if (page == nullptr) continue;
    for (const roles::CatalogueItem& item : page->items.items) CHECK(item.terms || item.state == roles::ItemState::gone);
  }
}

FUZZ_DECODER(stop_tags, roles::StopTags) {}

FUZZ_DECODER(author_request, roles::AuthorRequest) {
  accepted = roles::verify(world().parameters.signing, world().doctor.signing.verification_key(), value).has_value();
  CHECK(!accepted || value.records.items.size() == 1);
}

// Whatever a hospital takes as a whole file, its gateway can serve.
FUZZ_DECODER(link_question, roles::LinkQuestion) {
  const auto* const put = std::get_if<roles::PutLink>(&value);
  if (put == nullptr) return;
  const roles::MemoryTables tables;
  roles::WriteSet step(tables);
  accepted = roles::put_link(step, {Role::patient, {"ann"}, 1}, *put, Time(1)).has_value();
  if (const auto file = roles::link_file(step, put->handle, Time(1)))
    CHECK(std::ranges::count(roles::compact_jwe(file->value.value().sealed.value), '.') == 4);
}

FUZZ_DECODER(link_statuses, roles::LinkStatuses) {
  for (const roles::LinkStatus& one : value.items) CHECK(is_known(one.state) && one.uses.items.size() <= roles::most_link_uses);
}

FUZZ_DECODER(consent_question, roles::ConsentQuestion) {
  const auto* const asked = std::get_if<roles::AskHeldBack>(&value);
  if (asked != nullptr && asked->terms) accepted = check_terms(asked->policy, *asked->terms).has_value();
}

FUZZ_DECODER(endpoints_question, roles::EndpointsQuestion) {}
FUZZ_DECODER(new_keys_question, roles::NewKeysQuestion) {}
FUZZ_DECODER(order_request, roles::OrderRequest) {}
FUZZ_DECODER(opaque_log, roles::OpaqueLog) {}
FUZZ_DECODER(hold_news, roles::HoldNews) {}
FUZZ_DECODER(erased_records, roles::ErasedRecords) {}
FUZZ_DECODER(transfer_question, roles::TransferQuestion) {}
FUZZ_DECODER(retirement_notices, roles::RetirementNotices) {}

}  // namespace
}  // namespace caduceus::fuzz
