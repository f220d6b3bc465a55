// Tests what becomes of a hospital's excerpts when it closes or is broken into.
#include "core/sup/state/succession.h"
#include "test/node/excerpt_world.h"

namespace caduceus {
namespace {

// The fourth hospital is the successor. It has not been a holder, so it takes the third one's place.
class excerpt_succession : public ExcerptWorld {
 protected:
  excerpt_succession() { settle(); }

  void leave() {
    get(h(4), h(4).identity(), roles::TakeOver{h(1).identity()});
    unseat({SeatAction::leave, h(1).identity(), {}, {}, h(4).identity()});
  }
  std::vector<roles::ExcerptToHandOver> keys_to_hand_over(Node& closing, bool are_inherited) {
    return get(closing, closing.identity(), roles::AskExcerptsToHandOver{are_inherited, {}}).rows.items;
  }
  // Does what `hospital close` does.
  void close() {
    leave();
    for (const TransactionHash& htxm : {latex_, penicillin_}) {
      const roles::HandedPart part = get(h(1), h(1).identity(), roles::AskToHandOver{htxm, 0});
      const auto upload = rng().bytes<16>();
      get(h(4), h(1).identity(), roles::Upload{upload, part.salt, part.size, 0, {part.bytes.value}});
      get(h(4), h(1).identity(), roles::HandOver{upload, part.record});
    }
    for (const roles::ExcerptToHandOver& one : keys_to_hand_over(h(1), false)) get(h(4), h(1).identity(), one.request());
    settle();
    h(1).crash();
    pass(20 * one_second);
  }
  void expect_at_both_holders(const std::string& expected, const Unlock& unlocked) {
    settle();
    EXPECT_EQ(read(h(4), unlocked), expected);
    EXPECT_EQ(read(h(2), unlocked), expected);
  }

  TransactionHash latex_ = record_allergy("Latex"), penicillin_ = record_allergy("Penicillin");
};

TEST_F(excerpt_succession, a_successor_erases_from_an_excerpt) {
  close();
  const Unlock unlocked = unlock(reader());
  expect_at_both_holders("Latex, Penicillin", unlocked);
  get(h(4), h(4).identity(), roles::EraseRecord{latex_, {"order of a court"}});
  EXPECT_EQ(status_of(h(4)).due, 1U);
  expect_at_both_holders("Penicillin", unlocked);
  EXPECT_EQ(status_of(h(4)).due, 0U);

  const roles::ExcerptChange change = get(h(2), reader().identity(), question(h(2), unlocked)).change.value();
  EXPECT_TRUE(roles::verify(ppub(), h(4).member().keys.signing.verification_key(), change));
  const roles::Excerpt excerpt = roles::open_excerpt(patient(), unlocked.keys.key, change).value();
  EXPECT_EQ(excerpt.left_out, 0U);
  EXPECT_EQ(std::ranges::count(excerpt.page.items.items, roles::ItemState::erased, &roles::CatalogueItem::state), 1);
  EXPECT_EQ(as_text(encode_secret(excerpt).expose()).find("Latex"), std::string_view::npos);
  pass(60 * one_second);  // The reads go into the audit log's index.
  const std::size_t writes = h(4).writes + h(2).writes;
  pass(60 * one_second);
  EXPECT_EQ(h(4).writes + h(2).writes, writes);
}

TEST_F(excerpt_succession, what_the_patient_hides_at_the_successor_leaves_the_excerpt) {
  close();
  const Unlock unlocked = unlock(reader());
  static_cast<void>(link_at(h(4)));
  expect_at_both_holders("Latex, Penicillin", unlocked);
  EXPECT_EQ(refusal_in(exclude(h(4), latex_)), "");
  expect_at_both_holders("Penicillin", unlocked);
  const roles::ExcerptChange change = get(h(2), reader().identity(), question(h(2), unlocked)).change.value();
  const roles::Excerpt excerpt = roles::open_excerpt(patient(), unlocked.keys.key, change).value();
  EXPECT_EQ(std::pair(excerpt.page.items.items.size(), excerpt.left_out), std::pair(std::size_t{1}, 0U));
  EXPECT_EQ(refusal_in(exclude(h(4), roles::subject_of(h(4).identity()))), "");
  expect_at_both_holders("withdrawn", unlocked);
  h(4).use_tables([](roles::WriteSet& tables) { EXPECT_FALSE(tables.has_under(roles::inherited_excerpts, {})); });
}

TEST_F(excerpt_succession, an_acknowledged_exclusion_holds_if_the_successor_stops_at_once) {
  close();
  const Unlock unlocked = unlock(reader());
  static_cast<void>(link_at(h(4)));
  settle();
  EXPECT_EQ(refusal_in(exclude(h(4), latex_)), "");
  h(4).crash();
  EXPECT_EQ(read(h(2), unlocked), "Penicillin");
}

TEST_F(excerpt_succession, an_exclusion_is_not_acknowledged_while_the_other_holder_lacks_the_withdrawal) {
  close();
  const Unlock unlocked = unlock(reader());
  static_cast<void>(link_at(h(4)));
  settle();
  h(2).crash();
  const Bytes32 whole = roles::subject_of(h(4).identity());
  EXPECT_EQ(refusal_in(exclude(h(4), whole)), name(Reject::hospital_busy));
  EXPECT_EQ(refusal_in(exclude(h(4), whole)), name(Reject::hospital_busy)) << "a repetition waits, too";
  h(2).restart();
  EXPECT_EQ(refusal_in(exclude(h(4), whole)), "");
  settle();
  h(4).crash();
  EXPECT_EQ(read(h(2), unlocked), "withdrawn");
}

TEST_F(excerpt_succession, a_successor_withdraws_the_excerpt_of_a_replaced_card) {
  close();
  EXPECT_EQ(read(h(4), unlock(reader())), "Latex, Penicillin");
  slot_ = hash({as_bytes("the second card")});
  settle();
  EXPECT_EQ(status_of(h(4)).held + status_of(h(2)).held, 0U);
}

TEST_F(excerpt_succession, a_successor_that_is_catching_up_withdraws_nothing) {
  close();
  h(4).newest_sblock = Time(now_.value() - one_day);
  h(4).believed_keyslots = {{hash({as_bytes("an earlier card")})}};
  settle();
  EXPECT_EQ(read(h(2), unlock(reader())), "Latex, Penicillin");
}

TEST_F(excerpt_succession, a_hospital_that_has_left_waits_only_for_its_successor) {
  settle();
  leave();
  EXPECT_TRUE(status_of(h(1)).holders.items.at(0).behind_since);
  settle();
  const roles::ExcerptStatus status = status_of(h(1));
  ASSERT_EQ(status.holders.items.size(), 1U);
  EXPECT_EQ(status.holders.items.front().hospital, h(4).identity());
  EXPECT_FALSE(status.holders.items.front().behind_since);
}

TEST_F(excerpt_succession, a_former_holder_drops_its_copy_only_when_both_holders_have_it) {
  h(4).crash();
  unseat({SeatAction::leave, h(1).identity(), {}, {}, h(4).identity()});
  h(1).crash();
  pass(60 * one_second);
  EXPECT_EQ(status_of(h(3)).held, 1U);
  h(4).restart();
  pass(30 * one_second);
  EXPECT_EQ(status_of(h(3)).held, 0U);
  expect_at_both_holders("Latex, Penicillin", unlock(reader()));
}

TEST_F(excerpt_succession, keys_go_only_from_a_hospital_that_has_left_to_its_willing_successor) {
  EXPECT_EQ(refusal_in(h(1).ask(h(1).identity(), roles::AskExcerptsToHandOver{})), name(Reject::caller_other));
  const roles::HandOverExcerpt handed{{patient(), h(1).identity(), slot_}, keys()};
  EXPECT_EQ(refusal_in(h(4).ask(h(1).identity(), handed)), name(Reject::handover_unwanted));
  get(h(4), h(4).identity(), roles::TakeOver{h(2).identity()});
  EXPECT_EQ(refusal_in(h(4).ask(h(2).identity(), handed)), name(Reject::caller_other));
}

TEST_F(excerpt_succession, a_successor_that_closes_passes_the_keys_on) {
  close();
  const Unlock unlocked = unlock(world().doctor(1));
  get(h(3), h(3).identity(), roles::TakeOver{h(4).identity()});
  unseat({SeatAction::leave, h(4).identity(), {}, {}, h(3).identity()});
  const auto inherited = keys_to_hand_over(h(4), true);
  ASSERT_EQ(inherited.size(), 1U);
  get(h(3), h(4).identity(), inherited.front().request());
  settle();
  EXPECT_EQ(read(h(3), unlocked), "Latex, Penicillin");
  slot_ = hash({as_bytes("the second card")});
  settle();
  EXPECT_EQ(status_of(h(3)).held + status_of(h(2)).held, 0U);
}

TEST_F(excerpt_succession, a_break_in_withdraws_the_whole_list) {
  const Unlock unlocked = unlock(reader());
  unseat({SeatAction::expel, h(1).identity()});
  put_on_sup(sup::StateKey::succession(h(1).identity()), encode(sup::Succession{h(1).identity(), h(2).identity()}));
  EXPECT_EQ(read(h(2), unlocked), name(Reject::excerpt_unknown));
  settle();
  EXPECT_EQ(status_of(h(2)).held + status_of(h(3)).held, 0U);
}

}  // namespace
}  // namespace caduceus
