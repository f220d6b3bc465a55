#!/usr/bin/env bash
# Builds the packages of earlier releases from their commits into build/releases/RELEASE, where the compatibility tests find them.
#   build_release.sh [RELEASE…]     every release if none is named
# Each takes as long as a first build, and installs the Debian packages that it needs. An interrupted build continues where it stopped.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
root=$(readlink -f "$here/../..")

die() {
  echo "build_release.sh: $*" >&2
  exit 1
}

build() {
  local release=$1 out=$root/build/releases/$1 commit system
  local tree=$out/source
  if compgen -G "$out/caduceus_*.deb"; then return; fi
  # shellcheck disable=SC1091
  system=$(source /etc/os-release && echo "${ID:-} ${VERSION_ID:-}")
  [[ $system == 'debian 12' ]] || die "release $release builds and runs only on Debian 12, and this is $system: use a container or chroot"
  commit=$(git -C "$root" rev-parse --quiet --verify "$release^{commit}") ||
    die "commit $release is missing: use a full git clone, or run git fetch --unshallow"
  # The program takes its version from git, so it needs a clone and not only the files.
  [[ -d $tree ]] || git clone --quiet --shared --no-checkout "$root" "$tree"
  git -C "$tree" checkout --quiet --detach "$commit"
  CCACHE_BASEDIR=$tree "$tree/dev" package || die "release $release did not build; its source is in $tree"
  mv "$tree"/build/release/caduceus_*.deb "$out"
  rm -rf "$tree"
  echo "$out"/caduceus_*.deb
}

known=()
for archive in "$here"/*/net.tar.zst; do known+=("$(basename "$(dirname "$archive")")"); done
(($# > 0)) || set -- "${known[@]}"
for release; do
  [[ " ${known[*]} " == *" $release "* ]] || die "RELEASE must be one of: ${known[*]}"
done
for release; do build "$release"; done
