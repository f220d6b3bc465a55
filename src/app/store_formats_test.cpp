// Tests what the commands do with stores and backups of earlier and of later formats.
#include <gmock/gmock.h>

#include "client/consortium/member_backup.h"
#include "client/patient/session/wallet.h"
#include "client/patient/session/wallet_backup.h"
#include "core/crypto/primitives/hash.h"
#include "core/crypto/registration.h"
#include "core/roles/doctor/records/doctor_restore.h"
#include "host/files/data_file_io.h"
#include "host/med/med_store.h"
#include "host/runtime/migrations.h"
#include "host/runtime/sealed_tables.h"
#include "host/sup/sup_store.h"
#include "test/one_hospital.h"

namespace caduceus {
namespace {

constexpr const char* later_format_refusal = "has format 1000, and this program reads formats up to";

// Format 0 has no row, as in the stores of release 0.4.0.
roles::WriteSet step_to_format(const roles::Tables& tables, std::uint32_t number) {
  roles::WriteSet step(tables);
  step.erase(roles::store_format, Byte{0});
  if (number > 0) step.put(roles::store_format, Byte{0}, {number, {}});
  return step;
}

class MemberFormats : public WithoutNode {
 protected:
  void SetUp() override {
    WithoutNode::SetUp();
    ASSERT_TRUE(init(network()));
    const MemberSecrets hospital = secrets_of("h1");
    const Licence terms{hospital.known.identity, secrets_of("dr-lee").known.identity, 0, Time(1), wall_clock() + 3'600'000};
    const auto licence = issue_licence(genesis_.authority.parameters.signing, hospital.keys.signing, terms, random_);
    ASSERT_TRUE(licence && write_durably(path("dr-lee/licence"), encode(*licence), IfExists::fail));
    ASSERT_EQ(in("ann", "patient init --relay h1 --genesis " + path("genesis") + " --network " + path("network.json")).status, 0);
  }
  [[nodiscard]] Outcome in(const std::string& member, const std::string& command) const {
    return caduceus(command + " --dir " + path(member) + sesame());
  }
  [[nodiscard]] std::unique_ptr<TableFolder> tables_of(const std::string& member) {
    return TableFolder::open(path(member), secrets_of(member).table_key(), random_).value();
  }
  void set_format(const std::string& member, std::uint32_t number) {
    const auto tables = tables_of(member);
    ASSERT_TRUE(tables->write(step_to_format(*tables, number)));
  }
  [[nodiscard]] bool is_plain(const std::string& file) const {
    return as_text(read_whole(path(file), 1000).value().expose()).find("penicillin") != std::string_view::npos;
  }
};

TEST_F(MemberFormats, a_later_format_is_refused_in_both_languages_and_stays_as_it_is) {
  for (const auto& [member, command] : {std::pair("ann", "patient records --offline"), std::pair("dr-lee", "doctor patients --offline")}) {
    set_format(member, 1000);
    expect_failure(in(member, command), path(member) + " " + later_format_refusal);
    expect_failure(in(member, command + std::string(" --lang zh")), "数据格式为 1000");
    EXPECT_EQ(format_of(*tables_of(member)).number, 1000U);
  }
}

TEST_F(MemberFormats, a_backup_of_a_later_format_is_refused_by_its_number) {
  {
    const auto wallet = Wallet::open(path("ann"), SecretBytes(as_bytes("open sesame")), Language::english).value();
    ASSERT_TRUE(wallet->commit(step_to_format(wallet->tables(), 1000)));
    ASSERT_TRUE(back_up(*wallet, path("ann.backup")));
  }
  expect_failure(in("again", "patient restore --from " + path("ann.backup")), later_format_refusal);
  expect_failure(in("again", "patient restore --lang zh --from " + path("ann.backup")), "数据格式为 1000");
  EXPECT_FALSE(std::filesystem::exists(path("again")));
}

TEST_F(MemberFormats, a_doctors_plain_copies_are_encrypted_once) {
  const std::string written = "dr-lee/received/written/" + to_hex(TransactionHash{1}) + ".txt", part = written + ".part";
  const std::string fetched = "dr-lee/received/old/h1-1.1.txt", saved = "dr-lee/received/old/notes.txt";
  for (const std::string& file : {written, part, fetched, saved}) {
    std::filesystem::create_directories(std::filesystem::path(path(file)).parent_path());
    std::ofstream(path(file)) << "allergic to penicillin";
  }
  std::filesystem::create_directory(path("dr-lee/received/old/h1-1.2.txt"));
  ASSERT_EQ(in("dr-lee", "doctor patients --offline").status, 0);
  EXPECT_FALSE(is_plain(written) || is_plain(fetched) || std::filesystem::exists(path(part)));
  EXPECT_TRUE(is_plain(saved));

  const auto encrypted_size = std::filesystem::file_size(path(written));
  std::ofstream(path(fetched)) << "allergic to penicillin";
  ASSERT_EQ(in("dr-lee", "doctor patients --offline").status, 0);
  EXPECT_TRUE(is_plain(fetched)) << "a migration that is complete does not run again";
  set_format("dr-lee", 1);  // This is what a crash in the middle of the migration leaves.
  ASSERT_EQ(in("dr-lee", "doctor patients --offline").status, 0);
  EXPECT_FALSE(is_plain(fetched));
  EXPECT_EQ(std::filesystem::file_size(path(written)), encrypted_size);
}

TEST_F(MemberFormats, a_waiting_record_survives_the_migration) {
  const std::string waiting = "dr-lee/unsent/" + to_hex(ByteArray<16>{1}), scratch = "dr-lee/unsent/scratch";
  std::filesystem::create_directories(path(scratch));
  for (const std::string& file : {std::string("letter.txt"), scratch + "/0001.txt", waiting + ".part"})
    std::ofstream(path(file)) << "allergic to penicillin";
  std::filesystem::create_hard_link(path("letter.txt"), path(waiting));
  const SecretKey key = derive_key(KeyHash::hsk, "copies", {secrets_of("dr-lee").table_key().expose()});
  for (const std::uint32_t format : {0U, 3U}) {  // The second run is the one after a crash in the middle of the migration.
    set_format("dr-lee", format);
    ASSERT_EQ(in("dr-lee", "doctor patients --offline").status, 0);
    EXPECT_FALSE(is_plain(waiting));
    EXPECT_EQ(as_text(read_data_file({path(waiting), &key}, 1000).value().expose()), "allergic to penicillin");
    EXPECT_EQ(std::distance(std::filesystem::directory_iterator(path("dr-lee/unsent")), {}), 1);
    EXPECT_TRUE(is_plain("letter.txt")) << "the doctor's own file stays as it is";
  }
}

TEST_F(MemberFormats, a_doctors_backup_keeps_its_format_and_gets_its_catalogue_back) {
  ASSERT_EQ(in("dr-lee", "doctor backup --out " + path("lee.backup")).status, 0);
  ASSERT_EQ(in("again", "doctor restore --from " + path("lee.backup")).status, 0);
  const std::uint32_t present = format_of(*tables_of("dr-lee")).number;
  EXPECT_GE(present, 2U);
  EXPECT_EQ(format_of(*tables_of("again")).number, present);
  EXPECT_FALSE(roles::has_record_catalogue(roles::WriteSet(*tables_of("again"))));
  ASSERT_EQ(in("again", "doctor patients --offline").status, 0);
  EXPECT_TRUE(roles::has_record_catalogue(roles::WriteSet(*tables_of("again"))));
}

class HospitalFormats : public ServedHospital {
 protected:
  [[nodiscard]] Outcome at_h1(const std::string& command) const { return caduceus(command + " --dir " + path("h1") + sesame()); }
  // Returns the format that the stopped node's records store had.
  std::uint32_t exchange_format(std::uint32_t number) {
    const auto disk = store::open_rocks_store(HospitalFolder(path("h1")).records(), RecordContext::columns).value();
    SystemRandom random;
    SealedTables tables(*disk, RecordContext::tables_column, secrets_of("h1").table_key(), random);
    const std::uint32_t before = format_of(tables).number;
    EXPECT_TRUE(tables.write(step_to_format(tables, number)));
    return before;
  }
  void set_later_chain(const std::string& chain, std::span<const std::string_view> columns) {
    store::Batch batch;
    batch.put(store::Column{0}, as_bytes(chain_format_key), encode(roles::StoreFormat{1000, {}}));
    ASSERT_TRUE(store::open_rocks_store(path("h1/" + chain), columns).value()->write(batch));
  }
};

TEST_F(HospitalFormats, the_node_and_offline_commands_migrate_the_records_store_and_refuse_a_later_one) {
  node_.reset();
  const std::uint32_t present = exchange_format(0);
  EXPECT_GE(present, 4U);
  const std::string invite = "hospital invite --role patient --known-as Bea --born 1950-03-02 --out ";
  const Outcome invited = at_h1(invite + path("first"));
  ASSERT_EQ(invited.status, 0) << invited.output;
  EXPECT_EQ(exchange_format(1000), present);
  expect_failure(at_h1("hospital serve"), later_format_refusal);
  expect_failure(at_h1("hospital serve --lang zh"), "数据格式为 1000");
  expect_failure(at_h1(invite + path("second")), later_format_refusal);
}

TEST_F(HospitalFormats, a_chain_of_a_later_format_is_refused) {
  node_.reset();
  // The node may have been stopped before it wrote SUP's first batch, and `chain verify` looks at SUP first.
  store::Batch first;
  first.put(SupStore::Columns::meta, as_bytes(SupStore::net_key), load<sup::Genesis>(path("genesis"), "a genesis"_t)->network());
  ASSERT_TRUE(store::open_rocks_store(path("h1/sup"), SupStore::columns).value()->write(first));
  set_later_chain("med", MedStore::columns);
  expect_failure(at_h1("hospital serve"), std::string("MED ") + later_format_refusal);
  expect_failure(caduceus("chain verify --dir " + path("h1")), std::string("MED ") + later_format_refusal);
  set_later_chain("sup", SupStore::columns);
  expect_failure(caduceus("chain verify --dir " + path("h1")), std::string("SUP ") + later_format_refusal);
  expect_failure(caduceus("chain export --dir " + path("h1") + " --out " + path("chains")), std::string("SUP ") + later_format_refusal);
}

}  // namespace
}  // namespace caduceus
