# shellcheck shell=bash
# The tests outside the quick tier, in slices: which changes call for each, and how they share the machine. Sourced by ./dev.

# A slice runs in one of three lanes:
#   processes  real processes, one test at a time. They often wait.
#   computing  has no clock to miss, and runs beside the first lane at the lowest priority.
#   sanitized  is slow and has clocks. It is built in the second lane, and runs alone when both have ended.
# Within a lane the slices run in this order, so CI leaves the last ones out first. The patterns match changed paths.
slice_names=()
declare -A slice_lane slice_paths
define_slice() {
  slice_names+=("$1")
  slice_lane[$1]=$2
  slice_paths[$1]="^($3)"
}
devnet_paths='tools/devnet/|test/e2e/'
simulated_paths='src/core/|src/host/(records|runtime)/|src/app/lab/|test/sim/|bench/selfish/'
server_paths='src/(host|http|explorer|fhir_service|hospital_fhir)/|test/(node|store|threads)/|test/tsan.supp'
define_slice compat processes 'src/|web/src/wallet/|tools/devnet/|test/compat/'
define_slice web processes "src/(app|browser|client|explorer|http)/|po/|web/|packaging/nginx.conf|README.md|docs/(integration|tour).md|tools/screenshots.mjs|$devnet_paths"
define_slice commands processes "src/(app|client|core/roles|host/fhir|host/records|http|reader)/|$devnet_paths"
define_slice custody processes "src/(app/consortium|client/consortium|core/roles|core/sup|core/threshold|host/records|host/sup)/|$devnet_paths"
define_slice faults processes "src/(app/hospital|client/import|core/roles|core/sup|host|mllp)/|$devnet_paths"
define_slice chains processes 'src/(app/node|core/(chain|med|sup|trie)|host/(hospital|med|net|runtime|sup))/|test/(e2e/).*\.(cpp|h)$'
define_slice package processes 'src/app/|packaging/|cmake/|(src.*)?CMakeLists.txt|(tools|web)/package-lock.json|tools/dev/setup.sh|docs/operations.md|test/e2e/(machines/|operations|package)'
define_slice monitoring processes 'src/app/(config_file|hospital/(hospital_(monitor|serve)|metrics)|node/serv)|packaging/(hospital.conf|monitoring/)|docs/monitoring.md|test/e2e/(alert_rules|monitoring)'
define_slice benchmarks processes 'bench/|src/app/lab/'
define_slice ceph processes 'src/host/store/|test/(ceph|store)/|tools/ceph/'
define_slice vectors computing '(test|tools)/vectors/|tools/package-lock.json'
define_slice webassembly computing 'src/(browser|core)/|test/browser/'
define_slice mutants computing 'src/(app|client|core|host|mllp)/|test/fuzz/'
define_slice injected-bugs computing "$simulated_paths"
define_slice simulators computing "$simulated_paths"
define_slice secrets computing 'src/core/(base|crypto|roles|threshold)/|test/secrets/|cmake/compiler.cmake'
define_slice core-asan computing 'src/core/|test/fuzz/'
define_slice servers-asan sanitized "$server_paths"
define_slice servers-tsan sanitized "$server_paths"

# The test programs of src/host, src/http, src/explorer and src/fhir_service.
server_programs=(fhir store net runtime threads sup_node med_node records hospital http explorer fhir_service)

run_slice() {
  if [[ $1 == monitoring ]]; then check 'install Prometheus' install_missing prometheus; fi
  case $1 in
    vectors) check vectors ./dev vectors ;;
    core-asan)
      sanitized_programs core-asan asan base crypto trie chain
      check libFuzzer ./dev fuzz --core --runs 2000
      ;;
    servers-asan | servers-tsan) sanitized_programs "$1" "${1#servers-}" "${server_programs[@]}" ;;
    *) ctests "$1" release "CADUCEUS_SEED=$CADUCEUS_SEED ./dev test" -L "^slice\\.$1\$" ;;
  esac
}

# slices_called_for: reads changed paths, and prints the slices that they call for.
slices_called_for() {
  local name paths
  paths=$(cat)
  for name in "${slice_names[@]}"; do
    if grep -qE "${slice_paths[$name]}" <<<"$paths"; then echo "$name"; fi
  done
}

# With a deadline, in seconds since ./dev began: no slice begins in the last minutes before it, which the longest slice of
# real processes needs, and the computing lane is stopped at it.
deadline=''
longest_slice=$((12 * 60))
finished_slices=$logs/finished

# run_lane LANE SLICE…
run_lane() {
  local name
  for name in "${@:2}"; do
    [[ ${slice_lane[$name]} == "$1" ]] || continue
    if [[ -n $deadline && $1 != computing ]] && ((SECONDS + longest_slice > deadline)); then return; fi
    run_slice "$name"
    echo "$name" >>"$finished_slices"
  done
}

run_computing_lane() {
  local name
  renice -n 19 -p "$BASHPID" >/dev/null
  run_lane computing "$@"
  for name; do
    # The slice itself reports a build that fails.
    if [[ ${slice_lane[$name]} == sanitized ]]; then step "build $name" build_targets "${name#servers-}" "${server_programs[@]/%/_test}"; fi
  done
}

# run_slices SLICE…: leaves the names of those that the deadline kept from ending in left_slices.
left_slices=()
run_slices() {
  local beside name
  : >"$finished_slices"
  set -m # makes a group of processes, which can be ended as one
  run_computing_lane "$@" >"$(log_of beside)" 2>&1 &
  beside=$!
  set +m
  trap 'kill -- "-$beside" 2>/dev/null; exit 130' INT TERM
  run_lane processes "$@"
  headline "waiting for the slices that only compute: $(log_of beside)"
  while [[ -n $deadline ]] && ((SECONDS < deadline)) && kill -0 "$beside" 2>/dev/null; do sleep 1; done
  if [[ -n $deadline ]] && kill -- "-$beside" 2>/dev/null; then
    wait "$beside" || true
  else
    wait "$beside" || note_failure beside - "./dev test --slice $*"
  fi
  trap - INT TERM
  run_lane sanitized "$@"
  for name; do grep -qxF "$name" "$finished_slices" || left_slices+=("$name"); done
}
