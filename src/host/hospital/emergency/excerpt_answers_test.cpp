// Tests who learns what of an excerpt. Each promise has a probe that returns what leaked, and each probe has to find an injected bug.
#include "core/roles/hospital/emergency/hospital_backing.h"
#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/state/bars.h"
#include "core/sup/state/custody.h"
#include "test/node/excerpt_world.h"

namespace caduceus {
namespace {

using ExcerptLeaks = std::set<std::string>;

class excerpt_answers : public ExcerptWorld {
 protected:
  // Members take a patient's choices only after the hand-over of the master secrets.
  excerpt_answers() { put_on_sup(sup::StateKey::custody(), encode(sup::Custody{})); }

  void give_excerpt() {
    record_allergy("Penicillin");
    settle();
  }
  // Makes the first hospital's changes come out like this.
  void inject(const std::function<void(roles::ListedChange&)>& bug) {
    h(1).alter_change = [this, bug](roles::ListedChange& one) {
      if (!one.change.is_withdrawal()) bug(one);
      roles::sign_change(ppub(), h(1).member().keys.signing, one.change, rng());
    };
  }
  void bar(const SupWorld::Member& doctor, bool is_lifted = false) {
    roles::SetBars set{card(), {{{{doctor.identity().name.value}, now_, is_lifted}}}, {}};
    set.signature = sign(ppub(), patient_->member.keys.signing, roles::SetBars::purpose, set.signed_bytes(), rng());
    get(h(2), patient(), set);
  }
  void cancel_cards_below(std::uint32_t number) {
    const roles::EmergencyChoices choices{number, now_, {}, {}};
    const Signature signature = sign(ppub(), patient_->member.keys.signing, roles::SetChoices::purpose, encode(choices), rng());
    get(h(2), patient(), roles::SetChoices{card(), choices, signature});
  }
  Unlock unlock_by_card(std::uint16_t number) {
    return unlock(reader(), threshold::opening_nonce({threshold::ScanKind::card, number}, rng().bytes<32>()));
  }
  void change_holders_tables(const std::function<void(roles::WriteSet&)>& change) {
    h(2).crash();
    h(2).use_tables(change);
    h(2).restart();
    pass(1);
  }
  roles::ExcerptReads reads_after(Time after) { return get(h(2), patient(), roles::AskExcerptReads{after}); }

  // The holder has the key of its own tables, and knows every patient's identity and keyslot.
  ExcerptLeaks probe_holders_disk() {
    const TransactionHash htxm = record_allergy("Penicillin");
    settle();
    std::string disk;
    std::vector<Bytes32> addresses;
    h(2).use_tables([&](roles::WriteSet& tables) {
      for (const roles::TableDeclaration& table : roles::hospital_table::all) {
        tables.for_each_bytes(table.id, {}, {}, [&](ByteView key, ByteView value) {
          disk.append(as_text(key)).append(as_text(value));
          return true;
        });
      }
      tables.for_each_under(roles::excerpt_entries, {}, [&](const auto& key, const auto& /*entry*/) { addresses.push_back(key.second); });
    });
    EXPECT_EQ(addresses.size(), 1U);
    ExcerptLeaks leaks;
    const auto has = [&](ByteView bytes) { return disk.find(as_text(bytes)) != std::string::npos; };
    if (has(as_bytes("Penicillin")) || has(htxm) || has(as_bytes(world().doctor(0).identity().name.value))) leaks.insert("a record");
    if (has(as_bytes(patient().name.value)) || has(slot_)) leaks.insert("the patient");
    if (has(keys().key.expose()) || has(roles::excerpt_locator(keys().key))) leaks.insert("a key");
    // Any 32 bytes of the disk may stand for the locator, or for a key that gives it. The zeros stand for none.
    disk.append(sizeof(Bytes32), '\0');
    for (std::size_t at = 0; at + sizeof(Bytes32) <= disk.size(); ++at) {
      const Bytes32 guess = decode<Bytes32>(as_bytes(disk).subspan(at, sizeof(Bytes32))).value();
      for (const Bytes32& locator : {guess, roles::excerpt_locator(SecretKey(guess))}) {
        if (roles::excerpt_address(patient(), h(1).identity(), slot_, locator) == addresses.at(0)) leaks.insert("the patient");
      }
    }
    return leaks;
  }

  // The doctor has kept the keys of an earlier emergency.
  std::string probe_without_commit(bool is_believed) {
    give_excerpt();
    const auto [unlocked, transaction] = draft_unlock(reader(), rng().bytes<32>());
    if (is_believed) h(2).believed_sup = sup_after(transaction);
    return read(h(2), unlocked);
  }

  // The hospital is down, so it cannot withdraw the excerpt.
  std::string probe_replaced_card() {
    give_excerpt();
    h(1).crash();
    const Unlock unlocked = unlock(reader());
    slot_ = hash({as_bytes("the second card")});
    return read(h(2), unlocked);
  }

  std::string probe_barred_doctor() {
    give_excerpt();
    const Unlock unlocked = unlock(reader());
    bar(reader());
    return read(h(2), unlocked);
  }

  // The hospital stops in the moment in which it has acknowledged the exclusion.
  std::string probe_excluded_record() {
    record_allergy("Latex");
    const TransactionHash hidden = record_allergy("Abacavir");
    settle();
    const Time asked = now_;
    EXPECT_EQ(refusal_in(exclude(h(1), hidden)), "");
    EXPECT_LT(distance(now_, asked), one_second) << "it waits for no round of the holders";
    h(1).crash();
    pass(12 * one_second);
    const Unlock unlocked = unlock(reader());
    EXPECT_EQ(read(h(2), unlocked), read(h(3), unlocked));
    return read(h(2), unlocked);
  }
};

TEST_F(excerpt_answers, a_holders_disk_names_no_patient) { EXPECT_EQ(probe_holders_disk(), ExcerptLeaks{}); }

TEST_F(excerpt_answers, finds_an_address_without_the_locator) {
  inject([&](roles::ListedChange& one) { one.change.address = roles::excerpt_address(patient(), h(1).identity(), slot_, {}); });
  EXPECT_EQ(probe_holders_disk(), ExcerptLeaks{"the patient"});
}

TEST_F(excerpt_answers, finds_an_unencrypted_excerpt) {
  inject([&](roles::ListedChange& one) {
    const SecretBytes plain = encode_secret(roles::open_excerpt(patient(), keys().key, one.change).value());
    one.change.sealed.value.assign(plain.expose().begin(), plain.expose().end());
  });
  EXPECT_TRUE(probe_holders_disk().contains("a record"));
}

TEST_F(excerpt_answers, no_excerpt_without_a_committed_request) {
  EXPECT_EQ(probe_without_commit(false), name(Reject::emergency_not_committed));
  Unlock stranger = draft_unlock(reader(), {}).first;
  stranger.keys = roles::excerpt_keys(SecretKey(Bytes32{}));
  EXPECT_EQ(read(h(2), stranger), name(Reject::emergency_not_committed)) << "the refusal does not say whether an excerpt exists";

  Unlock borrowed = unlock(reader());
  borrowed.doctor = &colleague();
  EXPECT_EQ(read(h(2), borrowed), name(Reject::emergency_parties));
  const Unlock unlocked = unlock(reader());
  EXPECT_EQ(refusal_in(h(2).ask(colleague().identity(), question(h(2), unlocked))), name(Reject::caller_other));
  EXPECT_EQ(refusal_in(h(2).ask(reader().identity(), question(h(3), unlocked))), name(Reject::grant_not_for_us));
  Unlock for_another = unlock(reader());
  const EmergencyTerms other_patient = world().emergency_terms(reader(), now_);
  commit(world().sign(other_patient, reader(), employer_of(reader())));
  for_another.htxu = hash_of(other_patient);
  EXPECT_EQ(read(h(2), for_another), name(Reject::emergency_other_request));
  now_ = now_ + roles::emergency_right_life;
  EXPECT_EQ(read(h(2), unlocked), name(Reject::emergency_expired));
  EXPECT_TRUE(reads_after({}).items.empty());
}

TEST_F(excerpt_answers, finds_a_holder_that_does_not_check_sup) { EXPECT_EQ(probe_without_commit(true), "Penicillin"); }

TEST_F(excerpt_answers, a_committed_request_opens_nothing_without_the_index) {
  give_excerpt();
  Unlock without_token = unlock(reader()), without_key = unlock(reader());
  without_token.keys.token = SecretKey(Bytes32{1});
  without_key.keys.key = SecretKey(Bytes32{1});
  EXPECT_EQ(read(h(2), without_token), name(Reject::excerpt_unknown));
  EXPECT_EQ(read(h(2), without_key), name(Reject::excerpt_unknown));
  EXPECT_TRUE(reads_after({}).items.empty());
}

TEST_F(excerpt_answers, a_replaced_card_opens_no_excerpt) { EXPECT_EQ(probe_replaced_card(), name(Reject::excerpt_unknown)); }

TEST_F(excerpt_answers, finds_a_holder_that_does_not_check_the_keyslot) {
  h(2).believed_keyslots = {{slot_}};
  EXPECT_EQ(probe_replaced_card(), "Penicillin");
}

TEST_F(excerpt_answers, a_cancelled_card_opens_no_excerpt) {
  give_excerpt();
  const Unlock by_old_card = unlock_by_card(1);
  const Unlock handed = hand_over(by_old_card, colleague());
  cancel_cards_below(2);
  EXPECT_EQ(read(h(2), by_old_card), name(Reject::card_cancelled));
  EXPECT_EQ(read(h(2), handed), name(Reject::card_cancelled));
  EXPECT_EQ(read(h(2), unlock_by_card(2)), "Penicillin");
  EXPECT_EQ(read(h(2), unlock(reader())), "Penicillin");
}

TEST_F(excerpt_answers, a_barred_doctor_reads_no_excerpt) { EXPECT_EQ(probe_barred_doctor(), name(Reject::emergency_barred)); }

TEST_F(excerpt_answers, finds_a_holder_that_does_not_check_the_bar) {
  h(2).lost_tables = {roles::patients_bars.id};
  EXPECT_EQ(probe_barred_doctor(), "Penicillin");
}

TEST_F(excerpt_answers, a_colleague_reads_only_as_long_as_the_original_emergency_holds) {
  give_excerpt();
  const Unlock original = unlock(reader());
  const Unlock handed = hand_over(original, colleague());
  EXPECT_EQ(read(h(2), handed), "Penicillin");
  Unlock as_own = hand_over(original, colleague());
  as_own.handover.reset();
  EXPECT_EQ(read(h(2), as_own), name(Reject::excerpt_unknown));
  const Bytes reply = encode(get(h(2), colleague().identity(), question(h(2), handed)));
  EXPECT_EQ(as_text(reply).find(as_text(keys().token.expose())), std::string_view::npos);

  bar(reader());
  EXPECT_EQ(read(h(2), handed), name(Reject::emergency_barred));
  EXPECT_EQ(read(h(2), unlock(colleague())), "Penicillin");
  pass(one_second);
  bar(reader(), true);
  pass(one_second);
  EXPECT_EQ(read(h(2), hand_over(original, colleague())), name(Reject::emergency_barred)) << "lifting revives nothing";
  EXPECT_EQ(read(h(2), unlock(reader())), "Penicillin");
}

TEST_F(excerpt_answers, an_acknowledged_exclusion_holds_at_both_holders) { EXPECT_EQ(probe_excluded_record(), "Latex"); }

TEST_F(excerpt_answers, finds_an_excluded_record_in_an_excerpt) {
  roles::Excerpt fullest;
  inject([&](roles::ListedChange& one) {
    roles::Excerpt excerpt = roles::open_excerpt(patient(), keys().key, one.change).value();
    if (excerpt.records.items.size() > fullest.records.items.size()) fullest = std::move(excerpt);
    one = roles::seal_excerpt({patient(), h(1).identity(), slot_}, keys(), one.change.number, fullest, rng());
  });
  EXPECT_EQ(probe_excluded_record(), "Abacavir, Latex");
}

TEST_F(excerpt_answers, new_keys_and_a_closed_account_end_the_reads) {
  give_excerpt();
  const Identity successor{Role::patient, {"successor"}, 1};
  change_holders_tables([&](roles::WriteSet& tables) { roles::retire_name(tables, patient(), {successor, h(1).identity()}); });
  EXPECT_EQ(read(h(2), unlock_by_card(1)), "Penicillin") << "a front desk's new keys have no card yet";
  change_holders_tables(
      [&](roles::WriteSet& tables) { roles::retire_name(tables, patient(), {successor, h(1).identity(), false, successor}); });
  EXPECT_EQ(read(h(2), unlock_by_card(1)), name(Reject::card_cancelled));
  EXPECT_EQ(read(h(2), unlock(reader())), "Penicillin");
  change_holders_tables([&](roles::WriteSet& tables) { roles::retire_name(tables, patient(), {successor, h(1).identity(), true}); });
  EXPECT_EQ(read(h(2), unlock(reader())), name(Reject::patient_moved));
  change_holders_tables([&](roles::WriteSet& tables) {
    roles::PatientStanding standing;
    standing.leaving(roles::LeaveScope::account).state = roles::LeaveState::done;
    tables.put(roles::patient_standings, patient(), standing);
  });
  EXPECT_EQ(read(h(2), unlock(reader())), name(Reject::patient_left));
}

TEST_F(excerpt_answers, the_patient_sees_each_read_once) {
  give_excerpt();
  const Unlock first = unlock(reader()), second = unlock(colleague());
  EXPECT_EQ(read(h(2), first), "Penicillin") << "a holder without the patient's card serves, too";
  cancel_cards_below(0);
  for (const Unlock* const one : {&first, &second, &second}) EXPECT_EQ(read(h(2), *one), "Penicillin");
  const Time time = now_;
  h(2).crash();
  h(2).restart();
  settle();
  const roles::ExcerptRead one{first.htxu, reader().identity(), h(1).identity(), time};
  const roles::ExcerptRead other{second.htxu, colleague().identity(), h(1).identity(), time + 1};
  EXPECT_EQ(reads_after({}).items, (std::vector{one, other}));
  EXPECT_EQ(reads_after(time).items, std::vector{other});
  EXPECT_TRUE(get(h(2), Identity{Role::patient, {"somebody"}, 1}, roles::AskExcerptReads{}).items.empty());

  std::set<TransactionHash> told;
  for (const auto& mail : get(h(1), patient(), roles::Collect{}).envelopes.items) {
    const roles::Letter letter = roles::open_letter(patient_->member.sealing, mail.envelope).value();
    if (const auto* const entry = std::get_if<roles::SignedLogEntry>(&letter.content))
      told.insert(std::get<EmergencyRequest>(entry->entry.request).htxu);
  }
  EXPECT_EQ(told, (std::set{first.htxu, second.htxu}));
  h(2).use_tables([&](roles::WriteSet& tables) { EXPECT_EQ(roles::AccessLog(tables).head_of(patient()).number, 2U); });
}

TEST_F(excerpt_answers, new_keys_from_another_hospitals_front_desk_see_the_earlier_reads) {
  give_excerpt();
  const Unlock unlocked = unlock(reader());
  EXPECT_EQ(read(h(2), unlocked), "Penicillin");
  const Identity successor{Role::patient, {"successor"}, 1};
  change_holders_tables([&](roles::WriteSet& tables) { roles::retire_name(tables, patient(), {successor, h(1).identity()}); });
  EXPECT_EQ(get(h(2), successor, roles::AskExcerptReads{}).items.at(0).htxu, unlocked.htxu);
}

TEST_F(excerpt_answers, only_an_answer_with_a_ciphertext_counts_towards_the_daily_limit) {
  give_excerpt();
  change_holders_tables([&](roles::WriteSet& tables) {
    for (std::uint32_t i = 1; i < roles::most_reads_of_case; ++i)
      ASSERT_TRUE(roles::count_read(tables, reader().identity(), patient(), now_));
  });
  const Unlock unlocked = unlock(reader());
  const std::uint64_t number = get(h(2), reader().identity(), question(h(2), unlocked)).change.value().number;
  EXPECT_EQ(read(h(2), unlocked), name(Reject::emergency_limit));
  const std::size_t writes = h(2).writes;
  EXPECT_FALSE(get(h(2), reader().identity(), question(h(2), unlocked, number)).change);
  EXPECT_EQ(h(2).writes, writes);
}

}  // namespace
}  // namespace caduceus
