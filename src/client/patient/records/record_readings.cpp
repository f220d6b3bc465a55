#include "client/patient/records/record_readings.h"

#include "client/patient/records/own_records.h"
#include "client/patient/records/patient_summary.h"
#include "core/clinical/read/entry.h"
#include "core/clinical/read/original.h"
#include "core/clinical/select/proposal.h"
#include "core/clinical/select/ranking.h"
#include "core/crypto/primitives/aead.h"
#include "core/roles/records/patient_document.h"
#include "host/formats/current_reading.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

constexpr std::uint32_t reading_version = clinical::derivation_version, first_whole_reading = clinical::first_whole_derivation;
using ReadingKey = std::pair<TransactionHash, std::uint32_t>;  // with the version
constexpr roles::Table<ReadingKey, RecordReading> record_readings{roles::patient_table::record_readings};
constexpr roles::Table<TransactionHash, bool> record_labels{roles::patient_table::record_labels};  // whether the record is sensitive

std::vector<std::string> derived_keywords(std::string_view text) {
  // The hospital has chosen the keywords of a patient's export.
  if (text.empty() || text.starts_with(clinical::patient_reading_beginning)) return {};
  return clinical::keywords_of(entries_of(clinical::Resources(text), clinical::Formatter(Language::english), 0));
}

std::vector<std::string> written_keywords(const roles::WriteSet& step, const TransactionHash& htxm) {
  std::vector<std::string> words;
  if (const auto note = pat::note_of(step, htxm)) {
    for (const auto& word : note->keywords.items) words.push_back(word.value);
  }
  return words;
}

// Earlier releases stored some clinical files as they came.
bool awaits_readers(std::string_view media_type, std::string_view text) {
  if (text.starts_with('{')) return clinical::needs_new_reading(text);
  if (text.substr(0, 4096).find("ClinicalDocument") != std::string_view::npos) return true;
  return clinical::is_among(media_type, {"application/hl7-v3+xml", "application/zip"}) ||
         clinical::is_among(text.substr(0, 4), {"MSH|", "FHS|", "BHS|"});
}

bool is_own_export(const pat::HeldRecord& record) { return roles::is_export(record.notice.terms, record.notice.media_type.value); }

// Returns the bytes of a record that has no reading yet. A long export is fetched for that, once. Empty: its hospital is silent.
std::optional<Bytes> bytes_to_read(Wallet& wallet, const roles::WriteSet& step, const pat::HeldRecord& record) {
  if (record.erased || step.get_bytes(record_readings.id, encode(ReadingKey(record.htxm(), reading_version)))) return std::nullopt;
  if (auto bytes = step.get(pat::record_bytes, record.htxm())) return std::move(bytes->value);
  if (!is_own_export(record) || record.notice.size > roles::SealedReading::most_text) return std::nullopt;
  if (!wallet.hospitals().is_reached(record.name().hospital)) return Bytes();
  auto content = content_of(wallet, to_string(record.name()));
  return content ? std::move(content->bytes) : Bytes();
}

void forget_withdrawn_reading(roles::WriteSet& step, const pat::HeldRecord& record) {
  if (!record.erased || !is_own_export(record)) return;
  for (ReadingKey key(record.htxm(), 1); key.second <= reading_version; ++key.second) {
    if (step.get(record_readings, key)) step.erase(record_readings, key);
  }
}

}  // namespace

RecordReading held_reading(const roles::WriteSet& step, const TransactionHash& htxm) {
  // An earlier reading serves until today's has been made.
  for (ReadingKey key(htxm, reading_version); key.second >= first_whole_reading; --key.second) {
    if (auto reading = step.get(record_readings, key)) return *std::move(reading);
  }
  return {};
}

bool reads_as_fhir(const roles::WriteSet& step, const pat::HeldRecord& record) {
  return record.notice.media_type.value.starts_with("application/fhir+json") || !held_reading(step, record.htxm()).text.value.empty();
}

void keep_reading(roles::WriteSet& step, const TransactionHash& htxm, std::string_view text, Time now) {
  RecordReading reading;
  if (text.size() <= roles::SealedReading::most_text) reading.text.value.assign(text.begin(), text.end());
  // What the wallet could already read is no news, and is not offered to doctors again.
  const RecordReading before = held_reading(step, htxm);
  reading.found_more = before.found_more;
  const Bytes stored = text.empty() ? Bytes() : step.get(pat::record_bytes, htxm).value_or(pat::RecordBytes{}).value;
  const std::string_view whole = clinical::is_partly_read(as_text(stored)) ? std::string_view() : as_text(stored);
  std::vector<std::string> written = written_keywords(step, htxm);
  std::ranges::move(derived_keywords(before.text.value.empty() ? whole : as_text(before.text.value)), std::back_inserter(written));
  if (std::ranges::any_of(derived_keywords(text), [&](const std::string& word) { return std::ranges::count(written, word) == 0; }))
    reading.found_more = now;
  for (ReadingKey older(htxm, 1); older.second < reading_version; ++older.second) {
    if (step.get(record_readings, older)) step.erase(record_readings, older);
  }
  step.put(record_readings, ReadingKey(htxm, reading_version), reading);
  if (!text.empty()) step.erase(record_labels, htxm);
}

std::vector<std::string> record_keywords(const roles::WriteSet& step, const pat::HeldRecord& record) {
  std::vector<std::string> words = derived_keywords(as_text(held_reading(step, record.htxm()).text.value));
  for (std::string& word : written_keywords(step, record.htxm())) words.push_back(std::move(word));
  if (!words.empty() || record.notice.media_type.value != "application/fhir+json") return words;
  return derived_keywords(as_text(step.get(pat::record_bytes, record.htxm()).value_or(pat::RecordBytes{}).value));
}

clinical::Topics record_topics(const roles::WriteSet& step, const pat::HeldRecord& record) {
  using clinical::Topic;
  const bool is_structured = reads_as_fhir(step, record);
  clinical::Topics topics = is_structured ? clinical::Topics{0} : bit_of(Topic::documents);
  if (const std::string text = is_structured ? held_text(step, {}, record.htxm()) : ""; !text.empty()) {
    for (const clinical::Entry& entry : clinical::record_entries(text, Language::english, 0).entries) {
      if (entry.kind <= clinical::Kind::other) topics |= topics_answered_by(entry);
    }
  } else if (clinical::rank_by_keywords(written_keywords(step, record.htxm())) == clinical::Rank::allergy) {
    topics |= bit_of(Topic::allergies);
  }
  return topics;
}

bool may_have_labelled_record(Wallet& wallet) {
  bool has_label = false;
  std::vector<pat::RecordName> unread;
  const roles::WriteSet before = wallet.step();
  before.for_each_under(pat::records_by_hash, {}, [&](const TransactionHash& htxm, const pat::RecordName& name) {
    const auto is_labelled = before.get(record_labels, htxm);
    if (!is_labelled) unread.push_back(name);
    has_label = is_labelled.value_or(false);
    return !has_label;
  });
  if (has_label || unread.empty()) return has_label;
  std::map<TransactionHash, bool> found;
  for (const pat::RecordName& name : unread) {
    const pat::HeldRecord record = pat::record_at(wallet.step(), name).value();
    LongRecords fetched;
    if (is_long_fhir(record) && !record.erased && !fetch_long_record(wallet, record, fetched)) {
      has_label = true;
      continue;
    }
    const roles::WriteSet step = wallet.step();
    found[record.htxm()] = reads_as_fhir(step, record) && clinical::is_sensitive_record(held_text(step, fetched, record.htxm()));
    has_label = has_label || found[record.htxm()];
  }
  roles::WriteSet step = wallet.step();
  for (const auto& [htxm, is_labelled] : found) step.put(record_labels, htxm, is_labelled);
  std::ignore = wallet.commit(step);  // Otherwise the records are read again.
  return has_label;
}

std::optional<std::string> fetch_reading(Wallet& wallet, const pat::HeldRecord& record, std::string stored) {
  const pat::RecordName name = record.name();
  std::string own = formats::current_reading(std::move(stored));
  if (!awaits_readers(record.notice.media_type.value, own)) return own;
  if (!wallet.hospitals().is_reached(name.hospital)) return std::nullopt;
  const roles::AskReading ask{name.place, wallet.rng().bytes<32>()};
  const auto answer = wallet.hospitals().ask(name.hospital, ask);
  const auto link = pat::visit_at(wallet.step(), name.hospital);
  if (!link || !answer || answer->version < first_whole_reading) return std::nullopt;
  if (answer->sealed.value.empty()) return own;
  const auto opened =
      open(roles::own_record_key(link->keys(), {ask.place, ask.nonce}), as_bytes(roles::SealedReading::associated), answer->sealed.value);
  return opened ? std::optional(std::string(as_text(opened->expose()))) : std::nullopt;
}

void renew_readings(Wallet& wallet, Synced& synced) {
  constexpr std::uint64_t longest_round = 2000, pause = 60'000;  // ms
  const Time begun = wall_clock();
  if (synced.records == 0 && distance(wallet.readings_tried, begun) < pause) return;
  if (!wallet.has_changed(wallet.last_round.derived)) return;
  wallet.readings_tried = begun;
  roles::WriteSet step = wallet.step();
  for (const pat::HeldRecord& record : pat::records_of(step)) {
    if (!step.writes().empty() && distance(begun, wall_clock()) > longest_round) {
      wallet.readings_tried = {};
      break;
    }
    forget_withdrawn_reading(step, record);
    const auto bytes = bytes_to_read(wallet, step, record);
    if (!bytes) continue;
    auto text = bytes->empty() && is_own_export(record) ? std::nullopt : fetch_reading(wallet, record, std::string(as_text(*bytes)));
    if (!text) {
      wallet.last_round.derived = 0;
      continue;
    }
    if (*text == as_text(*bytes)) text->clear();
    if (!text->empty() && !is_own_export(record)) ++synced.derived_again;
    keep_reading(step, record.htxm(), *text, begun);
  }
  if (step.writes().empty()) return;
  if (const auto kept = wallet.commit(step); !kept) synced.troubles.push_back(kept.error());
}

}  // namespace caduceus
