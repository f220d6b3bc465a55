# shellcheck shell=bash
# Tests run in named steps. A step that fails does not stop those after it; what failed is printed last. Sourced by ./dev.

logs=build/log
times=$logs/times
# A line is: passed, skipped or unreached <TAB> what, or failed <TAB> step <TAB> test, or - for the whole step <TAB> the command that runs it again.
results=$logs/results
# A line of these two is: test <TAB> processor seconds <TAB> elapsed seconds.
measured=$logs/seconds.tsv
recorded=test/seconds.tsv
step_status=0
# With a time budget, this is the value of SECONDS at which it is used up.
deadline=''

log_of() { echo "$logs/${1// /-}.log"; }

is_late() { [[ -n $deadline ]] && ((SECONDS >= deadline)); }

# before_deadline COMMAND…: interrupts the command and all its processes when the time budget is used up.
before_deadline() {
  [[ -n $deadline ]] || { "$@"; return; }
  set -m # makes a group of processes, which can be ended as one
  "$@" &
  local group=$!
  set +m
  trap 'kill -- "-$group" 2>/dev/null' INT TERM
  while kill -0 "$group" 2>/dev/null && ! is_late; do sleep 1; done
  kill -- "-$group" 2>/dev/null || true
  wait "$group"
}

# step NAME COMMAND…: runs it in a shell of its own, leaves its exit status in step_status and its output in the log, too.
step() {
  local name=$1 started=$SECONDS
  shift
  headline "$name"
  set +e
  (set -e; before_deadline "$@") 2>&1 </dev/null | tee "$(log_of "$name")"
  step_status=${PIPESTATUS[0]}
  set -e
  printf '%5d s  %s\n' $((SECONDS - started)) "$name" >>"$times"
}

note() { echo "$1" >>"$results"; }
# note_failure STEP TEST|- AGAIN. A whole step that the deadline has cut off has not failed, but was not reached.
note_failure() {
  if [[ $2 == - ]] && is_late; then note "unreached"$'\t'"$1"; else note "failed"$'\t'"$1"$'\t'"$2"$'\t'"$3"; fi
}
count_of() { grep -c "^$1" "$results" || true; }

# check STEP COMMAND…: a step that counts as one test.
check() {
  step "$@"
  if ((step_status == 0)); then note passed; else note_failure "$1" - "${*:2}"; fi
}

# built PRESET TARGET…: says whether the build went well. One that breaks counts as a failed test.
built() {
  step "build $1" build_targets "$@"
  ((step_status == 0)) || note_failure "build $1" - "./dev build $*"
  ((step_status == 0))
}

# time_limit PRESET: prints the seconds after which ctest ends a test that hangs. The tests' own limits have the same factor (tools/devnet/patience.mjs).
time_limit() {
  local seconds=1800
  [[ $1 != release ]] || seconds=7200 # It runs the full sizes.
  node --input-type=module -e "import { scaled } from './tools/devnet/patience.mjs'; console.log(scaled($seconds));"
}

# ctests STEP PRESET AGAIN CTEST-OPTIONS…: every ctest counts. The stories often wait, so one test more than there are cores runs at a time.
ctests() {
  local name=$1 again=$3 result test log build=build/$2
  log=$(log_of "$name")
  rm -f "$build"/Testing/Temporary/LastTest.log*
  step "$name" ctest --test-dir "$build" --output-on-failure --no-tests=error --timeout "$(time_limit "$2")" \
    -j "${CTEST_PARALLEL_LEVEL:-$(($(nproc) + 1))}" "${@:4}"
  while IFS=$'\t' read -r result test; do
    case $result in
      passed) note passed ;;
      skipped) note "skipped"$'\t'"$test" ;;
      *) note_failure "$name" "$test" "$again -R '^${test//./\\.}\$'" ;;
    esac
  done < <(ctest_results "$log")
  cat "$build"/Testing/Temporary/LastTest.log* 2>/dev/null | ctest_seconds >>"$measured" || true
  if is_late; then
    ctest --test-dir "$build" --show-only "${@:4}" | sed -n 's/^ *Test *#[0-9]*: //p' | grep -vxFf <(ctest_results "$log" | cut -f2) |
      sed "s/^/unreached\t$name: /" >>"$results" || true
  elif ((step_status != 0)) && ! grep -q "^failed"$'\t'"$name"$'\t' "$results"; then
    note_failure "$name" - "$again"
  fi
}

# Prints a line of the table of times for each test that passed, from ctest's LastTest.log. test/measured.c has printed the processor time.
ctest_seconds() {
  awk '/^[0-9]+\/[0-9]+ Test: / { sub(/^[^:]*: /, ""); test = $0 }
    /^processor seconds: / { processor = $3 }
    /^Test time = / { elapsed = $4 }
    /^Test Passed\.$/ { print test "\t" processor "\t" elapsed }'
}

# Adds the last run's times to the committed table. A test that takes less than two seconds needs no place in the order.
record_times() {
  [[ -s $measured ]] || die 'the last run of ./dev test has left no times: run the tests first'
  {
    grep '^#' "$recorded"
    grep -hv '^#' "$measured" "$recorded" | awk -F '\t' '!seen[$1]++ && ($2 >= 2 || $3 >= 2) { printf "%s\t%.0f\t%.0f\n", $1, $2, $3 }' | sort
  } >"$recorded.new"
  mv "$recorded.new" "$recorded"
  echo "Recorded the times in $recorded. Commit that file."
}

# One line a test: passed, skipped or failed, a tab, its name. ctest prints "12/99 Test #3: name ....   Passed    0.01 sec".
ctest_results() {
  awk '/^ *[0-9]+\/[0-9]+ Test +#[0-9]+: / {
    result = / Passed +[0-9.]+ sec *$/ ? "passed" : /\*\*\*(Skipped|Not Run \(Disabled\))/ ? "skipped" : "failed"
    sub(/^ *[0-9]+\/[0-9]+ Test +#[0-9]+: /, "")
    sub(/ \.\..*/, "")
    print result "\t" $0
  }' "$1"
}

# What ctest printed of one failed test.
ctest_output() {
  awk -v test="$2" '/^ *[0-9]+\/[0-9]+ Test +#[0-9]+: / { on = index($0, ": " test " ") }
    /^ +Start +[0-9]+: |^[0-9]+% tests passed/ { on = 0 }
    on' "$1"
}

summary() {
  local name test title again shown=0 passed failed skipped
  passed=$(count_of passed) failed=$(count_of failed) skipped=$(count_of skipped)
  headline 'times'
  cat "$times"
  printf '%5d s  in all\n' "$SECONDS"
  if [[ -s $measured ]]; then
    awk -F '\t' '{ sum += $2 } END { printf "\n%5d s  of processor time in the tests that passed, most of it in:\n", sum }' "$measured"
    sort -t $'\t' -k 2,2nr "$measured" | awk -F '\t' 'NR <= 5 { printf "%5d s  %s\n", $2, $1 }'
  fi
  if grep -q '^unreached' "$results"; then
    headline 'not reached within the time budget'
    grep '^unreached' "$results" | cut -f2 | awk -v all="$results" 'NR <= 40; END { if (NR > 40) print "and " NR - 40 " more: see " all }'
  fi
  while IFS=$'\t' read -r _ name test again; do
    [[ $test == - ]] && title=$name || title="$name: $test"
    headline "${red}failed: $title"
    if ((shown++ >= 20)); then
      echo "(its output: $(log_of "$name"))"
    elif [[ $test == - ]]; then
      tail -n 40 "$(log_of "$name")"
    else
      ctest_output "$(log_of "$name")" "$test" | tail -n 60
    fi
    echo "again: $again"
  done < <(grep '^failed' "$results")
  echo
  if ((skipped > 0)); then
    echo "skipped: $(grep '^skipped' "$results" | cut -f2 | xargs)"
    echo "$passed passed, $failed failed, $skipped skipped"
  else
    echo "$passed passed, $failed failed"
  fi
  ((failed == 0))
}

run_tests() {
  local what=quick name
  case ${1-} in
    --all | --long | --ci | --record | --slice | --release | --dev | --sanitize | --secrets | --ceph | --checks) what=${1#--} && shift ;;
    ?*) what=chosen ;;
  esac
  case $what in
    all | ci | record | checks) (($# == 0)) || die "--$what takes no options: ./dev test --help" ;;
    long) [[ $# -le 1 && ${1-1} =~ ^[1-9][0-9]{0,4}$ ]] || die '--long takes a number of minutes, as in: ./dev test --long 150' ;;
    release) (($# > 0)) || die '--release needs options of ctest that choose tests, as in: ./dev test --release -R package' ;;
    dev) [[ ${1:--} != -* ]] || die '--dev needs the name of a test program, as in: ./dev test --dev client' ;;
    slice)
      (($# > 0)) || die "--slice needs the name of a slice; there are: ${slice_names[*]}"
      for name; do [[ " ${slice_names[*]} " == *" $name "* ]] || die "no slice $name; there are: ${slice_names[*]}"; done
      ;;
  esac
  [[ ${CADUCEUS_TIMEOUT_FACTOR:-1} =~ ^[0-9]+(\.[0-9]+)?$ && ${CADUCEUS_TIMEOUT_FACTOR:-1} == *[1-9]* ]] ||
    die "CADUCEUS_TIMEOUT_FACTOR must be a positive number, such as 2 or 1.5, not \"$CADUCEUS_TIMEOUT_FACTOR\""
  [[ $what != ci ]] || exec .ci/run
  [[ $what != record ]] || { record_times; return; }
  mkdir -p "$logs"
  : >"$times"
  : >"$results"
  : >"$measured"
  local packages=("${test_build_packages[@]}" "${quick_test_packages[@]}")
  [[ $what == quick || $what == dev ]] || packages+=("${slow_test_packages[@]}")
  [[ $what == quick || $what == chosen ]] || packages+=("${release_packages[@]}")
  step setup setup "${packages[@]}"
  if ((step_status != 0)); then
    note_failure setup - './dev setup --all'
  else
    "test_$what" "$@"
  fi
  summary
}

test_quick() {
  if built quick quick_tier; then ctests 'quick tier' quick './dev test' -LE '^slice\.'; fi
  printf '\nThis was the quick tier. ./dev test --all runs every test.\n'
}

test_chosen() { if built quick all; then ctests 'chosen tests' quick './dev test' "$@"; fi; }
test_release() { if built release all; then ctests 'chosen tests' release './dev test --release' "$@"; fi; }
test_dev() { if built dev "$1_test"; then ctests "$1" dev "./dev test --dev $1" -L "^$1\$" "${@:2}"; fi; }

# use_seed SEED: the simulators and fuzzers begin at it, unless the environment names another.
use_seed() {
  export CADUCEUS_SEED=${CADUCEUS_SEED:-$1}
  seed_line="Simulators and fuzzers ran from seed $CADUCEUS_SEED. To repeat that: CADUCEUS_SEED=$CADUCEUS_SEED ./dev test --slice simulators lives mutants"
  echo "CADUCEUS_SEED=$CADUCEUS_SEED"
}

test_slice() {
  use_seed $((SRANDOM % 1000000000 + 1))
  if built release all; then run_slices "$@"; fi
  printf '\n%s\n' "$seed_line"
}

test_all() {
  use_seed $((SRANDOM % 1000000000 + 1))
  install_for monitoring
  if built release all; then release_ctests 'all tests' -LE "$(labels_of "${long_slices[@]}")"; fi
  printf '\n%s\n' "$seed_line"
}

test_long() {
  local name left=()
  deadline=$((${1:-150} * 60))
  use_seed $((SRANDOM % 1000000000 + 1))
  for name in "${long_slices[@]}"; do install_for "$name"; done
  built release all || is_late || return 0
  for name in "${long_slices[@]}"; do
    if is_late; then note "unreached"$'\t'"the slice $name"; else run_slices "$name"; fi
    if is_late; then left+=("$name"); fi
  done
  printf '\n%s\n' "$seed_line"
  ((${#left[@]} == 0)) || echo "The time budget is used up. To go on: ./dev test --slice ${left[*]}"
}

test_checks() { test_slice secrets core-asan servers-asan servers-tsan; }
test_secrets() { if built release secret_flow measured; then release_ctests secrets -L '^slice\.secrets$' "$@"; fi; }
test_ceph() {
  install_for ceph
  if built release ceph_test caduceus caduceus-demo measured; then release_ctests ceph -L '^slice\.ceph$' "$@"; fi
}
test_sanitize() {
  if built asan all; then sanitized asan asan "$@"; fi
  if built tsan all; then sanitized tsan tsan -E '^(sim|fuzz)\.' "$@"; fi # these have one thread
}

# sanitized STEP PRESET CTEST-OPTIONS…
sanitized() {
  export ASAN_OPTIONS=abort_on_error=1:detect_stack_use_after_return=1:strict_string_checks=1:check_initialization_order=1
  export UBSAN_OPTIONS=abort_on_error=1:print_stacktrace=1
  export TSAN_OPTIONS=abort_on_error=1:halt_on_error=1:second_deadlock_stack=1:suppressions=$root/test/tsan.supp
  export {ASAN,TSAN}_SYMBOLIZER_PATH=/usr/lib/llvm-19/bin/llvm-symbolizer
  # A sanitized command takes a second to start, and some tests start hundreds.
  local -x CADUCEUS_TIMEOUT_FACTOR=${CADUCEUS_TIMEOUT_FACTOR:-3}
  ctests "$1" "$2" './dev test --sanitize' -LE '^slice\.full$' "${@:3}"
}

# test_programs core|servers: prints the names of a sanitizer slice's programs (cmake/tiers.cmake), without _test.
test_programs() { cat "build/release/test_programs.$1"; }

# sanitized_programs core|servers PRESET: builds only those programs, and runs all of their tests.
sanitized_programs() {
  local names either
  mapfile -t names < <(test_programs "$1")
  either=$(IFS='|' && echo "${names[*]}")
  # Sanitizers are slow, so RapidCheck tries fewer cases than its 100.
  local -x RC_PARAMS=${RC_PARAMS:-max_success=20}
  # A slow program's tests have its name as their slice.
  if built "$2" "${names[@]/%/_test}" measured; then sanitized "$1-$2" "$2" -L "^(slice\\.)?($either)\$"; fi
}

# Which lines the tests reach.
# run_coverage CTEST-OPTIONS…
run_coverage() {
  local to=build/coverage objects=() path
  setup "${test_build_packages[@]}" "${quick_test_packages[@]}" "${slow_test_packages[@]}"
  build_targets coverage all
  rm -rf "$to/profiles"
  mkdir -p "$to/profiles"
  (($# > 0)) || set -- -LE '^slice\.'
  # One file a program, which processes at the same time merge into.
  LLVM_PROFILE_FILE=$root/$to/profiles/%m.profraw ctest --test-dir "$to" --output-on-failure --no-tests=error -j "$(nproc)" "$@" \
    || warn 'a test failed: what it did not reach is missing below'
  llvm-profdata-19 merge -sparse -o "$to/all.profdata" "$to"/profiles/*.profraw
  while IFS= read -r path; do objects+=(-object "$path"); done < <(find "$to" -type f -perm -u+x \( -name '*_test' -o -name 'caduceus*' -o -name fuzz \) | sort)
  llvm-cov-19 show -format=html -output-dir="$to/html" -instr-profile="$to/all.profdata" -ignore-filename-regex='_test\.cpp$' "${objects[@]:1}" -sources src >/dev/null
  llvm-cov-19 export -format=text -summary-only -instr-profile="$to/all.profdata" -ignore-filename-regex='_test\.cpp$' "${objects[@]:1}" -sources src >"$to/summary.json"
  node tools/coverage.mjs "$to/summary.json" "$root/src"
  echo "line by line: $to/html/index.html"
}
