#!/usr/bin/env bash
# Runs a command and its children with a wall clock that starts at another date. The machine's clock stays as it is.
#   at_date.sh BUILD DATE COMMAND…     DATE is as for `date -d`: 2027-03-01T12:00:00Z, '+2 years'
# Build first: a build under a moved clock records wrong file times.
set -euo pipefail
(($# >= 3)) || { echo 'usage: at_date.sh BUILD DATE COMMAND…' >&2; exit 2; }
timers=$(readlink -m "$1/test/libreal_timers.so")
[[ -f $timers ]] || { echo "at_date.sh: $timers is missing: build the target real_timers" >&2; exit 1; }
wanted=$(date -d "$2" +%s)
printf -v FAKETIME %+d $((wanted - $(env -u LD_PRELOAD date +%s)))
# The dynamic linker expands $LIB to this architecture's directory.
[[ ${LD_PRELOAD-} == *libfaketime* ]] || LD_PRELOAD=$timers:/usr/\$LIB/faketime/libfaketimeMT.so.1${LD_PRELOAD:+:$LD_PRELOAD}
# Only the wall clock moves: timed waits on the monotonic clock stay as they are.
export LD_PRELOAD FAKETIME FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
export FAKE_UTIME=1 # a file time that a program sets reads back the same
error=$(($(date +%s) - wanted))
((${error#-} <= 60)) || { echo 'at_date.sh: the clock did not move: install the package faketime' >&2; exit 1; }
exec "${@:3}"
