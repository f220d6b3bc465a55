#include "app/hospital/monitor/hospital_monitor.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/steady_timer.hpp>
#include <ctime>
#include <fstream>

#include "client/hospital/session/hospital_folder.h"
#include "client/hospital/session/lost_periods.h"
#include "client/hospital/status/backup_disks.h"
#include "core/base/version.h"
#include "core/door/x509.h"
#include "host/net/tls_counts.h"
#include "host/runtime/guarded_clock.h"
#include "host/runtime/system.h"
#include "servers/http/listen_address.h"

namespace caduceus {
namespace {

std::uint64_t unix_seconds(Time time) { return time.value() / 1000; }

// REQUIRES: the value is one line.
std::string metric_label(std::string_view name, std::string_view value) {
  std::string label = std::string(name) + "=\"";
  for (const char c : value) label.append(c == '"' || c == '\\' ? "\\" : "").push_back(c);
  return label + "\"";
}

// Returns 0 if the file has no certificate.
std::time_t pem_expiry(const std::filesystem::path& path) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> file(BIO_new_file(path.c_str(), "r"), BIO_free);
  const std::unique_ptr<X509, decltype(&X509_free)> leaf(file ? PEM_read_bio_X509(file.get(), nullptr, nullptr, nullptr) : nullptr,
                                                         X509_free);
  ERR_clear_error();
  std::tm ends{};
  return leaf && ASN1_TIME_to_tm(X509_get0_notAfter(leaf.get()), &ends) == 1 ? ::timegm(&ends) : 0;
}

void add_process_metrics(MetricsText& out, Time started) {
  out.add("process_start_time_seconds", "When the process started.", unix_seconds(started));
  out.add("process_cpu_seconds_total", "Processor time of all threads.", static_cast<double>(std::clock()) / CLOCKS_PER_SEC);
  long pages = 0, resident = 0;
  if (std::ifstream("/proc/self/statm") >> pages >> resident) {
    out.add("process_resident_memory_bytes", "Resident memory.", resident * ::sysconf(_SC_PAGESIZE));
  }
}

void add_tls_metrics(MetricsText& out) {
  const TlsCounts counts = tls_counts();
  for (const auto& [exchange, count] : {std::pair("hybrid", counts.hybrid), std::pair("classical", counts.classical)}) {
    out.add("caduceus_tls_connections_total", "TLS connections since the start; hybrid is the post-quantum group X25519MLKEM768.", count,
            metric_label("key_exchange", exchange));
  }
}

void add_machine_metrics(MetricsText& out, const HospitalMonitor::Setup& setup) {
  out.add("caduceus_info", "The hospital's name and the program's version.", 1,
          metric_label("hospital", setup.hospital) + "," + metric_label("version", full_version()));
  out.add("caduceus_time_seconds", "The system clock.", static_cast<double>(wall_clock().value()) / 1000);
  const auto jump = stored_clock_jump(HospitalFolder(setup.folder).sup().store());
  out.add("caduceus_clock_jump_seconds", "A jump of the system clock that the node does not follow.", jump ? jump->ahead / 1000 : 0);
  std::error_code unknown;
  if (const auto disk = std::filesystem::space(setup.folder, unknown); !unknown) {
    out.add("caduceus_disk_free_bytes", "Free space on the data directory's disk.", disk.available);
  }
  const BackupDisks disks(setup.folder);
  if (const auto space = disks.least_space(setup.journal)) {
    out.add("caduceus_backup_free_bytes", "Free space for the main backup or the journal, whichever has less.", space->free_bytes);
  }
  const auto backup = disks.last();
  out.add("caduceus_last_backup_timestamp_seconds", "When the last backup was made; 0 if never.",
          backup ? unix_seconds(backup->made.value_or(Time())) : 0);
  out.add("caduceus_older_disk", "1 if the node was started on an older copy of its directory, until DIR/older-disk is deleted.",
          older_disk_warning(setup.folder) ? 1 : 0);
  const auto expiry = [&](std::string_view certificate, auto seconds) {
    out.add("caduceus_certificate_expiry_timestamp_seconds", "When a certificate expires; 0 if it cannot be read.", seconds,
            metric_label("certificate", certificate));
  };
  const auto member = door::read_certificate(setup.member_certificate);
  expiry("member", member ? unix_seconds(member->until) : 0);
  for (const auto& [listener, file] : setup.certificates) {
    if (!file.empty()) expiry(listener, pem_expiry(file));
  }
}

void add_committee_metrics(MetricsText& out, const SupServer& server) {
  const SupNode& node = server.node();
  const Roster& roster = node.committees().newest();
  const std::vector<sup::Place> connected = node.connected();
  out.add("caduceus_sup_quorum", "Members that SUP needs to commit a block.", roster.committee->quorum());
  out.add("caduceus_sup_voting", "1 if this hospital votes on SUP.", node.place() < roster.seats.size() && !node.replica().abstention());
  sup::Place place = 0;
  for (const Seat& seat : roster.seats) {
    out.add("caduceus_sup_member_connected", "1 if a member is connected to this node, or is this node.",
            place == node.place() || std::ranges::binary_search(connected, place), metric_label("member", seat.hospital.name.value));
    ++place;
  }
  place = 0;
  for (const Seat& seat : roster.seats) {
    out.add("caduceus_sup_member_equivocated", "1 if a member signed two proposals in one view of this epoch.",
            server.state().evidence(place++, roster.epoch()).has_value(), metric_label("member", seat.hospital.name.value));
  }
}

void add_record_metrics(MetricsText& out, const RecordServer::Figures& figures) {
  const roles::RecordStatus& status = figures.status;
  out.add("caduceus_sup_height", "Height of the latest committed SUP block.", status.sup.value());
  out.add("caduceus_sup_block_timestamp_seconds", "Time of the latest committed SUP block.", unix_seconds(status.sup_time));
  out.add("caduceus_med_height", "Height of the latest MED block.", status.med.value());
  out.add("caduceus_med_final_height", "Height of the latest final MED block.", status.med_final.value());
  out.add("caduceus_duplicate_node", "1 if another machine votes in this hospital's name after a restore.", status.is_another_seen);
  out.add("caduceus_retirement_alarms", "Members that have lately replaced unusually many patients' keys.",
          figures.retirement_alarms.items.size());
  out.add("caduceus_share_missing", "1 if this hospital lacks its share of the master secrets.", figures.lacks_share);
  out.add("caduceus_journal_enabled", "1 if the hospital keeps a continuous backup.", figures.journal != Journal::Status::off);
  out.add("caduceus_journal_down", "1 if the journal's destination is unavailable.", figures.journal == Journal::Status::down);
  out.add("caduceus_patients", "Patients linked to this hospital.", status.patients);
  out.add("caduceus_records", "Records stored here.", status.records);
  out.add("caduceus_record_bytes", "Size of the records stored here.", status.bytes);
  out.add("caduceus_records_unpublished", "Records that no final MED block has yet.", status.unpublished);
  out.add("caduceus_messages_waiting", "Encrypted messages that wait to be collected or forwarded.", status.letters);
  out.add("caduceus_audit_log_entries_total", "Entries in the audit log.", status.log.number);
  out.add("caduceus_recovery_backup_bytes", "Size of patients' recovery backups.", figures.backup_bytes);
  out.add("caduceus_recovery_backup_limit_bytes", "The setting recovery-backups-gib.", figures.backup_limit);
  out.add("caduceus_record_connections", "Authenticated connections and wallet sessions at the records port.", figures.callers);
  const auto requests = [&](std::string_view outcome, std::uint64_t count) {
    out.add("caduceus_record_requests_total", "Answers of the records service; unavailable is hospital_busy or sup_behind.", count,
            metric_label("outcome", outcome));
  };
  requests("ok", figures.answers.served);
  requests("refused", figures.answers.refused);
  requests("unavailable", figures.answers.unavailable);
}

void add_feed_metrics(MetricsText& out, const std::vector<roles::Feed>& feeds) {
  const auto source = [](const roles::Feed& one) { return metric_label("source", one.counts.source.value); };
  for (const roles::Feed& one : feeds) {
    const auto entries = [&](std::string_view outcome, std::uint64_t count) {
      out.add("caduceus_feed_entries_total", "Messages and resources that a system has sent.", count,
              source(one) + "," + metric_label("outcome", outcome));
    };
    entries("written", one.counts.written);
    entries("repeated", one.counts.repeated);
    entries("not_member", one.counts.not_member);
    entries("unresolved", one.state.unresolved);
    entries("refused", one.counts.refused);
  }
  for (const roles::Feed& one : feeds)
    out.add("caduceus_feed_last_timestamp_seconds", "When a system last sent anything; 0 if never.", unix_seconds(one.counts.last),
            source(one));
  for (const roles::Feed& one : feeds)
    out.add("caduceus_feed_silent", "1 if a system has been silent for longer than its limit.", one.state.is_silent(wall_clock()),
            source(one));
}

void add_notification_metrics(MetricsText& out, const SenderHealth& health) {
  for (const auto& [service, counts] : health.counts()) {
    for (const auto& [outcome, count] : {std::pair("sent", counts.sent.load()), std::pair("failed", counts.failed.load())}) {
      out.add("caduceus_notifications_total", "Attempts to notify a patient, by push service or mail server.", count,
              metric_label("service", service) + "," + metric_label("outcome", outcome));
    }
  }
}

}  // namespace

Result<HttpPlace> metrics_place(const std::string& text) {
  auto place = parse_listen_address(text.find(':') == std::string::npos ? "127.0.0.1:" + text : text);
  if (!place) return failure("--metrics takes a port or ADDRESS:PORT, such as 10.0.0.5:7009, not {0}"_t, {text});
  if (place->address == "localhost") place->address = "127.0.0.1";
  return *std::move(place);
}

HospitalMonitor::HospitalMonitor(Setup setup)
    : service_([of = std::move(setup), started = wall_clock()](MetricsText& out) {
        add_machine_metrics(out, of);
        add_tls_metrics(out);
        add_process_metrics(out, started);
      }) {}

Result<std::unique_ptr<HospitalMonitor>> HospitalMonitor::open(const std::string& address, Setup setup) {
  if (address.empty()) return nullptr;
  TRY(const HttpPlace place, metrics_place(address));
  std::unique_ptr<HospitalMonitor> monitor(new HospitalMonitor(std::move(setup)));
  auto server = HttpServer::listen(place, monitor->service_);
  if (!server) return failure("{0}: {1}"_t, {"--metrics " + address, server.error()});
  monitor->server_ = *std::move(server);
  monitor->server_->start();
  const std::string host = address.starts_with('[') ? "[" + place.address + "]" : place.address;
  monitor->link_ = "http://" + host + ":" + std::to_string(monitor->server_->port()) + "/metrics";
  return monitor;
}

void HospitalMonitor::watch(boost::asio::io_context& loop, HospitalNode& node, RecordServer& records, const StorageWatch& blobs) {
  const RecordServer::Figures figures = records.figures();
  MetricsService::Sample sample{MetricsService::Clock::now(), figures.is_current, {}, blobs.has_blobs(),
                                blobs.has_database(),         figures.has_room};
  sample.metrics.add("caduceus_blobs_available", "1 if the directory or bucket with the records' contents takes writes.", sample.has_blobs);
  sample.metrics.add("caduceus_records_damaged", "Records of which no sound copy was found.", records.damage().damaged);
  sample.metrics.add("caduceus_blobs_repaired_total", "Damaged blobs that were replaced from the backup.", records.damage().repaired);
  add_record_metrics(sample.metrics, figures);
  add_feed_metrics(sample.metrics, figures.feeds);
  if (figures.notifications != nullptr) add_notification_metrics(sample.metrics, *figures.notifications);
  add_committee_metrics(sample.metrics, node.sup());
  sample.metrics.add("caduceus_event_loop_delay_seconds_total", "Time that samples waited for the event loop.", delay_.count());
  service_.publish(std::move(sample));
  // The handler owns the timer, because the loop ends before this object.
  const auto timer = std::make_shared<boost::asio::steady_timer>(loop, std::chrono::seconds(1));
  timer->async_wait([this, timer, &loop, &node, &records, &blobs](const boost::system::error_code& /*never_cancelled*/) {
    delay_ += MetricsService::Clock::now() - timer->expiry();
    watch(loop, node, records, blobs);
  });
}

}  // namespace caduceus
