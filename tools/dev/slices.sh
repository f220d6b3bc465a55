# shellcheck shell=bash
# The tests outside the quick tier, in slices. Sourced by ./dev.

# ./dev test --long runs these, in this order. ./dev test --all runs every test that is in none of them.
long_slices=(mutants core-asan servers-asan ceph servers-tsan full)
slice_names=(units compat web commands custody faults chains package monitoring benchmarks vectors webassembly injected-bugs simulators lives secrets
  library model "${long_slices[@]}")

# labels_of SLICE…: prints the regular expression that matches their labels in ctest.
labels_of() { (IFS='|' && echo "^slice\\.($*)\$"); }

# install_for SLICE: installs the large packages that only this slice needs.
install_for() {
  local packages
  case $1 in
    monitoring) packages=(prometheus) ;;
    ceph) packages=("${ceph_packages[@]}") ;;
    servers-[at]san) packages=("${clang_packages[@]}" "${ceph_packages[@]}") ;;
    core-asan) packages=("${clang_packages[@]}") ;;
    *) return 0 ;;
  esac
  deadline='' step "install for $1" install_missing "${packages[@]}" # An interrupted apt-get would leave packages half installed.
  ((step_status == 0)) || note_failure "install for $1" - "./dev test --slice $1"
}

# release_ctests STEP CTEST-OPTIONS…
release_ctests() { ctests "$1" release "${CADUCEUS_SEED:+CADUCEUS_SEED=$CADUCEUS_SEED }./dev test --release" "${@:2}"; }

# run_slices SLICE…: one ctest schedules the tests of all of them. Only the sanitizers' slices run apart, since they have builds of their own.
run_slices() {
  local name unsanitized=()
  for name; do
    [[ -n $deadline ]] || install_for "$name"
    [[ $name == *-[at]san ]] || unsanitized+=("$name")
  done
  ((${#unsanitized[@]} == 0)) || release_ctests "${unsanitized[*]}" -L "$(labels_of "${unsanitized[@]}")"
  for name; do
    case $name in
      core-asan)
        sanitized_programs core asan
        check libFuzzer ./dev fuzz --core --runs 2000
        ;;
      servers-asan | servers-tsan) sanitized_programs servers "${name#servers-}" ;;
    esac
  done
}
