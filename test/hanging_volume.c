// Preloaded into a node, it simulates a volume that hangs. While the symbolic link $CADUCEUS_HANGING exists, syncs of files whose
// path contains its target do not return.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static int hangs(int file) {
  char link[64], path[4096] = "", volume[4096] = "";
  const char* const flag = getenv("CADUCEUS_HANGING");
  if (flag == NULL || readlink(flag, volume, sizeof volume - 1) <= 0) return 0;
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  return readlink(link, path, sizeof path - 1) > 0 && strstr(path, volume) != NULL;
}

static int sync_later(long call, int file) {
  while (hangs(file)) usleep(100000);
  return (int)syscall(call, file);
}

int fsync(int file) { return sync_later(SYS_fsync, file); }
int fdatasync(int file) { return sync_later(SYS_fdatasync, file); }
