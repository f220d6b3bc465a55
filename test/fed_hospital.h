// A hospital's node in memory, with two members, for tests of what its systems send.
#pragma once

#include <gmock/gmock.h>

#include "client/hospital/session/own_node.h"
#include "client/hospital/session/patient_numbers.h"
#include "core/clinical/merge/chart.h"
#include "core/clinical/select/proposal.h"
#include "core/clinical/text/base64.h"
#include "core/roles/hospital/lifecycle/intake_step.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/records/feeds.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/intake.h"
#include "core/roles/hospital/records/service_records.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "host/formats/current_reading.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {

// Nora Vik, born 1961-05-14, has the number 7, and Ola Berg, born 1970-01-01, the number 8. Only Nora is sent records.
struct FedHospital : HospitalTables {
  const Identity nora = patient.signing.identity, signer = service_signer(RecordOrigin::system, {2});
  WriteSet view{tables};
  OwnNode node{[this](const RecordRequest& request) { return exchange(request); }, hospital.signing.identity};
  std::map<Bytes32, Bytes> bodies;
  std::size_t round_trips = 0;

  FedHospital() {
    view.put(service_keys, signer, extract_aggregate_key(secrets.aggregate, signer));
    view.put(identifier_systems, Byte{0}, IdentifierSystems{{{"urn:mrn|urn:oid:2.999.1|H1"}}});
    join(nora, {{"Nora Vik"}, {"1961-05-14"}}, "7");
    join({Role::patient, {"0a"}, 1}, {{"Ola Berg"}, {"1970-01-01"}}, "8");
  }
  void join(const Identity& who, const PatientName& called, const std::string& number) {
    view.put(names_of_patients, who, called);
    view.put(patients_by_birth, {called.born, who}, Byte{0});
    store_numbers(view, who, {{{MedicalRecordNumber{{"urn:mrn"}, {number}}}}, {}, next_number_revision(view, now), now});
  }

  Done store(const WriteFeed& news) {
    IntakeTerms all{signer, node.hospital, now + round_trips, {}, {{nora, &hospital_side.factors()}}, news.is_import};
    for (const IntakeChange& one : news.write.changes.items) {
      if (!one.record) continue;
      const UploadedRecord body{rng.bytes<32>(), rng.bytes<32>(), one.record->bytes.value.size()};
      all.bodies[one.key] = body;
      bodies[body.body] = one.record->bytes.value;
    }
    EXPECT_TRUE(check_intake(view, news.write) && take_intake(view, news.write, all));
    count_feed(view, news, now);
    return {};
  }
  template <class... Requests>
  RecordResponse answer_plainly(const RecordRequest& request) {
    std::optional<RecordResponse> response;
    const RequestContext context{view, node.hospital, node.hospital, now, rng};
    ((request.is<Requests>() ? response = response_with(must(handle(context, must(request.as<Requests>())))) : response), ...);
    return response.value();
  }
  RecordResponse answer_to(const RecordRequest& request) {
    if (const auto ask = request.as<FindIntakeRows>()) return response_with(find_intake_rows(view, *ask));
    if (const auto ask = request.as<ReadIntakeRecord>()) return response_with(RawBytes{bodies.at(must(intake_body(view, *ask)).first)});
    if (const auto ask = request.as<ReadSystemRecord>())
      return response_with(RawBytes{bodies.at(system_record(view, ask->record).value().body)});
    if (const auto ask = request.as<WriteIntake>()) return store({*ask});
    if (const auto ask = request.as<WriteFeed>()) return store(*ask);
    return answer_plainly<MatchPeople, MergeNumbers, ChangeNumber, ListJoined, FindNumbers, BindNumber, ListRefusedMerges, ListMissingCare,
                          SettleMissingCare, ListFeeds, ListFeedEvents, WatchFeed, CheckUnmatched, ListSystemRecords, AskRestrictedFate>(
        request);
  }
  RecordResponse exchange(const RecordRequest& request) {
    ++round_trips;
    return as_sent(request.row()->envelope, answer_to(request));
  }

  // Returns the records that are neither corrected nor withdrawn, the oldest first.
  [[nodiscard]] clinical::Texts current() const {
    std::vector<TransactionHash> ids;
    view.for_each_under(intake_rows, {}, [&](const Bytes32& /*key*/, const IntakeRow& row) {
      if (row.record) ids.push_back(*row.record);
      return true;
    });
    std::ranges::sort(ids, {}, [&](const TransactionHash& id) { return encode(view.get(held_records, id)->place); });
    clinical::Texts all;
    all.reserve(ids.size());
    for (const TransactionHash& id : ids) all.emplace_back(as_text(bodies.at(view.get(held_records, id)->body)));
    return all;
  }
  [[nodiscard]] std::string charted(clinical::Section section = clinical::Section::allergies) const {
    const clinical::Texts all = current();
    clinical::ChartInput input;
    input.sources.resize(all.size());
    for (std::size_t i = 0; i < all.size(); ++i) input.sources[i].sequence = i;
    input.json_of = [&](std::size_t i) { return formats::current_reading(all[i]); };
    input.now = clinical::seconds_of("2024-04-01").value();
    const clinical::Chart chart = clinical::chart_of(std::move(input));
    clinical::Texts names;
    for (const clinical::Line& line : chart.lines(section)) names.push_back(chart.entries[line.entry].name);
    return clinical::joined(names, ", ");
  }
  // Returns written, repeated, not a member, unresolved and refused.
  [[nodiscard]] std::vector<std::uint64_t> counts_of(const std::string& source) const {
    for (const auto& [one, state] : all_feeds(view).items) {
      if (one.source.value == source) return {one.written, one.repeated, one.not_member, state.unresolved, one.refused};
    }
    return {};
  }
  [[nodiscard]] clinical::Texts journal_of(const std::string& source) const {
    clinical::Texts all;
    std::ranges::transform(node.ask_for_sender(ListFeedEvents{{source}}).value().items, std::back_inserter(all),
                           [](const FeedEvent& one) { return one.code.value + " " + one.item.value; });
    return all;
  }

  // Returns a CDA document with an allergy to codeine, in base64.
  static std::string cda_about(const std::string& root, const std::string& number, const std::string& called, const std::string& born) {
    return to_base64(as_bytes(R"(<ClinicalDocument xmlns="urn:hl7-org:v3"><id root="2.999.5" extension="1"/><title>Letter</title>
      <recordTarget><patientRole><id root=")" +
                              root + R"(" extension=")" + number + R"("/><patient><name>)" + called + R"(</name><birthTime value=")" +
                              born + R"("/></patient></patientRole></recordTarget>
      <component><structuredBody><component><section><code code="48765-2" codeSystem="2.16.840.1.113883.6.1"/>
      <entry><act><statusCode code="active"/><entryRelationship typeCode="SUBJ"><observation><code code="ASSERTION"/>
      <participant typeCode="CSM"><participantRole><playingEntity><name>Codeine</name></playingEntity></participantRole></participant>
      </observation></entryRelationship></act></entry></section></component></structuredBody></component></ClinicalDocument>)"));
  }
  static std::string noras_cda() { return cda_about("2.999.1", "7", "Nora Marie Vik", "19610514"); }
  // Returns documents of a stranger, a namesake, a twin at another hospital, and another member.
  static clinical::Texts others_cdas() {
    return {cda_about("2.999.1", "555", "Per Dahl", "19400102"), cda_about("2.999.1", "555", "Nora Vik", "19610514"),
            cda_about("2.999.9", "1", "Ida Vik", "19610514"), cda_about("2.999.1", "8", "", "")};
  }
};

}  // namespace caduceus::roles
