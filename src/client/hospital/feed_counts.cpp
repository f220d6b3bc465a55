// caduceus hospital feeds: what became of the entries that each of the hospital's systems has sent.
#include "client/hospital/desk.h"
#include "client/hospital/intake_port.h"
#include "client/words/refusals.h"

namespace caduceus {
namespace {

struct FeedRow {
  std::string source;
  std::uint64_t written = 0, repeated = 0, not_member = 0, refused = 0;
  Time last;
  CADUCEUS_KEYS(FeedRow, source, written, repeated, not_member, refused, last);
};
struct FeedRows {
  std::vector<FeedRow> feeds;
  CADUCEUS_KEYS(FeedRows, feeds);
};

Result<Reported<FeedRows>> list_feeds(Desk& desk, const NoInput& /*input*/) {
  TRY(const Bytes answer, ask_intake(desk.records(), desk.self(), roles::ListIntakeSources{}));
  const auto sources = decode<roles::IntakeSources>(answer);
  if (!sources) return tl::unexpected(Failure::of(sources.error()));
  Reported<FeedRows> report;
  for (const roles::IntakeCounts& one : sources->items) {
    report.output.feeds.push_back({one.source.value, one.written, one.repeated, one.not_member, one.refused, one.last});
    const Failure line("{0}: {1} written, {2} repeated, {3} about people who have not joined, {4} refused; last received {5}",
                       {one.source.value, std::to_string(one.written), std::to_string(one.repeated), std::to_string(one.not_member),
                        std::to_string(one.refused), to_text(one.last)});
    report.say(in_words(desk.language(), line));
  }
  if (sources->items.empty()) report.say(desk.say(Phrase::nothing_here));
  return report;
}

}  // namespace

void add_feed_counts(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::reads, "feeds", "Count what each of the hospital's systems has sent, by outcome",
                            "hospital feeds --dir h1", list_feeds));
}

}  // namespace caduceus
