#include "client/patient/emergency/hidden_repeats.h"

#include "client/patient/consent/stop_upkeep.h"
#include "client/patient/sharing/repeat_report.h"
#include "client/patient/sync/hiding_upkeep.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_history.h"
#include "test/consenting_wallet.h"
#include "test/counting_tables.h"

namespace caduceus::roles::patient {
namespace {

// A wallet with two hospitals, whose records are written a minute apart.
struct HidingWallet : ConsentingWallet {
  using Hashes = std::set<TransactionHash>;
  Identity other_id{Role::hospital, {"other"}, hospital_id.version};

  void SetUp() override {
    ConsentingWallet::SetUp();
    change([&](WriteSet& one) {
      one.put(visits, other_id, must(visit_at(one, hospital_id)));
      for (const Identity& each : {hospital_id, other_id}) note_stop_key_answer(one, each, true, true);
    });
  }

  static std::string medicine(const std::string& name, const std::string& status = "active") {
    return "{'resourceType':'MedicationStatement','status':'" + status + "','effectiveDateTime':'" +
           (status == "active" ? "2026-01-01" : "2026-06-01") + "','medicationCodeableConcept':{'text':'" + name + "'}}";
  }
  static std::string both(const std::string& first, const std::string& second) {
    return "{'resourceType':'Bundle','type':'collection','entry':[{'resource':" + first + "},{'resource':" + second + "}]}";
  }
  HeldRecord stored(const Identity& at, std::string json, const HeldRecord* replaced = nullptr, bool withdraws = false) {
    std::ranges::replace(json, '\'', '"');
    RecordNotice made = notice({++batches, 1}, 1);
    made.salt = world.rng.bytes<32>();
    made.terms = {author, at, record_hash(made.salt, as_bytes(json)), Time(Sharing::now.value() - 86'400'000 + (60'000ULL * batches))};
    made.media_type = {"application/fhir+json"};
    made.size = json.size();
    made.emr->value.assign(json.begin(), json.end());
    EXPECT_EQ(step([&](WriteSet& one) { return take_notice(one, at, made); }), true);
    if (replaced != nullptr)
      change([&](WriteSet& one) { one.put(record_notes, hash_of(made.terms), RecordNote{{}, replaced->htxm(), withdraws}); });
    return must(record_at(view(), {at, made.place}));
  }
  PatientSummary summary() { return summary_of(view(), {}, Language::english, Sharing::now); }
  RepeatFinder finder() { return {view(), {}, Language::english, Sharing::now}; }
  std::size_t index_of(const HeldRecord& record) {
    const std::vector<HeldRecord> all = summary().records;
    return static_cast<std::size_t>(std::ranges::find(all, record.htxm(), &HeldRecord::htxm) - all.begin());
  }
  bool upkeep(bool has_all_records = true) {
    bool has_room = false;
    change([&](WriteSet& one) {
      has_room =
          finder().hide_repeats(one, has_all_records, Sharing::now) && note_outdated_entries(one, summary(), has_all_records, Sharing::now);
    });
    return has_room;
  }
  void hides(const HeldRecord& record, bool is_set = true) {
    change([&](WriteSet& one) { exclude_record(one, record, is_set, Sharing::now); });
    upkeep();
  }
  std::vector<RepeatRow> rows() { return repeat_rows(view(), current_records(view())); }
  bool is_marked(const HeldRecord& record) {
    return has_marked_entries(view(), record) && is_excluded(view(), record.name().hospital, outdated_subject(record.htxm(), 0));
  }
  void compares(const Identity& with, std::uint64_t time) {
    change([&](WriteSet& one) { one.put(hospital_cursors, with, HospitalCursor{newest_records(one)[with], Time(time), Time(time), {}}); });
  }
};

TEST_F(HidingWallet, the_wallet_hides_a_repeat_at_another_hospital) {
  const HeldRecord first = stored(hospital_id, medicine("Sertraline 50 mg"));
  hides(first);
  const HeldRecord renewal = stored(other_id, medicine("Sertraline 100 mg")), stop = stored(hospital_id, medicine("Sertraline", "stopped"));
  stored(other_id, medicine("Metformin"));
  upkeep();
  EXPECT_EQ(excluded_records(view()), (Hashes{first.htxm(), renewal.htxm(), stop.htxm()}));
  EXPECT_EQ(hidden_by_patient(view()), Hashes{first.htxm()});
  ASSERT_EQ(rows().size(), 2U);
  for (const RepeatRow& row : rows()) {
    EXPECT_EQ(row.cause, to_string(first.name()));
    EXPECT_EQ(row.names, clinical::Texts{"Sertraline"});
    EXPECT_TRUE(row.state.text() == "hidden" && !row.needs_answer && !row.is_confirmed);
  }
  const std::vector<Exclusion> untold = exclusions_to_tell(view(), other_id);
  ASSERT_EQ(untold.size(), 2U);
  EXPECT_EQ(untold.front().subject, hidden_as_repeat_subject(renewal.htxm()));
}

TEST_F(HidingWallet, a_hidden_repeat_keeps_the_excerpt_of_a_hospital_that_is_down) {
  hides(stored(hospital_id, medicine("Sertraline")));
  const HeldRecord renewal = stored(other_id, medicine("Sertraline"));
  upkeep();
  ASSERT_TRUE(is_excluded(view(), other_id, renewal.htxm()));
  EXPECT_FALSE(may_list_excluded(view(), other_id));
  hides(renewal);
  EXPECT_TRUE(may_list_excluded(view(), other_id));
  EXPECT_TRUE(rows().empty());
}

TEST_F(HidingWallet, showing_a_record_again_lifts_its_repeats) {
  const HeldRecord first = stored(hospital_id, medicine("Sertraline")), renewal = stored(other_id, medicine("Sertraline"));
  hides(first);
  hides(first, false);
  EXPECT_TRUE(excluded_records(view()).empty() && rows().empty());
  const std::vector<Exclusion> untold = exclusions_to_tell(view(), other_id);
  ASSERT_EQ(untold.size(), 2U);
  EXPECT_EQ(untold.front().subject, renewal.htxm()) << "or else the hospital takes it for the patient's own choice";
}

TEST_F(HidingWallet, a_ticked_repeat_opens_its_names_until_it_is_hidden) {
  const HeldRecord first = stored(hospital_id, medicine("Sertraline")), second = stored(other_id, medicine("Sertraline"));
  stored(hospital_id, medicine("Sertraline"));
  hides(first);
  EXPECT_EQ(repeated_names(view(), finder(), second.htxm()), clinical::Texts{"Sertraline"});
  ASSERT_TRUE(step([&](WriteSet& one) { return show_in_emergencies(one, second, Sharing::now); }));
  upkeep();
  EXPECT_EQ(rows().size(), 1U) << "its own hospital does not know of that tick";
  EXPECT_TRUE(rows().at(0).needs_answer && rows().at(0).state.text() == "left_out");
  hides(second);
  EXPECT_EQ(excluded_records(view()).size(), 3U);
  EXPECT_FALSE(rows().at(0).needs_answer);
}

TEST_F(HidingWallet, a_mixed_repeat_waits_for_the_patient_and_so_does_its_correction) {
  const HeldRecord first = stored(hospital_id, medicine("Sertraline"));
  const HeldRecord here = stored(hospital_id, both(medicine("Sertraline"), medicine("Warfarin")));
  const HeldRecord there = stored(other_id, both(medicine("Sertraline"), medicine("Digoxin")));
  hides(first);
  EXPECT_EQ(excluded_records(view()), (Hashes{first.htxm(), here.htxm(), there.htxm()}));
  EXPECT_FALSE(is_excluded(view(), hospital_id, here.htxm()) || is_excluded(view(), other_id, there.htxm()));
  EXPECT_TRUE(is_hidden_as_repeat(view(), there.htxm())) << "which makes it a gap";
  for (const RepeatRow& row : rows()) {
    const bool is_here = row.record == to_string(here.name());
    EXPECT_TRUE(row.needs_answer);
    EXPECT_EQ(row.state.text(), "left_out");
    EXPECT_EQ(row.dangers, clinical::Texts{is_here ? "Warfarin" : "Digoxin"});
  }
  ASSERT_TRUE(step([&](WriteSet& one) { return agree_to_hide(one, there, Sharing::now); }));
  const HeldRecord digoxin = stored(other_id, medicine("Digoxin"));
  upkeep();
  EXPECT_TRUE(is_excluded(view(), other_id, there.htxm()));
  EXPECT_FALSE(excluded_records(view()).contains(digoxin.htxm())) << "a repeat hides no further name";
  stored(other_id, both(medicine("Sertraline"), medicine("Insulin")), &there);
  upkeep();
  EXPECT_FALSE(is_excluded(view(), other_id, there.htxm()));
  EXPECT_EQ(std::ranges::count(rows(), true, &RepeatRow::needs_answer), 2);
}

TEST_F(HidingWallet, a_correction_that_drops_the_name_does_not_show_the_earlier_version) {
  hides(stored(hospital_id, medicine("Sertraline")));
  const HeldRecord renewal = stored(other_id, medicine("Sertraline"));
  upkeep();
  const HeldRecord corrected = stored(other_id, "{'resourceType':'Condition','code':{'text':'Knee sprain'}}", &renewal);
  upkeep();
  EXPECT_TRUE(is_excluded(view(), other_id, renewal.htxm()));
  EXPECT_EQ(rows().at(0).names, clinical::Texts{"Sertraline"});
  stored(other_id, "{'resourceType':'AllergyIntolerance','code':{'text':'Latex'}}", &corrected);
  upkeep();
  EXPECT_TRUE(rows().at(0).needs_answer && rows().at(0).state.text() == "visible");
  EXPECT_EQ(rows().at(0).dangers, clinical::Texts{"Latex"});
}

TEST_F(HidingWallet, a_repeat_stays_hidden_while_its_cause_cannot_be_read) {
  HeldRecord first = stored(hospital_id, medicine("Sertraline"));
  const HeldRecord renewal = stored(other_id, medicine("Sertraline"));
  hides(first);
  change([&](WriteSet& one) {
    one.erase(held_records, first.name());
    one.erase(records_by_hash, first.htxm());
    one.erase(found_repeats, renewal.htxm());
  });
  upkeep(false);
  EXPECT_TRUE(is_excluded(view(), other_id, renewal.htxm())) << "on a device that is behind";
  first.erased = sign_erasure(world.ppub, world.hospital.signing, first.htxm(), Sharing::now, "asked for", world.rng);
  change([&](WriteSet& one) {
    one.put(held_records, first.name(), first);
    one.put(records_by_hash, first.htxm(), first.name());
  });
  upkeep();
  EXPECT_TRUE(is_excluded(view(), other_id, renewal.htxm())) << "after an erasure";
  hides(first, false);
  EXPECT_FALSE(is_excluded(view(), other_id, renewal.htxm()));
}

TEST_F(HidingWallet, repeats_leave_the_patient_half_of_a_days_choices) {
  const HeldRecord first = stored(hospital_id, medicine("Sertraline"));
  for (std::size_t i = 0; i < Exclusion::most_daily / 4 + 5; ++i) stored(other_id, medicine("Sertraline"));
  change([&](WriteSet& one) { exclude_record(one, first, true, Sharing::now); });
  EXPECT_FALSE(upkeep());
  EXPECT_EQ(exclusions_to_tell(view(), other_id).size(), Exclusion::most_daily / 2);
  WriteSet next_day = view();
  EXPECT_TRUE(finder().hide_repeats(next_day, true, Sharing::now + 86'400'000));
  EXPECT_EQ(excluded_records(next_day).size(), batches);
}

TEST_F(HidingWallet, the_earliest_record_that_keeps_a_name_open_is_offered) {
  const HeldRecord earliest = stored(other_id, medicine("Sertraline"));
  stored(other_id, medicine("Sertraline"));
  const HeldRecord target = stored(hospital_id, both(medicine("Sertraline"), medicine("Lithium")));
  hides(target);
  EXPECT_EQ(finder().open_records(view(), index_of(target)),
            (std::map<std::size_t, clinical::Texts>{{index_of(earliest), {"Sertraline"}}}));
  EXPECT_EQ(finder().hidden_medicines(view(), {index_of(target)}), clinical::Texts{"Lithium"});
  hides(earliest);
  EXPECT_TRUE(finder().open_records(view(), index_of(target)).empty());
  EXPECT_EQ(excluded_records(view()).size(), 3U);
}

TEST_F(HidingWallet, a_hidden_hospitals_stop_marks_the_entry) {
  const HeldRecord order = stored(hospital_id, medicine("Warfarin")), other = stored(hospital_id, medicine("Metformin"));
  const HeldRecord stop = stored(other_id, medicine("Warfarin", "stopped"));
  upkeep();
  EXPECT_FALSE(is_marked(order)) << "every reader has the stop";
  change([&](WriteSet& one) { choose_exclusion(one, other_id, subject_of(other_id), true, Sharing::now); });
  upkeep();
  EXPECT_TRUE(is_marked(order) && !is_marked(other));
  EXPECT_FALSE(may_list_excluded(view(), hospital_id));
  stored(other_id, "{}", &stop, true);
  upkeep(false);
  EXPECT_TRUE(is_marked(order)) << "a record that this device lacks may stop it, too";
  upkeep();
  EXPECT_FALSE(is_marked(order));
}

TEST_F(HidingWallet, an_old_stop_marks_the_entry_and_other_news_needs_no_chart) {
  const HeldRecord order = stored(hospital_id, medicine("Warfarin"));
  const std::array unrelated{stored(other_id, medicine("Metformin")), stored(hospital_id, medicine("Aspirin", "stopped"))};
  const std::array stop{stored(other_id, medicine("Warfarin", "stopped"))};
  EXPECT_FALSE(may_change_marks(view(), stop, Sharing::now)) << "nobody reads";
  must(give(choice_of({order.name()})));
  EXPECT_FALSE(may_change_marks(view(), unrelated, Sharing::now));
  EXPECT_TRUE(may_change_marks(view(), stop, Sharing::now));
  upkeep();
  EXPECT_TRUE(is_marked(order));
}

TEST_F(HidingWallet, a_stop_that_another_hospital_has_erased_marks_the_entry) {
  const HeldRecord order = stored(hospital_id, medicine("Warfarin"));
  must(give(choice_of({order.name()})));
  ErasedRecord stop{{9, 1}, {9}, Sharing::now};
  stop.ends.items.push_back({to_hex(order.htxm()) + "/0"});
  change([&](WriteSet& one) { take_erased_records(one, other_id, {{stop}}); });
  EXPECT_TRUE(may_change_marks(view(), {}, Sharing::now));
  upkeep();
  EXPECT_TRUE(is_marked(order));
  change([&](WriteSet& one) { take_erased_records(one, other_id, {}); });
  upkeep();
  EXPECT_FALSE(is_marked(order)) << "a restore has rejected the erasure, and nothing else ends the entry";
}

TEST_F(HidingWallet, a_stop_is_not_hidden_unasked_if_its_entry_cannot_be_marked) {
  const HeldRecord first = stored(hospital_id, medicine("Sertraline"));
  stored(other_id, both(medicine("Sertraline"), medicine("Digoxin")));
  const HeldRecord stop = stored(hospital_id, medicine("Sertraline", "stopped"));
  hides(first);
  EXPECT_TRUE(is_excluded(view(), hospital_id, stop.htxm()));
  change([&](WriteSet& one) {
    one.put(hospital_losses, other_id, LostPeriods{{LostPeriod{Time(1), Time(2)}}});
    note_stop_key_answer(one, other_id, true, false);
  });
  upkeep();
  EXPECT_FALSE(excluded_records(view()).contains(stop.htxm()));
}

TEST_F(HidingWallet, the_stop_key_goes_out_once_and_again_after_a_restore) {
  using Due = std::map<Identity, bool>;
  compares(other_id, 10);
  EXPECT_TRUE(stop_keys_due(view()).empty()) << "a comparison costs no request";
  change([&](WriteSet& one) {
    for (const Identity& each : {hospital_id, other_id}) one.put(hospital_losses, each, LostPeriods{{LostPeriod{Time(1), Time(2)}}});
  });
  EXPECT_EQ(stop_keys_due(view()), (Due{{hospital_id, false}, {other_id, false}}));
  change([&](WriteSet& one) {
    note_stop_key_answer(one, hospital_id, false, true);
    note_stop_key_answer(one, other_id, false, false);
  });
  EXPECT_TRUE(stop_keys_due(view()).empty());
  compares(other_id, 20);
  EXPECT_EQ(stop_keys_due(view()), (Due{{other_id, true}}));
  change([&](WriteSet& one) { note_stop_key_answer(one, other_id, true, true); });
  EXPECT_EQ(stop_keys_due(view()), (Due{{hospital_id, true}}));
}

TEST_F(HidingWallet, each_record_is_judged_once_and_a_quiet_round_reads_a_few_rows) {
  const auto judges = [&] {
    UnjudgedRecords news = unjudged_records(view());
    const std::size_t count = news.records.size();
    change([&](WriteSet& one) { note_judged(one, std::move(news), false); });
    return count;
  };
  const auto quiet_rows = [&](std::uint32_t records) {
    while (batches < records) stored(hospital_id, "{}");
    compares(hospital_id, records);
    judges();
    const CountingTables counted(tables);
    EXPECT_TRUE(unjudged_records(WriteSet(counted)).records.empty());
    return counted.reads();
  };
  const std::size_t few = quiet_rows(10);
  EXPECT_EQ(quiet_rows(100), few);
  const HeldRecord mailed = stored(hospital_id, "{}");
  EXPECT_EQ(judges(), 1U);
  EXPECT_EQ(judges(), 0U);
  compares(hospital_id, 200);
  EXPECT_EQ(judges(), 0U);
  change([&](WriteSet& one) { exclude_record(one, mailed, true, Sharing::now); });
  EXPECT_EQ(judges(), 101U);
}

}  // namespace
}  // namespace caduceus::roles::patient
