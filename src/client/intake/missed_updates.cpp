#include "client/intake/missed_updates.h"

#include <nlohmann/json.hpp>

#include "client/intake/versions.h"
#include "core/base/bounded_json.h"
#include "core/clinical/read/topics.h"
#include "core/clinical/text/dates.h"
#include "core/crypto/primitives/hash.h"
#include "host/fhir/visits.h"
#include "host/runtime/system.h"

namespace caduceus::intake {
namespace {

struct MissedCall {
  List<InputDigest, roles::WriteIntake::most> inputs{};  // that have not come again
  List<Bytes32, roles::WriteIntake::most> alerts{};  // the rows of their records

  static auto fields(auto& self, auto visit) { return visit(self.inputs, self.alerts); }
};
using MissedCalls = List<MissedCall, roles::WriteIntake::most>;  // the oldest first

ByteArray<8> shortened_digest(const Bytes32& digest) { return decode<ByteArray<8>>(ByteView(digest).first(8)).value(); }

// The text names nothing of the update, which a reader may have no right to know.
fhir::Emr missed_update_alert(const Bytes32& key) {
  const std::string day = clinical::day_at(static_cast<clinical::Seconds>(wall_clock().value() / 1000));
  nlohmann::json flag{{"resourceType", "Flag"}, {"id", to_hex(key).substr(0, 32)}, {"status", "active"}};
  flag["subject"]["reference"] = subject_reference;
  flag["code"]["coding"][0] = {{"system", clinical::gap_alert_system}, {"code", "missed-update"}};
  flag["code"]["text"] = "Hospital updates missing since " + day + ": confirm medicines, allergies and results / 医院自 " + day +
                         " 起有更新未能保存，请核实用药、过敏和检查结果";
  std::vector<fhir::Accepted> resources;
  for (const std::string& text : {std::string(R"({"resourceType":"Patient","id":"subject"})"), flag.dump()}) {
    fhir::Accepted& one = resources.emplace_back();
    one.resource = fhir::read_resource(parse_json(text), text);
    one.full_url = "caduceus://alerts/" + name_of(one.resource);
  }
  fhir::Emr record = fhir::record_of(resources);
  record.title = "Hospital updates missing / 医院更新缺失";
  return record;
}

fhir::Emr missed_update_withdrawal() {
  const std::string text = "The hospital has now stored the updates that were missing.\n\n此前缺失的医院更新现已保存。\n";
  fhir::Emr notice;
  notice.title = "Missing updates received / 缺失的更新已补齐";
  notice.media_type = "text/plain";
  notice.content = Bytes(text.begin(), text.end());
  return notice;
}

std::set<Bytes32> alerts_in(const MissedCalls& calls) {
  std::set<Bytes32> all;
  for (const MissedCall& call : calls.items) all.insert(call.alerts.items.begin(), call.alerts.items.end());
  return all;
}

// The alerts of a call that no longer fits are forgotten with it, so nothing withdraws them.
void fit_missed_calls(MissedCalls& calls) {
  while (encode(calls).size() > roles::most_intake_note) {
    const std::set lasting(calls.items.front().alerts.items.begin(), calls.items.front().alerts.items.end());
    for (MissedCall& call : calls.items) std::erase_if(call.alerts.items, [&](const Bytes32& key) { return lasting.contains(key); });
    std::erase_if(calls.items, [](const MissedCall& call) { return call.alerts.items.empty(); });
  }
}

// An update can also take an entry out of a chart, as somebody else's.
bool is_taken_input(const IntakeOutcome& outcome) { return outcome.status <= Status::outdated || outcome.is_update; }

// A missed version that comes again settles the earlier ones, and not the later ones. Any other new version settles all.
void forget_taken_inputs(MissedCalls& calls, std::span<const IntakeOutcome> outcomes, const MissedUpdates::Digests& digest_of) {
  std::set<ByteArray<8>> missed;
  for (const MissedCall& call : calls.items) {
    for (const InputDigest& one : call.inputs.items) missed.insert(one.content);
  }
  std::set<ByteArray<8>> contents;
  std::set<ByteArray<8>> names;
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    if (!is_taken_input(outcomes[i])) continue;
    const InputDigest taken = digest_of(i);
    contents.insert(taken.content);
    if (outcomes[i].status == Status::written && !missed.contains(taken.content)) names.insert(taken.name);
  }
  for (std::size_t i = calls.items.size(); i-- > 0;) {
    std::vector<InputDigest>& inputs = calls.items[i].inputs.items;
    for (const InputDigest& one : inputs) {
      if (contents.contains(one.content)) names.insert(one.name);
    }
    std::erase_if(inputs, [&](const InputDigest& one) { return names.contains(one.name); });
  }
}

}  // namespace

InputDigest InputDigest::of(const SentEntry& entry) {
  const std::string target = entry.has_trusted_id ? name_of(entry.resource()) : entry.condition;
  const Bytes32 whole = hash({as_bytes(target), entry.is_written() ? resource_digest(entry.resource().text) : Bytes32{}});
  return {shortened_digest(target.empty() ? whole : sha256(as_bytes(target))), shortened_digest(whole)};
}

InputDigest InputDigest::of(const IntakeDocument& document, const Bytes32& digest) {
  const Bytes32 whole = hash({digest, as_bytes(document.key), as_bytes(document.patient.name()), as_bytes(document.patient.birth_date)});
  return {shortened_digest(whole), shortened_digest(whole)};
}

MissedUpdates::MissedUpdates(NodeRows& rows, Digests digest_of)
    : rows_(rows), digest_of_(std::move(digest_of)), key_(rows.key_of("missed updates")) {
  rows.prefetch_later(key_);
}

void MissedUpdates::add(std::span<const IntakeOutcome> planned, const std::set<Identity>& patients) {
  auto calls = rows_.get<MissedCalls>(key_);
  const std::set<Bytes32> keys = alerts_in(calls);
  rows_.prefetch({keys.begin(), keys.end()});
  std::map<Identity, Bytes32> alerts;
  for (const Bytes32& key : keys) {
    if (const auto& record = rows_.record_at(key)) alerts.emplace(record->patient, key);
  }
  MissedCall call;
  for (const Identity& patient : patients) {
    const auto [alert, is_new] = alerts.try_emplace(patient, rows_.new_key());
    if (is_new) rows_.put_record(alert->second, patient, missed_update_alert(alert->second), false);
    call.alerts.items.push_back(alert->second);
  }
  const bool has_taken = std::ranges::any_of(planned, is_taken_input);
  for (std::size_t i = 0; i < planned.size(); ++i) {
    if (is_taken_input(planned[i]) || !has_taken) call.inputs.items.push_back(digest_of_(i));
  }
  std::erase_if(calls.items, [&](const MissedCall& one) { return one.inputs == call.inputs && one.alerts == call.alerts; });
  calls.items.push_back(std::move(call));
  fit_missed_calls(calls);
  rows_.put(key_, calls);
}

void MissedUpdates::settle(std::span<const IntakeOutcome> outcomes) {
  auto calls = rows_.get<MissedCalls>(key_);
  if (calls.items.empty()) return;
  std::set<Bytes32> settled = alerts_in(calls);
  forget_taken_inputs(calls, outcomes, digest_of_);
  std::erase_if(calls.items, [](const MissedCall& call) { return call.inputs.items.empty(); });
  for (const Bytes32& key : alerts_in(calls)) settled.erase(key);
  rows_.prefetch({settled.begin(), settled.end()});
  for (const Bytes32& key : settled) {
    const auto& record = rows_.record_at(key);
    if (record && record->is_moving) {
      calls.items.emplace_back().alerts.items.push_back(key);  // A later call withdraws it.
    } else if (record) {
      rows_.put_record(key, record->patient, missed_update_withdrawal(), true);
    }
  }
  fit_missed_calls(calls);
  rows_.put(key_, calls);
}

}  // namespace caduceus::intake
