#include "client/hospital/hospital_folder.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <nlohmann/json.hpp>

#include "client/consortium/member.h"
#include "host/store/blob_store.h"
#include "host/store/durable_file.h"
#include "host/store/s3_blob_store.h"

namespace caduceus {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t most_json = std::size_t{1} << 20U;

// Returns the same name with and without a slash at the end.
std::string backup_name(const fs::path& backup) { return (fs::absolute(backup) / "").lexically_normal().parent_path().string(); }

bool is_above(const fs::path& folder, const fs::path& path) {
  return folder != path && std::ranges::mismatch(folder, path).in1 == folder.end();
}

// Returns an empty object where the file is not there, or not of this form: it is only a help.
nlohmann::json load_disks(const fs::path& file) {
  const auto bytes = fs::exists(file) ? read_whole(file, most_json) : Result<SecretBytes>();
  auto json = bytes ? nlohmann::json::parse(as_text(bytes->expose()), nullptr, false) : nlohmann::json();
  return json.is_object() ? json : nlohmann::json::object();
}

// Returns where the disk was mounted that has a backup; nothing, if the entry does not say so.
std::string disk_in(const nlohmann::json& entry) {
  const nlohmann::json& disk = entry.is_object() ? entry.value("disk", nlohmann::json()) : entry;
  return disk.is_string() ? disk.get<std::string>() : "";
}

Result<void> remake(const NodeFolder& folder, const std::filesystem::path& config, const sup::Genesis& genesis, const NodeConfig& nodes) {
  std::error_code none;
  std::filesystem::remove(config, none);
  return folder.make(genesis, nodes);
}

}  // namespace

void BlobOptions::declare(const Command& command) {
  const auto blobs = command.add_option("--blobs", place, "where records' bytes are: s3://BUCKET; in the hospital's folder by default");
  command.add_option("--s3-endpoint", endpoint, "the S3 service: https://HOST:PORT").needs(blobs);
  command.add_option("--s3-credentials", credentials, "a file of mode 0600: aws_access_key_id = …, aws_secret_access_key = …").needs(blobs);
  command.add_option("--s3-ca", ca, "PEM file of the CA that signed the service's certificate; those of this system by default")
      .needs(blobs);
  command.add_option("--s3-region", region, "as the service calls it").needs(blobs).shows_default();
}

Result<BlobService> BlobOptions::service(Language language) const {
  if (place.empty()) return std::nullopt;
  constexpr std::string_view scheme = "s3://";
  if (!place.starts_with(scheme)) return failure(say(language, Phrase::no_bucket, {place}));
  if (endpoint.empty() || credentials.empty()) return failure(say(language, Phrase::bucket_needs));
  store::S3Service service{.endpoint = endpoint,
                           .bucket = place.substr(scheme.size()),
                           .region = region,
                           .credentials = std::filesystem::absolute(credentials),
                           .ca = ca.empty() ? ca : std::filesystem::absolute(ca)};
  TRY_VOID(service.check());
  return service;
}

nlohmann::json to_json(const store::S3Service& service) {
  return {{"endpoint", service.endpoint},
          {"bucket", service.bucket},
          {"region", service.region},
          {"credentials", service.credentials.string()},
          {"ca", service.ca.string()}};
}

BlobService blob_service_of(const nlohmann::json& json) {
  for (const char* const key : {"endpoint", "bucket", "region", "credentials", "ca"}) {
    if (!json.is_object() || !json.contains(key) || !json[key].is_string()) return std::nullopt;
  }
  return store::S3Service{.endpoint = json["endpoint"],
                          .bucket = json["bucket"],
                          .region = json["region"],
                          .credentials = json["credentials"].get<std::string>(),
                          .ca = json["ca"].get<std::string>()};
}

Result<std::unique_ptr<store::BlobStore>> open_blobs(const BlobService& service, const std::filesystem::path& folder) {
  return service ? store::open_s3_blob_store(*service) : store::open_file_blob_store(folder);
}

std::string to_string(const BlobService& service, const std::filesystem::path& folder) {
  return service ? "s3://" + service->bucket + " at " + service->endpoint : folder.string();
}

fs::path mounted_at(const fs::path& path) {
  std::error_code ignored;
  fs::path at = fs::weakly_canonical(fs::absolute(path), ignored);
  struct stat here{}, above{};
  while (::stat(at.c_str(), &here) != 0 && at != at.parent_path()) at = at.parent_path();
  while (at != at.parent_path() && ::stat(at.parent_path().c_str(), &above) == 0 && above.st_dev == here.st_dev) at = at.parent_path();
  return at;
}

Result<void> BackupDisks::check(const fs::path& backup, Language language) const {
  const nlohmann::json known = load_disks(file_);
  const auto found = known.find(backup_name(backup));
  const std::string disk = found == known.end() ? "" : disk_in(*found);
  if (disk.empty() || !is_above(mounted_at(backup), disk)) return {};
  return failure(say(language, Phrase::backup_disk_missing, {backup.string(), disk, file_.string()}));
}

Result<void> BackupDisks::remember(const fs::path& backup, Time now) const {
  nlohmann::json known = load_disks(file_);
  known[backup_name(backup)] = {{"disk", mounted_at(backup).string()}, {"time", now.value()}};
  return write_durably(file_, as_bytes(known.dump() + "\n"), IfExists::replace);
}

std::optional<BackupDisks::Last> BackupDisks::last() const {
  std::optional<Last> last;
  const nlohmann::json known = load_disks(file_);
  for (const auto& [backup, entry] : known.items()) {
    const bool has_time = entry.is_object() && entry.contains("time") && entry["time"].is_number_unsigned();
    const std::optional<Time> made = has_time ? std::optional(Time(entry["time"].get<std::uint64_t>())) : std::nullopt;
    if (!last || made > last->made) last = Last{backup, made};
  }
  return last;
}

Result<void> HospitalFolder::make(const sup::Genesis& genesis, const Network& network, const Identity& self,
                                  const HospitalConfig& config) const {
  const HospitalPorts& own = network.hospitals.at(self.name.value);
  TRY_VOID(remake(sup(), folder_ / "sup.json", genesis, {own.sup, network.sup_nodes()}));
  TRY_VOID(remake(med(), folder_ / "med.json", genesis, {own.med, network.med_nodes()}));
  TRY_VOID(save_network(folder_ / "network.json", network));
  nlohmann::ordered_json json{
      {"mine", config.mines}, {"publish_seconds", config.publish_seconds}, {"confirm_emergencies", config.confirms_emergencies}};
  if (config.blobs) json["blobs"] = to_json(*config.blobs);
  return write_durably(folder_ / "hospital.json", as_bytes(json.dump() + "\n"), IfExists::replace);
}

Result<sup::Genesis> HospitalFolder::genesis(Language language) const {
  if (!is_made()) return failure(say(language, Phrase::no_hospital_node, {folder_.string()}));
  return load<sup::Genesis>(folder_ / "genesis", "a genesis");
}

Result<HospitalConfig> HospitalFolder::config(Language language) const {
  const auto path = folder_ / "hospital.json";
  TRY(const SecretBytes bytes, read_whole(path, 1U << 16));
  const auto json = nlohmann::json::parse(bytes.expose().begin(), bytes.expose().end(), nullptr, false);
  HospitalConfig config;
  const auto is_good = [&] {
    if (!json.is_object() || !json.contains("mine") || !json["mine"].is_boolean()) return false;
    config.mines = json["mine"].get<bool>();
    if (json.contains("blobs") && !(config.blobs = blob_service_of(json["blobs"]))) return false;
    if (json.contains("confirm_emergencies")) {
      if (!json["confirm_emergencies"].is_boolean()) return false;
      config.confirms_emergencies = json["confirm_emergencies"].get<bool>();
    }
    if (!json.contains("publish_seconds")) return true;
    if (!json["publish_seconds"].is_number_unsigned()) return false;
    config.publish_seconds = json["publish_seconds"].get<std::uint64_t>();
    return config.publish_seconds >= 1 && config.publish_seconds <= HospitalConfig::longest_publish;
  };
  if (!is_good()) {
    return failure(
        say(language, Phrase::no_hospital_json, {path.string(), R"({"mine": false, "publish_seconds": 30, "confirm_emergencies": true})"}));
  }
  return config;
}

Result<void> HospitalFolder::keep_wallet_link(const std::string& link) const {
  return link == wallet_link() ? Result<void>() : write_durably(folder_ / "wallet-link", as_bytes(link), IfExists::replace);
}

std::string HospitalFolder::wallet_link() const {
  const auto kept = read_whole(folder_ / "wallet-link", 4096);
  return kept ? std::string(as_text(kept->expose())) : std::string();
}

Result<FileDescriptor> HospitalFolder::lock(Language language) const {
  FileDescriptor lock(::open(folder_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!lock.is_open()) return system_failure("cannot open", folder_);
  if (::flock(lock.get(), LOCK_EX | LOCK_NB) == 0) return lock;
  if (errno != EWOULDBLOCK) return system_failure("cannot lock", folder_);
  return failure(say(language, Phrase::backup_under_way, {folder_.string()}));
}

void HospitalFolder::remove_old_checkpoint() const {
  const auto locked = lock();
  std::error_code ignored;
  if (locked) std::filesystem::remove_all(checkpoint(), ignored);
}

HospitalKeys hospital_keys(MemberSecrets& secrets) {
  SecretKey tables = secrets.table_key();
  SecretKey records = derive_key(KeyHash::hsk, "records", {encode_secret(secrets.keys).expose()});
  return {std::move(secrets.keys), *std::move(secrets.sealing), std::move(tables), std::move(records)};
}

}  // namespace caduceus
