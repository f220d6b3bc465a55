// Defines the nodes of a Merkle Patricia Trie (Ethereum's Yellow Paper, appendix D). A node never changes, has its hash
// from the start, and is shared by every version that contains it. The rest of Caduceus sees patricia_trie.h only.
#pragma once

#include <array>
#include <cstring>
#include <memory>

#include "core/base/bytes.h"
#include "core/base/check.h"
#include "core/base/result.h"
#include "core/trie/rlp.h"

namespace caduceus {

// Nibbles is a view of a key as a row of half-bytes, the higher half first. The hex prefix gives such a row a byte form
// (Yellow Paper, appendix C). REQUIRES: the bytes outlive the view.
class Nibbles {
 public:
  Nibbles() = default;
  explicit Nibbles(ByteView bytes, std::size_t begin = 0) : Nibbles(bytes.data(), begin, 2 * bytes.size()) {}
  Nibbles(const Byte* bytes, std::size_t begin, std::size_t end)
      : bytes_(bytes), begin_(static_cast<std::uint32_t>(begin)), end_(static_cast<std::uint32_t>(end)) {}

  [[nodiscard]] std::size_t size() const { return end_ - begin_; }
  [[nodiscard]] bool empty() const { return begin_ == end_; }
  Byte operator[](std::size_t i) const {
    const std::size_t at = begin_ + i;
    return at % 2 == 0 ? bytes_[at / 2] >> 4 : bytes_[at / 2] & 0xf;
  }
  // Return a part of the row. REQUIRES: n ≤ size().
  [[nodiscard]] Nibbles first(std::size_t n) const { return {bytes_, begin_, begin_ + n}; }
  [[nodiscard]] Nibbles drop(std::size_t n) const { return {bytes_, begin_ + n, end_}; }

  friend std::size_t common_prefix(Nibbles a, Nibbles b);
  friend bool operator==(Nibbles a, Nibbles b) { return a.size() == b.size() && common_prefix(a, b) == a.size(); }
  friend void write_hex_prefix(ByteSpan out, Nibbles path, bool ends);

 private:
  const Byte* bytes_ = nullptr;
  std::uint32_t begin_ = 0;
  std::uint32_t end_ = 0;
};

// Returns how many half-bytes `a` and `b` have in common at their beginning.
std::size_t common_prefix(Nibbles a, Nibbles b);

// NibbleRow owns its half-bytes: at most as many as the longest key has.
class NibbleRow {
 public:
  static constexpr std::size_t most = 128;

  NibbleRow() = default;
  explicit NibbleRow(Nibbles start) { append(start); }

  // REQUIRES: size() < most (CHECK).
  void push(Byte nibble) {
    CHECK(size_ < most);
    Byte& byte = bytes_[size_ / 2];
    byte = size_ % 2 == 0 ? static_cast<Byte>(nibble << 4) : static_cast<Byte>((byte & 0xf0) | nibble);
    ++size_;
  }
  void append(Nibbles more) {
    for (std::size_t i = 0; i < more.size(); ++i) push(more[i]);
  }
  void shrink(std::size_t size) { size_ = size; }

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] Nibbles view() const { return {bytes_.data(), 0, size_}; }
  // REQUIRES: an even number of half-bytes (CHECK).
  [[nodiscard]] ByteView bytes() const {
    CHECK(size_ % 2 == 0);
    return ByteView(bytes_).first(size_ / 2);
  }

 private:
  ByteArray<most / 2> bytes_{};
  std::size_t size_ = 0;
};

// Returns how many bytes write_hex_prefix() writes. The prefix tells whether the path ends in a value, as a leaf's
// does, and whether its length is odd.
constexpr std::size_t hex_prefix_size(std::size_t nibbles) { return 1 + nibbles / 2; }
// Writes a path with its prefix. REQUIRES: `out` has hex_prefix_size(path.size()) bytes.
void write_hex_prefix(ByteSpan out, Nibbles path, bool ends);

struct HexPrefixed {
  Nibbles path;  // a view of the bytes that were read
  bool ends = false;
};
// Reads a path with its prefix. Errors: Reject::trie_node_path if there is no prefix, another than the four, padding
// that is not zero, or more than NibbleRow::most half-bytes.
[[nodiscard]] Checked<HexPrefixed> read_hex_prefix(ByteView bytes);

constexpr std::size_t most_trie_key = NibbleRow::most / 2;
constexpr std::size_t most_trie_value = 1 << 16;
// Limits a node's encoding: a branch with sixteen hashes and the longest value, which is more than a leaf can have.
constexpr std::size_t most_trie_node = most_trie_value + 1024;

// The root of an empty trie is Keccak-256 of the empty string's RLP.
constexpr Bytes32 empty_trie_root{0x56, 0xe8, 0x1f, 0x17, 0x1b, 0xcc, 0x55, 0xa6, 0xff, 0x83, 0x45, 0xe6, 0x92, 0xc0, 0xf8, 0x6e,
                                  0x5b, 0x48, 0xe0, 0x1b, 0x99, 0x6c, 0xad, 0xc0, 0x01, 0x62, 0x2f, 0xb5, 0xe3, 0x63, 0xb4, 0x21};

// TrieReference is what a parent holds of a node: the node's encoding if that is below 32 bytes, else its hash.
class TrieReference {
 public:
  explicit TrieReference(const Bytes32& hash) : bytes_(hash), size_(32) {}
  static TrieReference of(ByteView encoding);

  [[nodiscard]] bool is_hash() const { return size_ == 32; }
  [[nodiscard]] ByteView bytes() const { return ByteView(bytes_).first(size_); }
  // Returns what a root is named by: the hash, even of a short encoding.
  [[nodiscard]] Bytes32 hash() const;
  friend bool operator==(const TrieReference&, const TrieReference&) = default;

 private:
  TrieReference() = default;
  Bytes32 bytes_{};
  std::uint8_t size_ = 0;
};

struct TrieNode {
  enum class Kind : std::uint8_t { leaf, extension, branch, stored };
  Kind kind;
  TrieReference reference;
};
// A TrieNodePtr is null where there is no node.
using TrieNodePtr = std::shared_ptr<const TrieNode>;

// TrieLeaf has the rest of a key, and its value. Its encoding, in which both are, stands right behind it in memory:
// most of a trie's nodes are leaves, and this saves an allocation for each.
struct TrieLeaf : TrieNode {
  std::uint32_t size = 0;
  std::uint32_t path_at = 0;  // where the hex prefix begins
  std::uint32_t path_size = 0;
  std::uint32_t value_at = 0;

  [[nodiscard]] ByteView encoding() const { return {reinterpret_cast<const Byte*>(this + 1), size}; }
  [[nodiscard]] Nibbles path() const;
  [[nodiscard]] ByteView value() const { return encoding().subspan(value_at); }
};

// TrieExtension has the half-bytes that all keys below it have in common. Its child is a branch.
struct TrieExtension : TrieNode {
  Bytes prefixed;  // the path with its hex prefix
  TrieNodePtr child;

  [[nodiscard]] Nibbles path() const;
};

// TrieSlots are the places of a branch: a child for each next half-byte of the keys, and the value of the key that ends
// here. At least two of these seventeen are filled.
struct TrieSlots {
  std::array<TrieNodePtr, 16> children;
  Bytes value;
  friend bool operator==(const TrieSlots&, const TrieSlots&) = default;
};
struct TrieBranch : TrieNode {
  TrieSlots slots;
};

// Make a node, and hash it. REQUIRES: a path has at most NibbleRow::most half-bytes; a value has 1 to most_trie_value
// bytes, or none in a branch.
TrieNodePtr make_leaf(Nibbles path, ByteView value);
TrieNodePtr make_extension(Nibbles path, TrieNodePtr child);
TrieNodePtr make_branch(TrieSlots slots);
// Makes a node that lies in a store. Only its hash is in memory.
TrieNodePtr make_stored(const Bytes32& hash);

// Return the node as its kind. REQUIRES: the node is of this kind (CHECK).
const TrieLeaf& as_leaf(const TrieNode& node);
const TrieExtension& as_extension(const TrieNode& node);
const TrieBranch& as_branch(const TrieNode& node);

// Returns the node's RLP. REQUIRES: the node is not a stored one (CHECK).
Bytes encode_node(const TrieNode& node);

// TrieNodeView shows an encoded node without making one: it has views of the encoding's bytes.
struct TrieNodeView {
  TrieNode::Kind kind = TrieNode::Kind::leaf;  // never `stored`
  Nibbles path;                                // of a leaf or an extension
  ByteView value;                              // of a leaf or a branch; empty where the branch has none
  std::array<RlpItem, 16> children{};          // of a branch; an extension's is the first; none is an empty string
};
// Accepts exactly what encode_node() gives. A child's hash is not followed; nodes that lie inside this one are checked,
// too. Errors: as read_rlp(), and Reject::rlp_list, rlp_string, trailing_bytes, trie_node_items, trie_node_path,
// trie_node_child, trie_node_spare, trie_value.
[[nodiscard]] Checked<TrieNodeView> view_node(ByteView encoding);
// Decodes a node. Children that are hashes become `stored` nodes. Errors: as view_node().
[[nodiscard]] Checked<TrieNodePtr> decode_node(ByteView encoding);

}  // namespace caduceus
