#include "core/roles/hospital/records/feeds.h"

#include <algorithm>

#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

constexpr std::uint32_t default_silence_minutes = 24 * 60;

using FeedName = Text<1, 64>;
// Each cause has a row of its own, so that a frequent one does not displace a rare one.
using FeedCause = std::pair<FeedEvent::Kind, Text<0, FeedEvent::longest_code>>;

constexpr Table<FeedName, IntakeCounts> intake_counts{hospital_table::intake_counts};
constexpr Table<FeedName, FeedState> feed_states{hospital_table::feed_states};
constexpr Table<std::pair<FeedName, FeedCause>, FeedEvents> feed_journals{hospital_table::feed_journals};

Feed feed_named(const WriteSet& step, const FeedName& source) {
  return {step.get(intake_counts, source).value_or(IntakeCounts{source}), step.get(feed_states, source).value_or(FeedState{})};
}

void store_feed(WriteSet& step, const Feed& feed) {
  step.put(intake_counts, feed.counts.source, feed.counts);
  step.put(feed_states, feed.counts.source, feed.state);
}

void journal_feed_events(WriteSet& step, const FeedName& source, const FeedEvents& events, Time now) {
  std::map<std::pair<FeedEvent::Kind, std::string>, FeedEvents> rows;
  for (const FeedEvent& one : events.items) {
    auto& row = rows[{one.kind, one.code.value}].items;
    if (row.empty()) row = step.get(feed_journals, {source, {one.kind, one.code}}).value_or(FeedEvents{}).items;
    if (row.size() == FeedEvent::most_alike) row.erase(row.begin());
    row.emplace_back(one).time = now;
  }
  for (const auto& [cause, row] : rows) step.put(feed_journals, {source, {cause.first, {cause.second}}}, row);
}

}  // namespace

void count_feed(WriteSet& step, const WriteFeed& news, Time now) {
  const IntakeCounts& more = news.write.counts;
  const bool has_room = step.get(intake_counts, more.source) || intake_sources(step).size() < most_counted_senders;
  Feed feed = feed_named(step, has_room ? more.source : FeedName{"(others)"});
  feed.counts.written += more.written;
  feed.counts.repeated += more.repeated;
  feed.counts.not_member += more.not_member;
  feed.counts.refused += more.refused;
  feed.counts.last = now;
  feed.state.unresolved += news.unresolved;
  if (!news.is_import) feed.state.heard = now;
  // A sender whose messages were all refused may be a mistake, and is not waited for.
  if (!news.is_import && !feed.state.minutes && (more.refused == 0 || more.written > 0)) feed.state.minutes = default_silence_minutes;
  store_feed(step, feed);
  journal_feed_events(step, feed.counts.source, news.events, now);
}

std::vector<IntakeCounts> intake_sources(const WriteSet& step) {
  std::vector<IntakeCounts> all;
  step.for_each_under(intake_counts, {}, [&](const auto& /*source*/, const IntakeCounts& counts) {
    all.push_back(counts);
    return all.size() < most_intake_sources;
  });
  return all;
}

Feeds all_feeds(const WriteSet& step) {
  Feeds all;
  std::ranges::transform(intake_sources(step), std::back_inserter(all.items),
                         [&](const IntakeCounts& one) { return Feed{one, step.get(feed_states, one.source).value_or(FeedState{})}; });
  return all;
}

std::optional<FeedSilence> feed_silence(const WriteSet& step, Time now) {
  constexpr std::uint64_t least_regular_entries = 100, longest_outage = 30ULL * 86'400'000;
  const auto rank = [](const FeedSilence& one) { return std::pair(!one.is_outage, one.since); };
  std::optional<FeedSilence> worst;
  const Feeds feeds = all_feeds(step);
  for (const auto& [counts, state] : feeds.items) {
    if (!state.is_silent(now)) continue;
    const bool is_regular = state.minutes != default_silence_minutes || counts.written + counts.not_member >= least_regular_entries;
    const FeedSilence one{state.heard, is_regular && now <= state.heard + longest_outage};
    if (!worst || rank(one) < rank(*worst)) worst = one;
  }
  return worst;
}

Checked<Feeds> handle(const RequestContext& context, const ListFeeds& /*request*/) { return all_feeds(context.step); }

Checked<FeedEvents> handle(const RequestContext& context, const ListFeedEvents& request) {
  FeedEvents all;
  context.step.for_each_under(feed_journals, encode(request.source), [&](const auto& /*key*/, const FeedEvents& row) {
    all.items.insert(all.items.end(), row.items.rbegin(), row.items.rend());
    return all.items.size() + FeedEvent::most_alike <= most_feed_events;
  });
  return all;
}

Checked<Feed> handle(const RequestContext& context, const WatchFeed& request) {
  Feed feed = feed_named(context.step, request.source);
  feed.state.minutes = request.minutes;
  if (feed.state.heard == Time{}) feed.state.heard = context.now;
  store_feed(context.step, feed);
  return feed;
}

}  // namespace caduceus::roles
