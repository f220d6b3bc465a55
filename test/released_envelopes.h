// Lists what each envelope of released programs holds, in the order of its numbers. The fuzzers' corpus has these encodings.
#pragma once

#include "core/roles/messages/envelopes.h"

namespace caduceus::roles {

using IssuerRequest = std::variant<KeepToken, AskNonces, AskKeyPart, AdmitHospital, sup::SettingVote, sup::SuccessionVote>;
using VaultRequest =
    std::variant<KeepSlot, AskSlot, AskOpenings, BringSlot, BeginComparison, FinishComparison, SetChoices, LookUp, KeepCalls>;
using FrontDeskRequest = std::variant<KeepDeskCode, UseDeskCode, SetRepresentative, AskOwnEntry, AskGiver, AskNames, SetPrivacyNotice,
                                      AskPrivacyNotice, Leave, AskStandings>;
using NumberQuestion = std::variant<MatchPeople, MergeNumbers, ListJoined, FindNumbers, BindNumber, ReserveNumbers, UnbindNumber,
                                    ListRefusedMerges, DismissMerge, ForgetAllNumbers>;
using FeedQuestion = std::variant<ListFeeds, ListFeedEvents, WatchFeed, CheckUnmatched, ListSystemRecords, AskRestrictedFate>;
// Done keeps the place of a deleted request.
using IntakeRequest = std::variant<FindIntakeRows, ReadIntakeRecord, WriteIntake, Done, WriteFeed, FeedQuestion, ReadSystemRecord>;
using ConsentQuestion = std::variant<AskHeldBack, AskAuthorReads, KeepTeamGrant, AskTeamGrants, AskTeamPatients, AskMarks, AskReading,
                                     AskOwnOrder, AskOwnPage, AskStaffActivity, SetCaseNumber, AskHolds, ReleaseHold, AskOpaqueLog>;
using OrderRequest = std::variant<PlaceOrder, ApproveOrder, CancelOrder, CancelInvitation, ListOrders, BeginPaperAttempt, FinishPaperOrder,
                                  ListPaperPatients>;
using NewKeysQuestion = std::variant<AskRetirements, AskEarlierLog, AskPersonNames>;
using TransferQuestion = std::variant<Identity, HandedPatient, AbsentRecord, LostPeriod>;
using LinkQuestion = std::variant<PutLink, ListLinks, OpenLink, FetchLink>;

// Decodes a request if it is one of a variant's alternatives.
template <class Variant, std::size_t Index = 0>
std::optional<Variant> one_of(const RecordRequest& request) {
  if constexpr (Index == std::variant_size_v<Variant>) {
    return std::nullopt;
  } else {
    using Request = std::variant_alternative_t<Index, Variant>;
    return request.is<Request>() ? Variant(request.as<Request>().value()) : one_of<Variant, Index + 1>(request);
  }
}

// Decodes any request, and calls `use` with it. Returns false if it does not decode.
bool with_decoded(const RecordRequest& request, const auto& use) {
  bool is_decoded = false;
  const auto as = [&]<class Request>(Request* /*kind*/) {
    Checked<Request> decoded = request.as<Request>();
    if (decoded) use(*decoded);
    is_decoded |= decoded.has_value();
  };
#define CADUCEUS_TRY_AS(Request, ...) as(static_cast<Request*>(nullptr));
  CADUCEUS_REQUESTS(CADUCEUS_TRY_AS)
#undef CADUCEUS_TRY_AS
  return is_decoded;
}

}  // namespace caduceus::roles
