#include "client/intake/patient_merges.h"

#include "client/hospital/session/patient_numbers.h"

namespace caduceus::intake {
namespace {

// The row of a surviving Patient whose numbers have not come yet has the id of the member's Patient.
using MergedPatientId = Text<0, 256>;
Bytes32 survivor_key(const NodeRows& rows, const std::string& id) { return rows.key_of("survivor " + id); }

// Follows the merges of one Patient.
class PatientMerges {
 public:
  PatientMerges(NodeRows& rows, Filing& filing, const SentEntries& entries, const SentEntry& entry)
      : rows_(rows), filing_(filing), entries_(entries), entry_(entry), self_(entry.people.front().person), numbers_(rows.node()) {}

  Result<MergeNews> follow() {
    const auto patient = clinical::Value::parse(entry_.resource().text);
    const Bytes32 awaited = survivor_key(rows_, self_.id);
    if (const std::string prior = rows_.get<MergedPatientId>(awaited).value; !prior.empty() && entry_.people.front().has_lasting_id) {
      TRY_VOID(merge(self_, remembered(clinical::person_behind("Patient/" + prior, {}))));
      rows_.put(awaited, MergedPatientId{});
    }
    TRY_VOID(follow_new_number(patient));
    std::size_t followed = 0;
    for (const clinical::Value& link : patient["link"].list()) {
      // A member can have no more numbers than this.
      if (!clinical::is_among(link["type"].raw(), {"replaces", "replaced-by"}) || ++followed > roles::most_record_numbers) continue;
      const clinical::Person other = linked(link["other"]);
      TRY_VOID(link["type"].raw() == "replaces" ? merge(self_, other) : give_way_to(other));
    }
    return news_;
  }

 private:
  clinical::Person remembered(const clinical::Person& named) {
    const StatedSubject known = filing_.completed(named);
    return known.is_disputed ? named : known.person;
  }

  clinical::Person linked(const clinical::Value& other) {
    const auto beside = entries_.find(other["reference"].raw(), entry_);
    if (beside && entries_.all[*beside].resource().type == "Patient" && entries_.all[*beside].people.size() == 1)
      return entries_.all[*beside].people.front().person;
    const clinical::Value& number = other["identifier"];
    const std::string reference = relative(other["reference"].raw(), entry_.sent, filing_.source().base);
    // Another server's Patient/7 is not this source's.
    return remembered(clinical::person_behind(reference.starts_with("Patient") ? reference : "",
                                              number.is_null() ? "" : number["system"].text() + "|" + number["value"].text()));
  }

  Result<void> merge(const clinical::Person& surviving, const clinical::Person& prior, Renumbering kind = Renumbering::merge) {
    if (prior.identifiers.empty()) return {};
    TRY(const roles::NumberMatch merged, numbers_.merge(surviving, prior, kind));
    if (is_conflict(merged.verdict)) news_.refusal = explain_verdict(merged.verdict, surviving, filing_.source().language);
    TRY(const bool lacks_records, numbers_.lacks_merged_records(merged));
    news_.lacks_records = news_.lacks_records || lacks_records;
    return {};
  }

  // An old number that is no member's may have been a mistake, so it is not bound.
  Result<void> follow_new_number(const clinical::Value& patient) {
    clinical::Person former;
    for (const clinical::Value& one : patient["identifier"].list()) {
      if (one["use"].raw() == "old") former.identifiers.push_back({one["system"].text(), one["value"].text(), {}});
    }
    if (former.identifiers.empty()) return {};
    TRY(const auto matches, numbers_.match({&former, 1}));
    return matches.front().member ? merge(self_, former, Renumbering::change) : Result<void>();
  }

  Result<void> give_way_to(const clinical::Person& surviving) {
    // Some systems take the numbers from the Patient that they retire.
    const clinical::Person prior = entry_.has_trusted_id ? remembered(self_) : self_;
    if (!surviving.identifiers.empty()) return merge(surviving, prior);
    TRY(const auto matches, numbers_.match({&prior, 1}));
    if (!matches.front().member || surviving.id.empty() || !entry_.people.front().has_lasting_id) return {};
    rows_.put(survivor_key(rows_, surviving.id), MergedPatientId{self_.id});
    rows_.put(unmatched_key(rows_, surviving.id), roles::Unmatched{{}, matches.front().member->patient});
    return {};
  }

  NodeRows& rows_;
  Filing& filing_;
  const SentEntries& entries_;
  const SentEntry& entry_;
  const clinical::Person& self_;
  NumbersClient numbers_;
  MergeNews news_;
};

}  // namespace

Result<std::map<std::size_t, MergeNews>> follow_merges(NodeRows& rows, Filing& filing, const SentEntries& entries) {
  std::map<std::size_t, MergeNews> news;
  if (filing.source().is_back_catalogue) return news;
  std::vector<std::size_t> patients;
  std::vector<Bytes32> keys;
  for (std::size_t i = 0; i < entries.all.size(); ++i) {
    const SentEntry& entry = entries.all[i];
    if (!entry.is_written() || entry.resource().type != "Patient" || entry.people.size() != 1) continue;
    // A merge in an outdated version may have been undone since.
    if (entry.has_trusted_id && entry.stamp.is_before(filing.known(name_of(entry.resource())).stamp)) continue;
    patients.push_back(i);
    keys.push_back(survivor_key(rows, entry.resource().id));
  }
  rows.prefetch(std::move(keys));
  for (const std::size_t i : patients) {
    TRY(news[i], PatientMerges(rows, filing, entries, entries.all[i]).follow());
  }
  return news;
}

}  // namespace caduceus::intake
