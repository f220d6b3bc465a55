# shellcheck shell=bash
# Tests run in named steps. A step that fails does not stop those after it; what failed is printed last. Sourced by ./dev.

logs=build/log
# Steps that run side by side append to these, a line at a time.
times=$logs/times
results=$logs/results  # passed, skipped, or: failed <TAB> step <TAB> test, or - for the whole step <TAB> the command that runs it again
step_status=0

log_of() { echo "$logs/${1// /-}.log"; }

# step NAME COMMAND…: runs it in a shell of its own, leaves its exit status in step_status and its output in the log, too.
step() {
  local name=$1 started=$SECONDS
  shift
  headline "$name"
  set +e
  (set -e; "$@") 2>&1 </dev/null | tee "$(log_of "$name")"
  step_status=${PIPESTATUS[0]}
  set -e
  printf '%5d s  %s\n' $((SECONDS - started)) "$name" >>"$times"
}

note() { echo "$1" >>"$results"; }
# note_failure STEP TEST|- AGAIN
note_failure() { note "failed"$'\t'"$1"$'\t'"$2"$'\t'"$3"; }
count_of() { grep -c "^$1" "$results" || true; }

# check STEP COMMAND…: a step that counts as one test. One that ends with 3 is not built yet, and said so.
check() {
  step "$@"
  case $step_status in
    0) note passed ;;
    3) note skipped ;;
    *) note_failure "$1" - "${*:2}" ;;
  esac
}

# build_for_tests PRESET AGAIN COMMAND…: a build that breaks counts as a failed test, one that is not there yet as skipped.
build_for_tests() {
  step "build $1" "${@:3}"
  case $step_status in
    0) ;;
    3) note skipped ;;
    *) note_failure "build $1" - "$2" ;;
  esac
}

# ctests STEP PRESET AGAIN CTEST-OPTIONS…: every ctest counts.
ctests() {
  local name=$1 again=$3 result test
  step "$name" ctest --test-dir "build/$2" --output-on-failure --no-tests=error "${@:4}"
  while IFS=$'\t' read -r result test; do
    case $result in
      passed) note passed ;;
      skipped) note skipped ;;
      *) note_failure "$name" "$test" "$again -R '^${test//./\\.}\$'" ;;
    esac
  done < <(ctest_results "$(log_of "$name")")
  if ((step_status != 0)) && ! grep -q "^failed"$'\t'"$name"$'\t' "$results"; then note_failure "$name" - "$again"; fi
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
    echo "$passed passed, $failed failed, $skipped skipped"
  else
    echo "$passed passed, $failed failed"
  fi
  ((failed == 0))
}

run_tests() {
  local what=release others=''
  case ${1-} in --sanitize | --secrets | --ceph | --checks) what=${1#--} && shift ;; esac
  mkdir -p "$logs"
  : >"$times"
  : >"$results"
  step setup setup
  if ((step_status != 0)); then
    note_failure setup - './dev setup'
  elif [[ $what == sanitize ]]; then
    sanitized asan all "$@"
    sanitized tsan all -E '^(sim|fuzz)\.' "$@"  # these have one thread
  elif [[ $what == secrets ]]; then
    secrets "$@"
  elif [[ $what == ceph ]]; then
    on_ceph "$@"
  elif [[ $what == checks ]]; then
    checks
    thread_checks
  elif (($# > 0)); then
    if is_released; then ctests 'test release' release './dev test' "$@"; fi
  elif [[ ${CI-} == true ]]; then
    in_ci
  else
    all_tests
    others='./dev test --checks, ./dev lint'
  fi
  [[ -z $others ]] || printf '\nNot in this run: %s\n' "$others"
  summary
}

is_released() {
  step browser install_missing "${page_packages[@]}"  # e2e.pages says it if there is none
  build_for_tests release './dev build' build release
  ((step_status == 0))
}

# Tests between real processes run one at a time, and often wait. What only computes, and so has no clock to miss, gets
# the processor meanwhile.
computing='^(sim|fuzz|browser)\.'
pure='base|crypto|trie|door|chain|threshold|med|sup|roles|fhir|published|attacks|properties|selfish'  # labels
computing_tests() {
  ctests 'test pure units' release './dev test' -L "^($pure)\$"
  ctests 'test simulators, seeds of fuzzers, WebAssembly' release './dev test' -R "$computing"
}
waiting_tests() { ctests 'test other units, real processes' release './dev test' -E "$computing" -LE "^($pure|secrets)\$"; }
vectors() { check vectors ./dev vectors; }

# all_tests [FUNCTION…]: these run beside the tests, too.
all_tests() {
  is_released || return 0
  set -m  # a group of processes, to be ended as one
  (
    renice -n 19 -p "$BASHPID"
    in_time "$@" vectors computing_tests
  ) >"$(log_of beside)" 2>&1 &
  local beside=$!
  set +m
  trap 'kill -- "-$beside" 2>/dev/null; exit 130' INT TERM
  in_time waiting_tests
  headline "waiting for what runs beside: $(log_of beside)"
  wait "$beside" || note_failure beside - './dev test'
  trap - INT TERM
}

# sanitized PRESET PROGRAMS CTEST-OPTIONS…: PROGRAMS are Ninja's targets, in one word.
sanitized() {
  export ASAN_OPTIONS=abort_on_error=1:detect_stack_use_after_return=1:strict_string_checks=1:check_initialization_order=1
  export UBSAN_OPTIONS=abort_on_error=1:print_stacktrace=1
  export TSAN_OPTIONS=abort_on_error=1:halt_on_error=1:second_deadlock_stack=1:suppressions=$root/test/tsan.supp
  export {ASAN,TSAN}_SYMBOLIZER_PATH=/usr/lib/llvm-19/bin/llvm-symbolizer
  build_for_tests "$1" "./dev build $1" build_targets "$1" "$2"
  if ((step_status == 0)); then ctests "test $1" "$1" './dev test --sanitize' "${@:3}"; fi
}
build_targets() {
  local targets
  read -r -a targets <<<"$2"
  configure "$1"
  ninja -C "build/$1" "${targets[@]}"
}
# sanitized_programs PRESET NAME…: builds only the programs NAME_test, and runs all of their tests.
sanitized_programs() {
  local names=("${@:2}") either
  either=$(IFS='|' && echo "${names[*]}")
  # RapidCheck: fewer cases than its 100, since sanitizers are slow.
  RC_PARAMS=${RC_PARAMS:-max_success=20} sanitized "$1" "${names[*]/%/_test}" -L "^($either)\$"
}

# A Ceph cluster, which the test starts and ends, and what a hospital keeps on it.
on_ceph() {
  build_for_tests release './dev test --ceph' build_ceph_test
  if ((step_status == 0)); then ctests 'test ceph' release './dev test --ceph' -L ceph "$@"; fi
}
build_ceph_test() {
  install_missing "${ceph_packages[@]}"
  ninja -C build/release ceph_test
}

# Follows secrets through the objects that are shipped, with valgrind.
secrets() {
  build_for_tests secrets './dev test --secrets' build_targets release secret_flow
  if ((step_status == 0)); then ctests 'test secrets' release './dev test --secrets' -L '^secrets$' "$@"; fi
}

# Sanitizers, fuzzers and secrets, each over what tells most.
checks() {
  in_time memory_checks fuzzers secrets
  step 'build tsan, beforehand' build_targets tsan "${threaded[*]/%/_test}"  # thread_checks counts a failure
}
memory_checks() { sanitized_programs asan base crypto trie chain; }
fuzzers() { check fuzzers ./dev fuzz --core --runs 2000; }
# These have clocks, so nothing runs beside them.
threaded=(threads net)
thread_checks() { sanitized_programs tsan "${threaded[@]}"; }

# docs/testing.md, "In CI", has the times, and what is left to long runs.
in_ci() {
  check lint ./dev lint --quick
  all_tests checks
  in_time thread_checks
}

# in_time FUNCTION…: runs each. In CI, one that has not begun when its minutes are up fails the run.
in_time() {
  local minutes=${CADUCEUS_CI_MINUTES:-87} one
  for one; do
    if [[ ${CI-} != true ]] || ((SECONDS < minutes * 60)); then
      "$one"
    else
      step "left out $one" echo "not begun within $minutes minutes"
      note_failure "left out $one" - 'CI=true CADUCEUS_CI_MINUTES=200 ./dev test'
    fi
  done
}

# Which lines the tests reach.
# run_coverage CTEST-OPTIONS…
run_coverage() {
  local to=build/coverage objects=() path
  setup
  build coverage
  rm -rf "$to/profiles"
  mkdir -p "$to/profiles"
  (($# > 0)) || set -- -LE long
  # One file a program, which processes at the same time merge into.
  LLVM_PROFILE_FILE=$root/$to/profiles/%m.profraw ctest --test-dir "$to" --output-on-failure --no-tests=error "$@" \
    || warn 'a test failed: what it did not reach is missing below'
  llvm-profdata-19 merge -sparse -o "$to/all.profdata" "$to"/profiles/*.profraw
  while IFS= read -r path; do objects+=(-object "$path"); done < <(find "$to" -type f -perm -u+x \( -name '*_test' -o -name 'caduceus*' -o -name fuzz \) | sort)
  llvm-cov-19 show -format=html -output-dir="$to/html" -instr-profile="$to/all.profdata" -ignore-filename-regex='_test\.cpp$' "${objects[@]:1}" -sources src >/dev/null
  llvm-cov-19 export -format=text -summary-only -instr-profile="$to/all.profdata" -ignore-filename-regex='_test\.cpp$' "${objects[@]:1}" -sources src >"$to/summary.json"
  node tools/coverage.mjs "$to/summary.json" "$root/src"
  echo "line by line: $to/html/index.html"
}
