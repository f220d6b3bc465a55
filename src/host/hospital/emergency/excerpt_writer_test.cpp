// Tests when a hospital replaces its excerpts: after a record, a choice, a new keyslot, an upgrade and a restore.
#include "host/hospital/emergency/excerpt_writer.h"

#include "test/node/excerpt_world.h"

namespace caduceus {
namespace {

class excerpt_writer : public ExcerptWorld {
 protected:
  using Rows = std::map<std::pair<roles::TableId, Bytes>, Bytes>;

  excerpt_writer() { settle(); }

  std::string read_at(std::size_t holder) { return read(h(holder), unlock(reader())); }
  // Returns the number of the first hospital's newest change.
  std::uint64_t newest() { return get(h(1), h(4).identity(), roles::AskExcerptChanges{h(1).identity()}).newest; }
  void set_keyslot(std::string_view card) {
    slot_ = hash({as_bytes(card)});
    height_ = height_ + 1;
  }
  Rows back_up() {
    Rows rows;
    h(1).use_tables([&](roles::WriteSet& tables) {
      for (const auto& table : roles::hospital_table::all) {
        tables.for_each_bytes(table.id, {}, {}, [&](ByteView key, ByteView value) {
          rows[{table.id, {key.begin(), key.end()}}].assign(value.begin(), value.end());
          return true;
        });
      }
    });
    return rows;
  }
  void restore(const Rows& backup) {
    h(1).crash();
    const Rows present = back_up();
    h(1).use_tables([&](roles::WriteSet& tables) {
      for (const auto& [key, value] : present) tables.put_bytes(key.first, key.second, std::nullopt);
      for (const auto& [key, value] : backup) tables.put_bytes(key.first, key.second, SecretBytes(value));
    });
    h(1).restart();
  }
  // Restarts the first hospital with more patients, who have the same link as the real one and are in no queue.
  std::vector<Identity> add_patients(std::size_t count) {
    std::vector<Identity> added;
    h(1).crash();
    h(1).use_tables([&](roles::WriteSet& tables) {
      const SecretBytes link = tables.get_bytes(roles::visits.id, encode(patient())).value();
      while (added.size() < count) {
        const Identity& one = added.emplace_back(Identity{Role::patient, {to_hex(rng().bytes<16>())}, 1});
        tables.put_bytes(roles::visits.id, encode(one), SecretBytes(link.expose()));
        tables.put(roles::med_accounts, one, Identity{Role::patient_med, one.name, 1});
      }
    });
    h(1).restart();
    return added;
  }
};

TEST_F(excerpt_writer, gathers_new_records_into_one_change) {
  EXPECT_EQ(read_at(2), "");
  const std::size_t sent = h(1).changes_sent;
  record_allergy("Penicillin");
  pass(one_second);
  record_allergy("Latex");
  EXPECT_GT(status_of(h(1)).due, 0U);
  settle();
  EXPECT_EQ(read_at(2), "Latex, Penicillin");
  EXPECT_EQ(h(1).changes_sent - sent, 2U) << "one for each holder";
  EXPECT_EQ(status_of(h(1)).due, 0U);
}

TEST_F(excerpt_writer, a_crash_loses_no_queued_change) {
  record_allergy("Penicillin");
  h(1).crash();
  h(1).restart();
  settle();
  EXPECT_EQ(read_at(3), "Penicillin");
}

TEST_F(excerpt_writer, a_restart_changes_no_excerpt) {
  record_allergy("Penicillin");
  settle();
  const std::uint64_t before = newest();
  h(1).crash();
  h(1).restart();
  EXPECT_GT(status_of(h(1)).due, 0U);
  settle();
  EXPECT_EQ(newest(), before);
  EXPECT_EQ(status_of(h(1)).due, 0U);
}

TEST_F(excerpt_writer, as_of_never_passes_a_record_that_the_excerpt_lacks) {
  const Unlock unlocked = unlock(reader());
  const Time written = now_;
  record_allergy("Penicillin");
  std::set<std::size_t> seen;
  for (int i = 0; i < 32; ++i) {
    pass(250);
    const roles::ExcerptReply reply = get(h(2), reader().identity(), question(h(2), unlocked));
    const std::size_t records = roles::open_excerpt(patient(), unlocked.keys.key, reply.change.value()).value().records.items.size();
    EXPECT_TRUE(records == 1 || reply.as_of <= written);
    EXPECT_LE(distance(now_, reply.as_of), 6 * one_second);
    seen.insert(records);
  }
  EXPECT_EQ(seen.size(), 2U);
}

TEST_F(excerpt_writer, an_exclusion_holds_at_once_but_is_acknowledged_only_when_a_holder_has_it) {
  const TransactionHash penicillin = record_allergy("Penicillin");
  record_allergy("Latex");
  settle();
  h(2).crash();
  h(3).crash();
  Time began = now_;
  EXPECT_EQ(refusal_in(exclude(h(1), penicillin)), name(Reject::hospital_busy));
  EXPECT_EQ(distance(now_, began), 8 * one_second);
  EXPECT_EQ(get(h(1), patient(), roles::AskHistory{}).exclusions.items.size(), 1U);
  EXPECT_EQ(refusal_in(exclude(h(1), penicillin)), name(Reject::hospital_busy)) << "a repetition waits, too";
  h(3).restart();
  began = now_;
  EXPECT_EQ(refusal_in(exclude(h(1), penicillin)), "");
  EXPECT_LE(distance(now_, began), 2 * one_second);
  h(1).crash();
  settle();
  EXPECT_EQ(read_at(3), "Latex");
}

TEST_F(excerpt_writer, an_erasure_does_not_wait_for_a_round) {
  const TransactionHash penicillin = record_allergy("Penicillin");
  settle();
  const std::uint64_t before = newest();
  get(h(1), h(1).identity(), roles::EraseRecord{penicillin, {"order"}});
  pass(500);
  EXPECT_GT(newest(), before);
  settle();
  EXPECT_EQ(read_at(2), "");
}

TEST_F(excerpt_writer, a_new_keyslot_gets_an_excerpt_and_the_old_one_is_withdrawn_once_that_is_final) {
  record_allergy("Penicillin");
  settle();
  const Bytes32 old_slot = slot_;
  set_keyslot("the second card");
  h(1).believed_keyslots = {slot_, old_slot};
  h(1).keyslot_news.accounts = {patient_->known.account.identity};
  settle();
  EXPECT_EQ(read_at(2), "Penicillin");
  EXPECT_EQ(status_of(h(2)).held, 2U);
  h(1).believed_keyslots.reset();
  height_ = height_ + 1;
  settle();
  EXPECT_EQ(status_of(h(2)).held, 1U);
  EXPECT_EQ(read_at(2), "Penicillin");
}

TEST_F(excerpt_writer, fetching_med_withdraws_nothing_and_a_jump_finds_a_new_keyslot) {
  h(1).crash();
  h(1).believed_keyslots.emplace();
  h(1).restart();
  record_allergy("Penicillin");
  settle();
  EXPECT_EQ(read_at(2), "Penicillin");
  set_keyslot("the second card");
  h(1).believed_keyslots.reset();
  h(1).keyslot_news.has_gap = true;
  settle();
  EXPECT_EQ(read_at(2), "Penicillin");
  EXPECT_EQ(status_of(h(2)).held, 1U);
}

TEST_F(excerpt_writer, after_an_upgrade_all_patients_get_excerpts_in_an_order_that_tells_nothing) {
  std::vector<Identity> patients = add_patients(20);
  settle();
  EXPECT_EQ(status_of(h(2)).held, 21U);
  std::ranges::sort(patients);
  std::vector<std::uint64_t> numbers;
  h(1).use_tables([&](roles::WriteSet& tables) {
    for (const Identity& one : patients) numbers.push_back(tables.get(roles::own_excerpts, one).value().newest);
  });
  EXPECT_FALSE(std::ranges::is_sorted(numbers) || std::ranges::is_sorted(numbers, std::greater()));
}

TEST_F(excerpt_writer, a_comparison_of_several_passes_reaches_every_patient) {
  h(1).believed_keyslots.emplace();
  const std::size_t added = add_patients((1U << 16U) + 100).size();
  pass(one_second);
  std::size_t indexed = 0;
  h(1).use_tables([&](roles::WriteSet& tables) {
    tables.for_each_under(roles::patients_by_account, {}, [&](const Identity& /*account*/, const Identity& /*patient*/) { ++indexed; });
  });
  EXPECT_EQ(indexed, added + 1);
  EXPECT_EQ(status_of(h(1)).due, 0U);
}

TEST_F(excerpt_writer, a_restore_replaces_the_changes_that_it_has_lost) {
  record_allergy("Penicillin");
  settle();
  const Rows backup = back_up();
  record_allergy("Latex");
  settle();
  h(2).crash();
  h(3).crash();
  restore(backup);
  settle();
  restore(back_up());  // A second start does not forget what is still to be asked.
  h(3).restart();
  settle();
  EXPECT_EQ(read_at(3), "Penicillin");
  h(2).restart();
  settle();
  EXPECT_EQ(read_at(2), "Penicillin");
  h(1).use_tables([](roles::WriteSet& tables) { EXPECT_FALSE(tables.get(roles::unchecked_excerpts, Byte{0})); });
}

TEST_F(excerpt_writer, a_restore_withdraws_an_address_that_it_does_not_know) {
  const Rows backup = back_up();
  add_patients(3);
  settle();
  EXPECT_EQ(status_of(h(2)).held, 4U);
  restore(backup);
  settle();
  EXPECT_EQ(status_of(h(2)).held, 1U);
  EXPECT_EQ(status_of(h(3)).held, 1U);
  EXPECT_EQ(read_at(2), "");
}

}  // namespace
}  // namespace caduceus
