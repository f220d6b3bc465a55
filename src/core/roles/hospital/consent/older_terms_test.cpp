// Tests that terms before version 3 cover nothing that release 0.4.0 held back (docs/protocol.md §17).
#include "test/catalogue_tables.h"
#include "test/released_coverage.h"

namespace caduceus::roles {
namespace {

// Has few names, so that its records often repeat each other.
class SeededFile : public CatalogueTables {
 public:
  explicit SeededFile(std::uint64_t seed) : rng_(seed) {
    if (one_in(2)) open.terms.set_version_2();
    if (one_in(2)) set_stop_key();
    for (std::uint64_t n = 1 + rng_.below(5); n > 0; --n) add_batch();
    std::vector<RecordPlace> chosen;
    for (const FileRecord& record : records()) {
      if (record.hold.mark.is_held() || one_in(3)) continue;
      one_in(2) ? chosen.push_back(record.place) : unticked.push_back({record.place, {}});
    }
    grant(chosen, one_in(6) ? clinical::Topics{} : (one_in(2) ? clinical::all_topics : clinical::summary_topics));
    for (int n = 0; n < 10; ++n) one_in(8) ? make_choice() : add_batch();
  }

  [[nodiscard]] std::vector<FileRecord> records() const { return PatientFile(step, hospital, patient).records(); }

 private:
  bool one_in(std::uint64_t times) { return rng_.below(times) == 0; }
  std::string any_of(std::vector<std::string> words) { return words.at(static_cast<std::size_t>(rng_.below(words.size()))); }
  std::string any_problem() { return any_of({"HIV", "Gout", "Asthma", "Eczema", "Migraine"}); }
  std::string any_medicine() { return any_of({"Dolutegravir", "Colchicine", "Warfarin", "Sertraline", "Methadone"}); }
  TransactionHash any_record() {
    const std::vector<FileRecord> all = records();
    return all.at(static_cast<std::size_t>(rng_.below(all.size()))).htxm;
  }

  std::string any_resource() {
    std::string more = one_in(8) ? label() : "";
    if (more.empty() && one_in(20)) more = "'meta':{'security':[{'code':'NOPAT'}]},";
    if (more.empty() && !bodies.empty() && one_in(6)) more = tag(one_in(2) ? "ends" : "updates", any_record());
    if (one_in(5)) more += "'note':[{'text':'see " + (one_in(2) ? any_problem() : any_medicine()) + "'}],";
    const std::uint64_t kind = rng_.below(8);
    if (kind < 2) return problem(any_problem(), more);
    if (kind == 2) return allergy_to(any_of({"Latex", "Penicillin"}), more);
    if (kind == 3) return clinical::resource("Flag", more + "'status':'active','code':{'text':'Falls'}");
    if (one_in(3)) more += "'reasonCode':[{'text':'" + any_problem() + "'}],";
    return taking(any_medicine(), kind == 4 ? "stopped" : "active", more);
  }
  std::string any_text() {
    if (one_in(8)) return "A letter about " + (one_in(2) ? any_problem() : any_medicine());
    return one_in(2) ? any_resource() : clinical::bundle({any_resource(), any_resource()});
  }

  void add_batch() {
    const Identity clinic = author;
    if (one_in(10)) author = licence.doctor;
    if (bodies.empty() || !one_in(4)) {
      one_in(4) ? store({any_text(), any_text()}) : write(any_text());
    } else if (const TransactionHash earlier = any_record(); replaced_.insert(earlier).second) {
      one_in(4) ? withdraw(earlier) : static_cast<void>(correct(earlier, any_text()));
    }
    author = clinic;
  }
  void make_choice() {
    const TransactionHash record = any_record();
    const std::array subjects{record, taken_back_subject(licence.doctor, record), released_subject(policy_hash(policy), record)};
    choose(subjects.at(static_cast<std::size_t>(rng_.below(subjects.size()))));
  }

  SeededRng rng_;
  std::set<TransactionHash> replaced_;
};

// Returns the records that the grant covers, and that release 0.4.0 did not. It adds the number of all later ones that it covers.
std::vector<std::size_t> widened_records(SeededFile& seeded, std::size_t& later) {
  EXPECT_TRUE(seeded.analyse());
  const PatientFile file(seeded.step, seeded.hospital, seeded.patient);
  const FileCover cover = cover_file(seeded.step, file, {{}, seeded.patient, seeded.now, KnownGrant{seeded.policy}});
  const ReleasedCoverage released(file, seeded.policy, seeded.open);
  const std::string decryptable = seeded.decryptable();
  std::vector<std::size_t> widened;
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    if (!cover.records[i].is_in) continue;
    EXPECT_EQ(decryptable.at(i), 'x') << "record " << i;
    if (!seeded.open.withheld.is_old(file.records()[i].place)) ++later;
    if (!released.covers(i)) widened.push_back(i);
  }
  return widened;
}

std::string text_of_file(const SeededFile& seeded) {
  std::string all;
  for (const FileRecord& record : seeded.records()) {
    all += "\n" + std::to_string(record.place.batch) + " " + to_hex(record.htxm).substr(0, 6) + " by " + record.terms.doctor.name.value;
    if (record.replaces) all += " replaces " + to_hex(*record.replaces).substr(0, 6);
    if (seeded.open.withheld.is_old(record.place)) all += seeded.open.terms.is_chosen(record.place) ? " chosen" : " old";
    if (seeded.open.withheld.names(record.place)) all += " unticked";
    all += " " + seeded.bodies.at(record.body);
  }
  return all;
}

TEST(older_terms, never_widen) {
  constexpr std::uint64_t seeds = 400;
  std::size_t later = 0, widened_by_version_3 = 0, unused = 0;
  for (std::uint64_t seed = 0; seed < seeds; ++seed) {
    SeededFile seeded(seed);
    ASSERT_THAT(widened_records(seeded, later), testing::IsEmpty()) << "seed " << seed << text_of_file(seeded);
    seeded.open.withheld.set_version_3();
    seeded.step.put(granted_terms, seeded.right, seeded.open);
    widened_by_version_3 += widened_records(seeded, unused).size();
  }
  EXPECT_GT(later, seeds) << "the grants still cover later records";
  EXPECT_GT(widened_by_version_3, 0U) << "the comparison can fail";
}

}  // namespace
}  // namespace caduceus::roles
