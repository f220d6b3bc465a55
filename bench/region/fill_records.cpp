#include "app/hospital/backup_blobs.h"
#include "bench/measure.h"
#include "bench/region/fill.h"
#include "client/hospital/hospital_folder.h"
#include "core/roles/hospital/hospital_directories.h"
#include "core/roles/hospital/hospital_emergency.h"
#include "core/roles/hospital/search_index.h"
#include "host/runtime/system.h"
#include "host/store/large_file.h"
#include "host/store/rocks_store.h"

namespace caduceus::bench {
namespace {

// Adds files to a hospital's blob store without two syncs for each.
class UnsyncedBlobs final : public store::BlobStore {
 public:
  explicit UnsyncedBlobs(const HospitalFolder& folder)
      : hospital_(folder.path()), real_(must(store::open_file_blob_store(folder.blobs()))) {
    for (unsigned first = 0; first <= UINT8_MAX; ++first)
      must(make_folder((hospital_ / blob_path({static_cast<Byte>(first)})).parent_path()));
  }

  Result<std::unique_ptr<store::BlobWriter>> create(const store::BlobId& id) override {
    return std::make_unique<File>(hospital_ / blob_path(id));
  }
  [[nodiscard]] Result<std::unique_ptr<store::BlobReader>> open(const store::BlobId& id) const override { return real_->open(id); }
  Result<void> erase(const store::BlobId& id) override { return real_->erase(id); }
  [[nodiscard]] Result<void> for_each(const std::function<bool(const store::BlobId&)>& visit) const override {
    return real_->for_each(visit);
  }

 private:
  struct File final : store::BlobWriter {
    explicit File(std::filesystem::path where) : path(std::move(where)) {}
    Result<void> append(ByteView piece) override {
      bytes.insert(bytes.end(), piece.begin(), piece.end());
      return {};
    }
    Result<void> commit() override { return write_unsynced(path, bytes); }

    std::filesystem::path path;
    Bytes bytes;
  };

  std::filesystem::path hospital_;
  std::unique_ptr<store::BlobStore> real_;
};

class PastRecords {
 public:
  PastRecords(const RegionHistory& history, const HospitalFolder& folder, HospitalKeys keys)
      : history_(history),
        disk_(must(store::open_rocks_store(folder.records(), RecordContext::columns))),
        blobs_(folder),
        bodies_(must(RecordStore::open(*disk_, blobs_, std::move(keys.records), rng_))),
        tables_(*disk_, RecordContext::tables_column, std::move(keys.tables), rng_) {
    CHECK(roles::has_search_index(step_));
  }

  void add_patients() {
    const roles::LogEntry fetch = roles::AccessLog(step_).entry(1).value();
    const roles::AccessRequest request = roles::request_of(fetch.request).value();
    const roles::MailLimits limits;
    for (std::size_t n = 0; n < history_.size.patients; ++n) {
      const Identity patient = history_.patient(n);
      for (const roles::TableId table : {roles::visits.id, roles::slot_cards.id})
        step_.put_bytes(table, encode(patient), step_.get_bytes(table, encode(fetch.patient)));
      step_.put(roles::med_accounts, patient, history_.account(n));
      step_.put(roles::matching_slots, {patient, rng_.bytes<32>()}, {std::nullopt, {}, {rng_.bytes<32>(), rng_.bytes<32>(), 197'303}});
      roles::set_registered_name(step_, patient, RegionHistory::name(n));
      roles::AccessLog(step_).add(patient, request, fetch.time);
      CHECK(roles::Mailbox(limits, step_).deposit({patient, {{}, {Bytes(1500)}}}, std::nullopt, fetch.time));
    }
    roles::count(step_, [&](roles::HospitalCounts& counts) { counts.patients += history_.size.patients; });
  }

  void add(const PastBlock& past) {
    std::size_t n = past.first;
    for (const Bundle& bundle : past.bundles) {
      const MerkleTree tree(record_hashes(bundle));
      const BundleHead head = head_of(bundle);
      for (std::size_t i = 0; i < tree.size(); ++i) add_record(n++, bundle.groups.items[i], {head, tree.prove(i)});
    }
    if (body_keys_.bytes().size() >= fill_batch_bytes) must(bodies_.keep(std::exchange(body_keys_, {})));
  }

  void finish() {
    must(bodies_.keep(body_keys_));
    store::Batch batch;
    for (const auto& [place, value] : step_.writes()) {
      if (!value && !tables_.get(place.first, place.second)) continue;  // a row that came and went
      roles::WriteSet row(tables_);
      row.put_bytes(place.first, place.second, value ? std::optional(SecretBytes(value->expose())) : std::nullopt);
      batch.append(tables_.commit(row));
      tables_.written(tables_.committed());
      if (batch.bytes().size() >= fill_batch_bytes) must(disk_->write(std::exchange(batch, {})));
    }
    must(disk_->write(batch));
  }

 private:
  // Leaves the rows of a record that was delivered, published and sent to its patient.
  void add_record(std::size_t n, const RecordGroup& group, const roles::InBundle& proof) {
    const PastContent content = RegionHistory::content(n);
    const auto size = static_cast<std::uint32_t>(content.bytes.size());
    RecordId body = rng_.bytes<32>();
    std::ranges::copy(big_endian(UINT64_MAX / history_.size.records * n), body.begin());  // ascending, and evenly spread
    RecordWriter writer = must(bodies_.create(body, Secret<Bytes32>(content.salt), size, {{"text/plain"}}));
    must(writer.append(content.bytes));
    must(writer.commit_into(body_keys_));

    const Identity patient = history_.patient(n);
    const RecordPlace place = history_.place(n);
    const RecordTerms terms{group.doctor, history_.hospital(), writer.hash(), group.records.items.front().written};
    const TransactionHash htxm = hash_of(terms);
    roles::hold_record(
        step_, htxm, {patient, place, terms, 1, body, {"Progress note"}, {"text/plain"}, size, Secret<Scalar>(Scalar(1)), {encode(proof)}});
    step_.put(roles::batches_of_patients, patient, place.batch);
    step_.put(roles::taken_deliveries, {group.doctor, group.slot}, {htxm, {place.batch, 1}});
    roles::AccessLog(step_).add(patient, roles::SentToPatient{{htxm, place}}, terms.written);
    roles::count(step_, [&](roles::HospitalCounts& counts) {
      ++counts.records;
      counts.bytes += size;
    });
  }

  const RegionHistory& history_;
  SeededRng rng_{3};
  std::unique_ptr<store::Store> disk_;
  UnsyncedBlobs blobs_;
  RecordStore bodies_;
  store::Batch body_keys_;
  SealedTables tables_;
  roles::WriteSet step_{tables_};
};

roles::UpdateDirectory past_staff(const RegionHistory& history, std::size_t hospital, std::size_t hospitals) {
  constexpr std::size_t most = roles::Directory::most_doctors - 1;  // beside a real one
  roles::UpdateDirectory update;
  for (std::size_t n = hospital; n < history.size.doctors() && update.doctors.items.size() < most; n += hospitals) {
    const roles::DoctorProfile profile{{{"Dr " + RegionHistory::name(n).known_as.value}, {}}, {{"Family medicine"}, {}}};
    update.doctors.items.push_back({history.doctor(n), wall_clock() + 86'400'000, profile});
  }
  return update;
}

}  // namespace

void fill_records(const RegionHistory& history, const std::filesystem::path& hospital, const SecretBytes& passphrase) {
  MemberSecrets secrets = must(MemberFolder(hospital).open(passphrase));
  PastRecords records(history, HospitalFolder(hospital), hospital_keys(secrets));
  records.add_patients();
  for (std::size_t height = 1; height <= history.size.blocks(); ++height) {
    records.add(history.block(height));
    history.show_progress("records", height);
  }
  records.finish();
  must(sync_file_system(hospital));
}

void fill_directories(const RegionHistory& history, std::span<const std::filesystem::path> hospitals, const SecretBytes& passphrase) {
  const G1& ppub = history.genesis.authority.parameters.signing;
  SeededRng rng(5);
  const auto change = [&](const std::filesystem::path& hospital, const auto& work) {
    MemberSecrets secrets = must(MemberFolder(hospital).open(passphrase));
    HospitalKeys keys = hospital_keys(secrets);
    const auto disk = must(store::open_rocks_store(HospitalFolder(hospital).records(), RecordContext::columns));
    SealedTables tables(*disk, RecordContext::tables_column, std::move(keys.tables), rng);
    roles::WriteSet step(tables);
    work(step, keys.keys.signing);
    must(disk->write(tables.commit(step)));
  };
  std::vector<std::pair<VerificationKey, roles::SignedDirectory>> all;
  for (const std::filesystem::path& hospital : hospitals.first(std::min(hospitals.size(), history.size.doctors()))) {
    change(hospital, [&](roles::WriteSet& step, const SigningKey& key) {
      CHECK(roles::update_directory(step, ppub, key, past_staff(history, all.size(), hospitals.size()), wall_clock(), rng));
      all.emplace_back(key.verification_key(), step.get(roles::directories, key.identity).value());
    });
  }
  for (const std::filesystem::path& hospital : hospitals) {
    change(hospital, [&](roles::WriteSet& step, const SigningKey& /*key*/) {
      for (const auto& [signer, directory] : all) CHECK(roles::take_directory(step, ppub, signer, directory));
    });
  }
}

}  // namespace caduceus::bench
