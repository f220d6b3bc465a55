#include "client/doctor/chart_cache.h"

#include "client/doctor/doctor_chart.h"

namespace caduceus {

std::shared_ptr<const DoctorChart> ChartCache::get(const std::string& scope, std::string key, Time now,
                                                   const std::function<DoctorChart(const DoctorChart* earlier)>& make) {
  expire(now);
  const std::scoped_lock lock(mutex_);
  const auto found = std::ranges::find(kept_, scope, &Kept::scope);
  if (found != kept_.end() && found->key == key) return found->chart;
  const bool is_first = found == kept_.end();
  kept_.push_front({scope, std::move(key), is_first ? now : found->made,
                    std::make_shared<const DoctorChart>(make(is_first ? nullptr : found->chart.get()))});
  if (!is_first) kept_.erase(found);
  if (kept_.size() > most_charts) kept_.pop_back();
  return kept_.front().chart;
}

void ChartCache::expire(Time now) {
  const std::scoped_lock lock(mutex_);
  kept_.remove_if([&](const Kept& one) { return distance(one.made, now) >= life; });
}

void OpenCharts::note(const Identity& patient, Time now) {
  const std::scoped_lock lock(mutex_);
  opened_[patient] = now;
}

bool OpenCharts::is_within(const Identity& patient, std::uint64_t ms, Time now) {
  const std::scoped_lock lock(mutex_);
  const auto found = opened_.find(patient);
  return found != opened_.end() && distance(found->second, now) < ms;
}

std::vector<Identity> OpenCharts::within(std::uint64_t ms, Time now) {
  const std::scoped_lock lock(mutex_);
  std::erase_if(opened_, [&](const auto& one) { return distance(one.second, now) >= ms; });
  std::vector<Identity> all;
  all.reserve(opened_.size());
  for (const auto& [patient, when] : opened_) all.push_back(patient);
  return all;
}

std::optional<PersonCache::Person> PersonCache::get(const std::string& patient, const Bytes32& key,
                                                    const std::function<std::optional<Person>()>& make) {
  std::unique_lock lock(mutex_);
  if (const auto found = kept_.find(patient); found != kept_.end() && found->second.first == key) return found->second.second;
  kept_.erase(patient);
  lock.unlock();
  std::optional<Person> made = make();
  lock.lock();
  if (!made || made->meta.size() + made->members.size() <= longest) kept_[patient] = {key, made};
  return made;
}

}  // namespace caduceus
