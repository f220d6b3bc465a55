#include "core/trie/patricia_trie.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <map>

#include "test/attacks/refusal.h"
#include "test/tries.h"

namespace caduceus {
namespace {

Edits entries(std::initializer_list<std::pair<std::string_view, std::string_view>> list) {
  Edits out;
  for (const auto& [key, value] : list) out.emplace_back(text(key), text(value));
  return out;
}

TEST(patricia_trie, empty_root_is_that_of_ethereum) {
  EXPECT_EQ(to_hex(PatriciaTrie().root()), "56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421");
}

// The entries are those of trietest.json and trieanyorder.json of Ethereum's common tests.
TEST(patricia_trie, roots_of_ethereums_tests) {
  const auto root_of = [](const Edits& edits) { return to_hex(updated({}, edits).root()); };
  EXPECT_EQ(root_of(entries({{"doe", "reindeer"}, {"dog", "puppy"}, {"dogglesworth", "cat"}})),
            "8aad789dff2f538bca5d8ea56e8abe10f4c7ba3a5dea95fea4cd6e7c3a1168d3");
  EXPECT_EQ(root_of(entries({{"do", "verb"}, {"horse", "stallion"}, {"doge", "coin"}, {"dog", "puppy"}})),
            "5991bb8c6514148a29db676a14ac506cd2cd5775ace63c30a4fe457715e9ac84");
  EXPECT_EQ(root_of(entries({{"foo", "bar"}, {"food", "bass"}})), "17beaa1648bafa633cda809c90c04af50fc8aed3cb40d16efbddee6fdf63c4c3");
}

TEST(patricia_trie, puts_gets_and_removes) {
  const PatriciaTrie one = PatriciaTrie().put(text("dog"), text("puppy"));
  const PatriciaTrie two = one.put(text("doge"), text("coin"));
  EXPECT_EQ(one.get(text("dog")), text("puppy"));
  EXPECT_EQ(one.get(text("doge")), std::nullopt);
  EXPECT_EQ(two.get(text("doge")), text("coin"));
  EXPECT_EQ(two.get(text("do")), std::nullopt);
  EXPECT_EQ(two.remove(text("doge")).root(), one.root());
  EXPECT_EQ(two.remove(text("do")).root(), two.root());
  EXPECT_EQ(one.remove(text("dog")).root(), empty_trie_root);
}

// A trie is compared with a map, from keys that are there and from keys that are not. It stops when it is told to.
TEST(patricia_trie, entries_from_a_key_on) {
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    SCOPED_TRACE(seed);
    EditSource source(seed);
    Entries model;
    for (int round = 0; round < 12; ++round) edit(model, source.some(model));
    const PatriciaTrie trie = updated({}, model);
    Edits keys = source.some(model, 12);
    keys.emplace_back();
    for (const auto& [first, unused] : keys) {
      const std::size_t most = 1 + source.rng().below(4);
      Edits found, expected;
      trie.for_each_from(first, [&](ByteView key, ByteView value) {
        found.emplace_back(Bytes(key.begin(), key.end()), Bytes(value.begin(), value.end()));
        return found.size() < most;
      });
      for (auto at = model.lower_bound(first); at != model.end() && expected.size() < most; ++at) expected.push_back(*at);
      EXPECT_EQ(found, expected) << to_hex(first);
    }
  }
}

TEST(patricia_trie, longest_keys_and_values) {
  const Bytes key(most_trie_key, 0xff), near = [&] {
    Bytes other = key;
    other.back() = 0xfe;
    return other;
  }();
  const Bytes value(most_trie_value, 1);
  const PatriciaTrie trie = updated({}, Edits{{key, value}, {near, value}, {Bytes(), value}});
  EXPECT_EQ(trie.get(key), value);
  EXPECT_EQ(trie.get({}), value);
  EXPECT_EQ(content(trie).size(), 3U);
  const TrieProof proof = trie.prove(near);
  EXPECT_EQ(decode<TrieProof>(encode(proof)), proof);
  EXPECT_THAT(verify(trie.root(), near, proof), accepted());
  EXPECT_DEATH(static_cast<void>(trie.get(Bytes(most_trie_key + 1))), "most_trie_key");
  EXPECT_DEATH(static_cast<void>(trie.put(Bytes(most_trie_key + 1), value)), "most_trie_key");
  EXPECT_DEATH(static_cast<void>(trie.put(key, Bytes(most_trie_value + 1))), "most_trie_value");
}

TEST(patricia_trie, later_of_two_changes_counts) {
  EXPECT_EQ(content(updated({}, entries({{"a", "1"}, {"b", "1"}, {"a", "2"}, {"b", ""}}))), (Entries{{text("a"), text("2")}}));
  EXPECT_EQ(content(updated({}, entries({{"a", ""}, {"a", "3"}}))), (Entries{{text("a"), text("3")}}));
}

// Goes through many histories, for each test below.
void for_each_history(const std::function<void(EditSource&)>& look) {
  for (std::uint64_t seed = 0; seed < 120; ++seed) {
    SCOPED_TRACE(seed);
    EditSource source(seed);
    look(source);
  }
}

TEST(patricia_trie, equals_a_map) {
  for_each_history([](EditSource& source) {
    PatriciaTrie trie;
    Entries model;
    for (int round = 0; round < 30; ++round) {
      const Edits edits = source.some(model);
      trie = updated(trie, edits);
      edit(model, edits);
      ASSERT_EQ(content(trie), model);
      ASSERT_EQ(trie.root(), updated({}, model).root());
      for (const auto& [key, value] : edits) ASSERT_EQ(trie.get(key), value_in(model, key));
    }
  });
}

TEST(patricia_trie, root_is_independent_of_order_and_of_batches) {
  for_each_history([](EditSource& source) {
    Entries model;
    for (int round = 0; round < 10; ++round) edit(model, source.some(model));
    Edits shuffled(model.begin(), model.end());
    for (std::size_t i = shuffled.size(); i > 1; --i) std::swap(shuffled[i - 1], shuffled[source.rng().below(i)]);
    PatriciaTrie one_by_one;
    for (const auto& [key, value] : shuffled) one_by_one = one_by_one.put(key, value);
    const Bytes32 root = updated({}, model).root();
    EXPECT_EQ(one_by_one.root(), root);
    EXPECT_EQ(updated({}, shuffled).root(), root);
  });
}

TEST(patricia_trie, taking_out_what_was_put_gives_the_old_root) {
  for_each_history([](EditSource& source) {
    PatriciaTrie trie;
    Entries model;
    for (int round = 0; round < 20; ++round) {
      const Edits edits = source.some(model);
      Edits back;
      for (const auto& [key, value] : edits) back.emplace_back(key, value_in(model, key).value_or(Bytes()));
      const PatriciaTrie next = updated(trie, edits);
      ASSERT_EQ(updated(next, back).root(), trie.root());
      trie = next;
      edit(model, edits);
    }
  });
}

TEST(patricia_trie, old_versions_stay_as_they_were) {
  for_each_history([](EditSource& source) {
    std::vector<std::pair<PatriciaTrie, Entries>> versions(1);
    for (int round = 0; round < 20; ++round) {
      auto [trie, model] = versions[source.rng().below(versions.size())];  // forks, too
      const Edits edits = source.some(model);
      edit(model, edits);
      versions.emplace_back(updated(trie, edits), model);
    }
    for (const auto& [trie, model] : versions) ASSERT_EQ(content(trie), model);
  });
}

struct Version {
  PatriciaTrie trie;
  Entries entries;
};

std::vector<PatriciaTrie> tries_of(const std::vector<Version>& versions) {
  std::vector<PatriciaTrie> out;
  for (const Version& version : versions) out.push_back(version.trie);
  return out;
}

// Lives through a history with forks, of versions in memory and of versions out of the store. After each step the store
// has the nodes of the kept versions, and no other.
void live(std::uint64_t seed, bool reopen) {
  SCOPED_TRACE(seed);
  EditSource source(seed);
  MemoryTrieStore store;
  std::vector<Version> kept(1);
  const auto pick = [&] { return source.rng().below(kept.size()); };
  for (int round = 0; round < 40; ++round) {
    const Version& parent = kept[pick()];
    const Edits edits = source.some(parent.entries);
    Version next{updated(parent.trie, edits), parent.entries};
    edit(next.entries, edits);
    // Nodes that are there already may be put again. The parent alone would do as well as all versions.
    const std::vector<PatriciaTrie> others = round % 2 == 0 ? std::vector{parent.trie} : tries_of(kept);
    store.put(next.trie, others);
    if (reopen) next.trie = PatriciaTrie(next.trie.root(), store);
    kept.push_back(std::move(next));
    if (kept.size() > 5) {
      const std::size_t place = pick();
      const PatriciaTrie dropped = kept[place].trie;
      kept.erase(kept.begin() + static_cast<std::ptrdiff_t>(place));
      store.erase(dropped, tries_of(kept));
    }
    MemoryTrieStore expected;
    for (const Version& version : kept) expected.put(version.trie, {});
    ASSERT_EQ(store.nodes, expected.nodes);
    for (const Version& version : kept) ASSERT_EQ(content(PatriciaTrie(version.trie.root(), store)), version.entries);
  }
}

TEST(trie_store, keeps_exactly_what_kept_versions_need) {
  for (std::uint64_t seed = 0; seed < 60; ++seed) live(seed, false);
}

TEST(trie_store, versions_out_of_the_store_do_as_those_in_memory) {
  for (std::uint64_t seed = 0; seed < 60; ++seed) live(seed, true);
}

// Two equal leaves have one hash. The one that stays must not go with the other.
TEST(trie_store, equal_nodes_at_different_places_are_two) {
  const Bytes value(40, 7);
  const PatriciaTrie both = updated({}, Edits{{text("1 key"), value}, {text("2 key"), value}, {text("3"), text("other")}});
  MemoryTrieStore store;
  store.put(both, {});
  const PatriciaTrie one = both.remove(text("1 key"));
  store.put(one, {&both, 1});
  store.erase(both, {&one, 1});
  EXPECT_EQ(PatriciaTrie(one.root(), store).get(text("2 key")), value);
}

// The way down in `upper` is inside an extension where `lower` has an extension equal to it.
TEST(trie_store, equal_nodes_above_and_below_are_two) {
  const Bytes value(40, 7);
  const PatriciaTrie upper = updated({}, Edits{{{0x11, 0x11, 0xaa}, value}, {{0x11, 0x11, 0xbb}, value}});
  const PatriciaTrie lower = updated({}, Edits{{{0x11, 0x11, 0x11, 0xaa}, value}, {{0x11, 0x11, 0x11, 0xbb}, value}, {{0x12}, value}});
  ASSERT_EQ(lower.prove(Bytes{0x11, 0x11, 0x11, 0xaa}).nodes.items.at(2), upper.prove(Bytes{0x11, 0x11, 0xaa}).nodes.items.at(0));
  MemoryTrieStore store;
  store.put(upper, {});
  store.put(lower, {&upper, 1});
  EXPECT_EQ(content(PatriciaTrie(lower.root(), store)), content(lower));
}

TEST(trie_store, reads_only_where_a_key_leads) {
  class Counting final : public TrieStore {
   public:
    explicit Counting(const MemoryTrieStore& nodes) : nodes_(nodes) {}
    [[nodiscard]] Bytes load(const TrieNodeKey& key) const override {
      ++loads;
      return nodes_.load(key);
    }
    mutable std::size_t loads = 0;

   private:
    const MemoryTrieStore& nodes_;
  };
  Entries model;
  EditSource source(3);  // these are as good as hashes
  while (model.size() < 1000) edit(model, source.some(model));
  const PatriciaTrie trie = updated({}, model);
  MemoryTrieStore nodes;
  nodes.put(trie, {});
  const Counting store(nodes);
  const PatriciaTrie stored(trie.root(), store);
  EXPECT_EQ(store.loads, 0U);
  const Bytes key = source.key_of(model);
  EXPECT_EQ(stored.get(key), trie.get(key));
  const std::size_t depth = trie.prove(key).nodes.items.size();
  EXPECT_EQ(store.loads, depth);
  // A version that an update made has the nodes in memory that the update passed.
  const PatriciaTrie next = stored.put(key, text("new"));
  store.loads = 0;
  EXPECT_EQ(next.get(key), text("new"));
  EXPECT_EQ(store.loads, 0U);
  EXPECT_EQ(next.root(), trie.put(key, text("new")).root());
}

TEST(trie_store, a_changed_node_stops_the_process) {
  const PatriciaTrie trie = updated({}, Edits{{text("a"), Bytes(50, 1)}, {text("b"), Bytes(50, 2)}});
  MemoryTrieStore store;
  store.put(trie, {});
  store.nodes.begin()->second.back() ^= 1;
  EXPECT_DEATH(static_cast<void>(PatriciaTrie(trie.root(), store).get(text("a"))), "hash");
}

using Entries = std::map<Bytes, Bytes>;

PatriciaTrie trie_of(const Entries& entries) {
  PatriciaTrie trie;
  for (const auto& [key, value] : entries) trie = trie.put(key, value);
  return trie;
}

// Makes keys of one to three bytes from a small alphabet: some begin as others do, and some part at their last
// half-byte.
Entries any_entries() {
  Entries entries;
  const auto count = *rc::gen::inRange<std::size_t>(1, 40);
  for (std::size_t i = 0; i < count; ++i) {
    const auto key = *rc::gen::nonEmpty(rc::gen::container<Bytes>(rc::gen::element<Byte>(0x00, 0x01, 0x10, 0x11, 0xf0)));
    const auto size = *rc::gen::element<std::size_t>(1, 40);
    entries[Bytes(key.begin(), key.begin() + static_cast<std::ptrdiff_t>(std::min<std::size_t>(key.size(), 3)))] =
        Bytes(size, *rc::gen::arbitrary<Byte>());
  }
  return entries;
}

bool is_beginning(const Entries& begun, const PatriciaTrie& whole) {
  const Bytes& last = begun.rbegin()->first;
  return trie_of(begun).check_beginning(whole.root(), last, whole.prove(last)).has_value();
}

RC_GTEST_PROP(trie_beginning, every_first_part_is_one, ()) {
  const Entries all = any_entries();
  const PatriciaTrie whole = trie_of(all);
  Entries begun;
  for (const auto& entry : all) {
    begun.insert(entry);
    RC_ASSERT(is_beginning(begun, whole));
  }
}

RC_GTEST_PROP(trie_beginning, one_entry_more_less_or_changed_before_the_last_makes_it_none, ()) {
  const Entries all = any_entries();
  const PatriciaTrie whole = trie_of(all);
  const auto size = *rc::gen::inRange<std::size_t>(1, all.size() + 1);
  Entries begun(all.begin(), std::next(all.begin(), static_cast<std::ptrdiff_t>(size)));
  const Bytes last = begun.rbegin()->first;

  Entries more = begun;
  const Bytes key =
      *rc::gen::suchThat(rc::gen::container<Bytes>(rc::gen::element<Byte>(0x00, 0x01, 0x10, 0x11, 0x12)),
                         [&](const Bytes& one) { return !one.empty() && one.size() < 6 && one < last && !all.contains(one); });
  more[key] = {1};
  RC_ASSERT(!is_beginning(more, whole));

  const auto which = std::next(begun.begin(), *rc::gen::inRange<std::ptrdiff_t>(0, static_cast<std::ptrdiff_t>(size)));
  Entries changed = begun;
  changed[which->first].push_back(0);
  RC_ASSERT(!is_beginning(changed, whole));
  if (which->first == last) return;
  begun.erase(which);
  RC_ASSERT(!is_beginning(begun, whole));
}

TEST(trie_beginning, of_nothing_or_by_another_keys_proof_is_refused) {
  const PatriciaTrie whole = trie_of({{{1}, Bytes(40, 1)}, {{2}, Bytes(40, 2)}});
  const Bytes first{1}, second{2};
  EXPECT_FALSE(PatriciaTrie().check_beginning(whole.root(), first, whole.prove(first)));
  EXPECT_FALSE(whole.check_beginning(whole.root(), second, whole.prove(first)));
  EXPECT_FALSE(whole.check_beginning(empty_trie_root, first, {}));
}

}  // namespace

}  // namespace caduceus
