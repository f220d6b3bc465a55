#include "host/hospital/records/analyses.h"

#include "core/roles/hospital/records/file_analysis.h"
#include "core/roles/hospital/records/history.h"
#include "host/formats/current_reading.h"

namespace caduceus {

void RecordAnalyses::run(const Identity& patient, std::chrono::milliseconds longest, Then then) {
  const Then once = [pending = std::make_shared<Then>(std::move(then))](bool has_succeeded) {
    if (*pending) std::exchange(*pending, nullptr)(has_succeeded);
  };
  context_.after(longest, [once] { once(false); });
  if (!waiting_.contains(patient)) background_.push_back(patient);
  if (longest.count() > 0 && std::erase(background_, patient) > 0) awaited_.push_back(patient);
  waiting_[patient].push_back(once);
  begin_next();
}

void RecordAnalyses::run_in_background(const Identity& patient, Then then) {
  if (!waiting_.contains(patient)) background_.push_back(patient);
  waiting_[patient].push_back(std::move(then));
  begin_next();
}

void RecordAnalyses::begin_next() {
  const std::size_t running = waiting_.size() - awaited_.size() - background_.size() - std::min(slow_, most_slow);
  std::deque<Identity>& queue = awaited_.empty() && running == 0 ? background_ : awaited_;
  if (queue.empty() || running >= most_at_once) return;
  const Identity patient = std::move(queue.front());
  queue.pop_front();
  // A worker sees only what is on disk. When this empty step is there, all records and facts before it are.
  context_.write(context_.step(), [this, patient] { read_file(patient); });
}

// Reading a long file from the tables takes as long as analysing its new record, and would hold up the event loop.
void RecordAnalyses::read_file(const Identity& patient) {
  context_.work(
      [this, patient, now = context_.now()](RecordContext::Worker& /*own*/) {
        std::shared_ptr<roles::FileAnalysis> analysis;
        const auto read = context_.read_snapshot([&](const roles::WriteSet& tables) {
          analysis = std::make_shared<roles::FileAnalysis>(tables, context_.self(), patient, now);
        });
        return read ? analysis : nullptr;
      },
      [this, patient](const std::shared_ptr<roles::FileAnalysis>& analysis) { advanced(patient, analysis, analysis != nullptr); });
}

void RecordAnalyses::advance(const Identity& patient, const std::shared_ptr<roles::FileAnalysis>& analysis) {
  const auto read = [this](const roles::FileRecord& record) -> Checked<SecretBytes> {
    TRY(RecordBody body, context_.read_whole(record.body, record.htxm, {}));
    return std::move(body.emr);
  };
  const auto piece = [analysis, read] { return analysis->advance(read, formats::current_reading).has_value(); };
  if (!analysis->reads_export_next()) {
    return context_.work([piece](RecordContext::Worker& /*own*/) { return piece(); },
                         [this, patient, analysis](bool has_advanced) { advanced(patient, analysis, has_advanced); });
  }
  ++slow_;
  context_.work_slowly(SlowLane::analyses, piece, [this, patient, analysis](bool has_advanced) {
    --slow_;
    advanced(patient, analysis, has_advanced);
  });
  begin_next();  // Other patients' files do not wait for this one.
}

void RecordAnalyses::advanced(const Identity& patient, const std::shared_ptr<roles::FileAnalysis>& analysis, bool has_advanced) {
  if (!has_advanced) return end(patient, false);
  if (!analysis->is_done()) return advance(patient, analysis);
  roles::WriteSet step = context_.step();
  analysis->keep(step);
  step.put(roles::changed_files, patient, Byte{1});
  context_.write(step, [] {});
  end(patient, true);
}

void RecordAnalyses::end(const Identity& patient, bool has_succeeded) {
  const auto ended = waiting_.extract(patient);
  begin_next();
  for (const Then& then : ended.mapped()) then(has_succeeded);
}

}  // namespace caduceus
