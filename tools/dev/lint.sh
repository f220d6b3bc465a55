# shellcheck shell=bash
# Formatting, architecture rules, scripts, types, and the linters of new files. Sourced by ./dev.

# Files that this commit had get no lint pass.
last_unlinted_commit=4e68490

# Prints the paths that files would have had at that commit. Apart from the folders that moved as a whole, a file in a topic was one
# folder further up.
former_paths() {
  sed -E 's#^src/servers/#src/#; t
    s#^(src/host)/hospital/([a-z]+/)?#\1/records/#; t
    s#^lab/#src/app/&#; t
    s#^test/(http/)#src/\1#; t
    s#^test/(fhir|net|store)/#src/host/\1/#; t
    s#^(src/core/roles/(hospital|doctor|patient))/([a-z]+/)?#\1/#; t
    s#^(src/(app|client|core|host)/[a-z]+)/[a-z0-9]+/#\1/#'
}

# Prints the files that were added after last_unlinted_commit, uncommitted ones too. A file that was only moved is not new.
new_files() {
  if git cat-file -e "$last_unlinted_commit^{commit}" 2>/dev/null; then
    # Git takes a moved file for a new one if half of it has changed since.
    local added
    added=$(git diff --name-only --find-renames -l0 --diff-filter=A "$last_unlinted_commit" --)
    paste <(echo "$added") <(former_paths <<<"$added") |
      awk 'NR == FNR { old[$0]; next } $1 && !($2 in old) { print $1 }' <(git ls-tree -r --name-only "$last_unlinted_commit") -
    git ls-files --others --exclude-standard
  else
    warn "this checkout lacks commit $last_unlinted_commit, so no file is known to be new: git fetch --unshallow"
  fi
}

run_lint() {
  local fix=false what=changed minutes=20 code=() linted=() scripts=() failed=() file
  while [[ ${1-} == -* ]]; do
    case $1 in
      --fix) fix=true ;;
      --quick | --changed | --all) what=${1#--} ;;
      --alone)
        what=alone
        if [[ ${2-} =~ ^[0-9]+$ ]]; then minutes=$2 && shift; fi
        ;;
      *) die "unknown option $1: ./dev lint --help" ;;
    esac
    shift
  done
  for file; do [[ -f $file ]] || die "no file $file"; done
  setup "${release_packages[@]}" "${test_build_packages[@]}" "${clang_packages[@]}" valgrind # clang-tidy reads the headers of all of them
  if [[ $what == alone ]]; then
    compile_alone "$minutes" "$@"
    return
  fi
  if (($# > 0)); then linted=("$@"); else mapfile -t linted < <(new_files); fi
  mapfile -t code < <(if (($# > 0)); then printf '%s\n' "$@"; else find src test bench lab examples; fi | grep -E '\.(cpp|h)$' | sort)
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
    lint_step 'types of the lives' web/node_modules/.bin/tsc --noEmit --project test/lives
    lint_step 'types of the walks' web/node_modules/.bin/tsc --noEmit --project test/walks
    lint_step 'types of the years of care' web/node_modules/.bin/tsc --noEmit --project test/care
    lint_step 'types of the damaged inputs' web/node_modules/.bin/tsc --noEmit --project test/damaged_inputs
    lint_step 'architecture rules' check_architecture
    lint_step shellcheck shellcheck -x dev .ci/run tools/ceph/cluster.sh test/at_date.sh test/compat/build_release.sh
    lint_step 'packages that a fresh machine needs' check_packages
    if [[ $what == all ]]; then
      lint_step 'each header compiles alone' build_targets release all_verify_interface_header_sets
      lint_step 'each source compiles alone' build_targets dev
    fi
  fi
  mapfile -t code < <(printf '%s\n' "${linted[@]}" | grep -E '\.(cpp|h)$')
  if [[ $what != quick ]] && ((${#code[@]} > 0)); then lint_step "clang-tidy, ${#code[@]} files" tidy "$what" "${code[@]}"; fi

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
  configure release
  ninja -C build/release --quiet build.ninja # its list of sources is as new as the CMakeLists.txt
  node tools/house_check.mjs --build build/release
}

check_packages() {
  local packages
  packages=$(unnamed_packages)
  [[ -z $packages ]] || echo "tools/dev/setup.sh does not install: $packages"
  [[ -z $packages ]]
}

# compile_alone MINUTES [FILE…]: with GCC as in preset dev, with Clang as in preset tidy, and the wallet's sources for WebAssembly, too.
compile_alone() {
  configure dev
  configure tidy
  ninja -C build/dev --quiet wallet_module-configure >/dev/null
  ninja -C build/tidy --quiet build.ninja
  headline 'changed sources compile alone'
  # No preset builds with the flags of preset tidy. Preset quick shows Clang's warnings.
  node tools/compile_alone.mjs --minutes "$1" --build build/dev --build build/dev/browser --build build/tidy --no-warnings build/tidy "${@:2}"
}

# tidy changed|all FILE…
tidy() {
  local options=()
  [[ $1 != all ]] || options=(--all)
  # The list of passed files is only a claim, so each commit's run in CI checks another part of it.
  [[ -z ${CI-} ]] || options+=(--recheck "$(git rev-parse HEAD)")
  configure release && configure tidy &&
    ninja -C build/tidy --quiet build.ninja &&
    ninja -C build/release --quiet wallet_module-configure &&
    node tools/tidy.mjs "${options[@]}" "${@:2}"
}
