// Reads what identifies the orders and documents of an HL7 v2 message, whichever patient it names.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/base/bytes.h"
#include "host/formats/common/text_decoding.h"

namespace caduceus::intake {

// Digests, each of which is zero if the message says too little.
struct OrderMarks {
  Bytes32 occasion{};  // of the test, the product or the type of document, and its time to the minute
  Bytes32 content{};   // of the values and their time
  Bytes32 day{}, values{};

  static auto fields(auto& self, auto visit) { return visit(self.occasion, self.content, self.day, self.values); }
};

struct SentOrder {
  std::vector<std::string> numbers{};  // its own, then that of a document that it replaces; with the sender, and the test or product
  OrderMarks marks{};
  std::string issuer{};  // the namespace of its number, unless that is the sender
  bool is_prescription = false;  // and no dispense or administration under one
};

struct SentOrders {
  std::vector<SentOrder> all{};  // without those that state no value, such as cancellations
  bool has_more = false;         // the message has other clinical content
  bool is_alone = true;          // no other patient came with it, who might share a specimen
  std::uint64_t sent = 0;        // MSH-7 in seconds
  std::set<std::pair<std::string, Bytes32>> reported{};  // the number and a digest of the time of each OBR, even a cancelled one
  bool revises = false;  // a status says that something is corrected, deleted or cancelled
  std::set<std::string> threads{};  // the results, prescriptions and documents that it begins or continues; also of a CDA document
  std::set<std::string> stated{};  // the placers' and fillers' numbers of the orders that it does not withdraw
  std::vector<std::set<std::string>> withdrawn{};  // those of each order that it withdraws
  bool only_withdraws = false;
};

// A message without results, documents, medicines or vaccinations gives only threads.
[[nodiscard]] SentOrders orders_in(std::string_view message, const formats::Decoding& decoding);

}  // namespace caduceus::intake
