#include "client/intake/intake.h"

#include <thread>

#include "client/intake/entry_writer.h"
#include "client/intake/missed_updates.h"
#include "client/intake/versions.h"
#include "core/base/shown_text.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace intake {
namespace {

using Outcomes = std::vector<IntakeOutcome>;

// Leaves out what needs nobody's attention, and the minor flaws that some systems have in every resource.
std::optional<roles::FeedEvent::Kind> journal_kind(const IntakeOutcome& outcome) {
  using enum roles::FeedEvent::Kind;
  if (outcome.status == Status::try_again || outcome.code == "transaction_failed") return std::nullopt;
  if (outcome.status >= Status::unresolved) return outcome.status == Status::refused ? refused : unresolved;
  return clinical::is_among(outcome.code, {"", "not_member", "outdated", "invalid"}) ? std::nullopt : std::optional(warning);
}

roles::WriteFeed news_of(const IntakeSource& source, const Outcomes& outcomes, const clinical::Texts& items) {
  using Event = roles::FeedEvent;
  const auto count = [&](Status status) {
    return static_cast<std::uint64_t>(std::ranges::count(outcomes, status, &IntakeOutcome::status));
  };
  const std::string sender = shown_text(clinical::first_of({source.sender, source.name}), IntakeSource::longest_name);
  roles::WriteFeed news{{}, source.is_back_catalogue, count(Status::unresolved)};
  news.write.counts = {{clinical::first_of({sender, "-"})},
                       count(Status::written),
                       count(Status::repeat) + count(Status::outdated),
                       count(Status::not_member),
                       count(Status::refused)};
  std::map<std::string, std::size_t> alike;
  // An import has a report of its own.
  for (std::size_t i = 0; i < outcomes.size() && !news.is_import; ++i) {
    const bool has_left_chart = outcomes[i].is_update && outcomes[i].status != Status::written;
    const std::string code = has_left_chart ? "moved" : outcomes[i].code;
    const auto kind = journal_kind({outcomes[i].status, code});
    if (!kind || ++alike[code] > Event::most_alike) continue;
    news.events.items.push_back({*kind, {shown_text(code, Event::longest_code)}, {shown_text(items[i], Event::longest_item)}});
  }
  return news;
}

void count_only(const OwnNode& node, const IntakeSource& source, const Outcomes& outcomes, const clinical::Texts& items) {
  std::ignore = NodeRows(node, source.name).commit(news_of(source, outcomes, items));
}

// A sender that retried the update of a damaged record would hold up its whole queue. So the refusal is final, once the charts warn.
Result<Outcomes> refuse_for_damage(const NodeRows& tried, const IntakeSource& source, const clinical::Texts& items, const Outcomes& planned,
                                   const MissedUpdates::Digests& digest_of) {
  std::set<Identity> patients = tried.owners_of_damaged();
  // History that is not imported yet makes no chart outdated.
  if (!source.is_back_catalogue) patients.insert(tried.recipients().begin(), tried.recipients().end());
  NodeRows rows(tried.node(), source.name);
  MissedUpdates(rows, digest_of).add(planned, patients);
  const Failure why = Failure::of(Reject::record_damaged);
  Outcomes refused(items.size(), explained(Status::refused, why.reason, why, source.language));
  TRY_VOID(std::move(rows).commit(news_of(source, refused, items)));
  return refused;
}

// Plans and commits until no other writer comes between. `items` name the inputs. Adds the number of new records to `records`.
Outcomes transact(const OwnNode& node, const IntakeSource& source, const clinical::Texts& items, std::uint64_t& records,
                  const MissedUpdates::Digests& digest_of, const std::function<Result<Outcomes>(NodeRows&)>& plan) {
  constexpr unsigned most_attempts = 12;
  const auto attempt = [&]() -> Result<Outcomes> {
    NodeRows rows(node, source.name);
    MissedUpdates missed(rows, digest_of);
    TRY(Outcomes outcomes, plan(rows));
    if (!rows.owners_of_damaged().empty()) return refuse_for_damage(rows, source, items, outcomes, digest_of);
    missed.settle(outcomes);
    TRY(const std::size_t written, std::move(rows).commit(news_of(source, outcomes, items)));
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
  const bool is_too_large = reason == "too_large";  // no refusal of the node's, so it has words of its own
  const Failure why = is_too_large ? Failure(done.error().pattern) : done.error();
  const bool is_final =
      is_too_large || reason == name(Reject::record_damaged) || reason == name(Reject::too_long) || reason == name(Reject::hospital_gone);
  Outcomes failed(items.size(), explained(is_final ? Status::refused : Status::try_again, reason, why, source.language));
  if (is_final) count_only(node, source, failed, items);
  return failed;
}

Result<Outcomes> write_documents(NodeRows& rows, const IntakeSource& source, std::span<const IntakeDocument> documents,
                                 std::span<const Result<Bytes32>> read) {
  Filing filing(rows, source);
  std::vector<StatedSubject> stated;
  stated.reserve(documents.size());
  for (const IntakeDocument& one : documents) stated.push_back(filing.completed(one.patient));
  TRY(auto subjects, match_subjects(rows, stated, source));
  std::vector<Wrapper> wrappers;
  std::vector<Bytes32> digests;
  for (std::size_t i = 0; i < documents.size(); ++i) {
    if (!read[i]) subjects[i] = {{}, explained(Status::refused, "unreadable", read[i].error(), source.language)};
    if (documents[i].orders.revises) subjects[i].has_left = false;  // A corrected result is a message of its own.
    digests.push_back(read[i].value_or(Bytes32{}));
    wrappers.push_back({&subjects[i], documents[i].enclosed});
  }
  TRY(const auto wrong, wrappers_of_others(rows.node(), wrappers));
  for (std::size_t i = 0; i < documents.size(); ++i) {
    if (documents[i].is_partly_unread && subjects[i].member) subjects[i].verdict = partly_unread(source.language);
    if (documents[i].has_links && subjects[i].member)
      subjects[i].verdict = explained(Status::written, "link_only", formats::link_only_warning(), source.language);
  }
  for (const std::size_t i : wrong) subjects[i] = enclosing_another(source.language);
  Outcomes outcomes = Versions(rows, filing).take(documents, digests, subjects);
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    if (outcomes[i].status != Status::written || !documents[i].key.starts_with("Binary/") || filing.label(documents[i].key, subjects[i]))
      continue;
    const IntakeOutcome warning = label_not_inherited(source.language);
    std::tie(outcomes[i].code, outcomes[i].why) = std::tie(warning.code, warning.why);
  }
  filing.finish();
  return outcomes;
}

}  // namespace
}  // namespace intake

std::vector<IntakeOutcome> Intake::take(const IntakeSource& source, std::span<const IntakeEntry> entries, Atomicity atomicity) {
  const intake::SentEntries sent(entries, source.language, source.charset);
  clinical::Texts items;
  items.reserve(entries.size());
  for (const intake::SentEntry& one : sent.all) items.push_back(clinical::joined({one.resource().type, one.resource().id}, "/"));
  const auto digest_of = [&](std::size_t i) { return intake::InputDigest::of(sent.all[i]); };
  return intake::transact(node_, source, items, records_written_, digest_of,
                          [&](intake::NodeRows& rows) { return intake::write_entries(rows, source, sent, atomicity); });
}

std::vector<IntakeOutcome> Intake::take(const IntakeSource& source, std::span<const IntakeDocument> documents) {
  std::vector<Result<Bytes32>> digests;
  clinical::Texts items;
  for (const IntakeDocument& one : documents) {
    digests.push_back(one.digest ? *one.digest : intake::document_digest(one.record));
    items.push_back(one.item);
  }
  const auto digest_of = [&](std::size_t i) { return intake::InputDigest::of(documents[i], digests[i].value_or(Bytes32{})); };
  return intake::transact(node_, source, items, records_written_, digest_of,
                          [&](intake::NodeRows& rows) { return intake::write_documents(rows, source, documents, digests); });
}

void Intake::count(const IntakeSource& source, const std::optional<IntakeOutcome>& outcome, const std::string& item) {
  intake::count_only(node_, source, outcome ? intake::Outcomes{*outcome} : intake::Outcomes(), {item});
}

}  // namespace caduceus
