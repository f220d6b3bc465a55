#include "client/network/receipt_file.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "core/base/bounded_json.h"

namespace caduceus {
namespace {

using Json = nlohmann::json;
using med::ReceiptPart;

constexpr std::string_view kind = "receipt";
constexpr std::uint64_t format = 1, short_format = 2;
constexpr std::size_t longest_way = 32;  // a tree has fewer than 2^32 leaves

template <class T>
std::string hex_of(const T& value) {
  return to_hex(encode(value));
}

Json to_json(const med::WayUp& way) {
  Json all = Json::array();
  for (const med::Sibling& one : way) all.push_back({{one.is_left ? "left" : "right", to_hex(one.hash)}});
  return all;
}

// ObjectText writes members in the order given. nlohmann's ordered_json would be a second copy of the library in the
// wallet's module.
class ObjectText {
 public:
  ObjectText& add(const char* key, const Json& value) { return add_text(key, value.dump(1)); }
  ObjectText& add_text(const char* key, const std::string& value) {
    text_.append(text_.empty() ? "{" : ",").append("\n \"").append(key).append("\": ");
    for (const char one : value) {
      text_ += one;
      if (one == '\n') text_ += ' ';
    }
    return *this;
  }
  [[nodiscard]] std::string whole() const { return text_ + "\n}"; }

 private:
  std::string text_;
};

// Each value has one text: small letters.
Checked<Bytes> bytes_of(const Json& text) {
  if (!text.is_string()) return reject(Reject::json_structure);
  const auto& digits = text.get_ref<const std::string&>();
  auto bytes = from_hex(digits);
  if (!bytes || to_hex(*bytes) != digits) return reject(Reject::not_canonical);
  return *std::move(bytes);
}

template <class T>
Checked<T> value_of(const Json& text) {
  TRY(const Bytes bytes, bytes_of(text));
  return decode<T>(bytes);
}

Checked<med::WayUp> way_of(const Json& list) {
  if (!list.is_array()) return reject(Reject::json_structure);
  if (list.size() > longest_way) return reject(Reject::too_long);
  med::WayUp way;
  for (const Json& one : list) {
    const bool is_left = one.is_object() && one.contains("left");
    if (!one.is_object() || one.size() != 1 || (!is_left && !one.contains("right"))) return reject(Reject::json_structure);
    TRY(const Bytes32 hash, value_of<Bytes32>(one.front()));
    way.push_back({is_left, hash});
  }
  return way;
}

template <class T>
Checked<std::vector<T>> list_of(const Json& list) {
  if (!list.is_array()) return reject(Reject::json_structure);
  std::vector<T> all;
  for (const Json& one : list) {
    TRY(all.emplace_back(), value_of<T>(one));
  }
  return all;
}

template <class T>
Json hex_list(const std::vector<T>& all) {
  Json list = Json::array();
  for (const T& one : all) list.push_back(hex_of(one));
  return list;
}

// All that a file says is checked: it has no other members than these.
bool has_only(const Json& object, std::initializer_list<std::string_view> keys) {
  const auto members = object.items();
  return std::all_of(members.begin(), members.end(),
                     [&](const auto& member) { return std::ranges::find(keys, std::string_view(member.key())) != keys.end(); });
}

// Returns a member, or null, which is of no kind that anything wants.
const Json& member_of(const Json& object, const char* key) {
  static const Json none;
  const auto found = object.find(key);
  return found == object.end() ? none : *found;
}

// Reads the parts in the order in which they rest on each other, and stops at the first that is none.
class ReceiptParser {
 public:
  explicit ReceiptParser(const Json& file) : file_(file) {}

  CheckedReceipt parse(const NetworkId& net) {
    const Json& above = member_of(file_, "above");
    const bool is_short = above.is_array() && !above.empty() && above.front().is_object();
    expect("version", ReceiptPart::version, is_short ? short_format : format);
    if (file_.contains("epochs")) read("epochs", ReceiptPart::epoch, receipt_.epochs, list_of<EpochEnd>);
    if (file_.contains("epochs") && receipt_.epochs.empty()) blame(ReceiptPart::epoch, Reject::not_canonical);
    expect("epoch", ReceiptPart::epoch, receipt_.epochs.size());
    expect("network", ReceiptPart::network, to_hex(net));
    if (file_.contains("anchor")) read("anchor", ReceiptPart::anchor, receipt_.anchor.emplace(), value_of<CommitProof>);
    read("block", ReceiptPart::block, receipt_.block, value_of<MblockHeader>);
    if (is_short) read("above", ReceiptPart::above, receipt_.in_chain, way_of);
    if (!is_short) read("above", ReceiptPart::above, receipt_.above, list_of<MblockHeader>);
    const Json& proof = member_of(file_, "proof");
    if (!proof.is_object() || !has_only(proof, {"terms", "in_bundle", "bundle", "in_block"})) {
      blame(ReceiptPart::proof, Reject::json_structure);
    }
    if (fault_) return tl::unexpected(*fault_);
    read(proof, "terms", ReceiptPart::proof, receipt_.terms, value_of<RecordTerms>);
    read(proof, "in_bundle", ReceiptPart::proof, receipt_.in_bundle, way_of);
    read(proof, "bundle", ReceiptPart::proof, receipt_.bundle, value_of<BundleHead>);
    read(proof, "in_block", ReceiptPart::proof, receipt_.in_block, way_of);
    read("record", ReceiptPart::record, receipt_.record, bytes_of);
    read("salt", ReceiptPart::record, receipt_.salt, value_of<Bytes32>);
    if (fault_) return tl::unexpected(*fault_);
    return std::move(receipt_);
  }

 private:
  void blame(ReceiptPart part, Reject reason) {
    if (!fault_) fault_ = med::ReceiptFault{part, reason};
  }
  void expect(const char* key, ReceiptPart part, const Json& value) {
    if (member_of(file_, key) != value) blame(part, Reject::unknown_value);
  }
  template <class T>
  void read(const Json& object, const char* key, ReceiptPart part, T& value, Checked<T> (*of)(const Json&)) {
    if (fault_) return;
    auto found = of(member_of(object, key));
    if (!found) return blame(part, found.error());
    value = *std::move(found);
  }
  template <class T>
  void read(const char* key, ReceiptPart part, T& value, Checked<T> (*of)(const Json&)) {
    read(file_, key, part, value, of);
  }

  const Json& file_;
  med::Receipt receipt_;
  std::optional<med::ReceiptFault> fault_;
};

}  // namespace

std::string receipt_text(const NetworkId& net, const med::Receipt& receipt) {
  const bool is_short = !receipt.in_chain.empty();
  ObjectText proof, file;
  proof.add("terms", hex_of(receipt.terms)).add("in_bundle", to_json(receipt.in_bundle));
  proof.add("bundle", hex_of(receipt.bundle)).add("in_block", to_json(receipt.in_block));
  file.add("caduceus", kind).add("version", is_short ? short_format : format);
  file.add("epoch", receipt.epochs.size()).add("network", to_hex(net));
  file.add("record", to_hex(receipt.record)).add("salt", to_hex(receipt.salt)).add_text("proof", proof.whole());
  file.add("block", hex_of(receipt.block)).add("above", is_short ? to_json(receipt.in_chain) : hex_list(receipt.above));
  if (receipt.anchor) file.add("anchor", hex_of(*receipt.anchor));
  if (!receipt.epochs.empty()) file.add("epochs", hex_list(receipt.epochs));
  return file.whole() + "\n";
}

CheckedReceipt parse_receipt(std::string_view text, const NetworkId& net) {
  const Json file = parse_json(text);
  const bool is_receipt =
      file.is_object() && member_of(file, "caduceus") == Json(kind) &&
      has_only(file, {"caduceus", "version", "epoch", "network", "record", "salt", "proof", "block", "above", "anchor", "epochs"});
  if (!is_receipt) return tl::unexpected(med::ReceiptFault{ReceiptPart::file, Reject::json_structure});
  return ReceiptParser(file).parse(net);
}

tl::expected<med::ReceiptStanding, med::ReceiptFault> check_receipt(const sup::Genesis& genesis, const med::Receipt& receipt) {
  return med::check({genesis.committees(), genesis.med, genesis.first_mblock()}, receipt);
}

}  // namespace caduceus
