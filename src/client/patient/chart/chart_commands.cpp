// Shows a patient their summary, their results, or one record.
#include <nlohmann/json.hpp>

#include "client/operation/results_report.h"
#include "client/patient/consent/chosen_summary.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/records/record_readings.h"
#include "client/patient/sync/patient_sync.h"
#include "core/roles/patient/emergency/patient_index.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct SummaryInput : ListInput {
  std::filesystem::path ips;
  bool is_for_emergency = false, takes_proposal = false, has_inline_ips = false;
  RecordChoice choice;

  [[nodiscard]] bool is_chosen() const { return takes_proposal || !(choice.records + choice.add + choice.without).empty(); }
  void declare(const Command& command) {
    ListInput::declare(command);
    command.add_option("--ips", ips, "Also export an International Patient Summary (IPS, FHIR R4) to this new file"_t).makes_file();
    command.add_flag("--emergency", is_for_emergency, "Leave out what you have excluded from emergency access"_t);
    command.add_flag("--inline-ips", has_inline_ips, "With --json, also return the IPS as text"_t);
    command.add_flag("--proposed", takes_proposal, "Make a summary to hand over: leave out sensitive records unless you name them"_t);
    choice.declare(command);
  }
};
struct ShowInput : ListInput {
  std::string record;

  void declare(const Command& command) {
    ListInput::declare(command);
    command.add_option("--record", record, "The record number, such as h2:1.2"_t).required();
  }
};

struct OwnResultsInput : ListInput {
  std::string test;

  void declare(const Command& command) {
    ListInput::declare(command);
    command.add_option("--test", test, "Only tests whose name contains this text"_t);
  }
};

struct OwnResults {
  Flattened<ChartResults> results;
  std::optional<Time> as_of;
  CADUCEUS_KEYS(OwnResults, results, as_of);
};
struct OwnChart {
  Flattened<ChartSummary> chart;
  std::optional<Time> as_of;
  Omittable<std::string> ips{}, inline_ips{};
  CADUCEUS_KEYS(OwnChart, chart, as_of, ips, inline_ips);
};

Result<Reported<OwnChart>> summary(Wallet& wallet, const SummaryInput& input) {
  if (input.is_chosen() && input.is_for_emergency) return failure("--emergency cannot be combined with a choice of records."_t);
  Freshness freshness = look_first(wallet, input.is_offline);
  LongRecords long_records = input.is_offline ? LongRecords() : fetch_long_records(wallet, freshness.troubles);
  const roles::WriteSet step = wallet.step();
  const auto hidden = input.is_for_emergency ? pat::excluded_records(step) : std::set<TransactionHash>();
  TRY(const auto found, input.is_chosen() ? chosen_summary(wallet, input.choice, std::move(long_records), freshness.troubles)
                                          : shown_summary(wallet, std::move(long_records), hidden));
  const clinical::ChartPresenter presenter(found->chart);
  Reported report(OwnChart{chart_summary(presenter), freshness.as_of});
  for (const std::string& notice : release_notices(wallet)) report.say(notice);
  say_chart(presenter, report);
  if (!pat::vault_of(step))
    report.say(wallet.say("Emergency access is not set up: if you are unconscious, no doctor can find your records."_t));
  constexpr std::size_t longest_chosen_ips = 32U << 20U;  // A phone holds several copies of it in memory.
  const auto ips = [&] {
    return summary_ips(wallet, *found, report.troubles, input.is_chosen() ? longest_chosen_ips : 0, input.is_offline);
  };
  if (input.has_inline_ips) report.output.inline_ips = ips();
  if (!input.ips.empty()) {
    TRY_VOID(write_durably(input.ips, as_bytes(ips()), IfExists::fail));
    report.say(wallet.say("file"_t), input.ips.string());
    report.output.ips = input.ips.string();
    if (!input.is_chosen()) warn_of_sensitive_records(wallet, *found, report.troubles);
  }
  say_freshness(wallet, freshness, report);
  return report;
}

Result<Reported<OwnResults>> own_results(Wallet& wallet, const OwnResultsInput& input) {
  Freshness freshness = look_first(wallet, input.is_offline);
  LongRecords long_records = input.is_offline ? LongRecords() : fetch_long_records(wallet, freshness.troubles);
  const auto found = shown_summary(wallet, std::move(long_records));
  Reported<OwnResults> report;
  report.output.results = say_results(clinical::ChartPresenter(found->chart), input.test, report);
  report.output.as_of = say_freshness(wallet, freshness, report);
  return report;
}

Result<Reported<ViewedRecord>> show(Wallet& wallet, const ShowInput& input) {
  const Freshness freshness = look_first(wallet, input.is_offline);
  TRY(const pat::HeldRecord record, find_record(wallet, input.record));
  if (!reads_as_fhir(wallet.step(), record)) return failure("{0} is not a FHIR record: open its file"_t, {to_string(record.name())});
  if (input.is_offline && is_long_fhir(record)) return failure("the record was not received"_t, Reject::too_long);
  LongRecords own;
  if (is_fhir(record) && !wallet.step().get(pat::record_bytes, record.htxm())) TRY_VOID(fetch_long_record(wallet, record, own));
  const clinical::Resources resources(held_text(wallet.step(), own, record.htxm()));
  auto report = record_report(resources, source_of(wallet.step(), record, pat::revisions_of(wallet.step())),
                              shown_summary(wallet, std::move(own))->chart);
  if (const auto last = outdated_since(wallet.step(), wall_clock())) {
    const clinical::SourceFinding finding{.reason = clinical::SourceReason::not_synced, .time = seconds_at(*last)};
    report.say("! " + report.output.footnotes.emplace_back(sentence_of(clinical::Formatter(wallet.language()), finding)));
  }
  report.troubles = freshness.troubles;
  return report;
}

}  // namespace

void add_summary(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "summary", "Summarise your records: alerts, allergies, medicines, problems and results"_t,
                            "patient summary --dir pat-a", summary));
  table.push_back(operation(Effect::reads, "results", "List your results and vital signs over time, with their ranges"_t,
                            "patient results --dir pat-a --test weight", own_results));
  table.push_back(operation(Effect::reads, "show", "Show one FHIR record as readable text, with its status"_t,
                            "patient show --dir pat-a --record h1:1.2", show));
}

}  // namespace caduceus
