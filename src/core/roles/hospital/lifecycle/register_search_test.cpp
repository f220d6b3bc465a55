#include "core/roles/hospital/lifecycle/register_search.h"

#include <gtest/gtest.h>

#include <set>

#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/patient_rows.h"
#include "core/roles/messages/request_list.h"
#include "test/all_records.h"
#include "test/counting_tables.h"

namespace caduceus::roles {
namespace {

struct SearchedHospital {
  MemoryTables tables;
  SeededRng rng{7};

  static Identity patient(std::uint32_t i) { return {Role::patient, {"a" + std::to_string(1000 + i)}, 1}; }
  // A patient has ten records, and three records have the same time.
  static HeldRecord record(std::uint32_t i) {
    HeldRecord held;
    held.patient = patient(i / 10);
    held.place = {1, i % 10 + 1};
    held.terms = {{Role::doctor, {i % 2 == 0 ? "dr-lee.h1" : "dr-leeson.h1"}, 1}, {Role::hospital, {"h1"}, 1}, {}, Time(1000 + i / 3)};
    std::ranges::copy(encode(i), held.terms.record.begin());
    held.title = {i == 4 ? "Wound photo" : "Note"};
    held.media_type = {"text/plain"};
    return held;
  }
  static TransactionHash id(std::uint32_t i) { return hash_of(record(i).terms); }

  // Returns how many rows the step has read.
  std::size_t run(const std::function<void(WriteSet&)>& act) {
    const CountingTables counted(tables);
    WriteSet step(counted);
    act(step);
    tables.apply(step);
    return counted.reads();
  }
  void name(std::uint32_t i, const std::string& known_as, const std::string& born = "") {
    run([&](WriteSet& step) { set_registered_name(step, patient(i), PatientName{{known_as}, {born}}); });
  }
  void number(std::uint32_t i, const std::string& value) {
    run([&](WriteSet& step) {
      step.put(identifier_systems, Byte{0}, IdentifierSystems{{{"urn:mrn"}, {"urn:lab"}}});
      prepare_number_table(step, rng);
      store_numbers(step, patient(i), {.numbers = {{{{"urn:lab"}, {value}}}}, .cursor = i + 1});
    });
  }
  void fill(std::uint32_t first, std::uint32_t end) {
    for (std::uint32_t i = first; i < end; ++i) {
      run([&](WriteSet& step) { hold_record(step, id(i), record(i)); });
      if (i % 10 == 0) name(i / 10, i == 0 ? "Ann Okafor" : "Ann Li");
    }
  }
  void erase(std::uint32_t i) {
    ErasureReceipt receipt;
    receipt.hospital = record(i).terms.hospital;
    receipt.htxm = id(i);
    receipt.reason = {"court order"};
    run([&](WriteSet& step) {
      record_erasure(step, receipt);
      step.erase(erasure_receipts, id(i));  // it is not signed
    });
  }
  // Returns the most rows that one step has read.
  std::size_t build() {
    std::size_t most = 0;
    for (bool is_done = false; !is_done;) most = std::max(most, run([&](WriteSet& step) { is_done = build_search_index(step, rng); }));
    return most;
  }
  template <class Search>
  [[nodiscard]] std::vector<typename AnswerTo<Search>::Item> all_pages(Search search, const auto& answer) const {
    std::vector<typename AnswerTo<Search>::Item> rows;
    for (bool is_all = false; !is_all;) {
      const auto page = answer(WriteSet(tables), search);
      EXPECT_LE(page.rows.items.size(), search.most);
      std::ranges::copy(page.rows.items, std::back_inserter(rows));
      search.cursor = page.next;
      is_all = page.next.value.empty();
    }
    return rows;
  }
  [[nodiscard]] std::set<Identity> named(const std::string& text) const {
    std::set<Identity> found;
    for (const auto& one : all_pages(SearchPatients{{}, {text}, 1}, search_patients)) EXPECT_TRUE(found.insert(one.patient).second);
    return found;
  }
  [[nodiscard]] FoundPatient described(std::uint32_t i) const {
    return describe_patients(WriteSet(tables), std::array{patient(i)}).rows.items.at(0);
  }
};

TEST(register_search, pages_equal_the_filtered_list_after_changes_during_the_building) {
  SearchedHospital h;
  h.fill(10, 400);
  h.run([&](WriteSet& step) { EXPECT_FALSE(build_search_index(step, h.rng)); });
  h.fill(0, 10);
  h.fill(400, 420);
  for (const std::uint32_t i : {20U, 380U}) {
    h.erase(i);
    h.run([&](WriteSet& step) {
      HeldRecord moved = SearchedHospital::record(i + 9);
      release_record(step, moved);
      moved.patient = SearchedHospital::patient(30);
      moved.place = {2, i};
      hold_record(step, hash_of(moved.terms), moved);
      set_successor(step, SearchedHospital::patient(i / 10), moved.patient);
    });
  }
  h.build();
  auto listed = all_records_in(WriteSet(h.tables));
  std::ranges::stable_sort(listed, std::greater(), &RecordList::Record::written);
  for (SearchRecords search : std::vector<SearchRecords>{{},
                                                         {.patient = {"a"}},
                                                         {.patient = {"a103"}},
                                                         {.patient = {"patient:a1002#1"}},
                                                         {.patient = {"a100"}, .doctor = {"dr-lees"}},
                                                         {.doctor = {"dr-lee"}, .since = Time(1100)},
                                                         {.title = {"ND PHO"}},
                                                         {.htxm = {to_hex(SearchedHospital::id(5)).substr(0, 9)}}}) {
    search.most = 7;
    std::vector<Bytes> wanted, found;
    for (const auto& one : listed) {
      if (search.finds(one)) wanted.push_back(encode(one));
    }
    std::ranges::transform(h.all_pages(search, search_records), std::back_inserter(found),
                           [](const auto& one) { return encode(one.record); });
    EXPECT_FALSE(wanted.empty());
    EXPECT_EQ(found, wanted);
  }
  for (const std::uint32_t i : {2U, 38U}) EXPECT_EQ(indexed_person(WriteSet(h.tables), SearchedHospital::patient(i)).value().records, 8U);
  for (const std::uint32_t i : {2U, 38U, 30U}) EXPECT_EQ(h.described(i).records, 12U) << "an earlier name shows its file";
  EXPECT_EQ(h.described(30).last, SearchedHospital::record(389).terms.written);
  EXPECT_EQ(h.described(30).former.items.size(), 2U);
  EXPECT_EQ(h.all_pages(SearchPatients{.most = 5}, search_patients).size(), 42U);
}

TEST(register_search, notices_are_not_counted_and_are_listed_only_on_request) {
  SearchedHospital h;
  h.build();
  h.fill(0, 1);
  HeldRecord notice = SearchedHospital::record(9);
  notice.terms.doctor = desk();
  h.run([&](WriteSet& step) { hold_record(step, hash_of(notice.terms), notice); });
  EXPECT_EQ(h.described(0).records, 1U);
  EXPECT_EQ(h.described(0).last, SearchedHospital::record(0).terms.written);
  const auto found = [&](SearchRecords search) {
    search.most = 1;
    return h.all_pages(search, search_records).size();
  };
  EXPECT_EQ(found({}), 1U);
  EXPECT_EQ(found({.patient = {"a1000"}}), 1U);
  EXPECT_EQ(found({.patient = {"a1000"}, .doctor = {"desk"}}), 1U);
  EXPECT_EQ(found({.htxm = {to_hex(hash_of(notice.terms))}}), 1U);

  // Release 0.4.0 counted the notice.
  const Identity patient = notice.patient;
  h.run([&](WriteSet& step) { step.put_bytes(indexed_people, bare_key(to_string(patient)), encode_secret(IndexedPerson{patient, 2})); });
  h.run([&](WriteSet& step) { EXPECT_TRUE(uncount_notices(step, {}).empty()); });
  EXPECT_EQ(h.described(0).records, 1U);
}

TEST(register_search, finds_names_as_they_are_typed_and_forgets_them) {
  SearchedHospital h;
  h.name(1, "Zoë Müller-Featherstonehaugh", "1950-03-02");
  h.build();
  h.name(2, "王小明", "1950-02-03");
  const Identity zoe = SearchedHospital::patient(1), wang = SearchedHospital::patient(2);
  for (const char* text : {"z", "MULLER, zoe", "featherstonehaugh", "zo 1950-03"}) EXPECT_EQ(h.named(text), std::set{zoe}) << text;
  for (const char* text : {"王", "小明", "王 小明", "明1950-02-03"}) EXPECT_EQ(h.named(text), std::set{wang}) << text;
  for (const char* text : {"zoe 王", "featherstones", "明小", "?"}) EXPECT_TRUE(h.named(text).empty()) << text;
  EXPECT_EQ(h.named("1950").size(), 2U);
  h.name(1, "Zoë Adler");
  EXPECT_TRUE(h.named("muller").empty());
  EXPECT_EQ(h.named("zoe ad"), std::set{zoe});
  for (const Identity& one : {zoe, wang}) h.run([&](WriteSet& step) { set_registered_name(step, one, std::nullopt); });
  for (const TableId id : {indexed_people, patients_by_newest.id, patient_lists.id, patient_list_sizes.id}) {
    EXPECT_FALSE(WriteSet(h.tables).has_under(Table<Byte, Byte>{TableDeclaration{.id = id}}, {}));
  }
}

TEST(register_search, finds_other_spellings_and_both_readings_of_a_date) {
  SearchedHospital h;
  h.build();
  h.name(1, "Jürgen O’Brien-Weiß", "1952-03-02");
  h.name(2, "JUERGEN OBrien Weiss", "1952-02-03");
  for (const char* text : {"jürgen", "juergen", "jurgen", "obrien", "O'Brien", "weiss", "Weiß", "02-03-1952"}) {
    EXPECT_EQ(h.named(text).size(), 2U) << text;
  }
  for (const char* text : {"brien", "obrienweiss", "1952-03-02"}) EXPECT_EQ(h.named(text), std::set{SearchedHospital::patient(1)}) << text;
}

TEST(register_search, lists_the_holder_of_a_number_first_and_once) {
  SearchedHospital h;
  h.build();
  for (std::uint32_t i = 0; i < 8; ++i) h.name(i, "Nora Vik", "1961-05-14");
  h.name(8, "Patrick Oduya", "1975-11-02");
  h.number(8, "1961");
  h.number(3, "19610514");
  EXPECT_EQ(h.named("1961").size(), 9U);
  EXPECT_EQ(h.named("19610514").size(), 8U);
  EXPECT_EQ(h.named("196").size(), 8U);
  const auto first = [&](const char* text) { return search_patients(WriteSet(h.tables), {.name = {text}}).rows.items.at(0).patient; };
  EXPECT_EQ(first("１９６１"), SearchedHospital::patient(8));
  EXPECT_EQ(first("19610514"), SearchedHospital::patient(3));
  EXPECT_EQ(h.named("a1008"), std::set{SearchedHospital::patient(8)});
  EXPECT_TRUE(h.named("a100").empty());
}

TEST(register_search, finds_names_of_any_script_in_capitals) {
  SearchedHospital h;
  h.build();
  h.name(1, "Оксана Олійник");
  h.name(2, "Ελένη Παπαδοπούλου");
  h.name(3, "Сергей Королёв");
  std::uint32_t i = 0;
  for (const char* text : {"ОЛІЙНИК", "ΠΑΠΑΔΟΠΟΥΛΟΥ", "КОРОЛЁВ"})
    EXPECT_EQ(h.named(text), std::set{SearchedHospital::patient(++i)}) << text;
}

TEST(register_search, refolds_the_names_of_a_released_index) {
  constexpr std::uint32_t people = 70;
  SearchedHospital h;
  h.build();
  h.run([&](WriteSet& step) {
    step.put_bytes(hospital_table::refolded_names.id, {0}, std::nullopt);
    const ListTags tags = ListTags::of(step).value();
    for (std::uint32_t i = 0; i < people; ++i) {
      const Identity who = SearchedHospital::patient(i);
      step.put(names_of_patients, who, PatientName{{"Цой"}, {}});
      for (const ListTag& list : {tags.named(U"ц"), tags.named(U"цо"), tags.named(U"цой")}) {
        step.put(patient_lists, {list, tags.member(list, who)}, who);
        step.put(patient_list_sizes, list, std::uint64_t{people});
      }
    }
    EXPECT_FALSE(has_search_index(step));
  });
  h.name(0, "Ким");
  h.build();
  EXPECT_EQ(h.named("ЦОЙ").size(), people - 1);
  h.run([&](WriteSet& step) {
    for (std::uint32_t i = 0; i < people; ++i) set_registered_name(step, SearchedHospital::patient(i), std::nullopt);
    EXPECT_FALSE(step.has_under(patient_lists, {}) || step.has_under(patient_list_sizes, {}));
  });
}

TEST(register_search, reads_no_more_rows_in_ten_times_the_hospital) {
  const auto reads_at = [](std::uint32_t size) {
    SearchedHospital h;
    h.fill(0, size);
    EXPECT_LT(h.build(), 2000U);
    for (std::uint32_t i = 0; i < size / 10; ++i) h.number(i, std::to_string(7000 + i));
    h.name(5, "Ann Li", "1961-05-14");
    const auto records = [&](const SearchRecords& search) {
      return h.run([&](WriteSet& step) { std::ignore = search_records(step, search); });
    };
    const auto patients = [&](const SearchPatients& search) {
      return h.run([&](WriteSet& step) { EXPECT_FALSE(search_patients(step, search).rows.items.empty()); });
    };
    return std::array{records({.most = 50}),
                      records({.patient = {"a1003"}}),
                      records({.doctor = {"dr-lee"}, .most = 50}),
                      records({.title = {"nowhere"}}),
                      patients({.most = 20}),
                      patients({.name = {"ann oka"}}),
                      patients({.name = {"li"}, .most = 20}),
                      patients({.name = {"7007"}}),
                      patients({.name = {"Li 14 May 1961"}}),
                      patients({.name = {"a1003"}}),
                      patients({.patient = {"a1003"}})};
  };
  const auto small = reads_at(300), large = reads_at(3000);
  for (std::size_t i = 0; i < small.size(); ++i) EXPECT_LE(large.at(i), small.at(i) + 2) << i;
}

}  // namespace
}  // namespace caduceus::roles
