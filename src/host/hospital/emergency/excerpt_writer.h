// Keeps the hospital's own list of excerpts current (docs/protocol.md §7, "Excerpts"). It serves the urgent queue twice a second, and
// both queues in rounds. When a round has served everybody, the list has every change that was made before that round began.
#pragma once

#include "host/hospital/emergency/excerpt_comparison.h"
#include "host/hospital/emergency/excerpt_source.h"
#include "host/hospital/emergency/lost_excerpts.h"
#include "host/hospital/state/endings.h"

namespace caduceus {

class ExcerptWriter {
 public:
  static constexpr std::chrono::milliseconds longest_gathering{20'000};

  // `gathering` is the time from one round to the next. REQUIRES: all outlive it.
  ExcerptWriter(RecordContext& context, RecordAnalyses& analyses, RecordEndings& endings, ExcerptCopies& copies, ExcerptSource& source,
                std::chrono::milliseconds gathering);

  void start();
  void on(const RecordCall& call, const roles::AskExcerptStatus& /*ask*/) {
    context_.answer(call, roles::response_with(source_.status(due())));
  }
  // Calls then(true) once the patient's excerpts have every urgent change and a holder has them, and then(false) when the patience is over.
  void when_current(const Identity& patient, std::chrono::milliseconds patience, std::function<void(bool)> then);
  // Estimates how many patients' excerpts are still to be looked at. It is 0 only if all are current.
  [[nodiscard]] std::uint64_t due();

 private:
  // Goes once through a queue, or through both.
  struct Round {
    ExcerptUpdates::Cause cause;
    Bytes prefix{};  // of its rows
    Bytes next{};  // the key at which it goes on
    Time began{};
    bool is_running = false, has_failed = false;
  };

  static constexpr std::chrono::milliseconds tick_pause{500};

  void tick();
  void look_for_news();
  void begin(Round& round);
  void advance(Round& round);

  RecordContext& context_;
  RecordEndings& endings_;
  ExcerptSource& source_;
  std::chrono::milliseconds gathering_;
  ExcerptUpdates updates_;
  ExcerptComparison comparison_{context_, updates_};
  LostExcerpts lost_;
  Round urgent_{ExcerptUpdates::Cause::urgent, encode(roles::ExcerptQueue::urgent)}, whole_{ExcerptUpdates::Cause::gathered};
  std::optional<roles::LostPeriods> compared_periods_;  // that the last comparison began with; every excerpt has them
  Time as_of_;
  std::uint64_t ticks_ = 0;
};

}  // namespace caduceus
