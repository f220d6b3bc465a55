#include "client/intake/intake.h"

#include <thread>

#include "client/intake/changed_results.h"
#include "client/intake/entry_writer.h"
#include "client/intake/moves.h"
#include "core/base/shown_text.h"
#include "core/clinical/original.h"
#include "core/crypto/hash.h"
#include "host/formats/any_file.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace intake {
namespace {

using Outcomes = std::vector<IntakeOutcome>;

roles::IntakeCounts counts_of(const IntakeSource& source, const Outcomes& outcomes) {
  const auto count = [&](Status status) {
    return static_cast<std::uint64_t>(std::ranges::count(outcomes, status, &IntakeOutcome::status));
  };
  return {{clinical::first_of({shown_text(source.name, IntakeSource::longest_name), "-"})},
          count(Status::written),
          count(Status::repeat) + count(Status::outdated),
          count(Status::not_member),
          count(Status::refused)};
}

// Plans and commits until no other writer comes between. Adds the number of new records to `records`.
Outcomes transact(RecordsClient& node, const Identity& hospital, const IntakeSource& source, std::size_t inputs, std::uint64_t& records,
                  const std::function<Result<Outcomes>(NodeRows&)>& plan) {
  constexpr unsigned most_attempts = 12;
  const auto attempt = [&]() -> Result<Outcomes> {
    NodeRows rows(node, hospital, source.name);
    TRY(Outcomes outcomes, plan(rows));
    TRY(const std::size_t written, std::move(rows).commit(counts_of(source, outcomes)));
    records += written;
    return outcomes;
  };
  auto done = attempt();
  for (unsigned i = 0; i < most_attempts && !done && done.error().reason == name(Reject::intake_conflict); ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(SystemRandom().bytes<1>()[0] % 32U) * i);
    done = attempt();
  }
  if (done) return *std::move(done);
  const std::string& reason = done.error().reason;
  const bool is_final = reason == name(Reject::too_long) || reason == name(Reject::hospital_gone);
  Outcomes failed(inputs, explained(is_final ? Status::refused : Status::try_again, reason, done.error(), source.language));
  return failed;
}

std::string binary_name(const Bytes32& digest) { return "Binary/" + to_hex(digest).substr(0, 32); }

std::string document_name(const std::string& key) {
  constexpr std::string_view binary = "Binary/";
  if (key.empty() || (key.starts_with(binary) && is_resource_id(key.substr(binary.size())))) return key;
  return binary_name(sha256(as_bytes(key)));
}

Version version_of(const IntakeDocument& document, const Bytes32& digest, const Subject& subject) {
  Version version{document_name(document.key), &subject, digest, digest};
  version.whole = &document.record;
  version.is_addition = document.action == IntakeDocument::Action::add;
  version.replaces = document_name(document.replaces);
  if (version.is_addition) version.name = binary_name(hash({subject.digest, as_bytes(document.key)}));
  if (document.key.empty()) version.name = binary_name(hash({subject.digest, digest}));
  return version;
}

IntakeOutcome file_document(Filing& filing, const IntakeDocument& document, Version version) {
  using enum IntakeDocument::Action;
  const Subject& subject = *version.subject;
  if (!subject.member) {
    const bool may_have_moved = subject.verdict.status == Status::not_member && document.action == replace;
    return may_have_moved ? filing.disown(version.name, {}, subject.verdict) : subject.verdict;
  }
  if (document.action == withdraw) {
    if (filing.known(version.name).state != Known::State::current || filing.is_about(version.name, &subject))
      return filing.remove(version.name);
    const Failure why("the document with this number is another patient's");
    return explained(Status::refused, "patient_other", why, filing.source().language);
  }
  if (document.action == create && !filing.may_have(version.name, version))
    version.name = binary_name(hash({subject.digest, version.digest}));
  return filing.write(std::move(version));
}

Outcomes file_documents(NodeRows& rows, Filing& filing, std::span<const IntakeDocument> documents, std::span<const Result<Bytes32>> digests,
                        std::span<const Subject> subjects) {
  std::vector<Version> versions;
  std::vector<std::string> names;
  std::vector<Bytes32> messages;
  for (std::size_t i = 0; i < documents.size(); ++i) {
    versions.push_back(version_of(documents[i], digests[i].value_or(Bytes32{}), subjects[i]));
    names.push_back(versions.back().name);
    messages.push_back(hash({rows.key_of(documents[i].message), subjects[i].digest, as_bytes(documents[i].key)}));
  }
  std::vector<Bytes32> keys = messages;
  for (const IntakeDocument& document : documents) {
    std::ranges::transform(document.orders.all, std::back_inserter(keys),
                           [&](const SentOrder& one) { return rows.key_of(one.numbers.front()); });
    std::ranges::transform(document.orders.reported, std::back_inserter(keys), [&](const auto& one) { return rows.key_of(one.first); });
  }
  rows.prefetch(std::move(keys));
  filing.prefetch(names);
  Outcomes outcomes(documents.size());
  for (std::size_t i = 0; i < documents.size(); ++i) {
    if (!digests[i]) {
      outcomes[i] = explained(Status::refused, "unreadable", digests[i].error(), filing.source().language);
    } else if (rows.get<bool>(messages[i]) && !filing.is_misfiled(names[i], subjects[i])) {
      outcomes[i] = {Status::repeat, {}, {}, names[i]};
    } else {
      outcomes[i] = file_document(filing, documents[i], versions[i]);
      if (outcomes[i].status == Status::written || outcomes[i].status == Status::not_member)
        outcomes[i] = follow_moves(rows, filing, documents[i], versions[i], outcomes[i]);
      if (outcomes[i].status == Status::written && !documents[i].orders.reported.empty())
        correct_changed_results(rows, filing, documents[i].orders, outcomes[i].location, subjects[i]);
      if (!documents[i].message.empty() && outcomes[i].status <= Status::repeat) rows.put(messages[i], true);
    }
  }
  filing.finish();
  return outcomes;
}

}  // namespace
}  // namespace intake

std::vector<IntakeOutcome> Intake::take(const IntakeSource& source, std::span<const IntakeEntry> entries, Atomicity atomicity) {
  const intake::SentEntries sent(entries, source.language);
  return intake::transact(node_, hospital_, source, entries.size(), records_written_,
                          [&](intake::NodeRows& rows) { return intake::write_entries(node_, hospital_, rows, source, sent, atomicity); });
}

std::vector<IntakeOutcome> Intake::take(const IntakeSource& source, std::span<const IntakeDocument> documents) {
  std::vector<Result<Bytes32>> digests;
  digests.reserve(documents.size());
  for (const IntakeDocument& one : documents) digests.push_back(one.digest ? *one.digest : intake::content_digest(one.record));
  const auto plan = [&](intake::NodeRows& rows) -> Result<intake::Outcomes> {
    intake::Filing filing(rows, source);
    std::vector<intake::StatedSubject> stated;
    stated.reserve(documents.size());
    for (const IntakeDocument& one : documents) stated.push_back(filing.completed(one.patient));
    TRY(const auto subjects, intake::match_subjects(node_, hospital_, rows, stated, source.language));
    return intake::file_documents(rows, filing, documents, digests, subjects);
  };
  return intake::transact(node_, hospital_, source, documents.size(), records_written_, plan);
}

void Intake::count_refusal(const IntakeSource& source) {
  intake::transact(node_, hospital_, source, 1, records_written_,
                   [](intake::NodeRows& /*rows*/) { return intake::Outcomes(1, {intake::Status::refused}); });
}

std::vector<IntakeDocument> documents_of(formats::Reading reading) {
  const auto key_of = [](const clinical::Identifier& one) {
    return one.system.empty() && one.value.empty() ? "" : one.system + "|" + one.value;
  };
  std::vector<IntakeDocument> all(reading.imported.records.size());
  for (std::size_t i = 0; i < all.size(); ++i) {
    all[i].record = std::move(reading.imported.records[i]);
    all[i].action = IntakeDocument::Action::create;
    if (i >= reading.headings.size()) continue;
    all[i].patient = reading.headings[i].patient;
    all[i].key = key_of(reading.headings[i].identity);
    all[i].replaces = key_of(reading.headings[i].replaces);
    if (reading.format != formats::Format::hl7v2) continue;
    if (const auto original = clinical::original_in(as_text(std::get<Bytes>(all[i].record.content))))
      all[i].orders = intake::orders_in(as_text(original->bytes));
    all[i].orders.is_alone = all.size() == 1;
  }
  return all;
}

}  // namespace caduceus
