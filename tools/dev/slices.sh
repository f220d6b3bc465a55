# shellcheck shell=bash
# The tests outside the quick tier, in slices, and how they share the machine. Sourced by ./dev.

# A slice runs in one of three lanes:
#   processes  real processes, one test at a time. They often wait.
#   computing  has no clock to miss, and runs beside the first lane at the lowest priority.
#   sanitized  is slow and has clocks. It is built in the second lane, and runs alone when both have ended.
slice_names=()
declare -A slice_lane
# define_lane LANE SLICE…
define_lane() {
  local name
  slice_names+=("${@:2}")
  for name in "${@:2}"; do slice_lane[$name]=$1; done
}
define_lane processes compat web commands custody faults chains package monitoring benchmarks ceph
define_lane computing vectors webassembly mutants injected-bugs simulators secrets core-asan
define_lane sanitized servers-asan servers-tsan

run_slice() {
  if [[ $1 == monitoring ]]; then check 'install Prometheus' install_missing prometheus; fi
  case $1 in
    vectors) check vectors ./dev vectors ;;
    core-asan)
      sanitized_programs core asan
      check libFuzzer ./dev fuzz --core --runs 2000
      ;;
    servers-asan | servers-tsan) sanitized_programs servers "${1#servers-}" ;;
    *) ctests "$1" release "CADUCEUS_SEED=$CADUCEUS_SEED ./dev test" -L "^slice\\.$1\$" ;;
  esac
}

# run_lane LANE SLICE…
run_lane() {
  local name
  for name in "${@:2}"; do
    if [[ ${slice_lane[$name]} == "$1" ]]; then run_slice "$name"; fi
  done
}

run_computing_lane() {
  local name server_programs
  mapfile -t server_programs < <(test_programs servers)
  renice -n 19 -p "$BASHPID" >/dev/null
  run_lane computing "$@"
  for name; do
    # The slice itself reports a build that fails.
    if [[ ${slice_lane[$name]} == sanitized ]]; then step "build $name" build_targets "${name#servers-}" "${server_programs[@]/%/_test}"; fi
  done
}

# run_slices SLICE…
run_slices() {
  local beside
  # In the background, sudo could not ask for a password.
  if [[ $* =~ -[at]san ]]; then check 'install Clang' install_missing "${clang_packages[@]}"; fi
  set -m # makes a group of processes, which can be ended as one
  run_computing_lane "$@" >"$(log_of beside)" 2>&1 &
  beside=$!
  set +m
  trap 'kill -- "-$beside" 2>/dev/null; exit 130' INT TERM
  run_lane processes "$@"
  headline "waiting for the slices that only compute: $(log_of beside)"
  wait "$beside" || note_failure beside - "./dev test --slice $*"
  trap - INT TERM
  run_lane sanitized "$@"
}
