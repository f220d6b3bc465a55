// Defines a std::variant that is constructed, copied, moved and destroyed by code in one source. With a plain variant of
// many alternatives, every source that sends one message compiles that code for all messages.
//
//   struct MessageKinds {
//     using Variant = std::variant<Hello, Reply>;
//   };
//   using Message = LargeVariant<MessageKinds>;
//   extern template class caduceus::LargeVariant<MessageKinds>;  // and in one source the same without `extern`
//
// It has the variant's encoding, and works with std::visit, std::get and std::get_if.
#pragma once

#include <concepts>
#include <cstddef>
#include <utility>
#include <variant>

#include "core/base/codec.h"

namespace caduceus {

// The index of T among a variant's alternatives, or their count if T is none of them.
template <class T, class Variant>
inline constexpr std::size_t alternative_index = 0;
template <class T, class... Alternatives>
inline constexpr std::size_t alternative_index<T, std::variant<Alternatives...>> = [] {
  std::size_t index = 0;
  static_cast<void>(((std::is_same_v<T, Alternatives> || (++index, false)) || ...));
  return index;
}();

template <class Kinds>
class LargeVariant : public Kinds::Variant {
 public:
  using Variant = typename Kinds::Variant;

  LargeVariant();
  template <class T>
    requires(alternative_index<T, Variant> < std::variant_size_v<Variant>)
  LargeVariant(T value) : LargeVariant(alternative_index<T, Variant>, &value) {}
  LargeVariant(const LargeVariant& other);
  LargeVariant(LargeVariant&& other) noexcept;
  LargeVariant& operator=(const LargeVariant& other);
  LargeVariant& operator=(LargeVariant&& other) noexcept;
  ~LargeVariant();

 private:
  // Moves from `value`. REQUIRES: it points to an alternative of this index.
  LargeVariant(std::size_t index, void* value);

  template <class... Alternatives>
  static void move_into(std::variant<Alternatives...>& variant, std::size_t index, void* value) {
    std::size_t next = 0;
    ((next++ == index ? void(variant.template emplace<Alternatives>() = std::move(*static_cast<Alternatives*>(value))) : void()), ...);
  }
};

template <class Kinds>
LargeVariant<Kinds>::LargeVariant() = default;
template <class Kinds>
LargeVariant<Kinds>::LargeVariant(std::size_t index, void* value) {
  move_into(*this, index, value);
}
template <class Kinds>
LargeVariant<Kinds>::LargeVariant(const LargeVariant& other) = default;
template <class Kinds>
LargeVariant<Kinds>::LargeVariant(LargeVariant&& other) noexcept = default;
template <class Kinds>
LargeVariant<Kinds>& LargeVariant<Kinds>::operator=(const LargeVariant& other) = default;
template <class Kinds>
LargeVariant<Kinds>& LargeVariant<Kinds>::operator=(LargeVariant&& other) noexcept = default;
template <class Kinds>
LargeVariant<Kinds>::~LargeVariant() = default;

template <class Kinds>
struct Codec<LargeVariant<Kinds>> : Codec<typename Kinds::Variant> {};

}  // namespace caduceus
