# shellcheck shell=bash
# Runs fuzz targets, one on each core, each for so many seconds of a processor's time: beside other work that takes longer. Sourced by ./dev.

fuzz_build=build/asan
fuzz_archive=test/fuzz/corpus.tar.xz
# The seeds are the same for every build, and the release build makes them.
fuzz_seeds=build/release/test/fuzz/corpus
fuzz_program=fuzz

run_fuzzers() {
  local seconds=60 runs=-1 names=() all name path what=run
  while (($# > 0)); do
    case $1 in
      --seconds)
        [[ ${2-} =~ ^[1-9][0-9]*$ ]] || die '--seconds needs a number of seconds'
        seconds=$2
        shift
        ;;
      --runs)
        [[ ${2-} =~ ^[1-9][0-9]*$ ]] || die '--runs needs a number of inputs'
        runs=$2
        shift
        ;;
      --core) fuzz_program=fuzz_core ;;
      --minimise) what=minimise ;;
      -*) die "unknown option $1: ./dev fuzz --help" ;;
      *) names+=("$1") ;;
    esac
    shift
  done
  for name in "${names[@]}"; do
    grep -qE "^FUZZ_(DECODER|TARGET)\($name[,)]" test/fuzz/*.cpp || die "no fuzz target $name: test/fuzz has them in its …_targets.cpp"
  done
  setup "${test_build_packages[@]}"
  build_targets release fuzz_corpus
  build_targets asan "$fuzz_program"
  mkdir -p "$fuzz_build"/{log,crashes}
  # Without a name the program lists its targets.
  mapfile -t all < <(FUZZ='' "$fuzz_build/test/fuzz/$fuzz_program" 2>/dev/null)
  if ((${#names[@]} == 0)); then names=("${all[@]}"); fi
  if [[ $what == minimise ]]; then
    minimise_corpora "${names[@]}"
    return
  fi

  local cores failed=() tick
  declare -A running=()  # process → target
  tick=$(getconf CLK_TCK)
  cores=$(nproc)
  local length="$seconds s each: about $(((${#names[@]} * seconds / cores + 59) / 60)) min"
  ((runs < 0)) || length="$runs inputs each, or $seconds s"
  headline "${#names[@]} fuzz targets, $cores at a time, $length"
  # What runs in the background does not hear Ctrl-C.
  trap 'kill "${!running[@]}" 2>/dev/null; exit 130' INT TERM
  for name in "${names[@]}"; do
    if ((${#running[@]} >= cores)); then finish_fuzzer "$seconds"; fi
    start_fuzzer "$name" "$runs"
  done
  while ((${#running[@]} > 0)); do finish_fuzzer "$seconds"; done
  trap - INT TERM

  for name in "${failed[@]}"; do
    headline "${red}failed: $name"
    grep -v '^#[0-9]' "$fuzz_build/log/$name.log" | tail -n 40
    path=$(sed -n 's/^.*Test unit written to //p' "$fuzz_build/log/$name.log" | tail -n 1)
    echo "again: FUZZ=$name $fuzz_build/test/fuzz/$fuzz_program ${path:-(it left no input: $fuzz_build/log/$name.log)}"
  done
  echo
  ((${#failed[@]} == 0)) || die "${#failed[@]} of ${#names[@]} fuzz targets failed"
  echo "fuzz: ${#names[@]} fuzz targets found nothing"
}

# start_fuzzer NAME RUNS|-1. libFuzzer writes what it learns into the first of the folders. Its time-out is by the clock, and
# in CI it gets only what other tests leave of the processor.
start_fuzzer() {
  FUZZ=$1 UBSAN_OPTIONS=print_stacktrace=1 ASAN_SYMBOLIZER_PATH=/usr/lib/llvm-19/bin/llvm-symbolizer \
    "$fuzz_build/test/fuzz/$fuzz_program" -runs="$2" -seed="${CADUCEUS_SEED:-0}" -timeout=300 -rss_limit_mb=2048 -print_final_stats=1 -print_funcs=0 -create_missing_dirs=1 \
    -artifact_prefix="$fuzz_build/crashes/$1-" "$fuzz_build/learned/$1" "$fuzz_seeds/$1" >"$fuzz_build/log/$1.log" 2>&1 </dev/null &
  running[$!]=$1
}

# finish_fuzzer SECONDS. Waits for one, and says how it went. One that has had its time is told to end: libFuzzer does at SIGUSR1.
finish_fuzzer() {
  local process name status=0 ended=
  while [[ -z $ended ]]; do
    for process in "${!running[@]}"; do
      if ! kill -0 "$process" 2>/dev/null; then
        ended=$process
      elif (($(processor_ticks "$process") >= $1 * tick)); then
        kill -USR1 "$process" 2>/dev/null || true
      fi
    done
    [[ -n $ended ]] || sleep 0.2
  done
  wait "$ended" || status=$?
  name=${running[$ended]}
  unset "running[$ended]"
  if ((status == 0)); then
    awk -v name="$name" '/^stat::number_of_executed_units:/ { runs = $2 } / cov: / { sub(/.* cov: /, ""); coverage = $1 }
      END { printf "%-28s %12d runs  coverage %6d\n", name, runs, coverage }' "$fuzz_build/log/$name.log"
  else
    failed+=("$name")
    printf '%-28s FAILED\n' "$name"
  fi
}

# processor_ticks PROCESS. What all its threads have used (proc_pid_stat(5): utime and stime, behind the name in parentheses); 0 when it ended.
processor_ticks() {
  local stat fields=()
  stat=$(cat "/proc/$1/stat" 2>/dev/null) || true
  read -r -a fields <<<"${stat##*) }"
  echo $((${fields[11]:-0} + ${fields[12]:-0}))
}

# minimise_corpora NAME…: adds to the archive what minimise_corpus finds.
minimise_corpora() {
  local kept=$fuzz_build/kept name
  rm -rf "$kept"
  mkdir -p "$kept"
  tar -C "$kept" -xf "$fuzz_archive"
  for name; do minimise_corpus "$name"; done
  # The same files give the same bytes: no time, owner or order of the machine is in the archive.
  tar -C "$kept" --sort=name --format=ustar --mtime=@0 --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX -cf - corpus | xz -9e -T1 >"$kept/new.tar.xz"
  mv "$kept/new.tar.xz" "$fuzz_archive"
  echo "$fuzz_archive: $(find "$kept/corpus" -type f | wc -l) inputs, $(stat -c %s "$fuzz_archive") bytes"
}

# minimise_corpus NAME. Of what the fuzz target has learned, the fewest inputs that reach all edges which its seeds do not. They are kept, and so are
# the seeds that make_corpus wrote: once a format has changed it writes others. None is kept that is longer than 4 KiB: a repository is no place
# for it.
minimise_corpus() {
  local learned=$fuzz_build/learned/$1 to=$fuzz_build/kept/corpus/$1 short=$fuzz_build/short merged=$fuzz_build/merged added=0 hash path
  declare -A known=()
  rm -rf "$short" "$merged"
  mkdir -p "$learned" "$short" "$merged" "$to"
  find "$learned" -type f -size -9 -exec cp -t "$short" {} +
  cp "$fuzz_seeds/$1"/* "$merged"
  FUZZ=$1 "$fuzz_build/test/fuzz/$fuzz_program" -set_cover_merge=1 -use_counters=0 -artifact_prefix="$fuzz_build/crashes/$1-" "$merged" "$short" \
    >"$fuzz_build/log/$1.merge.log" 2>&1 </dev/null || die "the corpus of $1 cannot be minimised: $fuzz_build/log/$1.merge.log"
  while read -r hash path; do known[$hash]=$path; done < <(find "$to" -type f -exec sha1sum {} +)
  while read -r hash path; do
    [[ -z ${known[$hash]-} ]] || continue
    cp "$path" "$to/found_${hash:0:16}"
    added=$((added + 1))
  done < <(find "$merged" -type f -exec sha1sum {} +)
  printf '%-28s %4d inputs added; it has learned %d\n' "$1" "$added" "$(find "$learned" -type f | wc -l)"
}
