// Cuts a stream of bytes into frames, and makes such a stream (docs/reference/formats.md, "Frames"). A frame is a length (4
// bytes, big-endian, not 0) and as many bytes.
#pragma once

#include <deque>
#include <memory>
#include <optional>

#include "core/base/bytes.h"
#include "core/base/result.h"

namespace caduceus {

constexpr std::size_t frame_header = 4;

// FrameReader keeps what has come of a frame until it is whole. It takes at most twice the memory of what has come, and
// 32 KiB; what a length announces takes none.
class FrameReader {
 public:
  explicit FrameReader(std::size_t limit) : limit_(limit) {}

  // Returns room for the next bytes, 16 KiB or more. filled() says how many came.
  ByteSpan room();
  void filled(std::size_t count) { end_ += count; }

  // Returns the next whole frame, or nothing yet. The stream is of no use after an error. Errors: Reject::too_short for
  // a length of 0, too_long.
  Checked<std::optional<Bytes>> next();

  // Returns true if a part of a frame has come.
  [[nodiscard]] bool inside() const { return begin_ != end_; }
  [[nodiscard]] std::size_t memory() const { return buffer_.size(); }

 private:
  std::size_t limit_;
  Bytes buffer_;
  std::size_t begin_ = 0;  // where the bytes begin that were not given out
  std::size_t end_ = 0;
};

// FrameQueue keeps what waits to be sent, the oldest first.
class FrameQueue {
 public:
  // `limit` is in bytes. Each frame counts 64 more than it has.
  explicit FrameQueue(std::size_t limit) : limit_(limit) {}

  static std::size_t cost(const Bytes& frame) { return frame.size() + 64; }

  // Adds a frame. Drops the oldest ones until there is room, but not one that has left in part.
  void push(std::shared_ptr<const Bytes> frame);
  // Appends the next bytes of the stream, until `out` has `size` bytes or all is taken.
  void take(Bytes& out, std::size_t size);
  // Takes out the oldest frame. REQUIRES: none of it has left, and the queue is not empty (CHECK).
  std::shared_ptr<const Bytes> pop();
  // Begins again after the connection broke: a frame that left in part leaves again, whole.
  void rewind() { taken_ = 0; }

  [[nodiscard]] bool empty() const { return frames_.empty(); }
  [[nodiscard]] std::size_t size() const { return frames_.size(); }

 private:
  std::deque<std::shared_ptr<const Bytes>> frames_;
  std::size_t limit_;
  std::size_t cost_ = 0;
  std::size_t taken_ = 0;  // bytes of the first frame, with its header
};

}  // namespace caduceus
