// Keeps one patient's file and one reader's catalogue in memory, for tests that step a hospital without any cryptography.
#pragma once

#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/consent/catalogues.h"
#include "core/roles/hospital/consent/circumstances.h"
#include "core/roles/hospital/consent/coverage.h"
#include "core/roles/hospital/records/file_analysis.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "test/clinical/charts.h"

namespace caduceus::roles {

struct CatalogueTables {
  static constexpr std::uint64_t day = 86'400'000;

  Identity hospital{Role::hospital, {"h1"}, 1};
  Identity patient{Role::patient, {"p"}, 1};
  Identity author{Role::doctor, {"dr-lee"}, 1};
  Licence licence{{Role::hospital, {"h2"}, 1}, {Role::doctor, {"dr-wu"}, 1}, 0, Time(1), Time(2)};
  Time now{1'798'372'800'000};  // 2026-12-27, at noon
  MemoryTables tables;
  WriteSet step{tables};
  std::map<Bytes32, std::string> bodies;
  std::size_t bodies_read = 0;
  std::vector<WithheldRecord> unticked;
  OpenTerms open;
  Policy policy;
  RightId right{};
  CatalogueCursor cursor;
  std::uint16_t page_size = UINT16_MAX;
  std::map<RecordPlace, CatalogueItem> listed;
  std::vector<Bytes32> slots;

  static std::string allergy_to(const std::string& name, const std::string& more = "") {
    return clinical::allergy(more + "'code':{'text':'" + name + "'}");
  }
  static std::string problem(const std::string& name, const std::string& more = "") {
    return clinical::condition(more + "'code':{'text':'" + name + "'}");
  }
  static std::string taking(const std::string& name, const std::string& status = "active", const std::string& more = "") {
    return clinical::medicine("Statement", name, more + "'status':'" + status + "'");
  }
  static std::string result(const std::string& name, const std::string& more = "") {
    return clinical::observation(
        more + "'status':'final','category':[{'coding':[{'code':'laboratory'}]}],'valueString':'4','code':{'text':'" + name + "'}");
  }
  static std::string label() { return "'meta':{'security':[{'code':'R'}]},"; }
  static std::string tag(const std::string& verb, const TransactionHash& record, bool is_labelled = false) {
    return "'meta':{'tag':[{'system':'caduceus:" + verb + "','code':'" + to_hex(record) + "/0'}],'security':[{'code':'" +
           (is_labelled ? "R" : "N") + "'}]},";
  }

  // Stores one batch, and returns the htxM of its last record.
  TransactionHash store(const std::vector<std::string>& texts, const RecordNote& note = {}) {
    now = now + 1000;
    std::vector<IncomingRecord> records;
    records.reserve(texts.size());
    for (const std::string& text : texts) {
      const Bytes32 name = sha256(encode(std::uint64_t{bodies.size()}));
      bodies[name] = text;
      records.push_back({{name, name, text.size(), record_digest(as_bytes(text)), hold_for(text, now, usual_hold_days)},
                         now,
                         {"Visit"},
                         {text.starts_with('{') ? "application/fhir+json" : "text/plain"},
                         note});
    }
    store_batch(step, {patient, author, hospital}, records, std::vector<Secret<Scalar>>(texts.size()));
    return hash_of(RecordTerms{author, hospital, records.back().upload.hash, now});
  }
  TransactionHash write(const std::string& text) { return store({text}); }
  TransactionHash correct(const TransactionHash& earlier, const std::string& text) { return store({text}, {{}, earlier, false}); }
  void withdraw(const TransactionHash& earlier) { store({"withdrawn"}, {{}, earlier, true}); }
  void erase(const TransactionHash& htxm) {
    EXPECT_TRUE(analyse());
    record_erasure(step, {hospital, htxm, now, {}, {G1::generator(), {}, {}}});
  }
  void choose(const Bytes32& subject, bool is_set = true) {
    now = now + 1000;
    EXPECT_TRUE(set_exclusion(step, patient, {subject, is_set, now}));
  }

  void set_stop_key(bool is_everywhere = true) {
    SeededRng rng(1);
    EXPECT_TRUE(handle({step, hospital, patient, now, rng}, SetStopKey{Wiped(Bytes32{7}), is_everywhere}));
  }

  // Grants these records as of now, and shows the grant.
  void grant(std::vector<RecordPlace> chosen, clinical::Topics topics = clinical::summary_topics) {
    ++open.terms.salt[0];
    open.terms.chosen.items = std::move(chosen);
    open.terms.topics = topics;
    open.withheld.records.items = unticked;
    const PatientFile file(step, hospital, patient);
    if (!file.records().empty()) open.withheld.after = file.records().back().place;
    policy = catalogue_policy({{}, patient, licence.doctor, hospital, {}, Time(now.value() - request_window), now + 30 * day, {"care"}, 2},
                              open.terms);
    EXPECT_TRUE(show());
  }
  Checked<void> show() {
    right = grant_right_id(patient, policy_hash(policy));
    return admit_grant(step, {policy, {{catalogue_place}}, now, patient, {}, {}, {}, {licence, {}}},
                       is_catalogue_grant(policy) ? &open : nullptr, now);
  }
  void unlock(const std::optional<HandoverChain>& handover = {}) {
    slots = {{4}};
    EmergencyRight shown{{}, {}, handover};
    shown.request.scope = {patient, hospital, {}, {}};
    shown.request.licence.licence = licence;
    admit_emergency(step, shown, {slots[0], now + day, licence.doctor}, now);
    right = emergency_right_id(patient, {});
    cursor = {};
  }

  [[nodiscard]] ReaderView view() const {
    return {hospital, licence, now, [this](const Identity& /*patient*/) { return slots; }};
  }
  Checked<void> analyse() {
    const auto read = [&](const FileRecord& record) -> Checked<SecretBytes> {
      ++bodies_read;
      if (record.damage) return reject(Reject::record_damaged);
      if (!bodies.contains(record.body)) return reject(Reject::hospital_busy);
      return SecretBytes(as_bytes(bodies.at(record.body)));
    };
    return analyse_file(step, hospital, patient, read, now);
  }
  // Asks for the next page as a node would answer it, and takes it.
  Checked<CataloguePage> ask(std::size_t room = most_catalogue_bytes, const std::vector<TransactionHash>& missing = {}) {
    const CatalogueQuery query{right, cursor, {}, {missing}, page_size};
    auto page = answer_query(step, query, view(), room);
    if (!page && page.error() == Reject::hospital_busy && analyse()) page = answer_query(step, query, view(), room);
    if (!page) return page;
    cursor = page->cursor;
    if (page->is_from_beginning) listed.clear();
    for (const CatalogueItem& item : page->items.items) listed[item.place] = item;
    return page;
  }
  // Refreshes, and returns a sign for each record: x current, c corrected, w withdrawn, n withdrawal, e erased, g gone, and -
  // if it is not listed. Under a catalogue grant, it also expects that the reader can decrypt every current record.
  std::string states() {
    EXPECT_FALSE(ask().value().has_more);
    const PatientFile file(step, hospital, patient);
    std::string all;
    for (const FileRecord& record : file.records())
      all += std::string_view("-xcwneg").at(listed.contains(record.place) ? static_cast<std::size_t>(listed.at(record.place).state) : 0);
    if (right != grant_right_id(patient, policy_hash(policy)) || !is_catalogue_grant(policy)) return all;
    const std::string readable = decryptable();
    for (std::size_t i = 0; i < all.size(); ++i) EXPECT_TRUE(readable.at(i) == 'x' || (all[i] != 'x' && all[i] != 'n')) << "record " << i;
    return all;
  }
  // Returns x for each record that the reader could decrypt if the hospital sent it without any check of coverage, and - for the others.
  [[nodiscard]] std::string decryptable() const {
    const PatientFile file(step, hospital, patient);
    std::vector<RecordPlace> places;
    std::ranges::transform(file.records(), std::back_inserter(places), &FileRecord::place);
    const auto circumstances = circumstances_of(step, policy, open, places);
    std::string all;
    for (std::size_t i = 0; i < places.size(); ++i) all += can_decrypt(open, places[i], circumstances[i]) ? 'x' : '-';
    return all;
  }
  [[nodiscard]] std::vector<HeldBackReason> reasons() const {
    const HeldBack found = held_back(step, policy, now).value();
    std::vector<HeldBackReason> all;
    std::ranges::transform(found.records.items, std::back_inserter(all), &HeldBackRecord::reason);
    return all;
  }
};

}  // namespace caduceus::roles
