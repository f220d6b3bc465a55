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
  local what=quick name
  case ${1-} in
    --all | --ci | --slice | --dev | --sanitize | --secrets | --ceph | --checks) what=${1#--} && shift ;;
    ?*) what=chosen ;;
  esac
  case $what in
    all | ci | checks) (($# == 0)) || die "--$what takes no options: ./dev test --help" ;;
    dev) [[ ${1:--} != -* ]] || die '--dev needs the name of a test program, as in: ./dev test --dev client' ;;
    slice) for name in "${@:-none}"; do [[ -v slice_lane[$name] ]] || die "no slice $name; there are: ${slice_names[*]}"; done ;;
  esac
  [[ $what != ci ]] || exec .ci/run
  mkdir -p "$logs"
  : >"$times"
  : >"$results"
  step setup setup
  if ((step_status != 0)); then
    note_failure setup - './dev setup'
  else
    "test_$what" "$@"
  fi
  summary
}

# Builds what tests of preset release need, and installs a browser for them.
is_ready() {
  step browser install_missing "${page_packages[@]}" # e2e.pages says it if there is none
  built release "$@"
}

# The stories mostly wait, so one test more than there are cores runs at a time.
quick_tier() { ctests 'quick tier' release './dev test' -LE '^slice\.' -j "$(($(nproc) + 1))"; }

test_quick() {
  if is_ready quick_tier; then quick_tier; fi
  printf '\nThis was the quick tier. ./dev test --all runs every test.\n'
}

test_chosen() { if is_ready all; then ctests 'chosen tests' release './dev test' "$@"; fi; }
test_dev() { if built dev "$1_test"; then ctests "$1" dev "./dev test --dev $1" -L "^$1\$" "${@:2}"; fi; }

# use_seed SEED: the simulators and fuzzers begin at it, unless the environment names another.
use_seed() {
  export CADUCEUS_SEED=${CADUCEUS_SEED:-$1}
  seed_line="Simulators and fuzzers ran from seed $CADUCEUS_SEED. To repeat that: CADUCEUS_SEED=$CADUCEUS_SEED ./dev test --slice simulators mutants"
  echo "CADUCEUS_SEED=$CADUCEUS_SEED"
}

test_slice() {
  use_seed $((SRANDOM % 1000000000 + 1))
  if is_ready all; then run_slices "$@"; fi
  printf '\n%s\n' "$seed_line"
}

test_all() {
  use_seed $((SRANDOM % 1000000000 + 1))
  is_ready all || return 0
  quick_tier
  run_slices "${slice_names[@]}"
  printf '\n%s\n' "$seed_line"
}

test_checks() { test_slice secrets core-asan servers-asan servers-tsan; }
test_secrets() { if built release secret_flow; then ctests secrets release './dev test' -L '^slice\.secrets$' "$@"; fi; }
test_ceph() {
  step 'install Ceph' install_missing "${ceph_packages[@]}"
  if built release ceph_test caduceus caduceus-demo; then ctests ceph release './dev test' -L '^slice\.ceph$' "$@"; fi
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
  ctests "$1" "$2" './dev test --sanitize' "${@:3}"
}

# test_programs core|servers: prints the names of a sanitizer slice's programs (cmake/tiers.cmake), without _test.
test_programs() { cat "build/release/test_programs.$1"; }

# sanitized_programs core|servers PRESET: builds only those programs, and runs all of their tests.
sanitized_programs() {
  local names either
  mapfile -t names < <(test_programs "$1")
  either=$(IFS='|' && echo "${names[*]}")
  # Sanitizers are slow, so RapidCheck tries fewer cases than its 100, and the journal on Ceph loses fewer disks than 50.
  local -x RC_PARAMS=${RC_PARAMS:-max_success=20} CADUCEUS_LOSSES=${CADUCEUS_LOSSES:-5}
  # A slow program's tests have its name as their slice.
  if built "$2" "${names[@]/%/_test}"; then sanitized "$1-$2" "$2" -L "^(slice\\.)?($either)\$"; fi
}

# Which lines the tests reach.
# run_coverage CTEST-OPTIONS…
run_coverage() {
  local to=build/coverage objects=() path
  setup
  build_targets coverage all
  rm -rf "$to/profiles"
  mkdir -p "$to/profiles"
  (($# > 0)) || set -- -LE '^slice\.'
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
