// Holds secrets in types that wipe their memory, cannot be printed or compared with ==, and are moved but not copied by
// accident.
#pragma once

#include <string.h>  // explicit_bzero

#include <memory>
#include <type_traits>
#include <utility>

#include "core/base/codec.h"

namespace caduceus {

// Overwrites memory in a way that the compiler does not leave out.
inline void wipe(void* memory, std::size_t size) {
  if (size != 0) explicit_bzero(memory, size);  // explicit_bzero() takes no null pointer, even for 0 bytes
}

// Marks an outcome of secret input as public: whether a key decoded, whether a point is the identity. Returns its
// argument. The job that follows secrets (test/secrets) links a function of its own in place of this one.
int declassify(int outcome);
// Marks bytes as public where they stand: the part of an opened message that its reader branches on.
void declassify(ByteView bytes);

// Secret wipes the memory of its T when it is destroyed and when it is moved from. expose() is the only way in, and
// easy to search for.
template <class T>
class Secret {
  static_assert(std::is_trivially_copyable_v<T>);

 public:
  Secret() = default;
  explicit Secret(const T& value) : value_(value) {}
  Secret(const Secret&) = delete;
  Secret& operator=(const Secret&) = delete;
  Secret(Secret&& other) noexcept : value_(other.value_) { other.forget(); }
  Secret& operator=(Secret&& other) noexcept {
    if (this != &other) {
      value_ = other.value_;
      other.forget();
    }
    return *this;
  }
  ~Secret() { forget(); }

  [[nodiscard]] Secret copy() const { return Secret(value_); }
  [[nodiscard]] const T& expose() const { return value_; }
  // Gives access for filling, and for arithmetic in place, which leaves no copy behind.
  [[nodiscard]] T& expose() { return value_; }

 private:
  void forget() { wipe(&value_, sizeof value_); }

  T value_{};
};

using SecretKey = Secret<Bytes32>;

// Compares two byte strings in a time that does not depend on where they differ. It is for MACs, keys and passphrases.
bool equal_in_constant_time(ByteView a, ByteView b);

// WipingAllocator wipes memory before it frees it, so that a growing buffer leaves nothing behind.
template <class T>
struct WipingAllocator {
  using value_type = T;
  WipingAllocator() = default;
  template <class U>
  explicit WipingAllocator(const WipingAllocator<U>&) {}
  T* allocate(std::size_t n) { return std::allocator<T>().allocate(n); }
  void deallocate(T* memory, std::size_t n) {
    wipe(memory, n * sizeof(T));
    std::allocator<T>().deallocate(memory, n);
  }
  friend bool operator==(const WipingAllocator&, const WipingAllocator&) { return true; }
};

// SecretBytes holds secret bytes of any length: encoded keys, passphrases, records in the clear.
class SecretBytes {
 public:
  SecretBytes() = default;
  explicit SecretBytes(std::size_t size);
  explicit SecretBytes(ByteView bytes);
  SecretBytes(const SecretBytes&) = delete;
  SecretBytes& operator=(const SecretBytes&) = delete;
  SecretBytes(SecretBytes&&) noexcept = default;
  SecretBytes& operator=(SecretBytes&&) noexcept;
  ~SecretBytes();

  void append(ByteView bytes);
  void resize(std::size_t size);
  [[nodiscard]] std::size_t size() const { return bytes_.size(); }
  [[nodiscard]] ByteView expose() const { return bytes_; }
  [[nodiscard]] ByteSpan expose() { return bytes_; }

 private:
  std::vector<Byte, WipingAllocator<Byte>> bytes_;
};

// Wiped is a ByteArray or a Blob with secret content that has to be copied or sent in an answer, which a Secret cannot. Each copy wipes
// its own bytes. The buffers of the transport are not wiped.
template <class T>
struct Wiped : T {
  Wiped() : T{} {}
  explicit Wiped(const T& content) : T(content) {}
  Wiped(const Wiped&) = default;
  Wiped(Wiped&&) noexcept = default;
  Wiped& operator=(Wiped other) noexcept {
    std::swap(static_cast<T&>(*this), static_cast<T&>(other));
    return *this;
  }
  ~Wiped() {
    if constexpr (std::is_trivially_copyable_v<T>) {
      wipe(this->data(), this->size());
    } else {
      wipe(this->value.data(), this->value.size());
    }
  }
};
template <class T>
struct Codec<Wiped<T>> : Codec<T> {};

// SecretWriter is a Writer whose buffer is wiped. A type that holds a Secret can be written to a SecretWriter only:
// encode() does not compile for it.
class SecretWriter {
 public:
  void append(ByteView bytes) { out_.append(bytes); }
  [[nodiscard]] SecretBytes take() { return std::move(out_); }

 private:
  SecretBytes out_;
};

template <class T>
[[nodiscard]] SecretBytes encode_secret(const T& value) {
  SecretWriter writer;
  write(writer, value);
  return writer.take();
}

template <class T>
struct Codec<Secret<T>> {
  static void write(SecretWriter& writer, const Secret<T>& secret) { caduceus::write(writer, secret.expose()); }
  static Checked<void> read(Reader& reader, Secret<T>& secret) { return caduceus::read(reader, secret.expose()); }
};

}  // namespace caduceus
