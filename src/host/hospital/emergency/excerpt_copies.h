// Keeps this hospital's copies of other members' lists of excerpts current (docs/protocol.md §7, "Excerpts"). It asks a list's keeper
// for changes every two seconds, and other members while the keeper does not answer. A round without news writes nothing.
#pragma once

#include <map>
#include <set>

#include "core/roles/excerpt_holders.h"
#include "core/roles/hospital/state/excerpt_list.h"
#include "host/hospital/state/record_context.h"

namespace caduceus {

class ExcerptCopies {
 public:
  static constexpr std::chrono::milliseconds pause{2000};  // between rounds

  // REQUIRES: the context outlives it.
  explicit ExcerptCopies(RecordContext& context) : context_(context) {}

  void start();
  void connected(const Identity& member, PeerId peer);
  void disconnected(const Identity& member) { peers_.erase(member); }
  void on_response(const Identity& member, const roles::NumberedResponse& response);

  // Asks a member for the changes to any list. `then` is called once and later, with nothing after a refusal or eight seconds of silence.
  // The changes are not verified.
  using Answered = std::function<void(std::optional<roles::ExcerptChanges>)>;
  void ask(const Identity& member, const roles::AskExcerptChanges& question, Answered then);
  // Begins a round for this list now, or after the one that is under way.
  void refresh(const Identity& hospital);

  // Reads from SUP who signs and holds a hospital's list.
  [[nodiscard]] roles::ExcerptParties parties_of(const Identity& hospital) const;
  // Says whether, within a minute, this holder has read the list to its end, or has asked its keeper and the other holder in vain.
  [[nodiscard]] bool may_serve(const Identity& hospital) const;
  // Returns the time before which all changes to the hospital's files are in this copy.
  [[nodiscard]] Time as_of(const Identity& hospital) const;

 private:
  static constexpr std::uint64_t longest_unchecked = 60'000;  // ms

  class Round;
  struct Copy {
    std::map<Identity, std::uint64_t> cursors{};  // at other members than the keeper
    Time as_of{};
    std::optional<Time> checked{};  // when the last complete round asked the keeper
    bool is_in_round = false, wants_round = false, has_warned = false;
  };
  struct Question {
    Identity member;
    roles::AskExcerptChanges asked;
    Answered then;
  };

  void tick();
  void begin_round(const Identity& hospital, roles::ExcerptParties parties);
  // A question for a member that is not connected waits until it is.
  void send(std::uint64_t request, const Question& question);

  RecordContext& context_;
  std::map<Identity, PeerId> peers_;
  std::map<Identity, Copy> copies_;
  std::map<std::uint64_t, Question> questions_;
  std::uint64_t last_request_ = 1ULL << 62U;  // no other service's requests have numbers near this one
};

}  // namespace caduceus
