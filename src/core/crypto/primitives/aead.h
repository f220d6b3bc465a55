// Sealed data: AES-256-GCM (docs/protocol.md, "Sealing"). Short messages in one piece under a fresh nonce; long records in 64 KiB
// chunks that carry their place and which is the last (STREAM: Hoang, Reyhanitabar, Rogaway and Vizár, 2015), in constant memory.
#pragma once

#include <memory>
#include <optional>

#include "core/base/rng.h"
#include "core/base/secret.h"

struct evp_cipher_ctx_st;

namespace caduceus {

constexpr std::size_t aead_nonce_size = 12;
constexpr std::size_t aead_tag_size = 16;

// nonce ‖ ciphertext ‖ tag. `associated` is bound but not sent.
[[nodiscard]] Bytes seal(const SecretKey& key, ByteView associated, ByteView plain, Rng& rng);
// Reject::truncated, sealed_invalid.
[[nodiscard]] Checked<SecretBytes> open(const SecretKey& key, ByteView associated, ByteView sealed);

constexpr std::size_t stream_header_size = 7;
constexpr std::size_t stream_chunk_size = 65'536;                              // in the clear
constexpr std::size_t stream_sealed_chunk_size = stream_chunk_size + aead_tag_size;

// One stream's cipher: what sealing and opening share.
class StreamCipher {
 protected:
  StreamCipher(const SecretKey& key, ByteView associated, const ByteArray<stream_header_size>& header, bool sealing);
  // The nonce of this chunk, and the associated data, put into the context.
  void start_chunk(std::uint32_t index, bool last);

  struct Free {
    void operator()(evp_cipher_ctx_st* context) const;
  };
  std::unique_ptr<evp_cipher_ctx_st, Free> context_;
  Bytes associated_;
  ByteArray<aead_nonce_size> nonce_{};
  std::uint32_t index_ = 0;  // of the next chunk
  bool finished_ = false;
};

// Seals a stream under a key that seals no other under this header: the header, then each chunk in turn. All but the last are stream_chunk_size
// long, the last is shorter or as long, and empty only when it is the first. 2^32 chunks at most (CHECK for all of this).
class StreamSealer : private StreamCipher {
 public:
  StreamSealer(const SecretKey& key, ByteView associated, const ByteArray<stream_header_size>& header);
  // Writes plain.size() + aead_tag_size bytes to `out`, which has that room.
  void seal_chunk(ByteView plain, bool last, ByteSpan out);
};

// Opens it again. `last` is what the reader sees: that no data follows.
class StreamOpener : private StreamCipher {
 public:
  StreamOpener(const SecretKey& key, ByteView associated, const ByteArray<stream_header_size>& header);
  // Writes sealed.size() − aead_tag_size bytes to `out`; nothing of it may be used unless this succeeds.
  // Reject::truncated, too_long, stream_truncated, stream_after_last, sealed_invalid, not_canonical (an empty last chunk after others).
  [[nodiscard]] Checked<void> open_chunk(ByteView sealed, bool last, ByteSpan out);
  [[nodiscard]] bool finished() const { return finished_; }
  // Makes the chunk of this index the next one, for a reader that wants only a range.
  void seek(std::uint32_t index) {
    index_ = index;
    finished_ = false;
  }

 private:
  bool opens(ByteView sealed, bool last, ByteSpan out);
};

// A whole stream in memory: header and chunks.
[[nodiscard]] Bytes seal_stream(const SecretKey& key, ByteView associated, ByteView plain, const ByteArray<stream_header_size>& header);
[[nodiscard]] inline Bytes seal_stream(const SecretKey& key, ByteView associated, ByteView plain, Rng& rng) {
  return seal_stream(key, associated, plain, rng.bytes<stream_header_size>());
}
[[nodiscard]] Checked<SecretBytes> open_stream(const SecretKey& key, ByteView associated, ByteView sealed);

// Header and chunks of a stream of so many bytes in the clear.
constexpr std::uint64_t sealed_stream_size(std::uint64_t plain) {
  const std::uint64_t chunks = plain == 0 ? 1 : (plain + stream_chunk_size - 1) / stream_chunk_size;
  return stream_header_size + plain + chunks * aead_tag_size;
}
// Bytes in the clear of a stream that has so many, at least those of an empty one.
constexpr std::uint64_t plain_stream_size(std::uint64_t sealed) {
  const std::uint64_t chunks_size = sealed - stream_header_size;
  const std::uint64_t chunks = chunks_size / stream_sealed_chunk_size + (chunks_size % stream_sealed_chunk_size == 0 ? 0 : 1);
  return chunks_size - chunks * aead_tag_size;
}

// Pieces put together to units of a length that who takes them knows.
class PieceBuffer {
 public:
  // The next `unit` bytes, taken off `piece` and off what was kept of those before; nothing when they are not there yet, and then the
  // piece is kept. The view ends with the next call, or with the piece.
  std::optional<ByteView> take(ByteView& piece, std::size_t unit);

 private:
  SecretBytes kept_;
  bool given_ = false;
};

// PieceSealer and PieceOpener take a stream whose bytes come in pieces of any length, while its whole length is known
// beforehand: a long record on its way to or from a disk or a network, in constant memory.
//
// Seals what comes in pieces; byte for byte what seal_stream() makes of the whole. The header is as for StreamSealer.
class PieceSealer {
 public:
  PieceSealer(const SecretKey& key, ByteView associated, const ByteArray<stream_header_size>& header, std::uint64_t size);
  // Appends to `out` what can be sealed by now. At most left() bytes (CHECK). A stream of 0 bytes is made by one empty piece.
  void add(ByteView piece, Bytes& out);
  // Bytes that are still to come.
  [[nodiscard]] std::uint64_t left() const { return left_; }

 private:
  StreamSealer sealer_;
  Bytes header_;  // until it is written
  std::uint64_t left_;
  std::uint64_t unsealed_;
  PieceBuffer pieces_;
  bool finished_ = false;
};

// Opens what comes in pieces, `sealed_size` bytes in all: so says whoever sends them, and it need not be true.
class PieceOpener {
 public:
  PieceOpener(const SecretKey& key, ByteView associated, std::uint64_t sealed_size);
  // Appends to `plain` the chunks that are whole and opened. Reject::trailing_bytes (more than was said), and as open_stream(). After a
  // refusal nothing more is to be added.
  [[nodiscard]] Checked<void> add(ByteView piece, SecretBytes& plain);
  // Whether all is opened. What ends before that was cut.
  [[nodiscard]] bool finished() const { return opener_ && opener_->finished(); }

 private:
  SecretKey key_;  // until the header is there
  Bytes associated_;
  std::optional<StreamOpener> opener_;
  std::uint64_t unopened_;
  PieceBuffer pieces_;
};

}  // namespace caduceus
