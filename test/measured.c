// measured PROGRAM ARGUMENT…: runs one test, and prints the processor time of all its processes as the last line on standard error.
// Servers that detach themselves count too. Those that the test leaves running are killed, so that they slow no later test.
// It ends as the test did, with the same exit status or signal.
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

static volatile pid_t test;

static void pass_on(int number) {
  if (test > 0) kill(test, number);
}

// Kills this process's children, and waits for them. Returns whether there was one: its own children are then ours.
static int kill_children(void) {
  char path[64];
  snprintf(path, sizeof path, "/proc/self/task/%d/children", getpid());
  FILE* list = fopen(path, "r");
  if (!list) return 0;
  int count = 0;
  for (pid_t child; fscanf(list, "%d", &child) == 1 && kill(child, SIGKILL) == 0; ++count) waitpid(child, NULL, 0);
  fclose(list);
  return count > 0;
}

static double seconds(struct timeval time) { return (double)time.tv_sec + (double)time.tv_usec / 1e6; }

int main(int argc, char** argv) {
  if (argc < 2) return 2;
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  test = fork();
  if (test == 0) execvp(argv[1], argv + 1);
  if (test <= 0) {
    perror(argv[1]);
    return 127;
  }
  signal(SIGINT, pass_on);
  signal(SIGTERM, pass_on);

  int status = 0;
  for (pid_t ended = 0; ended != test;) {
    ended = wait(&status);
    if (ended < 0 && errno != EINTR) return 127;
  }
  test = 0;
  while (kill_children()) continue;

  struct rusage used;
  getrusage(RUSAGE_CHILDREN, &used);
  fprintf(stderr, "\nprocessor seconds: %.2f\n", seconds(used.ru_utime) + seconds(used.ru_stime));
  if (WIFSIGNALED(status)) {
    setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});  // The test's own core dump is the useful one.
    signal(WTERMSIG(status), SIG_DFL);
    raise(WTERMSIG(status));
  }
  return WEXITSTATUS(status);
}
