// Brings one patient's excerpts up to date (core/roles/hospital/emergency/own_excerpts.h). A patient has one update at a time, but an
// update that waits for an analysis lets the others pass.
#pragma once

#include <deque>
#include <map>

#include "core/roles/hospital/emergency/own_excerpts.h"
#include "host/hospital/records/analyses.h"

namespace caduceus {

class ExcerptUpdates {
 public:
  enum class Cause : std::uint8_t {
    urgent,  // serves the urgent queue, and hardly waits for an analysis
    gathered,  // serves both queues
    comparison,  // looks at the whole file even if the patient is not queued, at low priority
  };
  using Then = std::function<void(bool has_succeeded)>;

  // REQUIRES: both outlive it.
  ExcerptUpdates(RecordContext& context, RecordAnalyses& analyses) : context_(context), analyses_(analyses) {}

  // Calls `then` once, in a later turn of the loop. After a success, the list has what was queued at this call. After a failure, such
  // as a blob store that does not answer, the patient is queued.
  void run(const Identity& patient, Cause cause, Then then);
  // Does the whole update in this step, and returns true, if the patient neither has nor needs an excerpt.
  [[nodiscard]] bool settle(roles::WriteSet& step, const Identity& patient);
  // Queues the patients whose keyslots have changed on MED. Returns false if MED has jumped ahead, so that anybody's may have.
  [[nodiscard]] bool follow_med();

  // Has a worker make and sign changes with the list's next numbers, which are above `floor`. `then` has to store them at once.
  using MakeChanges = std::function<std::vector<roles::ListedChange>(std::uint64_t first)>;
  void sign_next(std::uint64_t floor, const MakeChanges& make, const std::function<void(std::vector<roles::ListedChange>)>& then);

 private:
  struct Request {
    Cause cause = Cause::urgent;
    Then then{};
    unsigned analyses = 0;
    roles::Unanalysed unanalysed = roles::Unanalysed::await;
  };
  struct Job;

  void enter(const Identity& patient, Request request);
  // Ends the patient's turn, and returns the request that had it.
  Request leave(const Identity& patient);
  void begin(const Identity& patient);
  void plan(const std::shared_ptr<Job>& job);
  void planned(const std::shared_ptr<Job>& job);
  void complete(const Job& job, std::vector<roles::ListedChange> changes);
  void await_analysis(const Identity& patient);
  void end(const Identity& patient, bool has_succeeded);
  void fail(const Identity& patient, const Then& then);
  // Returns nothing until the patient's account on MED is derived.
  [[nodiscard]] std::optional<roles::ExcerptTask> task_of(roles::WriteSet& step, const Identity& patient);

  RecordContext& context_;
  RecordAnalyses& analyses_;
  std::map<Identity, std::deque<Request>> requests_;  // the first of each patient is under way
  std::map<Identity, Height> watched_;  // patients whose keyslots can change until this block of MED is final
  std::pair<Height, Height> seen_med_;  // the newest and the final block when they were last looked at
};

}  // namespace caduceus
