#include "client/doctor/hospital_watch.h"

#include <algorithm>

namespace caduceus {
namespace {

constexpr std::chrono::seconds probe_patience{5};

std::optional<roles::ProtocolNumber> probe(Client& client) {
  const auto bytes = client.call(*frame_of(Channel::request, roles::NumberedRequest{1, roles::protocol_probe()}), probe_patience);
  const auto answer = bytes ? decode<roles::NumberedResponse>(ByteView(*bytes).subspan(1)) : reject(Reject::too_short);
  if (!answer) return std::nullopt;
  const auto* const standing = std::get_if<roles::ProtocolNumber>(&answer->response);
  // An earlier release refuses, and is taken to be up to date.
  return standing != nullptr ? *standing : roles::ProtocolNumber{0, Height(UINT64_MAX), {}};
}

}  // namespace

HospitalWatch::HospitalWatch(const ChainReader& chains) {
  const Network network = chains.network();
  const std::scoped_lock lock(mutex_);
  for (const Identity& hospital : chains.hospitals()) {
    auto address = network.records_of(hospital);
    if (!address) continue;
    standings_.try_emplace(hospital);
    ClientOptions options{*std::move(address), chains.member().credentials(), Subject(hospital)};
    threads_.emplace_back(
        [this, hospital, options = std::move(options)](const std::stop_token& stop) mutable { watch(stop, hospital, std::move(options)); });
  }
}

void HospitalWatch::watch(const std::stop_token& stop, const Identity& hospital, ClientOptions options) {
  constexpr std::chrono::milliseconds pause{25};
  options.is_abandoned = [stop] { return stop.stop_requested(); };
  const auto began = Clock::now();
  auto client = Client::connect(options, probe_patience);
  const bool is_down = !client && Clock::now() - began < probe_patience;
  while (true) {
    const auto answer = client ? probe(*client) : std::nullopt;
    std::unique_lock lock(mutex_);
    Standing& standing = standings_.at(hospital);
    standing = {answer ? answer : standing.answer, !answer, is_down, standing.is_late};
    changed_.notify_all();
    if (!answer) return;
    if (!has(hospital, wanted_)) changed_.wait_for(lock, stop, pause, [] { return false; });
    if (!changed_.wait(lock, stop, [&] { return !has(hospital, wanted_); }) || stop.stop_requested()) return;
  }
}

bool HospitalWatch::has(const Identity& hospital, Height height) const {
  const auto found = standings_.find(hospital);
  if (found == standings_.end()) return false;
  const auto& answer = found->second.answer;
  return answer && answer->sup >= height;
}

std::vector<Identity> HospitalWatch::ready_first(std::vector<Identity> hospitals, std::size_t count, Height height) {
  constexpr std::chrono::milliseconds least_grace{250};
  std::unique_lock lock(mutex_);
  wanted_ = std::max(wanted_, height);
  changed_.notify_all();
  const auto is_ready = [&](const Identity& one) { return has(one, height); };
  const auto may_come = [&](const Identity& one) { return !is_ready(one) && standings_.contains(one) && !standings_.at(one).is_over; };
  // Returns the hospitals that are worth a wait since the order prefers them to one of the first `count` that are ready.
  const auto preferred = [&] {
    std::vector<Identity> all;
    std::size_t ready = 0;
    for (const Identity& one : hospitals) {
      if (is_ready(one)) ++ready;
      if (ready < count && may_come(one) && !standings_.at(one).is_late) all.push_back(one);
    }
    return all;
  };
  const auto began = Clock::now();
  changed_.wait_for(lock, probe_patience, [&] {
    return std::cmp_greater_equal(std::ranges::count_if(hospitals, is_ready), count) || std::ranges::none_of(hospitals, may_come);
  });
  const auto grace = std::clamp<Clock::duration>((Clock::now() - began) / 2, least_grace, std::chrono::seconds(1));
  changed_.wait_for(lock, grace, [&] { return preferred().empty(); });
  for (const Identity& one : preferred()) standings_.at(one).is_late = true;
  std::ranges::stable_partition(hospitals, is_ready);
  return hospitals;
}

std::set<Identity> HospitalWatch::unreachable(const sup::Committed& block) {
  constexpr std::uint64_t far = 10'000;  // ms
  const std::scoped_lock lock(mutex_);
  std::set<Identity> all;
  for (const auto& [hospital, standing] : standings_) {
    const auto& answer = standing.answer;
    // The answer of a watch that is over may be from before the block.
    const bool is_behind = answer && !standing.is_over && answer->sup < block.height && answer->sup_time + far < block.time;
    if (is_behind || (!answer && !standing.is_down)) all.insert(hospital);
  }
  return all;
}

}  // namespace caduceus
