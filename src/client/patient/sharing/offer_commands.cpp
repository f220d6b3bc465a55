// Lists what the readers of open consents lack, and lets the patient decline such an offer.
#include "client/patient/consent/consent_upkeep.h"
#include "client/patient/consent/sharing_offers.h"
#include "client/patient/sharing/patient_grants.h"
#include "client/patient/sync/patient_sync.h"
#include "core/roles/patient/consent/name_lists.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct SharingOfferRow {
  std::string offer;
  OneOf<"held_back", "update", "hospital", "large", "renewal", "expired", "older_terms", "other_hospitals", "repeats"> kind;
  std::string grant;
  Flattened<GrantReader> reader;
  std::string hospital{};
  std::vector<std::string> records{};
  std::vector<std::string> history{};  // those of the records that are held back as history
  std::vector<std::string> topics{};  // to propose records for; with `older_terms`, those that the new consent would follow
  std::vector<std::string> hospitals{};  // that `other_hospitals` is about
  bool paused = false;  // the hospital holds back new records as history, too
  CADUCEUS_KEYS(SharingOfferRow, offer, kind, grant, reader, hospital, records, history, topics, hospitals, paused);
};
struct SharingOffers {
  std::vector<SharingOfferRow> offers;
  std::optional<Time> as_of;
  CADUCEUS_KEYS(SharingOffers, offers, as_of);
};

constexpr std::size_t offer_digits = 8;  // of an id in a command

void say_other_hospitals(const Wallet& wallet, const SharingOffer& one, SharingOfferRow& row, Report& report) {
  for (const Identity& hospital : one.paused) row.hospitals.push_back(short_name(hospital));
  report.say(wallet.say("New records at {1} do not reach {0} until you decide, because they could name something that you keep private."_t,
                        {doctor_in_words(wallet, one.reader), hospitals_in_words(wallet, one.paused)}));
  report.say(
      "  " +
      wallet.say(
          "to tell these hospitals what to look for, by codes with which their staff could confirm a guess: caduceus patient extend {0} --tell-hospitals"_t,
          {row.grant.substr(0, offer_digits)}));
  report.say("  " + wallet.say("to share no new records from them, unless you choose them: caduceus patient decline-offer {0}"_t,
                               {row.offer.substr(0, offer_digits)}));
}

void say_records_offer(const Wallet& wallet, const SharingOffer& one, SharingOfferRow& row, Report& report) {
  constexpr std::array phrases{"Held back from {0} at {1}: {2}"_t,
                               "An allergy, a stop or a correction at {1} is not shared with {0}: {2}"_t,
                               "New records at {1} do not reach {0}."_t,
                               "A large record at {1}, which may have an allergy or a stop, is not shared with {0}: {2}"_t};
  const std::string reader = doctor_in_words(wallet, one.reader), id = row.offer.substr(0, offer_digits);
  row.hospital = short_name(one.hospital);
  row.paused = pat::is_paused(wallet.step(), one.reader, one.hospital);
  row.topics = clinical::topic_keys_of(clinical::topics_to_propose(one.topics));
  for (const RecordPlace& place : one.history) row.history.push_back(to_string(pat::RecordName{one.hospital, place}));
  const std::vector<RecordPlace> places(one.records.begin(), one.records.end());
  for (const RecordPlace& place : places) row.records.push_back(to_string(pat::RecordName{one.hospital, place}));
  if (one.kind == OfferKind::repeats) {
    report.say(wallet.say("{0} already has records of {1} that name something that you keep private: {2}"_t,
                          {reader, wallet.display_name(one.hospital), records_in_words(wallet.step(), one.hospital, places)}));
    report.say("  " +
               wallet.say("to take them back: caduceus patient take-back {0} --records {1}; or else: caduceus patient decline-offer {2}"_t,
                          {row.grant.substr(0, offer_digits), clinical::joined(row.records, ","), id}));
    return;
  }
  report.say(wallet.say(phrases.at(static_cast<std::size_t>(one.kind)),
                        {reader, wallet.display_name(one.hospital), records_in_words(wallet.step(), one.hospital, places)}));
  if (!row.history.empty() && !row.paused)
    report.say("  " +
               wallet.say("Earlier history among these: {0}. Until you answer, the reader may be told that some history is missing."_t,
                          {std::to_string(row.history.size())}));
  const std::string option = places.empty() ? "--hospitals " + row.hospital : "--records " + clinical::joined(row.records, ",");
  report.say("  " + wallet.say("to share: caduceus patient extend {0} {1}; or else: caduceus patient decline-offer {2}"_t,
                               {row.grant.substr(0, offer_digits), option, id}));
}

SharingOfferRow say_offer(const Wallet& wallet, const SharingOffer& one, Report& report) {
  SharingOfferRow row{to_hex(one.id), one.kind, "", grant_reader(one.reader)};
  const std::string reader = doctor_in_words(wallet, one.reader), id = row.offer.substr(0, offer_digits);
  if (one.kind == OfferKind::renewal) {
    report.say(wallet.say("Sharing with {0} ended with your old keys. They get no new records, not even an allergy."_t, {reader}));
    report.say(
        "  " +
        (row.reader.team
             ? wallet.say(
                   "to share again: caduceus patient grant --team {0} --days 7 --purpose treatment; or else: caduceus patient decline-offer {1}"_t,
                   {*row.reader.team, id})
             : wallet.say(
                   "to share again, give the doctor your new card and answer their request; or else: caduceus patient decline-offer {0}"_t,
                   {id})));
    return row;
  }
  if (one.kind == OfferKind::expired) {
    report.say(wallet.say("Your consent for {0} has run out, so they are no longer kept up to date."_t, {reader}))
        .say(
            "  " +
            wallet.say(
                "to share again: caduceus patient grant --doctor {0} --follow --days 365 --purpose treatment; or else: caduceus patient decline-offer {1}"_t,
                {row.reader.doctor, id}));
    return row;
  }
  row.grant = to_hex(one.grant);
  if (one.kind == OfferKind::older_terms) {
    row.topics = clinical::topic_keys_of(clinical::with_documents(one.topics));
    const Wording how =
        row.reader.team
            ? "to share again: caduceus patient grant --team {0} --days 7 --purpose treatment; or else: caduceus patient decline-offer {1}"_t
            : "to share again: caduceus patient grant --doctor {0} --follow --days 365 --purpose treatment; or else: caduceus patient decline-offer {1}"_t;
    report.say(wallet.say(
        "Your consent for {0} is from an earlier release. A new one can also bring letters, reports and imported allergies, or else marks what may be outdated."_t,
        {reader}));
    report.say("  " + wallet.say(how, {row.reader.team.value_or(row.reader.doctor), id}));
    return row;
  }
  if (one.kind == OfferKind::other_hospitals) {
    say_other_hospitals(wallet, one, row, report);
  } else {
    say_records_offer(wallet, one, row, report);
  }
  return row;
}

Result<Reported<SharingOffers>> list_offers(Wallet& wallet, const ListInput& input) {
  const Freshness freshness = look_first(wallet, input.is_offline);
  Reported<SharingOffers> report;
  for (const SharingOffer& one : sharing_offers(wallet.step(), wall_clock()))
    report.output.offers.push_back(say_offer(wallet, one, report));
  if (report.output.offers.empty()) report.say(wallet.say("nothing"_t));
  report.output.as_of = say_freshness(wallet, freshness, report);
  return report;
}

struct DeclineOfferInput {
  std::string offer;

  void declare(const Command& command) { command.add_option("--offer,offer", offer, "The offer's id, from caduceus patient offers"_t); }
};
struct DeclinedOffer {
  std::string declined;
  CADUCEUS_KEYS(DeclinedOffer, declined);
};

Result<Reported<DeclinedOffer>> run_decline(Wallet& wallet, const DeclineOfferInput& input) {
  roles::WriteSet step = wallet.step();
  const std::vector<SharingOffer> all = sharing_offers(step, wall_clock());
  std::set<Bytes32> ids;
  for (const SharingOffer& one : all) ids.insert(one.id);
  const auto id = choose_id(input.offer, ids);
  if (!id) return failure("which offer? Give its id: caduceus patient offers shows them"_t);
  const SharingOffer& offer = *std::ranges::find(all, *id, &SharingOffer::id);
  decline_offer(step, offer, wall_clock());
  TRY_VOID(wallet.commit(step));
  Reported report(DeclinedOffer{to_hex(*id)});
  if (!offer.history.empty()) check_coverage(wallet, report.troubles);
  if (offer.kind == OfferKind::repeats) {
    report.say(wallet.say("These records stay shared."_t));
  } else if (offer.kind == OfferKind::other_hospitals) {
    report.say(wallet.say("New records at {0} now wait until you choose to share them."_t, {hospitals_in_words(wallet, offer.paused)}));
  } else {
    report.say(wallet.say("This is not shared, and will not be offered again."_t));
  }
  return report;
}

}  // namespace

void add_offers(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "offers",
                            "List what your doctors lack: held-back records, new allergies, stops and corrections"_t,
                            "patient offers --dir pat-a", list_offers));
  table.push_back(operation(Effect::writes, "decline-offer", "Decide not to share what an offer names"_t,
                            "patient decline-offer 5d12ab34 --dir pat-a", run_decline));
}

}  // namespace caduceus
