// A hospital's backup: its manifest, and backup and restore where something is in the way: the wrong folder, a disk
// that lost bodies of records.
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "app/hospital/backup/backup_manifest.h"
#include "app/hospital/serve/node_journal.h"
#include "client/hospital/status/journal_note.h"
#include "host/runtime/sealed_tables.h"
#include "host/store/durable_file.h"
#include "test/one_hospital.h"
#include "test/temporary_folder.h"

namespace caduceus {
namespace {

const std::string first = "# caduceus hospital backup 1\n";
const Identity hospital{Role::hospital, {"h1"}, 1};

std::string lines() {
  return "# hospital " + to_hex(encode(hospital)) + " " + to_string(hospital) + "\n# network " + to_hex(NetworkId{1}) +
         "\n# time 7\n# state state/1\n" + to_hex(Bytes32{2}) + "  state/1/member\n";
}

void expect_bad(const std::string& text, std::string_view why) {
  const auto read = parse_manifest(text);
  ASSERT_FALSE(read.has_value()) << text;
  EXPECT_NE(read.error().message.find(why), std::string::npos) << read.error().message;
}

TEST(backup_manifest, is_read_as_it_was_written) {
  const auto read = parse_manifest(first + lines() + "# signature 00ff\n");
  ASSERT_TRUE(read.has_value()) << read.error().message;
  EXPECT_EQ(read->manifest.hospital, hospital);
  EXPECT_EQ(read->manifest.net, NetworkId{1});
  EXPECT_EQ(read->manifest.time, Time(7));
  EXPECT_EQ(read->manifest.state, "state/1");
  EXPECT_EQ(read->manifest.files, (std::map<std::string, Bytes32>{{"state/1/member", {2}}}));
  EXPECT_EQ(read->text, first + lines());
  EXPECT_EQ(read->signature, "00ff");
}

// Whoever made the file: nothing is signed yet when it is read.
TEST(backup_manifest, of_another_form_is_refused) {
  expect_bad("# caduceus hospital backup 1# signature 00\n", "# caduceus hospital backup 1# signature");
  expect_bad("# caduceus hospital backup 1", "# caduceus hospital backup 1");
  expect_bad(first, "no signature");
  expect_bad(first + "# signature 00\n", "no state");
  expect_bad(first + lines() + "# signature 00", "# caduceus hospital backup 1");
  expect_bad(first + "# state state/1# signature 00\n", "no signature");
  expect_bad(first + lines() + to_hex(Bytes32{3}) + "  ../outside\n# signature 00\n", "../outside");
  expect_bad(first + lines() + "# time 7 or so\n# signature 00\n", "7 or so");
}

TEST(backup_manifest, of_a_later_format_is_refused_with_both_numbers) {
  const TemporaryFolder backup;
  std::ofstream(backup.path() / "manifest") << "# caduceus hospital backup 3\n";
  const std::string why = state_folder(backup.path()).error().message;
  EXPECT_NE(why.find("has format 3, and this program reads formats up to 2"), std::string::npos) << why;
}

TEST(backup_manifest, paths_are_below_the_backup_and_take_any_name_of_an_identity) {
  for (const char* const good : {"state-1/hospital.json", "blobs/00/00ff", "state-1/licences/dr..lee-1-0-17", "state-1/licences/..-1-0-17",
                                 "state-1/licences/...", "MANIFEST_1"}) {
    EXPECT_TRUE(is_backup_path(good)) << good;
  }
  for (const char* const bad : {"", "/", "/etc/passwd", ".", "..", "../x", "./x", "a/../b", "a/..", "a/.", "a/", "a//b",
                                "state-1/hospital (copy).json", "a\nb", "a\\b", "\xc3\xa9"}) {
    EXPECT_FALSE(is_backup_path(bad)) << bad;
  }
}

namespace fs = std::filesystem;

class hospital_backup : public ServedHospital {
 protected:
  [[nodiscard]] Outcome back_up(const std::string& to) const {
    return caduceus("hospital backup --json --dir " + path("h1") + " --out " + to + sesame());
  }
  [[nodiscard]] Outcome restore(const std::string& more = "") const {
    return caduceus("hospital restore --json --old-machine-is-off --from " + path("backup") + " --dir " + path("again") + sesame() + more);
  }

  [[nodiscard]] fs::path body(std::size_t i, const std::string& in = "h1/blobs") const {
    return fs::path(path(in)) / to_hex(bodies_.at(i)).substr(0, 2) / to_hex(bodies_.at(i));
  }
  [[nodiscard]] std::size_t states() const {
    std::size_t count = 0;
    for (const auto& entry : fs::directory_iterator(path("backup"))) {
      if (entry.path().filename().string().starts_with("state-")) ++count;
    }
    return count;
  }
};

TEST_F(hospital_backup, is_not_made_among_a_members_own_files) {
  fs::create_directory_symlink(path("h1"), path("link"));
  for (const char* const out : {"h1", "h1/", "h1/backup/new", "link", "authority/../h1", "."}) {
    expect_failure(back_up(path(out)), "is a member's data directory");
  }
  for (std::size_t i = 0; i < records; ++i) EXPECT_GT(fs::file_size(body(i)), 100'000U);
  const Outcome made = back_up(path("backup"));
  EXPECT_EQ(made.status, 0) << made.output;
  EXPECT_EQ(back_up(path("backup")).status, 0) << "over the one before";
}

// chmod changes nothing on a disk that an SMB server or a FAT file system has.
TEST_F(hospital_backup, is_restored_from_a_disk_that_has_no_modes) {
  ASSERT_EQ(back_up(path("backup")).status, 0);
  ASSERT_EQ(run("chmod -R 755 " + path("backup")).status, 0);
  node_.reset();
  const Outcome restored = restore();
  EXPECT_EQ(restored.status, 0) << restored.output;
  EXPECT_NE(restored.output.find("member.keystore can be read by other users"), std::string::npos) << restored.output;
  EXPECT_EQ(fs::status(path("again/member.keystore")).permissions(), fs::perms::owner_read | fs::perms::owner_write);
}

TEST_F(hospital_backup, once_restored_shows_the_figures_of_another_node_as_that_nodes) {
  const auto warnings = [&] { return caduceus("hospital status --dir " + path("again") + sesame()).output; };
  ASSERT_EQ(back_up(path("backup")).status, 0);
  ASSERT_EQ(restore().status, 0);
  EXPECT_NE(warnings().find("its node has not started since"), std::string::npos) << warnings();
  node_.reset();
  serve("again");
  EXPECT_EQ(warnings().find("its node has not started since"), std::string::npos) << warnings();
}

TEST_F(hospital_backup, is_not_made_where_its_disk_is_not_mounted) {
  expect_failure(back_up(path("usb/h1")), "there is no folder " + path("usb"));
  EXPECT_FALSE(fs::exists(path("usb")));
  const fs::path disk = fs::path("/dev/shm") / fs::path(path("")).parent_path().filename();
  fs::create_directory(disk);
  fs::create_directory_symlink(disk, path("disk"));
  const Outcome made = back_up(path("disk/h1"));
  fs::remove_all(disk);
  fs::remove(path("disk"));
  fs::create_directory(path("disk"));
  ASSERT_EQ(made.status, 0) << made.output;
  expect_failure(back_up(path("disk/h1")), "is not mounted now");
  EXPECT_TRUE(fs::is_empty(path("disk")));
}

TEST_F(hospital_backup, that_fails_leaves_nothing_behind) {
  const std::string odd = path("h1/licences/dr lee");
  fs::create_directories(path("h1/licences"));
  std::ofstream(odd) << "mine";
  expect_failure(back_up(path("backup")), odd);
  EXPECT_EQ(states(), 0U);
  fs::remove(odd);
  ASSERT_EQ(back_up(path("backup")).status, 0);
  std::ofstream(odd) << "mine";
  fs::create_directory(path("backup/state-7"));  // of one that was killed
  expect_failure(back_up(path("backup")), odd);
  EXPECT_EQ(states(), 1U);
  EXPECT_FALSE(fs::exists(path("h1/checkpoint"))) << "it would outlive the erasure of a record";
  ASSERT_EQ(run("cd " + path("backup") + " && sha256sum --check --quiet --strict manifest").status, 0);

  fs::create_directory(path("h1/checkpoint"));
  serve("h1");
  EXPECT_FALSE(fs::exists(path("h1/checkpoint"))) << "a backup that was killed left it";
}

TEST_F(hospital_backup, deletes_nothing_while_another_one_writes_or_before_the_node_is_checked) {
  ASSERT_EQ(back_up(path("backup")).status, 0);
  fs::create_directory(path("backup/state-7"));
  {
    const auto other = lock_folder(path("backup"), {});
    ASSERT_TRUE(other);
    expect_failure(back_up(path("backup")), "is in use by another caduceus");
  }
  EXPECT_EQ(states(), 2U);
  node_.reset();
  EXPECT_NE(back_up(path("backup")).status, 0);
  EXPECT_EQ(states(), 2U);
}

TEST_F(hospital_backup, shares_table_files_with_the_last_one_but_no_erased_key) {
  node_.reset();
  Bytes key;
  {
    const auto store = store::open_rocks_store(path("h1/records"), RecordContext::columns).value();
    key = *store->get(RecordStore::Columns::records, bodies_[1]).value();
    store::Batch ballast;
    ballast.put(RecordStore::Columns::meta, as_bytes("z"), Bytes(1'000'000));
    ASSERT_TRUE(store->write(ballast));
  }
  serve("h1");
  const auto copied = [&](const std::string& more = "") {
    return nlohmann::json::parse(back_up(path("backup") + more).output).at("copied");
  };
  const auto has_key = [&] {
    return std::ranges::any_of(fs::recursive_directory_iterator(path("backup")), [&](const fs::directory_entry& file) {
      return file.is_regular_file() && as_text(read_whole(file.path(), 1U << 24U)->expose()).find(as_text(key)) != std::string_view::npos;
    });
  };
  EXPECT_GT(copied(), 1'400'000);
  EXPECT_LT(copied(), 100'000);
  EXPECT_GT(copied(" --full"), 1'000'000);
  EXPECT_TRUE(has_key());
  // The fixture's patient has no card, so the node could not send the receipt of an erasure.
  node_.reset();
  {
    const auto store = store::open_rocks_store(path("h1/records"), RecordContext::columns).value();
    const auto blobs = store::open_file_blob_store(path("h1/blobs")).value();
    MemberSecrets secrets = secrets_of("h1");
    SystemRandom random;
    ASSERT_TRUE(RecordStore::open(*store, *blobs, hospital_keys(secrets).records, random)->erase(bodies_[1]));
  }
  serve("h1");
  EXPECT_LT(copied(), 100'000);
  EXPECT_FALSE(has_key() || fs::exists(body(1, "backup/blobs")));
  EXPECT_EQ(run("cd " + path("backup") + " && sort -k2 blobs-* | uniq -u -f1 | sha256sum --check --quiet --strict").status, 0);
  node_.reset();
  ASSERT_EQ(run("sed -i 1d " + path("backup") + "/blobs-*").status, 0);
  expect_failure(restore(), "is damaged");
  EXPECT_EQ(restore(" --without-damaged-bodies").status, 0);
  EXPECT_TRUE(fs::exists(body(2, "again/blobs")));
}

TEST_F(hospital_backup, goes_on_without_bodies_that_cannot_be_read_and_so_does_its_restore) {
  fs::remove(body(0));
  fs::remove(body(1));
  fs::create_directory(body(1));  // can be opened, and not be read
  const Outcome made = back_up(path("backup"));
  EXPECT_EQ(made.status, 1);
  for (const std::size_t lost : {0U, 1U}) EXPECT_NE(made.output.find(body(lost).string()), std::string::npos) << made.output;
  EXPECT_NE(made.output.find(R"("blobs":5)"), std::string::npos) << made.output;
  EXPECT_EQ(states(), 1U);

  std::ofstream(body(2, "backup/blobs"), std::ios::app) << "!";
  node_.reset();
  expect_failure(restore(), "is damaged");
  EXPECT_FALSE(fs::exists(path("again")));
  const Outcome restored = restore(" --without-damaged-bodies");
  ASSERT_EQ(restored.status, 0) << restored.output;
  const auto lost = nlohmann::json::parse(restored.output).at("lost");
  ASSERT_EQ(lost.size(), 3U) << restored.output;
  EXPECT_NE(lost[2].get<std::string>().find("1.3 of patient:ann#1, by doctor:dr-lee#1"), std::string::npos) << lost;
  serve("again");
}

TEST(node_journal, warns_of_a_service_that_ignores_conditional_writes) {
  EXPECT_TRUE(journal_warnings(JournalNote{Time(1), {}, false}, {}).empty());
  EXPECT_NE(journal_warnings(JournalNote{Time(1), {}, true}, {}).at(0).message.find("ignores conditional writes"), std::string::npos);
}

TEST(node_journal, a_journal_on_the_same_machine_is_at_risk) {
  sup::Genesis genesis;
  EXPECT_TRUE(is_journal_at_risk({"/none/journal"}, genesis));
  EXPECT_TRUE(is_journal_at_risk({"/proc/journal"}, genesis));  // another file system
  JournalPlace bucket;
  bucket.service.emplace();
  EXPECT_FALSE(is_journal_at_risk(bucket, genesis));
  genesis.timing = sup::devnet_timing;
  EXPECT_FALSE(is_journal_at_risk({"/none/journal"}, genesis));
}

}  // namespace

}  // namespace caduceus
