// Decides whose missing care an import has brought (docs/protocol.md §4, "Care that a hospital has not stored").
#pragma once

#include <map>
#include <set>
#include <span>

#include "core/base/identity.h"

namespace caduceus::importing {

// Members are named by to_string() of their identity. Items go to the node in parts, each of which has one member as its owner.
class ResentCare {
 public:
  // `awaited` are the patients whose care was missing when the import began.
  explicit ResentCare(std::span<const Identity> awaited);

  // Notes that parts of this owner have records of a member. A file of messages may be about several members.
  void add(const std::string& member, const std::string& owner);
  // Notes that the node has not taken an item of this owner. An empty owner stands for an item that may be anybody's.
  void add_refusal(const std::string& owner) { refused_.insert(owner); }

  struct Verdict {
    std::vector<Identity> settled;  // all of whose items were taken
    std::size_t unsettled = 0;  // awaited patients with records in the import, of which some may be lost
  };
  // REQUIRES: all parts were sent.
  [[nodiscard]] Verdict verdict() const;

 private:
  struct Awaited {
    Identity patient;
    std::set<std::string> owners{};
  };

  std::map<std::string, Awaited> awaited_;
  std::set<std::string> refused_;
};

}  // namespace caduceus::importing
