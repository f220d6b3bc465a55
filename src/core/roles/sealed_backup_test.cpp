#include "core/roles/sealed_backup.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "core/base/rng.h"

namespace caduceus::roles {
namespace {

std::string written(const RecoveryCode& code) { return std::string(as_text(text_of(code).expose())); }
// Reads a text again as the code of these bytes; or says what is wrong with it.
bool reads_as(const std::string& text, const RecoveryCode& code) {
  const auto read = read_code(as_bytes(text));
  return read && read->expose() == code.expose();
}
Mistyped wrong_in(const std::string& text) {
  const auto read = read_code(as_bytes(text));
  EXPECT_FALSE(read) << text;
  return read ? Mistyped{} : read.error();
}

// Computed by a program in another language, from the rule in docs/protocol.md.
TEST(recovery_code, is_written_as_the_specification_says) {
  RecoveryCode code;
  for (Byte i = 0; i < 16; ++i) code.expose()[i] = i;
  EXPECT_EQ(written(code), "000G-40R4-0M30-E209-185G-R38E-1WHQ");
  code.expose().fill(0xff);
  EXPECT_EQ(written(code), "ZZZZ-ZZZZ-ZZZZ-ZZZZ-ZZZZ-ZZZZ-ZWZW");
}

TEST(recovery_code, is_read_however_people_write_it) {
  SeededRng rng(1);
  for (int i = 0; i < 100; ++i) {
    const RecoveryCode code(rng.bytes<16>());
    std::string text = written(code);
    EXPECT_TRUE(reads_as(text, code));
    std::ranges::replace(text, '-', ' ');
    std::ranges::replace(text, '0', 'O');
    std::ranges::replace(text, '1', 'l');
    EXPECT_TRUE(reads_as(text, code)) << text;
    std::ranges::transform(text, text.begin(), [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; });
    EXPECT_TRUE(reads_as(" " + text + "\r\n", code)) << text;
    std::erase(text, ' ');
    text.insert(4, "\u2013");  // a phone makes a dash of a hyphen
    EXPECT_TRUE(reads_as(text, code)) << text;
  }
}

TEST(recovery_code, is_read_in_full_width) {
  const RecoveryText typed =
      read_recovery_text(as_bytes("０００Ｇ－４０ｒ４　０Ｍ３０－Ｅ２０９－１８５Ｇ－Ｒ３８Ｅ－１ＷＨＱ，ｈ１：７０１３"));
  EXPECT_EQ(written(read_code(typed.code.expose()).value()), "000G-40R4-0M30-E209-185G-R38E-1WHQ");
  EXPECT_EQ(typed.addresses, std::vector<std::string>{"h1:7013"});
}

TEST(recovery_code, one_wrong_character_is_found) {
  SeededRng rng(2);
  const std::string right = written(RecoveryCode(rng.bytes<16>()));
  for (std::size_t at = 0; at < right.size(); ++at) {
    if (right[at] == '-') continue;
    for (const char other : std::string("0123456789ABCDEFGHJKMNPQRSTVWXYZU?")) {
      if (other == right[at]) continue;
      std::string text = right;
      text[at] = other;
      const Mistyped wrong = wrong_in(text);
      EXPECT_EQ(wrong.characters, 28U);
      EXPECT_EQ(wrong.group, at / 5 + 1) << text;
    }
  }
}

TEST(recovery_code, two_characters_that_changed_places_are_noticed) {
  SeededRng rng(3);
  for (int i = 0; i < 50; ++i) {
    std::string right = written(RecoveryCode(rng.bytes<16>()));
    std::erase(right, '-');
    for (std::size_t a = 0; a < right.size(); ++a) {
      for (std::size_t b = a + 1; b < right.size(); ++b) {
        if (right[a] == right[b]) continue;
        std::string text = right;
        std::swap(text[a], text[b]);
        EXPECT_FALSE(wrong_in(text).group) << text;
      }
    }
  }
}

TEST(recovery_code, has_28_characters) {
  SeededRng rng(4);
  const std::string right = written(RecoveryCode(rng.bytes<16>()));
  EXPECT_EQ(wrong_in("").characters, 0U);
  EXPECT_EQ(wrong_in(right.substr(0, right.size() - 1)).characters, 27U);
  EXPECT_EQ(wrong_in(right + "0").characters, 29U);
  EXPECT_EQ(wrong_in(std::string(100'000, '7')).characters, 100'000U);
}

TEST(recovery_code, comes_with_addresses) {
  SeededRng rng(5);
  const RecoveryCode code(rng.bytes<16>());
  const SecretBytes qr = text_of(code, {"h1.example:7013", "[2001:db8::1]:7023"});
  const RecoveryText scanned = read_recovery_text(qr.expose());
  EXPECT_TRUE(reads_as(std::string(as_text(scanned.code.expose())), code));
  EXPECT_EQ(scanned.addresses, (std::vector<std::string>{"h1.example:7013", "[2001:db8::1]:7023"}));

  std::string groups = written(code);
  std::ranges::replace(groups, '-', ' ');
  const RecoveryText typed = read_recovery_text(as_bytes("h2:1\n" + groups + "\n"));
  EXPECT_TRUE(reads_as(std::string(as_text(typed.code.expose())), code));
  EXPECT_EQ(typed.addresses, std::vector<std::string>{"h2:1"});
  EXPECT_TRUE(read_recovery_text({}).addresses.empty());
}

struct sealed_backup : testing::Test {
  SeededRng rng{1};
  RecoveryCode code{rng.bytes<16>()};
  BackupKeys keys = BackupKeys::of(code);

  [[nodiscard]] SealedBackup sealed(std::size_t size, std::uint64_t number = 1) {
    auto made = seal_backup(keys, number, Bytes(size, 7), rng);
    EXPECT_TRUE(made);
    return *std::move(made);
  }
  [[nodiscard]] Reject refusal(const SealedBackup& backup) const {
    const auto opened = open_backup(keys, backup);
    EXPECT_FALSE(opened);
    return opened ? Reject::truncated : opened.error();
  }
};

TEST_F(sealed_backup, opens_by_its_code_alone) {
  for (const std::size_t size : {std::size_t{0}, std::size_t{1}, std::size_t{5000}, most_backup_content}) {
    const SealedBackup backup = sealed(size);
    EXPECT_TRUE(verify(backup));
    EXPECT_EQ(backup.locator(), BackupKeys::of(code).locator());
    const auto opened = open_backup(BackupKeys::of(code), backup);
    ASSERT_TRUE(opened) << size;
    EXPECT_TRUE(std::ranges::equal(opened->expose(), Bytes(size, 7)));
  }
  const BackupKeys others = BackupKeys::of(RecoveryCode(rng.bytes<16>()));
  EXPECT_NE(others.locator(), keys.locator());
  EXPECT_EQ(open_backup(others, sealed(100)).error(), Reject::sealed_invalid);
}

TEST_F(sealed_backup, its_content_may_end_in_any_byte) {
  for (const Bytes& content : {Bytes{0}, Bytes{0x80}, Bytes{1, 0x80, 0, 0}}) {
    const auto opened = open_backup(keys, *seal_backup(keys, 1, content, rng));
    ASSERT_TRUE(opened);
    EXPECT_TRUE(std::ranges::equal(opened->expose(), content));
  }
}

TEST_F(sealed_backup, has_one_of_four_sizes) {
  EXPECT_EQ(sealed(0).sealed.value.size(), 32U << 10U);
  EXPECT_EQ(sealed(20'000).sealed.value.size(), 32U << 10U);
  EXPECT_EQ(sealed((32U << 10U) - 28).sealed.value.size(), 64U << 10U) << "there is no room for the padding";
  EXPECT_EQ(sealed(100'000).sealed.value.size(), 128U << 10U);
  EXPECT_EQ(sealed(most_backup_content).sealed.value.size(), 256U << 10U);
  EXPECT_EQ(seal_backup(keys, 1, Bytes(most_backup_content + 1), rng).error(), Reject::too_long);

  SealedBackup odd = sealed(0);
  odd.sealed.value.push_back(0);
  EXPECT_EQ(decode<SealedBackup>(encode(odd)).error(), Reject::not_canonical);
  odd.sealed.value.resize(SealedBackup::least / 2);
  EXPECT_EQ(decode<SealedBackup>(encode(odd)).error(), Reject::too_short);
  odd.sealed.value.resize(SealedBackup::most * 2);
  EXPECT_EQ(decode<SealedBackup>(encode(odd)).error(), Reject::too_long);
}

TEST_F(sealed_backup, a_changed_one_is_noticed_by_hospital_and_owner) {
  SealedBackup changed = sealed(100);
  changed.sealed.value[200] ^= 1;
  EXPECT_EQ(verify(changed).error(), Reject::multi_signature_invalid);
  EXPECT_EQ(refusal(changed), Reject::sealed_invalid);
}

TEST_F(sealed_backup, an_old_one_cannot_pass_as_a_newer_one) {
  SealedBackup old = sealed(100, 3);
  old.number = 4;
  EXPECT_EQ(verify(old).error(), Reject::multi_signature_invalid);
  EXPECT_EQ(refusal(old), Reject::sealed_invalid);
}

TEST_F(sealed_backup, who_knows_the_locator_alone_replaces_nothing) {
  const BackupKeys others = BackupKeys::of(RecoveryCode(rng.bytes<16>()));
  SealedBackup forged = *seal_backup(others, 9, {}, rng);
  forged.owner = sealed(1).owner;
  EXPECT_EQ(forged.locator(), keys.locator());
  EXPECT_EQ(verify(forged).error(), Reject::multi_signature_invalid);
  forged.owner = {};
  EXPECT_FALSE(verify(forged));
}

}  // namespace

}  // namespace caduceus::roles
