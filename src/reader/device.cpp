#include "reader/device.h"

#include <fprint.h>

#include <cmath>
#include <memory>
#include <span>
#include <string_view>

namespace caduceus::reader {
namespace {

// Deadline cancels libfprint's calls after a time. Its timer runs in the main loop that those calls iterate.
class Deadline {
 public:
  explicit Deadline(unsigned seconds) : timer_(g_timeout_add(seconds * 1000, expire, cancellable_)) {}
  Deadline(const Deadline&) = delete;
  Deadline& operator=(const Deadline&) = delete;
  ~Deadline() {
    g_source_remove(timer_);
    g_object_unref(cancellable_);
  }

  [[nodiscard]] GCancellable* cancellable() const { return cancellable_; }
  [[nodiscard]] bool has_passed() const { return g_cancellable_is_cancelled(cancellable_); }

 private:
  static gboolean expire(gpointer cancellable) {
    g_cancellable_cancel(static_cast<GCancellable*>(cancellable));
    return G_SOURCE_CONTINUE;
  }

  GCancellable* cancellable_ = g_cancellable_new();
  guint timer_;
};

Problem problem_of(const GError* error) {
  // GUsb has no code for a busy device, but its messages end with libusb's error number.
  constexpr std::string_view usb_access_denied = "[-3]", usb_no_device = "[-4]", usb_busy = "[-6]";
  const std::string_view text = error->message;
  if (text.ends_with(usb_access_denied) || g_error_matches(error, G_IO_ERROR, G_IO_ERROR_PERMISSION_DENIED)) return no_permission;
  if (text.ends_with(usb_no_device) || g_error_matches(error, FP_DEVICE_ERROR, FP_DEVICE_ERROR_REMOVED)) return no_reader;
  if (text.ends_with(usb_busy) || g_error_matches(error, FP_DEVICE_ERROR, FP_DEVICE_ERROR_BUSY)) return reader_busy;
  if (g_error_matches(error, FP_DEVICE_ERROR, FP_DEVICE_ERROR_NOT_SUPPORTED)) return no_pictures;
  return reader_failed;
}

Message advice_for(int retry_code) {
  switch (retry_code) {
    case FP_DEVICE_RETRY_TOO_SHORT: return retry_slower;
    case FP_DEVICE_RETRY_CENTER_FINGER: return retry_centre;
    case FP_DEVICE_RETRY_REMOVE_FINGER: return retry_lift;
    default: return retry_unclear;
  }
}

// Copies the pixels unchanged, because libfprint has already undone a sensor's mirroring and inversion.
std::string pgm_of(FpImage* image) {
  constexpr double millimetres_per_inch = 25.4;
  const long dpi = std::lround(fp_image_get_ppmm(image) * millimetres_per_inch);
  std::string pgm = "P5\n";
  if (dpi > 0) pgm += "# dpi " + std::to_string(dpi) + "\n";
  pgm += std::to_string(fp_image_get_width(image)) + " " + std::to_string(fp_image_get_height(image)) + "\n255\n";
  gsize size = 0;
  const guchar* pixels = fp_image_get_data(image, &size);
  pgm.append(reinterpret_cast<const char*>(pixels), size);
  return pgm;
}

tl::expected<std::string, Error> capture_from(FpDevice* device, unsigned seconds, const Advise& advise) {
  const Deadline deadline(seconds);
  while (true) {
    g_autoptr(GError) error = nullptr;
    if (fp_device_open_sync(device, deadline.cancellable(), &error)) {
      g_autoptr(FpImage) image = fp_device_capture_sync(device, /*wait_for_finger=*/TRUE, deadline.cancellable(), &error);
      fp_device_close_sync(device, nullptr, nullptr);
      if (image != nullptr) return pgm_of(image);
    }
    if (deadline.has_passed()) return tl::make_unexpected(Error{no_finger});
    if (error->domain != FP_DEVICE_RETRY) return tl::make_unexpected(Error{problem_of(error), error->message});
    advise(advice_for(error->code));
  }
}

}  // namespace

std::vector<Device> connected_devices() {
  // GLib would otherwise write debug messages to standard output, into the picture.
  g_log_writer_default_set_use_stderr(TRUE);
  const std::shared_ptr<FpContext> context(fp_context_new(), g_object_unref);
  const GPtrArray* found = fp_context_get_devices(context.get());
  std::vector<Device> devices;
  for (gpointer entry : std::span(found->pdata, found->len)) {
    // The reference keeps an unplugged device valid, and the device needs its context for as long as it lives.
    const std::shared_ptr<FpDevice> device(static_cast<FpDevice*>(g_object_ref(entry)),
                                           [context](FpDevice* unused) { g_object_unref(unused); });
    devices.push_back({
        .name = fp_device_get_name(device.get()),
        .driver = fp_device_get_driver(device.get()),
        .gives_pictures = fp_device_has_feature(device.get(), FP_DEVICE_FEATURE_CAPTURE) != FALSE,
        .needs_swipe = fp_device_get_scan_type(device.get()) == FP_SCAN_TYPE_SWIPE,
        .capture = [device](unsigned seconds, const Advise& advise) { return capture_from(device.get(), seconds, advise); },
    });
  }
  return devices;
}

}  // namespace caduceus::reader
