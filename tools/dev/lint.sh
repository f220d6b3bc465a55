# shellcheck shell=bash
# Formatting, architecture rules, scripts, types, and the linters of new files. Sourced by ./dev.

run_lint() {
  local fix=false what=all units=alone base code=() linted=() scripts=() failed=() file
  while [[ ${1-} == -* ]]; do
    case $1 in
      --fix) fix=true ;;
      --quick | --changed) what=${1#--} ;;
      *) die "unknown option $1: ./dev lint --help" ;;
    esac
    shift
  done
  for file; do [[ -f $file ]] || die "no file $file"; done
  setup
  install_missing "${clang_packages[@]}"
  if (($# > 0)); then linted=("$@"); else mapfile -t linted < <(new_files); fi
  mapfile -t code < <(if (($# > 0)); then printf '%s\n' "$@"; else find src test bench; fi | grep -E '\.(cpp|h)$' | sort)
  mapfile -t scripts < <(printf '%s\n' "${linted[@]}" | grep -E '\.(mjs|js|ts|tsx)$')
  if $fix; then
    ((${#code[@]} == 0)) || clang-format-19 -i "${code[@]}"
    ((${#scripts[@]} == 0)) || biome --write --linter-enabled=false "${scripts[@]}"
    return
  fi

  ((${#code[@]} == 0)) || lint_step "clang-format, ${#code[@]} files (./dev lint --fix formats)" clang-format-19 --dry-run -Werror "${code[@]}"
  ((${#scripts[@]} == 0)) || lint_step "Biome, ${#scripts[@]} files (./dev lint --fix formats)" biome "${scripts[@]}"
  if (($# == 0)); then
    lint_step 'types of the web apps' web/node_modules/.bin/tsc --noEmit --project web
    lint_step 'architecture rules' check_architecture
    lint_step shellcheck shellcheck -x dev .ci/run tools/ceph/cluster.sh
    lint_step 'packages that a fresh machine needs' check_packages
    if [[ $what == all ]]; then lint_step 'each header compiles alone' ninja -C build/release all_verify_interface_header_sets; fi
  fi
  if [[ $what == changed ]]; then
    units=together
    base=$(base_commit)
    mapfile -t linted < <(changed_since "$base" | grep -xFf <(printf '%s\n' "${linted[@]}"))
  fi
  mapfile -t code < <(printf '%s\n' "${linted[@]}" | grep -E '\.(cpp|h)$')
  if [[ $what != quick ]] && ((${#code[@]} > 0)); then lint_step "clang-tidy, ${#code[@]} files" tidy "$units" "${code[@]}"; fi

  for file in "${failed[@]}"; do echo "${red}failed: $file$plain"; done
  ((${#failed[@]} == 0)) || exit 1
  echo 'lint: no findings'
}

# lint_step TITLE COMMAND…: adds the title to the caller's `failed` if the command fails.
lint_step() {
  headline "$1"
  "${@:2}" || failed+=("$1")
}

biome() { web/node_modules/.bin/biome check --error-on-warnings "$@"; }

check_architecture() {
  ninja -C build/release --quiet build.ninja # its list of sources is as new as the CMakeLists.txt
  node tools/house_check.mjs --build build/release
}

check_packages() {
  local packages
  packages=$(unnamed_packages)
  [[ -z $packages ]] || echo "tools/dev/setup.sh does not install: $packages"
  [[ -z $packages ]]
}

# tidy alone|together FILE…: reports on these files, and on no older header that they include. Together, the files of a target
# are one unit, as in the build: that is quicker, but does not notice an include that only a neighbour has.
tidy() {
  configure tidy
  ninja -C build/tidy --quiet build.ninja
  tidy_arguments "$@" | xargs -0 -n 3 -P "$(nproc)" clang-tidy-19 --quiet --warnings-as-errors='*' --extra-arg=-Wno-unused-const-variable 2>&1 |
    sed '/ warnings\? generated\.$/d' # these count system headers, and would push the findings out of a log's last lines
}

# The browser's sources are compiled only inside units, so clang-tidy guesses their command. It must not pick a C library's.
describe_browser_build() {
  ninja -C build/release wallet_module >&2
  mkdir -p build/tidy/wallet
  node -p 'JSON.stringify(require("./build/release/browser/compile_commands.json").filter(({ file }) => /client_unit|test.browser/.test(file)))' \
    >build/tidy/wallet/new.json
  mv build/tidy/wallet/{new,compile_commands}.json
}

tidy_arguments() {
  local file gathered=()
  for file in "${@:2}"; do
    if [[ $file =~ ^(src|test)/browser/ ]]; then
      describe_browser_build
      printf '%s\0' -p=build/tidy/wallet --header-filter= "$file"
    elif [[ $1 == alone ]]; then
      printf '%s\0' -p=build/tidy --header-filter= "$file"
    else
      gathered+=("$file")
    fi
  done
  node tools/tidy_units.mjs build/tidy "${gathered[@]}"
}
